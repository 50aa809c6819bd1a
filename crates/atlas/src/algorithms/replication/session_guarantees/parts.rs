//! What Network draws: the writes that each server has or lacks, and those that each client remembers.

use super::*;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(process: &SessionGuarantees, parts: &mut ProcessParts, env: &LocalEnv) {
    parts.place(0);
    match process {
        SessionGuarantees::Server(server) => {
            let first = server.waiting.first();
            parts.fill(match first {
                Some(WaitingOperation { client, operation, .. }) => {
                    PartItem::new(format!("holds {client}’s {}", operation.label())).style(PartStyle::Waiting)
                }
                None => PartItem::new("server").color_of(env.me),
            });

            let is_missing =
                |(origin, count): &(ProcessId, u32)| server.has.0.get(origin.index()).is_none_or(|has| has < count);
            let needed = first.into_iter().flat_map(|waiting| latest_writes(&waiting.needs)).filter(is_missing);
            let mut items: Vec<PartItem> = latest_writes(&server.has).map(write_cell).collect();
            items.extend(needed.map(|write| write_cell(write).under("missing").pending(true)));
            if items.is_empty() {
                items.push(PartItem::new("no writes").style(PartStyle::Faint));
            }
            parts.cells("", items);
        }
        SessionGuarantees::Client(client) => {
            parts.fill(match client.pending_operation {
                Some(Operation::Read) => {
                    PartItem::new("reading").style(PartStyle::Waiting).symbol(PartSymbol::Question)
                }
                Some(Operation::Write) => PartItem::new("writing").style(PartStyle::Waiting),
                None => PartItem::new(format!("client of {}", client.server)).color_of(client.server),
            });
            let written = latest_writes(&client.written).map(|write| write_cell(write).under("wrote it"));
            let read = latest_writes(&client.read).map(|write| write_cell(write).under("has read it"));
            parts.cells("", written.chain(read));
        }
    }
}

/// The number of the latest write from each server, which also stands for the earlier ones.
fn latest_writes(writes: &Writes) -> impl Iterator<Item = (ProcessId, u32)> {
    ProcessId::all(u16::MAX).zip(writes.0.iter().copied()).filter(|(_, count)| *count > 0)
}

fn write_cell((origin, number): (ProcessId, u32)) -> PartItem {
    PartItem::new(format!("write {origin}{number}")).color_of(origin)
}
