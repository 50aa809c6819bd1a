//! The user's saved work as the page lists it, and the warning when it can't be saved.

use crate::history::counted;
use crate::scene::drawing::Blanks;
use crate::session::drawing::saved::SavedDrawing;
use crate::session::message::ItemKind;
use crate::session::session::Session;
use crate::session::work::autosave::Problems;
use crate::store::StorageError;

/// The saved items of one kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ItemList {
    pub rows: Vec<ItemRow>,
    /// The title of the item that was deleted last, as long as that can be undone.
    pub deleted: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ItemRow {
    pub title: String,
    /// A few words on the state of the item. Often there are none.
    pub remark: String,
}

impl ItemList {
    pub fn of(session: &Session, kind: ItemKind) -> ItemList {
        let (writing, work) = (&session.workspace.writing, &session.workspace.work);
        match kind {
            ItemKind::Program => {
                let row = |name: &String| {
                    let remark = if writing.saved_drafts.contains_key(name) { "draft" } else { "" };
                    ItemRow { title: name.clone(), remark: remark.to_owned() }
                };
                ItemList {
                    rows: writing.saved.list.iter().map(|program| row(&program.name)).collect(),
                    deleted: writing.last_deleted.as_ref().map(|(_, program)| program.name.clone()),
                }
            }
            ItemKind::Drawing => {
                let row = |drawing: &SavedDrawing| {
                    let remark = match drawing.blanks {
                        Blanks::None => String::new(),
                        _ => format!("worksheet, {}", counted(drawing.answers.len(), "answer", "answers")),
                    };
                    ItemRow { title: drawing.title(), remark }
                };
                ItemList {
                    rows: work.drawings.items().iter().map(row).collect(),
                    deleted: work.drawings.deleted().map(SavedDrawing::title),
                }
            }
            ItemKind::Solution => {
                let shelf = &session.workspace.assignments.saved;
                let rows =
                    shelf.items().iter().map(|item| ItemRow { title: item.title.clone(), remark: item.status() });
                ItemList { rows: rows.collect(), deleted: shelf.deleted().map(|item| item.title.clone()) }
            }
            ItemKind::Question => {
                let (shelf, title) =
                    (&work.questions.shelf, |title: Option<&str>| title.unwrap_or("Question").to_owned());
                let rows =
                    shelf.items().iter().map(|item| ItemRow { title: title(item.title()), remark: String::new() });
                ItemList { rows: rows.collect(), deleted: shelf.deleted().map(|item| title(item.title())) }
            }
        }
    }
}

/// What the page says about the store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoreStatus {
    /// Says that the latest changes aren't saved, and what to do about it.
    pub not_saved: Option<String>,
    /// Says that some stored entries can't be read.
    pub unreadable: Option<String>,
    /// Whether the user has closed the warning about these problems.
    pub is_dismissed: bool,
    /// Says how many lectures the user has, if there are any.
    pub lectures: Option<String>,
}

impl StoreStatus {
    pub fn of(session: &Session) -> StoreStatus {
        let work = &session.workspace.work;
        let Problems { error, unreadable_count } = work.problems;
        let not_saved = error.map(|error| {
            let advice = match error {
                StorageError::Full => "Export your work, and then delete what you no longer need.",
                StorageError::Refused => "Export your work before you close this tab.",
            };
            format!("Your latest changes aren't saved because {error}. {advice}")
        });
        let unreadable = (unreadable_count > 0).then(|| {
            format!(
                "Orrery can't read {} in this browser. The data hasn't been deleted and will be included if you \
                 export your work.",
                counted(unreadable_count, "saved item", "saved items")
            )
        });
        let lecture_count = session.workspace.lectures.own.len();
        let lectures = (lecture_count > 0).then(|| counted(lecture_count, "lecture", "lectures"));
        StoreStatus { not_saved, unreadable, is_dismissed: work.is_warning_dismissed, lectures }
    }
}
