//! The problem sheet that a teacher is making, and the one that waits for a student's ID.

use crate::lesson::Homework;
use crate::lesson::class_list::ClassList;
use crate::lesson::practice::{Conventions, ProblemKind};
use crate::lesson::sheet::{MAX_PROBLEMS, MAX_TITLE_CHARS, Sheet, SheetError};
use crate::session::lesson::learning::Learning;
use crate::session::message::SheetMessage;
use crate::session::response::Response;
use crate::session::shown::Shown;

/// What the teacher has entered.
pub struct SheetForm {
    pub title: String,
    pub seed: String,
    /// The type of each problem, in the order in which they were added.
    pub kinds: Vec<&'static str>,
    pub conventions: Conventions,
    pub is_personal: bool,
    pub students: String,
    /// Whether the sheets will be printed on both sides of the paper.
    pub is_double_sided: bool,
}

impl Default for SheetForm {
    fn default() -> SheetForm {
        SheetForm {
            title: String::new(),
            seed: "1".to_owned(),
            kinds: Vec::new(),
            conventions: Conventions::default(),
            is_personal: false,
            students: String::new(),
            is_double_sided: true,
        }
    }
}

impl SheetForm {
    pub fn count_of(&self, kind: &str) -> usize {
        self.kinds.iter().filter(|id| **id == kind).count()
    }

    /// The sheet that the homework link holds.
    pub fn to_sheet(&self) -> Result<Sheet, SheetError> {
        let kinds: Vec<_> = self.kinds.iter().copied().filter_map(ProblemKind::find).collect();
        let seed = self.seed.trim().parse().map_err(|_| SheetError::Seed)?;
        let mut sheet = Sheet::new(&self.title, &kinds, seed, self.conventions)?;
        sheet.personal = self.is_personal;
        Ok(sheet)
    }

    /// The versions to print.
    pub fn versions(&self) -> Result<Vec<Sheet>, SheetError> {
        let sheet = self.to_sheet()?;
        if self.is_personal { sheet.versions_for(&ClassList::read(&self.students)?) } else { Ok(vec![sheet]) }
    }

    fn set_count(&mut self, kind: &'static str, count: usize) {
        let place = self.kinds.iter().position(|id| *id == kind).unwrap_or(self.kinds.len());
        self.kinds.retain(|id| *id != kind);
        for _ in 0..count.min(MAX_PROBLEMS - self.kinds.len()) {
            self.kinds.insert(place, kind);
        }
    }
}

impl Learning {
    pub(in crate::session) fn update_sheet(&mut self, message: SheetMessage, shown: &Shown) -> Response {
        let form = &mut self.sheet_form;
        match message {
            SheetMessage::Title(title) => form.title = title.chars().take(MAX_TITLE_CHARS).collect(),
            SheetMessage::Seed(seed) => form.seed = seed,
            SheetMessage::Count(kind, count) => form.set_count(kind, count),
            SheetMessage::Conventions(conventions) => form.conventions = conventions,
            SheetMessage::TogglePersonal => form.is_personal = !form.is_personal,
            SheetMessage::ToggleDoubleSided => form.is_double_sided = !form.is_double_sided,
            SheetMessage::Students(students) => form.students = students,
            SheetMessage::Start(id) => return self.start_version(&id, shown),
        }
        Response::default()
    }

    fn start_version(&mut self, id: &str, shown: &Shown) -> Response {
        let Some(sheet) = self.awaiting_id.as_deref().and_then(Homework::sheet) else { return Response::default() };
        if id.trim().is_empty() {
            return Response::refuse("Enter your student ID first.".to_owned());
        }
        match sheet.version_for(id).map_err(Into::into).and_then(Homework::of_sheet) {
            Ok(homework) => self.open_homework(&homework.link, shown),
            Err(error) => Response::refuse(format!("The homework can't be opened: {error}.")),
        }
    }
}
