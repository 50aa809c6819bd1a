//! The clock that plays every run. It turns real time into simulated time, and plays the events that fall due.

use crate::model::words::with_commas;
use crate::player::Player;
use crate::scene::run_view::options::{LiveClock, Motion};

use super::buttons::button;
use super::pace::{EASE_MICROS, ease_percent, hold_micros, hurry, min_gap, speed};
use super::{experiment, headline};
use crate::model::{SECOND, Time};
use crate::player::lookup::{first_interesting_event, time_of};
use crate::player::message::PlayButton;
use crate::player::run::ahead::Lookahead;
use crate::player::run::playback::Stop;
use crate::player::run_page::heading::narration::is_violated_at;
use crate::player::run_page::heading::narration::watched_text_at;
use crate::player::run_page::story::{Story, story};
use crate::player::shown::Shown;
use crate::sim::EventKind;

/// A playground pauses for good at this event, so that its link still opens quickly.
pub(crate) const LAST_LIVE_EVENT: u32 = 100_000;
/// If more events fall due in one frame, the clock slows down instead of the page.
const MAX_EVENTS_PER_FRAME: u32 = 100;
/// After the last event, the clock runs for this many seconds more, until all ripples and highlights have faded.
const SETTLE_SECONDS: u64 = 2;

/// What has come of a frame.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Frame {
    /// Whether the headline has changed, the run has paused, or a request is due.
    pub has_news: bool,
    /// Outside a playground, a question or a lesson may have to follow each event. So the clock only counts the events
    /// that have fallen due, and its caller sends them as a [`Tick`](crate::player::message::PlaybackMessage::Tick).
    pub due_events: u32,
}

pub fn now(shown: &Shown) -> Time {
    time_of(shown.recording(), shown.playback.event).after(shown.waited())
}

/// The clock for the picture.
pub fn live_clock(shown: &Shown) -> LiveClock {
    LiveClock { now: now(shown), micros_per_second: speed(shown) }
}

/// What the parts of the picture need to move, as long as the clock runs.
pub fn motion(shown: &Shown) -> Option<Motion> {
    shown.playback.playing.then_some(shown.playback.holds.motion)
}

/// The time from the current event to the next one. It is `None` if nothing more happens by itself.
fn gap(shown: &Shown) -> Option<u64> {
    gap_after(shown, shown.playback.event)
}

fn gap_after(shown: &Shown, event: u32) -> Option<u64> {
    let recording = shown.recording();
    let next = recording.row(event + 1).map(|row| row.at).or_else(|| recording.next_event_time())?;
    Some(next.since(time_of(recording, event)).max(min_gap(shown)))
}

/// How long the clock takes from the current event to the next one, in real microseconds.
pub fn micros_to_next_event(shown: &Shown) -> u64 {
    let running = gap(shown).map_or(SECOND, |gap| (gap / hurry(shown, gap)).saturating_mul(SECOND) / speed(shown));
    running + shown.playback.holds.left
}

/// Whether nothing more happens until the user acts.
pub(crate) fn is_quiet(shown: &Shown) -> bool {
    gap(shown).is_none()
}

/// Whether the run has reached a limit, so that it can't go on from here.
pub fn is_full(shown: &Shown) -> bool {
    let (recording, event) = (shown.recording(), shown.playback.event);
    event >= LAST_LIVE_EVENT || event == recording.last() && recording.is_out_of_fuel()
}

/// Whether the clock needs another frame.
pub fn is_ticking(shown: &Shown) -> bool {
    let has_settled =
        || shown.playback.holds.left == 0 && is_quiet(shown) && shown.waited() >= SETTLE_SECONDS * speed(shown);
    shown.playback.playing && !(shown.is_live() && has_settled())
}

/// Whether the user has asked for the main request earlier, and a process accepts it now.
pub fn is_request_due(shown: &Shown) -> bool {
    shown.live.as_ref().is_some_and(|live| live.awaits_request) && button(shown, PlayButton::MainRequest).is_some()
}

/// Lets this much real time pass.
pub(crate) fn run_clock(player: &mut Player, real_micros: u64) -> Frame {
    if !player.playback.playing {
        return Frame::default();
    }
    let told_event = |shown: &Shown| headline::told(shown).map(|told| (told.event, headline::is_resting(shown)));
    let told_before = told_event(player);
    let mut budget = simulated_time(player, real_micros);
    let mut due_events = 0;

    // Go through the events that fall due, up to the first one that holds the clock.
    for _ in 0..MAX_EVENTS_PER_FRAME {
        let event = player.playback.event + due_events;
        if player.playback.holds.left > 0 || event > player.recording().last() {
            break;
        }
        let waited = player.playback.waited;
        let Some(gap) = gap_after(player, event) else {
            if !player.is_live() {
                // The attempt to play another event pauses the run, and says why.
                due_events += 1;
                break;
            }
            player.playback.waited = (waited + budget).min(waited.max(SETTLE_SECONDS * speed(player)));
            player.live.iter_mut().for_each(|live| live.awaits_request = false);
            break;
        };
        let left = gap.saturating_sub(waited);
        let hurry = hurry(player, gap);
        if budget.saturating_mul(hurry) < left {
            player.playback.waited = waited + budget * hurry;
            break;
        }
        budget -= left / hurry;
        player.playback.waited = 0;
        if !player.is_live() {
            due_events += 1;
            continue;
        }
        play_events(player, 1);
        if !player.playback.playing || is_request_due(player) {
            return Frame { has_news: true, due_events };
        }
    }
    Frame { has_news: told_event(player) != told_before, due_events }
}

