//! Comparison of two forks, and the future that a fork has abandoned: what differs, since when, why, and which process
//! could tell.

use std::rc::Rc;

use crate::document::Density;
use crate::model::ProcessId;
use crate::scene::diagram::compare::{ComparedMoments, FOLD, compare, overlay};
use crate::scene::draw::display_list::{DisplayList, HitTarget};
use crate::scene::draw::text::FontTable;
use crate::scene::input::geometry::{DiagramGeometry, Viewport, follow};
use crate::scene::input::scene_input::{AbandonedFuture, SceneInput, Selection};
use crate::scene::input::time_scale::{TimeAxis, TimeScale};
use crate::scene::words::sentence::{self, with_full_stop};
use crate::session::DiagramExtent;
use crate::session::analysis::comparison_scale;
use crate::session::analysis::divergence::{RUN_NAMES, explain_divergence};
use crate::session::message::SessionMessage;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::trace::{Alignment, ComparedSide, EventMatch, RunComparison};

/// Beginning of the notice after a fork. The outcome of the change replaces it, if that is known.
const PAST_CHANGED_NOTICE: &str = "You changed the past.";

/// Most rows in the table of differences.
const MAX_ROWS: usize = 60;
/// Number of events that can be compared anew in each frame without a noticeable delay.
const MAX_COMPARED_PER_FRAME: u32 = 2_000;

/// Other branches in the picture: the comparison and the abandoned future.
#[derive(Clone, Copy, Debug, Default)]
pub struct ComparisonState {
    /// The branch that is set beside this one.
    pub compare: Option<ComparisonSetup>,
    /// Read it by [`ComparisonState::abandoned_branch`].
    #[doc(hidden)]
    pub ghost: Option<usize>,
}

impl ComparisonState {
    /// The branch that was left by the last act, until it is dismissed.
    pub fn abandoned_branch(&self) -> Option<usize> {
        self.ghost
    }

    pub(in crate::session) fn abandoned_branch_mut(&mut self) -> &mut Option<usize> {
        &mut self.ghost
    }
}

/// The fork that is set beside the one that is looked at, and how.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ComparisonSetup {
    pub other: usize,
    pub align: Alignment,
    /// The chosen process, for which the picture says whether it could tell the two runs apart.
    pub twin: Option<ProcessId>,
    /// Whether the explanation of the difference is shown.
    pub explained: bool,
    /// Whether both runs are drawn on the same lanes.
    pub overlaid: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CompareMessage {
    /// Begins or ends a comparison with another fork.
    Toggle,
    With(usize),
    /// Shows the first branch and compares it with the second.
    Pair(usize, usize),
    /// Toggles between drawing both runs on the same lanes and one above the other.
    Overlay,
    Swap,
    Align(Alignment),
    Twin(Option<ProcessId>),
    Explain,
    /// Seeks to this event of the compared fork, or of the abandoned future.
    Other(u32),
    /// Shows or hides the abandoned future.
    Ghost,
}

/// Cached comparison of two forks, as far as both are recorded.
pub(in crate::session) struct ComparisonCache {
    branches: (usize, usize),
    lengths: (u32, u32),
    comparison: RunComparison,
    /// For each run, whether each event after the fork point has an equal in the other run.
    is_matched: [Rc<Vec<bool>>; 2],
    /// Events of the second run that have no equal in the first.
    unmatched_events: Rc<Vec<u32>>,
    columns: [Rc<Vec<u32>>; 2],
}

/// Variable that differs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DifferenceView {
    pub process: ProcessId,
    pub variable: String,
    pub values: [String; 2],
}

/// Whether a process could tell the two runs apart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnowledgeView {
    pub process: ProcessId,
    /// Whether both runs look the same to the process so far.
    pub twin: bool,
    pub sentence: String,
    pub chosen: bool,
}

/// Texts and choices beside the two diagrams.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CompareView {
    pub names: [String; 2],
    pub other: usize,
    pub align: Alignment,
    pub overlaid: bool,
    /// Playheads of the two runs.
    pub moments: [u32; 2],
    /// Last event that both runs share.
    pub base: u32,
    /// First difference of the two runs, in words.
    pub divergence: String,
    pub differences: Vec<DifferenceView>,
    /// Number of further differences.
    pub more: usize,
    /// See [`CompareView::knowledge`].
    #[doc(hidden)]
    pub twins: Vec<KnowledgeView>,
    pub explained: Option<Vec<String>>,
    /// Whether a run is too long to be compared to its end.
    pub cut: bool,
}

