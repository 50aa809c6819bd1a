//! The narration of the steps of Egalitarian Paxos.

use super::appearance::{dependencies_text, replies_needed};
use super::view::{ACCEPTING, COMMITTING, EXECUTING, RECOVERY, status_text};
use super::*;
use crate::algorithms::consensus::narration::{self, message_name};
use crate::algorithms::words::with_reason;

type Step<'a> = StepView<'a, EPaxos>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let (narration, instance) = match &step.cause {
        StepCause::Start => {
            return Some(Narration::new(
                "EPaxos is leaderless, so a client can send a command to any replica.",
                "That replica becomes the command leader. The replicas agree on each command’s dependencies instead \
                 of its position in a log.",
            ));
        }
        StepCause::Recovery => {
            return Some(Narration::new(
                format!("{me} restarts and reloads its instances from disk."),
                "It will run recovery for any instance that remains uncommitted.",
            ));
        }
        StepCause::Request(request) => {
            let instance = after.leading.last()?.instance;
            let proposal = &after.vote(instance)?.proposal;
            let narration = Narration::new(
                format!("{me} proposes {} as instance {instance} and sends PRE-ACCEPT.", request.command()),
                match proposal.deps.is_empty() {
                    true => format!(
                        "{me} is the command leader. It doesn’t know of any conflicting command, so it doesn’t list \
                         any dependencies."
                    ),
                    false => format!(
                        "{me} is the command leader. It checks for conflicting commands and proposes this write \
                         with {}.",
                        dependencies(proposal)
                    ),
                },
            );
            (narration, instance)
        }
        StepCause::Timer { timer: Timer::RecoveryDue, .. } => {
            let instance = after.awaited?;
            let narration = Narration::new(
                format!("{me} times out waiting for instance {instance} to commit and sends PREPARE."),
                format!(
                    "{me} hasn’t seen {instance} commit, so it takes over the instance with a higher ballot. First it \
                     has to find out whether the command might already be committed."
                ),
            );
            (narration.caption("timeout"), instance)
        }
        StepCause::Timer { timer: Timer::SlowPathDue, .. } => {
            let narration = Narration::new(
                format!("{me} stops waiting for a fast quorum and sends ACCEPT."),
                "It has replies from a majority, which is enough for the slow path.",
            );
            (narration.key("Slow path").caption("slow path"), after.leading.last()?.instance)
        }
        StepCause::Message { from, message } => {
            (ignored(step).or_else(|| received(step, *from, message))?, message.instance())
        }
    };
    Some(narration.scope(format!("Instance {instance}")))
}

/// The dependencies of a proposal, to follow the word "with".
fn dependencies(proposal: &Proposal) -> String {
    match proposal.deps.len() {
        0 => "no dependencies".to_owned(),
        1 => format!("a dependency on {}", dependencies_text(proposal)),
        _ => format!("dependencies on {}", dependencies_text(proposal)),
    }
}

/// Why a replica has no dependency to add to a proposal.
fn no_conflict(step: &Step<'_>, from: ProcessId, instance: Instance, proposal: &Proposal) -> String {
    let me = step.me;
    let key = match proposal.command {
        Command::Write { key, .. } if proposal.deps.is_empty() => key,
        Command::Write { .. } => {
            return format!("{me} doesn’t know of any conflicting command that {from} has missed.");
        }
        _ => return format!("{from} is recovering {instance} and proposes a no-op, which doesn’t write to any key."),
    };
    let unrelated =
        step.after.records.iter().find_map(|(other, record)| match record.vote.as_ref()?.proposal.command {
            Command::Write { key: other_key, .. } if other_key != key => Some((other, other_key)),
            _ => None,
        });
    let finding = match unrelated {
        Some((other, other_key)) => format!("{me} also knows of {other}, but that command writes to {other_key}"),
        None => format!("{me} doesn’t find any other write to {key}"),
    };
    format!("Commands conflict only if they write to the same key, and {instance} writes to {key}. {finding}.")
}

