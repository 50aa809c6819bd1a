//! What the person does on the page *Write*: typing, choosing a program, looking at a line, going back.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::document::Density;
use crate::program::{self, ProgramError};
use crate::session::field::{FieldId, LinkField};
use crate::session::message::SessionMessage;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::write::difference::LineMapping;
use crate::session::write::examples::{EXAMPLE_PROGRAMS, algorithm_name_in};
use crate::session::write::kept::{SavedPrograms, StoredProgram};
use crate::session::{BranchMessage, LessonMessage, Panel};
use crate::sim::Plan;

/// Messages to the page *Write*.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WriteMessage {
    /// Shows the program that was open last, or programs to begin with.
    Show,
    /// Shows or hides the list of programs.
    ToggleList,
    /// The text as somebody has typed it.
    SetText(String),
    /// Applies the first correction that an error suggests.
    ApplyCorrection,
    /// Opens the example program with this index.
    OpenExample(usize),
    /// Opens the saved program with this index.
    OpenSaved(usize),
    DeleteSaved(usize),
    /// Hides the list of programs, and keeps the open program.
    CloseList,
    /// Shows the run of a shipped algorithm with its algorithm as a program, if there is one.
    ChangeAlgorithm,
    /// Selects a line, counted from 1, to highlight its events; the same line again deselects it.
    SelectLine(u16),
    /// Deselects the line, and shows the lines of the current step again.
    DeselectLine,
    Undo,
    /// Searches for a run that violates a property. The text is a budget of faults: “crashes=1”.
    FindBug(String),
    /// Lets messages of one link overtake each other, and searches again.
    AllowOvertaking,
    /// Leaves the run that the search has found.
    BackToRun,
    /// Explains the violated property with this index.
    Explain(u8),
    /// Programs that the browser has kept of earlier visits.
    RestoreSaved(String),
}

/// Text that does not parse yet. The run keeps the last program that did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProgramDraft {
    pub text: String,
    pub errors: Vec<ProgramError>,
    /// Text of the running program when the draft was made. Once another program runs, the draft is stale.
    pub running_text: String,
}

/// A run that a search has found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FoundBug {
    /// Number of states that were searched.
    pub state_count: u64,
    /// The person's own run, as the text of a file.
    pub original_run: String,
}

/// State of the page *Write*, apart from the run.
#[derive(Clone, Debug, Default)]
pub struct WritingPanel {
    pub(in crate::session) draft: Option<ProgramDraft>,
    pub(in crate::session) is_choosing_program: bool,
    pub saved: SavedPrograms,
    /// For each saved program whose run doesn't follow its text yet, that text, by the program's name.
    pub(in crate::session) saved_drafts: BTreeMap<String, String>,
    /// The saved program that this tab had open before it was reloaded.
    pub(crate) name_before_reload: Option<String>,
    /// Program that was deleted last, with its index.
    pub(in crate::session) last_deleted: Option<(usize, StoredProgram)>,
    /// Line that is being edited. Consecutive edits in it are undone together.
    pub(in crate::session) edited_line: Option<u16>,
    /// Job number of the search that this page started.
    pub(in crate::session) search_number: Option<u32>,
    /// Plan, with its program, that this search is about.
    pub(in crate::session) searched_plan: Option<Rc<Plan>>,
    /// Name of the program that didn't parse when another one was opened, kept for undo.
    pub(in crate::session) left_draft: Option<String>,
    pub(in crate::session) found_bug: Option<FoundBug>,
}

impl Shown {
    /// Text of the program that the run follows; empty if it follows none.
    pub(in crate::session) fn program_text(&self) -> &str {
        self.recording().plan().program.as_ref().map_or("", |program| program.text.as_str())
    }
}

impl Session {
    /// Whether the page shows a program beside its run.
    pub fn is_writing(&self) -> bool {
        self.is_watched() && self.recording().plan().program.is_some()
    }

    /// Whether the page offers programs to begin with.
    pub fn is_choosing_program(&self) -> bool {
        self.workspace.writing.is_choosing_program && self.is_writing()
    }

