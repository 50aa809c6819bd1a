//! The clock of a playground. It turns real time into simulated time, and plays the events that fall due.

use orrery_core::internal::{typical_delay, with_commas};
use orrery_scene::internal::LiveClock;

use super::buttons::button;
use crate::model::{SECOND, Time};
use crate::session::lookup::{messages_in_flight, time_of};
use crate::session::message::PlayButton;
use crate::session::run::stage::Stage;
use crate::session::run_page::heading::live::{current_text, is_claim, is_news, notable_steps, queue_with, sequel};
use crate::session::run_page::heading::narration::{is_violated_at, step_text};
use crate::session::shown::Shown;
use crate::sim::flags;

/// The speeds on offer, in simulated microseconds for each second: from 1,000× slower to 10× faster.
pub(crate) const LIVE_SPEEDS: [u64; 13] = [
    1_000,
    2_000,
    5_000,
    10_000,
    20_000,
    50_000,
    100_000,
    200_000,
    500_000,
    SECOND,
    2 * SECOND,
    5 * SECOND,
    10 * SECOND,
];

/// A playground pauses for good at this event, so that its link still opens quickly.
pub(crate) const LAST_LIVE_EVENT: u32 = 100_000;
/// If more events fall due in one frame, the clock slows down instead of the page.
const MAX_EVENTS_PER_FRAME: u32 = 100;
/// At the usual speed, a gap in which no message is in flight takes at most this many seconds.
const MAX_IDLE_SECONDS: u64 = 5;
/// An algorithm that is about load runs this many times faster.
const LOAD_SPEEDUP: u64 = 10;
/// After the last event, the clock runs for this many seconds more, until all ripples and highlights have faded.
const SETTLE_SECONDS: u64 = 2;
/// The least time for which a headline stays, in real microseconds.
const NEWS_MICROS: u64 = 2_500_000;
/// The headline is compared with the current state this often.
const RECHECK_MICROS: u64 = NEWS_MICROS / 2;
/// After a jump, the headline tells the latest key event among this many events.
pub(in crate::session::run_page) const NEWS_LOOKBACK: u32 = 300;

pub(crate) fn shows_load(shown: &Shown) -> bool {
    shown.recording().algorithm().view_spec().playground.shows_load
}

/// The speed at which a typical message takes about a second, unless the algorithm is about load.
fn usual_speed(shown: &Shown) -> u64 {
    let factor = if shows_load(shown) { LOAD_SPEEDUP } else { 1 };
    let delay = typical_delay(shown.recording().plan()).saturating_mul(factor);
    LIVE_SPEEDS.into_iter().min_by_key(|speed| speed.abs_diff(delay)).unwrap_or(SECOND)
}

pub(crate) fn speed(shown: &Shown) -> u64 {
    shown.live.as_ref().and_then(|live| live.chosen_speed).unwrap_or_else(|| usual_speed(shown))
}

/// The position of the current speed in [`LIVE_SPEEDS`].
pub(crate) fn speed_index(shown: &Shown) -> usize {
    let current = speed(shown);
    LIVE_SPEEDS.partition_point(|speed| *speed < current)
}

pub(crate) fn speed_text(speed: u64) -> String {
    match speed {
        ..SECOND => format!("{}× slower", with_commas(SECOND / speed.max(1))),
        SECOND => "Real time".to_owned(),
        _ => format!("{}× faster", speed / SECOND),
    }
}

pub(crate) fn now(shown: &Shown) -> Time {
    time_of(shown.recording(), shown.playback.event).after(shown.waited())
}

/// The clock for the picture.
pub(crate) fn live_clock(shown: &Shown) -> LiveClock {
    LiveClock { now: now(shown), micros_per_second: speed(shown) }
}

/// The time from the current event to the next one. It is `None` if nothing more happens by itself.
fn gap(shown: &Shown) -> Option<u64> {
    let (recording, event) = (shown.recording(), shown.playback.event);
    let next = recording.row(event + 1).map(|row| row.at).or_else(|| recording.head().next_event_time())?;
    Some(next.since(time_of(recording, event)))
}

/// Whether nothing more happens until the user acts.
pub(crate) fn is_quiet(shown: &Shown) -> bool {
    gap(shown).is_none()
}

/// Whether the run has reached a limit, so that it can't go on from here.
pub(crate) fn is_full(shown: &Shown) -> bool {
    let (recording, event) = (shown.recording(), shown.playback.event);
    event >= LAST_LIVE_EVENT || event == recording.last() && recording.is_out_of_fuel()
}

/// Whether the clock needs another frame.
pub(crate) fn is_ticking(shown: &Shown) -> bool {
    let has_news = shown.live.as_ref().is_some_and(|live| !live.waiting_news.is_empty());
    shown.playback.playing && (has_news || !is_quiet(shown) || shown.waited() < SETTLE_SECONDS * speed(shown))
}

/// How many times faster the clock runs in this gap.
fn hurry(shown: &Shown, gap: u64) -> u64 {
    let factor = gap.div_ceil(MAX_IDLE_SECONDS * usual_speed(shown));
    if factor > 1 && messages_in_flight(&shown.world()).all(|message| message.held || message.waits) {
        factor
    } else {
        1
    }
}

/// Whether the user has asked for the main request earlier, and a process accepts it now.
pub(crate) fn is_request_due(shown: &Shown) -> bool {
    shown.live.as_ref().is_some_and(|live| live.awaits_request) && button(shown, PlayButton::MainRequest).is_some()
}

