//! Changes of a process's variables in a step, in words.

use crate::model::{ProcessId, Value, Variable};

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
    /// Entries of a list of the same length, by place from 0.
    Entries(Vec<(usize, String, String)>),
}

/// Difference of this value from the one before; `None` if they are equal.
pub fn change(was: &Value, is: &Value) -> Option<ValueChange> {
    if was == is {
        return None;
    }
    let names = |all: &[ProcessId], but: &[ProcessId]| -> Vec<String> {
        all.iter().filter(|one| !but.contains(one)).map(ToString::to_string).collect()
    };
    let texts = |values: &[Value]| -> Vec<String> { values.iter().map(ToString::to_string).collect() };
    Some(match (was, is) {
        (Value::Processes(was), Value::Processes(is)) => {
            ValueChange::Grown { more: names(is, was), less: names(was, is) }
        }
        (Value::List(was), Value::List(is)) => {
            let common = was.iter().zip(is).take_while(|(was, is)| was == is).count();
            let different = || was.iter().zip(is).enumerate().filter(|(_, (was, is))| was != is);
            if common == was.len() || common == is.len() {
                ValueChange::Grown { more: texts(&is[common..]), less: texts(&was[common..]) }
            } else if was.len() == is.len() && different().count() <= MAX_CHANGED_ENTRIES {
                ValueChange::Entries(
                    different().map(|(index, (was, is))| (index, was.to_string(), is.to_string())).collect(),
                )
            } else {
                replaced(&Value::List(was.clone()), &Value::List(is.clone()))
            }
        }
        _ => replaced(was, is),
    })
}

fn replaced(was: &Value, is: &Value) -> ValueChange {
    let short = |value: &Value| {
        let text = value.to_phrase();
        match text.char_indices().nth(MAX_VALUE_CHARS) {
            Some((end, _)) => format!("{}…", &text[..end]),
            None => text,
        }
    };
    ValueChange::Replaced { was: short(was), is: short(is) }
}

/// "log: +x=1", "commit: 3 → 4".
pub fn sentence(name: &str, change: &ValueChange) -> String {
    match change {
        ValueChange::Replaced { was, is } => format!("{name}: {was} → {is}"),
        ValueChange::Grown { .. } => format!("{name}: {}", added_and_removed(change)),
        ValueChange::Entries(entries) => {
            let entries = entries.iter().map(|(index, was, is)| format!("{name}[{index}]: {was} → {is}"));
            entries.collect::<Vec<_>>().join("; ")
        }
    }
}

/// "+B, +C, −D".
pub(in crate::scene) fn added_and_removed(change: &ValueChange) -> String {
    let ValueChange::Grown { more, less } = change else { return String::new() };
    let signed = more.iter().map(|one| format!("+{one}")).chain(less.iter().map(|one| format!("−{one}")));
    let mut text = signed.take(MAX_NAMED_ENTRIES).collect::<Vec<_>>().join(", ");
    let rest = (more.len() + less.len()).saturating_sub(MAX_NAMED_ENTRIES);
    if rest > 0 {
        text.push_str(&format!(" and {rest} more"));
    }
    text
}

/// Differences between a process's variables before a step and after it.
pub fn changes(before: &[Variable], after: &[Variable]) -> Vec<(&'static str, ValueChange)> {
    let one = |now: &Variable| {
        let earlier = before.iter().find(|other| (other.name, other.layer) == (now.name, now.layer))?;
        Some((now.name, change(&earlier.value, &now.value)?))
    };
    after.iter().filter_map(one).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn told(was: Value, is: Value) -> String {
        change(&was, &is).map_or(String::new(), |change| sentence("v", &change))
    }

    #[test]
    fn a_set_says_who_came_and_who_went() {
        let set = |all: &[u16]| Value::Processes(all.iter().copied().map(ProcessId).collect());
        assert_eq!(told(set(&[0, 1]), set(&[0, 2])), "v: +C, −B");
        assert_eq!(told(set(&[]), set(&[3])), "v: +D");
        assert_eq!(told(set(&[1]), set(&[1])), "");
    }

    #[test]
    fn a_list_says_what_was_added_what_was_cut_off_and_which_entries_changed() {
        let list = |all: &[i64]| Value::List(all.iter().copied().map(Value::Number).collect());
        assert_eq!(told(list(&[1, 2]), list(&[1, 2, 3])), "v: +3");
        assert_eq!(told(list(&[1, 2, 3]), list(&[1])), "v: −2, −3");
        assert_eq!(told(list(&[1, 2, 3]), list(&[1, 5, 3])), "v[1]: 2 → 5");
        assert_eq!(told(list(&[1, 2]), list(&[3])), "v: [1, 2] → [3]");
        assert_eq!(told(Value::Number(3), Value::Number(4)), "v: 3 → 4");
    }
}
