//! Reads-from relation: the updates that an answer can come from (Ahamad, Neiger, Burns, Kohli, Hutto: "Causal memory:
//! definitions, implementation, and programming", 1995), for every kind of object.
//!
//! A value that is read comes from an update that put it there, a list or a text from the updates of all its parts, a
//! total from additions that make it up, a lock that is taken from a release, or from nobody. Where several
//! updates fit, each is a possibility.

use super::datum::Datum;
use super::indexed::{ClientOperation, IndexedHistory};
use super::spec::{EMPTY, NIL, ObjectOperation, ValueId, number_of};

/// Greatest number of possible origins of one answer, and of attempts to find them.
const MAX_WAYS: usize = 256;
const MAX_TRIES: u32 = 20_000;

/// For one operation: each way in which its answer can have come about, as the updates it comes from.
pub type ReadsFromChoices = Vec<Vec<u32>>;

/// Possible origins of an operation's answer; `None` if there are too many.
pub fn reads_from_choices(indexed: &IndexedHistory, operation: u32) -> Option<ReadsFromChoices> {
    let none = Some(vec![Vec::new()]);
    let Some(invocation) = indexed.operation(operation) else { return none };
    let finder = Finder { indexed, operation, invocation };
    match &invocation.on_object {
        ObjectOperation::Read(Some(value)) | ObjectOperation::Cas { from: value, done: Some(true), .. } => {
            let initial = indexed.initial.first() == Some(value);
            finder.product(&[*value], initial)
        }
        ObjectOperation::TakeFirst(Some(value))
        | ObjectOperation::TakeLast(Some(value))
        | ObjectOperation::Entry(_, Some(value))
            if *value != NIL =>
        {
            finder.product(&[*value], false)
        }
        ObjectOperation::Contains(value, Some(true))
        | ObjectOperation::Remove(value, Some(true))
        | ObjectOperation::Add(value, Some(false)) => finder.product(&[*value], false),
        ObjectOperation::Elements(Some(values)) | ObjectOperation::Entries(Some(values)) => {
            finder.product(values, false)
        }
        ObjectOperation::Get(Some(value)) => finder.pieces(*value),
        ObjectOperation::Total(Some(total)) => finder.sum(total.wrapping_sub(number_of(&indexed.initial))),
        ObjectOperation::Acquire => {
            let releases = finder.candidates(|on_object| *on_object == ObjectOperation::Release);
            let ways = [Vec::new()].into_iter().chain(releases.into_iter().map(|release| vec![release]));
            Some(ways.collect())
        }
        _ => none,
    }
    .filter(|ways| ways.len() <= MAX_WAYS)
}

struct Finder<'a> {
    indexed: &'a IndexedHistory,
    operation: u32,
    invocation: &'a ClientOperation,
}

