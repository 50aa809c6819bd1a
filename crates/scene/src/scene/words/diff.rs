//! Changes of a process's variables in a step, in words.

use crate::model::{ProcessId, ProcessNames, Value, Variable};

/// Greatest number of changed entries of a list that are told one by one.
const MAX_CHANGED_ENTRIES: usize = 3;
/// Greatest number of added or removed entries that are named, and greatest length of a value in characters.
const MAX_NAMED_ENTRIES: usize = 6;
const MAX_VALUE_CHARS: usize = 60;

/// Difference of a value from the one before.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ValueChange {
    /// Another value in its place.
    Replaced { was: String, is: String },
    /// Members added to (`more`) and removed from (`less`) a set or the end of a list.
    Grown { more: Vec<String>, less: Vec<String> },
    /// Changed entries of a list of the same length: index, old value, new value.
    Entries(Vec<(usize, String, String)>),
}

/// Difference of this value from the one before; `None` if they are equal.
pub fn change(old: &Value, new: &Value, names: ProcessNames<'_>) -> Option<ValueChange> {
    if old == new {
        return None;
    }
    let difference = |all: &[ProcessId], excluded: &[ProcessId]| -> Vec<String> {
        names.of_each(all.iter().filter(|one| !excluded.contains(one)))
    };
    let texts = |values: &[Value]| -> Vec<String> { values.iter().map(|value| value.to_text(names)).collect() };
    Some(match (old, new) {
        (Value::Processes(old), Value::Processes(new)) => {
            ValueChange::Grown { more: difference(new, old), less: difference(old, new) }
        }
        (Value::List(old), Value::List(new)) => {
            let prefix_len = old.iter().zip(new).take_while(|(old, new)| old == new).count();
            let different = || old.iter().zip(new).enumerate().filter(|(_, (old, new))| old != new);
            if prefix_len == old.len() || prefix_len == new.len() {
                ValueChange::Grown { more: texts(&new[prefix_len..]), less: texts(&old[prefix_len..]) }
            } else if old.len() == new.len() && different().count() <= MAX_CHANGED_ENTRIES {
                ValueChange::Entries(
                    different().map(|(index, (old, new))| (index, old.to_text(names), new.to_text(names))).collect(),
                )
            } else {
                replaced(&Value::List(old.clone()), &Value::List(new.clone()), names)
            }
        }
        _ => replaced(old, new, names),
    })
}

fn replaced(old: &Value, new: &Value, names: ProcessNames<'_>) -> ValueChange {
    let shorten = |value: &Value| {
        let text = value.to_phrase(names);
        match text.char_indices().nth(MAX_VALUE_CHARS) {
            Some((end, _)) => format!("{}…", &text[..end]),
            None => text,
        }
    };
    ValueChange::Replaced { was: shorten(old), is: shorten(new) }
}

/// A change as text: "log: +x=1", "commit: 3 → 4".
pub fn sentence(name: &str, change: &ValueChange) -> String {
    match change {
        ValueChange::Replaced { was: old, is: new } => format!("{name}: {old} → {new}"),
        ValueChange::Grown { .. } => format!("{name}: {}", added_and_removed(change)),
        ValueChange::Entries(entries) => {
            let entries = entries.iter().map(|(index, old, new)| format!("{name}[{index}]: {old} → {new}"));
            entries.collect::<Vec<_>>().join("; ")
        }
    }
}

/// The added and removed members as text: "+B, +C, −D".
pub(in crate::scene) fn added_and_removed(change: &ValueChange) -> String {
    let ValueChange::Grown { more: added, less: removed } = change else { return String::new() };
    let signed = added.iter().map(|one| format!("+{one}")).chain(removed.iter().map(|one| format!("−{one}")));
    let mut text = signed.take(MAX_NAMED_ENTRIES).collect::<Vec<_>>().join(", ");
    let omitted_count = (added.len() + removed.len()).saturating_sub(MAX_NAMED_ENTRIES);
    if omitted_count > 0 {
        text.push_str(&format!(" and {omitted_count} more"));
    }
    text
}

/// Differences between a process's variables before a step and after it.
pub fn changes(before: &[Variable], after: &[Variable], names: ProcessNames<'_>) -> Vec<(&'static str, ValueChange)> {
    let change_of = |now: &Variable| {
        let earlier = before.iter().find(|other| (other.name, other.layer) == (now.name, now.layer))?;
        Some((now.name, change(&earlier.value, &now.value, names)?))
    };
    after.iter().filter_map(change_of).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn describe(old: Value, new: Value) -> String {
        change(&old, &new, ProcessNames::LETTERS).map_or(String::new(), |change| sentence("v", &change))
    }

    #[test]
    fn a_set_says_who_came_and_who_went() {
        let set = |all: &[u16]| Value::Processes(all.iter().copied().map(ProcessId).collect());
        assert_eq!(describe(set(&[0, 1]), set(&[0, 2])), "v: +C, −B");
        assert_eq!(describe(set(&[]), set(&[3])), "v: +D");
        assert_eq!(describe(set(&[1]), set(&[1])), "");
    }

    #[test]
    fn a_list_says_what_was_added_what_was_cut_off_and_which_entries_changed() {
        let list = |all: &[i64]| Value::List(all.iter().copied().map(Value::Number).collect());
        assert_eq!(describe(list(&[1, 2]), list(&[1, 2, 3])), "v: +3");
        assert_eq!(describe(list(&[1, 2, 3]), list(&[1])), "v: −2, −3");
        assert_eq!(describe(list(&[1, 2, 3]), list(&[1, 5, 3])), "v[1]: 2 → 5");
        assert_eq!(describe(list(&[1, 2]), list(&[3])), "v: [1, 2] → [3]");
        assert_eq!(describe(Value::Number(3), Value::Number(4)), "v: 3 → 4");
    }
}
