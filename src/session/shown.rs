//! What is shown of a run: what every picture and every sentence reads.

use std::cell::RefCell;
use std::rc::Rc;

use crate::catalog::{self, CatalogEntry};
use crate::document::Density;
use crate::explore::Glossary;
use crate::model::{CardOf, ProcessId};
use crate::question::Questions;
use crate::scene::draw::display_list::HitTarget;
use crate::scene::draw::text::FontTable;
use crate::scene::input::causal_overlay::CausalOverlay;
use crate::scene::input::scene_input::{SceneInput, Selection};
use crate::scene::input::time_scale::TimeAxis;
use crate::scene::words::sentence;
use crate::session::analysis::causality::{CausalityState, StatesCache};
use crate::session::analysis::compare::{ComparisonCache, ComparisonState};
use crate::session::analysis::explanation::EvidenceCache;
use crate::session::cache::Cache;
use crate::session::commands::keymap::Keymap;
use crate::session::interfere::selection::SelectionState;
use crate::session::questions::asked::{QuestionState, shipped_questions};
use crate::session::run::playback::Playback;
use crate::session::run::run::Run;
use crate::session::session::{DEFAULT_SPEED_INDEX, RECORDED_AHEAD, SPEEDS};
use crate::session::view::charts::ChartCache;
use crate::session::view::export::ExportOptions;
use crate::session::view::lens::Lens;
use crate::session::view::options::ViewOptions;
use crate::session::view::presentation::Presentation;
use crate::session::view::timestamps::DiagramCache;
use crate::session::view::zoom::DiagramState;
use crate::session::watch::ending::EndingCache;
use crate::session::write::lines::LineCache;
use crate::session::{Panel, ViewingHistory};
use crate::sim::{BuiltinScenario, Plan, World};
use crate::trace::{BranchTree, KnownRun, Recording};

/// A run, its playhead, and the settings with which it is viewed.
///
/// `up_to` and `known_to` give a `Shown` with a shorter recording and the same settings. It holds nothing else, so a
/// picture or a sentence made from it cannot reveal more.
pub struct Shown {
    pub run: Run,
    pub playback: Playback,
    pub selection: SelectionState,
    pub diagram: DiagramState,
    pub causality: CausalityState,
    pub comparison: ComparisonState,
    pub lens: Lens,
    pub questions: QuestionState,
    pub view: View,
    pub(super) caches: Caches,
}

/// View settings of the person. They outlive the run that is shown.
#[derive(Clone)]
pub struct View {
    /// Contents and style of the pictures.
    pub looks: ViewOptions,
    /// Index in [`SPEEDS`].
    pub speed: usize,
    pub panel: Panel,
    /// Options of the exported picture.
    pub picture: ExportOptions,
    /// Whether exports show the view *All tools* even while the calm view is shown.
    pub exports_tools_view: bool,
    /// The person's own keys.
    pub keymap: Keymap,
    /// State of the presentation mode; `None` outside it.
    pub presenting: Option<Presentation>,
    /// Whether an answer first counts as a vote, which reveals nothing.
    pub is_voting: bool,
    /// Calm view or all tools.
    pub density: Density,
    /// Whether the future after the playhead is hidden in every run.
    pub hides_future: bool,
    /// All questions that are known so far.
    pub questions: Rc<Questions>,
    /// Meanings of the terms on the page; empty until loaded.
    pub glossary: Glossary,
    /// Runs and questions that were seen to their end.
    pub viewing_history: ViewingHistory,
}

impl Default for View {
    fn default() -> View {
        View {
            looks: ViewOptions::default(),
            speed: DEFAULT_SPEED_INDEX,
            panel: Panel::default(),
            picture: ExportOptions::default(),
            exports_tools_view: false,
            keymap: Keymap::default(),
            presenting: None,
            is_voting: false,
            density: Density::default(),
            hides_future: false,
            questions: shipped_questions(),
            glossary: Glossary::shipped(),
            viewing_history: ViewingHistory::default(),
        }
    }
}

