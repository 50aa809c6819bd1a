//! The headline of a playground: the user's move, what came of it, and the key events.

use orrery_core::internal::{LoadName, with_process_names};
use orrery_scene::internal::{is_overtaken, is_wait, unreached_property};

use crate::model::RoleStyle;
use crate::session::run_page::picture::outline::outline_up_to;
use crate::session::run_page::playground::clock::{NEWS_LOOKBACK, is_quiet};
use crate::session::shown::Shown;
use crate::sim::{EventKind, EventRow, flags};

/// Whether this event deserves a headline: it is the start, a move, the consequence of one, or a key event.
pub(crate) fn is_news(shown: &Shown, event: u32) -> bool {
    outline_up_to(shown, event, event).news(event).is_some()
}

/// Which news may push which out of the queue for the headline, starting with the least important.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Importance {
    Ordinary,
    Claim,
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
        Some(news) if news.is_claim() => Importance::Claim,
        _ => Importance::Ordinary,
    }
}

/// The news that waits for the headline once this event has joined it.
pub(in crate::session::run_page) fn queue_with(shown: &Shown, event: u32) -> Vec<u32> {
    let Some(live) = &shown.live else { return Vec::new() };
    let (new, process) = (importance(shown, event), |event| shown.recording().row(event).map(|row| row.process));
    let stays = |(index, old): &(usize, u32)| {
        // The first news after a move is most likely its consequence, unless its process has since got further.
        let earlier = importance(shown, *old);
        let is_outdated =
            (earlier, new) == (Importance::Ordinary, Importance::Decision) && process(*old) == process(event);
        let is_of_other_kind = (earlier >= Importance::NewLeader || earlier == Importance::Claim) && earlier != new;
        *index == 0 && live.tells_move && !is_outdated || earlier > new || is_of_other_kind
    };
    live.waiting_news.iter().copied().enumerate().filter(stays).map(|(_, old)| old).chain([event]).collect()
}

/// Whether this event's news describes a state, such as a wait, instead of something that happened.
pub(in crate::session::run_page) fn is_claim(shown: &Shown, event: u32) -> bool {
    importance(shown, event) == Importance::Claim
}

/// The recent steps after `told` that aren't routine, starting with the latest.
pub(in crate::session::run_page) fn notable_steps(shown: &Shown, told: u32) -> Vec<u32> {
    let now = shown.playback.event;
    let outline = outline_up_to(shown, now, now);
    let recent = (told + 1).max(now.saturating_sub(NEWS_LOOKBACK))..=now;
    recent.rev().filter(|event| !outline.is_routine(*event)).collect()
}

/// The step to tell instead of `told`, if the process of that step has moved on.
pub(in crate::session::run_page) fn sequel(shown: &Shown, told: u32, headline: &str) -> Option<u32> {
    let recording = shown.recording();
    let process_at = |event| recording.row(event)?.at_process();
    // Under load, a single step says nothing, and the next summary is never far off.
    let process = process_at(told).filter(|_| LoadName::Successes.of(&**recording.algorithm()).is_none())?;
    let steps = notable_steps(shown, told);
    let has_moved_on = steps.iter().any(|event| process_at(*event) == Some(process))
        && headline.ends_with(&shown.narration(told).headline)
        && (importance(shown, told) == Importance::Ordinary || is_overtaken(recording, told, &shown.world()));
    steps.first().copied().filter(|_| has_moved_on)
}

/// The text for this event, as it reads beside the current state. It's `None` if it describes a state that has ended.
pub(in crate::session::run_page) fn current_text(shown: &Shown, event: u32) -> Option<(String, String)> {
    let (recording, now, world) = (shown.recording(), shown.playback.event, shown.world());
    if is_claim(shown, event) {
        let news = outline_up_to(shown, now, now).news(event)?.as_of(recording, now)?;
        return Some((news.headline, news.reason));
    }
    let ((mut headline, mut reason), row) = (live_text(shown, event), recording.row(event)?);
    if is_quiet(shown) && violated_property(shown).is_none() {
        reason += " Nothing else will happen until your next move.";
    }
    if headline == shown.narration(event).headline {
        if row.kind == EventKind::Deliver && world.host(row.peer).is_some_and(|host| host.state.is_none()) {
            let sender = with_process_names(recording.process_names(), || row.peer.to_string());
            reason = format!("{sender} sent this message before it crashed. {reason}");
        }
        if event < now && !row.has(flags::USER) && is_overtaken(recording, event, &world) {
            headline.insert_str(0, "Earlier: ");
        }
    }
    Some((headline, reason.trim().to_owned()))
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
