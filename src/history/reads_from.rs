//! Reads-from relation: the updates that an answer can come from (Ahamad, Neiger, Burns, Kohli, Hutto: "Causal memory:
//! definitions, implementation, and programming", 1995), for every kind of object.
//!
//! A value that is read comes from an update that put it there, a list or a text from the updates of all its parts, a
//! total from additions that make it up, a lock that is taken from a release, or from nobody. Where several
//! updates fit, each is a possibility.

use super::datum::Datum;
use super::indexed::{ClientOperation, IndexedHistory};
use super::spec::{EMPTY_TEXT, NIL, ObjectOperation, ValueId, decode_counter};

/// Greatest number of possible origins of one answer, and of attempts to find them.
const MAX_CHOICES: usize = 256;
const MAX_TRIES: u32 = 20_000;

/// For one operation: each way in which its answer can have come about, as the updates it comes from.
pub type ReadsFromChoices = Vec<Vec<u32>>;

/// Possible origins of an operation's answer; `None` if there are too many.
pub fn reads_from_choices(indexed: &IndexedHistory, operation: u32) -> Option<ReadsFromChoices> {
    let none = Some(vec![Vec::new()]);
    let Some(invocation) = indexed.operation(operation) else { return none };
    let finder = SourceFinder { indexed, operation, invocation };
    match &invocation.on_object {
        ObjectOperation::Read(Some(value)) | ObjectOperation::Cas { from: value, succeeded: Some(true), .. } => {
            let initial = indexed.initial.first() == Some(value);
            finder.sources_of_values(&[*value], initial)
        }
        ObjectOperation::TakeFirst(Some(value))
        | ObjectOperation::TakeLast(Some(value))
        | ObjectOperation::ReadLogEntry(_, Some(value))
            if *value != NIL =>
        {
            finder.sources_of_values(&[*value], false)
        }
        ObjectOperation::Contains(value, Some(true))
        | ObjectOperation::Remove(value, Some(true))
        | ObjectOperation::Add(value, Some(false)) => finder.sources_of_values(&[*value], false),
        ObjectOperation::ReadSet(Some(values)) | ObjectOperation::ReadLog(Some(values)) => {
            finder.sources_of_values(values, false)
        }
        ObjectOperation::Get(Some(value)) => finder.sources_of_text(*value),
        ObjectOperation::ReadCounter(Some(total)) => {
            finder.sources_of_total(total.wrapping_sub(decode_counter(&indexed.initial)))
        }
        ObjectOperation::Acquire => {
            let releases = finder.candidates(|on_object| *on_object == ObjectOperation::Release);
            let choices = [Vec::new()].into_iter().chain(releases.into_iter().map(|release| vec![release]));
            Some(choices.collect())
        }
        _ => none,
    }
    .filter(|choices| choices.len() <= MAX_CHOICES)
}

struct SourceFinder<'a> {
    indexed: &'a IndexedHistory,
    operation: u32,
    invocation: &'a ClientOperation,
}

impl SourceFinder<'_> {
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
    fn writers_of(&self, value: ValueId) -> Vec<u32> {
        let all = self.indexed.writers[value as usize].as_slice();
        let (early, late) = all.split_at(all.partition_point(|number| *number < self.operation));
        early.iter().rev().chain(late).copied().filter(|number| self.is_source(*number, &|_| true)).collect()
    }

    fn is_source(&self, number: u32, fits: &dyn Fn(&ObjectOperation) -> bool) -> bool {
        let invocation = self
            .indexed
            .operation(number)
            .filter(|invocation| invocation.object == self.invocation.object && invocation.on_object.is_update());
        number != self.operation && invocation.is_some_and(|invocation| fits(&invocation.on_object))
    }

    /// All choices of one update for each of these values; also the empty choice if the `initial` value explains the
    /// answer.
    fn sources_of_values(&self, values: &[ValueId], initial: bool) -> Option<ReadsFromChoices> {
        let mut choices: ReadsFromChoices = vec![Vec::new()];
        for value in values {
            let found = self.writers_of(*value);
            let mut longer = Vec::new();
            for sources in &choices {
                for update in found.iter().filter(|update| !sources.contains(update)) {
                    longer.push(sources.iter().copied().chain([*update]).collect());
                    if longer.len() > MAX_CHOICES {
                        return None;
                    }
                }
            }
            choices = longer;
        }
        if initial {
            choices.push(Vec::new());
        }
        Some(choices)
    }

    /// All choices of a put, or the initial value, and of appends after it that spell this text.
    fn sources_of_text(&self, value: ValueId) -> Option<ReadsFromChoices> {
        let whole =
            self.candidates(|on_object| *on_object == ObjectOperation::Put(value)).into_iter().map(|put| vec![put]);
        let mut choices: ReadsFromChoices = whole.collect();
        if self.indexed.initial == [value] || (value == EMPTY_TEXT && self.indexed.initial.is_empty()) {
            choices.push(Vec::new());
        }
        let Some(text) = self.text(value).filter(|text| !text.is_empty()) else { return Some(choices) };
        let mut tries = 0;
        let first = self.indexed.initial.first().map_or(Some(""), |first| self.text(*first));
        let appends = self.candidates(|on_object| matches!(on_object, ObjectOperation::Append(_)));
        let mut grow = |rest: &str, first: Vec<u32>| -> Option<()> {
            let mut open = vec![(rest.len(), first)];
            while let Some((left, sources)) = open.pop() {
                for append in &appends {
                    tries += 1;
                    if tries > MAX_TRIES || choices.len() > MAX_CHOICES {
                        return None;
                    }
                    let piece = self.written_text(*append).filter(|piece| !piece.is_empty());
                    let Some(piece) = piece else { continue };
                    if sources.contains(append) || !rest[rest.len() - left..].starts_with(piece) {
                        continue;
                    }
                    let longer: Vec<u32> = sources.iter().copied().chain([*append]).collect();
                    match left - piece.len() {
                        0 => choices.push(longer),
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
            if let Some(rest) = self.written_text(put).and_then(|piece| text.strip_prefix(piece)) {
                grow(rest, vec![put])?;
            }
        }
        Some(choices)
    }

    /// Additions that make up a total.
    fn sources_of_total(&self, total: i64) -> Option<ReadsFromChoices> {
        let added = self.candidates(|on_object| matches!(on_object, ObjectOperation::AddToCounter(by) if *by != 0));
        let mut choices = Vec::new();
        let mut open = vec![(0, total, Vec::new())];
        let mut tries = 0;
        while let Some((index, left, sources)) = open.pop() {
            tries += 1;
            if tries > MAX_TRIES {
                return None;
            }
            let Some(update) = added.get(index) else {
                if left == 0 {
                    choices.push(sources);
                }
                continue;
            };
            let Some(ClientOperation { on_object: ObjectOperation::AddToCounter(by), .. }) =
                self.indexed.operation(*update)
            else {
                continue;
            };
            let longer = sources.iter().copied().chain([*update]).collect();
            open.push((index + 1, left, sources));
            open.push((index + 1, left.wrapping_sub(*by), longer));
        }
        Some(choices)
    }

    fn text(&self, value: ValueId) -> Option<&str> {
        match &self.indexed.values[value as usize] {
            Datum::Text(text) => Some(text),
            _ => None,
        }
    }

    fn written_text(&self, update: u32) -> Option<&str> {
        match self.indexed.operation(update)?.on_object {
            ObjectOperation::Put(value) | ObjectOperation::Append(value) => self.text(value),
            _ => None,
        }
    }
}
