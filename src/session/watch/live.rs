//! The headline of a playground: the user's move, what came of it, and the key events.

use orrery_scene::internal::{is_wait, unreached_property};

use crate::model::RoleStyle;
use crate::session::shown::Shown;
use crate::session::watch::outline::outline_up_to;
use crate::session::watch::playground::clock::NEWS_LOOKBACK;
use crate::sim::{EventRow, flags};

/// Whether this event deserves a headline: it is the start, a move, the consequence of one, or a key event.
pub(crate) fn is_news(shown: &Shown, event: u32) -> bool {
    outline_up_to(shown, event, event).news(event).is_some()
}

/// Which news may push which out of the queue for the headline, starting with the least important.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Importance {
    Ordinary,
    Decision,
    NewLeader,
    Loss,
}

fn importance(shown: &Shown, event: u32) -> Importance {
    let is_elected =
        |row: &EventRow| row.has(flags::ROLE) && matches!(row.role, RoleStyle::Leader | RoleStyle::Coordinator);
    let drops_out = |row: &EventRow| row.has(flags::ROLE) && row.role == RoleStyle::Retired;
    match outline_up_to(shown, shown.playback.event, shown.playback.event).news(event) {
        _ if shown.recording().row(event).is_some_and(is_elected) => Importance::NewLeader,
        Some(news) if news.is_loss() => Importance::Loss,
        Some(news) if news.is_decision() => Importance::Decision,
        _ if shown.recording().row(event).is_some_and(drops_out) => Importance::Decision,
        _ => Importance::Ordinary,
    }
}

/// The news that waits for the headline once this event has joined it.
pub(super) fn queue_with(shown: &Shown, event: u32) -> Vec<u32> {
    let Some(live) = &shown.live else { return Vec::new() };
    let (new, process) = (importance(shown, event), |event| shown.recording().row(event).map(|row| row.process));
    let stays = |(index, old): &(usize, u32)| {
        // The first news after a move is most likely its consequence, unless its process has since got further.
        let earlier = importance(shown, *old);
        let is_outdated =
            (earlier, new) == (Importance::Ordinary, Importance::Decision) && process(*old) == process(event);
        let is_of_other_kind = earlier >= Importance::NewLeader && earlier != new;
        *index == 0 && live.tells_move && !is_outdated || earlier > new || is_of_other_kind
    };
    live.waiting_news.iter().copied().enumerate().filter(stays).map(|(_, old)| old).chain([event]).collect()
}

/// The step that has outdated a headline about an ordinary step: the latest notable one of the same process.
pub(super) fn sequel(shown: &Shown, told: u32, headline: &str) -> Option<u32> {
    let (now, process_at) = (shown.playback.event, |event| shown.recording().row(event)?.at_process());
    let process = process_at(told)?;
    if importance(shown, told) != Importance::Ordinary || shown.narration(told).headline != headline {
        return None;
    }
    let outline = outline_up_to(shown, now, now);
    let first = (told + 1).max(now.saturating_sub(NEWS_LOOKBACK));
    (first..=now).rfind(|event| process_at(*event) == Some(process) && !outline.is_routine(*event))
}

/// The latest safety property that has been violated, or else a liveness property that the run has ended without.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) fn violated_property(shown: &Shown) -> Option<u8> {
    let world = shown.world();
    world.violations().last().map(|violation| violation.property).or_else(|| Some(unreached_property(&world)?.0))
}

/// The headline and the second line for this event. They depend on no later event.
pub(crate) fn live_text(shown: &Shown, event: u32) -> (String, String) {
    let event = (0..=event).rfind(|event| !is_wait(shown.recording(), *event)).unwrap_or(event);
    if let Some(news) = outline_up_to(shown, event, event).news(event) {
        return (news.headline.clone(), news.reason.clone());
    }
    let step = shown.narration(event);
    (step.headline, step.reason)
}
