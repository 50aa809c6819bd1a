//! Steps of the heartbeat failure detector in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{names, timer_duration};

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, Heartbeat>) -> Option<String> {
    let (me, after, waited) = (step.me, step.after, timer_duration(step));
    let before = step.before.unwrap_or(after);
    let from = step.sender().unwrap_or(me);
    if let Some(reason) = step.ignore_reason() {
        return tell_ignored(me, step.sender()?, reason);
    }
    let new_suspects = names(after.suspected.keys().filter(|q| !before.suspected.contains_key(*q)));
    let restored = names(before.suspected.keys().filter(|q| !after.suspected.contains_key(*q)));
    let timeout = Time(after.timeout.get(&from).copied().unwrap_or(after.period));
    Some(match &step.cause {
        StepCause::Start if step.ran_line(label::PING) => format!("{me} asks all others whether they are up."),
        StepCause::Start => format!("{me} tells all others that it is up."),
        _ if step.ran_line(label::SUSPECT) && step.ran_line(label::RESTORE) => {
            format!("After a reply, {me} trusts {restored} again. Without one, {me} now suspects {new_suspects}.")
        }
        _ if step.ran_line(label::SUSPECT) => {
            format!("No reply within {waited}: {me} now suspects {new_suspects}, and asks all again.")
        }
        _ if step.ran_line(label::RESTORE) && after.period == before.period => {
            format!("After a reply, {me} trusts {restored} again, but does not wait longer than before.")
        }
        _ if step.ran_line(label::RESTORE) => {
            let period = Time(after.period);
            format!("After a reply, {me} trusts {restored} again, and from now on waits {period} each time.")
        }
        _ if step.ran_line(label::MISTAKEN) => {
            format!("{from} is up after all: {me} trusts {from} again, and now waits up to {timeout}.")
        }
        StepCause::Timer { .. } if step.ran_line(label::PING) => match after.suspected.is_empty() {
            true => format!("{me} has a reply from all others: {me} suspects nobody, and asks all again."),
            false => {
                let suspected = names(after.suspected.keys());
                format!("{waited} are over: {me} still suspects {suspected}, and asks all again.")
            }
        },
        StepCause::Message { message: Message::Ping(_), .. } => {
            format!("{from} asks whether {me} is up: {me} replies.")
        }
        StepCause::Message { message: Message::Ack(seq), .. } if step.ran_line(label::ALIVE) => {
            match after.suspected.contains_key(&from) {
                _ if *seq != after.seq => format!("This reply of {from} is old, but {me} counts it as a new one."),
                true => format!("{from} replies, although {me} suspects {from}: {me} will soon trust {from} again."),
                false => format!("{from} has replied to {me} in time: {me} does not suspect {from}."),
            }
        }
        _ if step.ran_line(label::LATE) => {
            format!("{from}’s reply comes late, but shows that {from} is up: {me} will soon trust {from} again.")
        }
        StepCause::Timer { .. } if step.ran_line(label::BEAT) => {
            format!("{waited} are over: {me} tells all others that it is up.")
        }
        _ if step.ran_line(label::HEARD) => {
            format!("{from} was up when it sent this: {me} now waits up to {timeout} for the next sign.")
        }
        StepCause::Timer { timer: Timer::Deadline(q), .. } => {
            format!("Nothing has come from {q} for {waited}: {me} suspects that {q} is down.")
        }
        _ => return None,
    })
}

fn tell_ignored(me: ProcessId, from: ProcessId, reason: &str) -> Option<String> {
    Some(match reason {
        reason::SUSPICION_IS_FINAL => {
            format!("{from} gives a sign, but {me} never takes a suspicion back: nothing changes.")
        }
        reason::OLD_PING => {
            format!("This reply belongs to an earlier question: it does not show that {from} is still up.")
        }
        reason::OLD_HEARTBEAT => {
            format!("{me} has had a later sign of {from}: this one changes nothing.")
        }
        _ => return None,
    })
}