impl CompareView {
    /// For each process, whether it could tell the two runs apart.
    pub fn knowledge(&self) -> &[KnowledgeView] {
        &self.twins
    }
}

impl Shown {
    /// Index of the shown branch's parent, or else of its newest child.
    pub(in crate::session) fn parent_or_newest_child(&self) -> Option<usize> {
        let parent = self.run.branches.get(self.run.branch).parent.map(|(parent, _)| parent);
        let child = || {
            let list = self.run.branches.list();
            (0..list.len()).rev().find(|other| list[*other].parent.is_some_and(|(parent, _)| parent == self.run.branch))
        };
        parent.or_else(child)
    }

    /// Comparison with another fork, as far as both are recorded. It is cached and extended.
    fn comparison_with(&self, other: usize) -> Rc<ComparisonCache> {
        let recordings = [self.recording(), &self.run.branches.get(other).recording];
        let pair = (self.run.branch, other);
        let lengths = (recordings[0].len(), recordings[1].len());
        let previous = self.caches.comparison.take().filter(|previous| previous.branches == pair);
        // A recording that has become shorter was replaced, so the cache is invalid.
        let previous = previous.filter(|previous| previous.lengths.0 <= lengths.0 && previous.lengths.1 <= lengths.1);
        let cached = match previous {
            Some(previous) if previous.lengths == lengths || self.is_fresh_enough(&previous, lengths) => previous,
            previous => {
                let comparison = match previous.map(Rc::try_unwrap) {
                    Some(Ok(previous)) => {
                        let mut comparison = previous.comparison;
                        comparison.extend(recordings);
                        comparison
                    }
                    _ => RunComparison::new(recordings, self.run.branches.last_shared_event(self.run.branch, other)),
                };
                Rc::new(ComparisonCache::new(pair, lengths, comparison))
            }
        };
        self.caches.comparison.replace(Some(cached.clone()));
        cached
    }

    /// Whether the cached comparison may be reused. While a long run plays, it is extended only after growing by an
    /// eighth.
    fn is_fresh_enough(&self, cached: &ComparisonCache, lengths: (u32, u32)) -> bool {
        let total_events = |lengths: (u32, u32)| lengths.0 + lengths.1;
        let compared = total_events(cached.lengths) - 2 * cached.comparison.base;
        self.playback.playing
            && compared > MAX_COMPARED_PER_FRAME
            && total_events(lengths) - total_events(cached.lengths) < compared / 8
    }

    /// The moment of the other fork that corresponds to the playhead.
    fn other_playhead(&self) -> u32 {
        let Some(compare) = self.comparison.compare else { return self.playback.event };
        let recordings = [self.recording(), &self.run.branches.get(compare.other).recording];
        self.comparison_with(compare.other).comparison.aligned_event(recordings, 0, self.playback.event, compare.align)
    }

