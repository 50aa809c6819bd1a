//! The narration of Chord’s steps.

use super::*;
use crate::algorithms::words::with_reason;

pub const ROUTING: &str = "Route the lookup";
pub const ANSWERING: &str = "Return the owner";
pub const JOINING: &str = "Join";
pub const STABILIZING: &str = "Stabilize";
pub const FIXING: &str = "Fix fingers";

type Step<'a> = StepView<'a, Chord>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    Some(match &step.cause {
        StepCause::Start => Narration::new(
            format!("{me} starts {} the ring.", if step.after.is_member { "on" } else { "outside" }),
            "Chord is a distributed hash table (DHT). Nodes and keys have IDs on the same ring, and each key belongs to its successor, the first node at or after it.",
        ),
        StepCause::Recovery => Narration::new(
            format!("{me} recovers, but it is no longer on the ring."),
            "Chord keeps its routing state only in memory, so a recovered node has to join again.",
        ),
        StepCause::Timer { timer, .. } => timeout(step, *timer)?,
        StepCause::Request(Request::Join) => join(step, "sends")?,
        StepCause::Request(Request::LookUp(_)) => look_up(step)?,
        StepCause::Message { from, message } => match step.ignore_reason() {
            Some(reason) if !step.ran_line(label::ENTER) => ignored(step, *from, reason)?,
            _ => receive(step, *from, message)?,
        },
    })
}

/// A node with its ID, as in “G (42)”.
fn with_id(step: &Step<'_>, node: ProcessId) -> String {
    step.after.ring.map_or(node.to_string(), |ring| format!("{node} ({})", ring.place(node)))
}

/// A routine step of stabilization.
fn background(headline: String) -> Narration {
    let reason = "Stabilization isn’t part of any lookup. It runs periodically to keep each node’s successor and \
                  predecessor up to date.";
    with_reason(Narration::routine(format!("In the background, {headline}")), reason)
}

fn join(step: &Step<'_>, verb: &str) -> Option<Narration> {
    let (to, _) = step.sent().next()?;
    let narration = Narration::new(
        format!("{} wants to join, so it {verb} FIND to {to}.", with_id(step, step.me)),
        "The joining node asks any member of the ring to look up its ID. The owner of that ID will be \
         the new node’s successor.",
    );
    Some(narration.phase(JOINING))
}

/// The first step of a lookup, or of another attempt at it.
fn look_up(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    if step.ran_line(label::FOUND) {
        let (key, owner) = step.after.last_result?;
        let narration = Narration::new(
            format!("{me} finds that key {key} belongs to {owner} without sending a FIND message."),
            owner_rule(step, key, owner),
        );
        return Some(narration.phase(ANSWERING).key(format!("Key {key} at {owner}")));
    }
    let (key, next) = (step.after.lookup_key?, with_id(step, step.sent().next()?.0));
    let narration = match &step.cause {
        StepCause::Timer { .. } => Narration::new(
            format!("{me}’s lookup of key {key} times out, so it sends FIND to {next}."),
            "Some node on the path may have crashed, so the retry goes through a different node if possible.",
        )
        .key("Lookup retried")
        .caption("retries"),
        StepCause::Request(Request::LookUp(asked)) if *asked != key => Narration::new(
            format!(
                "{} looks up key {asked}, which is ID {key} on the ring, and sends FIND to {next}.",
                with_id(step, me)
            ),
            forwarding_rule(me, key),
        ),
        _ => Narration::new(
            format!("{} looks up key {key} and sends FIND to {next}.", with_id(step, me)),
            forwarding_rule(me, key),
        ),
    };
    Some(narration.phase(ROUTING).compares(me, "fingers", None))
}

fn forwarding_rule(me: ProcessId, key: u32) -> String {
    format!(
        "{me} searches its finger table and successor list for the node that most closely precedes ID {key}. With \
         accurate fingers, each hop at least halves the remaining distance."
    )
}

fn owner_rule(step: &Step<'_>, key: u32, owner: ProcessId) -> String {
    let successor = step.after.successors.first().copied().unwrap_or(step.me);
    let (me, next) = (with_id(step, step.me), with_id(step, successor));
    match owner == successor {
        true => format!(
            "ID {key} falls in the range that starts just after {me} and ends at its successor, {next}, so the \
             successor owns that ID."
        ),
        false => format!(
            "The key equals the ID of {next}, which should own it. But in this run the interval excludes its upper \
             endpoint, so the lookup skips to {owner}."
        ),
    }
}

