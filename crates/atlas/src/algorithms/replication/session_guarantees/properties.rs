//! The four session guarantees, and that nobody waits for ever.

use super::{Indication, Operation, SessionGuarantees, Writes};
use crate::sim::prelude::*;

/// What the observer remembers: the sessions as they are, whatever the clients' vectors say.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    read: Map<ProcessId, Writes>,
    written: Map<ProcessId, Writes>,
    /// For each guarantee, the first client to which it was not kept, and at which server.
    pub(super) violations: Map<Guarantee, (ProcessId, ProcessId)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(super) enum Guarantee {
    ReadYourWrites,
    MonotonicReads,
    WritesFollowReads,
    MonotonicWrites,
}

impl Ghost {
    pub(super) fn observe(&mut self, server: ProcessId, indication: &Indication) {
        let Indication::Served { client, operation, has } = indication else { return };
        let (own_writes_guarantee, own_reads_guarantee) = match operation {
            Operation::Read => (Guarantee::ReadYourWrites, Guarantee::MonotonicReads),
            Operation::Write => (Guarantee::MonotonicWrites, Guarantee::WritesFollowReads),
        };
        for (session, guarantee) in [(&self.written, own_writes_guarantee), (&self.read, own_reads_guarantee)] {
            if session.get(client).is_some_and(|known| !super::covers(has, known)) {
                self.violations.get_or_insert_with(guarantee, || (*client, server));
            }
        }
        let no_writes = || Writes::new(has.0.len() as u16);
        match operation {
            Operation::Read => self.read.get_or_insert_with(*client, no_writes).merge(has),
            Operation::Write => {
                let written = self.written.get_or_insert_with(*client, no_writes);
                written.merge(&super::writes_up_to(server, has.of(server), has.0.len() as u16));
            }
        }
    }
}

pub fn all() -> &'static [Property<SessionGuarantees>] {
    const {
        &[
            Property::<SessionGuarantees>::always(
                "read your writes",
                "Every read reflects all earlier writes in the same session.",
                |view| violation_of(view, Guarantee::ReadYourWrites),
            )
            .with_label("a client sees its own writes"),
            Property::<SessionGuarantees>::always(
                "monotonic reads",
                "Every read reflects all writes seen by earlier reads in the same session.",
                |view| violation_of(view, Guarantee::MonotonicReads),
            )
            .with_label("reads never go back in time"),
            Property::<SessionGuarantees>::always(
                "writes follow reads",
                "A server applies a write only after applying all the writes that the session had already read.",
                |view| violation_of(view, Guarantee::WritesFollowReads),
            )
            .with_label("writes follow earlier reads"),
            Property::<SessionGuarantees>::always(
                "monotonic writes",
                "A server applies a write only after applying the session's earlier writes.",
                |view| violation_of(view, Guarantee::MonotonicWrites),
            )
            .with_label("writes apply in session order"),
            Property::eventually("every operation ends", "Each client gets a reply.", every_operation_ends)
                .with_label("every operation finishes")
                .within(|view, delay| view.options().sync + 4 * delay),
        ]
    }
}

type Global<'a> = GlobalState<'a, SessionGuarantees>;

fn violation_of(view: &Global<'_>, guarantee: Guarantee) -> Option<Violation> {
    let &(client, server) = view.ghost().violations.get(&guarantee)?;
    let sentence = match guarantee {
        Guarantee::ReadYourWrites => format!("{client} read from {server} and didn’t see its own write"),
        Guarantee::MonotonicReads => format!(
            "{client} read from {server} and didn’t see a write that it had \
            seen before"
        ),
        Guarantee::WritesFollowReads => {
            format!("{server} applied {client}’s write before applying a write that {client} had read")
        }
        Guarantee::MonotonicWrites => {
            format!("{server} applied {client}’s write before an earlier write from {client}")
        }
    };
    Some(Violation { process: Some(server), variable: "writes", sentence })
}

fn every_operation_ends(view: &Global<'_>) -> LivenessProgress {
    let is_waiting = |process: &SessionGuarantees| matches!(process, SessionGuarantees::Client(client) if client.pending_operation.is_some());
    let Some((id, _)) = view.live().find(|(_, process)| is_waiting(process)) else { return LivenessProgress::Reached };
    match ProcessId::all(view.options().servers).find(|server| !view.is_up(*server)) {
        Some(server) => LivenessProgress::Blocked(format!("{id} is waiting for a reply, but {server} is down")),
        None => LivenessProgress::NotYet(format!("{id} is still waiting for a reply")),
    }
}
