//! Methods of collections.

use super::collections::change_at;
use super::datum::Datum;
use super::expressions::placed;
use super::interpreter::{Interpreter, Outcome, fault};
use super::mistake::{Place, Problem};
use super::phrases::{ChangingMethod, ReadingMethod};
use super::syntax::{Node, Target};

impl<'p> Interpreter<'p, '_> {
    /// Calls a method that changes nothing.
    pub fn asked(&mut self, place: Place, object: &Datum, method: ReadingMethod, given: &[Datum]) -> Outcome<Datum> {
        self.work(place, object.size() / 8)?;
        let pairs: Vec<(&Datum, &Datum)> = match object {
            Datum::Map(map) => map.items.iter().collect(),
            Datum::Set(set) if set.items.is_empty() => Vec::new(),
            other => return fault(place, Problem::Kind { wanted: "a map", found: self.described(other) }),
        };
        let found = match (method, given) {
            (ReadingMethod::Get, [key, rest @ ..]) => {
                let found = pairs.iter().find(|(known, _)| *known == key).map(|(_, value)| (*value).clone());
                return Ok(found.or_else(|| rest.first().cloned()).unwrap_or(Datum::Nothing));
            }
            (ReadingMethod::Values, _) => Datum::list(pairs.into_iter().map(|(_, value)| value.clone()).collect()),
            (ReadingMethod::Items, _) => {
                let pair = |(key, value): (&Datum, &Datum)| Datum::list(vec![key.clone(), value.clone()]);
                pairs.into_iter().map(pair).collect::<Result<Vec<_>, _>>().and_then(Datum::list)
            }
            _ => Datum::list(pairs.into_iter().map(|(key, _)| key.clone()).collect()),
        };
        placed(place, found)
    }

    /// Calls a method that changes a variable, or what stands inside one.
    pub fn changed(&mut self, target: &'p Target, method: ChangingMethod, given: &'p [Node]) -> Outcome<Datum> {
        let given = self.all(given)?;
        let path = self.path(target)?;
        let words = &self.program.words;
        self.alter(target, |root| change_at(root, &path, words, &mut |object| change(object, method, &given, words)))
    }
}

/// Changes a collection. Returns what was taken out of it.
fn change(object: &mut Datum, method: ChangingMethod, given: &[Datum], words: &[String]) -> Result<Datum, Problem> {
    let first = || given.first().cloned().unwrap_or(Datum::Nothing);
    let wanted = match method {
        ChangingMethod::Clear | ChangingMethod::Remove | ChangingMethod::Pop => "a collection",
        ChangingMethod::Add | ChangingMethod::Discard => "a set",
        ChangingMethod::Append | ChangingMethod::Insert => "a list",
    };
    let changed = match (method, &object) {
        (ChangingMethod::Clear, Datum::List(_)) => object.change_list(|list| {
            list.clear();
            Ok(Datum::Nothing)
        }),
        (ChangingMethod::Clear, Datum::Set(_) | Datum::Map(_)) => {
            *object = Datum::empty();
            return Ok(Datum::Nothing);
        }
        (ChangingMethod::Pop, Datum::Map(_) | Datum::Set(_)) => object.change_map(|map| {
            let found = map.remove(&first()).or_else(|| given.get(1).cloned());
            found.ok_or_else(|| Problem::NoEntry { key: first().written(words) })
        }),
        (ChangingMethod::Add | ChangingMethod::Discard | ChangingMethod::Remove, Datum::Set(_)) => {
            object.change_set(|set| {
                match method {
                    ChangingMethod::Add => _ = set.insert(first()),
                    _ if !set.remove(&first()) && method == ChangingMethod::Remove => {
                        return Err(Problem::NotIn { key: first().written(words) });
                    }
                    _ => {}
                }
                Ok(Datum::Nothing)
            })
        }
        (ChangingMethod::Add | ChangingMethod::Discard, _) => None,
        _ => object.change_list(|list| change_list(list, method, given, words)),
    };
    changed.unwrap_or_else(|| Err(Problem::Kind { wanted, found: object.described(words) }))
}

fn change_list(
    list: &mut Vec<Datum>,
    method: ChangingMethod,
    given: &[Datum],
    words: &[String],
) -> Result<Datum, Problem> {
    let number = |datum: &Datum| match datum {
        Datum::Number(number) => Ok(*number),
        other => Err(Problem::Kind { wanted: "a number", found: other.described(words) }),
    };
    let length = i64::try_from(list.len()).unwrap_or(i64::MAX);
    match (method, given) {
        (ChangingMethod::Insert, [index, value, ..]) => {
            let index = number(index)?;
            let place = if index < 0 { index.saturating_add(length).max(0) } else { index.min(length) };
            list.insert(usize::try_from(place).unwrap_or_default(), value.clone());
        }
        (ChangingMethod::Append, [value, ..]) => list.push(value.clone()),
        (ChangingMethod::Remove, [value, ..]) => {
            let place = list.iter().position(|item| item == value);
            list.remove(place.ok_or_else(|| Problem::NotIn { key: value.written(words) })?);
        }
        (_, []) if list.is_empty() => return Err(Problem::Empty { what: "element to take" }),
        (_, given) => {
            let index = given.first().map_or(Ok(-1), number)?;
            let from_start = if index < 0 { index.saturating_add(length) } else { index };
            let place = usize::try_from(from_start).ok().filter(|place| *place < list.len());
            return Ok(list.remove(place.ok_or(Problem::NoElement { length: length.unsigned_abs(), index })?));
        }
    }
    Ok(Datum::Nothing)
}
