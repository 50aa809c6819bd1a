//! Steps of the φ-accrual failure detector in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::timer_duration;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, PhiAccrual>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    Some(match step.cause {
        StepCause::Start => format!("{me} tells all others that it is up, and will do so again and again."),
        StepCause::Timer { timer: Timer::Beat, is_early: false, .. } => {
            format!("Every {} {me} tells all others that it is up.", timer_duration(step))
        }
        StepCause::Timer { timer: Timer::Level(p), .. } if step.ignore_reason().is_some() => {
            format!("{me} believes already that {p} is down: nothing changes.")
        }
        StepCause::Timer { timer: Timer::Level(p), waited_micros: waited, is_early: false } => {
            let watched = step.before?.others.get(&p)?;
            let phi = step.indications().find_map(|indication| match indication {
                Indication::Doubts { phi, .. } => Some(*phi),
                _ => None,
            });
            // Where the mean alone counts, all levels are reached at once.
            let is_due_at_mean = match watched.level {
                0 => watched.window.mean().is_some_and(|mean| waited <= mean),
                _ => waited == 0,
            };
            match phi {
                None if is_due_at_mean => {
                    format!(
                        "{me} has waited longer than the mean, and here that is enough: {me} believes that {p} is down."
                    )
                }
                None => format!("No heartbeat from {p} for far longer than usual: {me} believes that {p} is down."),
                Some(_) if is_due_at_mean => {
                    format!("{me} has waited longer than the mean for {p}: {me} doubts that {p} is up.")
                }
                Some(1) => {
                    format!("No heartbeat from {p} yet, and only one in ten comes so late: {me} begins to doubt {p}.")
                }
                Some(_) => {
                    format!("No heartbeat from {p} yet, and one in a thousand comes so late: {me} doubts {p} more.")
                }
            }
        }
        StepCause::Message { from, .. } => {
            let (before, after) = (step.before?.others.get(&from)?, after.others.get(&from)?);
            match before.last_arrival {
                _ if step.ran_line(label::OUTAGE) => {
                    format!(
                        "{from} is up after all: {me} trusts {from} again, and does not count this silence as usual."
                    )
                }
                None => format!("{me} hears from {from} for the first time, and waits for the next heartbeat."),
                Some(_) if step.indications().next().is_some() => {
                    format!("{from} is up after all: {me} trusts {from} again, but now counts long silence as usual.")
                }
                Some(last_arrival) => {
                    let gap = Time(after.last_arrival?.since(last_arrival));
                    format!("{me} hears from {from} after {gap}, and learns how long {from} usually takes.")
                }
            }
        }
        _ => return None,
    })
}
