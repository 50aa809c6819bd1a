//! Narration of the steps of the Chandy–Lamport snapshot.

use super::*;
use crate::algorithms::words::names;

pub const RECORD_STATE: &str = "Record state";
pub const RECORD_CHANNELS: &str = "Record channels";
pub const COMPLETE: &str = "Finish locally";

type Step<'a> = StepView<'a, ChandyLamport>;

pub fn total<'a>(amounts: impl IntoIterator<Item = &'a u32>) -> u64 {
    amounts.into_iter().map(|&amount| u64::from(amount)).sum()
}

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    let mut snapshot = step.after.latest_snapshot().map(|(number, _)| number);
    let narration = match step.cause {
        StepCause::Start => Narration::new(
            "Each process has a balance and sends payments to the others over channels.",
            "The total amount never changes, so a correct snapshot must add up to that amount. However, no process can see all the \
             balances and channels at once.",
        ),
        StepCause::Recovery => Narration::new(
            format!("{me} recovers with its initial balance."),
            "It has lost its part of any snapshot. The algorithm assumes that no process crashes.",
        ),
        StepCause::Message { from, .. } if step.ignore_reason().is_some() => {
            Narration::routine(format!("{me} ignores a duplicate MARKER from {from}."))
        }
        _ if step.ignore_reason().is_some() => {
            Narration::routine(format!("{me} does nothing because {}.", step.ignore_reason()?))
        }
        StepCause::Request(Request::Snapshot) => record(step, snapshot?)?,
        StepCause::Message { from, message: &Message::Marker(number) } => {
            snapshot = Some(number);
            if step.ran_line(label::RECORD) { record(step, number)? } else { later_marker(step, from, number)? }
        }
        StepCause::Message { from, message: &Message::Payment { amount, .. } } => receive_payment(step, from, amount),
        StepCause::Request(_) | StepCause::Timer { .. } => {
            let (to, Message::Payment { amount, .. }) = step.sent().next()? else { return None };
            let reason = match snapshot {
                Some(_) => {
                    format!(
                        "{me} has already recorded its state, so the snapshot doesn’t include this payment. The application keeps running while the snapshot is being taken."
                    )
                }
                None => {
                    format!(
                        "The money leaves {me}’s balance immediately and stays in the channel until {to} \
                         receives it."
                    )
                }
            };
            Narration::new(format!("{me} sends a PAYMENT of {amount} to {to}."), reason)
                .caption(format!("pays {amount}"))
        }
    };
    Some(narration.scope(snapshot.map_or(String::new(), |number| format!("Snapshot {number}"))))
}

/// The process records its state, either as an initiator or on its first marker.
fn record(step: &Step<'_>, snapshot: u32) -> Option<Narration> {
    let (me, part) = (step.me, step.after.snapshots.get(&snapshot)?);
    let recorded = part.recorded;
    let outgoing = match step.after.outgoing.len() {
        0..3 => format!("to {}", names(&step.after.outgoing)),
        _ => "on every outgoing channel".to_owned(),
    };
    let narration = match step.sender() {
        _ if step.ran_line(label::PAY) => Narration::new(
            format!("{me} records its balance, {recorded}, but sends a PAYMENT before its MARKER."),
            "The payment is still part of the recorded balance, but it travels ahead of the marker, so the receiver \
             will count it too.",
        ),
        None => Narration::new(
            format!("{me} records its balance, {recorded}, and sends a MARKER {outgoing}."),
            format!(
                "{me} initiates the snapshot. On each channel, the marker separates the messages sent before the snapshot from those sent after it."
            ),
        ),
        Some(from) => {
            let rest = if part.open.is_empty() {
                format!("That is its only incoming channel, so {me} is finished.")
            } else {
                format!("It still needs a marker from {}.", names(&part.open))
            };
            Narration::new(
                format!("{me} receives its first MARKER and records its balance, {recorded}."),
                format!(
                    "{me} sends its own MARKER {outgoing} and records the channel from {from} as empty. \
                     {rest}"
                ),
            )
        }
    };
    Some(narration.phase(RECORD_STATE).key(format!("{me} records")).caption(format!("records {recorded}")))
}

