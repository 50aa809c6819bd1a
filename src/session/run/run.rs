//! The run that is shown: its algorithm, its plan, its branches.

use crate::catalog::CatalogEntry;
use crate::links::Network;
use crate::scene::input::scene_input::Selection;
use crate::session::run::opening::{OpenMessage, Opening};
use crate::session::session::{RECORDED_AHEAD, Session};
use crate::session::shown::Shown;
use crate::sim::BuiltinScenario;
use crate::sim::{CURRENT_RULES, Plan};
use crate::trace::BranchTree;

/// Messages that open runs and change their plan.
#[derive(Clone, Debug, PartialEq)]
pub enum RunMessage {
    /// Opens an algorithm: one of its shipped scenarios, or a free run when there is none with this id.
    Load { algorithm: String, scenario: Option<String> },
    /// Opens a link's fragment, a whole link or the text of a file.
    Open(String),
    /// Messages to a document that is opened in slices, because it takes long.
    Opening(OpenMessage),
    /// Starts the run again with one thing changed.
    Configure(SetupMessage),
    /// Restarts, under the current rules, a run that was made before its algorithm was corrected.
    CurrentRules,
}

/// Change of the run's plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SetupMessage {
    Processes(u16),
    Seed(u64),
    /// A preset's id.
    Network(String),
    Parameter(String, i64),
    /// A rule of the algorithm, switched off (`true`) or on again.
    Variant(String, bool),
    /// Removes the overrides of single links.
    Alike,
    /// Removes all clock offsets and drifts.
    PerfectClocks,
}

/// The run that is shown.
pub struct Run {
    pub entry: &'static CatalogEntry,
    /// The shipped scenario that this run came from, if it came from one.
    pub shipped: Option<BuiltinScenario>,
    pub title: String,
    pub branches: BranchTree,
    /// Index of the branch that is shown.
    pub branch: usize,
    /// Whether this run is only a placeholder until the run of a link is loaded.
    pub is_placeholder: bool,
    /// Serial number of this run: how many runs were opened before it.
    pub opened: u32,
    /// Document that replaces this run as soon as its own run has been replayed.
    pub opening: Option<Opening>,
    /// Fragment of the run that was shown before this one.
    pub left: String,
}

impl Run {
    /// Shows the branch with this index, or the last one if there is none.
    pub fn new(entry: &'static CatalogEntry, branches: BranchTree, branch: usize) -> Run {
        Run {
            entry,
            shipped: None,
            title: "Free run".to_owned(),
            branch: branch.min(branches.list().len() - 1),
            branches,
            is_placeholder: false,
            opened: 0,
            opening: None,
            left: String::new(),
        }
    }
}

impl Session {
    pub(in crate::session) fn update_run(&mut self, message: RunMessage) {
        match message {
            RunMessage::Load { algorithm, scenario } => self.load_scenario(&algorithm, scenario.as_deref()),
            RunMessage::Configure(setting) => self.configure(setting),
            RunMessage::CurrentRules if self.missing_corrections().is_empty() => {
                self.notify("This run follows the current rules of its algorithm.".to_owned());
            }
            RunMessage::CurrentRules => {
                let mut plan = (**self.recording().plan()).clone();
                plan.set_rules_version(CURRENT_RULES);
                self.restart_with_plan(plan);
            }
            RunMessage::Open(text) => self.open_text(&text),
            RunMessage::Opening(message) => self.update_opening(message),
        }
    }

    fn configure(&mut self, setting: SetupMessage) {
        let mut plan = (**self.recording().plan()).clone();
        match setting {
            SetupMessage::Processes(processes) => {
                plan.processes = processes;
                plan.links.retain(|rule| rule.from.max(rule.to).0 < processes);
                plan.clocks.retain(|clock| clock.process.0 < processes);
            }
            SetupMessage::Alike => plan.links.clear(),
            SetupMessage::PerfectClocks => plan.clocks.clear(),
            SetupMessage::Seed(seed) => plan.seed = seed,
            SetupMessage::Network(id) => match Network::preset(&id) {
                Some(network) => plan.network = network,
                None => return self.refuse(format!("There is no network “{id}”.")),
            },
            SetupMessage::Parameter(name, value) => {
                plan.parameters.insert(name, value);
            }
            SetupMessage::Variant(id, true) => {
                plan.variants.insert(id);
            }
            SetupMessage::Variant(id, false) => {
                plan.variants.remove(&id);
            }
        }
        self.restart_with_plan(plan);
    }

    /// Starts the run again from another plan, unless it contradicts itself or the algorithm.
    pub(in crate::session) fn restart_with_plan(&mut self, plan: Plan) {
        if let Err(error) = self.run.entry.validate(&plan) {
            return self.refuse(format!("{error}."));
        }
        let is_still_valid = |selection: &Selection| match *selection {
            Selection::Process(process) => process.0 < plan.processes,
            Selection::Link(from, to) => from.max(to).0 < plan.processes,
            _ => false,
        };
        let selection = Some(self.selection.selection).filter(is_still_valid).unwrap_or(Selection::Nothing);
        let (event_count, event) = (self.run.branches.get(0).recording.len(), self.playback.event);
        let lens = self.lens.process.filter(|process| process.0 < plan.processes);
        let (panel, title, shipped, zoom) =
            (self.view.panel, self.run.title.clone(), self.run.shipped.clone(), self.diagram.zoom);
        let mut next = Shown::with_plan(self.run.entry, plan, event_count.clamp(RECORDED_AHEAD, 2_000), event);
        next.view.looks =
            self.view.looks.for_changed_plan(self.recording().plan().processes, next.recording().plan().processes);
        (next.view.panel, next.diagram.zoom) = (panel, zoom);
        (next.run.title, next.run.shipped) = (title, shipped);
        next.questions.exercise = self.questions.exercise.clone();
        (next.selection.selection, next.lens.process) = (selection, lens);
        next.causality.explained = self.causality.explained;
        self.replace_run_with_undo(next);
    }
}
