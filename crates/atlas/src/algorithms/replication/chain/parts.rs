//! What Network draws: each server’s updates, which are dashed until the tail has them, and the master’s chain.

use super::*;
use crate::algorithms::replication::parts::{client_fill, log_items, value_color, write_item};
use crate::sim::{PartItem, ProcessParts};

pub(super) fn declare(process: &Chain, parts: &mut ProcessParts, options: &Options) {
    match process {
        Chain::Server(server) => {
            let role = match (server.predecessor, server.successor) {
                (None, None) => "head and tail",
                (None, Some(_)) => "head takes writes",
                (Some(_), Some(_)) => "middle",
                (Some(_), None) => "tail answers reads",
            };
            let history = &server.history.0;
            let value = history.iter().rev().find_map(|command| command.what.written());
            parts.fill(PartItem::new(role).color(value_color(value.unwrap_or(0))));
            parts.cells("", history.is_empty().then(|| write_item(0)).into_iter().chain(log_items(history, server.acked)));
        }
        Chain::Master(master) => {
            let member = |server: ProcessId| PartItem::new(server).lost(!master.chain.contains(&server));
            parts.cells("chain", options.parts.servers().map(member));
        }
        Chain::Client { client, .. } => client_fill(parts, client),
        Chain::Gone => {}
    }
}