fn find(step: &Step<'_>, key: u32, asker: ProcessId, purpose: Purpose) -> Option<Narration> {
    let me = step.me;
    let Some((to, sent)) = step.sent().next() else {
        return Some(Narration::routine(format!(
            "{me} receives its own FIND message for ID {key} and answers it locally."
        )));
    };
    let narration = match (sent, purpose) {
        (Message::Found { owner, .. }, Purpose::Finger(_)) => {
            return Some(Narration::routine(format!(
                "{me} sends FOUND to {asker}, naming {owner} as {asker}’s finger for ID {key}."
            )));
        }
        (_, Purpose::Finger(_)) => {
            return Some(Narration::routine(format!(
                "{me} receives a FIND for one of {asker}’s fingers and forwards \
                it to {to}."
            )));
        }
        (Message::Found { owner, .. }, _) => Narration::new(
            format!(
                "{} sends FOUND to {asker}, naming {} as the owner of ID {key}.",
                with_id(step, me),
                with_id(step, *owner)
            ),
            owner_rule(step, key, *owner),
        )
        .phase(ANSWERING)
        .compares(me, "successors", None),
        _ => Narration::new(
            format!("{} forwards {asker}’s FIND for ID {key} to {}.", with_id(step, me), with_id(step, to)),
            forwarding_rule(me, key),
        )
        .phase(ROUTING)
        .compares(me, "fingers", None),
    };
    Some(match purpose {
        Purpose::Join => narration.phase(JOINING),
        _ if step.ran_line(label::FORWARD) => narration.key(format!("Hop via {me}")).caption("forwards"),
        _ => narration,
    })
}

fn receive(step: &Step<'_>, from: ProcessId, message: &Message) -> Option<Narration> {
    let (me, before, after) = (step.me, step.before?, step.after);
    let successor = after.successors.first().copied();
    Some(match message {
        Message::Find { key, asker, purpose } => find(step, *key, *asker, *purpose)?,
        Message::Found { key, owner, .. } if step.ran_line(label::FOUND) => Narration::new(
            format!("{from}’s FOUND reply tells {me} that key {key} belongs to {}.", with_id(step, *owner)),
            "The key’s predecessor replies directly to the node that started the lookup. With accurate finger tables, \
             a lookup takes O(log N) hops.",
        )
        .phase(ANSWERING)
        .key(format!("Key {key} at {owner}"))
        .caption("found"),
        Message::Found { .. } if step.ran_line(label::ENTER) => Narration::new(
            format!("{me} receives FOUND and joins the ring between {from} and {}.", successor?),
            format!("{me} now knows its successor, but the other nodes will only learn about {me} through stabilization."),
        )
        .phase(JOINING)
        .key(format!("{me} joins"))
        .caption("joins"),
        Message::Found { key, owner, .. } if before.fingers == after.fingers => {
            Narration::routine(format!("{from}’s FOUND reply confirms that {me}’s finger for ID {key} is {owner}."))
        }
        Message::Found { key, owner, .. } => Narration::new(
            format!("{me} receives FOUND and sets its finger for ID {key} to {owner}."),
            "Each node periodically refreshes one entry in its finger table to keep the table accurate as nodes join \
             and crash.",
        )
        .phase(FIXING),
        Message::Neighbours => background(match after.predecessor {
            Some(predecessor) => format!("{me} sends a NEIGHBORS reply to {from}, naming {predecessor} as its predecessor."),
            None => format!("{me} sends a NEIGHBORS reply to {from}, saying that it has no predecessor."),
        }),
        Message::Known { .. } if step.ran_line(label::NEARER) => {
            let closer = after.asked_node?;
            Narration::new(
                format!("{from}’s NEIGHBORS reply names {closer}, so {me} sends GET-NEIGHBORS to {closer}."),
                format!("{from}’s predecessor, {closer}, lies between {me} and {from}. {me} will adopt that node \
                         as its successor only if the node replies."),
            )
            .key(format!("{me} checks {closer}")).caption(format!("checks {closer}"))
            .compares(from, "predecessor", None)
        }
        Message::Known { .. } if successor != Some(from) => Narration::new(
            format!("{from}’s NEIGHBORS reply names {0}, so {me} replaces its successor with {0}.", successor?),
            format!("In the original 2001 protocol, {me} overwrites its first successor without copying the new \
                 node’s successor list, so it forgets {from}."),
        )
        .key(format!("{me} forgets {from}")).caption(format!("forgets {from}")),
        Message::Known { .. } if before.successors.first() != Some(&from) => Narration::new(
            format!("{me} adopts {from} as its successor and sends it NOTIFY."),
            format!("{from}’s NEIGHBORS reply shows that it is alive. {me} also copies {from}’s successor list, so it has backups if {from} crashes."),
        )
        .key(format!("{me} adopts {from}"))
        .caption("new successor"),
        Message::Known { .. } if before.successors != after.successors => Narration::new(
            format!("{me} receives {from}’s NEIGHBORS reply, updates its successor list, and sends NOTIFY."),
            format!("{from} is still {me}’s successor. The rest of {me}’s list is copied from the front of \
                     {from}’s list."),
        ),
        Message::Known { .. } => background(format!("{from}’s NEIGHBORS reply shows no closer successor, so \
            {me} sends NOTIFY.")),
        Message::Notify if before.predecessor == Some(from) => {
            background(format!("{from}’s NOTIFY confirms that {from} is still {me}’s predecessor."))
        }
        Message::Notify => Narration::new(
            format!("{me} receives a NOTIFY message and makes {from} its predecessor."),
            match before.predecessor {
                Some(old) => format!("{from} is closer than {me}’s old predecessor, {old}, which will learn about the \
                    change the next time it asks {me} for its neighbors."),
                None => format!("{me} had no predecessor, so it accepts the first node that notifies it."),
            },
        )
        .key(format!("{from} precedes {me}")).caption("new predecessor"),
    })
}

