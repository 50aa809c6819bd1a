//! Names that outlive a program, because recorded events keep some.
//!
//! Each is kept once. Whoever types a program runs many versions of it, so there is a limit.

use std::cell::Cell;
use std::collections::BTreeSet;

use crate::model::interned;

/// Most bytes of all names together: those of some ten thousand versions.
const MAX_BYTES: usize = 1_000_000;

/// Name of whatever came after the limit.
const PLACEHOLDER: &str = "…";

thread_local! {
    static INTERNED: Cell<BTreeSet<&'static str>> = const { Cell::new(BTreeSet::new()) };
    static INTERNED_BYTES: Cell<usize> = const { Cell::new(0) };
}

/// The same text, for as long as the program runs; “…” once there are too many.
pub fn intern_bounded(text: &str) -> &'static str {
    let mut known = INTERNED.take();
    let found = known.get(text).copied().unwrap_or_else(|| {
        let size = INTERNED_BYTES.get() + text.len();
        if size > MAX_BYTES {
            return PLACEHOLDER;
        }
        INTERNED_BYTES.set(size);
        let text = interned(text);
        known.insert(text);
        text
    });
    INTERNED.set(known);
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_kept_once_and_not_without_end() {
        assert!(std::ptr::eq(intern_bounded("clock"), intern_bounded("clock")));
        let names = (0..200_000).map(|number| format!("name{number}")).collect::<Vec<_>>();
        assert_eq!(names.iter().map(|name| intern_bounded(name)).filter(|name| *name != PLACEHOLDER).count(), 111_110);
        assert_eq!(intern_bounded("clock"), "clock");
    }
}