/// A marker arrives after the process has recorded its state.
fn later_marker(step: &Step<'_>, from: ProcessId, snapshot: u32) -> Option<Narration> {
    let (me, part) = (step.me, step.after.snapshots.get(&snapshot)?);
    let (recorded, earlier) = (part.recorded, step.before?.snapshots.get(&snapshot)?.recorded);
    if !part.open.is_empty() {
        return Some(
            Narration::new(
                format!("{me} receives {from}’s MARKER and stops recording that channel."),
                format!(
                    "{me} has already recorded its state, so this marker only ends the recording of the channel from {from}. \
                     {me} still needs a marker from {}.",
                    names(&part.open)
                ),
            )
            .phase(RECORD_CHANNELS),
        );
    }
    let narration = if recorded == earlier {
        let in_flight = match total(part.channels.values().flatten()) {
            0 => "no payments".to_owned(),
            amount => format!("a total of {amount}"),
        };
        Narration::new(
            format!("{me} receives {from}’s MARKER and completes its part of the snapshot."),
            format!(
                "{me} now has a marker from every incoming channel. It has recorded a balance of {recorded} and \
                 {in_flight} in flight."
            ),
        )
        .caption("finished")
    } else {
        Narration::new(
            format!("{me} receives its last MARKER and records a balance of {recorded} instead of {earlier}."),
            format!(
                "In this run, {me} records its balance at the last marker instead of the first. That balance is \
                 inconsistent with the markers that {me} has already sent."
            ),
        )
        .caption(format!("records {recorded}"))
    };
    Some(narration.phase(COMPLETE).key(format!("{me} finishes")))
}

/// Explains the sum in the table when the payment that was just recorded isn't the first on its channel.
fn channel_sum(step: &Step<'_>, from: ProcessId) -> Option<String> {
    let (_, part) = step.after.latest_snapshot().filter(|(_, part)| part.open.contains(&from))?;
    let amounts = part.channels.get(&from).filter(|amounts| amounts.len() > 1)?;
    let (last, earlier) = amounts.split_last()?;
    Some(format!(" That makes {} + {last} = {} from {from}.", total(earlier), total(amounts)))
}

fn receive_payment(step: &Step<'_>, from: ProcessId, amount: u32) -> Narration {
    let me = step.me;
    let receives = format!("{me} receives {from}’s PAYMENT of {amount}");
    match step.after.latest_snapshot() {
        _ if step.ran_line(label::IN_TRANSIT) => Narration::new(
            format!("{receives} and records it in the channel state."),
            format!(
                "The payment arrived after {me} recorded its state but before {from}’s marker, so the snapshot \
                 counts it as in flight.{}",
                channel_sum(step, from).unwrap_or_default()
            ),
        )
        .phase(RECORD_CHANNELS)
        .key(format!("{amount} in flight"))
        .caption(format!("{amount} in channel")),
        Some((_, part)) if part.open.contains(&from) => Narration::new(
            format!("{receives} but doesn’t record it."),
            format!(
                "The payment arrived after {me} recorded its state but before {from}’s marker. Channel recording is \
                 disabled, so the snapshot misses it."
            ),
        )
        .phase(RECORD_CHANNELS)
        .key(format!("{amount} missed"))
        .caption("missed"),
        Some(_) => Narration::new(
            format!("{receives} and adds it to its balance."),
            format!(
                "{from}’s marker has already arrived on this channel, so {me} doesn’t record the payment in the \
                 snapshot."
            ),
        )
        .caption(format!("gets {amount}")),
        None => Narration::new(
            format!("{receives} and adds it to its balance."),
            format!(
                "{me} hasn’t recorded its state yet, so any balance that it records later will reflect this payment."
            ),
        )
        .caption(format!("gets {amount}")),
    }
}
