//! Milestones of a run that is watched: the important events at which *Play* stops.

use crate::document::Density;
use crate::explore::{self, Story};
use crate::model::{IndicationKind, RoleStyle, Set};
use crate::session::lookup::first_interesting_event;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::sim::{EventKind, EventRow, flags};
use crate::trace::Branch;

/// Most milestones of a story. More could not be told apart.
const MAX_MILESTONES: usize = 7;
/// Least weight of an event that decides something, such as an election or a violation.
const DECISIVE_WEIGHT: u8 = 6;
/// Weight of a change of role.
const ROLE_CHANGE_WEIGHT: u8 = 3;
/// Longest playback from one milestone to the next, in seconds.
const MAX_PLAY_SECONDS: f32 = 5.0;

impl Shown {
    /// Story of the shown run, as long as nobody has changed it.
    pub(in crate::session) fn shown_story(&self) -> Option<Story> {
        self.story_of(self.run.branch)
    }

    /// Story of a branch. Only the first branch of a shipped scenario has one.
    pub(super) fn story_of(&self, branch: usize) -> Option<Story> {
        let shipped = self.run.shipped.as_ref().filter(|_| branch == 0)?;
        explore::story(self.run.entry.card.id, shipped.id)
    }

    /// Event at which the story ends. In a run without a story it is the last interesting event.
    pub(in crate::session) fn story_end(&self) -> u32 {
        self.story_end_of(self.run.branch)
    }

    /// Event at which the story of a branch ends. In a changed run it is the last one that decides something.
    pub(in crate::session) fn story_end_of(&self, branch: usize) -> u32 {
        let Branch { recording, parent, .. } = self.run.branches.get(branch);
        if let Some(story) = self.story_of(branch) {
            return story.ends_at.min(recording.last());
        }
        let interesting = recording.interesting();
        let Some((_, last_shared)) = parent else {
            return interesting.last().copied().unwrap_or_else(|| recording.last());
        };
        let after_fork = &interesting[interesting.partition_point(|event| *event <= last_shared + 1)..];
        let last_with_weight = |min_weight: u8| {
            after_fork
                .iter()
                .rfind(|event| recording.row(**event).is_some_and(|row| milestone_weight(row, true) >= min_weight))
        };
        last_with_weight(DECISIVE_WEIGHT)
            .or_else(|| last_with_weight(ROLE_CHANGE_WEIGHT))
            .or(after_fork.last())
            .copied()
            .unwrap_or_else(|| recording.last())
    }

    /// Milestones of the story, ascending: the start, the most important events, and the end.
    pub fn story_milestones(&self) -> Vec<u32> {
        let (recording, end) = (self.recording(), self.story_end());
        let requests =
            (1..=end).filter(|event| recording.row(*event).is_some_and(|row| row.kind == EventKind::Request));
        let events: Set<u32> =
            recording.interesting().iter().copied().filter(|event| *event <= end).chain(requests).collect();
        let mut ranked: Vec<(u8, u32)> = Vec::new();
        let mut seen_leaders = Set::new();
        for event in events {
            let Some(row) = recording.row(event) else { continue };
            // Further steps of the same leader in the same term do not count as a new leader.
            let is_new_leader = row.role != RoleStyle::Leader || seen_leaders.insert((row.process, row.badge));
            ranked.push((milestone_weight(row, is_new_leader), event));
        }
        ranked.sort_by_key(|(weight, event)| (std::cmp::Reverse(*weight), *event));
        let strongest =
            ranked.into_iter().filter(|(weight, _)| *weight > 0).take(MAX_MILESTONES - 1).map(|(_, event)| event);
        let mut milestones: Vec<u32> = strongest.chain([0, end]).collect();
        milestones.sort_unstable();
        milestones.dedup();
        milestones
    }

    /// Speed at which the current playback reaches its milestone in time, in events a second.
    pub(in crate::session) fn pace_to_milestone(&self) -> Option<f32> {
        let (from, to) = self.playback.play_range?;
        Some(to.saturating_sub(from) as f32 / MAX_PLAY_SECONDS)
    }
}

impl Session {
    /// Whether the run is shown in the calm view, without a question or a lesson.
    pub fn is_watched(&self) -> bool {
        self.view.density == Density::Simple && self.questions.active.is_none() && !self.is_in_lesson()
    }

    /// The event at which *Play* stops next: a milestone, or beyond the story the next interesting event.
    pub(in crate::session) fn next_milestone(&mut self) -> u32 {
        let event = self.playback.event;
        if self.is_at_fork_start() {
            // After a change, play straight to its outcome.
            return self.story_end().max(event + 1);
        }
        if let Some(milestone) = self.story_milestones().into_iter().find(|milestone| *milestone > event) {
            return milestone;
        }
        let next_interesting = first_interesting_event(self.recording(), event + 1);
        next_interesting.unwrap_or_else(|| event.saturating_add(crate::session::session::RECORDED_AHEAD))
    }
}

/// Importance of an event to a viewer; 0 is never a milestone.
fn milestone_weight(row: &EventRow, is_new_leader: bool) -> u8 {
    let indication = row.mark.unwrap_or(IndicationKind::Note);
    match row.kind {
        _ if row.has(flags::VIOLATION) => 9,
        _ if row.has(flags::CRASHED) => 8,
        EventKind::CrashArmed => 0,
        kind if kind.is_injected_fault() => 7,
        _ if indication == IndicationKind::Elected => 6,
        EventKind::Request => 5,
        _ if row.has(flags::ROLE) && row.role == RoleStyle::Leader && is_new_leader => 6,
        _ if indication > IndicationKind::Deliver => 4,
        _ if row.has(flags::ROLE) => 3,
        _ if indication == IndicationKind::Deliver => 2,
        _ => 1,
    }
}
