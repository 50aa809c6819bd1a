//! Saving the program in the editor, and recognizing a saved program when its run is opened again.

use crate::session::session::Session;
use crate::session::write::examples::{self, algorithm_name_in};
use crate::session::write::kept::SavedProgram;
use crate::store::is_replacement;

impl Session {
    /// The text in the editor, whether it parses or not.
    pub(in crate::session) fn editor_text(&self) -> &str {
        self.invalid_draft().map_or(self.program_text(), |draft| &draft.text)
    }

    /// Saves the user's own program with its run. Unchanged examples are not saved.
    pub(in crate::session) fn save_program(&mut self) {
        if self.workspace.writing.saved.open_name.is_some() {
            self.save_text(self.editor_text().to_owned());
        }
    }

    /// Saves text that the editor hasn't submitted yet, because the page is about to close. The run stays as it is, so
    /// that the address still names it and the program is recognized after a reload.
    pub(in crate::session) fn save_unsubmitted_text(&mut self, text: String) {
        if text != self.editor_text() {
            self.keep_program_replaced_by(&text);
            self.save_text(text);
        }
    }

    /// Saves `text` as the open program, or as a new one if none is open.
    fn save_text(&mut self, text: String) {
        if self.recording().plan().program.is_none() || text.trim().is_empty() {
            return;
        }
        let link = Some(self.fragment()).filter(|link| !link.is_empty());
        let run = match link.map_or_else(|| self.document().to_json_with(&self.exercise()), Ok) {
            Ok(run) => run,
            Err(error) => {
                return self.refuse(format!("Your program isn't saved because {error}. Download it instead."));
            }
        };
        let is_running = text == self.program_text();
        let writing = &mut self.workspace.writing;
        writing.saved.save(algorithm_name_in(&text), run);
        if let Some(name) = writing.saved.open_name.clone() {
            writing.set_saved_draft(&name, (!is_running).then_some(text));
        }
    }

    /// Leaves the open program as it is in the list if `text` is another program that was pasted over it.
    pub(super) fn keep_program_replaced_by(&mut self, text: &str) {
        if self.workspace.writing.saved.open_name.is_none() {
            // Another tab may have deleted the program and then brought it back.
            self.workspace.writing.saved.open_name = self.name_of_saved_text(self.editor_text());
        }
        let old = self.editor_text();
        if is_replacement(old, text, algorithm_name_in(old) != algorithm_name_in(text))
            && let Some(name) = self.workspace.writing.saved.open_name.take()
        {
            self.notify(format!("You replaced the text, so “{name}” stays under Programs as it was."));
        }
    }

    /// Saves the editor's text after an edit. Text that is already saved is continued instead of being copied.
    pub(super) fn save_edit(&mut self) {
        let text = self.editor_text().to_owned();
        if self.workspace.writing.saved.open_name.is_none() {
            match self.name_of_saved_text(&text) {
                Some(name) => return self.workspace.writing.mark_open(name),
                None if examples::all().any(|example| example.text == text) => return,
                None => {}
            }
        }
        self.save_text(text);
    }

    /// Saves the open program before another one is opened. If it has a draft, Undo leads back to it.
    pub(super) fn leave_program(&mut self) {
        self.save_program();
        let has_draft = self.invalid_draft().is_some();
        let writing = &mut self.workspace.writing;
        writing.left_draft = writing.saved.open_name.clone().filter(|_| has_draft).or(writing.left_draft.take());
    }

    /// Goes back to the last text that parsed. A draft with several lines of its own stays in the list.
    pub(super) fn discard_draft(&mut self) {
        if is_replacement(self.editor_text(), self.program_text(), true)
            && let Some(name) = self.workspace.writing.saved.open_name.take()
        {
            self.notify(format!("This is the last version that ran. Your draft stays under Programs as “{name}”."));
        }
        self.workspace.writing.draft = None;
    }

    /// Follows an undo or a redo, which may have crossed from one saved program to another.
    pub(in crate::session) fn save_after_undo(&mut self) {
        match self.name_of_saved_text(self.editor_text()) {
            Some(name) => self.workspace.writing.mark_open(name),
            None => self.save_program(),
        }
    }

    fn name_of_saved_text(&self, text: &str) -> Option<String> {
        let writing = &self.workspace.writing;
        let is_same = |program: &&SavedProgram| {
            program.name.starts_with(algorithm_name_in(text)) && writing.typed_text(program).as_deref() == Some(text)
        };
        writing.saved.list.iter().find(is_same).map(|program| program.name.clone())
    }

    /// After a link has opened a run, as a reload or Back does: continues the saved program that runs in it.
    pub(in crate::session) fn recognize_program(&mut self) {
        let (text, saved) = (self.program_text(), &self.workspace.writing.saved);
        let own_name = self.workspace.writing.name_before_reload.as_ref();
        if text.is_empty() || saved.open_name.is_some() || self.view.presenting.is_some() {
            return;
        }
        // A draft in another tab can have the same last valid text as this tab's program.
        let own = saved.list.iter().filter(|program| Some(&program.name) == own_name);
        if let Some(program) = own.chain(&saved.list).find(|program| program.text().as_deref() == Some(text)) {
            self.continue_saved_program(program.name.clone());
        }
    }

    /// Makes the saved program whose run is shown the open one, and puts its draft back into the editor.
    pub(super) fn continue_saved_program(&mut self, name: String) {
        let writing = &mut self.workspace.writing;
        let draft = writing.saved_drafts.get(&name).cloned();
        writing.mark_open(name);
        (writing.draft, writing.is_choosing_program) = (None, false);
        if let Some(text) = draft {
            self.follow_text(text);
            if self.invalid_draft().is_none() {
                self.save_program();
            }
        }
    }
}
