//! Steps of the token ring in words, for somebody who watches a run.

use super::*;
use crate::algorithms::mutual_exclusion::words::tell_refusal;
use crate::algorithms::words::timer_duration;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, TokenRingMutex>) -> Option<String> {
    let (me, has_token) = (step.me, step.after.token);
    let next = ProcessId((me.0 + 1) % step.process_count);
    match step.ignore_reason() {
        Some(reason::HAS_TOKEN) => {
            return Some(format!("{me} has a token already: the second one, which comes now, ends here."));
        }
        Some(reason) => return tell_refusal(me, reason),
        None => {}
    }
    Some(match step.cause {
        StepCause::Start if has_token => format!("{me} has the token at the start, and keeps it."),
        StepCause::Start if step.ran_line(label::PASS) => {
            format!("{me} has the token at the start, and passes it on to {next}.")
        }
        StepCause::Request(Request::Enter) if step.ran_line(label::ENTER) => {
            format!("{me} wants to enter, and has the token already: {me} enters.")
        }
        StepCause::Request(Request::Enter) => format!("{me} wants to enter, and waits for the token."),
        StepCause::Timer { timer: Timer::TokenDue, .. } => {
            let opening = format!("No token has come for {}: {me} makes a new one", timer_duration(step));
            match (step.ran_line(label::ENTER), has_token) {
                (true, _) => format!("{opening}, and enters."),
                (false, true) => format!("{opening}, and keeps it."),
                (false, false) => format!("{opening}, and passes it on to {next}."),
            }
        }
        StepCause::Message { .. } => match (step.ran_line(label::ENTER), has_token) {
            (true, true) => format!("The token comes to {me}, who wants to enter: {me} enters, and keeps the token."),
            (true, false) => {
                format!("The token comes to {me}: {me} enters, but passes the token on to {next} at once.")
            }
            (false, true) => format!("{me} does not want to enter, but keeps the token."),
            (false, false) if step.after.state == State::Held => {
                format!("{me} is inside already, and passes this token on to {next}.")
            }
            (false, false) => format!("{me} does not want to enter, and passes the token on to {next}."),
        },
        _ if step.ran_line(label::LEAVE) => match step.sent().next() {
            Some(_) => format!("{me} leaves, and passes the token on to {next}."),
            None => format!("{me} leaves, and has no token to pass on."),
        },
        _ => return None,
    })
}
