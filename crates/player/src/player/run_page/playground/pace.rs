//! How fast the clock runs: the speeds on offer, how long it holds, and how it hurries through a gap.

use crate::sim::play::typical_delay;

use crate::model::SECOND;
use crate::player::lookup::messages_in_flight;
use crate::player::run::playback::Stop;
use crate::player::run_page::story::story;
use crate::player::shown::Shown;
use crate::sim::{Step, World};
use crate::trace::Recording;

/// A speed that the user can choose.
pub struct Speed {
    pub name: &'static str,
    /// A percentage of the usual speed. Without one, simulated time passes as real time does.
    percent: Option<u64>,
}

pub const SPEEDS: [Speed; 7] = [
    Speed { name: "¼×", percent: Some(25) },
    Speed { name: "½×", percent: Some(50) },
    Speed { name: "1×", percent: Some(100) },
    Speed { name: "2×", percent: Some(200) },
    Speed { name: "4×", percent: Some(400) },
    Speed { name: "16×", percent: Some(1_600) },
    Speed { name: "Real time", percent: None },
];
/// Above this percentage of the usual speed, the clock doesn't hold.
const MAX_HOLDING_PERCENT: u64 = 200;

// The times below are real microseconds at the usual speed.

/// A hold lasts this long, plus the second time for each word of the headline.
const HOLD_MICROS: u64 = SECOND;
const MICROS_PER_WORD: u64 = 250_000;
/// A gap between two events takes at most this long. In a free run, that applies only if no message is on its way.
const MAX_GAP_MICROS: u64 = 1_200_000;
/// A picture that moves step by step shows each step for at least this long, even if no simulated time passes.
const MIN_STEP_MICROS: u64 = 400_000;
/// The clock speeds up so that it gets from one key step to the next in this time.
const MAX_STRETCH_MICROS: u64 = 10 * SECOND;
/// It gets to a question, or from there to the answer, in this time.
const MAX_ANSWER_MICROS: u64 = 4 * SECOND;
/// The time in which the clock slows down before a hold, and speeds up after it.
pub(super) const EASE_MICROS: u64 = 300_000;

/// An algorithm that is about load runs this many times faster.
const LOAD_SPEEDUP: u64 = 10;
/// While it eases, the clock keeps at least this percentage of its speed.
const MIN_EASE_PERCENT: u64 = 20;

fn is_about_load(recording: &Recording) -> bool {
    recording.algorithm().view_spec().playground.shows_load
}

/// The simulated microseconds in a second at which a typical message takes a second, unless the algorithm is about load.
pub(super) fn usual_speed(recording: &Recording) -> u64 {
    let factor = if is_about_load(recording) { LOAD_SPEEDUP } else { 1 };
    typical_delay(recording.plan()).saturating_mul(factor).clamp(1_000, 10 * SECOND)
}

fn chosen_percent(shown: &Shown) -> Option<u64> {
    SPEEDS.get(shown.view.speed)?.percent
}

/// The simulated microseconds that pass in a second now.
pub fn speed(shown: &Shown) -> u64 {
    chosen_percent(shown).map_or(SECOND, |percent| stretch_speed(shown).saturating_mul(percent) / 100)
}

/// The index of the speed on offer that is nearest to this many simulated microseconds in a second.
pub fn nearest_speed(shown: &Shown, micros_per_second: u64) -> usize {
    let usual = usual_speed(shown.recording());
    let distance = |speed: &Speed| speed.percent.map_or(SECOND, |it| usual * it / 100).abs_diff(micros_per_second);
    (0..SPEEDS.len()).min_by_key(|index| distance(&SPEEDS[*index])).unwrap_or_default()
}

