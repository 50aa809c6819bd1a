//! The run that is shown: its algorithm, its plan, its branches.

use std::rc::Rc;

use crate::catalog::CatalogEntry;
use crate::document::{DocumentReplay, Exercise, Warning};
use crate::links::Network;
use crate::player::message::{RunMessage, SetupMessage};
use crate::player::run::moves::{Replay, Translate};
use crate::player::shown::{RECORDED_AHEAD, Shown};
use crate::player::state::live::Live;
use crate::player::what_if::redirect::with_redirections;
use crate::player::what_if::story::is_open_to_what_ifs;
use crate::player::{Player, PlayerInput};
use crate::scene::input::scene_input::Selection;
use crate::sim::{BuiltinScenario, CURRENT_RULES, Plan};
use crate::trace::{BranchTree, Recording};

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

impl Player {
    pub(crate) fn configure(&mut self, setting: SetupMessage) {
        let mut plan = (**self.recording().plan()).clone();
        match setting {
            SetupMessage::Processes(processes) => {
                plan.processes = processes;
                plan.links.retain(|rule| rule.from.max(rule.to).0 < processes);
                plan.clocks.retain(|clock| clock.process.0 < processes);
            }
            SetupMessage::Alike => plan.links.clear(),
            SetupMessage::PerfectClocks => plan.clocks.clear(),
            SetupMessage::AllowOvertaking => crate::sim::assumptions::set_fifo(&mut plan, false),
            SetupMessage::Seed(seed) => plan.seed = seed,
            SetupMessage::Network(id) => match Network::preset(&id) {
                Some(network) => plan.network = network,
                None => return self.refuse(format!("Unknown network “{id}”.")),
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

    /// Starts the run again from another plan and replays the user's moves, unless the plan contradicts itself or the
    /// algorithm.
    pub fn restart_with_plan(&mut self, plan: Plan) {
        if let Err(error) = self.run.entry.validate(&plan) {
            return self.refuse(format!("{}.", error.to_text(self.names())));
        }
        let is_still_valid = |selection: &Selection| match *selection {
            Selection::Process(process) => process.0 < plan.processes,
            Selection::Link(from, to) => from.max(to).0 < plan.processes,
            _ => false,
        };
        let selection = Some(self.selection.selection).filter(is_still_valid).unwrap_or(Selection::Nothing);
        let lens = self.lens.process.filter(|process| process.0 < plan.processes);
        let (panel, title, shipped, zoom) =
            (self.view.panel, self.run.title.clone(), self.run.shipped.clone(), self.diagram.zoom);
        let (mut next, replay) = self.replay_moves(plan, &|action| Some(action.clone()));
        let has_past = self.playback.event > 0 || !self.recording().decisions().is_empty();
        let notice = has_past.then(|| replay.notice());
        next.view.looks =
            self.view.looks.for_changed_plan(self.recording().plan().processes, next.recording().plan().processes);
        (next.view.panel, next.diagram.zoom) = (panel, zoom);
        (next.run.title, next.run.shipped) = (title, shipped);
        next.questions.exercise = self.questions.exercise.clone();
        (next.selection.selection, next.lens.process) = (selection, lens);
        next.causality.explained = self.causality.explained;
        next.pins = self.pins.for_processes(next.recording().plan().processes);
        self.replace_run_with_undo(next);
        if let Some(notice) = notice {
            self.notify(notice);
        }
    }

    pub(crate) fn use_current_rules(&mut self) {
        if self.missing_corrections().is_empty() {
            return self.notify("This run already uses the algorithm's current rules.".to_owned());
        }
        let mut plan = (**self.recording().plan()).clone();
        plan.set_rules_version(CURRENT_RULES);
        self.restart_with_plan(plan);
    }
}

impl Shown {
    /// The shown fork under another valid plan, with each of the user's moves at its simulated time.
    pub fn replay_moves(&self, plan: Plan, translate: Translate<'_>) -> (Shown, Replay) {
        let start = Recording::new(self.run.entry.algorithm(&plan), Rc::new(plan), Vec::new());
        let now = self.world().now().after(self.waited());
        let replay = Replay::of(self.recording(), self.playback.event, now, start, translate);
        let replayed = replay.recording.clone();
        let replayed = if is_open_to_what_ifs(self) { with_redirections(replayed) } else { replayed };
        let branches = self.branches_around(replayed);
        let branch = branches.list().len() - 1;
        let mut next = Shown::from_branches(self.run.entry, branches, branch, replay.playhead);
        next.playback.waited = replay.waited;
        next.live = self.live.as_ref().map(|live| Live {
            position: Some((branch, replay.playhead)),
            experiment: live.experiment.as_ref().map(|experiment| experiment.carried_over_to(next.recording().plan())),
            ..Live::default()
        });
        (next, replay)
    }

    /// Records the replayed run about as far as the shown one. If that is a fork, the new one is too, so that it can
    /// still be compared with the run that has no moves.
    fn branches_around(&self, mut replayed: Recording) -> BranchTree {
        let length = |branch: usize| self.run.branches.get(branch).recording.len().clamp(RECORDED_AHEAD, 2_000);
        replayed.record_to(length(self.run.branch));
        let shown = self.run.branches.get(self.run.branch);
        let Some(first_move) = replayed.decisions().first().filter(|_| shown.parent.is_some()).map(|first| first.after)
        else {
            return BranchTree::new(replayed);
        };
        let mut original = replayed.truncated_with(first_move, []);
        original.record_to(length(0).max(first_move + RECORDED_AHEAD));
        let mut branches = BranchTree::new(original);
        branches.add(shown.name.clone(), (0, first_move), shown.starred, replayed);
        branches
    }

    /// Whether this variant is on, so that its rule is off.
    pub fn has_variant(&self, id: &str) -> bool {
        self.recording().plan().variants.contains(id)
    }

    /// Reason why this variant changes nothing in this run.
    pub fn idle_variant(&self, id: &str) -> Option<&'static str> {
        self.recording().algorithm().idle_variant(id, self.recording().plan())
    }

    /// Corrections of the algorithm that this run does not have, because it keeps the rules that it was made with.
    pub fn missing_corrections(&self) -> Vec<&'static str> {
        self.recording().algorithm().corrections(self.recording().plan().rules_version())
    }

    pub fn parameter(&self, name: &str) -> i64 {
        let given = self.recording().plan().parameters.get(name).copied();
        let default = self.card().parameters.iter().find(|parameter| parameter.name == name);
        given.or(default.map(|parameter| parameter.default)).unwrap_or(0)
    }

    /// The message that toggles a variant.
    pub fn toggle_variant_message(&self, id: &str) -> PlayerInput {
        PlayerInput::Run(RunMessage::Configure(SetupMessage::Variant(id.to_owned(), !self.has_variant(id))))
    }

    /// The names of the layers from the top down: the algorithm's own, then those of the algorithms that it uses.
    pub fn layers(&self) -> Vec<&str> {
        self.recording().algorithm().layers()
    }
}

/// A document whose run is being replayed.
pub struct Opening {
    pub(crate) replay: DocumentReplay,
    pub(crate) warnings: Vec<Warning>,
    pub(crate) exercise: Exercise,
}

impl Opening {
    /// Number of recorded events, and the most that there will be.
    pub fn progress(&self) -> (u64, u64) {
        self.replay.progress()
    }
}