/// Spends real time on the hold, and returns how much simulated time the rest is worth.
fn simulated_time(player: &mut Player, real_micros: u64) -> u64 {
    let event = player.playback.event;
    let holds = &mut player.playback.holds;
    let running = real_micros.saturating_sub(holds.left);
    if holds.left > 0 {
        let motion = &mut holds.motion;
        if motion.held_event != event {
            *motion = Motion {
                held_event: event,
                held_micros: 0,
                settled_event: motion.held_event.min(event.saturating_sub(1)),
            };
        }
        motion.held_micros += real_micros - running;
    }
    holds.left = holds.left.saturating_sub(real_micros);
    if running == 0 {
        return 0;
    }
    holds.running_time += running;
    holds.ramp = holds.ramp.saturating_sub(running);

    // Easing is brief, so it applies only to the start of a long frame.
    let speed = speed(player);
    let distance = gap(player).map(|gap| gap.saturating_sub(player.playback.waited) / hurry(player, gap));
    let percent = ease_percent(player, distance.map_or(u64::MAX, |distance| distance.saturating_mul(SECOND) / speed));
    let eased = running.min(EASE_MICROS);
    ((eased * percent / 100 + running - eased).saturating_mul(speed) / SECOND).max(1)
}

/// Plays this many events, or up to the first one at which the clock holds or pauses.
pub(crate) fn play_events(player: &mut Player, count: u32) {
    let story = story(player).filter(|story| player.playback.event < story.end());
    for _ in 0..count {
        end_hold(player);
        if !move_to_next_event(player) || must_pause(player, story.as_deref()) {
            player.playback.playing = false;
            player.playback.stop = None;
            player.playback.waited = 0;
            return end_hold(player);
        }
        if player.playback.holds.left > 0 {
            return;
        }
    }
}

/// Returns false, with a notice, if the run can't go on.
fn move_to_next_event(player: &mut Player) -> bool {
    let event = player.playback.event + 1;
    if player.is_live() && event > LAST_LIVE_EVENT {
        let limit = with_commas(u64::from(LAST_LIVE_EVENT));
        player
            .notify(format!("A playground stops after {limit} events. Click “Start again” in Settings for a new run."));
        return false;
    }
    // Step by step, nobody wants to watch heartbeats forever.
    let is_at_edge = !player.is_live() && event > player.recording().last();
    if is_at_edge && let Lookahead::LimitReached = player.search_ahead(event, first_interesting_event) {
        player.notify_steady_state();
        return false;
    }
    if !player.recording_mut().record_to(event + 1) {
        player.notify_end();
        return false;
    }
    move_to(player, event);
    true
}

/// Holds the clock for the event that has just been played if it needs that, and returns whether to pause instead.
fn must_pause(player: &mut Player, story: Option<&Story>) -> bool {
    let event = player.playback.event;
    let is_narrated = player.is_watched() && !player.has_goal();
    let is_key_step = if player.is_live() {
        headline::follow_event(player)
    } else {
        let is_key_step = story.is_some_and(|story| story.has_step(event));
        if is_key_step && is_narrated {
            hold_for_step(player);
        }
        is_key_step
    };
    if is_narrated && player.playback.holds.left == 0 && is_last_disruption(player) {
        player.playback.holds.left = hold_micros(player, "");
    }

    // A violation on the way to a story's ending is part of that story, so it only holds the clock.
    let is_as_written = if player.is_live() { experiment::is_under_way(player) } else { !player.is_changed() };
    let is_surprise = is_narrated && is_violated_at(player, event) && !is_as_written;
    is_surprise
        || match player.playback.stop {
            Some(Stop::Event(stop)) => event >= stop,
            Some(Stop::NextKeyStep) => is_key_step,
            None => story.is_some_and(|story| story.pauses.contains(&event)),
        }
}

/// Whether the current event is a crash, a restart, a split, or a heal, and no other event happens at the same time.
fn is_last_disruption(shown: &Shown) -> bool {
    let row = shown.recording().row(shown.playback.event);
    let is_disruption = row.is_some_and(|row| {
        matches!(row.kind, EventKind::Crash | EventKind::Recover | EventKind::Cut | EventKind::Heal)
    });
    is_disruption && gap(shown).is_none_or(|gap| gap > min_gap(shown))
}

fn hold_for_step(player: &mut Player) {
    let (headline, _) = watched_text_at(player, player.playback.event);
    player.playback.holds.left = hold_micros(player, &headline);
}

/// Leaves time to read a story's first sentence. A playground does so itself, once it has found that sentence.
pub(crate) fn hold_at_start(player: &mut Player) {
    if player.playback.playing && player.is_watched() && !player.is_live() && !player.has_goal() {
        hold_for_step(player);
    }
}

/// Puts the playhead exactly on this event.
pub(super) fn move_to(player: &mut Player, event: u32) {
    let branch = player.run.branch;
    player.playback.event = event;
    if player.is_live() {
        player.playback.waited = 0;
        player.live.iter_mut().for_each(|live| live.position = Some((branch, event)));
    }
}

pub(crate) fn end_hold(player: &mut Player) {
    player.playback.holds.left = 0;
}
