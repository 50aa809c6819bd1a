//! How a run ends, found by playing a copy of it until it is quiet.
//!
//! Many runs never end, because heartbeats or retries go on. An [`Ending`] therefore picks the step at which the outcome
//! of a change can be seen, and it only describes the run up to that step.

use std::cell::OnceCell;
use std::rc::Rc;

use crate::scene::run_view::news::outcome::outcome_of_move;

use crate::faults::When;
use crate::model::{ProcessId, RoleStyle, Time, digest_of};
use crate::player::cache::Cache;
use crate::player::run_page::footer::stops::last_key_event;
use crate::player::shown::{RECORDED_AHEAD, Shown};
use crate::sim::{LivenessProgress, ScriptEntryStatus, Step, World};
use crate::trace::Recording;

/// A run is quiet after a stretch of this many events without a decision, a role change, a fault, or a violation.
const STRETCH_EVENTS: u32 = 1_000;
/// A run with many processes needs a longer stretch: this many events for each process.
const STRETCH_EVENTS_PER_PROCESS: u32 = 10;
/// Number of stretches after which a run that isn't quiet counts as busy.
const MAX_STRETCHES: u32 = 8;
/// Number of moments in a stretch at which the state is sampled.
const SAMPLES: u32 = 8;
/// Number of events after a change within which a busy run stops playing.
const BUSY_PLAY_EVENTS: u32 = 4 * RECORDED_AHEAD;

/// Why playing ahead stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stop {
    /// Nothing will happen again by itself.
    Over,
    /// Only routine events go on, such as heartbeats.
    Quiet,
    /// The run was still changing at a limit.
    Busy,
}

/// The end of a run, as far as it was played.
pub struct Ending {
    stop: Stop,
    change: u32,
    /// The event at which the outcome is shown.
    pub(crate) shown_at: u32,
    /// The copy of the run that was played.
    recording: Recording,
    /// The last state that was reached.
    world: Rc<World>,
    /// Earlier states of the last stretch. There are none if the run has stopped.
    samples: Vec<Rc<World>>,
    outcome: OnceCell<(String, String)>,
}

/// The key identifies a run by its plan, its decisions, and its newest change. The address of the plan can't be reused
/// while the cached recording holds on to it.
pub(crate) type EndingCache = Cache<(usize, u64, u32), Ending>;

/// How the shown run ends after its newest change. That doesn't depend on how far it has been recorded.
pub(in crate::player::run_page) fn ending_of(shown: &Shown, change: u32) -> Rc<Ending> {
    let recording = shown.recording();
    let key = (Rc::as_ptr(recording.plan()).addr(), digest_of(&recording.decisions()), change);
    shown.caches.endings.get_or_compute(key, || Ending::of(recording.clone(), change))
}

impl Ending {
    /// Plays the run from the event `change` until it is quiet, stops, or reaches the limit.
    pub(crate) fn of(mut recording: Recording, change: u32) -> Ending {
        let stretch = STRETCH_EVENTS.max(STRETCH_EVENTS_PER_PROCESS * u32::from(recording.plan().processes));
        let (mut stop, mut samples) = (Stop::Busy, Vec::<Rc<World>>::new());
        let mut world = play_to(&mut recording, change);
        let mut awaited = last_due(&world);
        // Messages pile up behind a paused process or a held message, and each of them slows down every further event.
        let max_pending = world.pending().len() + (stretch / SAMPLES) as usize;
        let is_backed_up = |world: &World| world.has_obstacles() && world.pending().len() > max_pending;
        for _ in 0..MAX_STRETCHES {
            let start = world.events() - 1;
            // The gaps grow, so that the samples do not all fall on the same phase of a short cycle.
            let sample_events = (1..=SAMPLES).map(|sample| start + sample * (stretch / SAMPLES) + sample * sample);
            samples.clear();
            for event in sample_events {
                samples.push(play_to(&mut recording, event));
                if samples.last().is_some_and(|sample| is_backed_up(sample)) {
                    break;
                }
            }
            world = samples.pop().unwrap_or(world);
            if !recording.record_to(world.events() + 1) {
                // A recording also stops at its own limits, where the run could go on.
                if !World::clone(&world).advance(&mut Step::default()) {
                    stop = Stop::Over;
                    samples.clear();
                }
                break;
            }
            if is_backed_up(&world) {
                break;
            }
            if last_key_event(&recording, start + 1..=world.events() - 1).is_some() {
                // A long timer or a delayed message may change things again, so the run must outlast them.
                awaited = last_due(&world);
            } else if world.now() >= awaited && !has_scheduled_entries(&world) {
                stop = Stop::Quiet;
                break;
            }
        }
        let mut ending = Ending { stop, change, shown_at: change, recording, world, samples, outcome: OnceCell::new() };
        ending.shown_at = ending.outcome_event(change);
        ending
    }

