//! The votes from which each loyal lieutenant takes the majority.

use super::{COMMANDER, General, Order, extended_path};
use crate::sim::prelude::*;
use crate::sim::{PartStyle, PictureKind, StatePicture};

pub fn draw(view: &GlobalState<'_, General>) -> StatePicture {
    let caption = "Each loyal lieutenant collects every lieutenant's account of the order, and follows the majority.";
    let (mut picture, options) = (StatePicture::new(PictureKind::Grid, caption), view.options());
    let (root, rounds) = (vec![COMMANDER], usize::from(options.rounds));
    for (id, general) in view.live().filter(|(id, _)| *id != COMMANDER && !view.is_faulty(*id)) {
        let column = format!("at {id}");
        for (witness, resolved) in general.votes_under(&root, rounds, options.no_default) {
            let path = if witness == id { root.clone() } else { extended_path(&root, witness) };
            // In the end, an account is the default if it is missing, or the majority of the accounts of it.
            let is_final = general.decision.is_some() && path.len() <= rounds;
            let vote = if is_final { resolved } else { general.orders.get(&path).copied() };
            let cell = picture.cell(&format!("{witness} says"), &column, word(vote));
            match vote {
                None => cell.style(PartStyle::Faint, ""),
                Some(_) if view.is_faulty(witness) => cell.style(PartStyle::Bad, "a traitor's account"),
                Some(order) => cell.style(style_of(order), ""),
            }
        }
        let style = general.decision.map_or(PartStyle::Faint, style_of);
        picture.cell("decision", &column, word(general.decision)).style(style, "");
    }
    picture
}

/// The same colors as in Network.
fn style_of(order: Order) -> PartStyle {
    match order {
        Order::Attack => PartStyle::Active,
        Order::Retreat => PartStyle::Waiting,
    }
}

fn word(order: Option<Order>) -> &'static str {
    order.map_or("", |order| order.label())
}
