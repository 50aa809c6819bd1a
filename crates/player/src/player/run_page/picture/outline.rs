//! The outline of the shown run, which is kept so that a step only has to add one event to it.

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use crate::scene::run_view::outline::{ColumnChoice, Outline};
use crate::scene::run_view::trial::{Rehearsal, Trial};

use crate::demo::figure;
use crate::player::run_page::playground::experiment;
use crate::player::shown::Shown;
use crate::sim::Plan;
use crate::trace::Decision;

/// After the end of a story, the Timeline plans this many events at a time, as far as they are recorded.
const PLANNED_AT_ONCE: u32 = 24;

/// Everything that an outline depends on. A plan and its decisions determine a run.
struct Key {
    plan: Rc<Plan>,
    branch: usize,
    decisions: Vec<Decision>,
    /// The last event that may be revealed.
    limit: Option<u32>,
    /// In one process's view, the number of events that it knows, because these are renumbered as it learns more.
    known_events: Option<u32>,
}

#[derive(Default)]
pub struct OutlineCache {
    key: RefCell<Option<Key>>,
    outline: RefCell<Outline>,
}

/// The columns of the shown run's scenario, and those that the user has pinned.
pub fn column_choice(shown: &Shown) -> ColumnChoice {
    let scenario = shown.run.shipped.as_ref().map(|shipped| shipped.id).or(shown.original_scenario);
    let of_experiment = experiment::current(shown).map(|experiment| experiment.scenario.id.as_str());
    let figure = figure::current(shown);
    ColumnChoice {
        scenario: scenario.or(of_experiment).map(str::to_owned),
        only: figure.map(|figure| figure.columns.clone()).unwrap_or_default(),
        omits_phases: figure.is_some_and(|figure| figure.omits_phases),
        omits_roles: figure.is_some_and(|figure| figure.omits_roles),
        omits_tags: figure.is_some_and(|figure| figure.omits_tags),
        pinned: shown.pins.columns.clone(),
        needed: shown.incident().map(|incident| incident.variables.clone()).unwrap_or_default(),
        follows_moves: shown.incident().is_none(),
        trial: trial(shown),
    }
}

/// The trial that lays out the shown run, if it's live.
fn trial(shown: &Shown) -> Option<Trial> {
    (shown.is_live() && shown.lens.viewpoint().is_none()).then(|| Trial::new(rehearsal(shown)))
}

/// The experiment that the shown run began as.
pub(super) fn rehearsal(shown: &Shown) -> Option<Rehearsal> {
    let experiment = experiment::current(shown)?;
    let key_steps = experiment.story.steps.iter().map(|step| step.event);
    let moments = [experiment.starts_at].into_iter().chain(key_steps).collect();
    Some(Rehearsal { plan: experiment.plan.clone(), ends_at: experiment.ends_at, moments })
}

/// The last event for which the picture of a watched run leaves room.
pub(crate) fn last_planned_event(shown: &Shown) -> u32 {
    let end = shown.story_end();
    end + shown.playback.event.saturating_sub(end).next_multiple_of(PLANNED_AT_ONCE)
}

/// The outline up to the end of the story. While a question is open, it ends at what may be revealed.
pub fn outline(shown: &Shown) -> Ref<'_, Outline> {
    outline_at(shown, shown.playback.event)
}

/// Like [`outline`], for a picture of another event than the current one.
pub fn outline_at(shown: &Shown, event: u32) -> Ref<'_, Outline> {
    let until =
        shown.reveal_limit().unwrap_or_else(|| if shown.is_watched() { last_planned_event(shown) } else { event });
    outline_up_to(shown, event, until)
}

/// The outline that covers `event`, and the events up to `until` unless they are too many.
pub(in crate::player::run_page) fn outline_up_to(shown: &Shown, event: u32, until: u32) -> Ref<'_, Outline> {
    let cache = &shown.caches.outline;
    // A caller may hold the outline already, and then it is up to date.
    if let Ok(mut outline) = cache.outline.try_borrow_mut() {
        let (recording, choice, mut key) = (shown.recording(), column_choice(shown), cache.key.borrow_mut());
        let (branch, decisions) = (shown.run.branch, recording.decisions());
        let (limit, known_events) = (shown.reveal_limit(), shown.lens.viewpoint().map(|_| recording.len()));
        let is_same_view = |key: &&mut Key| {
            Rc::ptr_eq(&key.plan, recording.plan())
                && (key.branch, key.limit, key.known_events) == (branch, limit, known_events)
                && *outline.choice() == choice
        };
        match key.as_mut().filter(is_same_view) {
            // A branch only changes at its end, so this is enough to know that nothing has changed.
            Some(key) if key.decisions.len() == decisions.len() && key.decisions.last() == decisions.last() => {}
            Some(key) => {
                let shared = key.decisions.iter().zip(decisions).take_while(|(old, new)| old == new).count();
                let first_changes = [key.decisions.get(shared), decisions.get(shared)].into_iter().flatten();
                outline.forget_after(first_changes.map(|decision| decision.after).min().unwrap_or(0));
                key.decisions = decisions.to_vec();
            }
            None => {
                let (plan, decisions) = (recording.plan().clone(), decisions.to_vec());
                *key = Some(Key { plan, branch, decisions, limit, known_events });
                *outline = Outline::of(recording, &choice, 0);
            }
        }
        outline.cover(recording, event, until);
    }
    cache.outline.borrow()
}