    /// The draft, unless the run has another program by now.
    pub(in crate::session) fn invalid_draft(&self) -> Option<&ProgramDraft> {
        let draft = self.workspace.writing.draft.as_ref();
        draft.filter(|draft| draft.running_text == self.program_text())
    }

    pub(in crate::session) fn update_writing(&mut self, message: WriteMessage) {
        match message {
            WriteMessage::Show => self.show_writing(),
            WriteMessage::ToggleList => {
                self.workspace.writing.is_choosing_program = !self.workspace.writing.is_choosing_program
            }
            WriteMessage::CloseList => self.workspace.writing.is_choosing_program = false,
            WriteMessage::ChangeAlgorithm => self.convert_to_program(),
            WriteMessage::SetText(text) => self.set_program_text(text),
            WriteMessage::ApplyCorrection => self.apply_correction(),
            WriteMessage::OpenExample(index) => {
                if let Some(example) = EXAMPLE_PROGRAMS.get(index) {
                    self.leave_program();
                    self.workspace.writing.saved.open_name = None;
                    self.open_program(example.text);
                    self.workspace.writing.is_choosing_program = true;
                }
            }
            WriteMessage::OpenSaved(index) => self.open_saved_program(index),
            WriteMessage::DeleteSaved(index) => {
                let removed = self.workspace.writing.saved.remove(index);
                if let Some(program) = removed {
                    self.notify(format!("“{}” is deleted. Undo brings it back.", program.name));
                    let writing = &mut self.workspace.writing;
                    writing.last_deleted = Some((index, writing.with_draft(program)));
                }
            }
            WriteMessage::SelectLine(line) => {
                self.selection.program_line = Some(line).filter(|line| self.selection.program_line != Some(*line));
                self.playback.playing = false;
            }
            WriteMessage::DeselectLine => self.selection.program_line = None,
            WriteMessage::Undo => self.undo_writing(),
            WriteMessage::FindBug(faults) => self.find_bug(&faults),
            WriteMessage::AllowOvertaking => {
                self.apply(SessionMessage::Field(FieldId::Links(None, LinkField::Order), "0".to_owned()));
                self.find_bug("");
            }
            WriteMessage::BackToRun => self.close_found_bug(),
            WriteMessage::Explain(property) => {
                self.causality.explained = None;
                self.toggle_explanation(property);
            }
            WriteMessage::RestoreSaved(text) => {
                self.workspace.writing.saved.load_json(&text);
                self.workspace.writing.saved_drafts.clear();
            }
        }
    }

    fn show_writing(&mut self) {
        self.view.panel = Panel::None;
        if self.workspace.learning.open.is_some() {
            self.update_lesson(LessonMessage::Leave);
        }
        if self.recording().plan().program.is_none() || self.questions.active.is_some() {
            if self.workspace.writing.saved.list.is_empty() {
                self.open_program(EXAMPLE_PROGRAMS[0].text);
                self.workspace.writing.is_choosing_program = true;
            } else {
                self.open_saved_program(0);
            }
        }
        self.view.density = Density::Simple;
    }

    /// Opens a program with its initial run.
    fn open_program(&mut self, text: &str) {
        self.open_text(text);
        self.record_ahead();
        self.show_program();
    }

    /// Shows the program of the run that has just been opened.
    pub(in crate::session) fn show_program(&mut self) {
        (self.view.density, self.view.panel) = (Density::Simple, Panel::None);
        let writing = &mut self.workspace.writing;
        (writing.draft, writing.edited_line, writing.found_bug) = (None, None, None);
    }

