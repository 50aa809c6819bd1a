//! [`DynValue`]: a state, a message or a stored record without its type.

use std::any::Any;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use super::stack;
use crate::model::{StateHasher, is_for_fingerprint};

/// Value whose type the simulator does not know: a state, a message, a stored record, a ghost.
///
/// Every method is compiled once for each such type, so the trait is kept minimal.
pub trait DynValue: Any {
    fn copy(&self) -> Rc<dyn DynValue>;
    /// Feeds the value to a hasher, for its fingerprint.
    fn print(&self, hasher: &mut StateHasher<'_>);
    /// Whether the values are known to be equal, even in the fields that their fingerprints leave out.
    #[doc(hidden)]
    fn is_identical(&self, _other: &dyn Any) -> bool {
        false
    }
}

impl<T: Clone + Eq + Hash + 'static> DynValue for T {
    fn copy(&self) -> Rc<dyn DynValue> {
        Rc::new(self.clone())
    }
    fn print(&self, hasher: &mut StateHasher<'_>) {
        self.hash(hasher);
    }
    fn is_identical(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }
}

impl dyn DynValue {
    pub fn as_any(&self) -> &dyn Any {
        self
    }

    pub fn digest(&self) -> u64 {
        self.digest_renamed(None)
    }

    /// Digest under a renaming of the processes.
    pub fn digest_renamed(&self, renaming: Option<&[u64]>) -> u64 {
        let mut hasher = StateHasher::new(renaming);
        self.print(&mut hasher);
        hasher.finish()
    }

    /// The number by which a search recognizes the value.
    pub(crate) fn fingerprint(&self, renaming: Option<&[u64]>) -> u64 {
        let mut hasher = StateHasher::for_fingerprint(renaming);
        self.print(&mut hasher);
        hasher.finish()
    }

    /// Feeds a hasher the value's fingerprint or its digest, whichever that hasher computes.
    pub(super) fn print_as_word(&self, hasher: &mut StateHasher<'_>) {
        let word = if is_for_fingerprint(hasher) { self.fingerprint(None) } else { self.digest() };
        hasher.mix(word);
    }

    /// State of the algorithm, without the state of a link layer around it.
    pub fn without_links(&self) -> &dyn Any {
        stack::without_links(self)
    }

    /// Whether two values are equal. They are compared by their digests, as worlds are.
    pub(super) fn equals(&self, other: &dyn DynValue) -> bool {
        self.digest() == other.digest()
    }
}

/// Value behind a shared pointer, for changing it. It is copied first if it has another owner.
pub(super) fn make_mut(object: &mut Rc<dyn DynValue>) -> &mut dyn DynValue {
    if Rc::get_mut(object).is_none() {
        // `(**object)` because the shared pointer itself is a `DynValue` too.
        *object = (**object).copy();
    }
    Rc::get_mut(object).expect("a fresh copy has one owner")
}
