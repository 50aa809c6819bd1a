//! Marks of a run that is watched: where *Play* stops, because something has happened that matters.

use crate::document::Density;
use crate::explore::{self, Story};
use crate::model::{IndicationKind, RoleStyle, Set};
use crate::session::lookup::first_interesting;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::sim::{EventKind, EventRow, flags};
use crate::trace::Branch;

/// Most marks of a story. More could not be told apart.
const MOST_MARKS: usize = 7;
/// Weight from which on an event decides something: who leads, what breaks.
const DECIDES: u8 = 6;
/// Weight from which on a process turns to something else.
const TURNS: u8 = 3;
/// Seconds that a stretch between two marks takes at most.
const LONGEST_S: f32 = 5.0;

impl Shown {
    /// Story of the shown run, as long as nobody has changed it.
    pub(in crate::session) fn story_told(&self) -> Option<Story> {
        self.story_of(self.run.branch)
    }

    /// Story of a branch. Only the first branch of a shipped scenario has one.
    pub(super) fn story_of(&self, branch: usize) -> Option<Story> {
        let shipped = self.run.shipped.as_ref().filter(|_| branch == 0)?;
        explore::story(self.run.entry.card.id, shipped.id)
    }

    /// Event at which the story ends. In a run without one it is the last that matters.
    pub(in crate::session) fn story_end(&self) -> u32 {
        self.end_of_branch(self.run.branch)
    }

    /// Event at which the story of a branch ends. In a changed run it is the last one that decides something.
    pub(in crate::session) fn end_of_branch(&self, branch: usize) -> u32 {
        let Branch { recording, parent, .. } = self.run.branches.get(branch);
        if let Some(story) = self.story_of(branch) {
            return story.ends_at.min(recording.last());
        }
        let all = recording.interesting();
        let Some((_, shared)) = parent else { return all.last().copied().unwrap_or_else(|| recording.last()) };
        let since = &all[all.partition_point(|event| *event <= shared + 1)..];
        let last = |least: u8| {
            since.iter().rfind(|event| recording.row(**event).is_some_and(|row| weight(row, true) >= least))
        };
        last(DECIDES).or_else(|| last(TURNS)).or(since.last()).copied().unwrap_or_else(|| recording.last())
    }

    /// Marks of the story, ascending: the start, what matters most, and the end.
    pub fn story_marks(&self) -> Vec<u32> {
        let (recording, end) = (self.recording(), self.story_end());
        let requests =
            (1..=end).filter(|event| recording.row(*event).is_some_and(|row| row.kind == EventKind::Request));
        let events: Set<u32> =
            recording.interesting().iter().copied().filter(|event| *event <= end).chain(requests).collect();
        let mut ranked: Vec<(u8, u32)> = Vec::new();
        let mut leads = Set::new();
        for event in events {
            let Some(row) = recording.row(event) else { continue };
            // Who leads already becomes no leader by another step.
            let is_new_leader = row.role != RoleStyle::Leader || leads.insert((row.process, row.badge));
            ranked.push((weight(row, is_new_leader), event));
        }
        ranked.sort_by_key(|(weight, event)| (std::cmp::Reverse(*weight), *event));
        let strongest =
            ranked.into_iter().filter(|(weight, _)| *weight > 0).take(MOST_MARKS - 1).map(|(_, event)| event);
        let mut marks: Vec<u32> = strongest.chain([0, end]).collect();
        marks.sort_unstable();
        marks.dedup();
        marks
    }

    /// Events a second at which a stretch of this length is played to a mark.
    pub(in crate::session) fn pace_to_mark(&self) -> Option<f32> {
        let (from, to) = self.playback.stretch?;
        Some(to.saturating_sub(from) as f32 / LONGEST_S)
    }
}

impl Session {
    /// Is the run shown to somebody who watches it, without a question or a lesson?
    pub fn is_watched(&self) -> bool {
        self.view.density == Density::Simple && self.questions.asked.is_none() && !self.is_in_lesson()
    }

    /// The event at which *Play* stops next: a mark, or beyond the story whatever matters next.
    pub(in crate::session) fn next_mark(&mut self) -> u32 {
        let event = self.playback.event;
        if self.has_just_changed() {
            // What came of it is to be seen at once.
            return self.story_end().max(event + 1);
        }
        if let Some(mark) = self.story_marks().into_iter().find(|mark| *mark > event) {
            return mark;
        }
        let wanted = first_interesting(self.recording(), event + 1);
        wanted.unwrap_or_else(|| event.saturating_add(crate::session::session::RECORDED_AHEAD))
    }
}

/// How much an event matters to who watches; 0 if it only goes by.
fn weight(row: &EventRow, is_new_leader: bool) -> u8 {
    let mark = row.mark.unwrap_or(IndicationKind::Note);
    match row.kind {
        _ if row.has(flags::VIOLATION) => 9,
        _ if row.has(flags::CRASHED) => 8,
        EventKind::CrashArmed => 0,
        kind if kind.is_injected_fault() => 7,
        _ if mark == IndicationKind::Elected => 6,
        EventKind::Request => 5,
        _ if row.has(flags::ROLE) && row.role == RoleStyle::Leader && is_new_leader => 6,
        _ if mark > IndicationKind::Deliver => 4,
        _ if row.has(flags::ROLE) => 3,
        _ if mark == IndicationKind::Deliver => 2,
        _ => 1,
    }
}
