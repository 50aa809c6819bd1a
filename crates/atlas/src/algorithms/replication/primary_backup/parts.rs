//! What Network draws: each server’s log, the current view, and the primary that each client uses.

use super::*;
use crate::algorithms::replication::parts::{client_fill, log_items};
use crate::sim::{Claim, PartItem, PartStyle, ProcessParts};

pub(super) fn declare(process: &PrimaryBackup, parts: &mut ProcessParts) {
    match process {
        PrimaryBackup::Server(server) => server_parts(server, parts),
        PrimaryBackup::ViewService(service) => {
            if let Some(view) = &service.view {
                parts.outline(PartItem::new(format!("view {}", view.shown_number())), view.servers());
            }
        }
        PrimaryBackup::Client { client, view } => {
            client_fill(parts, client);
            if let Some(view) = view {
                parts.belief(view.primary, PartItem::new("").style(PartStyle::Faint), Claim::Unjudged);
            }
        }
    }
}

fn server_parts(server: &Server, parts: &mut ProcessParts) {
    parts.fill(PartItem::new(match &server.view {
        None => "idle".to_owned(),
        Some(view) if server.is_primary => format!("primary of view {}", view.shown_number()),
        Some(view) => format!("backup in view {}", view.shown_number()),
    }));

    // Only the primary knows which entries every backup has.
    let settled = if server.is_primary { server.replicated_len().unwrap_or(0) } else { server.log.len() };
    let empty = server.log.is_empty().then(|| PartItem::new("empty").style(PartStyle::Faint));
    parts.cells("log", log_items(&server.log.0, settled).chain(empty));
    if server.is_primary {
        parts.column("ACKs", "ACKs");
    } else {
        parts.keep_room();
    }
}
