//! Steps of the counters and the register in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::timer_duration;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, CrdtCounters>) -> Option<String> {
    let (me, after) = (step.me, &step.after.state.crdt);
    let before = &step.before.unwrap_or(step.after).state.crdt;
    let value_text = step.after.reads();
    let own_entry = |cells: &PerProcess| cells.get(me.index()).copied();
    if let Some(reason) = step.ignore_reason() {
        return tell_ignored(step, reason);
    }
    Some(match (&step.cause, before, after) {
        (StepCause::Recovery, _, Crdt::LwwRegister { x: None, .. }) => {
            format!("{me} is back, and has no value on its disk.")
        }
        (StepCause::Recovery, ..) if step.ran_line(label::RECOVER) => {
            format!("{me} is back and finds on its disk what it knew: {me} reads {value_text}.")
        }
        (StepCause::Request(Request::Increment), Crdt::GCounter { p }, Crdt::GCounter { p: new_p })
        | (StepCause::Request(Request::Increment), Crdt::PnCounter { p, .. }, Crdt::PnCounter { p: new_p, .. }) => {
            match own_entry(p) == own_entry(new_p) {
                true => format!("{me} counts one up in the first cell, as all do here: {me} reads {value_text}."),
                false => format!("{me} counts one up in its own cell and asks nobody: {me} reads {value_text}."),
            }
        }
        (StepCause::Request(Request::Decrement), Crdt::PnCounter { p, m }, Crdt::PnCounter { p: new_p, m: new_m }) => {
            match (own_entry(p) == own_entry(new_p), own_entry(m) == own_entry(new_m)) {
                _ if (p, m) == (new_p, new_m) => {
                    format!("{me}’s cell is 0 and cannot go down: {me} still reads {value_text}.")
                }
                (true, true) => {
                    format!("{me} counts one down in the first cell, as all do here: {me} reads {value_text}.")
                }
                (false, _) => format!("{me} counts its own cell down by one: {me} reads {value_text}."),
                (true, false) => {
                    format!(
                        "{me} counts one down in its second cell, which holds only the downs: {me} reads {value_text}."
                    )
                }
            }
        }
        (StepCause::Request(Request::Assign(value)), _, Crdt::LwwRegister { t, .. }) => {
            format!("{me} sets the value to {value} and asks nobody. The change gets the timestamp {}.", t.to_value())
        }
        (StepCause::Timer { is_early: early, .. }, ..) => {
            let to = step.sent().next()?.0;
            let period = timer_duration(step);
            match (after, early) {
                (Crdt::LwwRegister { x: None, .. }, _) => {
                    format!("{me} shares what it has. It has no value yet, and tells {to} so.")
                }
                (_, true) => format!("{me} sends all that it knows to one other, now to {to}."),
                (Crdt::LwwRegister { .. }, false) => {
                    format!("Every {period} {me} sends its value and its timestamp to one other, now to {to}.")
                }
                (_, false) => format!("Every {period} {me} sends all counts that it knows to one other, now to {to}."),
            }
        }
        (StepCause::Message { from, .. }, Crdt::LwwRegister { x, .. }, _) => match x {
            None => format!("{me} has no value yet: {me} takes over {from}’s and reads {value_text}."),
            Some(_) => {
                format!(
                    "{from}’s value has a greater timestamp than {me}’s: {me} takes it over and reads {value_text}."
                )
            }
        },
        (StepCause::Message { from, message }, ..) => tell_merge(step, *from, &message.state.crdt)?,
        _ => return None,
    })
}

/// What a counter has learnt from another one.
fn tell_merge(step: &StepView<'_, CrdtCounters>, from: ProcessId, theirs: &Crdt) -> Option<String> {
    let (me, after) = (step.me, &step.after.state);
    let state_before = &step.before?.state;
    let value_text = step.after.reads();
    let cells = |object: &Crdt| match object {
        Crdt::GCounter { p } => p.to_vec(),
        Crdt::PnCounter { p, m } => [p.to_vec(), m.to_vec()].concat(),
        Crdt::LwwRegister { .. } => Vec::new(),
    };
    let (before, theirs, merged) = (cells(&state_before.crdt), cells(theirs), cells(&after.crdt));
    let was_summed =
        before.iter().zip(&theirs).zip(&merged).any(|((before, theirs), merged)| merged > before.max(theirs));
    // The variant `one-entry` is on if some replica has made updates while its own entries are 0.
    let process_count = usize::from(step.process_count);
    let is_empty = |replica: usize| merged.iter().skip(replica).step_by(process_count).all(|cell| *cell == 0);
    let shares_one_entry = (1..process_count)
        .any(|replica| after.update_counts.get(replica).is_some_and(|own| *own > 0) && is_empty(replica));
    Some(match after.crdt.value().cmp(&state_before.crdt.value()) {
        _ if was_summed => format!("{me} adds {from}’s counts to its own, old ones too: {me} reads {value_text}."),
        std::cmp::Ordering::Less => {
            format!("{from} knows of more downs than {me}: {me} takes them over and reads {value_text}.")
        }
        std::cmp::Ordering::Greater if shares_one_entry => {
            format!("{from}’s count is higher than {me}’s: {me} takes over this count and reads {value_text}.")
        }
        std::cmp::Ordering::Greater => {
            format!("{me} hears from {from} and keeps the higher count of each replica: {me} reads {value_text}.")
        }
        std::cmp::Ordering::Equal if before != merged => {
            format!("{me} learns new counts from {from}, as many up as down: {me} still reads {value_text}.")
        }
        std::cmp::Ordering::Equal => format!("{from} has no higher count than {me}: {me} still reads {value_text}."),
    })
}

fn tell_ignored(step: &StepView<'_, CrdtCounters>, reason: &str) -> Option<String> {
    let (me, value_text) = (step.me, step.after.reads());
    if reason == reason::ONLY_GROWS {
        return Some(format!("{me} cannot count down: this counter only grows."));
    }
    let StepCause::Message { from, message } = &step.cause else { return None };
    let (Crdt::LwwRegister { t, .. }, Crdt::LwwRegister { x, t: theirs }) =
        (&step.after.state.crdt, &message.state.crdt)
    else {
        return None;
    };
    Some(match x {
        None => format!("{from} has no value yet: nothing changes at {me}."),
        Some(_) if theirs == t => {
            format!("{from} has the same value with the same timestamp: {me} keeps {value_text}.")
        }
        Some(_) if theirs > t => {
            let clock = t.clock;
            format!("Both values are of time {clock}, and nothing decides between them: {me} keeps {value_text}.")
        }
        Some(_) => format!("{from}’s value has a smaller timestamp than {me}’s: {me} keeps {value_text}."),
    })
}