/// Lets this much real time pass. Returns whether the headline has changed, the run has paused, or a request is due.
pub(in crate::session) fn run_clock(stage: &mut Stage<'_>, real_micros: u64) -> bool {
    if !stage.is_live() || !stage.playback.playing {
        return false;
    }
    let mut budget = real_micros * speed(stage) / SECOND;
    for _ in 0..MAX_EVENTS_PER_FRAME {
        let waited = stage.waited();
        let Some(gap) = gap(stage) else {
            set_waited(stage, (waited + budget).min(waited.max(SETTLE_SECONDS * speed(stage))));
            stage.live.iter_mut().for_each(|live| live.awaits_request = false);
            break;
        };
        let (left, hurry) = (gap.saturating_sub(waited), hurry(stage, gap));
        if budget * hurry < left {
            set_waited(stage, waited + budget * hurry);
            break;
        }
        budget -= left / hurry;
        play_next_event(stage);
        if !stage.playback.playing || is_request_due(stage) {
            return true;
        }
    }
    update_headline(stage, real_micros)
}

/// Moves on to the next news when it's due, and keeps the headline true until then. Returns whether it has changed.
fn update_headline(stage: &mut Stage<'_>, real_micros: u64) -> bool {
    let sequel = due_sequel(stage, real_micros);
    let Some(live) = &mut stage.live else { return false };
    live.waiting_news.extend(sequel);
    live.text_age += real_micros;
    let (told, age, mut waiting) = (live.told_event, live.text_age, std::mem::take(&mut live.waiting_news));
    let can_change = !live.tells_move && age % RECHECK_MICROS < real_micros;
    let rechecks = can_change && (age >= NEWS_MICROS || is_claim(stage, told) || is_quiet(stage));
    let current = rechecks.then(|| current_text(stage, told));
    let has_ended = current == Some(None);
    let mut next = has_ended.then_some(told);
    if has_ended || age >= NEWS_MICROS {
        waiting.retain(|event| !is_claim(stage, *event) || current_text(stage, *event).is_some());
        next = (!waiting.is_empty()).then(|| waiting.remove(0)).or(next);
    }
    let stops_at_news = stage.live.as_ref().is_some_and(|live| live.stops_at_news);
    next.into_iter().for_each(|event| tell(stage, event));
    let Some(live) = &mut stage.live else { return false };
    (live.waiting_news, live.stops_at_news) = (waiting, stops_at_news);
    match current.flatten() {
        Some(text) if next.is_none() => std::mem::replace(&mut live.text, text) != live.text,
        _ => next.is_some(),
    }
}

/// While there is no news, checks now and then whether the headline's process has moved on.
fn due_sequel(shown: &Shown, real_micros: u64) -> Option<u32> {
    let live = shown.live.as_ref().filter(|live| live.waiting_news.is_empty() && !live.tells_move)?;
    let is_due = live.text_age >= NEWS_MICROS && live.text_age % NEWS_MICROS + real_micros >= NEWS_MICROS;
    is_due.then(|| sequel(shown, live.told_event, &live.text.0)).flatten()
}

fn play_next_event(stage: &mut Stage<'_>) {
    let event = stage.playback.event + 1;
    if event > LAST_LIVE_EVENT {
        stage.playback.playing = false;
        let limit = with_commas(u64::from(LAST_LIVE_EVENT));
        return stage.notify(format!("A playground stops after {limit} events. Click “Start again” for a new run."));
    }
    if !stage.recording_mut().record_to(event + 1) {
        stage.playback.playing = false;
        return stage.notify_end();
    }
    move_to(stage, event);
    let (is_violated, is_news) = (is_violated_at(stage, event), is_news(stage, event));
    if is_violated || is_news && stage.live.as_ref().is_some_and(|live| live.stops_at_news) {
        stage.playback.playing = false;
        tell(stage, event);
    } else if is_news {
        let queue = queue_with(stage, event);
        stage.live.iter_mut().for_each(|live| live.waiting_news.clone_from(&queue));
    }
}

/// Puts the playhead exactly on this event.
pub(super) fn move_to(stage: &mut Stage<'_>, event: u32) {
    let branch = stage.run.branch;
    stage.playback.event = event;
    if let Some(live) = &mut stage.live {
        (live.position, live.waited) = (Some((branch, event)), 0);
    }
}

pub(super) fn set_waited(stage: &mut Stage<'_>, micros: u64) {
    if let Some(live) = &mut stage.live {
        live.waited = micros;
    }
}

/// The latest key event up to this one, if there is a recent one.
pub(super) fn latest_news(shown: &Shown, event: u32) -> Option<u32> {
    (event.saturating_sub(NEWS_LOOKBACK)..=event).rfind(|event| is_news(shown, *event))
}

/// Puts this event into the headline, or a later one if its news is no longer true.
pub(super) fn tell(stage: &mut Stage<'_>, event: u32) {
    let text = match event {
        0 => ("Watch the system run, and break it whenever you like.".to_owned(), stage.card().purpose.to_owned()),
        _ if let Some(text) = current_text(stage, event) => text,
        _ if event < stage.playback.event => {
            let latest = notable_steps(stage, event).first().copied();
            return tell(stage, latest.unwrap_or(stage.playback.event));
        }
        _ => step_text(stage),
    };
    let tells_move = event == 0 || stage.recording().row(event).is_some_and(|row| row.has(flags::USER));
    // The greeting gives way to the first news at once.
    let age = if event == 0 { NEWS_MICROS } else { 0 };
    if let Some(live) = &mut stage.live {
        (live.told_event, live.tells_move) = (event, tells_move);
        (live.text, live.text_age, live.waiting_news, live.stops_at_news) = (text, age, Vec::new(), false);
    }
}
