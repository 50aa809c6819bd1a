//! The narration of Raft's steps: starts, requests, and ignored events here, and the two protocols in submodules.

mod election;
mod mistakes;
mod replication;

use super::view::{self, ELECTION, MEMBERSHIP, READ};
use super::*;

type Step<'a> = StepView<'a, Raft>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let term = step.after.current_term;
    let narration = mistakes::narrate(step).or_else(|| by_cause(step))?;
    // Beside “wins with 2 of 3 votes,” a tally of “1 of 3” would read as the votes.
    let wins =
        step.after.role == ServerRole::Leader && step.before.is_some_and(|before| before.role != ServerRole::Leader);
    let narration = if wins { narration.counts("Acknowledged", StateCell::Blank) } else { narration };
    Some(if term == 0 { narration } else { narration.scope(format!("Term {term}")) })
}

fn by_cause(step: &Step<'_>) -> Option<Narration> {
    let (me, term) = (step.me, step.after.current_term);
    Some(match (&step.cause, step.ignore_reason()) {
        (_, Some(reason)) => ignored(step, reason)?,
        (StepCause::Start, _) => Narration::new(
            "Every server starts as a follower, and there is no leader yet.",
            "Each follower runs an election timer. If it doesn’t hear from a leader before the timer expires, it \
             starts an election.",
        )
        .phase(ELECTION),
        (StepCause::Recovery, _) => Narration::new(
            format!("{me} restarts as a follower in term {term}."),
            "It reloads the state that it saved on disk. The commit index isn’t saved, so the server has to learn \
             from a leader which entries are committed.",
        ),
        (StepCause::Request(_), _) => request(step),
        _ => election::narrate(step).or_else(|| replication::narrate(step))?,
    })
}

fn request(step: &Step<'_>) -> Narration {
    let (me, after) = (step.me, step.after);
    let index = after.log.last_index();
    let command = entry_text(after, index);
    match step.cause {
        StepCause::Request(Request::Read) if step.ran_line(label::TELL) => Narration::new(
            format!("{me} answers a read with x={} without contacting any other server.", x_of(after)),
            match after.lease == Lease::default() {
                true => format!(
                    "The leadership check is disabled, so {me} reads its own state machine. If a newer leader has \
                     committed a write, the answer is stale."
                ),
                false => format!(
                    "{me} holds a lease, because a majority recently acknowledged its heartbeat. It trusts those \
                     servers not to vote for another candidate until the lease expires."
                ),
            },
        )
        .phase(READ)
        .key(format!("{me} reads x={}", x_of(after))),
        StepCause::Request(Request::Read) => Narration::new(
            format!("{me} receives a read request and sends AppendEntries to confirm its leadership."),
            "Another leader might have been elected in the meantime, so a leader answers a read only after a majority \
             has confirmed that it is still the leader.",
        )
        .phase(READ),
        StepCause::Request(Request::Members(_)) => Narration::new(
            format!("{me} appends a configuration with {} servers and sends AppendEntries.", after.members.new.size()),
            match after.members.groups().count() {
                2 => {
                    "This entry starts joint consensus. Until the change is complete, elections and commits need a \
                     majority of the old configuration and a majority of the new one."
                }
                _ => {
                    "Joint consensus is disabled, so each server switches to the new configuration as soon as it \
                     stores this entry."
                }
            },
        )
        .phase(MEMBERSHIP),
        _ => match after.log.get(index).map(Command::decode) {
            Some(Command::Repeat(x)) => Narration::new(
                format!("{me} appends a client’s retry of x={x} as entry {index} and sends AppendEntries."),
                "The client never got a reply, so it sent the same write again. Duplicates are only detected later, \
                 when the entry is applied.",
            ),
            _ => Narration::new(
                format!("{me} appends {command} to its log as entry {index} and sends AppendEntries."),
                "The leader tags each client command with its current term. It doesn’t apply the command or reply to \
                 the client until the entry is committed.",
            ),
        },
    }
}

fn ignored(step: &Step<'_>, reason: &str) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let StepCause::Message { from, message } = step.cause else {
        return Some(Narration::new(format!("{me} rejects the request because {reason}."), ""));
    };
    let name = message_name(message);
    let why = match reason {
        reason::REFUSAL_NOT_COUNTED if after.role != ServerRole::Leader => {
            return Some(Narration::new(
                format!("{me} learns from {from}’s {name} that {from} has denied its vote request."),
                format!("{me} still has only {} votes.", election::votes(step)),
            ));
        }
        reason::REFUSAL_NOT_COUNTED => "it is already the leader",
        other => other,
    };
    Some(Narration::routine(format!("{me} ignores {from}’s {name} because {why}.")))
}

/// The name of a message, as its label has it.
fn message_name(message: &Message) -> &'static str {
    view::VIEW.messages[usize::from(crate::sim::Message::kind(message))].name
}

fn before<'a>(step: &Step<'a>) -> &'a Raft {
    step.before.unwrap_or(step.after)
}

fn x_of(server: &Raft) -> u32 {
    server.x_at(server.last_applied).unwrap_or(0)
}

/// The command at this index, or the index if the command has no short form.
pub(super) fn entry_text(server: &Raft, index: u32) -> String {
    match server.log.get(index).map(Command::decode) {
        Some(Command::Write(x) | Command::Repeat(x)) => format!("x={x}"),
        Some(Command::Members { .. }) | None => format!("entry {index}"),
    }
}

/// How many members `is_counted` holds for, and how many there are.
fn count_members(step: &Step<'_>, is_counted: impl Fn(ProcessId) -> bool) -> (usize, usize) {
    let group = view::voting_group(step.after, step.process_count);
    (group.servers().filter(|server| is_counted(*server)).count(), usize::from(group.size()))
}
