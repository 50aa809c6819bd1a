//! Steps of Chandy and Lamport’s snapshot in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::names_or;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, ChandyLamport>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let balance = after.balance;
    let outgoing = names_or(&after.outgoing, "all others");
    let payment = step.sent().find_map(|(to, message)| match message {
        Message::Payment { amount, .. } => Some((to, *amount)),
        Message::Marker(_) => None,
    });
    Some(match &step.cause {
        StepCause::Request(Request::Snapshot) if step.ran_line(label::RECORD) => match payment {
            Some((next, _)) => {
                let noted = after.latest_snapshot()?.1.recorded;
                format!("{me} notes its balance, {noted}, but pays {next} 1 before it tells anybody.")
            }
            None => format!("{me} begins a snapshot: {me} notes its balance, {balance}, and tells {outgoing}."),
        },
        StepCause::Message { from, .. } if step.ignore_reason().is_some() => {
            format!("{from} has told {me} this before: nothing changes.")
        }
        StepCause::Message { from, message: Message::Marker(snapshot) } => {
            let part = after.snapshots.get(snapshot)?;
            let noted = format!("{from} has noted its balance, so {me} notes its own");
            match payment {
                Some((next, _)) => format!("{noted}, but pays {next} 1 before it tells anybody."),
                None if step.ran_line(label::RECORD) && step.ran_line(label::COMPLETE) => {
                    format!("{noted}, {balance}, and tells {outgoing}. {me}’s part is complete.")
                }
                None if step.ran_line(label::RECORD) => format!("{noted}, {balance}, and tells {outgoing}."),
                None => tell_later_marker(step, *from, *snapshot, part)?,
            }
        }
        StepCause::Message { from, message: Message::Payment { amount, .. } } => {
            let part = after.latest_snapshot().map(|(_, part)| part).filter(|part| !part.open.is_empty());
            match part {
                _ if step.ran_line(label::IN_TRANSIT) => {
                    format!("{me} has not heard yet that {from} noted its balance: {amount} count as on the way.")
                }
                Some(part) if part.open.contains(from) => {
                    format!("{from}’s {amount} were on the way, but {me} does not note them: the snapshot lacks them.")
                }
                Some(_) => format!(
                    "{me} has heard already that {from} noted its balance: {from}’s {amount} are not in the snapshot."
                ),
                None => format!("{me} receives {amount} from {from}, and now has {balance}."),
            }
        }
        _ if step.ran_line(label::PAY) => {
            let (to, amount) = payment?;
            format!("{me} pays {to} {amount}, and has {balance} left.")
        }
        StepCause::Timer { .. } => format!("{me} wants to pay, but has no money."),
        _ => return None,
    })
}

/// Sentence for a marker that arrives after the process has recorded its state.
fn tell_later_marker(
    step: &StepView<'_, ChandyLamport>,
    from: ProcessId,
    snapshot: u32,
    part: &Snapshot,
) -> Option<String> {
    let (me, recorded) = (step.me, part.recorded);
    let noted = format!("{from} has noted its balance too");
    let sum: u64 = part.channels.values().flatten().map(|amount| u64::from(*amount)).sum();
    Some(match sum {
        _ if !part.open.is_empty() => {
            let missing = names_or(&part.open, "all others");
            format!("{noted}: {me} still waits to hear the same from {missing}.")
        }
        _ if step.before?.snapshots.get(&snapshot)?.recorded != recorded => {
            format!("{noted}, and only now {me} notes the one that counts: {recorded}.")
        }
        0 => format!("{noted}. {me}’s part is complete: {recorded}, and nothing on the way."),
        _ => format!("{noted}. {me}’s part is complete: {recorded}, and {sum} on the way."),
    })
}