fn received(step: &Step<'_>, from: ProcessId, message: &Message) -> Option<Narration> {
    let (me, instance, name) = (step.me, message.instance(), message_name(message));
    if step.ran_line(label::COMMIT) {
        return Some(commits(step, from, message));
    }
    let vote = step.after.vote(instance);
    let deps = vote.map(|vote| dependencies(&vote.proposal)).unwrap_or_default();
    let sends_accept = |decision: &str, reason: String| {
        Narration::new(
            format!(
                "After receiving {from}’s {name}, {me} {decision} for {instance} and sends \
            ACCEPT."
            ),
            reason,
        )
        .phase(ACCEPTING)
    };
    Some(match message {
        Message::PreAccept { proposal, .. } if vote?.proposal == *proposal => Narration::new(
            format!("{me} finds no new conflict for instance {instance} and replies with PRE-ACCEPT-OK."),
            no_conflict(step, from, instance, proposal),
        ),
        Message::PreAccept { proposal, .. } => Narration::new(
            format!("{me} finds a conflict for instance {instance} and reports it in its PRE-ACCEPT-OK."),
            match vote?.proposal.deps == proposal.deps {
                true => format!(
                    "{me} has recorded a higher sequence number for one of the dependencies, so it raises {instance}’s \
                     sequence number to {}.",
                    vote?.proposal.seq
                ),
                false => format!(
                    "Commands conflict (interfere) if they write to the same key. {me} knows of a conflict that {from} \
                     didn’t list, so it replies with {deps}."
                ),
            },
        )
        .caption("conflict"),
        Message::Accept { .. } => Narration::new(
            format!("{me} accepts {instance} with {deps} and replies with ACCEPT-OK."),
            format!(
                "{me} hasn’t promised a higher ballot, so it honors {from}’s ACCEPT. Replicas can’t add \
                 dependencies in this phase."
            ),
        ),
        Message::Prepare { .. } => Narration::new(
            match vote.is_some_and(|vote| vote.status == Status::Committed) {
                true => format!("{me} reports in its PREPARE-OK that instance {instance} is already committed."),
                false => format!("{me} lets {from} take over instance {instance} and replies with PREPARE-OK."),
            },
            match vote {
                Some(vote) => format!(
                    "{me} promises to reject lower ballots and reports that it has {} {instance} with {deps}.",
                    status_text(vote.status)
                ),
                None => {
                    format!("{me} promises to reject lower ballots and reports that it has never seen this command.")
                }
            },
        ),
        _ if step.ran_line(label::SLOW_PATH) => sends_accept("takes the slow path", match vote?.ballot.round {
            0 => format!(
                "The replies don’t all match the proposal, so {me} merges them and asks a majority to \
                 accept {instance} with {deps}."
            ),
            _ => format!("Recovery always takes the slow path, so a majority has to accept {instance} with {deps}."),
        })
        .key("Slow path")
        .caption("slow path"),
        _ if step.ran_line(label::FOUND_ACCEPTED) => sends_accept("adopts an earlier vote", format!(
            "As in Paxos, {me} adopts the vote from the highest ballot, so it proposes {instance} with {deps}."
        )).caption("adopts a vote"),
        _ if step.ran_line(label::MAYBE_FAST) => sends_accept("keeps the original proposal", format!(
            "Because enough replicas pre-accepted {instance} unchanged, {} might have committed it on the fast path. \
             {me} must therefore propose it with {deps}.",
            instance.leader
        )).caption("keeps the proposal"),
        _ if step.ran_line(label::START_OVER) => Narration::new(
            format!("{me} receives {from}’s {name} and restarts instance {instance} with a new PRE-ACCEPT."),
            format!(
                "The replies show that the instance can’t have been committed, so {me} collects dependencies for the \
                 command ({}) from scratch.",
                vote?.proposal.command
            ),
        )
        .phase(RECOVERY).caption("starts over"),
        _ => {
            let attempt = step.after.attempt(instance)?;
            let (count, needed) = (attempt.replies.len(), replies_needed(attempt, step.process_count));
            Narration::new(
                format!("{me} receives {from}’s {name} for instance {instance} but needs more replies."),
                format!("{me} has {count} of the {needed} replies that it needs, including its own."),
            )
        }
    })
}

