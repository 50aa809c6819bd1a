//! Lens: the run as one process can know it.
//!
//! While a lens is on, `Session::visible` is the part of the run that the process knows (`trace/knowledge.rs`), and the
//! interface shows nothing else. Selections are translated back to the whole run, in which all acts happen.
//! `window.orrery` is for scripts and sees everything.

use crate::model::ProcessId;
use crate::scene::input::scene_input::Selection;
use crate::session::message::{Input, LensMessage, Panel};
use crate::session::run::stage::Stage;
use crate::session::run_page::picture::options::{OptionGroupView, OptionView};
use crate::session::shown::Shown;
use crate::sim::EventRow;

/// Lenses that can be chosen, one for each process.
pub fn lenses(shown: &Shown) -> OptionGroupView {
    let option = |process: Option<ProcessId>| OptionView {
        name: process.map_or("All".to_owned(), |process| shown.names().of(process).to_string()),
        chosen: shown.lens.process == process,
        message: Input::Lens(LensMessage::SeeAs(process)),
    };
    let all = ProcessId::all(shown.recording().plan().processes);
    OptionGroupView { name: "See as", options: [None].into_iter().chain(all.map(Some)).map(option).collect() }
}

/// The sentence about the whole picture: whose knowledge it is, and how far that reaches.
pub fn lens_sentence(shown: &Shown) -> Option<String> {
    let viewpoint = shown.lens.viewpoint()?;
    let process = viewpoint.process;
    if !viewpoint.has_heard() {
        return Some(format!("{} hasn't received any messages yet.", shown.names().of(process)));
    }
    Some(format!(
        "You're seeing only what {} can know, which is the causal past of its latest event. Everything else \
         is grayed out.",
        shown.names().of(process)
    ))
}

/// Last known state of each other process, and since when it is known.
pub fn last_heard(shown: &Shown) -> Vec<(ProcessId, String)> {
    let Some(viewpoint) = shown.lens.viewpoint() else { return Vec::new() };
    let others = ProcessId::all(shown.recording().plan().processes).filter(|other| *other != viewpoint.process);
    others
        .take(24)
        .map(|other| (other, crate::scene::words::knowledge::last_heard_sentence(viewpoint, other, shown.names())))
        .collect()
}

/// Time at the playhead: simulated time, or under a lens the clock of its process.
pub fn clock_text(shown: &Shown) -> String {
    match shown.lens.viewpoint() {
        Some(viewpoint) => shown.recording().clock(shown.playback.event, viewpoint.process).to_string(),
        None => shown.world().now().to_string(),
    }
}

/// Does this panel tell more than one process can know, or more than an open question allows?
pub fn is_hidden_by_lens(shown: &Shown, panel: Panel) -> bool {
    let explores_future = matches!(panel, Panel::Sweep | Panel::Check);
    shown.reveal_limit().is_some() && (explores_future || panel == Panel::Forks && shown.drawer.is_some())
        || shown.lens.viewpoint().is_some()
            && (explores_future || matches!(panel, Panel::Why | Panel::States | Panel::History | Panel::Forks))
}

/// Turns the lens on for the selected process, or turns it off.
pub(in crate::session) fn toggle_lens(stage: &mut Stage<'_>) {
    let process_at = |event: u32| stage.recording().row(event).and_then(EventRow::at_process);
    let chosen = match stage.selection.selection {
        _ if stage.lens.process.is_some() => None,
        Selection::Process(process) => Some(process),
        Selection::Event(event) => process_at(event),
        _ => process_at(stage.playback.event),
    };
    set_lens(stage, chosen.or((stage.lens.process.is_none()).then_some(ProcessId(0))));
}

pub(in crate::session) fn set_lens(stage: &mut Stage<'_>, process: Option<ProcessId>) {
    let exists = |process: &ProcessId| process.0 < stage.recording().plan().processes;
    stage.lens.process = process.filter(exists).filter(|_| stage.recording().first() == 0);
    stage.diagram.scroll = None;
    stage.playback.jumps += 1;
    let text = match stage.lens.process {
        Some(process) => {
            format!(
                "You're seeing only what {} can know so far. Your actions still affect the whole run.",
                stage.names().of(process)
            )
        }
        None => "You're seeing the whole run again.".to_owned(),
    };
    stage.notify(text);
}

pub(in crate::session) fn update_lens(stage: &mut Stage<'_>, message: LensMessage) {
    match message {
        LensMessage::Toggle => toggle_lens(stage),
        LensMessage::SeeAs(process) => set_lens(stage, process),
    }
}