    /// Abandoned future, as the diagram shows it.
    pub(in crate::session) fn abandoned_future(&self) -> Option<AbandonedFuture<'_>> {
        let branch = self.run.branches.list().get(self.comparison.abandoned_branch()?)?;
        let cached = self.comparison_with(self.comparison.abandoned_branch()?);
        let (base, events) = (cached.comparison.base, cached.unmatched_events.clone());
        Some(AbandonedFuture { recording: &branch.recording, name: &branch.name, base, events })
    }

    /// Both diagrams as one picture, while forks are compared. The geometry is that of the upper diagram.
    pub fn comparison_picture(
        &self,
        (moment, hover, scale): (f32, Option<HitTarget>, f32),
        (width, height): (f32, f32),
    ) -> Option<(DisplayList, DiagramGeometry, DiagramExtent)> {
        let setup = self.comparison.compare?;
        let other = &self.run.branches.get(setup.other).recording;
        let cached = self.comparison_with(setup.other);
        let other_playhead = self.other_playhead();
        let base = cached.comparison.base;
        let scale = comparison_scale::scale_that_fits(scale, height, &setup, self.recording().plan().processes);
        let mut shown_input = self.scene_input(moment, hover.filter(|hit| !matches!(hit, HitTarget::Other(_))), scale);
        (shown_input.causal, shown_input.ghost) = (None, None);
        let axis = if setup.align == Alignment::Time { TimeAxis::Real } else { TimeAxis::Step };
        *shown_input.time_scale_mut() = TimeScale::new(shown_input.recording, axis);
        let mut other_input = SceneInput::at(other, other_playhead, &FontTable);
        *other_input.time_scale_mut() = shown_input.time_scale().over(other);
        (other_input.scale, other_input.folded, other_input.selection) =
            (scale, shown_input.folded, Selection::Event(other_playhead));
        other_input.hover =
            hover.and_then(|hit| if let HitTarget::Other(event) = hit { Some(HitTarget::Event(event)) } else { None });
        if setup.align == Alignment::Match {
            shown_input.time_scale_mut().columns = Some((base, &cached.columns[0]));
            other_input.time_scale_mut().columns = Some((base, &cached.columns[1]));
        }
        shown_input.tied = Some((base, cached.is_matched[0].clone()));
        other_input.tied = Some((base, cached.is_matched[1].clone()));
        let start = shown_input.time_scale().position_of_event(base as f32);
        let end = shown_input.time_scale().end().max(other_input.time_scale().end());
        let available_width = (width - (88.0 + FOLD) * scale).max(1.0);
        let fit_step_px = available_width / (end - start + 3.0);
        let per_step = self.zoomed_step_px(fit_step_px, self.min_step_px() * scale);
        let fold_steps = FOLD * scale / per_step;
        let visible_steps = available_width / per_step + fold_steps;
        let playhead_position = shown_input.time_scale().position_of_event(shown_input.moment.ceil()) - start;
        let first = self
            .diagram
            .scroll
            .unwrap_or_else(|| start - fold_steps + follow(playhead_position, end - start, visible_steps - fold_steps));
        let view = Viewport { first, per_step, vertical: false };
        let chosen = match hover {
            Some(HitTarget::Event(event)) => Some((0, event)),
            Some(HitTarget::Other(event)) => Some((1, event)),
            _ => Some((0, self.playback.event)),
        };
        let knowledge = setup
            .twin
            .map(|process| (process, self.knowledge_view(process, &cached.comparison, other_playhead).sentence));
        let titles = [(self.run.branch, 0), (setup.other, 1)].map(|(branch, side)| {
            let branch = self.run.branches.get(branch);
            let first = sentence::event(&branch.recording, base + 1);
            let first = if side == 0 || !first.is_empty() { format!("After step {base}: {first}") } else { first };
            (branch.name.clone(), first)
        });
        let compared = ComparedMoments {
            looks: [shown_input, other_input],
            titles,
            comparison: &cached.comparison,
            twin: knowledge,
            chosen,
        };
        let (list, geometry) = if setup.overlaid {
            let name = &self.run.branches.get(setup.other).name;
            overlay(
                &compared,
                &AbandonedFuture { recording: other, name, base, events: cached.unmatched_events.clone() },
                view,
                width,
                height,
            )
        } else {
            compare(&compared, view, width, height)
        };
        Some((
            list,
            geometry,
            DiagramExtent { view, places: visible_steps, least: fit_step_px, size: (width, height), scale },
        ))
    }

    /// Comparison of the two forks at the playhead.
    pub fn comparison(&self) -> Option<CompareView> {
        let setup = self.comparison.compare?;
        let other = self.run.branches.get(setup.other);
        let recordings = [self.recording(), &other.recording];
        let cached = self.comparison_with(setup.other);
        let comparison = &cached.comparison;
        let (base, moments) = (comparison.base, [self.playback.event, self.other_playhead()]);
        let first_sentence = |side: ComparedSide| sentence::event(recordings[side], base + 1);
        let divergence = if comparison.is_different() {
            let [one, two] =
                [0, 1].map(|side| format!("in {}: {}", RUN_NAMES[side], with_full_stop(first_sentence(side))));
            format!("Up to step {base} they are one run. Then {one} Then {two}")
        } else {
            "Nothing differs yet: they are one run as far as they are recorded.".to_owned()
        };
        let (differences, more) = self.differences([recordings[0], recordings[1]], moments);
        let processes = ProcessId::all(recordings[0].plan().processes);
        let knowledge =
            processes.into_iter().map(|process| self.knowledge_view(process, comparison, moments[1])).collect();
        let last_compared = base.saturating_add(crate::trace::MAX_COMPARED_EVENTS);
        Some(CompareView {
            names: [self.run.branches.get(self.run.branch).name.clone(), other.name.clone()],
            other: setup.other,
            align: setup.align,
            overlaid: setup.overlaid,
            moments,
            base,
            divergence,
            differences,
            more,
            twins: knowledge,
            explained: setup.explained.then(|| explain_divergence(comparison, recordings)),
            cut: recordings.iter().any(|recording| recording.last() > last_compared),
        })
    }

    fn differences(
        &self,
        recordings: [&crate::trace::Recording; 2],
        playheads: [u32; 2],
    ) -> (Vec<DifferenceView>, usize) {
        let worlds = [recordings[0].world_at(playheads[0]), recordings[1].world_at(playheads[1])];
        let mut rows = Vec::new();
        for process in ProcessId::all(recordings[0].plan().processes) {
            let mut push_if_different = |variable: String, values: [String; 2]| {
                if values[0] != values[1] {
                    rows.push(DifferenceView { process, variable, values });
                }
            };
            let [one, other] = worlds.each_ref().map(|world| self.visible_variables(world, process));
            push_if_different("role".to_owned(), worlds.each_ref().map(|world| sentence::condition(world, process)));
            for variable in &one {
                let counterpart = other.iter().find(|it| (it.name, it.layer) == (variable.name, variable.layer));
                let counterpart = counterpart
                    .map_or("–".to_owned(), |it| crate::session::view::inspector::abridged_text(&it.value));
                push_if_different(
                    variable.name.to_owned(),
                    [crate::session::view::inspector::abridged_text(&variable.value), counterpart],
                );
            }
            for variable in &other {
                if !one.iter().any(|it| (it.name, it.layer) == (variable.name, variable.layer)) {
                    push_if_different(
                        variable.name.to_owned(),
                        ["–".to_owned(), crate::session::view::inspector::abridged_text(&variable.value)],
                    );
                }
            }
        }
        let more = rows.len().saturating_sub(MAX_ROWS);
        rows.truncate(MAX_ROWS);
        (rows, more)
    }

    fn knowledge_view(&self, process: ProcessId, comparison: &RunComparison, other_playhead: u32) -> KnowledgeView {
        let other = self.comparison.compare.map_or(self.run.branch, |compare| compare.other);
        let recordings = [self.recording(), &self.run.branches.get(other).recording];
        let history_match = comparison.local_history_match(process, [self.playback.event, other_playhead]);
        let event = |side: ComparedSide, event: u32| {
            with_full_stop(format!("{}, step {event}: {}", RUN_NAMES[side], sentence::event(recordings[side], event)))
        };
        let sentence = match history_match.differs {
            [None, None] => {
                let events = if history_match.same == 1 { "event" } else { "events" };
                format!(
                    "To {process}, both worlds look the same so far: {} {events} since they parted.",
                    history_match.same
                )
            }
            [Some(one), Some(two)] => {
                format!("{process} can tell them apart. In {} In {}", event(0, one), event(1, two))
            }
            [Some(one), None] => format!("{process} has seen more in {}", event(0, one)),
            [None, Some(two)] => format!("{process} has seen more in {}", event(1, two)),
        };
        let chosen = self.comparison.compare.is_some_and(|compare| compare.twin == Some(process));
        KnowledgeView { process, twin: history_match.is_indistinguishable(), sentence, chosen }
    }

    /// Sentence about an event of the compared fork, or of the abandoned future.
    pub(in crate::session) fn other_run_sentence(&self, event: u32) -> String {
        let other = self.comparison.compare.map(|compare| compare.other).or(self.comparison.abandoned_branch());
        let Some(branch) = other.and_then(|other| self.run.branches.list().get(other)) else { return String::new() };
        let text = sentence::event(&branch.recording, event);
        match self.comparison.compare {
            Some(_) => format!("In run 2, step {event}. {text}"),
            None => format!("As it was in “{}”, step {event}. {text}", branch.name),
        }
    }

    /// Sentence about the playhead of the other run, for screen readers.
    pub(in crate::session) fn other_run_announcement(&self) -> Option<String> {
        let compare = self.comparison.compare?;
        let other_playhead = self.other_playhead();
        let other = &self.run.branches.get(compare.other).recording;
        Some(format!(" In run 2, step {other_playhead}. {}", sentence::event(other, other_playhead)))
    }
}

