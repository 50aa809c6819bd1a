//! How the pictures and the inspector show a server.

use super::messages::entry_value;
use super::*;
use crate::sim::{PartItem, ProcessParts};

impl Appearance for Raft {
    const TAKEAWAY: &'static str =
        "Commits and elections both need a majority, so every leader has all committed entries.";
    const VIEW: ViewSpec = view::VIEW;
    const NEXT: &'static str = "pbft";
    const HAS_LEADER: bool = true;
    const CHARTED: &'static [&'static str] = &["log", "committed"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide, IndicationKind::Deliver];

    fn role(&self) -> Role {
        self.role.role()
    }

    fn state_row(&self, env: &LocalEnv, options: &Self::Options) -> StateRow {
        view::state_row(self, env, options)
    }

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, _: &Self::Options) {
        parts.fill(PartItem::new(format!("{} in term {}", self.role().name, self.current_term)));
        parts.column("log", "log");

        // A leader shows the votes that elected it until it has an entry of its own to count.
        let last_term = self.log.get(self.log.last_index()).map(|entry| entry.term);
        match self.role {
            ServerRole::Follower => parts.keep_room(),
            ServerRole::Leader if last_term == Some(self.current_term) => parts.column("ACKs", "Acknowledged"),
            _ => parts.column("votes", "votes"),
        }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        view::shown_fields(message)
    }

    fn badge(&self) -> Option<Badge> {
        Some(Badge { letter: 'T', number: self.current_term })
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let last_index = self.log.last_index();
        let majority = process_count / 2 + 1;
        let progress_row = |label: String, have: usize| QuorumProgress {
            label,
            have: have as u16,
            of: process_count,
            enough: majority,
        };
        // One row for each group that must agree.
        let progress = |label: &str, servers: &[ProcessId]| -> Vec<QuorumProgress> {
            if self.has_fixed_members() {
                return vec![progress_row(label.to_owned(), servers.len())];
            }
            let group_row = |group: Group| {
                let have = servers.iter().filter(|server| group.contains(**server)).count() as u16;
                QuorumProgress { label: label.to_owned(), have, of: group.size(), enough: group.majority() }
            };
            self.members.groups().map(group_row).collect()
        };
        let mut rows = Vec::new();
        let mut quorum: Vec<ProcessId> = Vec::new();
        if self.role != ServerRole::Follower {
            let label = if self.role == ServerRole::PreCandidate { "would vote" } else { "votes" };
            quorum = self.votes.iter().copied().collect();
            rows.extend(progress(label, &quorum));
        }
        if let (ServerRole::Leader, Some(entry)) = (self.role, self.log.get(last_index)) {
            let matched = self.match_index.iter().zip(ProcessId::all(process_count));
            quorum = matched.filter(|(matched, _)| **matched >= last_index).map(|(_, server)| server).collect();
            rows.extend(progress(&Command::decode(entry).short_text(), &quorum));
        }
        let cell = |index: u32| {
            let entry = self.log.get(index)?;
            let text = Command::decode(entry).short_text();
            Some(LogCell { text, tint: entry.term, settled: index <= self.commit_index })
        };
        let first_index = last_index.saturating_sub(MAX_CELLS).max(self.snapshot_index) + 1;
        let x = self.x_at(self.last_applied).map_or(Value::Nothing, Value::from);
        ProcessSummary {
            pips: rows,
            cells: (first_index..=last_index).filter_map(cell).collect(),
            first: first_index,
            applied: (self.last_applied + 1).saturating_sub(first_index),
            notes: vec![("x", x), ("votedFor", self.voted_for.into())],
            quorum,
            ..ProcessSummary::default()
        }
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.log.last_index(), self.commit_index]
    }

    /// Index of the progress row that the message adds to: a vote, or an acknowledgement of the newest entry.
    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let last_index = self.log.last_index();
        // There is one row of votes per group, then one row of acknowledgements per group. A member of both groups
        // counts in the first.
        let (group, group_count) = match self.has_fixed_members() {
            true => (0, 1),
            false => (
                self.members.groups().position(|group| group.contains(from))? as u8,
                self.members.groups().count() as u8,
            ),
        };
        match *message {
            Message::Vote { term, granted: true } if term == self.current_term => {
                let collects_votes = matches!(self.role, ServerRole::Candidate | ServerRole::Leader);
                (collects_votes && !self.votes.contains(&from)).then_some(group)
            }
            Message::PreVoted { next_term, granted: true, .. } if next_term == self.current_term + 1 => {
                (self.role == ServerRole::PreCandidate && !self.votes.contains(&from)).then_some(group)
            }
            Message::Appended { term, success: true, index, .. }
                if term == self.current_term && self.role == ServerRole::Leader =>
            {
                let match_index = self.match_index.get(from.index()).copied()?;
                (last_index > 0 && match_index < last_index && index >= last_index).then_some(group_count + group)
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
            snapshot_index,
            members,
            has_sessions: _,
            sessions_lost_up_to: _,
            executed_twice: _,
            last_change: _,
            misapplied: _, // shown as x
            last_mistake: _,
        } = self;
        let numbers = |list: &[u32]| Value::List(list.iter().map(|&number| number.into()).collect());
        let mut variables = vec![
            Variable::durable("currentTerm", *current_term),
            Variable::durable("votedFor", *voted_for),
            Variable::durable("log", log_value(log, *snapshot_index)),
            Variable::volatile("commitIndex", *commit_index),
            Variable::volatile("lastApplied", *last_applied),
            Variable::volatile("leader", *leader),
            Variable::volatile("votes", Value::processes(votes)),
            Variable::volatile("nextIndex", numbers(next_index)),
            Variable::volatile("matchIndex", numbers(match_index)),
            Variable::volatile("reads", numbers(reads.waiting())),
        ];
        if *snapshot_index > 0 {
            variables.push(Variable::durable("snapshot", *snapshot_index));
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
        let Stable { current_term, voted_for, log, snapshot_index } = self;
        let mut variables = vec![
            Variable::durable("currentTerm", *current_term),
            Variable::durable("votedFor", *voted_for),
            Variable::durable("log", log_value(log, *snapshot_index)),
        ];
        if *snapshot_index > 0 {
            variables.push(Variable::durable("snapshot", *snapshot_index));
        }
        variables
    }
}

/// The log for the inspector. A long one is cut to its newest entries, because this is rebuilt at every step.
fn log_value(log: &Log, snapshot_index: u32) -> Value {
    const MAX_SHOWN: u32 = 100;
    let hidden_count = log.last_index().saturating_sub(MAX_SHOWN).max(snapshot_index);
    let earlier =
        (hidden_count > snapshot_index).then(|| Value::text(format!("{} earlier", hidden_count - snapshot_index)));
    Value::List(
        earlier.into_iter().chain(log.entries_from(hidden_count + 1).map(|entry| entry_value(&entry))).collect(),
    )
}

/// Number of the newest entries that the picture of a server shows.
const MAX_CELLS: u32 = 6;