fn commits(step: &Step<'_>, from: ProcessId, message: &Message) -> Narration {
    let (me, instance, total) = (step.me, message.instance(), step.process_count);
    let fast = format!("{me} receives PRE-ACCEPT-OK from {from} and commits instance {instance} on the fast path.");
    let (headline, rule) = match message {
        Message::PreAcceptOk { vote, .. } if vote.status == Status::PreAcceptedChanged => (
            fast,
            format!("{from} changed the proposal, so {me} should take the slow path, but that path is disabled. "),
        ),
        Message::PreAcceptOk { .. } => (
            fast,
            format!(
                "The original proposal has the support of a fast quorum ({} of {total} replicas). ",
                fast_quorum(total)
            ),
        ),
        Message::AcceptOk { .. } => (
            format!("{me} receives ACCEPT-OK from {from} and commits instance {instance} on the slow path."),
            "The proposal has been accepted by a majority. ".to_owned(),
        ),
        _ => (
            format!(
                "{me} learns from {from}’s {} message that instance {instance} is committed.",
                message_name(message)
            ),
            String::new(),
        ),
    };
    let has_executed = step.before.is_some_and(|before| before.executed.len() < step.after.executed.len());
    let headline = match message {
        Message::Commit { .. } if step.after.has_executed(instance) => {
            format!("{me} receives {from}’s COMMIT for instance {instance} and executes the command.")
        }
        Message::Commit { .. } => {
            format!("{me} receives {from}’s COMMIT for instance {instance} but can’t execute the command yet.")
        }
        _ => headline,
    };
    let narration = Narration::new(headline, rule + &execution(step, instance));
    match message {
        Message::Commit { .. } if step.ran_line(label::CYCLE) => {
            narration.phase(EXECUTING).key("Cycle executed").caption("executes")
        }
        Message::Commit { .. } if has_executed => narration.phase(EXECUTING).caption("executes"),
        Message::Commit { .. } => narration.caption("must wait"),
        _ => narration.phase(COMMITTING).key(format!("{instance} committed")).caption(format!("commits {instance}")),
    }
}

/// What a commit lets the replica execute, or what it has to wait for.
fn execution(step: &Step<'_>, instance: Instance) -> String {
    let (me, after) = (step.me, step.after);
    let executed = after.executed.iter().skip(step.before.map_or(0, |before| before.executed.len()));
    let executed: Vec<String> = executed.map(Instance::to_string).collect();
    let order = if executed.len() > 3 { format!("{} commands", executed.len()) } else { executed.join(", then ") };
    match after.dependency_closure(instance) {
        Err(missing) => uncommitted_instance(step, instance, missing),
        Ok(_) if step.ran_line(label::CYCLE) => format!(
            "The dependencies form a cycle (a strongly connected component). {me} sorts the commands in the cycle and \
             executes {order}."
        ),
        Ok(_) => format!("There are no dependencies left to wait for, so {me} executes {order}."),
    }
}

/// How an uncommitted instance holds up a committed one. If only the latest conflicts are listed, an unlisted
/// instance may not conflict at all, so it isn't called a dependency.
fn uncommitted_instance(step: &Step<'_>, instance: Instance, missing: Instance) -> String {
    let me = step.me;
    let has_executed = step.after.has_executed(instance);
    let omits_missing = |proposal: &&Proposal| proposal.is_latest_only && !proposal.deps.contains(&missing);
    let Some(proposal) = step.after.committed_proposal(instance).filter(omits_missing) else {
        return if has_executed {
            format!("In this run, {me} executes {instance} without waiting for its dependency {missing}.")
        } else {
            format!("{me} can’t execute {instance} until it knows that the dependency {missing} is committed.")
        };
    };
    if has_executed {
        return format!("In this run, {me} executes {instance} without waiting for {missing} to commit.");
    }

    let leader = missing.leader;
    let listed = Instance { number: proposal.implied_up_to(leader), leader };
    let cause = if missing.number < listed.number {
        format!("Listing {listed} means waiting for {leader}’s earlier instances to commit too.")
    } else {
        format!("One of its dependencies is waiting for {missing}.")
    };
    format!("{me} can’t execute {instance} until it knows that {missing} is committed. {cause}")
}

/// Narrates an ignored event, and explains the common cases.
fn ignored(step: &Step<'_>) -> Option<Narration> {
    let StepCause::Message { message, .. } = step.cause else { return narration::ignored(step) };
    let (me, instance) = (step.me, message.instance());
    let reason = match (step.ignore_reason()?, message) {
        (reason::ALREADY_COMMITTED, Message::Commit { .. }) => {
            format!(
                "Any replica that recovers {instance} also broadcasts COMMIT, so the message can arrive more than once."
            )
        }
        (reason::ALREADY_COMMITTED, _) => format!(
            "{me} didn’t need this message to commit {instance}, and an instance’s dependencies can’t change once \
             it is committed."
        ),
        (reason::PHASE_OVER, _) => {
            format!(
                "{me} doesn’t wait for every replica, and this reply belongs to a phase of {instance} that has already \
                 ended."
            )
        }
        _ => String::new(),
    };
    let mut narration = narration::ignored(step)?;
    if step.ignore_reason() == Some(reason::ALREADY_COMMITTED) {
        let (from, name) = (step.sender()?, message_name(message));
        narration.headline = format!("{me} has already committed {instance}, so it ignores {from}’s {name}.");
    }
    Some(with_reason(narration, reason))
}
