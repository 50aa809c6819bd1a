//! The outline of the shown run, which is kept so that a step only has to add one event to it.

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use orrery_scene::internal::{ColumnChoice, Outline};

use crate::session::shown::Shown;
use crate::sim::Plan;
use crate::trace::Decision;

/// Everything that an outline depends on. A plan and its decisions determine a run.
struct Key {
    plan: Rc<Plan>,
    decisions: Vec<Decision>,
    /// The last event that may be revealed.
    limit: Option<u32>,
    /// In one process's view, the number of events that it knows, because these are renumbered as it learns more.
    known_events: Option<u32>,
}

#[derive(Default)]
pub(in crate::session) struct OutlineCache {
    key: RefCell<Option<Key>>,
    outline: RefCell<Outline>,
}

/// The columns of the shown run's scenario, and those that the user has pinned.
pub(crate) fn column_choice(shown: &Shown) -> ColumnChoice {
    ColumnChoice {
        scenario: shown.run.shipped.as_ref().map(|shipped| shipped.id).or(shown.original_scenario).map(str::to_owned),
        pinned: shown.pins.columns.clone(),
        ..ColumnChoice::default()
    }
}

/// The outline up to the end of the story. While a question is open, it ends at what may be revealed.
pub(crate) fn outline(shown: &Shown) -> Ref<'_, Outline> {
    outline_at(shown, shown.playback.event)
}

/// Like [`outline`], for a picture of another event than the current one.
pub(crate) fn outline_at(shown: &Shown, event: u32) -> Ref<'_, Outline> {
    let (recording, cache, choice) = (shown.recording(), &shown.caches.outline, column_choice(shown));
    let (limit, known_events) = (shown.reveal_limit(), shown.lens.viewpoint().map(|_| recording.len()));
    let is_current = cache.key.borrow().as_ref().is_some_and(|key| {
        let is_same_run = Rc::ptr_eq(&key.plan, recording.plan()) && key.decisions == recording.decisions();
        is_same_run && (key.limit, key.known_events) == (limit, known_events)
    });
    let until = limit.unwrap_or_else(|| if shown.is_watched() { shown.story_end() } else { event });
    // A caller may hold the outline already, and then it is up to date.
    if let Ok(mut outline) = cache.outline.try_borrow_mut() {
        if !is_current || *outline.choice() != choice {
            let (plan, decisions) = (recording.plan().clone(), recording.decisions().to_vec());
            cache.key.replace(Some(Key { plan, decisions, limit, known_events }));
            *outline = Outline::of(recording, &choice, 0);
        }
        outline.cover(recording, event, until);
    }
    cache.outline.borrow()
}
