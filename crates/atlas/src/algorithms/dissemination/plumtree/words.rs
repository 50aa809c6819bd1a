//! The narration of Plumtree’s steps.

use super::*;
use crate::algorithms::words::names;

pub const PUSHING: &str = "Eager push";
pub const PRUNING: &str = "Prune";
pub const ANNOUNCING: &str = "Lazy push";
pub const GRAFTING: &str = "Graft";

type Step<'a> = StepView<'a, Plumtree>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    Some(match step.cause {
        StepCause::Recovery => return None,
        StepCause::Start => Narration::new(
            format!("{me} starts by treating all of its neighbors as eager peers."),
            "The first broadcast floods the network. Links that carry duplicates are then pruned, which leaves a spanning tree.",
        ),
        StepCause::Request(_) => {
            let reason = match step.after.lazy.is_empty() {
                true => format!("All of {me}’s neighbors are eager peers, so they get the full message right away. \
                                 This is called eager push."),
                false => "Eager peers get the full message. With lazy push, the other neighbors normally get only \
                     an IHAVE message that contains the message ID.".to_owned(),
            };
            let name = broadcast_name((me, step.after.sent));
            Narration::new(format!("{me} broadcasts message {name}{}.", forwarding(step)), reason).phase(PUSHING)
        }
        StepCause::Message { from, message } => receive(step, from, message)?,
        StepCause::Timer { timer: Timer(key), .. } => match step.sent().next() {
            Some((to, _)) => Narration::new(
                format!("{me} times out waiting for message {} and sends GRAFT to {to}.", broadcast_name(key)),
                format!("The message was announced but hasn’t arrived, so the tree may be broken. GRAFT requests it from {to} and makes that link eager."),
            )
            .phase(GRAFTING)
            .key(format!("{me} grafts {to}"))
            .caption("grafts"),
            None => Narration::new(
                format!("{me} stops waiting for message {}.", broadcast_name(key)),
                "It has already sent GRAFT to every neighbor that announced the message.",
            ),
        },
    })
}

/// The end of a headline that lists the GOSSIP and IHAVE messages of the step.
fn forwarding(step: &Step<'_>) -> String {
    let receivers = |is_kind: fn(&Message) -> bool| {
        let receivers: Vec<ProcessId> = step.sent().filter(|(_, message)| is_kind(message)).map(|(to, _)| to).collect();
        if receivers.len() > 3 { format!("{} peers", receivers.len()) } else { names(receivers) }
    };
    let eager = receivers(|message| matches!(message, Message::Gossip { .. }));
    let lazy = receivers(|message| matches!(message, Message::IHave { .. }));
    match (eager.is_empty(), lazy.is_empty()) {
        (true, true) => " and doesn’t forward it".to_owned(),
        (false, true) => format!(" and sends GOSSIP to {eager}"),
        (true, false) => format!(" and sends IHAVE to {lazy}"),
        (false, false) => format!(", sending GOSSIP to {eager} and IHAVE to {lazy}"),
    }
}

fn receive(step: &Step<'_>, from: ProcessId, message: &Message) -> Option<Narration> {
    let me = step.me;
    Some(match message {
        Message::Gossip { data, .. } if step.ran_line(label::PRUNE) => Narration::new(
            format!("{me} receives a duplicate of message {} from {from} and replies with PRUNE.", broadcast_name(data.key)),
            format!("{me} already has the message, so this link isn’t needed in the spanning tree. {me} makes {from} a lazy peer, and the PRUNE asks {from} to stop pushing over this link too."),
        )
        .phase(PRUNING)
        .caption("prunes"),
        Message::Gossip { data, round } if step.ran_line(label::SHORTEN) => {
            let (closer, _) = step.sent().find(|(_, message)| matches!(message, Message::Graft { .. }))?;
            Narration::new(
                format!("{me} delivers {}, sends GRAFT to {closer}, and sends PRUNE to {from}.", broadcast_name(data.key)),
                format!("The message took {round} hops through the tree, but {closer}’s IHAVE revealed a much shorter \
                         path, so {me} switches to it."),
            )
            .phase(GRAFTING)
            .key("Shorter path")
        }
        Message::Gossip { data, .. } => {
            let name = broadcast_name(data.key);
            let was_missing = step.before?.missing.contains_key(&data.key);
            let narration = Narration::new(
                format!("{me} delivers message {name}{}.", forwarding(step)),
                format!("This is the first copy of {name} to reach {me}, so the link from {from} belongs to the \
                         spanning tree."),
            );
            if was_missing { narration.key(format!("{me} gets {name}")) } else { narration }.phase(PUSHING)
        }
        Message::Prune => Narration::new(
            format!("{me} receives a PRUNE message and makes {from} a lazy peer."),
            format!("{me} won’t push full messages to {from} anymore, but the link remains available for repairing the tree."),
        )
        .phase(PRUNING),
        Message::IHave { key, .. } if step.ignore_reason().is_some() => {
            let name = broadcast_name(*key);
            let mut narration =
                Narration::routine(format!("{me} ignores {from}’s IHAVE because it already has message {name}."));
            narration.reason = format!(
                "IHAVE carries only the message’s ID and serves as a backup. If the tree had failed to deliver \
                 {name}, {me} could have requested it from {from}."
            );
            narration
        }
        Message::IHave { key, .. } => Narration::new(
            format!("{me} receives {from}’s IHAVE but doesn’t have message {} yet.", broadcast_name(*key)),
            match step.before?.missing.contains_key(key) {
                true => format!("{me} is already waiting for this message. It records {from} as another neighbor that has it."),
                false => format!("{me} starts a timer instead of requesting the message right away, because the \
                                  message may still arrive through the tree."),
            },
        )
        .phase(ANNOUNCING),
        Message::Graft { key } => Narration::new(
            match key.filter(|_| step.sent().next().is_some()) {
                Some(key) => format!("{me} receives {from}’s GRAFT and replies with a GOSSIP that carries message {}.", broadcast_name(key)),
                None => format!("{me} receives a GRAFT message and makes {from} an eager peer."),
            },
            format!("The link is now part of the spanning tree, so {me} will push future messages to {from} in full."),
        )
        .phase(GRAFTING),
    })
}
