//! What is shown of a run: what every picture and every sentence reads.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use crate::program_run::scenarios::PlaygroundSection;

use crate::catalog::{self, CatalogEntry};
use crate::explore::Glossary;
use crate::model::{CardOf, Map, ProcessNames};
use crate::player::cache::Cache;
use crate::player::events::causality::{CausalityState, EvidenceCache, StatesCache};
use crate::player::events::timestamps::DiagramCache;
use crate::player::interfere::selection::SelectionState;
use crate::player::message::{Drawer, Panel};
use crate::player::questions::asked::QuestionState;
use crate::player::run::incident::IncidentCache;
use crate::player::run::other_fork::{ComparisonCache, ComparisonState};
use crate::player::run::playback::Playback;
use crate::player::run::policy::{Guidance, Waiting};
use crate::player::run::run::Run;
use crate::player::run_page::drawer::charts::ChartCache;
use crate::player::run_page::footer::ending::EndingCache;
use crate::player::run_page::footer::stories::ListedStory;
use crate::player::run_page::overlay::summary::ViewingHistory;
use crate::player::run_page::panels::export::ExportOptions;
use crate::player::run_page::picture::measures::LiveMeasures;
use crate::player::run_page::picture::outline::OutlineCache;
use crate::player::run_page::picture::zoom::DiagramState;
use crate::player::run_page::story::StoryCache;
use crate::player::state::lens::Lens;
use crate::player::state::live::Live;
use crate::player::state::looks::ViewOptions;
use crate::player::state::pins::Pins;
use crate::player::state::presentation::Presentation;
use crate::player::what_if::WhatIfCache;
use crate::question::Questions;
use crate::scene::input::causal_overlay::CausalOverlay;
use crate::sim::{BuiltinScenario, Plan, World};
use crate::trace::{BranchTree, Recording};

pub const DEFAULT_SPEED_INDEX: usize = 2;
/// Number of events that are recorded ahead after an act, so that the diagram shows its consequences.
pub const RECORDED_AHEAD: u32 = 24;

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
    pub pins: Pins,
    /// The texts in the fields of the selected process's menu, for each kind of request.
    pub typed_texts: Map<u8, String>,
    /// The values that were typed for that menu's other requests, before the one in `selection`.
    pub(crate) earlier_values: Map<u8, u32>,
    /// It is there if the run is shown on the page, as opposed to being used by the command or by a program.
    pub drawer: Option<Drawer>,
    /// Whether `feedback.spoken` is about something other than the step, such as the selection or a cut.
    pub speaks_aside: bool,
    /// It is there if the run is a playground.
    pub live: Option<Live>,
    /// In a shorter copy, which has no scenario because that would reveal the future, the id of the original's.
    pub(super) original_scenario: Option<&'static str>,
    pub guide: Guidance,
    pub waiting: Waiting,
    pub caches: Caches,
}

/// View settings of the person. They outlive the run that is shown.
#[derive(Clone)]
pub struct View {
    /// Contents and style of the pictures.
    pub looks: ViewOptions,
    /// Index in [`SPEEDS`](crate::player::run_page::playground::pace::SPEEDS).
    pub speed: usize,
    /// Whether *Skip routine* is on.
    pub skips_routine: bool,
    /// Whether the user has opened *Why?*.
    pub explains: bool,
    /// Whether the user prefers reduced motion, so that nothing plays unless they click *Play*.
    pub reduces_motion: bool,
    pub panel: Panel,
    /// Options of the exported picture.
    pub picture: ExportOptions,
    /// Whether exports leave out the state table.
    pub exports_tools_view: bool,
    /// State of the presentation mode; `None` outside it.
    pub presenting: Option<Presentation>,
    /// Whether an answer first counts as a vote, which reveals nothing.
    pub is_voting: bool,
    /// Whether a player without a page narrates its run. The page always does.
    pub wants_narration: bool,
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
            skips_routine: false,
            explains: false,
            reduces_motion: false,
            panel: Panel::default(),
            picture: ExportOptions::default(),
            exports_tools_view: false,
            presenting: None,
            is_voting: false,
            wants_narration: false,
            hides_future: false,
            questions: shipped_questions(),
            glossary: Glossary::shipped(),
            viewing_history: ViewingHistory::default(),
        }
    }
}