/// Caches. They can be thrown away at any time.
#[derive(Default)]
pub(super) struct Caches {
    /// Samples for the charts.
    pub charts: RefCell<ChartCache>,
    /// Causal marks with the cone, keyed by focused event and length of the recording.
    pub cone_overlay: Cache<(u32, u32), CausalOverlay>,
    /// Causal marks without the cone, for the event that is looked at.
    pub causal_overlay: Cache<(u32, u32), CausalOverlay>,
    /// The events that show why a property is violated.
    pub evidence: EvidenceCache,
    /// Events that ran the selected line of the program, keyed by branch, its length and playhead.
    pub line_events: LineCache,
    /// Clock stamps and folded stretches of the pictures.
    pub diagram: DiagramCache,
    /// Lattice of global states, keyed by playhead, branch and length of the recording.
    pub global_states: StatesCache,
    /// How the shown branch and its parent end.
    pub endings: EndingCache,
    /// Comparison of two branches.
    pub comparison: RefCell<Option<Rc<ComparisonCache>>>,
}

impl Shown {
    /// One of the shipped scenarios.
    pub fn shipped(entry: &'static CatalogEntry, shipped: BuiltinScenario) -> Shown {
        let mut shown = Shown::with_plan(entry, shipped.plan.clone(), shipped.events, shipped.open_at);
        shown.run.title = shipped.title.to_owned();
        shown.run.shipped = Some(shipped);
        shown
    }

    /// A run of this plan, with `events` events recorded and the playhead at `open_at`.
    pub fn with_plan(entry: &'static CatalogEntry, plan: Plan, events: u32, open_at: u32) -> Shown {
        let algorithm = entry.algorithm(&plan);
        let mut recording = Recording::new(algorithm, Rc::new(plan), Vec::new());
        recording.record_to(events.max(1));
        Shown::from_branches(entry, BranchTree::new(recording), 0, open_at)
    }

    pub fn from_branches(entry: &'static CatalogEntry, branches: BranchTree, branch: usize, event: u32) -> Shown {
        let mut shown = Shown {
            run: Run::new(entry, branches, branch),
            playback: Playback::default(),
            selection: SelectionState::default(),
            diagram: DiagramState::default(),
            causality: CausalityState::default(),
            comparison: ComparisonState::default(),
            lens: Lens::default(),
            questions: QuestionState::default(),
            view: View::default(),
            caches: Caches::default(),
        };
        shown.playback.event = event.min(shown.recording().last());
        shown.view.looks.stamp = shown.default_stamp_kind();
        shown
    }

    /// The first scenario of Raft, or of the only algorithm of a page whose tools have not arrived yet.
    pub fn landing() -> Shown {
        let entry = catalog::find("raft").unwrap_or(&catalog::loaded()[0]);
        match (entry.scenarios)().into_iter().next() {
            Some(shipped) => Shown::shipped(entry, shipped),
            None => Shown::free_run(entry),
        }
    }

    /// A run of the default plan, without a script.
    pub fn free_run(entry: &'static CatalogEntry) -> Shown {
        Shown::with_plan(entry, Plan::new(entry.card), RECORDED_AHEAD, 0)
    }

    /// The same run as it was after this event, without anything that came later.
    pub(super) fn up_to(&self, event: u32) -> Shown {
        let mut shown = self.with_recording(self.recording().past(event), event);
        shown.questions.is_past_only = true;
        shown.selection.selection = self.selection.selection;
        shown.causality.pinned = self.causality.pinned.filter(|pinned| *pinned <= event);
        shown.causality.explained = self.causality.explained;
        shown
    }

    /// The same run as far as a process can know it.
    pub(super) fn known_to(&self, process: ProcessId, known: &KnownRun) -> Shown {
        let last = known.recording.last();
        let mut shown = self.with_recording(known.recording.clone(), last);
        shown.run.title = format!("what {process} can know");
        shown.view.looks.tracks = false;
        if let Some(active) = &mut shown.questions.active {
            active.renumber_events(|event| known.known_event_number(event), last);
        }
        // A process has no clock but its own.
        if shown.view.looks.axis == TimeAxis::Real {
            shown.view.looks.axis = TimeAxis::Local;
        }
        shown.selection.selection = match self.selection.selection {
            Selection::Event(event) => known.known_event_number(event).map_or(Selection::Nothing, Selection::Event),
            Selection::Message(serial) => {
                known.serial_of(self.recording(), serial).map_or(Selection::Nothing, Selection::Message)
            }
            other => other,
        };
        shown.causality.pinned = self.causality.pinned.and_then(|pinned| known.known_event_number(pinned));
        // Several events may become known at once, so the step counts as a jump and is not animated.
        shown.playback.jumps = self.playback.jumps.wrapping_add(self.playback.event);
        shown.lens = Lens { process: Some(process), eyes: Some(known.viewpoint().clone()) };
        shown
    }

