//! Deprecated names of `lesson`.

pub use crate::lesson::PackedError as HandedError;
pub use crate::lesson::{
    ActionKind as Verb, BlankSource as Stands, CutTotals as Tallied, Grade as Mark, InvalidLesson as LessonFault,
    LESSON_IDS as IDS, LessonWork as Handed, StartedRun as Begun, TaskStatus as Standing,
};