    fn open_saved_program(&mut self, index: usize) {
        let saved = &self.workspace.writing.saved;
        let Some(program) = saved.list.get(index).cloned() else { return };
        if saved.open_name.as_ref() == Some(&program.name) && program.text().as_deref() == Some(self.program_text()) {
            (self.view.density, self.view.panel) = (Density::Simple, Panel::None);
            self.workspace.writing.is_choosing_program = false;
            return;
        }
        self.leave_program();
        let serial = self.run.opened;
        self.open_text(&program.run);
        // If its link is damaged, the previous program is still shown and must not be saved under this name.
        if self.run.opened != serial {
            self.record_ahead();
            self.show_program();
            self.continue_saved_program(program.name);
        }
    }

    fn set_program_text(&mut self, text: String) {
        self.workspace.writing.is_choosing_program = false;
        (self.workspace.writing.last_deleted, self.workspace.writing.left_draft) = (None, None);
        if algorithm_name_in(&text) != algorithm_name_in(self.program_text()) {
            // A counterexample does not apply to another algorithm.
            self.close_found_bug();
        }
        if text != self.editor_text() {
            self.keep_program_replaced_by(&text);
            self.follow_text(text);
            self.save_edit();
        }
    }

    /// Makes the run follow this text, or makes the text a draft if that isn't possible.
    pub(super) fn follow_text(&mut self, text: String) {
        let running_text = self.program_text().to_owned();
        if text == running_text {
            self.workspace.writing.draft = None;
            return;
        }
        let line_mapping = LineMapping::between(&running_text, &text);
        let failure = match program::parse_program(&text) {
            Ok(program) => match self.with_other_program(&program) {
                Ok(next) => {
                    self.adopt_edited_run(next, &line_mapping);
                    None
                }
                Err(why) => {
                    self.refuse(why);
                    Some(Vec::new())
                }
            },
            Err(errors) => Some(errors),
        };
        let draft = failure.map(|errors| ProgramDraft { text, errors, running_text });
        self.workspace.writing.draft = draft;
    }

    /// Replaces the run by that of the edited program. Consecutive edits in one line share an undo entry.
    fn adopt_edited_run(&mut self, mut next: Shown, line_mapping: &LineMapping) {
        next.selection.program_line = self.selection.program_line.and_then(|line| line_mapping.to_new(line));
        let line = line_mapping.first_changed().filter(|_| line_mapping.is_one_line_edit());
        let writing = &mut self.workspace.writing;
        let is_same_edit = line.is_some() && writing.edited_line == line && self.undo_stack.can_undo();
        writing.edited_line = line;
        if is_same_edit {
            self.replace_run(next);
        } else {
            self.replace_run_with_undo(next);
        }
    }

    fn apply_correction(&mut self) {
        let corrected_text = self.invalid_draft().and_then(|draft| {
            let error = draft.errors.iter().find(|error| error.correction().is_some())?;
            with_correction(&draft.text, error)
        });
        if let Some(text) = corrected_text {
            self.set_program_text(text);
        }
    }

    /// Takes back the last change, of the programs, the text or the run.
    fn undo_writing(&mut self) {
        let writing = &mut self.workspace.writing;
        writing.edited_line = None;
        if writing.undo_delete() {
            return;
        }
        let left_draft = writing.left_draft.take();
        if let Some(index) = writing.saved.list.iter().position(|program| Some(&program.name) == left_draft.as_ref()) {
            return self.open_saved_program(index);
        }
        if self.invalid_draft().is_some() {
            self.discard_draft();
        } else {
            self.update_branches(BranchMessage::Undo);
        }
        self.save_after_undo();
    }
}

/// The text with the correction that an error suggests.
fn with_correction(text: &str, error: &ProgramError) -> Option<String> {
    let correction = error.correction()?;
    let location = error.location;
    let mut lines: Vec<String> = text.split('\n').map(str::to_owned).collect();
    let line = lines.get_mut(usize::from(location.line).checked_sub(1)?)?;
    let (from, length) = (usize::from(location.column).checked_sub(1)?, usize::from(location.length));
    let letters: Vec<char> = line.chars().collect();
    let (before, after) = (letters.get(..from)?, letters.get(from + length..)?);
    *line = before.iter().copied().chain(correction.chars()).chain(after.iter().copied()).collect();
    Some(lines.join("\n"))
}
