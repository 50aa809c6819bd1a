//! The narration of the steps of Multi-Paxos.

use super::view::{ACCEPTING, COMMITTING, PREPARING};
use super::*;
use crate::algorithms::consensus::narration::{self, entry_phrase, message_name};
use crate::algorithms::words::with_reason;

type Step<'a> = StepView<'a, MultiPaxos>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let narration = match step.cause {
        _ if step.ran_line(label::LEAD) => leads(step)?,
        StepCause::Message { from, message } => ignored(step).or_else(|| received(step, from, message))?,
        _ => local(step)?,
    };
    Some(match step.after.stable.promised {
        Some(ballot) => narration.scope(format!("Ballot {ballot}")),
        None => narration,
    })
}

/// A step that no message caused.
fn local(step: &Step<'_>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    Some(match &step.cause {
        StepCause::Start => Narration::new(
            format!("{A} sends PREPARE in an attempt to become the first leader."),
            "Multi-Paxos builds a replicated log by running Paxos for each slot. Phase 1 covers all the slots at \
             once, so each leader only has to run it once.",
        ),
        StepCause::Recovery => Narration::new(
            format!("{me} restarts and reloads its promise and its log from disk."),
            "It no longer knows which slots are chosen, so it has to get this information from a leader.",
        ),
        StepCause::Request(_) if !step.ran_line(label::ASK) => return ignored(step),
        StepCause::Request(_) if step.ran_line(label::PROPOSE) => proposes(step)?,
        StepCause::Request(request) => Narration::new(
            match after.leader {
                Some(leader) => {
                    format!(
                        "{me} forwards a client’s REQUEST to the leader, {leader}, asking it to {}.",
                        request.text()
                    )
                }
                None => format!("{me}’s client wants to {}, but {me} doesn’t know of a leader yet.", request.text()),
            },
            "Only the leader assigns commands to slots. The request is retried until the command has been executed.",
        ),
        StepCause::Timer { timer: Timer::LeaderDue, .. } => Narration::new(
            format!("{me} times out and sends PREPARE with ballot {}.", after.stable.promised?),
            format!(
                "{me} suspects that there is no working leader. To find out which commands might be chosen, it \
                 runs phase 1 once for slot {} and all later slots.",
                after.committed + 1
            ),
        )
        .caption("timeout"),
        StepCause::Timer { timer: Timer::HeartbeatDue, .. } => {
            Narration::routine(match step.sent().any(|(_, message)| matches!(message, Message::Accept { .. })) {
                true => format!("{me} resends ACCEPT to the acceptors that haven’t replied."),
                false => format!("{me} sends a COMMIT heartbeat to show that it is still running."),
            })
        }
        _ if step.ran_line(label::PROPOSE) => proposes(step)?,
        _ => match step.sent().next() {
            Some((leader, _)) => Narration::new(
                format!("{me} times out and sends the same REQUEST to {leader} again."),
                format!(
                    "{me} hasn’t seen its command executed, and it can’t tell whether the request was lost or the \
                     reply is slow."
                ),
            )
            .caption("retries"),
            None => with_reason(
                Narration::routine(format!("{me}’s client is still waiting for its command to be executed.")),
                format!(
                    "Commands are executed in slot order, and {me} doesn’t know of a chosen command for slot {}.",
                    after.committed + 1
                ),
            ),
        },
    })
}

/// A log entry in a sentence whose subject is `me`, as "its write of 5" if the command is its own.
fn entry_for(me: ProcessId, command: Option<Command>) -> String {
    entry_phrase(command).replace(&format!("{me}’s"), "its")
}

/// The slots and commands of the ACCEPT messages that were sent.
fn accepts<'a>(step: &'a Step<'_>) -> impl Iterator<Item = (u32, Option<Command>)> + 'a {
    step.sent().filter_map(|(_, message)| match *message {
        Message::Accept { place, command, .. } => Some((place, command)),
        _ => None,
    })
}

fn proposes(step: &Step<'_>) -> Option<Narration> {
    let (me, (slot, command)) = (step.me, accepts(step).next()?);
    let is_repeated = step.before?.stable.log.values().any(|known| known.command == command);
    Some(Narration::new(
        format!("{me} puts {} in slot {slot} and sends an ACCEPT message.", entry_for(me, command)),
        match is_repeated {
            true => {
                "This command already has a slot, but duplicate detection is disabled, so the leader treats it as new."
            }
            false => "The leader’s ballot already covers every slot, so each new command only needs phase 2.",
        },
    ))
}

