//! The stops on the timeline of a run: its start, its key steps, and its end.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use crate::player::Player;
use crate::scene::run_view::key_steps::{KeyStep, key_steps};

use crate::explore::{self, Story};
use crate::model::{IndicationKind, RoleStyle};
use crate::player::lookup::alarm_steps;
use crate::player::run::sharing::follows_plan;
use crate::player::run_page::footer::ending::ending_of;
use crate::player::run_page::heading::changed::last_change;
use crate::player::run_page::heading::narration::commentary;
use crate::player::run_page::picture::outline::outline;
use crate::player::run_page::playground::experiment::landmark_step;
use crate::player::shown::Shown;
use crate::player::what_if::what_if;
use crate::sim::{EventKind, EventRow, flags};
use crate::trace::Recording;
use crate::verdicts::lab_findings::{lab_run, step_of_line};

/// Least weight of an event that decides something, such as a decision or an election.
const DECISIVE_WEIGHT: u8 = 4;
/// Weight of a change of role.
const ROLE_CHANGE_WEIGHT: u8 = 3;

/// Story of the shown run. Only the first branch of a shipped scenario has one, and only while it is still the run that
/// the story describes: with other settings or an earlier action, it may end differently.
pub(crate) fn shown_story(shown: &Shown) -> Option<Story> {
    let shipped = shown.run.shipped.as_ref().filter(|_| shown.run.branch == 0)?;
    let story = explore::story(shown.run.entry.card.id, shipped.id)?;
    let recording = shown.recording();
    let is_untouched = recording.decisions().iter().all(|decision| decision.after >= story.ends_at);
    (is_untouched && follows_plan(recording, &shipped.plan)).then_some(story)
}

impl Shown {
    /// Event at which the story ends. In a changed run it is the one that shows the outcome of the change, and in any
    /// other run without a story it is the last interesting event.
    pub fn story_end(&self) -> u32 {
        if self.is_live() {
            // A playground has no end, and it must not look ahead.
            return self.playback.event;
        }
        if let Some(what_if) = what_if(self) {
            return what_if.ends_at;
        }
        if let Some(change) = last_change(self) {
            return ending_of(self, change).shown_at;
        }
        let recording = self.recording();
        match shown_story(self) {
            Some(story) => story.ends_at.min(recording.last()),
            None if lab_run(recording).is_some() => recording.last(),
            None => recording.interesting().last().copied().unwrap_or_else(|| recording.last()),
        }
    }
}

/// The step at which the page opens the run. It is 0 unless the scenario begins with a long setup.
pub(crate) fn opening_step(shown: &Shown) -> u32 {
    let Some(shipped) = &shown.run.shipped else { return 0 };
    let recording = shown.recording();
    let step = recording.algorithm().view_spec().scenario(shipped.id).starts_at;
    let has_same_setup = || {
        follows_plan(recording, &shipped.plan) && recording.decisions().iter().all(|decision| decision.after >= step)
    };
    if step > 0 && step <= recording.last() && has_same_setup() { step } else { 0 }
}

/// The stops with their labels, in order.
pub fn timeline(shown: &Shown) -> Vec<KeyStep> {
    let end = shown.story_end();
    let start = Some(opening_step(shown)).filter(|start| *start < end).unwrap_or(0);
    let stop = |event: u32, label: &str| KeyStep { event, label: label.to_owned() };
    let mut stops = vec![stop(start, "Start")];
    if start > 0 {
        stops.insert(0, stop(0, "Setup"));
    }
    let of_what_if = || what_if(shown).map(|what_if| what_if.steps.clone());
    stops.extend(
        lab_stops(shown)
            .or_else(of_what_if)
            .or_else(|| landmark_stops(shown, (start, end)))
            .unwrap_or_else(|| key_steps(shown.recording(), &outline(shown), (start, end))),
    );
    if let Some(turn) = shown.incident().and_then(|incident| incident.turning_point()).filter(|turn| *turn <= end) {
        stops.retain(|other| other.event != turn && other.event != end);
        let is_wrong_step = shown.incident().is_some_and(|incident| incident.wrong_step.is_some());
        let label = if is_wrong_step { "Goes wrong" } else { "Turns false" };
        stops.insert(stops.partition_point(|other| other.event < turn), stop(turn, label));
    }
    if stops.last().is_some_and(|last| last.event < end) {
        stops.push(stop(end, "End"));
    }
    stops
}

