//! What Network draws: a replica’s phase, log, and quorum, and the replies that a client has.

use super::*;
use crate::algorithms::replication::parts::{client_fill, entry_item, value_color};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(process: &Pbft, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
    // Every replica talks to every other, so no process goes in the middle.
    parts.place(1);
    match process {
        Pbft::Replica(replica) => replica_parts(replica, parts, options),
        Pbft::Client(client) => client_parts(client, parts, env, options),
        Pbft::Gone => {}
    }
}

fn replica_parts(replica: &Replica, parts: &mut ProcessParts, options: &Options) {
    let role = if replica.is_primary.0 { "primary" } else { "backup" };
    let phase = |name: &'static str, style: PartStyle| {
        PartItem::new(if replica.is_primary.0 { role } else { name }).style(style)
    };
    parts.fill(match view::current_slot(replica) {
        _ if replica.is_changing_view => {
            PartItem::new(format!("wants view {}", replica.view)).style(PartStyle::Waiting)
        }
        Some((_, slot)) if slot.is_committed => phase("committed", PartStyle::Good),
        Some((_, slot)) if slot.is_prepared => phase("prepared", PartStyle::Active).symbol(PartSymbol::Lock),
        Some(_) => phase("preparing", PartStyle::Plain).symbol(PartSymbol::Question),
        None => PartItem::new(role),
    });

    let last = replica.slots.keys().next_back().map_or(0, |last| *last as usize).max(replica.executed.len());
    let entry = |index: usize| match (replica.executed.get(index), replica.slots.get(&(index as u32 + 1))) {
        (Some(request), _) => entry_item(*request),
        (None, Some(slot)) => entry_item(slot.request).pending(true),
        (None, None) => PartItem::new("gap").pending(true),
    };
    parts.log("", last, entry);
    quorum_parts(replica, parts, options);
}

fn quorum_parts(replica: &Replica, parts: &mut ProcessParts, options: &Options) {
    let needed = u32::from(replica.thresholds.needed);
    match view::current_slot(replica) {
        _ if replica.is_changing_view => {
            parts.votes("agree", view::change_senders(replica, replica.view), options.all_replicas(), needed);
        }
        Some((&number, slot)) if slot.is_prepared => {
            let senders = view::matching(&replica.commits, (slot.view, number), slot.request);
            parts.votes("commits", senders, options.all_replicas(), needed);
        }
        Some((&number, slot)) => {
            let senders = view::matching(&replica.prepares, (slot.view, number), slot.request);
            let backups = options.all_replicas().filter(|other| *other != options.primary(slot.view));
            parts.votes("prepares", senders, backups, u32::from(replica.thresholds.prepares_needed));
        }
        None => parts.keep_room(),
    }
}

/// Only the replies that agree with the most common one are counted.
fn client_parts(client: &RequestingClient, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
    client_fill(parts, &client.client);

    let replies = &client.replies;
    let common = replies.values().max_by_key(|answer| replies.values().filter(|other| other == answer).count());
    let (matching, odd): (Vec<&Answer>, Vec<&Answer>) = replies.values().partition(|answer| Some(*answer) == common);

    // The tallies of several clients would leave no room for those of the replicas.
    if env.process_count > options.replicas + 1 {
        if let Some(answer) = common.filter(|_| !client.is_busy()) {
            let text = format!("{} of {} say {}", matching.len(), options.replicas, answer.value);
            parts.fill(PartItem::new(text).color(value_color(answer.value)).symbol(PartSymbol::Check));
        }
        return;
    }

    let counted = matching.iter().map(|answer| PartItem::new(answer.value).color(value_color(answer.value)));
    let ignored = odd.iter().map(|answer| PartItem::new(answer.value).pending(true));
    let missing = (replies.len()..usize::from(options.replicas)).map(|_| PartItem::new("").pending(true));
    let needs = if options.first_reply { 1 } else { options.max_faulty() as u32 + 1 };
    parts.tally("", counted.chain(ignored).chain(missing), needs);
}