impl Finder<'_> {
    /// Updates of the same object, the likeliest first: those called latest before the answer, then what came after.
    fn candidates(&self, fits: impl Fn(&ObjectOperation) -> bool) -> Vec<u32> {
        let all = self.indexed.operations.len() as u32;
        (0..self.operation)
            .rev()
            .chain(self.operation + 1..all)
            .filter(|number| self.is_source(*number, &fits))
            .collect()
    }

    /// Possible sources among the updates that put this value, in the order of `candidates`.
    fn putting(&self, value: ValueId) -> Vec<u32> {
        let all = self.indexed.put[value as usize].as_slice();
        let (early, late) = all.split_at(all.partition_point(|number| *number < self.operation));
        early.iter().rev().chain(late).copied().filter(|number| self.is_source(*number, &|_| true)).collect()
    }

    fn is_source(&self, number: u32, fits: &dyn Fn(&ObjectOperation) -> bool) -> bool {
        let invocation = self
            .indexed
            .operation(number)
            .filter(|invocation| invocation.object == self.invocation.object && invocation.on_object.changes());
        number != self.operation && invocation.is_some_and(|invocation| fits(&invocation.on_object))
    }

    /// One update for each of these values, or for none if `initial`.
    fn product(&self, values: &[ValueId], initial: bool) -> Option<ReadsFromChoices> {
        let mut ways: ReadsFromChoices = vec![Vec::new()];
        for value in values {
            let found = self.putting(*value);
            let mut longer = Vec::new();
            for way in &ways {
                for update in found.iter().filter(|update| !way.contains(update)) {
                    longer.push(way.iter().copied().chain([*update]).collect());
                    if longer.len() > MAX_WAYS {
                        return None;
                    }
                }
            }
            ways = longer;
        }
        if initial {
            ways.push(Vec::new());
        }
        Some(ways)
    }

    /// A text from what was put, or what was there at first, and then appended.
    fn pieces(&self, value: ValueId) -> Option<ReadsFromChoices> {
        let whole =
            self.candidates(|on_object| *on_object == ObjectOperation::Put(value)).into_iter().map(|put| vec![put]);
        let mut ways: ReadsFromChoices = whole.collect();
        if self.indexed.initial == [value] || (value == EMPTY && self.indexed.initial.is_empty()) {
            ways.push(Vec::new());
        }
        let Some(text) = self.text(value).filter(|text| !text.is_empty()) else { return Some(ways) };
        let mut tries = 0;
        let first = self.indexed.initial.first().map_or(Some(""), |first| self.text(*first));
        let appends = self.candidates(|on_object| matches!(on_object, ObjectOperation::Append(_)));
        let mut grow = |rest: &str, first: Vec<u32>| -> Option<()> {
            let mut open = vec![(rest.len(), first)];
            while let Some((left, way)) = open.pop() {
                for append in &appends {
                    tries += 1;
                    if tries > MAX_TRIES || ways.len() > MAX_WAYS {
                        return None;
                    }
                    let piece = self.piece(*append).filter(|piece| !piece.is_empty());
                    let Some(piece) = piece else { continue };
                    if way.contains(append) || !rest[rest.len() - left..].starts_with(piece) {
                        continue;
                    }
                    let longer: Vec<u32> = way.iter().copied().chain([*append]).collect();
                    match left - piece.len() {
                        0 => ways.push(longer),
                        left => open.push((left, longer)),
                    }
                }
            }
            Some(())
        };
        if let Some(rest) = first.and_then(|first| text.strip_prefix(first)) {
            grow(rest, Vec::new())?;
        }
        for put in self.candidates(|on_object| matches!(on_object, ObjectOperation::Put(_))) {
            if let Some(rest) = self.piece(put).and_then(|piece| text.strip_prefix(piece)) {
                grow(rest, vec![put])?;
            }
        }
        Some(ways)
    }

    /// Additions that make up a total.
    fn sum(&self, total: i64) -> Option<ReadsFromChoices> {
        let added = self.candidates(|on_object| matches!(on_object, ObjectOperation::Count(by) if *by != 0));
        let mut ways = Vec::new();
        let mut open = vec![(0, total, Vec::new())];
        let mut tries = 0;
        while let Some((place, left, way)) = open.pop() {
            tries += 1;
            if tries > MAX_TRIES {
                return None;
            }
            let Some(update) = added.get(place) else {
                if left == 0 {
                    ways.push(way);
                }
                continue;
            };
            let Some(ClientOperation { on_object: ObjectOperation::Count(by), .. }) = self.indexed.operation(*update)
            else {
                continue;
            };
            let longer = way.iter().copied().chain([*update]).collect();
            open.push((place + 1, left, way));
            open.push((place + 1, left.wrapping_sub(*by), longer));
        }
        Some(ways)
    }

    fn text(&self, value: ValueId) -> Option<&str> {
        match &self.indexed.values[value as usize] {
            Datum::Text(text) => Some(text),
            _ => None,
        }
    }

    fn piece(&self, update: u32) -> Option<&str> {
        match self.indexed.operation(update)?.on_object {
            ObjectOperation::Put(value) | ObjectOperation::Append(value) => self.text(value),
            _ => None,
        }
    }
}
