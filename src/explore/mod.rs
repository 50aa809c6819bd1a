//! Browsing and searching the content: the chapters of the course, the field's concepts, and one search over
//! everything.

mod concepts;
mod course;
mod search;
mod stories;
mod terms;
mod words;

pub use concepts::{Concept, Glossary};
pub use course::{Chapter, chapters};
pub use search::{CommandNames, Finder, SearchHit, SearchTarget};
#[cfg(target_arch = "wasm32")]
pub(crate) use stories::provide_texts;
pub use stories::{Idea, Story, idea, load_stories, story};
pub use terms::Piece;

#[doc(hidden)]
pub use crate::former::items::explore::*;
