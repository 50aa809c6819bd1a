//! The narration of HotStuff's steps. One step doesn't show who is Byzantine, so the text has to be true either way.

use super::view::{CERTIFYING, PROPOSING, VOTING};
use super::*;
use crate::algorithms::consensus::narration::{ignored, message_name};

type Step<'a> = StepView<'a, HotStuff>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let Some(before) = step.before else {
        return Some(match after.part {
            ReplicaRole::Gone => Narration::new(
                format!("{me} restarts without its state and stays out of the protocol."),
                "It has forgotten its votes and its lock, so it counts as faulty from now on.",
            ),
            _ => Narration::new(
                format!("Every replica starts from the genesis block, and {A} is the first leader."),
                "Chained HotStuff is pipelined. Each round of votes certifies one block, locks its parent, and \
                 commits its grandparent.",
            ),
        });
    };
    let view = match step.cause {
        _ if step.ran_line(label::PROPOSE) => after.voted.view(),
        StepCause::Message { message: Message::Propose { block } | Message::Vote { block }, .. } => block.view(),
        StepCause::Message { message: Message::NewView { view, .. }, .. } => *view,
        _ => after.view,
    };
    let narration = match step.cause {
        _ if step.ran_line(label::COMMIT) => commits(step),
        _ if step.ran_line(label::PROPOSE) => proposes(step),
        StepCause::Message { from, message: Message::Vote { block } }
            if step.ignore_reason() == Some(reason::VOTE_NOT_NEEDED) && *block == after.highest =>
        {
            let headline = format!("{me} ignores {from}’s VOTE because {} already has enough votes.", block.name());
            let reason = format!(
                "It takes only {} of the {} votes to certify a block. The leader can’t wait for all of them, because \
                 a faulty replica might never vote.",
                quorum_size(step.process_count),
                step.process_count
            );
            Narration::new(headline, reason).phase(CERTIFYING)
        }
        _ if step.ignore_reason().is_some() => ignored(step)?,
        StepCause::Request(Request::Write(x)) => Narration::new(
            format!("{me} broadcasts a client’s REQUEST for x={x}."),
            "Leaders rotate, so every replica holds on to the command until it appears in a committed block.",
        ),
        StepCause::Message { from, message } => received(step, before, from, message),
        _ => Narration::new(
            match step.sent().next() {
                Some((leader, _)) => {
                    format!("{me} times out and sends a NEW-VIEW message for view {view} to {leader}.")
                }
                None => format!("{me} times out and moves to view {view}, where it is the leader."),
            },
            "The pacemaker abandons a view that makes no progress. Each replica sends its highest quorum certificate \
             (QC) only to the next leader, so a view change takes a linear number of messages.",
        )
        .phase(view::VIEW_CHANGE)
        .caption("timeout"),
    };
    let narration = narration.scope(format!("View {view}"));
    Some(match completed_quorum(step, before, view) {
        Some(quorum) => narration.counts("votes", quorum),
        None => narration,
    })
}

/// The quorum that this step completes. A leader stops collecting at once, so no state shows it.
fn completed_quorum(step: &Step<'_>, before: &HotStuff, view: u32) -> Option<StateCell> {
    let sizes = (quorum_size(step.process_count), step.process_count);
    let (block, last) = match step.cause {
        _ if step.ran_line(label::NEW_VIEW) && step.ran_line(label::PROPOSE) => {
            let senders = step.after.new_view_senders(view);
            return (senders.len() >= usize::from(sizes.0)).then(|| StateCell::quorum(senders, sizes, "NEW-VIEW"));
        }
        _ if !step.ran_line(label::CERTIFY) => return None,
        StepCause::Message { from, message: Message::Vote { block } } => (block, from),
        _ => (&step.after.highest, step.me),
    };
    let mut voters = before.voters(block);
    voters.push(last);
    Some(StateCell::quorum(voters, sizes, block.name()))
}

