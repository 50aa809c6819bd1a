//! What Network draws: the server’s total and saved replies, and each client’s calls.

use super::*;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(process: &RemoteCall, parts: &mut ProcessParts, options: &Options) {
    let Stable { number, total, answered } = &process.stable;
    parts.place(u32::from(process.is_server));
    if process.is_server {
        let reply = |(client, last): (&ProcessId, &Answered)| {
            PartItem::new(format!("{client}’s call {}", last.number)).under(format!("reply: {}", last.result)).style(PartStyle::Good)
        };
        parts.fill(if options.no_memory {
            PartItem::new("ignores past calls").style(PartStyle::Bad)
        } else {
            PartItem::new("server").style(PartStyle::Active).symbol(PartSymbol::Flag)
        });
        parts.gauge("coins charged", PartItem::new(total), (i64::from(*total), 0), None);
        return parts.cells("remembers", answered.iter().filter(|_| !options.no_memory).map(reply));
    }

    let call = |number: &u32| PartItem::new(format!("call {number}"));
    if process.waiting.is_empty() {
        parts.fill(PartItem::new("client"));
        parts.cells("last call", (*number > 0).then(|| call(number)));
    } else {
        let open = process.waiting.iter().map(|(number, amount)| call(number).under(format!("{amount} coins")));
        parts.fill(PartItem::new("has no answer").style(PartStyle::Waiting).symbol(PartSymbol::Question));
        parts.cells("", open.map(|item| item.style(PartStyle::Waiting).pending(true)));
    }
}
