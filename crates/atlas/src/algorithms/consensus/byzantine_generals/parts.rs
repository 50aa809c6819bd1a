//! What Network draws for a general: its decision, and the votes that led to it.

use super::*;
use crate::sim::{PartItem, PartSymbol, ProcessParts};

pub(super) fn declare(general: &General, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
    // With three generals, a commander in the middle would stand between the other two.
    parts.place(u32::from(env.me != COMMANDER || env.process_count <= 3));
    if env.me == COMMANDER {
        return parts.fill(PartItem::new("commander").symbol(PartSymbol::Flag));
    }
    parts.fill(match general.decision {
        Some(Order::Attack) => order_item("attacks", Order::Attack),
        Some(Order::Retreat) => order_item("retreats", Order::Retreat),
        None => PartItem::new("lieutenant"),
    });

    // A missing order counts as a retreat only once the general has decided.
    let votes: Vec<Option<Order>> = if options.rounds > 1 {
        let skips_missing = options.no_default || general.decision.is_none();
        let votes = general.votes_under(&vec![COMMANDER], usize::from(options.rounds), skips_missing);
        votes.into_iter().map(|(_, vote)| vote).collect()
    } else {
        vec![general.orders.get(&vec![COMMANDER]).copied()]
    };
    let count = |order: Order| votes.iter().filter(|vote| **vote == Some(order)).count();
    let mut kinds = [Some(Order::Attack), Some(Order::Retreat), None];
    if count(Order::Retreat) > count(Order::Attack) {
        kinds.swap(0, 1);
    }
    let pips = kinds.into_iter().flat_map(|kind| {
        let pip = kind.map_or(PartItem::new("").pending(true), |order| order_item(order.label(), order));
        votes.iter().filter(move |vote| **vote == kind).map(move |_| pip.clone())
    });
    parts.tally("votes", pips, votes.len() as u32 / 2 + 1);
}

fn order_item(text: &str, order: Order) -> PartItem {
    match order {
        Order::Attack => PartItem::new(text).color(0).symbol(PartSymbol::Up),
        Order::Retreat => PartItem::new(text).color(3).symbol(PartSymbol::Down),
    }
}
