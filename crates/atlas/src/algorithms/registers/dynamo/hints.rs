//! Hinted handoff: a stand-in keeps versions for a silent replica and resends them until the replica acknowledges them.

use super::{Ctx, Dynamo, Hint, Indication, Message, Siblings, Timer, label};
use crate::sim::prelude::ProcessId;

impl Dynamo {
    pub(super) fn keep_hint(&mut self, replica: ProcessId, versions: Siblings, ctx: &mut Ctx<'_>) {
        ctx.step(label::HINT);
        if self.stable.hints.is_empty() {
            ctx.set_timer(Timer::HandoffDue, ctx.options().handoff);
        }
        let hint = self.stable.hints.get_or_insert_with(replica, Hint::default);
        hint.versions.merge(&versions, ctx.options().compare_clocks);
        hint.handoff_number = 0;
        ctx.store_and_indicate(self.stable.clone(), [Indication::Keeps { replica, versions }]);
    }

    pub(super) fn upon_handoff_due(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::HANDOFF);
        self.stable.last_number += 1;
        let operation = self.stable.last_number;
        for (_, hint) in self.stable.hints.iter_mut() {
            if hint.handoff_number == 0 || ctx.options().has_version_3_rules {
                hint.handoff_number = operation;
            }
        }
        ctx.store(self.stable.clone());
        for (replica, hint) in &self.stable.hints {
            ctx.send(*replica, Message::Handoff { operation, versions: hint.versions.clone() });
        }
        if ctx.options().forget_hint {
            self.stable.hints.clear();
            return ctx.store(self.stable.clone());
        }
        ctx.set_timer(Timer::HandoffDue, ctx.options().handoff);
    }

    pub(super) fn upon_ack(&mut self, from: ProcessId, number: u32, ctx: &mut Ctx<'_>) {
        let confirms = |hint: &Hint| match ctx.options().has_version_3_rules {
            true => hint.handoff_number == number,
            // A stand-in coordinates nothing, so each of its ACKs answers a HANDOFF.
            false => hint.handoff_number > 0 && (hint.handoff_number..=self.stable.last_number).contains(&number),
        };
        if !self.stable.hints.get(&from).is_some_and(confirms) {
            return self.upon_answer(from, number, Siblings::default(), ctx);
        }
        ctx.step(label::DELETE_HINT);
        self.stable.hints.remove(&from);
        ctx.store(self.stable.clone());
        if self.stable.hints.is_empty() {
            ctx.cancel_timer(Timer::HandoffDue);
        }
    }
}
