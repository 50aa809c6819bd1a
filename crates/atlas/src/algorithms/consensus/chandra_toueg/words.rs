//! Steps of Chandra and Toueg's consensus in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::timer_duration;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, ChandraToueg>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let round_coordinator = ProcessId(((after.round - 1) % u32::from(step.process_count)) as u16);
    let Some(before) = step.before else {
        return Some(format!(
            "Each has a value of its own, and sends it to {round_coordinator}, the first coordinator."
        ));
    };
    let majority = usize::from(step.process_count / 2 + 1);
    let proposal_text = |value: u32| format!("{me} proposes {value}");
    Some(match &step.cause {
        StepCause::Timer { .. } if step.ran_line(label::SUSPECT) && round_coordinator == me => {
            format!("No word from the coordinator for {}: now it is {me}’s turn.", timer_duration(step))
        }
        StepCause::Timer { .. } if step.ran_line(label::SUSPECT) => {
            format!("No word from the coordinator for {}: {me} goes on to {round_coordinator}.", timer_duration(step))
        }
        StepCause::Timer { .. } => {
            format!("Nothing is decided after {}: {me} goes on to round {}.", timer_duration(step), after.round)
        }
        StepCause::Message { from, message } => match (message, step.ignore_reason()) {
            (_, Some(reason::DECIDED)) => format!("{me} has decided already: {from}’s message changes nothing."),
            (Message::Estimate { round, .. }, Some(_)) if *round < before.round => {
                format!("{from}’s value comes too late: {me} has gone on to round {}.", before.round)
            }
            (Message::Estimate { .. }, Some(_)) => format!("{me} has proposed already, and needs no more values."),
            (Message::Propose { .. }, Some(_)) => {
                format!("{from}’s proposal comes too late: {me} has gone on to round {}.", before.round)
            }
            (_, Some(_)) => format!("{from} answers in a round that is over: {me} does not count it."),
            (Message::Decide { v }, _) => {
                format!("{from} has decided {v}: {me} decides the same, and tells all others.")
            }
            (Message::Estimate { .. }, _) if step.ran_line(label::GIVE_UP) => {
                format!("{me} can propose at last, but has a no already: {me} goes on to round {}.", after.round)
            }
            (Message::Estimate { .. }, _) if step.ran_line(label::PROPOSE) => {
                let max_ts = after.estimates.values().map(|estimate| estimate.ts).max().unwrap_or(0);
                match max_ts {
                    0 => format!(
                        "{me} knows what {} of {} hold: {}.",
                        after.estimates.len(),
                        step.process_count,
                        proposal_text(after.x)
                    ),
                    round if after.estimates.values().any(|estimate| estimate.ts == round && estimate.x == after.x) => {
                        format!("Somebody has held {} since round {round}, so {}.", after.x, proposal_text(after.x))
                    }
                    _ => format!("{me} does not look who holds the latest value: {}, its own.", proposal_text(after.x)),
                }
            }
            (Message::Estimate { x, .. }, _) => format!("{from} holds {x}: {me} waits for what a majority holds."),
            (Message::Propose { v, .. }, _) => format!("{from} proposes {v}: {me} takes it, and says yes."),
            (Message::Reply { .. }, _) if step.ran_line(label::DECIDE) => {
                let reply_count = after.replies.len();
                match reply_count >= majority {
                    true => {
                        format!(
                            "{reply_count} of {} hold {}, a majority: {me} decides {}.",
                            step.process_count, after.x, after.x
                        )
                    }
                    false => format!(
                        "{reply_count} of {} hold {}, and that counts as enough here: {me} decides.",
                        step.process_count, after.x
                    ),
                }
            }
            (Message::Reply { .. }, _) if step.ran_line(label::GIVE_UP) => {
                format!("Not all of a majority have said yes: {me} goes on to round {}.", after.round)
            }
            (Message::Reply { taken: true, .. }, _) => {
                format!("{from} says yes: {me} needs {majority} of {}.", step.process_count)
            }
            (Message::Reply { .. }, _) => format!("{from} says no, because it has waited too long."),
        },
        _ => return None,
    })
}