fn leads(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    let narration = match step.sender() {
        None => Narration::new(
            format!("{me} declares itself the leader without sending PREPARE."),
            format!("Phase 1 is disabled, so {me} doesn’t find out which commands the other acceptors have accepted."),
        ),
        Some(from) => Narration::new(
            format!("{from}’s PROMISE gives {me} a majority, so {me} becomes the leader."),
            match accepts(step).find(|(_, command)| command.is_none()) {
                Some((slot, _)) if step.ran_line(label::FILL) => format!(
                    "None of the promises reports a command for slot {slot}, so {me} fills that gap with a no-op. It \
                     re-proposes the reported commands with its own ballot."
                ),
                _ if step.ran_line(label::COMPLETE) => format!(
                    "The promises report commands that might already be chosen. For each of those slots, {me} sends \
                     ACCEPT with the command from the highest ballot."
                ),
                _ => format!(
                    "None of the promises reports an unfinished slot. {me} announces itself with a COMMIT heartbeat, and \
                     from now on it can skip phase 1."
                ),
            },
        ),
    };
    Some(narration.phase(PREPARING).key(format!("{me} elected")).caption("elected"))
}

fn received(step: &Step<'_>, from: ProcessId, message: &Message) -> Option<Narration> {
    let (me, after, before) = (step.me, step.after, step.before?);
    let majority = step.process_count / 2 + 1;
    Some(match *message {
        _ if step.ran_line(label::REFUSE) => Narration::new(
            format!("{me} rejects {from}’s {} and replies with NACK.", message_name(message)),
            format!("{me} has promised ballot {}, which is higher than {from}’s.", after.stable.promised?),
        ),
        Message::Request(_) => proposes(step)?,
        Message::Prepare { ballot, from: first } => Narration::new(
            format!("{me} answers {from}’s PREPARE with a PROMISE for ballot {ballot}."),
            match after.accepted_from(first).is_empty() {
                true => format!(
                    "{me} promises to reject lower ballots in every slot. It hasn’t accepted anything from slot \
                     {first} onward."
                ),
                false => format!(
                    "{me} promises to reject lower ballots in every slot and reports the commands that it has \
                     accepted from slot {first} onward."
                ),
            },
        ),
        Message::Promise { .. } => {
            let Leading::Preparing { promises, .. } = &after.leadership else { return None };
            Narration::new(
                format!(
                    "{me} receives {from}’s PROMISE and now has {} of the {majority} promises that it needs.",
                    promises.len()
                ),
                "The leader needs a majority because if a command has been chosen, any majority includes at least \
                 one acceptor that accepted it.",
            )
        }
        Message::Accept { place, command, committed, .. } => Narration::new(
            format!(
                "{me} receives an ACCEPT message from {from} and accepts {} for slot {place}.",
                entry_phrase(command).replace(&format!("{me}’s"), "its own")
            ),
            match before.stable.log.get(&place).filter(|old| old.command != command) {
                Some(old) => format!(
                    "The new ballot is higher, so this command replaces {}, which {me} had accepted in ballot {}.",
                    entry_phrase(old.command),
                    old.ballot
                ),
                None if place <= committed => format!("The slot is already chosen, and {me} is catching up."),
                None => {
                    format!("{me} hasn’t promised a higher ballot, so it stores the entry and replies with ACCEPTED.")
                }
            },
        )
        .phase(if place <= committed { COMMITTING } else { ACCEPTING }),
        Message::Accepted { place, .. } => voted(step, from, place)?,
        Message::Nack { promised } => Narration::new(
            format!("{me} receives {from}’s NACK and gives up its ballot."),
            format!("{from} has promised a higher ballot, {promised}, so {me} goes back to being an acceptor."),
        )
        .key(format!("{me} steps down"))
        .caption("steps down"),
        Message::Commit { ballot, committed } => commit(step, from, ballot, committed)?,
        Message::Missing { place } => Narration::new(
            format!("{me} receives {from}’s MISSING message and resends ACCEPT from slot {place} onward."),
            "The leader brings a lagging replica up to date by sending it the chosen commands again.",
        )
        .phase(COMMITTING),
    })
}

/// What the process did with the newly chosen slots, as a sentence.
fn execution(step: &Step<'_>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    Some(match after.executed.0.get(step.before?.executed.0.len()..)? {
        [] => format!("The slot doesn’t contain a new command, so {me} just moves on to the next slot."),
        [command] => format!("{me} executes {}.", entry_for(me, Some(*command))),
        commands => format!("{me} executes {} commands in slot order.", commands.len()),
    })
}

