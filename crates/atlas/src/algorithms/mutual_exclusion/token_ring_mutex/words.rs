//! Narrates the steps of mutual exclusion on a token ring.

use super::*;
use crate::algorithms::mutual_exclusion::words::{
    AWAITING_TOKEN, KEEPING_TOKEN, PASSING_TOKEN, entry, exit, refusal, restart, wish,
};
use crate::algorithms::words::timer_duration;

type Step<'a> = StepView<'a, TokenRingMutex>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    let (next, enters) = (step.sent().next().map(|(to, _)| to), step.ran_line(label::ENTER));
    match step.ignore_reason() {
        Some(reason::HAS_TOKEN) => {
            return Some(Narration::routine(format!("{me} discards a second TOKEN because it already has one.")));
        }
        Some(reason) => return refusal(me, reason),
        None => {}
    }
    Some(match (&step.cause, next) {
        (StepCause::Start, _) => Narration::new(
            match next {
                Some(next) => format!("{me} starts with the TOKEN and passes it to {next}."),
                None => format!("The processes form a ring, and {FIRST_HOLDER} starts with the TOKEN."),
            },
            "Only the token holder may enter the critical section, so a single token guarantees mutual exclusion.",
        )
        .phase(PASSING_TOKEN),
        (StepCause::Recovery, _) => restart(me, "a token"),
        (StepCause::Request(Request::Enter), _) if enters => entry(
            me,
            format!("{me} already has the TOKEN, so it enters the critical section."),
            format!("{me} kept the token while it was idle, so it doesn’t have to wait."),
        ),
        (StepCause::Request(Request::Enter), _) => {
            let headline = format!("{me} wants to enter the critical section and waits for the TOKEN.");
            let reason =
                "There is no request message in a token ring. The process just waits until the token reaches it.";
            wish(me, AWAITING_TOKEN, headline, reason)
        }
        (StepCause::Timer { timer: Timer::TokenDue, .. }, _) => regeneration(step, next),
        (StepCause::Message { .. }, _) => arrival(step, next),
        (_, Some(next)) => exit(
            me,
            PASSING_TOKEN,
            format!("{me} leaves the critical section and passes the TOKEN to {next}."),
            "The holder passes the token on after one turn in the critical section. As long as the token keeps \
             moving, every other process gets a turn before the token comes back.",
        ),
        (_, None) => exit(
            me,
            PASSING_TOKEN,
            format!("{me} leaves the critical section."),
            format!("{me} passed the token on when it entered, so it has nothing to send now."),
        ),
    })
}

fn regeneration(step: &Step<'_>, next: Option<ProcessId>) -> Narration {
    let me = step.me;
    let action = match next {
        _ if step.ran_line(label::ENTER) => "enters the critical section".to_owned(),
        Some(next) => format!("sends it to {next}"),
        None => "keeps it".to_owned(),
    };
    Narration::new(
        format!("{me} times out, creates a new TOKEN, and {action}."),
        format!(
            "{me} hasn’t seen the token for {}, so it assumes that the token was lost. But a timeout can’t \
             distinguish a lost \
             token from a slow one.",
            timer_duration(step)
        ),
    )
    .key("New token")
    .caption("new token")
}

/// The scope of the steps in which an idle process forwards the token.
const CIRCULATION: &str = "Circulation";

fn arrival(step: &Step<'_>, next: Option<ProcessId>) -> Narration {
    let me = step.me;
    match (step.ran_line(label::ENTER), next) {
        (true, None) => entry(
            me,
            format!("{me} receives the TOKEN and enters the critical section."),
            format!("The token gives {me} permission to enter. {me} won’t pass the token on until it leaves."),
        ),
        (true, Some(next)) => entry(
            me,
            format!("{me} enters the critical section but passes the TOKEN on to {next}."),
            "The holder should keep the token until it leaves, but that rule is disabled.",
        ),
        (false, None) => Narration::new(
            format!("{me} keeps the TOKEN even though it doesn’t want to enter the critical section."),
            "An idle process should pass the token on, but that rule is disabled. The other processes have no way \
             to request the token.",
        )
        .scope("Idle token")
        .phase(KEEPING_TOKEN)
        .key(format!("{me} keeps token"))
        .caption("keeps it"),
        (false, Some(next)) if step.after.state == State::Held => {
            Narration::routine(format!("{me} is already in the critical section, so it passes this TOKEN to {next}."))
        }
        (false, Some(next)) if me == FIRST_HOLDER => Narration::new(
            format!("{me} receives the TOKEN again and passes it on to {next}."),
            format!(
                "The token is back where it started. {me} doesn’t need it, but the token keeps circulating in \
                     case another process does."
            ),
        )
        .scope(CIRCULATION)
        .phase(PASSING_TOKEN)
        .key(format!("Token back at {me}")),
        (false, Some(next)) => Narration::new(
            format!("{me} doesn’t want to enter the critical section, so it passes the TOKEN to {next}."),
            "An idle process forwards the token immediately, because a process farther along the ring may be waiting.",
        )
        .scope(CIRCULATION)
        .phase(PASSING_TOKEN),
    }
}
