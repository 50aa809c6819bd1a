//! Positions of processes in the arena: layouts, and processes that the person moved.

use crate::model::ProcessId;
use crate::scene::input::arrangement::{ArenaLayout, ArenaOffset};
use crate::scene::input::scene_input::Selection;
use crate::session::lookup::messages_in_flight;
use crate::session::message::SessionMessage;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::view::options::{OptionGroupView, OptionView, option_view};

/// Messages that place processes in the arena.
#[derive(Clone, Debug, PartialEq)]
pub enum ArenaMessage {
    /// Lays the arena out anew.
    SetLayout(ArenaLayout),
    NextLayout,
    /// Sets a process's offset from its position in the layout, in thousandths of the arena's width and height.
    MoveTo(ProcessId, ArenaOffset),
    /// Adds to a process's offset.
    MoveBy(ProcessId, ArenaOffset),
    /// Toggles the mode in which arrow keys and clicks into the arena move the selected process.
    ToggleMoving,
    /// Puts every process back to where its layout puts it.
    PutBack,
}

/// Distance that one press of an arrow key moves a process, in thousandths of the arena.
const NUDGE_PER_MILLE: i16 = 20;
/// Farthest distance that a process can be moved: across the whole arena, in thousandths.
const MAX_OFFSET: i16 = 1_000;

impl Shown {
    pub(in crate::session) fn layout_option(&self, layout: ArenaLayout) -> OptionView {
        option_view(
            layout.name(),
            self.view.looks.arrangement.layout == layout,
            SessionMessage::Arena(ArenaMessage::SetLayout(layout)),
        )
    }

    /// View options for moving processes; `None` if no process is selected or was moved.
    pub(in crate::session) fn move_options(&self) -> Option<OptionGroupView> {
        let Selection::Process(process) = self.selection.selection else {
            let has_moved = !self.view.looks.arrangement.moved.is_empty();
            let put_back = option_view("put back", false, SessionMessage::Arena(ArenaMessage::PutBack));
            return has_moved.then(|| OptionGroupView { name: "Moved processes", options: vec![put_back] });
        };
        let moving = self.view.looks.moving;
        let mut options = vec![option_view("fixed", !moving, SessionMessage::Arena(ArenaMessage::ToggleMoving))];
        options.push(option_view(
            &format!("arrows and clicks move {process}"),
            moving,
            SessionMessage::Arena(ArenaMessage::ToggleMoving),
        ));
        Some(OptionGroupView { name: "Moving", options })
    }

    /// Text alternative of the arena, for screen readers.
    pub fn arena_label(&self) -> String {
        let (process_count, layout_text) =
            (self.recording().plan().processes, self.view.looks.arrangement.layout.words());
        format!("Network: {process_count} processes, {layout_text}. The list of processes tells the same in words.")
    }

    /// Message that a key sends here: while a process is moved, arrows move it.
    pub fn key(&self, key: &str, shift: bool) -> Option<SessionMessage> {
        let move_by = |right, down| match self.selection.selection {
            Selection::Process(process) => Some(SessionMessage::Arena(ArenaMessage::MoveBy(
                process,
                (right * NUDGE_PER_MILLE, down * NUDGE_PER_MILLE),
            ))),
            _ => None,
        };
        let nudge = match key {
            _ if !self.view.looks.moving => None,
            "ArrowLeft" => move_by(-1, 0),
            "ArrowRight" => move_by(1, 0),
            "ArrowUp" => move_by(0, -1),
            "ArrowDown" => move_by(0, 1),
            "Enter" => Some(SessionMessage::Arena(ArenaMessage::ToggleMoving)),
            _ => None,
        };
        nudge.or_else(|| self.view.keymap.message(key, shift))
    }
}

impl Session {
    pub(in crate::session) fn set_layout(&mut self, layout: ArenaLayout) {
        let arrangement = &mut self.view.looks.arrangement;
        if layout == ArenaLayout::Free && arrangement.layout != ArenaLayout::Free {
            arrangement.base = arrangement.layout;
        }
        arrangement.layout = layout;
        let text = match layout {
            ArenaLayout::Free => {
                "Network layout: free. Drag a process, or select one and press Shift M to move it by arrows or clicks."
            }
            _ => layout.command(),
        };
        self.notify(format!("{}.", text.trim_end_matches('.')));
    }

    pub(in crate::session) fn move_process_to(&mut self, process: ProcessId, (right, down): ArenaOffset) {
        if process.0 >= self.recording().plan().processes {
            return;
        }
        if self.view.looks.arrangement.layout != ArenaLayout::Free {
            // Offsets from another layout make no sense in this one.
            self.view.looks.arrangement.moved.clear();
            self.set_layout(ArenaLayout::Free);
            self.feedback.notice = None;
        }
        let clamp = |by: i16| by.clamp(-MAX_OFFSET, MAX_OFFSET);
        self.view.looks.arrangement.moved.insert(process, (clamp(right), clamp(down)));
    }

    pub(in crate::session) fn move_process_by(&mut self, process: ProcessId, by: ArenaOffset) {
        let arrangement = &self.view.looks.arrangement;
        let is_free_layout = arrangement.layout == ArenaLayout::Free;
        let (right, down) = arrangement.moved.get(&process).copied().filter(|_| is_free_layout).unwrap_or_default();
        self.move_process_to(process, (right.saturating_add(by.0), down.saturating_add(by.1)));
    }

    pub(in crate::session) fn toggle_move_mode(&mut self) {
        let Selection::Process(process) = self.selection.selection else {
            self.view.looks.moving = false;
            return self.refuse("Select a process first; then it can be moved.".to_owned());
        };
        self.view.looks.moving = !self.view.looks.moving;
        let text = match self.view.looks.moving {
            true => format!("Arrow keys, or a click into the network, move {process}. Enter or Escape ends that."),
            false => format!("{process} stays where it is."),
        };
        self.notify(text);
    }

    /// Selects the next message in flight on this link, cycling in the order of arrival.
    pub(in crate::session) fn select_on_link(&mut self, from: ProcessId, to: ProcessId) {
        let world = self.world();
        let on_link = messages_in_flight(&world).rev().filter(|message| (message.id.from, message.id.to) == (from, to));
        let mut serials = on_link.map(|message| message.serial);
        let first = serials.clone().next();
        let selected = self.selection.selection;
        let next = match serials.any(|serial| selected == Selection::Message(serial)) {
            true => serials.next().or(first),
            false => first,
        };
        if let Some(serial) = next {
            self.selection.selection = Selection::Message(serial);
        }
    }
}

impl Session {
    pub(in crate::session) fn update_arena(&mut self, message: ArenaMessage) {
        match message {
            ArenaMessage::SetLayout(layout) => self.set_layout(layout),
            ArenaMessage::NextLayout => self.set_layout(self.view.looks.arrangement.layout.next()),
            ArenaMessage::MoveTo(process, shift) => self.move_process_to(process, shift),
            ArenaMessage::MoveBy(process, shift) => self.move_process_by(process, shift),
            ArenaMessage::ToggleMoving => self.toggle_move_mode(),
            ArenaMessage::PutBack => {
                let moved = std::mem::take(&mut self.view.looks.arrangement.moved);
                if moved.is_empty() {
                    self.notify("Every process is in its place.".to_owned());
                }
            }
        }
    }
}
