//! Wrappers that keep a field out of a state's hash: always, outside a search, or while it has its default value.
//!
//! **Invariant:** adding such a field to a state does not change the digests of runs that do not use it.

use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};

use super::digest::is_for_fingerprint;

/// Field that is hashed only while it differs from its default, so that adding it to a state keeps the digests of
/// released runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Added<T>(pub T);

impl<T: Hash + Default + PartialEq> Hash for Added<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if self.0 != T::default() {
            self.0.hash(state);
        }
    }
}

/// Field that is never hashed, so a search takes two states that differ only in it for the same state. That is why no
/// handler may read it, and no property's verdict may depend on a value that an earlier step left in it.
///
/// The exceptions are an index or a running total that follows from the hashed state, and a cache that is validated
/// against that state before each use. Handlers and properties may read one, as long as it gives the same answers as
/// reading that state would.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Unhashed<T>(pub T);

impl<T> Hash for Unhashed<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// Field that a property reads, but that released runs didn't have. A search tells its values apart, but a digest doesn't.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Undigested<T>(pub T);

impl<T: Hash> Hash for Undigested<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if is_for_fingerprint(state) {
            self.0.hash(state);
        }
    }
}

impl<T> Deref for Added<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> DerefMut for Added<T> {
    fn deref_mut(&mut self) -> &mut T {
        &mut self.0
    }
}

impl<T> Deref for Unhashed<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> DerefMut for Unhashed<T> {
    fn deref_mut(&mut self) -> &mut T {
        &mut self.0
    }
}

impl<T> Deref for Undigested<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> DerefMut for Undigested<T> {
    fn deref_mut(&mut self) -> &mut T {
        &mut self.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{digest_of, fingerprint_of};

    #[test]
    fn an_undigested_field_only_changes_the_fingerprint() {
        assert_eq!(digest_of(&(7u32, Undigested(9u32))), digest_of(&(7u32,)));
        assert_ne!(fingerprint_of(&Undigested(8u32)), fingerprint_of(&Undigested(9u32)));
    }

    #[test]
    fn an_added_field_is_hashed_only_if_not_default() {
        assert_eq!(digest_of(&(7u32, Added(false))), digest_of(&(7u32,)));
        assert_ne!(digest_of(&(7u32, Added(true))), digest_of(&(7u32,)));
        assert_eq!(digest_of(&(7u32, Unhashed(9u32))), digest_of(&(7u32,)));
    }
}