impl Session {
    /// Whether `what` can be shown. While forks are compared it cannot, and a notice says so.
    pub(in crate::session) fn check_not_comparing(&mut self, what: &str) -> bool {
        let is_allowed = self.comparison.compare.is_none();
        if !is_allowed {
            let key = self.view.keymap.key_label("Escape");
            self.refuse(format!(
                "Two forks are compared, and there is no room for the {what}. End that first ({key})."
            ));
        }
        is_allowed
    }

    pub(in crate::session) fn update_comparison(&mut self, message: CompareMessage) {
        match (message, &mut self.comparison.compare) {
            (CompareMessage::Toggle, Some(_)) => self.comparison.compare = None,
            (CompareMessage::Toggle, None) => {
                let parent = self.run.branches.get(self.run.branch).parent.map(|(parent, _)| parent);
                let newest = (0..self.run.branches.list().len()).rev().find(|other| *other != self.run.branch);
                match self.comparison.abandoned_branch().or(parent).or(newest).filter(|other| *other != self.run.branch)
                {
                    Some(other) => self.begin_comparison(other),
                    None => self.refuse(
                        "There is only one run. Change something in it, and there are two to compare.".to_owned(),
                    ),
                }
            }
            (CompareMessage::With(other), _) => self.begin_comparison(other),
            (CompareMessage::Pair(one, other), _) => {
                if one != self.run.branch {
                    self.switch_branch(one);
                }
                if one == self.run.branch {
                    self.begin_comparison(other);
                }
            }
            (CompareMessage::Overlay, None) => {
                self.update_comparison(CompareMessage::Toggle);
                if let Some(compare) = &mut self.comparison.compare {
                    compare.overlaid = true;
                }
            }
            (CompareMessage::Overlay, Some(compare)) => compare.overlaid = !compare.overlaid,
            (CompareMessage::Ghost, _) => self.toggle_abandoned_future(),
            (CompareMessage::Other(event), None) => {
                if let Some(abandoned) = self.comparison.abandoned_branch() {
                    self.switch_branch(abandoned);
                    self.seek(event);
                }
            }
            (_, None) => self.refuse("No two forks are compared.".to_owned()),
            (CompareMessage::Align(align), Some(compare)) => {
                compare.align = align;
                self.diagram.scroll = None;
            }
            (CompareMessage::Twin(process), Some(compare)) => {
                compare.twin = process.filter(|process| compare.twin != Some(*process));
            }
            (CompareMessage::Explain, Some(compare)) => compare.explained = !compare.explained,
            (CompareMessage::Swap, Some(compare)) => {
                let other = compare.other;
                let (previous_branch, other_playhead) = (self.run.branch, self.other_playhead());
                self.comparison.compare =
                    self.comparison.compare.map(|compare| ComparisonSetup { other: previous_branch, ..compare });
                self.run.branch = other;
                self.playback.event = other_playhead.min(self.recording().last());
                self.playback.jumps += 1;
            }
            (CompareMessage::Other(event), Some(ComparisonSetup { other, align, .. })) => {
                let (other, align) = (*other, *align);
                let aligned_event = {
                    let recordings = [self.recording(), &self.run.branches.get(other).recording];
                    self.comparison_with(other).comparison.aligned_event(recordings, 1, event, align)
                };
                self.seek(aligned_event);
            }
        }
    }

