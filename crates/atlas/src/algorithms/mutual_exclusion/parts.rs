//! The parts of the Network picture that the mutual exclusion algorithms share.

use super::mutex_client::State;
use crate::sim::prelude::*;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

/// The fill of a process that wants or holds the lock.
pub(super) fn lock_fill(state: State) -> Option<PartItem> {
    match state {
        State::Released => None,
        State::Wanted => Some(waiter("waiting")),
        State::Held => Some(holder("has the lock")),
    }
}

/// Fills a process of an algorithm that passes a token.
pub(super) fn fill_with_token(parts: &mut ProcessParts, state: State, has_token: bool) {
    let fill = match state {
        State::Released if !has_token => PartItem::new("idle"),
        State::Released => PartItem::new("has the token").style(PartStyle::Active).symbol(PartSymbol::Key),
        State::Wanted => waiter("wants the token"),
        State::Held if has_token => holder("using the token").symbol(PartSymbol::Key),
        State::Held => holder("has the lock"),
    };
    parts.fill(fill);
}

/// The token itself, in the color of its holder.
pub(super) fn token_cell(state: State) -> PartItem {
    let style = if state == State::Held { PartStyle::Good } else { PartStyle::Active };
    PartItem::new("token").style(style).symbol(PartSymbol::Key)
}

pub(super) fn waiter(text: impl std::fmt::Display) -> PartItem {
    PartItem::new(text).style(PartStyle::Waiting)
}

pub(super) fn holder(text: impl std::fmt::Display) -> PartItem {
    PartItem::new(text).style(PartStyle::Good).symbol(PartSymbol::Lock)
}

/// A tally of the other processes that have answered the current request. It's empty without a request.
pub(super) fn answers(
    parts: &mut ProcessParts,
    label: &'static str,
    env: &LocalEnv,
    (state, awaiting): (State, &Set<ProcessId>),
) {
    if state == State::Released {
        return parts.keep_room();
    }
    let others = || ProcessId::all(env.process_count).filter(|other| *other != env.me);
    parts.votes(label, others().filter(|other| !awaiting.contains(other)), others(), u32::from(env.process_count) - 1);
}

/// Turns a process red if it's in the critical section together with another one.
pub(super) fn flag_shared_lock<A: Algorithm>(
    all: &GlobalState<'_, A>,
    process: ProcessId,
    parts: &mut ProcessParts,
    is_inside: impl Fn(&A) -> bool,
) {
    if all.process(process).is_some_and(&is_inside)
        && let Some((other, _)) = all.live().find(|(id, state)| *id != process && is_inside(state))
    {
        parts.fill(PartItem::new(format!("inside with {other}")).style(PartStyle::Bad).symbol(PartSymbol::Lock));
    }
}
