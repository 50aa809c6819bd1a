//! Running the algorithm again on a fixed schedule, and the request that chooses the commander's next order.

use orrery_core::internal::AddedRequest;

use super::*;
use crate::sim::ProcessStep;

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

impl AddedRequest for General {
    const KIND: RequestKind =
        RequestKind { name: "order", argument: Some(RequestArgument { name: "order", min: 0, max: 1, default: 1 }) };

    fn is_offered(options: &Options) -> bool {
        options.repeat > 0
    }

    fn on_added_request(&mut self, values: &[u32], ctx: &mut Context<'_, Self>) {
        if let Some(reason) = self.added_refusal(ctx.options()) {
            return ctx.ignore(reason);
        }
        self.standing_order = Some(if values == [1] { Order::Attack } else { Order::Retreat });
    }

    fn added_refusal(&self, options: &Options) -> Option<&'static str> {
        if self.me != COMMANDER {
            Some(reason::NOT_COMMANDER)
        } else {
            (self.round > options.rounds && self.decision.is_none()).then_some(reason::NO_LONGER_TAKES_PART)
        }
    }

    fn narrate_added(&self, _: &ProcessStep<'_>) -> Option<Narration> {
        words::new_order(self)
    }
}

pub(super) fn standing_order_variable(order: &Option<Order>) -> Vec<(&'static str, Value)> {
    order.iter().map(|order| ("next order", order.label().into())).collect()
}