/// The landmarks of an unchanged story, after its start and up to its ending.
fn landmark_stops(shown: &Shown, (start, end): (u32, u32)) -> Option<Vec<KeyStep>> {
    let landmarks = &shown_story(shown).and(commentary(shown, end))?.landmarks;
    let on_the_way = landmarks.iter().filter(|landmark| (start + 1..=end).contains(&landmark.event));
    (!landmarks.is_empty()).then(|| on_the_way.map(|landmark| landmark_step(shown.recording(), landmark)).collect())
}

/// A lab's recording has thousands of steps, so it stops only at those of its findings, if it has any.
fn lab_stops(shown: &Shown) -> Option<Vec<KeyStep>> {
    let recording = shown.recording();
    let lab = lab_run(recording).filter(|_| shown.lens.viewpoint().is_none() && last_change(shown).is_none())?;
    let proof = alarm_steps(recording, lab);
    let mut labels = BTreeMap::new();
    for step in lab.findings.symptoms.iter().filter_map(|symptom| step_of_line(recording, lab, symptom.line)) {
        labels.insert(step, "Symptom".to_owned());
    }
    for (number, step) in (1..).zip(&proof) {
        labels
            .insert(*step, if number == proof.len() { "Broken rule".to_owned() } else { format!("Evidence {number}") });
    }
    (!labels.is_empty()).then(|| labels.into_iter().map(|(event, label)| KeyStep { event, label }).collect())
}

/// The steps of the timeline's stops.
pub fn story_milestones(shown: &Shown) -> Vec<u32> {
    timeline(shown).into_iter().map(|stop| stop.event).collect()
}

/// Records a changed run up to its outcome, so that the key events on the way there can be shown and played.
pub(crate) fn record_to_outcome(player: &mut Player) {
    if player.is_watched() && last_change(player).is_some() {
        let end = player.story_end();
        player.record_to(end.saturating_add(1));
    }
}

/// The last event in this range that decides something, or else changes a role, or else is interesting at all.
/// Messages that arrive and are lost don't count, because heartbeats to a crashed process never stop.
pub(super) fn last_key_event(recording: &Recording, range: RangeInclusive<u32>) -> Option<u32> {
    let last_with_weight = |min_weight: u8| {
        let counts = |row: &EventRow| !row.kind.is_lost_arrival() && event_weight(row) >= min_weight;
        let has_weight = |event: u32| recording.row(event).is_some_and(counts);
        recording.interesting().iter().copied().rfind(|event| range.contains(event) && has_weight(*event))
    };
    [DECISIVE_WEIGHT, ROLE_CHANGE_WEIGHT, 0].into_iter().find_map(last_with_weight)
}

/// How much an event says about the outcome of a run.
fn event_weight(row: &EventRow) -> u8 {
    let indication = row.mark.unwrap_or(IndicationKind::Note);
    match row.kind {
        _ if row.has(flags::VIOLATION) => 9,
        _ if row.has(flags::CRASHED) => 8,
        EventKind::CrashArmed => 0,
        kind if kind.is_injected_fault() => 7,
        _ if indication == IndicationKind::Elected => 6,
        EventKind::Request => 5,
        _ if row.has(flags::ROLE) && row.role == RoleStyle::Leader => 6,
        _ if indication > IndicationKind::Deliver => 4,
        _ if row.has(flags::ROLE) => 3,
        _ if indication == IndicationKind::Deliver => 2,
        _ => 1,
    }
}
