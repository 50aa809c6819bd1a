//! Steps of HotStuff in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::timer_duration;

type HotStuffStep<'a> = StepView<'a, HotStuff>;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &HotStuffStep<'_>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    if after.part == ReplicaRole::Gone {
        return Some(format!("{me} has forgotten its votes and its lock in the crash, so it keeps out."));
    }
    let Some(before) = step.before else {
        return Some("All begin with the same genesis block, and A leads view 1.".to_owned());
    };
    if step.ran_line(label::COMMIT) {
        return Some(tell_commit(step));
    }
    if step.ran_line(label::PROPOSE) {
        return Some(tell_own_proposal(step));
    }
    Some(match &step.cause {
        StepCause::Request(Request::Write(x)) | StepCause::Message { message: Message::Request { x }, .. }
            if before.knows_command(*x) =>
        {
            format!("{me} knows the command x={x} already: it is executed only once.")
        }
        StepCause::Request(Request::Write(x)) => {
            format!("{me} is asked for x={x}, and tells all: any of them may lead.")
        }
        StepCause::Timer { .. } => {
            let next_leader_text =
                step.sent().next().map_or("it is its turn".to_owned(), |(leader, _)| format!("it asks {leader}"));
            format!(
                "{me} had no block to vote for in {}: {next_leader_text} to lead view {}.",
                timer_duration(step),
                after.view
            )
        }
        StepCause::Message { from, message } => match message {
            Message::Request { x } => format!("{me} hears of x={x}, and keeps it until a block with it is committed."),
            Message::Propose { block } => tell_proposal(step, before, *from, block),
            Message::Vote { block } => tell_vote(step, *from, block),
            Message::NewView { .. } if step.ran_line(label::HELP) => {
                format!("{from} has not committed {} yet: {me} sends it the certificates.", after.committed.name())
            }
            Message::NewView { view, .. } if *view < after.view => {
                format!("{from} asks for view {view}, but {me} is in view {} already.", after.view)
            }
            Message::NewView { view, .. } => {
                let (sender_count, needed_count) =
                    (after.new_view_senders(*view).len(), quorum_size(step.process_count));
                format!(
                    "{from} asks for view {view}, with its highest certificate: {me} has heard {sender_count}, and needs {needed_count}."
                )
            }
            Message::CatchUp { .. } => format!("{from}’s certificates prove no new commit to {me}."),
        },
        _ => return None,
    })
}

fn tell_commit(step: &HotStuffStep<'_>) -> String {
    let HotStuff { committed, proof, .. } = step.after;
    if step.ran_line(label::PROPOSE) && !step.ran_line(label::CERTIFY) {
        let (me, block) = (step.me, step.after.voted.description());
        return format!("{me} proposes {block}. With its highest certificate it commits {}.", committed.name());
    }
    let (first, middle, last) = (committed.view(), proof.parent().view(), proof.view());
    let reason = match last - first {
        _ if first == middle => format!("Only blocks {first} and {last} are certified, which is enough here"),
        2 => format!("Blocks {first}, {middle} and {last} are certified, three in a row"),
        _ => format!("Blocks {first}, {middle} and {last} are certified, with a gap"),
    };
    match step.indications().count() {
        1 => format!("{reason}: {} commits {}.", step.me, committed.description()),
        _ => format!("{reason}: {} commits all up to block {first}.", step.me),
    }
}

fn tell_own_proposal(step: &HotStuffStep<'_>) -> String {
    let (me, after, needed_count) = (step.me, step.after, quorum_size(step.process_count));
    let (block, parent) = (after.voted.description(), after.voted.parent().name());
    if step.ran_line(label::CERTIFY) && step.ran_line(label::LOCK) {
        format!("{needed_count} votes certify {parent}: {me} locks {}, and proposes {block}.", after.locked.name())
    } else if step.ran_line(label::CERTIFY) {
        format!("{needed_count} votes certify {parent}: {me} proposes {block} on top of it.")
    } else if step.ran_line(label::NEW_VIEW) {
        let view = after.voted.view();
        format!("Of {needed_count} certificates, the highest is for {parent}: {me} should build block {view} on it.")
    } else {
        format!("{me} leads view {}, and a command waits: it proposes {block}.", after.voted.view())
    }
}

fn tell_proposal(step: &HotStuffStep<'_>, before: &HotStuff, from: ProcessId, block: &Block) -> String {
    let (me, view, parent, lock) = (step.me, block.view(), block.parent(), before.locked.name());
    if step.ignore_reason().is_some() {
        format!("{from} does not lead view {view}: {me} ignores its block.")
    } else if view == before.voted.view() {
        format!("{me} has voted in view {view} already, and never votes twice in a view.")
    } else if view < before.view {
        format!("Block {view} comes too late for a vote: {me} is in view {} already.", before.view)
    } else if step.ran_line(label::REFUSE) {
        format!("Block {view} leaves out {lock}, on which {me} is locked: {me} does not vote.")
    } else if !block.extends(&before.locked) && parent.view() > before.locked.view() {
        format!("Block {view} has a certificate later than {me}’s lock on {lock}: {me} may vote for it.")
    } else if !block.extends(&before.locked) {
        format!("Block {view} leaves out {lock}, but {me} ignores its lock, and votes.")
    } else if step.ran_line(label::LOCK) {
        let locked = step.after.locked.view();
        format!(
            "Blocks {locked} and {} are certified: {me} locks block {locked}, and votes for block {view}.",
            parent.view()
        )
    } else {
        format!("{me} votes for {}: it builds on {}, and breaks no lock.", block.description(), parent.name())
    }
}

fn tell_vote(step: &HotStuffStep<'_>, from: ProcessId, block: &Block) -> String {
    let (me, after, name, needed_count) = (step.me, step.after, block.name(), quorum_size(step.process_count));
    if step.ignore_reason().is_some() && after.highest.view() >= block.view() {
        format!("{me} has a certificate for {} already, and does not need {from}’s vote.", after.highest.name())
    } else if step.ignore_reason().is_some() {
        format!("{from}’s vote is not new, or meant for another leader: {me} does not count it.")
    } else if !step.ran_line(label::CERTIFY) {
        format!(
            "{from} votes for {}: {me} has {} of the {needed_count} votes for a certificate.",
            block.description(),
            after.voters(block).len()
        )
    } else if after.pending.is_empty() {
        format!("{needed_count} votes certify {name}. No command waits, so {me} proposes nothing yet.")
    } else {
        format!("{needed_count} votes certify {name}, but too late: {me} is in view {} already.", after.view)
    }
}
