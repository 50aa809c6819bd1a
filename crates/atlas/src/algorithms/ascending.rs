//! Compares two sorted collections in one pass, instead of searching one for each element of the other.

/// A test for whether a value is among these ascending items. It must be asked about values in ascending order too.
pub fn among<'a, T: Ord + 'a>(mut items: impl Iterator<Item = &'a T>) -> impl FnMut(&T) -> bool {
    let mut next = items.next();
    move |value| {
        while next.is_some_and(|item| item < value) {
            next = items.next();
        }
        next == Some(value)
    }
}

/// The ascending `items` that aren't among the ascending `known` ones.
pub fn missing<'a, T: Copy + Ord + 'a>(
    items: impl Iterator<Item = &'a T>,
    known: impl Iterator<Item = &'a T>,
) -> Vec<T> {
    let mut is_known = among(known);
    items.copied().filter(|item| !is_known(item)).collect()
}
