//! What the user can do with their saved work: open it, delete it, download it, export it, and import it.

use crate::history::counted;
use crate::session::DrawingPanel;
use crate::session::message::{ItemKind, Panel, WorkMessage, WriteMessage};
use crate::session::response::Response;
use crate::session::session::Session;
use crate::session::work::autosave::sync;
use crate::session::work::kinds::KINDS;
use crate::session::write::examples::algorithm_name_in;
use crate::store::{Backup, Store};

const BACKUP_FILE_NAME: &str = "orrery-backup.json";
/// The most characters of a program's name that go into the name of its file.
const MAX_FILE_STEM_CHARS: usize = 60;

/// Something that only the page can do with files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileRequest {
    Download { name: String, media_type: &'static str, text: String },
    ChooseBackup,
}

pub fn update_work(session: &mut Session, message: WorkMessage) -> Response {
    let work = &mut session.workspace.work;
    match message {
        WorkMessage::Show => {
            session.workspace.reading = Default::default();
            (session.view.panel, session.playback.playing) = (Panel::Open, false);
        }
        WorkMessage::Refresh => sync(session, true),
        WorkMessage::Open(ItemKind::Program, index) => return Response::send(WriteMessage::OpenSaved(index)),
        WorkMessage::Open(ItemKind::Drawing, index) => {
            if let Some(saved) = work.drawings.items().get(index) {
                // A fresh panel has no undo history, which would lead into the previous drawing.
                let mut panel = DrawingPanel::default();
                panel.restore(saved);
                session.workspace.drawing = panel;
                (session.view.panel, session.playback.playing) = (Panel::Draw, false);
            }
        }
        WorkMessage::Open(ItemKind::Question, index) => {
            let (stage, features) = &mut session.parts();
            features.work.questions.continue_question(index, stage)
        }
        WorkMessage::Delete(ItemKind::Program, index) => return Response::send(WriteMessage::DeleteSaved(index)),
        WorkMessage::Delete(ItemKind::Drawing, index) => work.drawings.delete(index),
        WorkMessage::Delete(ItemKind::Question, index) => work.questions.shelf.delete(index),
        WorkMessage::UndoDelete(ItemKind::Program) => {
            session.workspace.writing.undo_delete();
            session.feedback.notice = None;
        }
        WorkMessage::UndoDelete(ItemKind::Drawing) => work.drawings.undo_delete(),
        WorkMessage::UndoDelete(ItemKind::Question) => work.questions.shelf.undo_delete(),
        WorkMessage::DownloadProgram(index) => download_program(session, index),
        WorkMessage::SaveUnsubmitted(text) => {
            let (stage, features) = &mut session.parts();
            features.writing.save_unsubmitted_text(text, stage)
        }
        WorkMessage::Export => export(session),
        WorkMessage::ChooseBackup => work.file_request = Some(FileRequest::ChooseBackup),
        WorkMessage::Import(text) => import(session, &text),
        WorkMessage::DiscardUnreadable => {
            let sections = KINDS.iter().map(|kind| kind.section);
            if let Some(Err(error)) = work.store.as_ref().map(|store| store.discard_unreadable(sections)) {
                session.stage().refuse(format!("The unreadable data couldn't be deleted because {error}."));
            }
            sync(session, true);
        }
        WorkMessage::DismissWarning => work.is_warning_dismissed = true,
    }
    Response::default()
}

fn download_program(session: &mut Session, index: Option<usize>) {
    let writing = &session.workspace.writing;
    let text = match index {
        Some(index) => (writing.saved.list.get(index).and_then(|program| writing.typed_text(program)))
            .ok_or("This program can't be downloaded because its saved copy is damaged."),
        None if session.recording().plan().program.is_some() => {
            Ok(session.workspace.writing.editor_text(session).to_owned())
        }
        None => Err("There's no program to download. Open one under Write first."),
    };
    match text {
        Ok(text) => {
            let name = format!("{}.orr", file_stem(algorithm_name_in(&text)));
            // Some browsers add “.txt” to the name of a file that is declared as plain text.
            let media_type = "application/octet-stream";
            session.workspace.work.file_request = Some(FileRequest::Download { name, media_type, text });
        }
        Err(reason) => session.stage().refuse(reason.to_owned()),
    }
}

/// A name in lower case, with hyphens in place of everything but letters and digits.
fn file_stem(name: &str) -> String {
    let name: String = name.to_lowercase().chars().take(MAX_FILE_STEM_CHARS).collect();
    let words: Vec<&str> =
        name.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    if words.is_empty() { "program".to_owned() } else { words.join("-") }
}

/// Exports the session's work rather than the store's, so that the file also has whatever couldn't be saved.
fn export(session: &mut Session) {
    sync(session, true);
    let unreadable = session.workspace.work.store.as_ref().map(Store::unreadable_texts).unwrap_or_default();
    let text =
        Backup::new(KINDS.iter().map(|kind| (kind.section, (kind.get)(&session.workspace))), unreadable).to_json();
    let work = &mut session.workspace.work;
    work.file_request =
        Some(FileRequest::Download { name: BACKUP_FILE_NAME.to_owned(), media_type: "application/json", text });
    work.is_exported = true;
    session.stage().notify(format!("Exported your work to {BACKUP_FILE_NAME}."));
}

fn import(session: &mut Session, text: &str) {
    let backup = match Backup::read(text) {
        Ok(backup) => backup,
        Err(error) => return session.stage().refuse(format!("Nothing was imported because {error}.")),
    };
    sync(session, true);
    let (mut added, mut has_new_progress) = (Vec::new(), false);
    for kind in &KINDS {
        let Some(imported) = backup.section(kind.section) else { continue };
        let current = (kind.get)(&session.workspace);
        let merged = kind.section.shape.add(&current, imported);
        if merged == current {
            continue;
        }
        (kind.set)(session, &merged);
        let length = |list: &serde_json::Value| list.as_array().map_or(0, Vec::len);
        match kind.nouns {
            Some((one, many)) => added.push(counted(length(&merged).saturating_sub(length(&current)), one, many)),
            None => has_new_progress = true,
        }
    }
    added.extend(has_new_progress.then(|| "your progress".to_owned()));
    session.workspace.work.is_exported &= added.is_empty();
    sync(session, true);
    update_work(session, WorkMessage::Show);
    let summary = match added.as_slice() {
        [] => "The file contains nothing new.".to_owned(),
        [only] => format!("Imported {only}."),
        [first, second] => format!("Imported {first} and {second}."),
        [others @ .., last] => format!("Imported {}, and {last}.", others.join(", ")),
    };
    match backup.unreadable_count(&KINDS.each_ref().map(|kind| kind.section)) {
        0 => session.stage().notify(summary),
        count => session
            .stage()
            .refuse(format!("{summary} Orrery skipped {} that it can't read.", counted(count, "item", "items"))),
    }
}
