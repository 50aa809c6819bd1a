//! What keys, typed characters, and the search's commands do in the editor.

use web_sys::{InputEvent, KeyboardEvent};
use yew::prelude::*;

use super::{EditAction, Editor, Message};
use crate::session::EditorCommand;
use crate::session::write::editing::{blocks, typing};
use crate::session::write::vocabulary::Language;

/// The code of a key that an input method has taken. Safari gives it to the `Enter` that ends a composition.
const INPUT_METHOD_KEY_CODE: u32 = 229;

/// Whether a key belongs to an input method, so that the editor must leave it alone.
pub fn is_composing(event: &KeyboardEvent) -> bool {
    event.is_composing() || event.key_code() == INPUT_METHOD_KEY_CODE
}

/// Whether `Ctrl` or `Cmd` is down. Windows reports `AltGr`, which types brackets on many keyboards, as `Ctrl Alt`.
pub fn has_command_key(event: &KeyboardEvent) -> bool {
    (event.ctrl_key() || event.meta_key()) && !event.alt_key() && !event.get_modifier_state("AltGraph")
}

fn command_for(event: &KeyboardEvent) -> Option<EditorCommand> {
    let is_command = has_command_key(event);
    let is_alt_alone = event.alt_key() && !event.ctrl_key() && !event.meta_key() && !event.shift_key();
    Some(match event.key().as_str() {
        "f" | "F" if is_command && !event.shift_key() => EditorCommand::Find,
        "i" | "I" if is_command && !event.shift_key() => EditorCommand::Explain,
        "F1" => EditorCommand::Explain,
        " " if is_command => EditorCommand::Complete,
        "/" if is_command => EditorCommand::ToggleComment,
        "]" if is_command => EditorCommand::Indent,
        "[" if is_command => EditorCommand::Unindent,
        "ArrowUp" if is_alt_alone => EditorCommand::MoveUp,
        "ArrowDown" if is_alt_alone => EditorCommand::MoveDown,
        _ => return None,
    })
}

impl Editor {
    /// Returns whether the key was the editor's.
    pub(super) fn handle_key(&mut self, ctx: &Context<Self>, event: &KeyboardEvent) -> bool {
        if is_composing(event) {
            return false;
        }
        self.read_selection();
        if let Some(command) = command_for(event) {
            self.run(ctx, command);
            return true;
        }
        if self.handle_popup_key(ctx, event) || self.handle_find_key(event) {
            return true;
        }

        let is_command = has_command_key(event);
        let is_plain = !event.ctrl_key() && !event.meta_key() && !event.alt_key();
        let is_home = is_plain && event.key() == "Home" || is_command && event.meta_key() && event.key() == "ArrowLeft";
        match event.key().as_str() {
            "Escape" => {
                // This can't fail for an element that is on the page.
                let _ = self.field.area().map(|area| area.blur());
                ctx.props().on_action.emit(EditAction::Leave);
            }
            _ if is_home => self.apply(ctx, Some(blocks::home(&self.buffer, self.selection, event.shift_key()))),
            // Indentation means nothing in a drawing, so `Tab` moves the focus there.
            _ if ctx.props().is_read_only || self.buffer.language == Language::Drawing => return false,
            "Enter" if is_command => {
                let line = self.buffer.locate(self.selection.range().start).0 + 1;
                ctx.props().on_action.emit(EditAction::SelectLine(u16::try_from(line).unwrap_or(u16::MAX)));
            }
            "." if is_command => ctx.link().send_message(Message::Correct),
            "Tab" if is_plain && event.shift_key() => self.run(ctx, EditorCommand::Unindent),
            "Tab" if is_plain => self.apply(ctx, blocks::tab(&self.buffer, self.selection)),
            _ => return false,
        }
        true
    }

    /// Returns whether the editor has made its own edit in place of this input. Phones don't say which key was pressed,
    /// but they do announce what it will type.
    pub(super) fn handle_input(&mut self, ctx: &Context<Self>, event: &InputEvent) -> bool {
        if event.is_composing() || !event.cancelable() || ctx.props().is_read_only {
            return false;
        }
        self.read_selection();
        let edit = match event.input_type().as_str() {
            "insertText" => typing::type_text(&self.buffer, self.selection, &event.data().unwrap_or_default()),
            "insertLineBreak" | "insertParagraph" => Some(typing::break_line(&self.buffer, self.selection)),
            "deleteContentBackward" => typing::backspace(&self.buffer, self.selection),
            _ => None,
        };
        let is_handled = edit.is_some();
        if is_handled {
            event.prevent_default();
            self.apply(ctx, edit);
        }
        is_handled
    }

    pub(super) fn run(&mut self, ctx: &Context<Self>, command: EditorCommand) {
        self.field.focus();
        self.read_selection();
        let change = match command {
            EditorCommand::Find => return self.open_find(),
            EditorCommand::Explain => return self.explain_at_caret(),
            EditorCommand::Complete => return self.suggest(ctx, true),
            EditorCommand::ToggleComment => blocks::toggle_comment,
            EditorCommand::Indent => blocks::indent,
            EditorCommand::Unindent => blocks::unindent,
            EditorCommand::MoveUp => blocks::move_up,
            EditorCommand::MoveDown => blocks::move_down,
        };
        self.apply(ctx, change(&self.buffer, self.selection));
    }
}
