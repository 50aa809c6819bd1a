//! How the pictures and the inspector show a replica.

use std::fmt;

use crate::model::words::listed;

use super::*;

use crate::sim::{PartItem, PartSymbol, ProcessParts, StatePicture};

impl Appearance for EPaxos {
    const TAKEAWAY: &'static str =
        "Only conflicts need ordering, so any replica can commit other commands in one round trip.";
    const VIEW: ViewSpec = view::VIEW;
    const NEXT: &'static str = "write-once-registers";

    fn role(&self) -> Role {
        match self.leading.last().map(|attempt| attempt.ballot.round) {
            None => Role { name: "replica", style: RoleStyle::Plain },
            Some(0) => Role { name: "proposing", style: RoleStyle::Coordinator },
            Some(_) => Role { name: "recovering", style: RoleStyle::Candidate },
        }
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        parts.place(0);
        let fill = match self.leading.last() {
            None => PartItem::new(""),
            Some(attempt) if attempt.ballot.round > 0 => PartItem::new("recovering").symbol(PartSymbol::Question),
            Some(Attempt { phase: Phase::Accept, .. }) => PartItem::new("slow path").symbol(PartSymbol::Pause),
            Some(_) => PartItem::new("tries fast path").symbol(PartSymbol::Play),
        };
        let has_led = self.vote(Instance { number: 1, leader: env.me }).is_some();
        parts.fill(if has_led { fill.color_of(env.me) } else { fill });

        // The executed commands come first, in their order, and the others are dashed.
        let item = |instance: Instance| {
            let Some(Vote { proposal, .. }) = self.vote(instance) else { return PartItem::new(instance) };
            let note = match proposal.deps.iter().as_slice() {
                [] => "no conflict".to_owned(),
                [other] => match self.vote(*other) {
                    Some(vote) => format!("needs {}", vote.proposal.command),
                    None => format!("needs {other}"),
                },
                several => format!("needs {} others", several.len()),
            };
            PartItem::new(proposal.command).under(note).color_of(instance.leader)
        };
        let waiting: Vec<Instance> = self.unexecuted().collect();
        let done = self.executed.len();
        parts.log("", done + waiting.len(), |index| {
            let instance = self.executed.get(index).or_else(|| waiting.get(index - done));
            instance.map_or(PartItem::new(""), |instance| item(*instance)).pending(index >= done)
        });
        if self.leading.is_empty() { parts.keep_room() } else { parts.column("replies", "Replies") }
    }

    fn state_row(&self, env: &LocalEnv, options: &Self::Options) -> StateRow {
        view::state_row(self, env, options)
    }

    fn state_picture(view: &GlobalState<'_, Self>) -> Option<StatePicture> {
        Some(super::picture::draw(view))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        view::shown_fields(message)
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        for (instance, proposal) in self.ordered_proposals() {
            let (text, tint) = (proposal.command.to_string(), u32::from(instance.leader.0) + 1);
            summary.cells.push(LogCell { text, tint, settled: self.committed_proposal(instance).is_some() });
        }
        if let Some(attempt) = self.leading.last() {
            let (have, enough) = (attempt.replies.len() as u16, replies_needed(attempt, process_count));
            summary.pips.push(QuorumProgress { label: "replies".to_owned(), have, of: process_count, enough });
            summary.quorum = attempt.replies.keys().copied().collect();
        }
        summary.notes.push(("executed", (self.executed.len() as u32).into()));
        summary
    }
}

impl EPaxos {
    /// Known commands: the executed ones in their order, then the others.
    fn ordered_proposals(&self) -> impl Iterator<Item = (Instance, &Proposal)> {
        let instances = self.executed.iter().copied().chain(self.unexecuted());
        instances.filter_map(|instance| Some((instance, &self.vote(instance)?.proposal)))
    }
}

/// Number of replies that an attempt waits for.
pub(super) fn replies_needed(attempt: &Attempt, replica_count: u16) -> u16 {
    let may_be_fast =
        attempt.ballot.round == 0 && attempt.votes().all(|vote| vote.status == Status::PreAcceptedUnchanged);
    if may_be_fast { fast_quorum(replica_count) } else { replica_count / 2 + 1 }
}

/// Dependencies in a few words: “A.1 and B.1”.
pub(super) fn dependencies_text(proposal: &Proposal) -> String {
    match proposal.deps.len() {
        0 => "nothing".to_owned(),
        1 | 2 => listed(&instance_names(&proposal.deps)),
        many => format!("{many} others"),
    }
}

fn instance_names(instances: &Set<Instance>) -> Vec<String> {
    instances.iter().map(Instance::to_string).collect()
}

pub(super) fn executed_value(executed: &SharedList<Instance>) -> Value {
    Value::List(executed.iter().map(Instance::to_value).collect())
}

pub(super) fn records_value(records: &SharedMap<Instance, Record>) -> Value {
    let describe = |(instance, record): (&Instance, &Record)| match record.promised.round {
        0 => format!("{instance}: {}", record.vote.to_value()),
        _ => format!("{instance}: {}, promised {}", record.vote.to_value(), record.promised.to_value()),
    };
    records.iter().map(describe).collect::<Vec<String>>().to_value()
}

impl fmt::Display for Instance {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.leader, self.number)
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::NoOp => f.write_str("no-op"),
            Command::Write { key, value } => write!(f, "{key}={value}"),
        }
    }
}

impl fmt::Display for Proposal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}, seq {}, deps {{{}}}", self.command, self.seq, instance_names(&self.deps).join(", "))
    }
}

impl ToValue for Instance {
    fn to_value(&self) -> Value {
        Value::text(self.to_string())
    }
}

impl ToValue for Command {
    fn to_value(&self) -> Value {
        Value::text(self.to_string())
    }
}

impl ToValue for Proposal {
    fn to_value(&self) -> Value {
        Value::text(self.to_string())
    }
}

impl ToValue for Ballot {
    fn to_value(&self) -> Value {
        Value::Stamp { clock: self.round.into(), process: self.leader }
    }
}

impl ToValue for Vote {
    fn to_value(&self) -> Value {
        let status = match self.status {
            Status::PreAcceptedUnchanged => "pre-accepted unchanged",
            Status::PreAcceptedChanged => "pre-accepted with changes",
            Status::Accepted => "accepted",
            Status::Committed => return Value::text(format!("{}, committed", self.proposal)),
        };
        Value::text(format!("{}, {status} in {}", self.proposal, self.ballot.to_value()))
    }
}

impl ToValue for Attempt {
    fn to_value(&self) -> Value {
        let phase = match self.phase {
            Phase::Prepare => "PREPARE",
            Phase::PreAccept => "PRE-ACCEPT",
            Phase::Accept => "ACCEPT",
        };
        let replied = Value::processes(self.replies.keys());
        Value::text(format!("{} in {}: {phase}-OK from {replied}", self.instance, self.ballot.to_value()))
    }
}