    fn begin_comparison(&mut self, other: usize) {
        if other >= self.run.branches.list().len() || other == self.run.branch {
            return self.refuse("Choose another fork than the one that is looked at.".to_owned());
        }
        let old = self.comparison.compare.take();
        let align = old.map_or(Alignment::Step, |old| old.align);
        let twin = old.and_then(|old| old.twin);
        let (explained, overlaid) = old.map_or((false, false), |old| (old.explained, old.overlaid));
        self.comparison.compare = Some(ComparisonSetup { other, align, twin, explained, overlaid });
        self.view.panel = crate::session::Panel::None;
        self.diagram.scroll = None;
        // Turn the lens off: the comparison has its own account of what each process knows.
        self.lens.process = None;
        // Before the divergence there is nothing to be seen.
        let base = self.comparison_with(other).comparison.base;
        if self.playback.event <= base {
            self.seek(base + 1);
        }
    }

    fn toggle_abandoned_future(&mut self) {
        if self.comparison.abandoned_branch_mut().take().is_some() {
            return;
        }
        *self.comparison.abandoned_branch_mut() = self.parent_or_newest_child();
        if self.comparison.abandoned_branch().is_none() {
            self.refuse("There is no other future to show: nothing was changed.".to_owned());
        }
    }

    /// After every message: keeps the compared fork different from the shown one, and records it equally far.
    pub(in crate::session) fn follow_branch_change(&mut self, previous_branch: usize) {
        if self.run.branch != previous_branch && self.comparison.abandoned_branch() == Some(self.run.branch) {
            *self.comparison.abandoned_branch_mut() =
                Some(previous_branch).filter(|previous_branch| *previous_branch < self.run.branches.list().len());
        }
        let (branch, branch_count) = (self.run.branch, self.run.branches.list().len());
        let Some(compare) = &mut self.comparison.compare else { return };
        if compare.other == branch {
            compare.other = previous_branch;
        }
        if compare.other == branch || compare.other >= branch_count {
            self.comparison.compare = None;
            return;
        }
        let other = compare.other;
        let target_len =
            self.recording().len().min(self.playback.event.saturating_add(4 * crate::session::session::RECORDED_AHEAD));
        self.run.branches.get_mut(other).recording.record_to(target_len);
    }

