//! The narration of the steps of the counters and the register.

use super::*;
use crate::algorithms::words::with_reason;

pub const UPDATING: &str = "Update locally";
pub const SENDING: &str = "Send state";
pub const MERGING: &str = "Merge";

type Step<'a> = StepView<'a, CrdtCounters>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    Some(match step.cause {
        StepCause::Start => Narration::new(
            format!("{me} hasn’t applied any updates yet."),
            "In a state-based CRDT, each replica applies updates locally and periodically sends its whole state to another replica, which merges it.",
        ),
        StepCause::Recovery => Narration::new(
            format!("{me} recovers and reloads its state from disk."),
            "Each update is saved before any other replica hears about it, so the replica picks up where it left \
             off.",
        ),
        StepCause::Request(_) if step.ignore_reason().is_some() => return None,
        StepCause::Request(request) => update(step, request)?.phase(UPDATING),
        StepCause::Timer { .. } => {
            let headline = format!("{me} sends its whole state to {} in a STATE message.", step.sent().next()?.0);
            match step.after.state.update_counts.iter().all(|count| *count == 0) {
                true => with_reason(
                    Narration::routine(headline),
                    format!(
                        "Each replica periodically sends its state to the others in turn. {me}’s timer has expired, \
                         so it sends its state even though it has no updates to report yet."
                    ),
                ),
                false => Narration::new(
                    headline,
                    "Each replica periodically sends its state to the others in turn. It doesn’t need ACKs because \
                     a later STATE message makes up for a lost one.",
                )
                .phase(SENDING),
            }
        }
        StepCause::Message { from, message } => match &message.state.crdt {
            Crdt::LwwRegister { x, t } => merge_register(step, from, *x, *t)?,
            theirs => merge_counter(step, from, theirs)?,
        },
    })
}

fn update(step: &Step<'_>, request: Request) -> Option<Narration> {
    let (me, value, options) = (step.me, step.after.reads(), *step.after.options);
    let entry = if options.one_entry { "the shared entry" } else { "its own entry" };
    Some(match (request, &step.after.state.crdt) {
        (Request::Assign(_), Crdt::LwwRegister { t, .. }) => Narration::new(
            format!("{me} writes the value {value} with the timestamp {}.", t.to_value()),
            match options.clock_only {
                true => {
                    "In this run, the timestamp comes from the local clock alone, even if it is lower than the timestamp being overwritten."
                }
                false => {
                    "In a last-writer-wins (LWW) register, the timestamp comes from the local clock, but it is raised \
                     if necessary to exceed the previous timestamp."
                }
            },
        ),
        (Request::Increment, _) => Narration::new(
            format!("{me} increments {entry} in the vector P, so its counter value is now {value}."),
            match options.one_entry {
                true => {
                    "In this run, all replicas increment the same entry, so a merge can’t distinguish their increments."
                        .to_owned()
                }
                false => format!(
                    "The entries of P add up to the number of increments that {me} knows about. Only {me} increments \
                     {me}’s entry, so no coordination is needed."
                ),
            },
        ),
        _ if options.one_vector => Narration::new(
            format!("{me} decrements {entry} in the vector P, so its counter value is now {value}."),
            "In this run, decrements aren’t counted separately. Merging takes the maximum, so an older, higher entry can undo this update.",
        ),
        _ => Narration::new(
            format!("{me} records a decrement in {entry} of vector M, so its counter value is now {value}."),
            "The PN-Counter counts decrements in a second vector, so its entries only ever grow. Its value is the sum of P minus the sum of M.",
        ),
    })
}

impl Crdt {
    /// A counter’s vectors, with the names of their columns.
    fn vectors(&self) -> Vec<(&'static str, &PerProcess)> {
        match self {
            Crdt::GCounter { p } => vec![("P", p)],
            Crdt::PnCounter { p, m } => vec![("P", p), ("M", m)],
            Crdt::LwwRegister { .. } => Vec::new(),
        }
    }
}

