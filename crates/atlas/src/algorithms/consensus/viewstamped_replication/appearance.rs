//! How the pictures and the inspector show a process.

use super::replica::Status;
use super::*;
use crate::algorithms::replication::parts::{SLATE, client_parts, command_log, entry_item};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for ViewstampedReplication {
    const TAKEAWAY: &'static str =
        "A replica doesn’t need a disk as long as it recovers its state before rejoining a quorum.";
    const VIEW: ViewSpec = view::VIEW;
    const NEXT: &'static str = "epaxos";
    const HAS_LEADER: bool = true;
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver];

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Replica(replica) => match replica.status {
                Status::Normal if replica.is_primary() => ("primary", RoleStyle::Leader),
                Status::Normal => ("backup", RoleStyle::Plain),
                Status::ViewChange => ("view change", RoleStyle::Candidate),
                Status::Recovering => ("recovering", RoleStyle::Retired),
            },
            Self::Client { client, .. } if client.open.is_some() => ("asking", RoleStyle::Candidate),
            Self::Client { .. } => ("client", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, _: &Options) {
        parts.place(u32::from(matches!(self, ViewstampedReplication::Replica(_))));
        let replica = match self {
            ViewstampedReplication::Replica(replica) => replica,
            ViewstampedReplication::Client { client, .. } => return client_parts(parts, client),
        };
        let view = replica.view;
        parts.fill(match replica.status {
            Status::Normal if replica.is_primary() => PartItem::new(format!("primary of view {view}")),
            Status::Normal => PartItem::new(format!("backup in view {view}")),
            Status::ViewChange => PartItem::new(format!("changing to view {view}")),
            Status::Recovering => PartItem::new("recovering").color(SLATE).symbol(PartSymbol::Question),
        });

        command_log(parts, "", &replica.log.0, replica.commit);
    }

    /// A primary must have whatever was committed up to its view.
    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        let Some(ViewstampedReplication::Replica(replica)) = all.process(process) else { return };
        let committed = &all.ghost().committed;
        let Some(&(command, view)) = committed.last() else { return };
        let is_in_charge = replica.status == Status::Normal && replica.is_primary() && replica.view >= view;
        if is_in_charge && replica.log.0.get(committed.len() - 1) != Some(&command) {
            parts.fill(PartItem::new(format!("lost {}", entry_item(Some(command)).text)).style(PartStyle::Bad));
        }
    }

    fn state_row(&self, env: &LocalEnv, options: &Self::Options) -> StateRow {
        view::state_row(self, env, options)
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        view::shown_fields(message)
    }

    fn badge(&self) -> Option<Badge> {
        let Self::Replica(replica) = self else { return None };
        (replica.status != Status::Recovering).then_some(Badge { letter: 'V', number: replica.view })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        let replica = match self {
            Self::Replica(replica) => replica,
            Self::Client { client, .. } => {
                summary.notes.extend(client.open.map(|request| ("wants to", Value::text(request.text()))));
                return summary;
            }
        };
        (summary.cells, summary.first) = (replica.log.cells(replica.commit), 1);
        let heard = replica.heard.iter().copied().collect();
        let (label, quorum) = match replica.status {
            Status::Normal if replica.is_primary() && replica.commit < replica.log.len() => {
                ("copies", replica.holders(replica.commit + 1))
            }
            Status::Normal => return summary,
            Status::ViewChange if replica.primary() == replica.me && !replica.states.is_empty() => {
                ("logs", replica.states.keys().copied().collect())
            }
            Status::ViewChange => ("for a new view", heard),
            Status::Recovering => ("answers", heard),
        };
        let (have, of, enough) = (quorum.len() as u16, replica.group.0, replica.group.majority() as u16);
        summary.pips.push(QuorumProgress { label: label.to_owned(), have, of, enough });
        summary.quorum = quorum;
        summary
    }
}

pub(super) fn op_numbers_value(numbers: &Map<ProcessId, u32>) -> Value {
    Value::List(numbers.iter().map(|(process, op)| Value::text(format!("{process}: operation {op}"))).collect())
}

pub(super) fn states_value(states: &Map<ProcessId, ReplicaState>) -> Value {
    let describe = |(process, state): (&ProcessId, &ReplicaState)| {
        Value::text(format!("{process}: view {}, length {}", state.last_normal, state.log.len()))
    };
    Value::List(states.iter().map(describe).collect())
}

impl Variables for Stable {
    fn variables(&self) -> Vec<Variable> {
        if self.0 == 0 { Vec::new() } else { vec![Variable::durable("number", self.0)] }
    }
}

impl Variables for ViewstampedReplication {
    fn variables(&self) -> Vec<Variable> {
        match self {
            Self::Replica(replica) => replica.variables(),
            Self::Client { client, view } => vec![
                Variable::volatile("operation", client.open.map(|request| request.text()).to_value()),
                Variable::durable("number", client.number),
                Variable::volatile("view", *view),
            ],
        }
    }
}
