//! The phases, table cells, and narration that the mutual exclusion algorithms share.

use super::mutex_client::State;
use super::reason;
use crate::sim::prelude::*;

pub(super) const REQUESTING: &str = "Request";
pub(super) const AWAITING_TOKEN: &str = "Wait for token";
pub(super) const CRITICAL_SECTION: &str = "Critical section";
pub(super) const RELEASING: &str = "Release";
pub(super) const PASSING_TOKEN: &str = "Pass token";
pub(super) const KEEPING_TOKEN: &str = "Keep token";

/// Marks a message that carries no verdict because it always refuses.
pub(super) const fn rejection(mut label: MessageLabel) -> MessageLabel {
    label.is_rejection = true;
    label
}

/// The row of a process in an algorithm that collects permissions.
pub(super) fn permission_row(state: State, idle_role: &str) -> StateRow {
    StateRow::new(match state {
        State::Released => idle_role,
        State::Wanted => "requester",
        State::Held => "lock holder",
    })
}

/// The row of a process in an algorithm that passes a token.
pub(super) fn token_row(state: State, has_token: bool, idle_role: &str) -> StateRow {
    StateRow::new(if has_token { "token holder" } else { idle_role }).cell("state", StateCell::value(state.label()))
}

/// The row of a process that needs a reply from every other one, which it counts in `column`.
pub(super) fn everyone_row(state: State, env: &LocalEnv, column: &'static str) -> StateRow {
    let others = ProcessId::all(env.process_count).filter(|other| *other != env.me);
    let goal = (state == State::Wanted).then_some("enter the critical section");
    permission_row(state, "process").waits_to(goal, column, ("other processes", others))
}

/// The other processes that `env.me` no longer waits for, as a quorum that needs all of them.
pub(super) fn heard_from(env: &LocalEnv, awaiting: &Set<ProcessId>) -> StateCell {
    let heard = ProcessId::all(env.process_count).filter(|other| *other != env.me && !awaiting.contains(other));
    StateCell::quorum(heard, (env.process_count - 1, env.process_count - 1), "")
}

/// Places a step in one phase of this process's request.
pub(super) fn serving(requester: ProcessId, phase: &'static str, narration: Narration) -> Narration {
    narration.scope(format!("{requester}’s request")).phase(phase)
}

/// The step in which `me` starts to want the critical section.
pub(super) fn wish(me: ProcessId, phase: &'static str, headline: String, reason: impl Into<String>) -> Narration {
    serving(me, phase, Narration::new(headline, reason)).caption("wants the lock")
}

/// The step in which `me` enters the critical section.
pub(super) fn entry(me: ProcessId, headline: String, reason: impl Into<String>) -> Narration {
    serving(me, CRITICAL_SECTION, Narration::new(headline, reason)).key(format!("{me} enters")).caption("enters")
}

/// The step in which `me` leaves the critical section.
pub(super) fn exit(me: ProcessId, phase: &'static str, headline: String, reason: impl Into<String>) -> Narration {
    serving(me, phase, Narration::new(headline, reason)).caption("leaves")
}

/// The step in which `me` recovers, having lost what `lost` names.
pub(super) fn restart(me: ProcessId, lost: &str) -> Narration {
    Narration::new(
        format!("{me} restarts without {lost}."),
        "The algorithm assumes that processes never crash, so it keeps nothing on disk.",
    )
}

/// Why a process rejects a request to enter or leave.
pub(super) fn refusal(me: ProcessId, reason: &str) -> Option<Narration> {
    Some(Narration::routine(match reason {
        reason::ALREADY_ASKED | reason::ALREADY_INSIDE => {
            format!("{me} ignores the request because it already wants or holds the lock.")
        }
        reason::NOT_INSIDE => format!("{me} can’t leave because it isn’t in the critical section."),
        _ => return None,
    }))
}
