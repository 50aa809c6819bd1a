//! What Network draws for a replica: its status, the log in its memory, and the quorum that it waits for.

use super::replica::Status;
use super::*;
use crate::algorithms::replication::parts::{SLATE, client_fill, log_items};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(process: &ViewstampedReplication, parts: &mut ProcessParts) {
    let replica = match process {
        ViewstampedReplication::Replica(replica) => replica,
        ViewstampedReplication::Client { client, .. } => return client_fill(parts, client),
    };
    let view = replica.view;
    parts.fill(match replica.status {
        Status::Normal if replica.is_primary() => PartItem::new(format!("primary of view {view}")),
        Status::Normal => PartItem::new(format!("backup in view {view}")),
        Status::ViewChange => PartItem::new(format!("changing to view {view}")),
        Status::Recovering => PartItem::new("recovering").color(SLATE).symbol(PartSymbol::Question),
    });

    let empty = replica.log.0.is_empty().then(|| PartItem::new("empty").style(PartStyle::Faint));
    parts.cells("memory", log_items(&replica.log.0, replica.commit).chain(empty));
    if replica.status == Status::Normal && !replica.is_primary() {
        parts.keep_room();
    } else {
        parts.column("", "Quorum");
    }
}
