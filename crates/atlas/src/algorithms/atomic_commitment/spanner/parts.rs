//! What Network draws for a shard: its clock, its versions with their timestamps, and its commit wait.

use super::shard::ShardRole;
use super::*;
use crate::algorithms::replication::parts::{newest};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(process: &Spanner, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
    parts.place(u32::from(matches!(process, Spanner::Shard(_))));
    let shard = match process {
        Spanner::Shard(shard) => shard,
        Spanner::Client(Client { pending_request: Some(request), .. }) => {
            return parts.fill(PartItem::new(request.description()).style(PartStyle::Active));
        }
        Spanner::Client(_) => return parts.fill(PartItem::new("client")),
    };
    let key = if env.me == X { 'x' } else { 'y' };
    let earliest = env.clock.0.saturating_sub(options.epsilon);
    parts.fill(match &shard.lock {
        Some(write) if write.role != ShardRole::Participant && write.timestamp >= earliest.max(1) => {
            PartItem::new(format!("waits {} ms more", (write.timestamp - earliest) / MILLISECOND)).style(PartStyle::Waiting)
        }
        Some(_) => PartItem::new("locked").style(PartStyle::Waiting).symbol(PartSymbol::Lock),
        None => PartItem::new(format!("shard for {key}")),
    });
    parts.clock(env.clock.0 as i64, 400 * MILLISECOND as i64, 0);

    let item = |at: u64, value: u32| {
        let timestamp = if at == 0 { "no time yet".to_owned() } else { format!("at {}", at / MILLISECOND) };
        PartItem::new(format!("{key}={value}")).under(timestamp).color_of(env.me)
    };
    let versions = &shard.versions.0;
    let committed = newest(versions.len(), |index| versions.get(index).map(|&(at, value)| item(at, value)));
    let locked = shard.lock.as_ref().map(|write| item(write.timestamp, write.value).pending(true));
    parts.cells("", committed.chain(locked));
}