    /// The event at which a viewer can see what came of the change.
    fn outcome_event(&self, change: u32) -> u32 {
        let last = self.world.events() - 1;
        if let Some(violation) = self.world.violations().iter().find(|violation| violation.event >= change) {
            return violation.event;
        }
        let latest = match self.stop {
            Stop::Over => return last,
            Stop::Quiet => last,
            Stop::Busy => last.min(change + BUSY_PLAY_EVENTS),
        };
        let key_event = last_key_event(&self.recording, change + 1..=latest);
        let mut world =
            World::clone(&self.recording.world_at(key_event.unwrap_or(latest.min(change + RECORDED_AHEAD))));
        // The other processes may take a few more events to learn what was decided.
        let (leaders, mut step) = (leaders_in(&self.world), Step::default());
        let leaders = self.samples.iter().all(|sample| leaders_in(sample) == leaders).then_some(leaders);
        // In a busy run, a liveness property may be true only between one request and the next.
        let comes_true = |index: &u8| self.samples.iter().chain([&self.world]).any(|world| is_reached(world, *index));
        let reached: Vec<u8> = (0..=u8::MAX).take(world.algorithm().properties().len()).filter(comes_true).collect();
        let shows_outcome = |world: &World| {
            leaders.as_ref().is_none_or(|leaders| *leaders == leaders_in(world))
                && reached.iter().all(|property| is_reached(world, *property))
        };
        while world.events() <= latest && !shows_outcome(&world) && world.advance(&mut step) {}
        world.events() - 1
    }

    /// The headline and the second line at the step that shows the outcome.
    pub(in crate::player::run_page) fn outcome(&self) -> &(String, String) {
        self.outcome
            .get_or_init(|| outcome_of_move(&self.recording, self.change.min(self.shown_at).max(1), self.shown_at))
    }
}

/// The state after this event, or after the last one if the run stops earlier.
fn play_to(recording: &mut Recording, event: u32) -> Rc<World> {
    recording.record_to(event.saturating_add(1));
    if event >= recording.last() { recording.head().clone() } else { recording.world_at(event) }
}

/// Time at which the last of the pending messages and timers is due.
fn last_due(world: &World) -> Time {
    world.pending().front().map_or(world.now(), |pending| pending.due)
}

/// Whether the script has entries that are due at a later time or event.
fn has_scheduled_entries(world: &World) -> bool {
    let mut entries = world.plan().script.iter().zip(world.script_status());
    entries.any(|(entry, status)| status == ScriptEntryStatus::Waiting && !matches!(entry.when, When::Once(_)))
}

fn is_reached(world: &World, property: u8) -> bool {
    world.progress(property) == Some(LivenessProgress::Reached)
}

pub(crate) fn leaders_in(world: &World) -> Vec<ProcessId> {
    ProcessId::all(world.plan().processes).filter(|process| world.style(*process) == RoleStyle::Leader).collect()
}