    /// Message that compares the shown fork with another.
    pub fn compare_with(other: usize) -> SessionMessage {
        SessionMessage::Compare(CompareMessage::With(other))
    }

    pub(in crate::session) fn show_abandoned_future(&mut self, abandoned: usize) {
        *self.comparison.abandoned_branch_mut() = Some(abandoned);
        self.notify(format!(
            "{PAST_CHANGED_NOTICE} The old future is still there, dotted (Shift G hides it). Ctrl Z undoes the change."
        ));
    }

    /// Puts the outcome of a change of the past into the notice, if both futures are drawn anyway.
    pub(in crate::session) fn notify_change_outcome(&mut self, message: &SessionMessage) {
        let is_drawn = self.view.density == Density::Tools && !self.hides_future() && self.lens.process.is_none();
        if is_drawn
            && matches!(message, SessionMessage::Act(_))
            && self.is_at_fork_start()
            && let Some(rest) =
                self.feedback.notice.as_ref().and_then(|notice| notice.text.strip_prefix(PAST_CHANGED_NOTICE))
            && let Some(outcome) = self.outcome_of_change()
        {
            self.notify(format!("{outcome}{rest}"));
        }
    }
}

impl ComparisonCache {
    fn new(pair: (usize, usize), lengths: (u32, u32), comparison: RunComparison) -> ComparisonCache {
        let pairings = |side: ComparedSide| {
            let same = |event| matches!(comparison.pairing(side, event), EventMatch::Same(_));
            (comparison.base + 1..=comparison.last(side)).map(same).collect::<Vec<bool>>()
        };
        let same = [pairings(0), pairings(1)];
        let unmatched_events =
            (comparison.base + 1..).zip(&same[1]).filter(|(_, same)| !**same).map(|(event, _)| event).collect();
        let columns = comparison.columns().map(Rc::new);
        ComparisonCache {
            branches: pair,
            lengths,
            is_matched: same.map(Rc::new),
            unmatched_events: Rc::new(unmatched_events),
            columns,
            comparison,
        }
    }
}
