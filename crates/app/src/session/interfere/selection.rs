//! Selection, and the fault that is prepared for it.

use crate::faults::Fault;
use crate::model::{ProcessId, Set};
use crate::scene::input::scene_input::Selection;
use crate::scene::words::sentence;
use crate::session::interfere::fault_form::FaultForm;
use crate::session::interfere::split::Split;
use crate::session::lookup::messages_in_flight;
use crate::session::message::SelectionMessage;
use crate::session::run::stage::Stage;

/// Selection and everything that is prepared for the next act.
#[derive(Clone, Debug, Default)]
pub struct SelectionState {
    pub selection: Selection,
    /// Processes chosen to be split off, or to act together.
    pub group: Set<ProcessId>,
    /// Name of the variable whose explanation is shown.
    pub term: Option<&'static str>,
    /// Selected line of the program, from 1. All events that ran it are highlighted.
    pub program_line: Option<u16>,
    /// Fault that the pointer or the keyboard is on.
    pub previewed_fault: Option<Fault>,
    /// Kind of request for which a value was typed, and that value.
    pub request_value: Option<(u8, u32)>,
    /// Network split that is being prepared.
    pub split: Split,
    /// Fault form that is being filled in.
    pub draft: FaultForm,
}

pub(in crate::session) fn update_selection(stage: &mut Stage<'_>, message: SelectionMessage) {
    if matches!(message, SelectionMessage::Select(_) | SelectionMessage::Next(_)) {
        (stage.selection.previewed_fault, stage.selection.request_value) = (None, None);
        stage.typed_texts.clear();
        stage.earlier_values.clear();
    }
    match message {
        SelectionMessage::Preview(fault) => stage.selection.previewed_fault = fault,
        SelectionMessage::RequestValue(offer, value) => {
            let earlier = stage.selection.request_value.replace((offer, value));
            stage.earlier_values.extend(earlier);
        }
        SelectionMessage::Select(selection) => stage.selection.selection = selection,
        SelectionMessage::Next(by) => select_next(stage, by),
        SelectionMessage::Term(name) => {
            stage.selection.term = Some(name).filter(|_| stage.selection.term != Some(name));
        }
        SelectionMessage::OnLink(from, to) => select_on_link(stage, from, to),
        SelectionMessage::ToggleGroup(process) => {
            if !stage.selection.group.remove(&process) {
                stage.selection.group.insert(process);
            }
            let group: Vec<ProcessId> = stage.selection.group.iter().copied().collect();
            stage.feedback.spoken = match group.is_empty() {
                true => "No process is selected.".to_owned(),
                false => format!("Selected: {}.", sentence::members(&group, stage.names())),
            };
        }
    }
}

/// Cycles through the processes, or through the messages in flight when one of them is selected. The calm view has
/// no list of messages, so there it cycles through both.
fn select_next(stage: &mut Stage<'_>, by: i32) {
    let world = stage.world();
    let in_flight = messages_in_flight(&world).rev().map(|message| Selection::Message(message.serial));
    let (in_flight, selected) = (in_flight.collect::<Vec<_>>(), stage.selection.selection);
    let mut cycle: Vec<Selection> = ProcessId::all(world.plan().processes).map(Selection::Process).collect();
    if stage.is_narrated() {
        cycle.extend(in_flight);
    } else if in_flight.contains(&selected) {
        cycle = in_flight;
    }
    let next = match cycle.iter().position(|other| *other == selected) {
        Some(index) => cycle.get((index as i32 + by).rem_euclid(cycle.len() as i32) as usize),
        None if by < 0 => cycle.last(),
        None => cycle.first(),
    };
    stage.selection.selection = next.copied().unwrap_or_default();
}

/// Selects the next message in flight on this link, cycling in the order of arrival.
pub(in crate::session) fn select_on_link(stage: &mut Stage<'_>, from: ProcessId, to: ProcessId) {
    let world = stage.world();
    let on_link = messages_in_flight(&world).rev().filter(|message| (message.id.from, message.id.to) == (from, to));
    let mut serials = on_link.map(|message| message.serial);
    let first = serials.clone().next();
    let selected = stage.selection.selection;
    let next = match serials.any(|serial| selected == Selection::Message(serial)) {
        true => serials.next().or(first),
        false => first,
    };
    if let Some(serial) = next {
        stage.selection.selection = Selection::Message(serial);
    }
}
