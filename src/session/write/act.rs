//! What the person does on the page *Write*: typing, choosing a program, looking at a line, going back.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::document::Density;
use crate::program::{self, ProgramError};
use crate::session::analysis::check::CheckPanel;
use crate::session::analysis::explanation::toggle_explanation;
use crate::session::lesson::learning::Learning;
use crate::session::message::{BranchMessage, FieldId, LinkField, Panel, SessionMessage, WriteMessage};
use crate::session::opening::replay::open_document_text;
use crate::session::response::Response;
use crate::session::run::stage::Stage;
use crate::session::shown::Shown;
use crate::session::write::difference::LineMapping;
use crate::session::write::examples::{EXAMPLE_PROGRAMS, algorithm_name_in};
use crate::session::write::follow::with_other_program;
use crate::session::write::kept::{SavedPrograms, StoredProgram};
use crate::sim::Plan;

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

impl WritingPanel {
    /// Whether the page offers programs to begin with.
    pub(crate) fn is_choosing_program(&self, shown: &Shown) -> bool {
        self.is_choosing_program && is_writing(shown)
    }

    /// The draft, unless the run has another program by now.
    pub(in crate::session) fn invalid_draft(&self, shown: &Shown) -> Option<&ProgramDraft> {
        let draft = self.draft.as_ref();
        draft.filter(|draft| draft.running_text == program_text(shown))
    }

    pub(in crate::session) fn update(
        &mut self,
        message: WriteMessage,
        stage: &mut Stage<'_>,
        learning: &mut Learning,
        checks: &mut CheckPanel,
    ) -> Response {
        match message {
            WriteMessage::Show => self.show_writing(stage, learning),
            WriteMessage::ToggleList => self.is_choosing_program = !self.is_choosing_program,
            WriteMessage::CloseList => self.is_choosing_program = false,
            WriteMessage::ChangeAlgorithm => self.convert_to_program(stage, learning),
            WriteMessage::SetText(text) => self.set_program_text(text, stage),
            WriteMessage::ApplyCorrection => self.apply_correction(stage),
            WriteMessage::OpenExample(index) => {
                if let Some(example) = EXAMPLE_PROGRAMS.get(index) {
                    self.leave_program(stage);
                    self.saved.open_name = None;
                    self.open_program(example.text, stage);
                    self.is_choosing_program = true;
                }
            }
            WriteMessage::OpenSaved(index) => self.open_saved_program(index, stage),
            WriteMessage::DeleteSaved(index) => {
                let removed = self.saved.remove(index);
                if let Some(program) = removed {
                    stage.notify(format!("“{}” is deleted. Undo brings it back.", program.name));
                    self.last_deleted = Some((index, self.with_draft(program)));
                }
            }
            WriteMessage::SelectLine(line) => {
                stage.selection.program_line = Some(line).filter(|line| stage.selection.program_line != Some(*line));
                stage.playback.playing = false;
            }
            WriteMessage::DeselectLine => stage.selection.program_line = None,
            WriteMessage::Undo => self.undo_writing(stage),
            WriteMessage::FindBug(faults) => self.find_bug(&faults, stage, checks),
            WriteMessage::AllowOvertaking => {
                let allow = SessionMessage::Field(FieldId::Links(None, LinkField::Order), "0".to_owned());
                return Response::apply(allow).then(WriteMessage::FindBug(String::new()));
            }
            WriteMessage::BackToRun => self.close_found_bug(stage),
            WriteMessage::Explain(property) => {
                stage.causality.explained = None;
                toggle_explanation(stage, property);
            }
            WriteMessage::RestoreSaved(text) => {
                self.saved.load_json(&text);
                self.saved_drafts.clear();
            }
        }
        Response::default()
    }

    fn show_writing(&mut self, stage: &mut Stage<'_>, learning: &mut Learning) {
        stage.view.panel = Panel::None;
        if learning.open.is_some() {
            learning.leave_lesson(stage);
        }
        if stage.recording().plan().program.is_none() || stage.questions.active.is_some() {
            if self.saved.list.is_empty() {
                self.open_program(EXAMPLE_PROGRAMS[0].text, stage);
                self.is_choosing_program = true;
            } else {
                self.open_saved_program(0, stage);
            }
        }
        stage.view.density = Density::Simple;
    }

    /// Opens a program with its initial run.
    fn open_program(&mut self, text: &str, stage: &mut Stage<'_>) {
        self.open_run_text(text, stage);
        stage.record_ahead();
        self.show_program(stage);
    }

    /// Shows the program of the run that has just been opened.
    pub(in crate::session) fn show_program(&mut self, stage: &mut Stage<'_>) {
        (stage.view.density, stage.view.panel) = (Density::Simple, Panel::None);
        (self.draft, self.edited_line, self.found_bug) = (None, None, None);
    }

