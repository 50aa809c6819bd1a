//! The client interface that the algorithms of mutual exclusion share: a process asks for the critical section, is in
//! it for a while, and leaves it.

use super::reason;
use crate::sim::prelude::*;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Label)]
pub enum State {
    Released,
    Wanted,
    Held,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("critical section")]
    SectionDue,
}

/// Request of the layer above. Leaving takes effect at once, and is indicated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Request)]
pub enum Request {
    #[request("enter", call = Acquire)]
    Enter,
    #[request("leave")]
    Leave,
}

impl Request {
    /// Why a process in this state refuses the request; `None` if it accepts.
    pub fn refusal_in(self, state: State) -> Option<&'static str> {
        match (self, state) {
            (Request::Enter, State::Released) | (Request::Leave, State::Held) => None,
            (Request::Enter, State::Wanted) => Some(reason::ALREADY_ASKED),
            (Request::Enter, State::Held) => Some(reason::ALREADY_INSIDE),
            (Request::Leave, State::Released | State::Wanted) => Some(reason::NOT_INSIDE),
        }
    }
}

/// Violation of mutual exclusion, if two processes are inside. Only the process that took the last step can have
/// entered.
pub(super) fn exclusion_violation<A: Algorithm>(
    view: &GlobalState<'_, A>,
    is_inside: fn(&A) -> bool,
) -> Option<Violation> {
    let (id, _) = view.touched().filter(|(_, process)| is_inside(process))?;
    let (other, _) = view.live().find(|(other, process)| *other != id && is_inside(process))?;
    let sentence = format!("{} and {} are in the critical section at the same time", id.min(other), id.max(other));
    Some(Violation { process: Some(id), variable: "state", sentence })
}

/// Requests in the order of their timestamps, for display.
pub(super) fn stamps_value(requests: &Set<LamportTimestamp>) -> Value {
    Value::List(requests.iter().map(ToValue::to_value).collect())
}

/// Progress of “every request enters” for an algorithm with a token. Any crash blocks it: it may have taken the token
/// or cut its path.
pub(super) fn token_wait_progress<A: Algorithm>(
    view: &GlobalState<'_, A>,
    is_waiting: fn(&A) -> bool,
) -> LivenessProgress {
    let Some((id, _)) = view.live().find(|(_, process)| is_waiting(process)) else {
        return LivenessProgress::Reached;
    };
    match ProcessId::all(view.count()).find(|&process| !view.is_up(process)) {
        Some(down) => LivenessProgress::Blocked(format!("{id} is waiting for the token, and {down} has crashed")),
        None => LivenessProgress::NotYet(format!("{id} is still waiting for the token")),
    }
}
