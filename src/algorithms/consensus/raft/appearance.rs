//! How the pictures and the inspector show a server.

use super::messages::entry_value;
use super::*;

impl Appearance for Raft {
    const TAKEAWAY: &'static str =
        "A majority stores each write, and a majority elects: so no committed write is ever lost.";
    const NEXT: &'static str = "pbft";
    const HAS_LEADER: bool = true;
    const CHARTED: &'static [&'static str] = &["log", "committed"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide, IndicationKind::Deliver];

    fn role(&self) -> Role {
        self.role.role()
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn badge(&self) -> Option<Badge> {
        Some(Badge { letter: 'T', number: self.current_term })
    }

    fn summary(&self, processes: u16) -> ProcessSummary {
        let last = self.log.last_index();
        let enough = processes / 2 + 1;
        let pips = |label: String, have: usize| QuorumProgress { label, have: have as u16, of: processes, enough };
        // One row for each group that must agree.
        let progress = |label: &str, who: &[ProcessId]| -> Vec<QuorumProgress> {
            if self.has_fixed_members() {
                return vec![pips(label.to_owned(), who.len())];
            }
            let of_group = |group: Group| {
                let have = who.iter().filter(|server| group.contains(**server)).count() as u16;
                QuorumProgress { label: label.to_owned(), have, of: group.size(), enough: group.majority() }
            };
            self.members.groups().map(of_group).collect()
        };
        let mut rows = Vec::new();
        let mut quorum: Vec<ProcessId> = Vec::new();
        if self.role != ServerRole::Follower {
            let label = if self.role == ServerRole::PreCandidate { "would vote" } else { "votes" };
            quorum = self.votes.iter().copied().collect();
            rows.extend(progress(label, &quorum));
        }
        if let (ServerRole::Leader, Some(entry)) = (self.role, self.log.get(last)) {
            let matched = self.match_index.iter().zip(ProcessId::all(processes));
            quorum = matched.filter(|(matched, _)| **matched >= last).map(|(_, server)| server).collect();
            rows.extend(progress(&Command::of(entry).short_text(), &quorum));
        }
        let cell = |index: u32| {
            let entry = self.log.get(index)?;
            let text = Command::of(entry).short_text();
            Some(LogCell { text, tint: entry.term, settled: index <= self.commit_index })
        };
        let first = last.saturating_sub(MAX_CELLS).max(*self.snapshot_index) + 1;
        let x = self.x_at(self.last_applied).map_or(Value::Nothing, Value::from);
        ProcessSummary {
            pips: rows,
            cells: (first..=last).filter_map(cell).collect(),
            first,
            applied: (self.last_applied + 1).saturating_sub(first),
            notes: vec![("x", x), ("votedFor", self.voted_for.into())],
            quorum,
            ..ProcessSummary::default()
        }
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.log.last_index(), self.commit_index]
    }

    /// A vote for it, or an answer that the newest entry is stored.
    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let last = self.log.last_index();
        // Votes have one row for each group, and so have copies. A member of both groups is shown in the first.
        let (group, groups) = match self.has_fixed_members() {
            true => (0, 1),
            false => (
                self.members.groups().position(|group| group.contains(from))? as u8,
                self.members.groups().count() as u8,
            ),
        };
        match *message {
            Message::Vote { term, granted: true } if term == self.current_term => {
                let counts = matches!(self.role, ServerRole::Candidate | ServerRole::Leader);
                (counts && !self.votes.contains(&from)).then_some(group)
            }
            Message::PreVoted { next_term, granted: true, .. } if next_term == self.current_term + 1 => {
                (self.role == ServerRole::PreCandidate && !self.votes.contains(&from)).then_some(group)
            }
            Message::Appended { term, success: true, index, .. }
                if term == self.current_term && self.role == ServerRole::Leader =>
            {
                let known = self.match_index.get(from.index()).copied()?;
                (last > 0 && known < last && index >= last).then_some(groups + group)
            }
            _ => None,
        }
    }
}

impl Variables for Raft {
    fn variables(&self) -> Vec<Variable> {
        let Raft {
            current_term,
            voted_for,
            log,
            role: _, // shown as the role
            leader,
            commit_index,
            last_applied,
            votes,
            refused: _, // only so that nobody is asked in vain
            next_index,
            match_index,
            reads,
            lease: _, // a matter of moments
            heard_from: _,
            snapshot_index: compacted,
            members,
            has_sessions: _,
            forgotten_up_to: _,
            executed_twice: _,
            last_change: _,
        } = self;
        let numbers = |list: &[u32]| Value::List(list.iter().map(|&number| number.into()).collect());
        let mut variables = vec![
            Variable::durable("currentTerm", *current_term),
            Variable::durable("votedFor", *voted_for),
            Variable::durable("log", log_value(log, **compacted)),
            Variable::volatile("commitIndex", *commit_index),
            Variable::volatile("lastApplied", *last_applied),
            Variable::volatile("leader", *leader),
            Variable::volatile("votes", Value::processes(votes)),
            Variable::volatile("nextIndex", numbers(next_index)),
            Variable::volatile("matchIndex", numbers(match_index)),
            Variable::volatile("reads", numbers(reads.waiting())),
        ];
        if **compacted > 0 {
            variables.push(Variable::durable("snapshot", **compacted));
        }
        if !self.has_fixed_members() {
            let group = |group: Group| Value::processes(&group.servers().collect::<Vec<_>>());
            variables.push(Variable::volatile("members", Value::List(members.groups().map(group).collect())));
        }
        variables
    }
}

impl Variables for Stable {
    fn variables(&self) -> Vec<Variable> {
        let Stable { current_term, voted_for, log, snapshot_index: compacted } = self;
        let mut variables = vec![
            Variable::durable("currentTerm", *current_term),
            Variable::durable("votedFor", *voted_for),
            Variable::durable("log", log_value(log, **compacted)),
        ];
        if **compacted > 0 {
            variables.push(Variable::durable("snapshot", **compacted));
        }
        variables
    }
}

/// The log for the inspector. A long one is cut to its newest entries, because this is rebuilt at every step.
fn log_value(log: &Log, compacted: u32) -> Value {
    const MAX_SHOWN: u32 = 100;
    let hidden = log.last_index().saturating_sub(MAX_SHOWN).max(compacted);
    let earlier = (hidden > compacted).then(|| Value::text(format!("{} earlier", hidden - compacted)));
    Value::List(earlier.into_iter().chain(log.entries_from(hidden + 1).map(|entry| entry_value(&entry))).collect())
}

/// Number of the newest entries that the picture of a server shows.
const MAX_CELLS: u32 = 6;