/// The speed at 1× on the way to the next key step, or to wherever else the clock has to stop.
fn stretch_speed(shown: &Shown) -> u64 {
    let event = shown.playback.event;
    let usual = usual_speed(shown.recording());
    let Some(story) = story(shown) else { return usual };
    let (from, to, allowed) = match (shown.reveal_limit(), story.step_after(event), shown.playback.stop) {
        (Some(limit), ..) => (event, limit, MAX_ANSWER_MICROS),
        (None, Some(step), _) => (story.step_before(event + 1), step, MAX_STRETCH_MICROS),
        (None, None, Some(Stop::Event(stop))) => (event, stop, MAX_ANSWER_MICROS),
        (None, None, _) => return usual,
    };

    // The stretch is measured once, when the clock sets out on it.
    let recording = story.rehearsal.as_ref().unwrap_or(shown.recording());
    let measure = || distance(recording, (from, to), min_gap(shown));
    let key = (shown.run.branch, shown.recording().decisions().len(), shown.playback.jumps, to);
    let distance = shown.caches.stretch.get_or_compute(key, measure);
    usual.max(distance.saturating_mul(SECOND) / allowed)
}

/// The simulated time from one event to another, as far as the clock doesn't hurry through it.
fn distance(recording: &Recording, (from, to): (u32, u32), min_gap: u64) -> u64 {
    let usual = usual_speed(recording);
    let mut distance = 0u64;
    let mut previous = None;
    for (_, row) in recording.rows(from, to) {
        if let Some(previous) = previous.replace(row.at) {
            let gap = row.at.since(previous).max(min_gap);
            distance += gap / hurry_in(gap, usual);
        }
    }
    distance
}

/// The simulated time that the clock counts between two events, even if they are closer together.
pub(super) fn min_gap(shown: &Shown) -> u64 {
    let moves_by_steps = !shown.is_live() && chosen_percent(shown).is_some();
    if moves_by_steps { usual_speed(shown.recording()) * MIN_STEP_MICROS / SECOND } else { 0 }
}

/// How long the clock holds for this headline, in real microseconds.
pub(crate) fn hold_micros(shown: &Shown, headline: &str) -> u64 {
    let word_count = headline.split_whitespace().count() as u64;
    match chosen_percent(shown) {
        Some(percent @ ..=MAX_HOLDING_PERCENT) => (HOLD_MICROS + word_count * MICROS_PER_WORD) * 100 / percent,
        _ => 0,
    }
}

/// How many times faster the clock runs in this gap between two events.
pub(super) fn hurry(shown: &Shown, gap: u64) -> u64 {
    let factor = hurry_in(gap, usual_speed(shown.recording()));
    if factor == 1 || chosen_percent(shown).is_none() {
        return 1;
    }
    // In a free run, the user needs the time to act on a message.
    let is_free = shown.is_live() && story(shown).is_none();
    let is_busy = is_free && messages_in_flight(&shown.world()).any(|message| !message.held && !message.waits);
    if is_busy { 1 } else { factor }
}

fn hurry_in(gap: u64, usual_speed: u64) -> u64 {
    gap.div_ceil(MAX_GAP_MICROS * usual_speed / SECOND).max(1)
}

/// The percentage of its speed at which the clock runs now. `distance` is the real time that it would take to reach the
/// next event at full speed.
pub(super) fn ease_percent(shown: &Shown, distance: u64) -> u64 {
    if !shown.is_live() || hold_micros(shown, "") == 0 {
        return 100;
    }
    let speeding_up = 100 - 100 * shown.playback.holds.ramp / EASE_MICROS;

    // Braking evenly covers half of the usual distance, and the speed falls with the root of what is left.
    let braking_distance = EASE_MICROS / 2;
    let is_braking = distance < braking_distance && may_hold_next(shown);
    let slowing_down = if is_braking { (10_000 * distance / braking_distance).isqrt() } else { 100 };
    speeding_up.min(slowing_down).max(MIN_EASE_PERCENT)
}

/// Whether the next event is likely to be narrated. The run isn't recorded ahead, so this tries that event on a copy.
fn may_hold_next(shown: &Shown) -> bool {
    let next = shown.playback.event + 1;
    if let Some(story) = story(shown).filter(|story| next <= story.end()) {
        return story.has_step(next);
    }
    if let Some(row) = shown.recording().row(next) {
        return row.is_interesting();
    }
    let mut step = Step::default();
    World::clone(shown.recording().head()).advance(&mut step) && step.row.is_interesting()
}
