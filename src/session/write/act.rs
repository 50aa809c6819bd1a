//! What the person does on the page *Write*: typing, choosing a program, looking at a line, going back.

use std::rc::Rc;

use crate::document::Density;
use crate::program::{self, ProgramError};
use crate::session::field::{FieldId, LinkField};
use crate::session::message::SessionMessage;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::write::difference::LineShift;
use crate::session::write::examples::{EXAMPLE_PROGRAMS, algorithm_name_in};
use crate::session::write::kept::{SavedProgram, SavedPrograms};
use crate::session::{BranchMessage, LessonMessage, Panel};
use crate::sim::Plan;

/// Messages to the page *Write*.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WriteMessage {
    /// Shows the program that was open last, or programs to begin with.
    Show,
    /// Shows all programs, or puts them away.
    ToggleList,
    /// The text as somebody has typed it.
    Type(String),
    /// Applies the first correction that a mistake suggests.
    ApplyCorrection,
    /// Opens the example program with this index.
    OpenExample(usize),
    /// Opens the saved program with this index.
    Open(usize),
    Delete(usize),
    /// Goes on with the program that is open.
    CloseList,
    /// Shows the run of a shipped algorithm with its algorithm as a program, if there is one.
    ChangeAlgorithm,
    /// Looks at all events of a line, counted from 1; the same line again ends that.
    SelectLine(u16),
    /// Deselects the line, and shows the lines of the current step again.
    DeselectLine,
    Undo,
    /// Searches for a run that breaks a promise. The text allows faults: “crashes=1”.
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
    pub mistakes: Vec<ProgramError>,
    /// Text of the program that runs. With another one the draft is out of date.
    pub running_text: String,
}

/// A run that a search has found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FoundBug {
    /// Number of states that were searched.
    pub states: u64,
    /// The person's own run, as the text of a file.
    pub original_run: String,
}

