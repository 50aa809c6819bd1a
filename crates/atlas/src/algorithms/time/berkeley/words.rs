//! Narration of the steps of the Berkeley algorithm.

use super::*;
use crate::algorithms::time::words::{magnitude_text, offset_text, signed_text};
use crate::algorithms::words::{names, timer_duration};

pub const POLL: &str = "Poll";
pub const AVERAGE: &str = "Average";
pub const ADJUST: &str = "Adjust";

pub fn narrate(step: &StepView<'_, Berkeley>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let narration = match step.cause {
        StepCause::Start => {
            return Some(Narration::new(
                format!("{MASTER} is the coordinator, and the other processes are members of its group."),
                "No clock is known to be correct, so the goal is internal synchronization: making the clocks agree \
                 with each other.",
            ));
        }
        StepCause::Recovery => {
            return Some(Narration::new(
                format!("{me} recovers with its clock still running."),
                "The algorithm stores nothing on disk, so any round that was in progress is forgotten.",
            ));
        }
        StepCause::Message { from, .. } if step.ignore_reason().is_some() => {
            let name = if after.is_master { "TIME" } else { "ADJUST" };
            Narration::routine(format!("{me} ignores {from}’s {name} message because that round has finished."))
        }
        _ if step.ignore_reason().is_some() => {
            Narration::routine(format!("{me} can’t start a round because it isn’t the coordinator."))
        }
        _ if step.ran_line(label::ADJUST) => average(step)?,
        StepCause::Request(_) | StepCause::Timer { .. } => Narration::new(
            format!(
                "{me} starts round {} and sends a POLL message to {}.",
                after.round,
                names(step.sent().map(|(to, _)| to))
            ),
            "The coordinator polls every member for its time. It records when it sent the polls so that it can measure each round-trip time.",
        ),
        StepCause::Message { from, message: Message::Poll { .. } } => {
            let Message::Time { clock, .. } = step.sent().next()?.1 else { return None };
            Narration::new(
                format!("{me} sends its clock reading, {}, to {from} in a TIME message.", clock_text(*clock)),
                "At this stage, members just report their time. They don’t change their clocks until the \
                 coordinator sends an \
                 adjustment.",
            )
        }
        StepCause::Message { from, message: Message::Time { .. } } => Narration::new(
            format!(
                "{me} receives a TIME reply and estimates that {from}’s clock is {}’s.",
                offset_text(after.estimates.get(&from)?.ahead, me)
            ),
            format!(
                "This difference is {from}’s offset. {me} can’t compute the average yet because it is still \
                 waiting to hear from {}.",
                missing(step)
            ),
        ),
        StepCause::Message { from, message: Message::Set { clock, .. } } => Narration::new(
            format!("{me} receives an ADJUST message and sets its clock to {}.", clock_text(*clock)),
            format!(
                "In this run, {from} sends the average time instead of a relative adjustment, so {me}’s clock ends up \
                 behind by the message delay."
            ),
        )
        .key("Members adjust")
        .caption("adjusts"),
        StepCause::Message { message: Message::Adjust { by, .. }, .. } => Narration::new(
            format!("{me} receives an ADJUST message and {}.", change_text(*by)),
            format!(
                "The adjustment is the average offset minus {me}’s own offset. It is relative, so the message’s \
                 delay doesn’t matter."
            ),
        )
        .key("Members adjust")
        .caption("adjusts"),
    };
    Some(narration.scope(format!("Round {}", after.round)))
}

/// The end of a round, after the last reply or the timeout.
fn average(step: &StepView<'_, Berkeley>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let mean = after.last_adjustment?.by;
    let sends =
        if step.sent().next().is_some() { ", and sends ADJUST messages" } else { ", and adjusts only its own clock" };
    let headline = match step.sender() {
        Some(from) => format!("{me} receives {from}’s TIME reply, averages the clock offsets{sends}."),
        None => format!("{me} times out, averages the available clock offsets{sends}."),
    };
    let outliers: Vec<_> = after.estimates.keys().filter(|process| !after.agreeing.contains(process)).collect();
    let basis = if step.sender().is_none() {
        format!("No reply came from {} within {}.", missing(step), timer_duration(step))
    } else if outliers.is_empty() {
        "The average uses every clock, including the coordinator’s.".to_owned()
    } else {
        format!("{me} leaves {} out of the average because outliers would distort it.", names(outliers))
    };
    let reason = format!("{basis} The average offset is {}, so {me} {}.", signed_text(mean), change_text(mean));
    Some(Narration::new(headline, reason).phase(AVERAGE).key("Average computed").caption("averages"))
}

/// The members whose replies the coordinator doesn't have.
fn missing(step: &StepView<'_, Berkeley>) -> String {
    names(ProcessId::all(step.process_count).filter(|other| !step.after.estimates.contains_key(other)))
}

fn change_text(micros: i64) -> String {
    match micros {
        0 => "leaves its clock unchanged".to_owned(),
        1.. => format!("sets its clock forward by {}", magnitude_text(micros)),
        _ => format!("sets its clock back by {}", magnitude_text(micros)),
    }
}

/// A clock reading as on a stopwatch, such as `15:00.020`, so that it doesn't look like an offset.
pub(super) fn clock_text(clock: Time) -> String {
    let millis = clock.0.saturating_add(500) / 1000;
    format!("{}:{:02}.{:03}", millis / 60_000, millis / 1000 % 60, millis % 1000)
}