    fn open_saved_program(&mut self, index: usize, stage: &mut Stage<'_>) {
        let saved = &self.saved;
        let Some(program) = saved.list.get(index).cloned() else { return };
        if saved.open_name.as_ref() == Some(&program.name) && program.text().as_deref() == Some(program_text(stage)) {
            (stage.view.density, stage.view.panel) = (Density::Simple, Panel::None);
            self.is_choosing_program = false;
            return;
        }
        self.leave_program(stage);
        let serial = stage.run.opened;
        self.open_run_text(&program.run, stage);
        // If its link is damaged, the previous program is still shown and must not be saved under this name.
        if stage.run.opened != serial {
            stage.record_ahead();
            self.show_program(stage);
            self.continue_saved_program(program.name, stage);
        }
    }

    pub(super) fn set_program_text(&mut self, text: String, stage: &mut Stage<'_>) {
        self.is_choosing_program = false;
        (self.last_deleted, self.left_draft) = (None, None);
        if algorithm_name_in(&text) != algorithm_name_in(program_text(stage)) {
            // A counterexample does not apply to another algorithm.
            self.close_found_bug(stage);
        }
        if text != self.editor_text(stage) {
            self.keep_program_replaced_by(&text, stage);
            self.follow_text(text, stage);
            self.save_edit(stage);
        }
    }

    /// Makes the run follow this text, or makes the text a draft if that isn't possible.
    pub(super) fn follow_text(&mut self, text: String, stage: &mut Stage<'_>) {
        let running_text = program_text(stage).to_owned();
        if text == running_text {
            self.draft = None;
            return;
        }
        let line_mapping = LineMapping::between(&running_text, &text);
        let failure = match program::parse_program(&text) {
            Ok(program) => match with_other_program(stage, &program) {
                Ok(next) => {
                    self.adopt_edited_run(next, &line_mapping, stage);
                    None
                }
                Err(why) => {
                    stage.refuse(why);
                    Some(Vec::new())
                }
            },
            Err(errors) => Some(errors),
        };
        let draft = failure.map(|errors| ProgramDraft { text, errors, running_text });
        self.draft = draft;
    }

    /// Replaces the run by that of the edited program. Consecutive edits in one line share an undo entry.
    fn adopt_edited_run(&mut self, mut next: Shown, line_mapping: &LineMapping, stage: &mut Stage<'_>) {
        next.selection.program_line = stage.selection.program_line.and_then(|line| line_mapping.to_new(line));
        let line = line_mapping.first_changed().filter(|_| line_mapping.is_one_line_edit());
        let is_same_edit = line.is_some() && self.edited_line == line && stage.undo_stack.can_undo();
        self.edited_line = line;
        if is_same_edit {
            stage.replace_run(next);
        } else {
            stage.replace_run_with_undo(next);
        }
    }

    fn apply_correction(&mut self, stage: &mut Stage<'_>) {
        let corrected_text = self.invalid_draft(stage).and_then(|draft| {
            let error = draft.errors.iter().find(|error| error.correction().is_some())?;
            with_correction(&draft.text, error)
        });
        if let Some(text) = corrected_text {
            self.set_program_text(text, stage);
        }
    }

    /// Takes back the last change, of the programs, the text or the run.
    fn undo_writing(&mut self, stage: &mut Stage<'_>) {
        self.edited_line = None;
        if self.undo_delete() {
            return;
        }
        let left_draft = self.left_draft.take();
        if let Some(index) = self.saved.list.iter().position(|program| Some(&program.name) == left_draft.as_ref()) {
            return self.open_saved_program(index, stage);
        }
        if self.invalid_draft(stage).is_some() {
            self.discard_draft(stage);
        } else {
            stage.update_branches(BranchMessage::Undo);
        }
        self.save_after_undo(stage);
    }

    pub(super) fn open_run_text(&mut self, text: &str, stage: &mut Stage<'_>) {
        open_document_text(stage, text);
        self.follow_opening(stage);
    }

    /// Forgets which saved program is open if another document has been opened. Opening a saved program sets it again.
    pub(in crate::session) fn follow_opening(&mut self, stage: &mut Stage<'_>) {
        if std::mem::take(&mut stage.run_changes.has_opened_document) {
            self.saved.open_name = None;
        }
    }
}

/// Text of the program that the run follows; empty if it follows none.
pub(in crate::session) fn program_text(shown: &Shown) -> &str {
    shown.recording().plan().program.as_ref().map_or("", |program| program.text.as_str())
}

/// Whether the page shows a program beside its run.
pub(crate) fn is_writing(shown: &Shown) -> bool {
    shown.is_watched() && shown.recording().plan().program.is_some()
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
