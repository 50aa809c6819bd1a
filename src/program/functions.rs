//! Functions: those of the language, and those of the program.

use std::cmp::Ordering;

use super::datum::Datum;
use super::expressions::placed;
use super::interpreter::{Interpreter, Outcome, fault};
use super::limits::{MAX_CALLS, MAX_SIZE};
use super::mistake::{Place, Problem};
use super::phrases::Builtin;
use super::syntax::Node;

impl<'p> Interpreter<'p, '_> {
    /// Calls a function of the program.
    pub fn call(&mut self, place: Place, function: u16, arguments: &'p [Node]) -> Outcome<Datum> {
        let arguments = self.all(arguments)?;
        let Some(function) = self.program.functions.get(usize::from(function)) else { return Ok(Datum::Nothing) };
        if self.calls >= MAX_CALLS {
            return fault(place, Problem::Calls);
        }
        self.calls += 1;
        let found = self.run(&function.handler, &arguments);
        self.calls -= 1;
        found
    }

    pub fn builtin(&mut self, place: Place, builtin: Builtin, arguments: &'p [Node]) -> Outcome<Datum> {
        let Some(first) = arguments.first() else { return Ok(initial(builtin)) };
        match builtin {
            Builtin::Len => {
                let value = self.value(first)?;
                let wanted = Problem::Kind { wanted: "a list, set or map", found: self.described(&value) };
                value.count().map_or_else(|| fault(first.place, wanted), |len| Ok(Datum::Number(i64::from(len))))
            }
            Builtin::Abs => {
                let number = self.number(first)?.checked_abs();
                number.map_or_else(|| fault(place, Problem::Overflow), |number| Ok(Datum::Number(number)))
            }
            Builtin::Min => self.extreme(arguments, Ordering::Less, "least element"),
            Builtin::Max => self.extreme(arguments, Ordering::Greater, "greatest element"),
            Builtin::Sum => {
                let mut sum = 0_i64;
                for item in self.elements(first)? {
                    // As in Python, True counts 1.
                    let item = if let Datum::Truth(truth) = item { Datum::Number(truth.into()) } else { item };
                    let Datum::Number(number) = item else {
                        let found = self.described(&item);
                        return fault(first.place, Problem::Kind { wanted: "a list of numbers", found });
                    };
                    let Some(next) = sum.checked_add(number) else { return fault(place, Problem::Overflow) };
                    sum = next;
                }
                Ok(Datum::Number(sum))
            }
            Builtin::Sorted => self.sorted(first),
            Builtin::List => self.elements(first).and_then(|items| placed(place, Datum::list(items))),
            Builtin::Set => {
                let items = self.elements(first)?.into_iter().collect();
                placed(place, Datum::set(items))
            }
            Builtin::Range => self.range(place, arguments),
            Builtin::Any => self.count(first).map(|(yes, _)| Datum::Truth(yes > 0)),
            Builtin::All => self.count(first).map(|(yes, all)| Datum::Truth(yes == all)),
            Builtin::Count => self.count(first).map(|(yes, _)| Datum::Number(yes)),
            Builtin::Random => {
                let (from, to) = (self.number(first)?, self.number(arguments.get(1).unwrap_or(first))?);
                let span = to.checked_sub(from).and_then(|span| u64::try_from(span).ok());
                let Some(span) = span else { return fault(place, Problem::Range) };
                let drawn = self.around.random_below(span.saturating_add(1));
                Ok(Datum::Number(from.saturating_add_unsigned(drawn)))
            }
        }
    }

    /// Number of elements that are true, and of all.
    fn count(&mut self, node: &'p Node) -> Outcome<(i64, i64)> {
        let (mut yes, mut all) = (0, 0);
        for item in self.elements(node)? {
            let Datum::Truth(truth) = item else {
                return fault(node.place, Problem::NotTruth { found: self.described(&item) });
            };
            (yes, all) = (yes + i64::from(truth), all + 1);
        }
        Ok((yes, all))
    }

    /// Least or greatest of several values, or of the elements of one.
    fn extreme(&mut self, arguments: &'p [Node], wanted: Ordering, what: &'static str) -> Outcome<Datum> {
        let place = arguments.first().map(|node| node.place).unwrap_or_default();
        let items = match arguments {
            [only] => self.elements(only)?,
            several => self.all(several)?,
        };
        let mut items = items.into_iter();
        let Some(mut best) = items.next() else { return fault(place, Problem::Empty { what }) };
        for item in items {
            match item.order(&best) {
                Some(order) if order == wanted => best = item,
                Some(_) => {}
                None => return self.unordered(&item, &best, place),
            }
        }
        Ok(best)
    }

    fn unordered<T>(&self, left: &Datum, right: &Datum, place: Place) -> Outcome<T> {
        let (left, right) = (self.described(left), self.described(right));
        fault(place, Problem::Operands { sign: "<", left, right })
    }

    fn sorted(&mut self, node: &'p Node) -> Outcome<Datum> {
        let mut items = self.elements(node)?;
        if let Some(pair) = items.windows(2).find(|pair| matches!(pair, [a, b] if a.order(b).is_none())) {
            return self.unordered(&pair[0], &pair[1], node.place);
        }
        // The order of all values is that of the language wherever it has one.
        items.sort();
        placed(node.place, Datum::list(items))
    }

    fn range(&mut self, place: Place, arguments: &'p [Node]) -> Outcome<Datum> {
        let numbers = arguments.iter().map(|node| self.number(node)).collect::<Outcome<Vec<i64>>>()?;
        let (from, to, step) = match numbers.as_slice() {
            [to] => (0, *to, 1),
            [from, to] => (*from, *to, 1),
            [from, to, step] => (*from, *to, *step),
            _ => return Ok(Datum::empty()),
        };
        if step == 0 {
            return fault(place, Problem::DivisionByZero);
        }
        let mut items = Vec::new();
        let mut next = Some(from);
        while let Some(number) = next.filter(|next| if step > 0 { *next < to } else { *next > to }) {
            if items.len() >= MAX_SIZE as usize {
                return fault(place, Problem::Size);
            }
            items.push(Datum::Number(number));
            next = number.checked_add(step);
        }
        self.work(place, u32::try_from(items.len()).unwrap_or(u32::MAX) / 8)?;
        placed(place, Datum::list(items))
    }
}

/// What a function makes of nothing: `list()` and `set()`.
fn initial(builtin: Builtin) -> Datum {
    match builtin {
        Builtin::List => Datum::list(Vec::new()).unwrap_or(Datum::Nothing),
        _ => Datum::empty(),
    }
}