fn received(step: &Step<'_>, before: &HotStuff, from: ProcessId, message: &Message) -> Narration {
    let (me, after, needed) = (step.me, step.after, quorum_size(step.process_count));
    match message {
        Message::Request { x } => Narration::routine(format!("{me} receives {from}’s REQUEST for x={x}.")),
        Message::Propose { block } => proposal(step, before, from, block),
        Message::Vote { block } if step.ran_line(label::CERTIFY) => Narration::new(
            format!("{me} receives {from}’s VOTE and forms a QC for {}.", block.name()),
            match after.pending.is_empty() {
                true => format!("No command is waiting to be committed, so {me} doesn’t propose another block yet."),
                false => {
                    format!("{me} has already moved on to view {}, so it just saves the QC for later.", after.view)
                }
            },
        )
        .phase(CERTIFYING),
        Message::Vote { block } => Narration::new(
            format!("{me} receives {from}’s VOTE for {}.", block.description()),
            format!(
                "{me} has {} of the {needed} votes that it needs to form a quorum certificate (QC) for this block.",
                after.voters(block).len()
            ),
        ),
        Message::NewView { .. } if step.ran_line(label::HELP) => Narration::new(
            format!("{me} learns from a NEW-VIEW message that {from} is behind and replies with CATCH-UP."),
            format!(
                "The reply carries the QCs that committed {}. They can’t be forged, so {from} doesn’t have to trust \
                 {me}.",
                after.committed.name()
            ),
        ),
        Message::NewView { view, .. } if *view < after.view => {
            Narration::routine(format!("{from}’s NEW-VIEW message for view {view} arrives after {me} has moved on."))
        }
        Message::NewView { view, highest, .. } => Narration::new(
            format!("{me} receives {from}’s NEW-VIEW message for view {view}."),
            format!(
                "{from}’s highest QC is for {}. {me} has {} of the {needed} NEW-VIEW messages that it needs to start \
                 the view.",
                highest.name(),
                after.new_view_senders(*view).len()
            ),
        ),
        Message::CatchUp { .. } => {
            Narration::routine(format!("{me} receives {from}’s CATCH-UP message but has nothing new to commit."))
        }
    }
}

fn commits(step: &Step<'_>) -> Narration {
    let (me, HotStuff { committed, proof, voted, .. }) = (step.me, step.after);
    let (first, middle, last) = (committed.view(), proof.parent().view(), proof.view());
    let what = match step.indications().count() {
        1 => committed.description(),
        _ => format!("every block up to {}", committed.name()),
    };
    let headline = match step.cause {
        _ if step.ran_line(label::PROPOSE) => format!("{me} proposes {} and commits {what}.", voted.name()),
        StepCause::Message { from, message } => {
            format!("{me} receives {from}’s {} message and commits {what}.", message_name(message))
        }
        _ => format!("{me} commits {what}."),
    };
    let rule = match last - first {
        _ if first == middle => {
            format!(
                "Only blocks {first} and {last} have QCs, but in this run two certified blocks in a row are \
                 enough to commit."
            )
        }
        2 if voted.parent() == *proof => format!(
            "The new block {} carries a quorum certificate (QC) for block {last}. Blocks {first}, {middle}, and \
             {last} now all have QCs, and this three-chain commits block {first}.",
            voted.view()
        ),
        2 => format!(
            "Blocks {first}, {middle}, and {last} have quorum certificates (QCs) from consecutive views. They form a \
             three-chain, which commits block {first}."
        ),
        _ => format!(
            "Blocks {first}, {middle}, and {last} have QCs. Their views should also be consecutive, but that rule is \
             disabled."
        ),
    };
    let narration = Narration::new(headline, rule)
        .key(format!("Block {first} committed"))
        .caption(format!("commits block {first}"));
    match step.after.tip().extends(committed) {
        true => narration.compares(me, "voted", committed.chain.len() as u32),
        false => narration,
    }
}

