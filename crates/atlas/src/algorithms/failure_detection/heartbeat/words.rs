//! Narration of the steps of the heartbeat failure detector.

use super::*;
use crate::algorithms::words::{names, timer_duration};

pub const PROBE: &str = "Probe";
pub const WAIT: &str = "Wait";
pub const SUSPECT: &str = "Suspect";
pub const RESTORE: &str = "Retract";

type Step<'a> = StepView<'a, Heartbeat>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    Some(match step.cause {
        StepCause::Start if step.ran_line(label::PING) => Narration::new(
            "Every process sends a PING to all the others.",
            format!(
                "Each round lasts {}. When it ends, a process suspects every peer that hasn’t replied with an ACK.",
                Time(after.period)
            ),
        ),
        StepCause::Start => Narration::new(
            "Every process sends a HEARTBEAT to all the others.",
            format!(
                "Each process repeats this periodically and suspects any peer that stays silent for {}.",
                Time(after.longest_timeout())
            ),
        ),
        StepCause::Recovery => Narration::new(
            format!("{me} recovers and starts out trusting every process."),
            "It has forgotten which processes it suspected, and its timeouts are reset. The detector assumes that crashed processes never recover.",
        ),
        StepCause::Timer { timer: Timer::Period, .. } if step.ran_line(label::BEAT) => {
            Narration::routine(format!("{me} sends its next HEARTBEAT to all the other processes."))
        }
        StepCause::Timer { timer: Timer::Period, .. } => {
            end_of_round(step)?.counts("alive", StateCell::list(&step.before?.alive))
        }
        StepCause::Timer { timer: Timer::Deadline(peer), .. } => Narration::new(
            format!("{me} suspects {peer} after {} without a HEARTBEAT.", timer_duration(step)),
            format!(
                "{me}’s timeout for {peer} has expired. It can’t tell whether {peer} has crashed or its messages \
                 are just slow."
            ),
        )
        .phase(SUSPECT)
        .key(format!("{me} suspects {peer}"))
        .caption(format!("suspects {peer}")),
        StepCause::Message { from, message } => receive(step, from, message)?,
        StepCause::Request(_) => return None,
    })
}

/// The process checks who has replied, and then pings again.
fn end_of_round(step: &Step<'_>) -> Option<Narration> {
    let (me, before, after) = (step.me, step.before?, step.after);
    let suspects = names(after.suspected.keys().filter(|peer| !before.suspected.contains_key(*peer)));
    let restored = names(before.suspected.keys().filter(|peer| !after.suspected.contains_key(*peer)));
    let several = before.suspected.keys().filter(|peer| !after.suspected.contains_key(*peer)).count() > 1;
    let acks = if several { "their ACKs" } else { "an ACK" };
    let period = Time(after.period);
    let adapts = if after.period > before.period {
        format!("To avoid repeating the mistake, {me} increases its timeout to {period}.")
    } else {
        format!("But {me} leaves its timeout at {period}, so it may make the same mistake again.")
    };
    Some(match (suspects.is_empty(), restored.is_empty()) {
        (true, true) if after.suspected.is_empty() => {
            Narration::routine(format!("{me} has received an ACK from every process and starts a new round of PINGs."))
        }
        (true, true) => Narration::routine(format!(
            "{me} still suspects {} and starts a new round of PINGs.",
            names(after.suspected.keys())
        )),
        (false, true) => Narration::new(
            format!("{me} suspects {suspects} because no ACK arrived in time."),
            format!(
                "The timeout of {} has expired. {me} can’t tell a crash from a slow or lost message, so this is only \
                 a suspicion.",
                Time(before.period)
            ),
        )
        .phase(SUSPECT)
        .key("Suspicion")
        .caption(format!("suspects {suspects}")),
        (true, false) => Narration::new(
            format!("{me} trusts {restored} again after receiving {acks}."),
            format!("The suspicion was a false positive, so {me} retracts it. {adapts}"),
        )
        .phase(RESTORE)
        .key("Retraction")
        .caption(format!("trusts {restored}")),
        (false, false) => Narration::new(
            format!("{me} trusts {restored} again but now suspects {suspects}."),
            format!("In this round, an ACK arrived from {restored} but not from {suspects}. {adapts}"),
        )
        .phase(SUSPECT)
        .key("Suspicion")
        .caption(format!("suspects {suspects}")),
    })
}

/// Ordinary messages are explained in the first round, and are routine after that.
fn receive(step: &Step<'_>, from: ProcessId, message: &Message) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let (name, seq) = match *message {
        Message::Ping(seq) => ("PING", seq),
        Message::Ack(seq) => ("ACK", seq),
        Message::Heartbeat(seq) => ("HEARTBEAT", seq),
    };
    let ordinary = |headline: String, reason: String| {
        if seq == 1 { Narration::new(headline, reason) } else { Narration::routine(headline) }
    };
    let timeout = Time(after.timeout.get(&from).copied().unwrap_or(after.period));
    Some(match (step.ignore_reason(), message) {
        (Some(reason::SUSPICION_IS_FINAL), _) => Narration::new(
            format!("{me} ignores {from}’s {name} and keeps suspecting {from}."),
            "This detector never retracts a suspicion, so a single false positive is permanent.",
        )
        .phase(SUSPECT)
        .key(format!("{me} ignores {from}"))
        .caption("ignored"),
        (Some(_), _) => {
            Narration::routine(format!("{me} ignores {from}’s {name} because it is from an earlier round."))
        }
        (None, Message::Ping(_)) => ordinary(
            format!("{me} receives {from}’s PING and replies with an ACK."),
            format!(
                "The ACK shows that {me} is up. At the end of each round, {from} suspects any process that hasn’t \
                     replied."
            ),
        ),
        (None, Message::Ack(_)) if after.suspected.contains_key(&from) => Narration::new(
            format!("{me} receives an ACK from {from}, which it currently suspects."),
            format!(
                "The ACK shows that {from} was still up, so {me} will retract the suspicion at the end of this \
                 round."
            ),
        ),
        (None, Message::Ack(_)) if seq != after.seq => Narration::new(
            format!("{me} counts {from}’s ACK from round {seq} toward round {}.", after.seq),
            format!(
                "{me} doesn’t check the sequence number. An old ACK only proves that {from} was up when it sent \
                 the message."
            ),
        )
        .key("Stale ACK counted")
        .caption("stale ACK"),
        (None, Message::Ack(_)) => ordinary(
            format!("{me} receives {from}’s ACK before the round ends."),
            format!("{me} records that it has heard from {from}, so it won’t suspect {from} in this round."),
        ),
        (None, Message::Heartbeat(_)) if step.ran_line(label::MISTAKEN) => {
            let verb = if step.before?.timeout.get(&from) == Some(&timeout.0) { "stays at" } else { "increases to" };
            Narration::new(
                format!("{me} receives {from}’s HEARTBEAT and trusts {from} again."),
                format!(
                    "The suspicion was a false positive, so {me} retracts it. Its timeout for {from} {verb} \
                     {timeout}."
                ),
            )
            .phase(RESTORE)
            .key(format!("{me} trusts {from} again"))
            .caption(format!("trusts {from}"))
        }
        (None, Message::Heartbeat(_)) => ordinary(
            format!("{me} receives {from}’s HEARTBEAT and resets its timer for {from}."),
            format!("{me} will suspect {from} unless another heartbeat arrives within {timeout}."),
        )
        .phase(WAIT),
    })
}
