//! The ways into a playground: from its start, from the middle of another run, and once more from the start.

use std::rc::Rc;

use orrery_core::internal::playground_plan;

use crate::catalog;
use crate::faults::When;
use crate::session::run::stage::Stage;
use crate::session::shown::Shown;
use crate::session::state::live::Live;
use crate::sim::{Plan, ScriptEntry};
use crate::trace::{BranchTree, Recording};

const TITLE: &str = "Playground";
const NO_ALGORITHM: &str = "A recorded run has no algorithm to simulate, so you can't open it in the playground.";

/// Opens the playground of the algorithm with this id, or of the one that is shown.
pub(super) fn open(stage: &mut Stage<'_>, id: Option<&str>) {
    let (entry, shown_plan) = (stage.run.entry, stage.recording().plan().clone());
    let (entry, plan) = match id.map(|id| (id, catalog::find(id))) {
        Some((_, Some(entry))) => (entry, Plan::new(entry.card)),
        Some((id, None)) => return stage.refuse(format!("Unknown algorithm “{id}”.")),
        None if shown_plan.recorded.is_some() => return stage.refuse(NO_ALGORITHM.to_owned()),
        None => (entry, Plan { program: shown_plan.program.clone(), ..Plan::new(stage.card()) }),
    };
    let plan = playground_plan(&*entry.algorithm(&plan), plan);
    enter(stage, Shown::with_plan(entry, plan, 1, 0));
}

/// Keeps the shown run up to the current step, and drops the rest of its script.
pub(super) fn continue_run(stage: &mut Stage<'_>) {
    let (recording, event) = (stage.recording(), stage.playback.event);
    if recording.plan().recorded.is_some() {
        return stage.refuse(NO_ALGORITHM.to_owned());
    }
    if stage.reveal_limit().is_some() {
        return stage.refuse("Answer the question first, and then you can continue in the playground.".to_owned());
    }
    let world = stage.world();
    let is_past = |entry: &&ScriptEntry| match entry.when {
        When::At(at) => at <= world.now(),
        When::After(events) => events < event,
        When::Once(_) => true,
    };
    let script = recording.plan().script.iter().filter(is_past).cloned().collect();
    let plan = Rc::new(Plan { script, ..(**recording.plan()).clone() });
    let decisions = recording.decisions().iter().filter(|decision| decision.after < event).cloned().collect();
    let mut past = Recording::new(recording.algorithm().clone(), plan, decisions);
    past.record_to(event + 1);
    if past.head().digest() != world.digest() {
        // The run so far depends on an entry that was due later, so the whole script has to stay.
        past = recording.truncated_with(event, []);
    }
    let mut next = Shown::from_branches(stage.run.entry, BranchTree::new(past), 0, event);
    next.pins = stage.pins.clone();
    enter(stage, next);
}

/// Goes back to the start with the same settings. It can be undone.
pub(super) fn start_again(stage: &mut Stage<'_>) {
    let (entry, recording) = (stage.run.entry, stage.recording());
    let settings = (**recording.plan()).clone();
    let script = playground_plan(&**recording.algorithm(), settings.clone()).script;
    let mut next = Shown::with_plan(entry, Plan { script, ..settings }, 1, 0);
    (next.run.title, next.pins) = (stage.run.title.clone(), stage.pins.clone());
    stage.replace_run_with_undo(next);
    stage.playback.playing = true;
}

fn enter(stage: &mut Stage<'_>, mut next: Shown) {
    (next.run.title, next.live) = (TITLE.to_owned(), Some(Live::default()));
    stage.open_run(next);
    stage.show_run_alone();
    stage.view.hides_future = false;
    stage.playback.playing = true;
}
