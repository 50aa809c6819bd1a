//! Tombstones, and their collection after a grace period.
//!
//! A replica that has nothing looks like one that has missed a write, so read repair would bring a deleted value back
//! from any replica that has missed the delete. A tombstone says that the value is gone on purpose. But it takes space,
//! so real stores drop it after a grace period, and rely on every replica having heard of the delete by then.

use super::{Ctx, Dynamo, Indication, Siblings, Timer, label, reason};

impl Dynamo {
    /// Merges versions into the replica's copy. A tombstone that is new here begins the grace period anew.
    pub(super) fn merge_into_store(&mut self, versions: &Siblings, ctx: &mut Ctx<'_>) {
        let old_tombstones = self.stable.store.tombstones();
        self.stable.store.merge(versions, ctx.options().compare_clocks);
        if self.stable.store.tombstones().iter().all(|dot| old_tombstones.contains(dot)) {
            return;
        }
        if ctx.options().no_tombstone {
            return self.collect_tombstones(ctx);
        }
        ctx.step(label::TOMBSTONE);
        begin_grace_period(ctx);
    }

    pub(super) fn upon_grace_over(&mut self, ctx: &mut Ctx<'_>) {
        if self.stable.store.tombstones().is_empty() {
            return ctx.ignore(reason::TOMBSTONE_REPLACED);
        }
        self.collect_tombstones(ctx);
    }

    /// Drops all tombstones. `write_count` stays, so no later version gets a dot that a tombstone elsewhere replaces.
    fn collect_tombstones(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::COLLECT);
        let tombstones = self.stable.store.tombstones();
        self.stable.store = self.stable.store.without_tombstones();
        ctx.store_and_indicate(self.stable.clone(), [Indication::Collects { tombstones }]);
    }
}

pub(super) fn begin_grace_period(ctx: &mut Ctx<'_>) {
    if ctx.options().grace > 0 {
        ctx.set_timer(Timer::GraceOver, ctx.options().grace);
    }
}
