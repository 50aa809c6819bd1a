//! Steps of the Byzantine generals in words, for somebody who watches a run. Whether a general lies cannot be told from
//! his own steps, so the words are true of traitors too.

use super::*;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, General>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    Some(match &step.cause {
        StepCause::Message { from, message: Message { path, order } } => {
            let order = order.label();
            match (step.ignore_reason(), &path[..]) {
                (Some(reason::ROUND_OVER), _) => {
                    format!("{from}’s message comes after its round: {me} has counted the silence as “retreat”.")
                }
                (Some(reason::DUPLICATE_PATH), _) => {
                    format!("{from} says this a second time: only the first time counts.")
                }
                (Some(_), _) => format!("{from} says something that {from} cannot have heard: {me} ignores it."),
                (None, [_]) => format!("{from}, the commander, orders {me} to {order}."),
                (None, [commander, _]) => format!("{from} says that {commander} ordered “{order}”."),
                (None, [.., via, _]) => format!("{from} says that {via} has heard “{order}”."),
                (None, []) => return None,
            }
        }
        StepCause::Timer { .. } if step.ran_line(label::ORDER) => {
            let order = step.sent().next()?.1.order.label();
            format!("{me} is the commander, and the order is “{order}”: {me} sends word to all others.")
        }
        StepCause::Timer { .. } if step.ran_line(label::RELAY) => {
            match after.orders.keys().any(|path| path.len() + 1 == usize::from(after.round)) {
                true => {
                    format!("Some may lie, so all compare what they have heard: {me} sends its part to the others.")
                }
                false => format!("{me} has heard nothing, which counts as “retreat”: {me} tells the others so."),
            }
        }
        StepCause::Timer { .. } if step.ran_line(label::DECIDE) => tell_decision(step)?,
        StepCause::Timer { .. } if me == COMMANDER => format!("The next round begins: {me} has nothing more to say."),
        StepCause::Timer { .. } => format!("The first round begins: {me} waits for the order of {COMMANDER}."),
        _ => return None,
    })
}

fn tell_decision(step: &StepView<'_, General>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let (decision, rounds) = (after.decision?, usize::from(step.before?.round));
    let verb = decision.label();
    if me == COMMANDER {
        return Some(format!("The rounds are over: {me} keeps to the order and {verb}s."));
    }
    if rounds <= 1 {
        return Some(format!("{me} asks nobody and does what {me} was told: {me} {verb}s."));
    }
    // Silence may count as “retreat” or not at all. Vote counts are given only if both readings yield the same votes.
    let votes = |no_default: bool| -> Vec<Order> {
        after.votes_under(&vec![COMMANDER], rounds, no_default).into_iter().filter_map(|(_, vote)| vote).collect()
    };
    let (with_defaults, received) = (votes(false), votes(true));
    let attack_count = with_defaults.iter().filter(|vote| **vote == Order::Attack).count();
    Some(match decision {
        _ if with_defaults != received => format!("The rounds are over: by the votes that count here, {me} {verb}s."),
        Order::Attack => {
            format!("{attack_count} of {} votes say “attack”, a majority: {me} attacks.", with_defaults.len())
        }
        Order::Retreat => {
            format!("Only {attack_count} of {} votes say “attack”, no majority: {me} retreats.", with_defaults.len())
        }
    })
}
