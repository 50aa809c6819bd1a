//! A replica's letters and tombstones. Edits are near the start of the text, so they don't read the elements after them.

use std::collections::VecDeque;
use std::ops::Deref;

use super::*;
use crate::model::digest_of;

/// Hashes as a vector of its elements does, because the other fields follow from those.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct List {
    elements: VecDeque<Element>,
    /// The digest and the number of visible letters of each suffix, the shortest first.
    suffixes: Unhashed<Vec<(u64, usize)>>,
    /// The visible letters, which take one byte each.
    text: Unhashed<String>,
}

impl List {
    pub fn text(&self) -> &str {
        &self.text
    }

    pub fn digest(&self) -> u64 {
        self.longest_suffix().0
    }

    pub fn insert(&mut self, index: usize, element: Element) {
        self.elements.insert(index, element);
        self.refresh(index + 1);
    }

    pub fn mark_deleted(&mut self, index: usize) {
        self.elements[index].deleted = true;
        self.refresh(index + 1);
    }

    pub fn remove(&mut self, id: LamportTimestamp) {
        self.elements.retain(|element| element.id != id);
        self.refresh(self.elements.len());
    }

    fn longest_suffix(&self) -> (u64, usize) {
        self.suffixes.last().copied().unwrap_or_default()
    }

    /// Catches up with a change among the first `count` elements.
    fn refresh(&mut self, count: usize) {
        self.suffixes.truncate(self.elements.len() - count);
        let outdated = self.text.len() - self.longest_suffix().1;
        let visible = self.elements.range(..count).filter(|element| !element.deleted);
        let start: String = visible.map(|element| char::from(element.letter.0)).collect();
        *self.text = start + &self.text[outdated..];
        for element in self.elements.range(..count).rev() {
            let (digest, letters) = self.longest_suffix();
            self.suffixes.push((digest_of(&(digest, element)), letters + usize::from(!element.deleted)));
        }
    }
}

impl Deref for List {
    type Target = VecDeque<Element>;

    fn deref(&self) -> &VecDeque<Element> {
        &self.elements
    }
}