fn voted(step: &Step<'_>, from: ProcessId, slot: u32) -> Option<Narration> {
    let (me, after, total) = (step.me, step.after, step.process_count);
    if step.ran_line(label::CHOSEN) {
        let narration = Narration::new(
            format!("{me} receives ACCEPTED from {from}, learns that slot {slot} is chosen, and sends COMMIT."),
            format!(
                "The command has been accepted by a majority ({} of {total} acceptors). {}",
                total / 2 + 1,
                execution(step)?
            ),
        );
        return Some(
            narration.phase(COMMITTING).key(format!("Slot {slot} chosen")).caption(format!("slot {slot} chosen")),
        );
    }
    let Leading::Yes { votes, .. } = &after.leadership else { return None };
    let count = votes.get(&slot)?.len();
    Some(Narration::new(
        format!(
            "{me} receives an ACCEPTED message from {from}, so slot {slot} now has {count} of the {total} possible \
             votes."
        ),
        match 2 * count > usize::from(total) {
            true => format!(
                "That is a majority, but commands are executed in slot order, and {me} doesn’t know of a chosen \
                 command for slot {}.",
                after.committed + 1
            ),
            false => "The command is chosen only when a majority has accepted it in the same ballot.".to_owned(),
        },
    ))
}

fn commit(step: &Step<'_>, from: ProcessId, ballot: Ballot, committed: u32) -> Option<Narration> {
    let (me, after, before) = (step.me, step.after, step.before?);
    let learned = format!("{me} receives {from}’s COMMIT and learns that slot {} is chosen.", after.committed);
    let stale = (before.committed + 1..=after.committed)
        .find_map(|slot| Some((slot, after.stable.log.get(&slot).filter(|entry| entry.ballot != ballot)?)));
    Some(match stale {
        Some((slot, entry)) => Narration::new(
            learned,
            format!(
                "{me}’s entry in slot {slot} is from an older ballot, {}, but the ballot check is disabled. {}",
                entry.ballot,
                execution(step)?
            ),
        )
        .phase(COMMITTING)
        .caption("stale entry")
        .compares(me, "log", slot)
        .compares(from, "log", slot),
        None if step.ran_line(label::ASK_FOR) => Narration::new(
            format!("{from}’s COMMIT shows that {me} is behind, so {me} replies with MISSING."),
            format!(
                "Every slot up to slot {committed} is chosen, but {me} has no entry from {from}’s ballot in slot {}. \
                 An entry from an older ballot might not hold the chosen command.",
                after.committed + 1
            ),
        )
        .phase(COMMITTING)
        .caption("is behind"),
        None if after.committed > before.committed => {
            let reason = format!("The COMMIT confirms that a majority has accepted the entry. {}", execution(step)?);
            Narration::new(learned, reason).phase(COMMITTING)
        }
        None if before.leader != Some(from) && committed == 0 => with_reason(
            Narration::routine(format!("{me} learns from a COMMIT heartbeat that {from} is the leader.")),
            "COMMIT doubles as the leader’s heartbeat. This one lists no chosen slots, so it doesn’t commit anything.",
        )
        .caption("gets a heartbeat"),
        None if before.leader != Some(from) => {
            Narration::routine(format!("{me} learns from a COMMIT heartbeat that {from} is the leader."))
        }
        None => Narration::routine(format!("{me} keeps following {from}, whose COMMIT heartbeat reports nothing new.")),
    })
}

/// Narrates an ignored event, and explains the common cases.
fn ignored(step: &Step<'_>) -> Option<Narration> {
    let (me, total, majority) = (step.me, step.process_count, step.process_count / 2 + 1);
    let reason = match step.ignore_reason()? {
        reason::PROMISE_NOT_AWAITED if matches!(step.after.leadership, Leading::Yes { .. }) => format!(
            "{me} became the leader as soon as it had promises from {majority} of the {total} acceptors, including \
             itself."
        ),
        reason::SLOT_CHOSEN => format!(
            "It takes only {majority} of the {total} acceptors to choose a command, so {me} didn’t have to wait for \
             this reply."
        ),
        reason::BALLOT_ALREADY_SEEN => {
            format!("The NACK reports a ballot, but {me} has already promised that one or a higher one.")
        }
        reason::COMMAND_HAS_SLOT => {
            "This request is a duplicate, and each command should be executed only once.".to_owned()
        }
        _ => String::new(),
    };
    Some(with_reason(narration::ignored(step)?, reason))
}
