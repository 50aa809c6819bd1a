//! The charts of a run's measures, which follow the run as it grows.

use std::rc::Rc;

use crate::catalog::listing::program_of;
use crate::measures::{MeasuredRun, Measurements, RunLimit};
use crate::scene::measures::{ChartChoices, Split, TimeCharts};
use crate::scene::run_view::trial::Rehearsal;

use crate::document::MAX_EVENTS;
use crate::player::shown::Shown;
use crate::sim::{DynAlgorithm, Plan};
use crate::trace::Decision;

/// The charts are computed again when the run has grown by this share of its length, which is about one pixel.
const LEAST_GROWTH: u32 = 300;
/// A story is measured while its picture is already moving, so its slices are this many times as small.
const STORY_SLOWDOWN: u32 = 4;

/// What it takes to play a run again.
#[derive(Clone)]
pub struct RunToMeasure {
    id: &'static str,
    algorithm: Rc<dyn DynAlgorithm>,
    plan: Rc<Plan>,
    decisions: Vec<Decision>,
    events: u32,
}

impl RunToMeasure {
    pub fn of(shown: &Shown) -> RunToMeasure {
        let recording = shown.recording();
        RunToMeasure {
            id: shown.run.entry.card.id,
            algorithm: recording.algorithm().clone(),
            plan: recording.plan().clone(),
            decisions: recording.decisions().to_vec(),
            events: recording.len(),
        }
    }
}

pub struct LiveMeasures {
    source: RunToMeasure,
    /// A second copy of the run, because a recording doesn't keep what the processes report.
    run: MeasuredRun,
    choices: ChartChoices,
    /// The charts, and the number of events that they cover.
    charts: Option<(TimeCharts, u32)>,
    story: Option<MeasuredStory>,
}

/// The whole of a story as it was written, which gives the charts their axes.
struct MeasuredStory {
    rehearsal: Rehearsal,
    run: MeasuredRun,
    charts: Option<TimeCharts>,
}

impl LiveMeasures {
    pub fn new(source: RunToMeasure) -> LiveMeasures {
        let limit = RunLimit { events: MAX_EVENTS, until: None };
        let run =
            MeasuredRun::new(source.algorithm.clone(), Plan::clone(&source.plan), source.decisions.clone(), limit);
        let choices = ChartChoices::read(program_of(source.id, &source.plan), source.algorithm.declared_measures());
        LiveMeasures { source, run, choices, charts: None, story: None }
    }

    /// Lets the charts leave room for this story, or for none.
    pub(super) fn leave_room_for(&mut self, rehearsal: Option<Rehearsal>) {
        if self.story.as_ref().map(|story| &story.rehearsal) == rehearsal.as_ref() {
            return;
        }
        self.charts = None;
        self.story = rehearsal.map(|rehearsal| {
            let limit = RunLimit { events: rehearsal.ends_at + 1, until: None };
            let run = MeasuredRun::new(self.source.algorithm.clone(), Plan::clone(&rehearsal.plan), Vec::new(), limit);
            MeasuredStory { rehearsal, run, charts: None }
        });
    }

    /// Takes in what has become of the run. It starts over if the past has changed.
    pub fn follow(&mut self, source: RunToMeasure) {
        let is_same_run =
            Rc::ptr_eq(&source.plan, &self.source.plan) && self.run.measurements().events <= source.events;
        if !(is_same_run && self.run.continue_with(&source.decisions)) {
            *self = LiveMeasures { story: self.story.take(), ..LiveMeasures::new(source) };
            return;
        }
        if source.decisions != self.source.decisions {
            // A fault must show at once, however little it adds to the run.
            self.charts = None;
        }
        self.source = source;
    }

    /// Measures up to this many events, and returns whether that has caught up with the run.
    pub fn measure(&mut self, max_events: u32) -> bool {
        if self.story.as_mut().is_some_and(|story| !story.run.advance(max_events.div_ceil(STORY_SLOWDOWN))) {
            return false;
        }
        let missing = self.source.events.saturating_sub(self.run.measurements().events);
        self.run.advance(missing.min(max_events)) || missing <= max_events
    }

    /// Updates the charts of these measures, or of the usual ones. Unless they must be exact, they may be a pixel behind.
    pub fn update_charts(&mut self, only: &[String], is_exact: bool) {
        let measured = self.run.measurements();
        let allowed_lag = if is_exact { 0 } else { measured.events / LEAST_GROWTH };
        if self.charts.as_ref().is_none_or(|(_, covered)| measured.events - covered > allowed_lag) {
            let only: Vec<usize> = only.iter().filter_map(|name| measured.position(name)).collect();
            let charts_of =
                |runs: &[&Measurements]| TimeCharts::of_runs(runs, &self.choices, Split::Automatic, &only).pop();
            let charts = match &mut self.story {
                Some(story) => story.framed(&self.source, measured, charts_of),
                None => charts_of(&[measured]),
            };
            self.charts = charts.map(|charts| (charts, measured.events));
        }
    }

    pub fn charts(&self) -> Option<&TimeCharts> {
        self.charts.as_ref().map(|(charts, _)| charts)
    }
}

impl MeasuredStory {
    /// The charts of a run in this story's frame. `charts_of` draws the last of some runs with axes that suit them all.
    fn framed(
        &mut self,
        source: &RunToMeasure,
        measured: &Measurements,
        charts_of: impl Fn(&[&Measurements]) -> Option<TimeCharts>,
    ) -> Option<TimeCharts> {
        let whole = self.run.measurements();
        if self.charts.is_none() {
            self.charts = charts_of(&[whole]);
            self.charts.as_mut()?.color_like_fills(&self.run);
        }

        // After a move or the ending, the axes may have to grow.
        let is_as_written = source.plan == self.rehearsal.plan && source.decisions.is_empty();
        let mut charts = charts_of(&[whole, measured])?;
        charts.frame_like(self.charts.as_ref()?, is_as_written && measured.events <= whole.events);
        Some(charts)
    }
}
