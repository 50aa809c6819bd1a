//! Narration of the steps of Cristian's algorithm.

use super::*;
use crate::algorithms::time::words::magnitude_text;
use crate::algorithms::words::timer_duration;

pub const REQUEST: &str = "Request";
pub const REPLY: &str = "Reply";
pub const ADJUST: &str = "Estimate and adjust";

pub fn narrate(step: &StepView<'_, Cristian>) -> Option<Narration> {
    let (me, waited) = (step.me, timer_duration(step));
    Some(match step.cause {
        StepCause::Start => Narration::new(
            format!("{SERVER} is the time server, and every other process is a client."),
            "Each process has its own clock. The clients synchronize with the server, but they can’t know how long \
             any one message takes.",
        ),
        StepCause::Recovery => Narration::new(
            format!("{me} recovers with its clock still running."),
            "The algorithm stores nothing on disk, so any exchange that was in progress is forgotten.",
        ),
        StepCause::Request(_) if step.ignore_reason().is_some() => {
            Narration::routine(format!("{me} doesn’t request the time because it is the time server."))
        }
        StepCause::Request(_) => Narration::new(
            format!("{me} sends a TIME-REQ message to the time server, {SERVER}."),
            format!(
                "{me} records the send time, T0 = {}, so that it can measure the round-trip time (RTT).",
                step.after.t0?
            ),
        ),
        StepCause::Timer { timer: Timer::PollDue, .. } => Narration::new(
            format!("{me} sends its periodic TIME-REQ message to the time server, {SERVER}."),
            format!(
                "Clocks drift, so each client synchronizes regularly. {me} records the send time, T0, to measure \
                 the round-trip time (RTT)."
            ),
        ),
        StepCause::Timer { timer: Timer::AnswerLate, .. } => Narration::new(
            format!("{me} times out after {waited} and sends a new TIME-REQ message."),
            "The request or its reply has been lost or delayed. The client retries with a new request ID, because a late reply would give an inaccurate estimate.",
        )
        .key(format!("{me} retries"))
        .caption("timeout"),
        StepCause::Timer { timer: Timer::SlewDone, .. } => Narration::new(
            format!("{me} returns its clock to normal speed."),
            "The clock was ahead, but it has now run slowly for long enough to cancel out the difference.",
        )
        .phase(ADJUST),
        StepCause::Message { from, message: Message::TimeReq { .. } } => {
            let Message::TimeResp { time, .. } = step.sent().next()?.1 else { return None };
            Narration::new(
                format!("{me} sends its clock reading, {time}, to {from} in a TIME-RESP message."),
                "The server’s clock keeps running while the reply is in flight, so the reading will be out of date \
                 when it arrives.",
            )
            .phase(REPLY)
        }
        StepCause::Message { .. } if step.ran_line(label::DISCARD) => Narration::new(
            format!("{me} ignores a TIME-RESP message that it isn’t expecting."),
            format!("The reply doesn’t match a pending request, so {me} can’t tell how long its round trip took."),
        )
        .caption("ignored"),
        StepCause::Message { message: &Message::TimeResp { rid, time }, .. } => adjust(step, rid, time)?.phase(ADJUST),
    })
}

fn adjust(step: &StepView<'_, Cristian>, rid: u32, time: Time) -> Option<Narration> {
    let (me, reading) = (step.me, step.after.reading?);
    let (gap, rtt, target) = (magnitude_text(reading.gap()), Time(reading.rtt), reading.target);
    let is_slowed = step.ran_line(label::SLEW);
    let (action, key) = match reading.gap() {
        _ if is_slowed => (format!("slows its clock, which seems to be {gap} ahead"), "slows clock"),
        0 => ("finds that its clock needs no correction".to_owned(), "in sync"),
        1.. => (format!("sets its clock forward to {target}"), "sets clock"),
        _ => (format!("sets its clock back by {gap}"), "sets clock"),
    };
    let estimate =
        format!("{me} estimates the server’s time as T + RTT/2 = {time} + {} = {target}.", Time(reading.rtt / 2));
    let reason = if rid != step.before?.rid {
        format!(
            "This reply belongs to an earlier request, but {me} doesn’t check the ID. It measures the round-trip time from its latest request, so the result, {rtt}, is too short."
        )
    } else if target == time && reading.rtt > 1 {
        format!(
            "{me} uses the server’s time without adding half of the {rtt} round trip, so it ignores the reply’s \
             delay."
        )
    } else if is_slowed {
        format!("{estimate} The clock slows down instead of jumping back so that time never runs backward.")
    } else if reading.gap() < 0 {
        format!("{estimate} Setting a clock back can make later events appear to have happened earlier.")
    } else {
        format!(
            "{estimate} The request and the reply may have had different delays, so the error bound is ± {}.",
            Time(reading.err)
        )
    };
    let caption = if reading.gap() < 0 && !is_slowed { "sets clock back" } else { key };
    let headline = format!("{me} receives the TIME-RESP reply and {action}.");
    Some(Narration::new(headline, reason).key(format!("{me} {key}")).caption(caption))
}