/// Caches. They can be thrown away at any time.
#[derive(Default)]
pub struct Caches {
    /// Samples for the charts.
    pub charts: RefCell<ChartCache>,
    /// Causal marks with the cone, keyed by focused event and length of the recording.
    pub cone_overlay: Cache<(u32, u32), CausalOverlay>,
    /// Causal marks without the cone, for the event that is looked at.
    pub causal_overlay: Cache<(u32, u32), CausalOverlay>,
    /// The events that show why a property is violated.
    pub evidence: EvidenceCache,
    /// The shown fork as a counterexample.
    pub incident: IncidentCache,
    /// Events that ran the selected line of the program, keyed by branch, its length, playhead, and line.
    pub line_events: Cache<(usize, u32, u32, u16), Vec<u32>>,
    /// The warnings about the program, keyed by its text.
    pub warnings: Cache<String, Vec<crate::program::warning::ProgramWarning>>,
    /// What a failed run of a program didn't send, keyed by branch, its length, and step.
    pub unsent: Cache<(usize, u32, u32), Option<String>>,
    /// Clock stamps of the pictures.
    pub diagram: DiagramCache,
    /// Lattice of global states, keyed by playhead, branch and length of the recording.
    pub global_states: StatesCache,
    /// How the shown branch ends.
    pub endings: EndingCache,
    /// What the user's moves have changed in a story.
    pub(crate) what_if: WhatIfCache,
    /// The phases and the table's sizes for the run view.
    pub outline: OutlineCache,
    /// The chart beside a playground's network.
    pub side_chart: RefCell<Option<Box<LiveMeasures>>>,
    /// Whether that chart needs another frame to catch up with the run.
    pub is_chart_behind: Cell<bool>,
    pub playground_section: Cache<(), PlaygroundSection>,
    /// The stories of the shown algorithm or program.
    pub story_list: Cache<(), Vec<ListedStory>>,
    pub(crate) story: StoryCache,
    /// The simulated time that the clock spends between two key steps, keyed by the branch, its decisions, the count of jumps, and the later step.
    pub(crate) stretch: Cache<(usize, usize, u32, u32), u64>,
    /// The scenario after the one with this id.
    pub next_scenario: Cache<&'static str, Option<BuiltinScenario>>,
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
            pins: Pins::default(),
            typed_texts: Map::new(),
            earlier_values: Map::new(),
            drawer: None,
            speaks_aside: false,
            live: None,
            original_scenario: None,
            guide: Guidance::None,
            waiting: Waiting::default(),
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

    pub fn recording(&self) -> &Recording {
        &self.run.branches.get(self.run.branch).recording
    }

    pub fn names(&self) -> ProcessNames<'_> {
        self.recording().names()
    }

    /// The names of processes that a text sets in bold.
    pub fn bold_names(&self) -> Vec<String> {
        const MAX_BOLD_NAMES: u16 = 128;
        self.names().of_first(self.recording().plan().processes.min(MAX_BOLD_NAMES))
    }

    /// Card of the shown algorithm. That of a program is made of its text, so it is not the one in the catalogue.
    pub fn card(&self) -> &CardOf<'_> {
        self.recording().algorithm().card()
    }

    pub fn recording_mut(&mut self) -> &mut Recording {
        &mut self.run.branches.get_mut(self.run.branch).recording
    }

    /// The world at the playhead.
    pub fn world(&self) -> Rc<World> {
        self.recording().world_at(self.playback.event)
    }

    /// Clears the caches of the shown branch after it has changed.
    pub(super) fn clear_caches(&mut self) {
        self.caches = Caches::default();
    }
}

thread_local! {
    /// The built-in questions, parsed once and shared by all runs.
    static SHIPPED: Rc<Questions> = Rc::new(Questions::shipped());
}

pub(crate) fn shipped_questions() -> Rc<Questions> {
    SHIPPED.with(Rc::clone)
}
