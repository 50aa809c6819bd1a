//! Narrates the steps of the Ricart–Agrawala algorithm.

use super::*;
use crate::algorithms::mutual_exclusion::words::{REQUESTING, entry, exit, refusal, restart, serving, wish};
use crate::algorithms::words::names;

pub(super) const COLLECTING: &str = "Collect replies";
pub(super) const REPLYING: &str = "Send deferred replies";

type Step<'a> = StepView<'a, RicartAgrawala>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    match step.ignore_reason() {
        Some(reason::PERMISSION_NOT_AWAITED) => {
            return Some(Narration::routine(format!("{me} ignores a REPLY that it isn’t waiting for.")));
        }
        Some(reason) => return refusal(me, reason),
        None => {}
    }
    Some(match step.cause {
        StepCause::Start => Narration::new(
            "Every process starts outside the critical section.",
            "To enter, a process needs a REPLY from every other process. When two requests conflict, the lower timestamp wins.",
        ),
        StepCause::Recovery => restart(me, "its clock value or its deferred requests"),
        StepCause::Request(Request::Enter) => {
            let headline =
                format!("{me} wants the lock, so it broadcasts a REQUEST with timestamp {}.", after.stamp?.to_value());
            let reason = format!(
                "The timestamp consists of {me}’s Lamport clock and its process ID. {me} can enter the critical section \
                 once every other process has replied."
            );
            wish(me, REQUESTING, headline, reason)
        }
        StepCause::Message { from, message: Message::Request(theirs) } => {
            serving(from, COLLECTING, request(step, step.before?, *theirs))
        }
        StepCause::Message { from, .. } if step.ran_line(label::ENTER) => entry(
            me,
            format!("{me} receives {from}’s REPLY and enters the critical section."),
            format!("{me} now has permission from every other process."),
        ),
        StepCause::Message { from, .. } => {
            let needed = usize::from(step.process_count) - 1;
            let headline =
                format!("{me} receives {from}’s REPLY but is still waiting to hear from {}.", names(&after.awaiting));
            let reason = format!(
                "It now has {} of the {needed} replies that it needs to enter the critical section.",
                needed - after.awaiting.len()
            );
            serving(me, COLLECTING, Narration::new(headline, reason))
        }
        _ if step.before?.deferred.is_empty() => exit(
            me,
            REPLYING,
            format!("{me} leaves the critical section without sending any messages."),
            format!("{me} hasn’t deferred any requests, and this algorithm has no RELEASE message."),
        ),
        _ => exit(
            me,
            REPLYING,
            format!(
                "{me} leaves the critical section and sends its deferred REPLY to {}.",
                names(&step.before?.deferred)
            ),
            "The deferred REPLY does the job of a RELEASE, so entering the critical section costs only 2(N − 1) messages.",
        ),
    })
}

/// Why a process replies to a request or defers it.
fn request(step: &Step<'_>, before: &RicartAgrawala, theirs: LamportTimestamp) -> Narration {
    let (me, from, replies) = (step.me, theirs.process, step.ran_line(label::GRANT));
    let reason = match (before.state, before.stamp) {
        (State::Held, _) if replies => {
            format!("{me} is in the critical section and should defer its REPLY, but that rule is disabled.")
        }
        (State::Held, _) => format!("{me} is in the critical section, so it won’t reply until it leaves."),
        (State::Wanted, Some(mine)) => comparison(mine, theirs, replies),
        _ if step.after.clock == before.clock => format!(
            "{me} doesn’t want the lock, so it gives permission. Clock updates are disabled, so its clock stays at {}.",
            before.clock
        ),
        _ => format!(
            "{me} doesn’t want the lock, so it gives permission immediately. Receiving the request also advances \
             its Lamport clock."
        ),
    };
    let narration = if replies {
        let has_priority = before.state == State::Wanted && before.stamp.is_some_and(|mine| mine < theirs);
        Narration::new(format!("{me} receives {from}’s REQUEST and sends a REPLY."), reason)
            .caption(if has_priority || before.state == State::Held { "should defer" } else { "" })
    } else {
        Narration::new(format!("{me} receives {from}’s REQUEST and defers its REPLY."), reason)
            .key(format!("{from} deferred"))
            .caption(format!("defers {from}"))
    };
    match before.state {
        State::Wanted => narration.compares(me, "stamp", None).compares(from, "stamp", None),
        State::Released | State::Held => narration,
    }
}

fn comparison(mine: LamportTimestamp, theirs: LamportTimestamp, replies: bool) -> String {
    let (first, second) = (mine.min(theirs), mine.max(theirs));
    let (winner, clock) = (first.process, first.clock);
    let order = format!("{} is lower than {}", first.to_value(), second.to_value());
    if clock != second.clock {
        format!(
            "Both processes want the lock, and the request with the lower timestamp has priority. Timestamp {order}, so {winner} goes first."
        )
    } else if replies && mine < theirs {
        format!(
            "Both requests have clock value {clock}. Tie-breaking is disabled, so {winner} doesn’t defer its REPLY."
        )
    } else if replies {
        format!(
            "Both requests have clock value {clock}. {} replies because its own request doesn’t have priority over \
             {winner}’s.",
            mine.process
        )
    } else {
        format!(
            "Both requests have clock value {clock}, so the process ID breaks the tie. Timestamp {order}, so {winner} goes first."
        )
    }
}
