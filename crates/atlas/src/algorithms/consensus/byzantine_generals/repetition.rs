//! Running the algorithm again on a fixed schedule.

use super::*;

impl General {
    /// The number of times that it has started over.
    pub(super) fn repetition(&self) -> u32 {
        self.earlier_decisions.len() as u32
    }

    pub(super) fn start_over(&mut self, decision: Order, ctx: &mut Context<'_, Self>) {
        self.earlier_decisions.push(decision);
        self.round = 0;
        self.orders.clear();
        self.decision = None;
        ctx.set_timer(Timer::RoundOver, ctx.options().round);
    }

    /// At the commander: its latest order.
    pub(super) fn own_order(&self, options: &Options) -> Order {
        self.given_order.unwrap_or(options.order)
    }

    pub(super) fn decision_in(&self, repetition: u32) -> Option<Order> {
        if repetition == self.repetition() {
            self.decision
        } else {
            self.earlier_decisions.get(repetition as usize).copied()
        }
    }
}

pub(super) fn standing_order_variable(order: &Option<Order>) -> Vec<(&'static str, Value)> {
    order.iter().map(|order| ("next order", order.label().into())).collect()
}