fn proposes(step: &Step<'_>) -> Narration {
    let (me, after, needed) = (step.me, step.after, quorum_size(step.process_count));
    let (block, parent) = (after.voted.description(), after.voted.parent().name());
    let narration = match step.sender() {
        Some(from) if step.ran_line(label::CERTIFY) => Narration::new(
            format!("{me} receives {from}’s VOTE, forms a QC for {parent}, and proposes {block}."),
            match step.ran_line(label::LOCK) {
                true => format!(
                    "Two blocks in a row now have QCs, so {me} locks on the first one, {}. It also votes for its new \
                     block and moves on to the next view.",
                    after.locked.name()
                ),
                false => format!(
                    "The {needed} votes form a quorum certificate (QC). The next block carries that QC, so each \
                     round of votes also moves the earlier blocks closer to being committed."
                ),
            },
        )
        .caption("QC"),
        _ if step.ran_line(label::NEW_VIEW) => Narration::new(
            format!("{me} has {needed} NEW-VIEW messages, so it sends a PROPOSE message for {block}."),
            format!(
                "The highest quorum certificate (QC) that {me} has seen is for {parent}. If the leader is correct, \
                     its proposal extends that block."
            ),
        )
        .key(format!("{me} takes over"))
        .caption("takes over"),
        _ => Narration::new(
            format!("{me} is the leader of view {} and sends a PROPOSE message for {block}.", after.voted.view()),
            format!(
                "If the leader is correct, it sends every replica the same block, which extends the highest \
                 certified block that the leader knows of. {me}’s highest certified block is {parent}."
            ),
        ),
    };
    narration.phase(PROPOSING)
}

fn proposal(step: &Step<'_>, before: &HotStuff, from: ProcessId, block: &Block) -> Narration {
    let (me, view, parent, lock) = (step.me, block.view(), block.parent(), before.locked.name());
    if view == before.voted.view() {
        return Narration::routine(format!(
            "{me} ignores {from}’s PROPOSE message because it has already voted in view {view}."
        ));
    }
    if view < before.view {
        return Narration::routine(format!(
            "{me} has already left view {view}, so it doesn’t vote on {from}’s PROPOSE message."
        ));
    }
    if step.ran_line(label::REFUSE) {
        return Narration::new(
            format!("{me} receives {from}’s PROPOSE message but refuses to vote for {}.", block.description()),
            format!(
                "{me} is locked on {lock}. The new block doesn’t extend the locked block, and its QC for {} isn’t \
                 recent enough to override the lock.",
                parent.name()
            ),
        )
        .phase(VOTING)
        .key("Vote refused")
        .caption("refuses")
        .compares(me, "locked", None);
    }
    let reason = match block.extends(&before.locked) {
        false if parent.view() > before.locked.view() => format!(
            "The block doesn’t extend {lock}, which {me} was locked on, but its QC for {} is newer and overrides the \
             lock.",
            parent.name()
        ),
        false => format!("The block doesn’t extend {lock}, which {me} is locked on, but the locking rule is disabled."),
        true if step.ran_line(label::LOCK) => format!(
            "The proposal carries a QC for {}, so two blocks in a row are certified and {me} is now locked on {}.",
            parent.name(),
            step.after.locked.name()
        ),
        true => format!(
            "The block extends {} and doesn’t conflict with {me}’s lock. {me} moves on to view {}{}.",
            parent.name(),
            block.view() + 1,
            match step.sent().find(|(_, message)| matches!(message, Message::Vote { .. })) {
                Some((leader, _)) if leader == from =>
                    format!(" and sends its vote to {from}, which is also that view’s leader"),
                Some((leader, _)) => format!(" and sends its vote to that view’s leader, {leader}"),
                None => ", where it collects the votes as leader".to_owned(),
            }
        ),
    };
    let sends_vote = step.sent().any(|(_, message)| matches!(message, Message::Vote { .. }));
    let votes = if sends_vote { "sends a VOTE" } else { "votes" };
    Narration::new(format!("{me} receives {from}’s PROPOSE message and {votes} for {}.", block.description()), reason)
        .phase(VOTING)
}
