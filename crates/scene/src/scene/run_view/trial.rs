//! Plays a trial of a live run, so that its table, its parts, and its Timeline can be laid out once, before anything happens.

use std::rc::Rc;

use crate::sim::directive::Directive;
use crate::sim::play::{default_interval_ms, main_offer};

use super::rows::Reading;
use super::state::story::StoryPictures;
use super::table::blocks::RoleSamples;
use super::table::samples::Samples;
use super::time_axis::pages::hops_before;
use crate::model::ProcessId;
use crate::sim::{Plan, World};
use crate::trace::Recording;

/// A trial has this many events as planned, and as many again with automatic requests.
const TRIAL_EVENTS: u32 = 100;
/// It follows an experiment to its ending if that has at most this many events.
const MAX_EXPERIMENT_EVENTS: u32 = 400;
/// The page waits for a trial, so it ends early once it has used this much fuel or sent this many messages.
const MAX_FUEL: u64 = 2_000_000;
const MAX_MESSAGES: u32 = 20_000;

/// An experiment as it was written. A move drops the rest of its script from the run, but not from here.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rehearsal {
    pub plan: Rc<Plan>,
    pub ends_at: u32,
    /// Its start and its key steps.
    pub moments: Vec<u32>,
}

impl Rehearsal {
    /// Whether a run with this plan differs from the experiment in nothing but its script.
    pub fn has_settings_of(&self, plan: &Plan) -> bool {
        *self.plan == Plan { script: self.plan.script.clone(), ..plan.clone() }
    }
}

/// The trial that a live run asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trial {
    experiment: Option<Rehearsal>,
}

impl Trial {
    /// The trial of a run that began as this experiment, or as none.
    pub fn new(experiment: Option<Rehearsal>) -> Trial {
        Trial { experiment }
    }

    pub(super) fn run(&self, recording: &Recording, samples: &mut Samples) -> Option<f32> {
        run(recording, self.experiment.as_ref(), samples)
    }
}

/// Fills and fixes the samples. Returns the length of the experiment in hops, if the trial has reached its ending.
fn run(recording: &Recording, experiment: Option<&Rehearsal>, samples: &mut Samples) -> Option<f32> {
    let algorithm = recording.algorithm();
    let experiment = experiment.filter(|it| it.has_settings_of(recording.plan()));
    let plan = experiment.map_or(recording.plan(), |it| &it.plan);
    let mut trial = Recording::new(algorithm.clone(), plan.clone(), Vec::new());

    for process in ProcessId::all(plan.processes) {
        sample(samples, None, trial.head(), process);
        samples.parts.add(trial.head(), process, true);
    }
    let first_fuel = algorithm.fuel_used();
    let events = experiment.map(|it| it.ends_at).filter(|end| *end <= MAX_EXPERIMENT_EVENTS).unwrap_or(TRIAL_EVENTS);
    play(&mut trial, (events, first_fuel), samples, true);

    // Some columns stay empty until the user makes a request.
    if let Some(offer) = main_offer(&**algorithm) {
        let requests = Directive::AutomaticRequests { offer, interval_ms: default_interval_ms(&**algorithm, plan) };
        if let Ok(mut busy) = trial.fork(trial.last(), &requests.action()) {
            play(&mut busy, (TRIAL_EVENTS, first_fuel), samples, experiment.is_none());
        }
    }
    let story = experiment.filter(|it| it.ends_at == trial.last());
    samples.fix(story.is_some());
    samples.parts.fix(&trial);

    let story = story?;
    let hops = (1..=trial.last()).map(|event| hops_before(&trial, event)).sum();
    if algorithm.picture_title().is_some() {
        samples.story_pictures = Some(Rc::new(StoryPictures::new(trial, story.moments.clone())));
    }
    Some(hops)
}

fn play(trial: &mut Recording, (events, first_fuel): (u32, u64), samples: &mut Samples, decides_size: bool) {
    for _ in 0..events {
        let before = trial.head().clone();
        let fuel = trial.algorithm().fuel_used().wrapping_sub(first_fuel);
        if fuel > MAX_FUEL || trial.messages() > MAX_MESSAGES || !trial.record() {
            return;
        }
        if let Some(process) = trial.row(trial.last()).and_then(|row| row.at_process()) {
            sample(samples, Some(&before), trial.head(), process);
            samples.parts.add(trial.head(), process, decides_size);
        }
    }
}

/// Takes note of a process's state. The first state, which has no earlier one, decides which block it belongs to.
fn sample(samples: &mut Samples, earlier: Option<&World>, world: &World, process: ProcessId) {
    let Some(after) = Reading::of(world, process, world.true_time()) else { return };
    let before = earlier.and_then(|earlier| Reading::of(earlier, process, world.true_time()));
    samples.add(world, process, before.as_ref(), &after);
    if earlier.is_none() && !after.row.pairs.is_empty() {
        RoleSamples::enlist(&mut samples.other_roles, process, &after.row.pairs);
    }
    if let Some(role) = samples.other_roles.iter_mut().find(|role| role.has(process)) {
        role.add(world, &after.row.pairs);
    }
}