    /// The same view on a shorter recording derived from this one. State that names events or messages is left out:
    /// they have other numbers there, or do not exist.
    fn with_recording(&self, recording: Recording, event: u32) -> Shown {
        let mut run = Run::new(self.run.entry, BranchTree::new(recording), 0);
        run.title.clone_from(&self.run.title);
        run.opened = self.run.opened;
        Shown {
            run,
            playback: Playback {
                event,
                playing: self.playback.playing,
                jumps: self.playback.jumps,
                ..Playback::default()
            },
            selection: SelectionState { selection: Selection::Nothing, ..self.selection.clone() },
            diagram: self.diagram.clone(),
            causality: CausalityState::default(),
            comparison: ComparisonState::default(),
            lens: Lens::default(),
            questions: self.questions_so_far(),
            view: self.view.clone(),
            caches: Caches::default(),
        }
    }

    pub fn recording(&self) -> &Recording {
        &self.run.branches.get(self.run.branch).recording
    }

    /// Card of the shown algorithm. That of a program is made of its text, so it is not the one in the catalogue.
    pub fn card(&self) -> &CardOf<'_> {
        self.recording().algorithm().card()
    }

    pub(super) fn recording_mut(&mut self) -> &mut Recording {
        &mut self.run.branches.get_mut(self.run.branch).recording
    }

    /// The world at the playhead.
    pub fn world(&self) -> Rc<World> {
        self.recording().world_at(self.playback.event)
    }

    /// The run at a moment, between two events while a step is animated, with all that the person has chosen to see of
    /// it. `scale`: how much larger than on a laptop everything is drawn.
    pub fn scene_input(&self, moment: f32, hover: Option<HitTarget>, scale: f32) -> SceneInput<'_> {
        let mut input = SceneInput::between(self.recording(), moment, &FontTable);
        input.hover = hover;
        input.selection = match self.selection.selection {
            Selection::Nothing if moment == self.playback.event as f32 => Selection::Event(self.playback.event),
            chosen => chosen,
        };
        input.scale = scale;
        input.folded = self.view.looks.folded;
        // At more than two events a second nobody could read the changes of state.
        input.changes = !self.playback.playing || SPEEDS[self.view.speed.min(SPEEDS.len() - 1)] <= 2.0;
        input.order = self.view.looks.lanes.clone();
        input.stamps = self.stamps();
        *input.time_scale_mut() = self.time_scale();
        input.arrangement = self.view.looks.arrangement.clone();
        input.causal = self.causal_overlay_for(hover);
        input.ghost = self.abandoned_future();
        input.eyes = self.lens.eyes.clone();
        input
    }

    /// Sentence about a mark in the picture of the playhead.
    pub fn sentence_of(&self, hit: HitTarget) -> String {
        match hit {
            HitTarget::Other(event) => self.other_run_sentence(event),
            hit => sentence::hit(&self.scene_input(self.playback.event as f32, None, 1.0), hit),
        }
    }

    /// Sentence about the event at the playhead, for screen readers.
    pub(super) fn playhead_sentence(&self) -> String {
        let mut spoken =
            format!("Step {}. {}", self.playback.event, sentence::event(self.recording(), self.playback.event));
        if let Some(process) = self.recording().row(self.playback.event).and_then(|row| row.at_process()) {
            spoken.push_str(&sentence::with_full_stop(format!(" {}", self.process_sentence(&self.world(), process))));
        }
        spoken.extend(self.other_run_announcement());
        spoken
    }

    /// Clears the caches of the shown branch after it has changed.
    pub(super) fn clear_caches(&mut self) {
        self.caches = Caches::default();
    }
}
