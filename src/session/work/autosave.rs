//! Keeps the session's work and the store in step.

use std::rc::Rc;

use crate::session::drawing::saved::SavedDrawing;
use crate::session::message::{BranchMessage, SessionMessage};
use crate::session::session::Session;
use crate::session::work::actions::FileRequest;
use crate::session::work::kinds::KINDS;
use crate::session::work::questions::QuestionDrafts;
use crate::session::write::act::is_writing;
use crate::store::{Backend, Shelf, StorageError, Store};

/// The connection to the store, and the saved work that no other tool holds.
#[derive(Default)]
pub struct SavedWork {
    pub(in crate::session) drawings: Shelf<SavedDrawing>,
    pub(in crate::session) questions: QuestionDrafts,
    /// `None` where nothing is stored: outside a browser, and in an embedded page.
    pub(super) store: Option<Store>,
    /// The revision of each kind of work when it was last synced.
    revisions: [u64; KINDS.len()],
    /// The serial number of the last run that was checked for being a saved program.
    checked_run: u32,
    pub(super) problems: Problems,
    pub(super) is_warning_dismissed: bool,
    /// Whether everything has been exported since the last change.
    pub(super) is_exported: bool,
    pub(super) file_request: Option<FileRequest>,
    /// Whether the page was reloaded while the drawing was open, and hasn't shown it again yet.
    pub(crate) returns_to_drawing: bool,
}

/// What is wrong with the store.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Problems {
    /// The reason why the latest changes aren't saved.
    pub error: Option<StorageError>,
    /// The number of stored entries that can't be read.
    pub unreadable_count: usize,
}

impl SavedWork {
    /// Whether closing the page would lose work.
    pub fn is_at_risk(&self) -> bool {
        self.problems.error.is_some() && !self.is_exported
    }

    /// Takes the download or the file dialog that the page should start.
    pub fn take_file_request(&mut self) -> Option<FileRequest> {
        self.file_request.take()
    }
}

/// Loads the user's work from a backend, and saves it there from now on.
pub fn connect_store(session: &mut Session, backend: Rc<dyn Backend>) {
    session.workspace.work.store = Some(Store::new(backend));
    sync(session, true);
}

/// Saves whatever has changed. This is cheap if nothing has, so the page calls it after every message.
pub fn save_changes(session: &mut Session) {
    if revisions(session) != session.workspace.work.revisions {
        session.workspace.work.is_exported = false;
        sync(session, false);
    }
}

fn revisions(session: &Session) -> [u64; KINDS.len()] {
    KINDS.each_ref().map(|kind| (kind.revision)(&session.workspace))
}

/// Merges the session's work with the stored work: every kind of it, or only the kinds that have changed here.
pub(super) fn sync(session: &mut Session, is_everything: bool) {
    let Some(mut store) = session.workspace.work.store.take() else { return };
    let (old, new) = (session.workspace.work.revisions, revisions(session));
    let changed = (0..KINDS.len()).filter(|index| is_everything || old[*index] != new[*index]);
    changed.for_each(|index| sync_kind(session, &mut store, index));
    if store.error().is_some() {
        // Deleting work of one kind may have made room for another.
        (0..KINDS.len()).for_each(|index| sync_kind(session, &mut store, index));
    }
    let problems = Problems { error: store.error(), unreadable_count: store.unreadable_count() };
    let revisions = revisions(session);
    let work = &mut session.workspace.work;
    work.is_warning_dismissed &= problems == work.problems;
    (work.store, work.revisions, work.problems) = (Some(store), revisions, problems);
}

fn sync_kind(session: &mut Session, store: &mut Store, index: usize) {
    let kind = &KINDS[index];
    let ours = (kind.get)(&session.workspace);
    let merged = store.sync(kind.section, &ours);
    if merged != ours {
        (kind.set)(session, &merged);
    }
}

/// After any message: keeps track of which saved program and which unfinished question the user is working on.
pub fn follow_message(session: &mut Session, message: &SessionMessage) {
    let serial = session.run.opened;
    let is_new_run = std::mem::replace(&mut session.workspace.work.checked_run, serial) != serial;
    match message {
        SessionMessage::Exercise(message) => {
            let workspace = &mut session.workspace;
            workspace.work.questions.follow(message, &workspace.shown);
        }
        SessionMessage::Branch(BranchMessage::Undo | BranchMessage::Redo) if is_writing(session) => {
            let (stage, features) = &mut session.parts();
            features.writing.save_after_undo(stage);
        }
        // An example stays an example, even if the user has a draft that began as the same text.
        SessionMessage::Write(_) | SessionMessage::Check(_) => {}
        _ if is_new_run => {
            let (stage, features) = &mut session.parts();
            features.writing.recognize_program(stage)
        }
        _ => {}
    }
}
