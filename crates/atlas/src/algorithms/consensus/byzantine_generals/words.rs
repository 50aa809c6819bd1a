//! The narration of the Byzantine generals. A general's own steps don't show whether it is a traitor, so every sentence
//! has to be true of traitors too.

use super::view::{DECIDING, ORDERING, RELAYING};
use super::*;

type Step<'a> = StepView<'a, General>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let narration = match step.cause {
        StepCause::Start => {
            return Some(Narration::new(
                format!("{COMMANDER} is the commander, and the other generals are lieutenants."),
                "The loyal lieutenants must agree, and they must obey a loyal commander. Oral messages carry no \
                 signatures, so a traitor can lie about what it was told.",
            ));
        }
        StepCause::Message { from, message } => received(step, from, message)?,
        StepCause::Timer { .. } if after.round == 0 => {
            return Some(Narration::new(
                format!("{me} starts over and waits for round 1."),
                "The generals repeat the algorithm on a fixed schedule, and earlier orders no longer count.",
            ));
        }
        StepCause::Timer { .. } if step.ran_line(label::DECIDE) => return decision(step),
        StepCause::Timer { .. } if step.ran_line(label::ORDER) => Narration::new(
            format!("{me}, the commander, sends out its ORDER."),
            "If the commander is loyal, every lieutenant gets the same order. If it is a traitor, it can send \
             different orders, or none at all.",
        )
        .phase(ORDERING),
        StepCause::Timer { .. } if step.ran_line(label::RELAY) => {
            match after.orders.keys().any(|path| path.len() + 1 == usize::from(after.round)) {
                false => Narration::new(
                    format!(
                        "{me} didn’t receive an ORDER in time, so it relays the default order, which is to retreat."
                    ),
                    "Rounds are synchronous, so a lieutenant treats a missing message as an order to retreat.",
                ),
                true if after.round == 2 => Narration::new(
                    format!("{me} relays the commander’s ORDER to the other lieutenants."),
                    "The commander may have lied, so the lieutenants compare what they were told. Loyal lieutenants \
                     relay the order unchanged, but a traitor can alter it.",
                ),
                true => Narration::new(
                    format!("{me} relays each ORDER that it received in round {}.", after.round - 1),
                    "The lieutenants may have lied too, so they compare the relayed orders as well. Tolerating m \
                     traitors takes m rounds of relaying.",
                ),
            }
            .phase(RELAYING)
        }
        StepCause::Timer { .. } if me == COMMANDER => {
            Narration::routine(format!("{me} has nothing to send in round {}.", after.round))
        }
        StepCause::Timer { .. } => {
            Narration::routine(format!("{me} starts round 1 and waits for the commander’s ORDER."))
        }
        StepCause::Request(_) => return new_order(after),
        StepCause::Recovery => return None,
    };
    Some(narration.scope(format!("Round {}", after.round)))
}

fn new_order(commander: &General) -> Option<Narration> {
    let order = commander.standing_order?.label();
    let narration = Narration::new(
        format!("{COMMANDER} plans to give the order to {order} the next time round 1 begins."),
        "The generals keep to a fixed schedule, so that a lieutenant can tell when an order is missing.",
    );
    Some(narration.caption(format!("plans to {order}")))
}

fn received(step: &Step<'_>, from: ProcessId, Message { path, order, .. }: &Message) -> Option<Narration> {
    let (me, order) = (step.me, order.label());
    Some(match (step.ignore_reason(), &path[..]) {
        (Some(reason::ROUND_OVER), _) => Narration::new(
            format!("{me} ignores {from}’s ORDER to {order} because round {} has ended.", path.len()),
            format!(
                "{me} can’t tell whether a message is slow or was never sent, so it has already moved on without \
                     this order."
            ),
        )
        .caption("too late"),
        (Some(reason::OTHER_REPETITION), _) => {
            Narration::routine(format!("{me} ignores {from}’s ORDER because {}.", reason::OTHER_REPETITION))
        }
        (Some(reason::DUPLICATE_PATH), _) => Narration::routine(format!("{me} ignores a duplicate ORDER from {from}.")),
        (Some(_), _) => Narration::routine(format!("{me} ignores {from}’s ORDER because its path is invalid.")),
        (None, [_]) => Narration::new(
            format!("{me} receives an ORDER from the commander, {from}, telling it to {order}."),
            format!("{me} records the order, but it doesn’t know what the other lieutenants were told."),
        )
        .phase(ORDERING),
        (None, [.., source, _]) => Narration::new(
            format!("{me} receives {from}’s ORDER to {order}, which {from} claims came from {source}."),
            format!(
                "{me} records the order along with the path that it took, {}. Without a signature, it can’t check \
                 what {source} really said.",
                path_name(path)
            ),
        )
        .phase(RELAYING),
        (None, []) => return None,
    })
}

fn decision(step: &Step<'_>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let (decision, rounds) = (after.decision?, usize::from(step.before?.round));
    let verb = decision.label();
    if me == COMMANDER {
        let mut narration = Narration::new(
            format!("The last round ends, and {me} sticks to its own plan to {verb}."),
            "The commander doesn’t count votes. The lieutenants only have to obey a commander that is loyal.",
        );
        narration.is_routine = true;
        return Some(narration);
    }
    let votes = |no_default: bool| -> Vec<Order> {
        after.votes_under(&vec![COMMANDER], rounds, no_default).into_iter().filter_map(|(_, vote)| vote).collect()
    };
    let (with_defaults, received) = (votes(false), votes(true));
    let count = |votes: &[Order]| votes.iter().filter(|vote| **vote == Order::Attack).count();
    let (attacks, total) = (count(&with_defaults), with_defaults.len());
    let reason = match decision {
        _ if rounds <= 1 => format!("No orders were relayed, so {me} can only go by what the commander told it."),
        Order::Attack if 2 * attacks <= total => format!(
            "{me} ignores missing orders instead of counting them as votes to retreat, so the order to attack wins \
             with {} of the {} votes.",
            count(&received),
            received.len()
        ),
        Order::Attack => format!(
            "The order to attack has a majority, with {attacks} of the {total} votes. {me} doesn’t need to know who \
             the traitors are."
        ),
        Order::Retreat if 2 * attacks == total => format!(
            "The {total} votes are evenly split, and {me} can’t tell who is lying. Without a majority, it falls back \
             on the default order, which is to retreat."
        ),
        Order::Retreat if with_defaults != received => {
            format!(
                "Some orders didn’t arrive in time, and there is no majority for attacking, so {me} falls back on \
                 the default order, which is to retreat."
            )
        }
        Order::Retreat => {
            format!(
                "The order to retreat has a majority, with {} of the {total} votes that {me} counted.",
                total - attacks
            )
        }
    };
    let headline = match rounds {
        0 | 1 => format!("{me} decides to {verb} without comparing its order with anyone else’s."),
        _ if after.orders.is_empty() => format!("{me} didn’t receive any orders in time, so it decides to {verb}."),
        _ => format!("{me} counts the orders that it received and decides to {verb}."),
    };
    let narration = Narration::new(headline, reason).phase(DECIDING).compares(me, "val", None);
    Some(narration.key(format!("Decision: {verb}")).caption(format!("{verb}s")))
}
