//! Names that outlive a program, because recorded events keep some.
//!
//! Each is kept once. Whoever types a program runs many versions of it, so there is a limit.

use std::cell::Cell;
use std::collections::BTreeSet;

use crate::model::interned;

/// Most bytes of all names together: those of some ten thousand versions.
const MAX_BYTES: usize = 1_000_000;

/// Name of whatever came after the limit.
const NAMELESS: &str = "…";

thread_local! {
    static KEPT: Cell<BTreeSet<&'static str>> = const { Cell::new(BTreeSet::new()) };
    static SIZE: Cell<usize> = const { Cell::new(0) };
}

/// The same text, for as long as the program runs; “…” once there are too many.
pub fn kept(text: &str) -> &'static str {
    let mut known = KEPT.take();
    let found = known.get(text).copied().unwrap_or_else(|| {
        let size = SIZE.get() + text.len();
        if size > MAX_BYTES {
            return NAMELESS;
        }
        SIZE.set(size);
        let text = interned(text);
        known.insert(text);
        text
    });
    KEPT.set(known);
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_kept_once_and_not_without_end() {
        assert!(std::ptr::eq(kept("clock"), kept("clock")));
        let names = (0..200_000).map(|number| format!("name{number}")).collect::<Vec<_>>();
        assert_eq!(names.iter().map(|name| kept(name)).filter(|name| *name != NAMELESS).count(), 111_110);
        assert_eq!(kept("clock"), "clock");
    }
}
