//! Steps of the counters and the register in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::waited;

/// Sentence for a step; none where general words do.
pub fn tell(step: &StepView<'_, CrdtCounters>) -> Option<String> {
    let (me, is) = (step.me, &step.after.state.object);
    let was = &step.before.unwrap_or(step.after).state.object;
    let reads = step.after.reads();
    let own = |cells: &PerProcess| cells.get(me.index()).copied();
    if let Some(reason) = step.ignore_reason() {
        return ignored(step, reason);
    }
    Some(match (&step.cause, was, is) {
        (StepCause::Recovery, _, Object::LwwRegister { x: None, .. }) => {
            format!("{me} is back, and has no value on its disk.")
        }
        (StepCause::Recovery, ..) if step.ran_line("recover") => {
            format!("{me} is back and finds on its disk what it knew: {me} reads {reads}.")
        }
        (StepCause::Request(Request::Increment), Object::GCounter { p }, Object::GCounter { p: q })
        | (StepCause::Request(Request::Increment), Object::PnCounter { p, .. }, Object::PnCounter { p: q, .. }) => {
            match own(p) == own(q) {
                true => format!("{me} counts one up in the first cell, as all do here: {me} reads {reads}."),
                false => format!("{me} counts one up in its own cell and asks nobody: {me} reads {reads}."),
            }
        }
        (StepCause::Request(Request::Decrement), Object::PnCounter { p, m }, Object::PnCounter { p: q, m: n }) => {
            match (own(p) == own(q), own(m) == own(n)) {
                _ if (p, m) == (q, n) => format!("{me}’s cell is 0 and cannot go down: {me} still reads {reads}."),
                (true, true) => format!("{me} counts one down in the first cell, as all do here: {me} reads {reads}."),
                (false, _) => format!("{me} counts its own cell down by one: {me} reads {reads}."),
                (true, false) => {
                    format!("{me} counts one down in its second cell, which holds only the downs: {me} reads {reads}.")
                }
            }
        }
        (StepCause::Request(Request::Assign(value)), _, Object::LwwRegister { t, .. }) => {
            format!("{me} sets the value to {value} and asks nobody. The change gets the timestamp {}.", t.to_value())
        }
        (StepCause::Timer { early, .. }, ..) => {
            let to = step.sent().next()?.0;
            let every = waited(step);
            match (is, early) {
                (Object::LwwRegister { x: None, .. }, _) => {
                    format!("{me} shares what it has. It has no value yet, and tells {to} so.")
                }
                (_, true) => format!("{me} sends all that it knows to one other, now to {to}."),
                (Object::LwwRegister { .. }, false) => {
                    format!("Every {every} {me} sends its value and its timestamp to one other, now to {to}.")
                }
                (_, false) => format!("Every {every} {me} sends all counts that it knows to one other, now to {to}."),
            }
        }
        (StepCause::Message { from, .. }, Object::LwwRegister { x, .. }, _) => match x {
            None => format!("{me} has no value yet: {me} takes over {from}’s and reads {reads}."),
            Some(_) => {
                format!("{from}’s value has a greater timestamp than {me}’s: {me} takes it over and reads {reads}.")
            }
        },
        (StepCause::Message { from, message }, ..) => merged(step, *from, &message.state.object)?,
        _ => return None,
    })
}

/// What a counter has learnt from another one.
fn merged(step: &StepView<'_, CrdtCounters>, from: ProcessId, theirs: &Object) -> Option<String> {
    let (me, is) = (step.me, &step.after.state);
    let was = &step.before?.state;
    let reads = step.after.reads();
    let cells = |object: &Object| match object {
        Object::GCounter { p } => p.to_vec(),
        Object::PnCounter { p, m } => [p.to_vec(), m.to_vec()].concat(),
        Object::LwwRegister { .. } => Vec::new(),
    };
    let (before, theirs, now) = (cells(&was.object), cells(theirs), cells(&is.object));
    let added = before.iter().zip(&theirs).zip(&now).any(|((before, theirs), now)| now > before.max(theirs));
    // All count in the first cell if somebody has counted and has nothing in a cell of its own.
    let count = usize::from(step.processes);
    let is_empty = |replica: usize| now.iter().skip(replica).step_by(count).all(|cell| *cell == 0);
    let one_cell = (1..count).any(|replica| is.updates.get(replica).is_some_and(|own| *own > 0) && is_empty(replica));
    Some(match is.object.value().cmp(&was.object.value()) {
        _ if added => format!("{me} adds {from}’s counts to its own, old ones too: {me} reads {reads}."),
        std::cmp::Ordering::Less => {
            format!("{from} knows of more downs than {me}: {me} takes them over and reads {reads}.")
        }
        std::cmp::Ordering::Greater if one_cell => {
            format!("{from}’s count is higher than {me}’s: {me} takes over this count and reads {reads}.")
        }
        std::cmp::Ordering::Greater => {
            format!("{me} hears from {from} and keeps the higher count of each replica: {me} reads {reads}.")
        }
        std::cmp::Ordering::Equal if before != now => {
            format!("{me} learns new counts from {from}, as many up as down: {me} still reads {reads}.")
        }
        std::cmp::Ordering::Equal => format!("{from} has no higher count than {me}: {me} still reads {reads}."),
    })
}

fn ignored(step: &StepView<'_, CrdtCounters>, reason: &str) -> Option<String> {
    let (me, reads) = (step.me, step.after.reads());
    if reason == "a G-Counter only grows" {
        return Some(format!("{me} cannot count down: this counter only grows."));
    }
    let StepCause::Message { from, message } = &step.cause else { return None };
    let (Object::LwwRegister { t, .. }, Object::LwwRegister { x, t: theirs }) =
        (&step.after.state.object, &message.state.object)
    else {
        return None;
    };
    Some(match x {
        None => format!("{from} has no value yet: nothing changes at {me}."),
        Some(_) if theirs == t => format!("{from} has the same value with the same timestamp: {me} keeps {reads}."),
        Some(_) if theirs > t => {
            let clock = t.clock;
            format!("Both values are of time {clock}, and nothing decides between them: {me} keeps {reads}.")
        }
        Some(_) => format!("{from}’s value has a smaller timestamp than {me}’s: {me} keeps {reads}."),
    })
}
