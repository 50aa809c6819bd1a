//! Selection, and the fault that is prepared for it.

use crate::faults::Fault;
use crate::model::{ProcessId, Set};
use crate::scene::input::scene_input::Selection;
use crate::scene::words::sentence;
use crate::session::interfere::fault_form::FaultForm;
use crate::session::interfere::split::Split;
use crate::session::lookup::messages_in_flight;
use crate::session::session::Session;

/// Messages that select things in the pictures.
#[derive(Clone, Debug, PartialEq)]
pub enum SelectionMessage {
    Select(Selection),
    /// Selects the next (or previous) process or message in flight.
    Next(i32),
    /// Selects the next message in flight from one process to another.
    OnLink(ProcessId, ProcessId),
    /// Shows or hides the explanation of the variable with this name.
    Term(&'static str),
    /// Puts a process into the group that is to be split off, or takes it out.
    ToggleGroup(ProcessId),
    /// Shows what this fault would hit. `None` ends the preview.
    Preview(Option<Fault>),
    /// Sets the argument of a request at the selected process: index of the request's kind, and the value.
    RequestValue(u8, u32),
}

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

impl Session {
    pub(in crate::session) fn update_selection(&mut self, message: SelectionMessage) {
        if matches!(message, SelectionMessage::Select(_) | SelectionMessage::Next(_)) {
            (self.selection.previewed_fault, self.selection.request_value) = (None, None);
        }
        match message {
            SelectionMessage::Preview(fault) => self.selection.previewed_fault = fault,
            SelectionMessage::RequestValue(offer, value) => self.selection.request_value = Some((offer, value)),
            SelectionMessage::Select(selection) => self.selection.selection = selection,
            SelectionMessage::Next(by) => self.select_next(by),
            SelectionMessage::Term(name) => {
                self.selection.term = Some(name).filter(|_| self.selection.term != Some(name));
            }
            SelectionMessage::OnLink(from, to) => self.select_on_link(from, to),
            SelectionMessage::ToggleGroup(process) => {
                if !self.selection.group.remove(&process) {
                    self.selection.group.insert(process);
                }
                let group: Vec<ProcessId> = self.selection.group.iter().copied().collect();
                self.feedback.spoken = match group.is_empty() {
                    true => "No process is chosen.".to_owned(),
                    false => format!("Chosen: {}.", sentence::names(&group)),
                };
            }
        }
    }

    /// Cycles through the processes, or through the messages in flight when one of them is selected. The calm view has
    /// no list of messages, so there it cycles through both.
    fn select_next(&mut self, by: i32) {
        let world = self.world();
        let in_flight = messages_in_flight(&world).rev().map(|message| Selection::Message(message.serial));
        let (in_flight, selected) = (in_flight.collect::<Vec<_>>(), self.selection.selection);
        let mut cycle: Vec<Selection> = ProcessId::all(world.plan().processes).map(Selection::Process).collect();
        if self.is_watched() {
            cycle.extend(in_flight);
        } else if in_flight.contains(&selected) {
            cycle = in_flight;
        }
        let next = match cycle.iter().position(|other| *other == selected) {
            Some(index) => cycle.get((index as i32 + by).rem_euclid(cycle.len() as i32) as usize),
            None if by < 0 => cycle.last(),
            None => cycle.first(),
        };
        self.selection.selection = next.copied().unwrap_or_default();
    }
}
