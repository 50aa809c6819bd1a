//! The key steps of the shown run, which the bar draws as its track and the clock holds or pauses at.

use std::rc::Rc;

use crate::scene::run_view::key_steps::{KeyStep, key_steps};

use crate::player::cache::Cache;
use crate::player::run_page::footer::stops::{opening_step, timeline};
use crate::player::run_page::picture::outline::outline;
use crate::player::run_page::playground::experiment;
use crate::player::shown::Shown;
use crate::player::state::question::Phase;
use crate::player::what_if::{WhatIf, what_if};
use crate::trace::Recording;

/// The outline of a long run only covers the events around the playhead, so its key steps are found again this often.
const EVENTS_PER_POSITION: u32 = 256;

/// A run with a start, key steps, and an ending.
pub struct Story {
    pub start: u32,
    /// The key steps after the start, in order.
    pub steps: Vec<KeyStep>,
    /// The key steps at which the clock pauses, such as the ending. At the others, it only holds.
    pub pauses: Vec<u32>,
    /// The key steps that are the user's own moves.
    pub moves: Vec<u32>,
    /// The run up to the last key step, because a playground records no further than it has shown.
    pub(crate) rehearsal: Option<Recording>,
}

impl Story {
    pub fn end(&self) -> u32 {
        self.steps.last().map_or(self.start, |step| step.event)
    }

    pub fn has_step(&self, event: u32) -> bool {
        self.steps.iter().any(|step| step.event == event)
    }

    pub fn step_after(&self, event: u32) -> Option<u32> {
        self.steps.iter().map(|step| step.event).find(|step| *step > event)
    }

    /// The last key step before this event, or else the start.
    pub fn step_before(&self, event: u32) -> u32 {
        let start = if self.start < event { self.start } else { 0 };
        self.steps.iter().map(|step| step.event).rfind(|step| *step < event).unwrap_or(start)
    }
}

/// Everything that the story of a run outside a playground depends on.
#[derive(Clone, PartialEq)]
pub(crate) struct Key {
    branch: usize,
    /// It changes whenever the playhead can have other key steps.
    position: u32,
    recorded: u32,
    decisions: usize,
    limit: Option<u32>,
    is_watched: bool,
    has_goal: bool,
    hides_future: bool,
}

pub(crate) type StoryCache = Cache<Key, Story>;

/// The story of the shown run. A free run has none, and neither has the whole run behind one process's view.
pub fn story(shown: &Shown) -> Option<Rc<Story>> {
    let changed = what_if(shown).filter(|_| shown.is_watched());
    let changed = changed.map(|what_if| what_if.story.get_or_init(|| Rc::new(of_what_if(shown, &what_if))).clone());
    if shown.is_live() {
        let story = changed.or_else(|| Some(experiment::scripted(shown)?.story.clone()))?;
        return (shown.playback.event <= story.end()).then_some(story);
    }
    if changed.is_some() {
        return changed;
    }
    if shown.lens.process.is_some() && shown.lens.viewpoint().is_none() {
        return None;
    }
    let key = Key {
        branch: shown.run.branch,
        position: match shown.incident() {
            Some(incident) => incident.end,
            None if shown.is_watched() => shown.playback.event / EVENTS_PER_POSITION,
            None => shown.playback.event,
        },
        recorded: shown.recording().len(),
        decisions: shown.recording().decisions().len(),
        limit: shown.reveal_limit(),
        is_watched: shown.is_watched(),
        has_goal: shown.has_goal(),
        hides_future: shown.hides_future(),
    };
    Some(shown.caches.story.get_or_compute(key, || if shown.is_watched() { watched(shown) } else { so_far(shown) }))
}

/// Whether the playhead is at a story's ending, or has gone past it.
pub fn is_over(shown: &Shown) -> bool {
    match story(shown) {
        Some(story) => shown.playback.event >= story.end(),
        None => shown.is_live() && (experiment::scripted(shown).is_some() || what_if(shown).is_some()),
    }
}

fn of_what_if(shown: &Shown, what_if: &WhatIf) -> Story {
    let experiment = experiment::current(shown);
    let start = experiment.map_or_else(|| opening_step(shown), |experiment| experiment.starts_at);
    let start = what_if.steps.first().map_or(start, |first| start.min(first.event.saturating_sub(1)));

    let difference = what_if.first_difference.as_ref().map(|difference| difference.event);
    let pauses = difference.into_iter().chain([what_if.ends_at]).collect();
    Story {
        start,
        steps: what_if.steps.clone(),
        pauses,
        moves: what_if.moves.clone(),
        rehearsal: Some(what_if.recording.clone()),
    }
}

fn watched(shown: &Shown) -> Story {
    let mut steps = timeline(shown);
    let start = Some(opening_step(shown)).filter(|start| steps.iter().any(|step| step.event == *start)).unwrap_or(0);
    steps.retain(|step| step.event > start);

    // In a challenge, each key step is a chance to make a move.
    let mut events = steps.iter().map(|step| step.event);
    let pauses = if shown.has_goal() { events.collect() } else { events.next_back().into_iter().collect() };
    Story { start, steps, pauses, moves: Vec::new(), rehearsal: None }
}

/// The key steps of a question or an exercise. They end where it does, so that they give nothing away.
fn so_far(shown: &Shown) -> Story {
    let question = shown.questions.active.as_ref();
    let stop = question.map(|question| question.stop_event);
    let answer = question.filter(|question| question.phase == Phase::Told).and_then(|it| it.judgement.as_ref());
    let revealed = shown.playback.event.max(answer.map(|answer| answer.decides).max(stop).unwrap_or(0));
    let end = shown.reveal_limit().unwrap_or(revealed);

    // The label of a step could answer an open question, so the question is the only step until it's settled.
    let is_open = shown.reveal_limit().is_some() || shown.is_guided();
    let mut steps = if is_open { Vec::new() } else { key_steps(shown.recording(), &outline(shown), (0, end)) };
    if let Some(event) = stop.filter(|stop| *stop > 0) {
        steps.retain(|step| step.event != event);
        let index = steps.partition_point(|step| step.event < event);
        steps.insert(index, KeyStep { event, label: "The question".to_owned() });
    }
    Story { start: 0, steps, pauses: Vec::new(), moves: Vec::new(), rehearsal: None }
}