fn timeout(step: &Step<'_>, timer: Timer) -> Option<Narration> {
    let (me, before, after) = (step.me, step.before?, step.after);
    let successor = after.successors.first();
    Some(match timer {
        Timer::StabiliseDue => match after.asked_node {
            Some(asked) if step.ran_line(label::STABILISE) => with_reason(
                Narration::routine(format!(
                    "{me} starts background stabilization by sending GET-NEIGHBORS to its successor, {asked}."
                )),
                "This isn’t part of any lookup. Each node periodically checks whether a new node has joined just \
                 before its successor.",
            ),
            Some(asked) => Narration::routine(format!(
                "{me} refreshes a finger while it waits for a NEIGHBORS reply from {asked}."
            )),
            None => {
                let mut narration =
                    Narration::routine(format!("{me} can’t run stabilization because it has no successor."));
                narration.reason = format!(
                    "Stabilization finds other nodes by asking a successor. {me}’s successor list is empty, so it \
                     can’t repair the ring."
                );
                narration
            }
        },
        Timer::AnswerDue if step.ran_line(label::DROP) => {
            let silent = before.asked_node?;
            let reason = match successor {
                Some(next) => format!("{me} assumes that {silent} has crashed and falls back on {next}, the next node in its successor list."),
                None => format!("{me}’s successor list is now empty, so it has no node left to contact during stabilization."),
            };
            Narration::new(format!("{me} gets no NEIGHBORS reply from {silent} and removes {silent} from its successor list."), reason)
                .phase(STABILIZING)
                .key(format!("{me} drops {silent}")).caption(format!("drops {silent}"))
        }
        Timer::AnswerDue => Narration::new(
            format!("{me} gets no NEIGHBORS reply from {} and keeps {} as its successor.", before.asked_node?, successor?),
            "The closer node may have crashed, so adopting it as the successor wouldn’t be safe.",
        ),
        Timer::PredecessorSilent => Narration::new(
            format!("{me} hasn’t received NOTIFY from {} recently, so it clears its predecessor.", before.predecessor?),
            format!("The predecessor may have crashed. Clearing the pointer lets {me} accept a NOTIFY from a node that is farther away."),
        )
        .phase(STABILIZING),
        Timer::RetryDue if step.ran_line(label::JOIN) => join(step, "resends")?,
        Timer::RetryDue => look_up(step)?,
    })
}

fn ignored(step: &Step<'_>, from: ProcessId, reason: &str) -> Option<Narration> {
    let me = step.me;
    Some(match reason {
        reason::KNOWS_NEARER => Narration::new(
            format!("{me} ignores {from}’s NOTIFY and keeps {} as its predecessor.", step.after.predecessor?),
            format!("The current predecessor is closer than {from} and, as far as {me} knows, is still alive."),
        ),
        reason::NOT_ON_RING => Narration::routine(format!("{me} isn’t on the ring, so it ignores {from}’s message.")),
        reason::NOT_REQUESTED => Narration::routine(format!("{me} ignores a late NEIGHBORS reply from {from}.")),
        _ => Narration::routine(format!("{me} ignores a late FOUND reply from {from}.")),
    })
}
