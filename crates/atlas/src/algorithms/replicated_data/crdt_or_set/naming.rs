//! How a run writes its elements: as numbers, or as the items of a shopping list.

use std::any::Any;

use orrery_core::internal::ValueNames;

use super::Indication;

/// The elements from 1 up. They're all singular, so that they fit the same sentences.
const ITEMS: [&str; 9] = ["milk", "tea", "rice", "jam", "salt", "oil", "ham", "soap", "corn"];

pub(super) const VALUE_NAMES: ValueNames = ValueNames { parameter: "items", names: &ITEMS, sentence: update_sentence };

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Naming {
    #[default]
    Numbers,
    Items,
}

impl Naming {
    /// “1” or “milk”.
    pub fn name(self, element: u32) -> String {
        self.phrase("", element)
    }

    /// “element 1” or “milk”. Only a number gets the prefix.
    pub fn phrase(self, prefix: &str, element: u32) -> String {
        match (self, ITEMS.get(element.wrapping_sub(1) as usize)) {
            (Naming::Items, Some(item)) => (*item).to_owned(),
            _ => format!("{prefix}{element}"),
        }
    }
}

fn update_sentence(indication: &dyn Any) -> Option<String> {
    match *indication.downcast_ref::<Indication>()? {
        Indication::Add { element } => Some(format!("adds {}", Naming::Items.name(element))),
        Indication::Remove { element } => Some(format!("removes {}", Naming::Items.name(element))),
        Indication::Merge { .. } => None,
    }
}
