//! The chapters of the course.

use crate::catalog;

/// Chapter, with the algorithms that belong to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chapter {
    pub title: &'static str,
    /// Ids of its algorithms, in the order in which to study them.
    pub algorithms: &'static [&'static str],
    /// Ids of related algorithms that belong to other chapters.
    pub also: &'static [&'static str],
}

/// All chapters, in the order of the course.
pub fn chapters() -> impl Iterator<Item = Chapter> {
    catalog::CHAPTERS.iter().map(|&(title, algorithms)| {
        let also =
            catalog::RELATED_BY_CHAPTER.iter().find(|(chapter, _)| *chapter == title).map_or(&[][..], |(_, ids)| ids);
        Chapter { title, algorithms, also }
    })
}