/// State of the page *Write*, apart from the run.
#[derive(Clone, Debug, Default)]
pub struct WritingPanel {
    pub(in crate::session) draft: Option<ProgramDraft>,
    pub(in crate::session) is_choosing: bool,
    pub saved: SavedPrograms,
    /// Program that was deleted last, with its index.
    pub(in crate::session) deleted: Option<(usize, SavedProgram)>,
    /// Line in which somebody types: all letters of it are one change to undo.
    pub(in crate::session) edited_line: Option<u16>,
    /// Number of the search that was begun here.
    pub(in crate::session) search_number: Option<u32>,
    /// Plan, with its program, that this search is about.
    pub(in crate::session) searched_plan: Option<Rc<Plan>>,
    /// Text that could not be read yet when another program was opened.
    pub(in crate::session) abandoned_draft: Option<String>,
    pub(in crate::session) bug: Option<FoundBug>,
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
        self.workspace.writing.is_choosing && self.is_writing()
    }

    /// The draft, unless the run has another program by now.
    pub(in crate::session) fn invalid_draft(&self) -> Option<&ProgramDraft> {
        let draft = self.workspace.writing.draft.as_ref();
        draft.filter(|draft| draft.running_text == self.program_text())
    }

    pub(in crate::session) fn update_writing(&mut self, message: WriteMessage) {
        match message {
            WriteMessage::Show => self.show_writing(),
            WriteMessage::ToggleList => self.workspace.writing.is_choosing = !self.workspace.writing.is_choosing,
            WriteMessage::CloseList => self.workspace.writing.is_choosing = false,
            WriteMessage::ChangeAlgorithm => self.change_algorithm(),
            WriteMessage::Type(text) => self.type_program(text),
            WriteMessage::ApplyCorrection => self.apply_correction(),
            WriteMessage::OpenExample(index) => {
                if let Some(example) = EXAMPLE_PROGRAMS.get(index) {
                    self.save_program();
                    self.workspace.writing.saved.open_name = None;
                    self.open_program(example.text);
                    self.workspace.writing.is_choosing = true;
                }
            }
            WriteMessage::Open(index) => self.open_saved_program(index),
            WriteMessage::Delete(index) => {
                let removed = self.workspace.writing.saved.remove(index);
                if let Some(program) = removed {
                    self.notify(format!("“{}” is deleted. Undo brings it back.", program.name));
                    self.workspace.writing.deleted = Some((index, program));
                }
            }
            WriteMessage::SelectLine(line) => {
                self.selection.line = Some(line).filter(|line| self.selection.line != Some(*line));
                self.playback.playing = false;
            }
            WriteMessage::DeselectLine => self.selection.line = None,
            WriteMessage::Undo => self.undo_writing(),
            WriteMessage::FindBug(faults) => self.find_bug(&faults),
            WriteMessage::AllowOvertaking => {
                self.apply(SessionMessage::Field(FieldId::Links(None, LinkField::Order), "0".to_owned()));
                self.find_bug("");
            }
            WriteMessage::BackToRun => self.leave_bug(),
            WriteMessage::Explain(property) => {
                self.causality.explained = None;
                self.explain(property);
            }
            WriteMessage::RestoreSaved(text) => self.workspace.writing.saved.load_json(&text),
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
                self.workspace.writing.is_choosing = true;
            } else {
                self.open_saved_program(0);
            }
        }
        self.view.density = Density::Simple;
    }

    /// Opens a program with the run that it begins with.
    fn open_program(&mut self, text: &str) {
        let draft_text = self.invalid_draft().map(|draft| draft.text.clone());
        self.open_text(text);
        self.record_ahead();
        self.show_program();
        if draft_text.is_some() {
            self.workspace.writing.abandoned_draft = draft_text;
            self.notify(
                "Your text could not be read yet, so it is not among your programs. Undo brings it back.".to_owned(),
            );
        }
    }

    /// Shows the program of the run that has just been opened.
    pub(in crate::session) fn show_program(&mut self) {
        (self.view.density, self.view.panel) = (Density::Simple, Panel::None);
        let writing = &mut self.workspace.writing;
        (writing.draft, writing.edited_line, writing.bug) = (None, None, None);
    }

    fn open_saved_program(&mut self, index: usize) {
        let Some(program) = self.workspace.writing.saved.list.get(index).cloned() else { return };
        self.save_program();
        self.open_program(&program.run);
        let writing = &mut self.workspace.writing;
        (writing.saved.open_name, writing.is_choosing) = (Some(program.name), false);
    }

    /// Saves the person's own program with its run. Unchanged examples are not saved.
    pub(in crate::session) fn save_program(&mut self) {
        if self.workspace.writing.saved.open_name.is_none() || self.recording().plan().program.is_none() {
            return;
        }
        let (name, run) = (algorithm_name_in(self.program_text()).to_owned(), self.fragment());
        if !run.is_empty() {
            self.workspace.writing.saved.save(&name, run);
        }
    }

    fn type_program(&mut self, text: String) {
        self.workspace.writing.is_choosing = false;
        (self.workspace.writing.deleted, self.workspace.writing.abandoned_draft) = (None, None);
        if algorithm_name_in(&text) != algorithm_name_in(self.program_text()) {
            // The steps of a bug say nothing of another algorithm.
            self.leave_bug();
        }
        let running_text = self.program_text().to_owned();
        if text == running_text {
            self.workspace.writing.draft = None;
            return;
        }
        let shift = LineShift::between(&running_text, &text);
        let refused = match program::parse_program(&text) {
            Ok(program) => match self.with_other_program(&program) {
                Ok(next) => {
                    self.run_again(next, &shift);
                    None
                }
                Err(why) => {
                    self.refuse(why);
                    Some(Vec::new())
                }
            },
            Err(mistakes) => Some(mistakes),
        };
        let draft = refused.map(|mistakes| ProgramDraft { text, mistakes, running_text });
        self.workspace.writing.draft = draft;
    }

    /// Goes on with the run of the changed program. All letters that are typed in one line are one change.
    fn run_again(&mut self, mut next: Shown, shift: &LineShift) {
        next.selection.line = self.selection.line.and_then(|line| shift.to_new(line));
        let line = shift.first_changed().filter(|_| shift.is_one_line());
        let writing = &mut self.workspace.writing;
        let is_same_edit = line.is_some() && writing.edited_line == line && self.undo.can_undo();
        writing.edited_line = line;
        // The first change makes it a program of the person's own.
        writing.saved.open_name.get_or_insert_default();
        if is_same_edit {
            self.replace_run(next);
        } else {
            self.replace_run_with_undo(next);
        }
        self.save_program();
    }

    fn apply_correction(&mut self) {
        let mended = self.invalid_draft().and_then(|draft| {
            let mistake = draft.mistakes.iter().find(|mistake| mistake.correction().is_some())?;
            corrected(&draft.text, mistake)
        });
        if let Some(text) = mended {
            self.type_program(text);
        }
    }

    /// Takes back the last change, of the programs, the text or the run.
    fn undo_writing(&mut self) {
        let writing = &mut self.workspace.writing;
        writing.edited_line = None;
        if let Some((index, program)) = writing.deleted.take() {
            writing.saved.put_back(index, program);
        } else if let Some(text) = writing.abandoned_draft.take() {
            writing.saved.open_name = None;
            self.type_program(text);
        } else if self.invalid_draft().is_some() {
            self.workspace.writing.draft = None;
        } else {
            self.update_branches(BranchMessage::Undo);
            self.save_program();
        }
    }
}

/// The text with the correction of a mistake.
fn corrected(text: &str, mistake: &ProgramError) -> Option<String> {
    let correction = mistake.correction()?;
    let location = mistake.location;
    let mut lines: Vec<String> = text.split('\n').map(str::to_owned).collect();
    let line = lines.get_mut(usize::from(location.line).checked_sub(1)?)?;
    let (from, length) = (usize::from(location.column).checked_sub(1)?, usize::from(location.length));
    let letters: Vec<char> = line.chars().collect();
    let (before, after) = (letters.get(..from)?, letters.get(from + length..)?);
    *line = before.iter().copied().chain(correction.chars()).chain(after.iter().copied()).collect();
    Some(lines.join("\n"))
}