fn merge_counter(step: &Step<'_>, from: ProcessId, theirs: &Crdt) -> Option<Narration> {
    let (me, before, after) = (step.me, &step.before?.state.crdt, &step.after.state.crdt);
    let value = step.after.reads();
    if before == after {
        let headline =
            format!("{me} merges {from}’s state, which has no higher entries, so its counter value is still {value}.");
        return Some(match theirs == before || step.after.options.sum_merge {
            true if step.after.options.one_entry => Narration::routine(headline).caption(format!("still {value}")),
            true => Narration::routine(headline),
            false => Narration::new(
                headline,
                "Merging takes the element-wise maximum, which is idempotent and \
                                               commutative, so old or duplicate states have no effect.",
            )
            .phase(MERGING),
        });
    }
    let mut changes = Vec::new();
    for ((column, old), (_, new)) in before.vectors().into_iter().zip(after.vectors()) {
        let entries = ProcessId::all(step.process_count).zip(old.iter().zip(new.iter()));
        changes
            .extend(entries.filter(|(_, (old, new))| old != new).map(|(owner, (old, new))| (column, owner, old, new)));
    }
    let reason = match &changes[..] {
        _ if step.after.options.sum_merge => "In this run, merging adds the vectors. Addition isn’t idempotent, so \
             an increment is counted again every time it arrives in a STATE message."
            .to_owned(),
        [(column, owner, old, new)] if !step.after.options.one_entry => format!(
            "Merging takes the maximum of each entry. The message has a higher count for {owner}, so {owner}’s entry \
             in {me}’s vector {column} goes from {old} to {new}."
        ),
        _ => "Merging takes the element-wise maximum of the two states, so it keeps the highest count that either \
             replica has seen for each entry."
            .to_owned(),
    };
    let mut narration =
        Narration::new(format!("{me} merges {from}’s state, and its counter value is now {value}."), reason);
    for (column, owner, ..) in changes {
        narration = narration.compares(me, column, u32::from(owner.0) + 1);
    }
    Some(narration.phase(MERGING).key(format!("{me} reads {value}")).caption(format!("reads {value}")))
}

fn merge_register(step: &Step<'_>, from: ProcessId, x: Option<u32>, t: LamportTimestamp) -> Option<Narration> {
    let (me, value) = (step.me, step.after.reads());
    let Crdt::LwwRegister { x: own_x, t: own_t } = step.before?.state.crdt else { return None };
    if x.is_none() || t == own_t {
        let mut narration =
            Narration::routine(format!("{me} receives {from}’s STATE message, which contains nothing new."));
        narration.reason = match x {
            None => format!("{from} didn’t have a value yet when it sent this message, so there is nothing to merge."),
            Some(x) => format!(
                "The message carries the value {x} with the timestamp {}, and {me} already has a write with that \
                 timestamp.",
                t.to_value()
            ),
        };
        return Some(narration);
    }
    let (theirs, own) = (t.to_value(), own_t.to_value());
    let narration = if step.ran_line(label::LATER) {
        let reason = match own_x {
            None => format!("{me} didn’t have a value yet, so it accepts the first write that it receives."),
            Some(_) => format!(
                "The last writer wins, and the incoming timestamp, {theirs}, is higher than {me}’s timestamp, \
                 {own}. The old value is silently discarded."
            ),
        };
        Narration::new(format!("{me} merges {from}’s state and adopts the value {value}."), reason)
            .caption(format!("adopts {value}"))
            .key(format!("{me} reads {value}"))
    } else {
        let reason = match t.clock == own_t.clock && step.after.options.no_tie_break {
            true => format!(
                "Both writes have the same timestamp, {}. In this run, nothing breaks the tie, so each replica keeps the value that it saw first.",
                t.clock
            ),
            false => format!(
                "The last writer wins, and {me}’s timestamp, {own}, is higher than the incoming one, \
                              {theirs}."
            ),
        };
        Narration::new(format!("{me} merges {from}’s state and keeps the value {value}."), reason)
            .caption(format!("keeps {value}"))
    };
    Some(narration.phase(MERGING).compares(me, "t", None))
}
