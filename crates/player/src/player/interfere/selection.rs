//! Selection, and the fault that is prepared for it.

use crate::faults::Fault;
use crate::model::{ProcessId, Set};
use crate::player::Player;
use crate::player::interfere::fault_form::FaultForm;
use crate::player::lookup::messages_in_flight;
use crate::player::message::SelectionMessage;
use crate::scene::input::scene_input::Selection;
use crate::scene::words::sentence;

/// Selection and everything that is prepared for the next act.
#[derive(Clone, Debug, Default)]
pub struct SelectionState {
    pub selection: Selection,
    /// Byzantine processes that are chosen to collude.
    pub group: Set<ProcessId>,
    /// Name of the variable whose explanation is shown.
    pub term: Option<&'static str>,
    /// Selected line of the program, from 1. All events that ran it are highlighted.
    pub program_line: Option<u16>,
    /// Fault that the pointer or the keyboard is on.
    pub previewed_fault: Option<Fault>,
    /// Kind of request for which a value was typed, and that value.
    pub request_value: Option<(u8, u32)>,
    /// While a split is being chosen, the processes in the first box.
    pub split: Option<Set<ProcessId>>,
    /// Whether the run plays on once the card or the split closes.
    pub(crate) resumes: bool,
    /// Fault form that is being filled in.
    pub draft: FaultForm,
}

pub(crate) fn update_selection(player: &mut Player, message: SelectionMessage) {
    if matches!(message, SelectionMessage::Select(_) | SelectionMessage::Next(_)) {
        (player.selection.previewed_fault, player.selection.request_value) = (None, None);
        player.selection.split = None;
        player.typed_texts.clear();
        player.earlier_values.clear();
    }
    if matches!(message, SelectionMessage::Select(selection) if !matches!(selection, Selection::Event(_)))
        || matches!(message, SelectionMessage::Next(_))
    {
        // The card about two events closes like a menu, and gives way to one.
        player.causality.pinned = None;
    }
    match message {
        SelectionMessage::Preview(fault) => player.selection.previewed_fault = fault,
        SelectionMessage::RequestValue(offer, value) => {
            let earlier = player.selection.request_value.replace((offer, value));
            player.earlier_values.extend(earlier);
        }
        SelectionMessage::Select(selection) => player.selection.selection = selection,
        SelectionMessage::Next(by) => select_next(player, by),
        SelectionMessage::Term(name) => {
            player.selection.term = (player.selection.term != Some(name)).then_some(name);
        }
        SelectionMessage::OnLink(from, to) => select_on_link(player, from, to),
        SelectionMessage::ToggleGroup(process) => {
            if !player.selection.group.remove(&process) {
                player.selection.group.insert(process);
            }
            let group: Vec<ProcessId> = player.selection.group.iter().copied().collect();
            player.feedback.spoken = match group.is_empty() {
                true => "No process is selected.".to_owned(),
                false => format!("Selected: {}.", sentence::members(&group, player.names())),
            };
        }
    }
}

/// Cycles through the processes, or through the messages in flight when one of them is selected. The calm view has
/// no list of messages, so there it cycles through both.
fn select_next(player: &mut Player, by: i32) {
    let world = player.world();
    let in_flight = messages_in_flight(&world).rev().map(|message| Selection::Message(message.serial));
    let (in_flight, selected) = (in_flight.collect::<Vec<_>>(), player.selection.selection);
    let mut cycle: Vec<Selection> = ProcessId::all(world.plan().processes).map(Selection::Process).collect();
    if player.is_narrated() {
        cycle.extend(in_flight);
    } else if in_flight.contains(&selected) {
        cycle = in_flight;
    }
    let next = match cycle.iter().position(|other| *other == selected) {
        Some(index) => cycle.get((index as i32 + by).rem_euclid(cycle.len() as i32) as usize),
        None if by < 0 => cycle.last(),
        None => cycle.first(),
    };
    player.selection.selection = next.copied().unwrap_or_default();
}

/// Selects the next message in flight on this link, cycling in the order of arrival.
pub(crate) fn select_on_link(player: &mut Player, from: ProcessId, to: ProcessId) {
    let world = player.world();
    let on_link = messages_in_flight(&world).rev().filter(|message| (message.id.from, message.id.to) == (from, to));
    let mut serials = on_link.map(|message| message.serial);
    let first = serials.clone().next();
    let selected = player.selection.selection;
    let next = match serials.any(|serial| selected == Selection::Message(serial)) {
        true => serials.next().or(first),
        false => first,
    };
    if let Some(serial) = next {
        player.selection.selection = Selection::Message(serial);
    }
}
