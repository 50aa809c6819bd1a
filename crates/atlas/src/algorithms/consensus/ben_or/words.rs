//! The narration of Ben-Or's consensus.

use super::view::{ENDING, PROPOSING, REPORTING, proposals_cell, reports_cell};
use super::*;
use crate::algorithms::words::with_reason;

type Step<'a> = StepView<'a, BenOr>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let StepCause::Message { from, message } = step.cause else {
        return matches!(step.cause, StepCause::Start).then(|| {
            Narration::new(
                "Each process starts round 1 by broadcasting a REPORT of its estimate.",
                "The FLP result rules out a deterministic solution in an asynchronous system. This algorithm is \
                 randomized: after a round with no majority, each process flips a coin to pick its next estimate.",
            )
            .scope("Round 1")
        });
    };
    let before = step.before?;
    let (round, name, value) = match *message {
        Message::Report { round, value } => (round, "REPORT", Some(value)),
        Message::Proposal { round, value } => (round, "PROPOSAL", value),
    };
    let value = value.map_or("no value".to_owned(), |value| format!("the value {value}"));
    let narration = match step.ignore_reason() {
        Some(reason::ENOUGH_OTHER_ANSWERS) => with_reason(
            Narration::routine(match round < after.round {
                true => format!("{me} is in round {}, so it ignores {from}’s {name} from round {round}.", after.round),
                false => {
                    format!("{me} ignores {from}’s {name} because it already has enough {name}s for round {round}.")
                }
            }),
            format!(
                "{} It can’t afford to wait for all {} processes, because it can’t tell a slow process from a \
                 crashed one.",
                match after.reports.get(&round) {
                    Some(reports) => format!("{me} moved on once it had {} REPORTs, including its own.", reports.len()),
                    None => format!("{me} finished round {round} without this message."),
                },
                step.process_count
            ),
        ),
        Some(_) => with_reason(
            Narration::routine(format!("{me} has halted, so it ignores {from}’s {name}.")),
            after.decided.map_or_else(String::new, |value| {
                format!("{me} decided {value} and has already run one extra round to help the others decide.")
            }),
        ),
        None if step.ran_line(label::HALT) && after.round == before.round => Narration::new(
            format!("{me} finishes one extra round and halts."),
            format!("{me} decided in the previous round, and it kept running only to help the other processes decide."),
        )
        .phase(ENDING)
        .caption("halts"),
        None if after.round > before.round => round_ended(step, before, from, message)?,
        None if step.ran_line(label::PROPOSE) => proposed(step)?,
        None if after.holds(message) => Narration::routine(format!("{me} saves {from}’s {name} for later.")),
        None if after.decided.is_some() => Narration::new(
            format!("{me} receives {from}’s {name} with {value} in round {round}."),
            format!("{me} has already decided, but it keeps running in case other processes still need its messages."),
        ),
        None => Narration::new(
            format!("{me} receives {from}’s {name} with {value} and waits for more messages."),
            format!(
                "Counting its own, {me} has {name}s from {} of the {} processes. It waits for only n − f processes, \
                 because the rest may have crashed.",
                match message {
                    Message::Report { .. } => after.reports.get(&round)?.len(),
                    Message::Proposal { .. } => after.proposals.get(&round)?.len(),
                },
                step.process_count
            ),
        ),
    };
    if step.ignore_reason() == Some(reason::ENOUGH_OTHER_ANSWERS) && round < after.round {
        let has_proposed = after.proposals.get(&after.round).is_some_and(|proposals| proposals.contains_key(&me));
        let phase = if has_proposed { PROPOSING } else { REPORTING };
        return Some(narration.phase(phase).scope(format!("Round {}", after.round)));
    }
    Some(narration.scope(format!("Round {round}")))
}

fn proposed(step: &Step<'_>) -> Option<Narration> {
    let (me, after, total) = (step.me, step.after, usize::from(step.process_count));
    let reports = after.reports.get(&after.round)?;
    let narration = match *after.proposals.get(&after.round)?.get(&me)? {
        Some(value) => {
            let count = reports.values().filter(|other| **other == value).count();
            Narration::new(
                format!("{me} has {count} REPORTs for the value {value}, so it broadcasts a PROPOSAL for that value."),
                if 2 * count > total {
                    format!(
                        "These reports come from a majority of all {total} processes. Only one value can have a \
                         majority, so no other value can be proposed in this round."
                    )
                } else {
                    format!(
                        "Most of the reports that {me} received agree, but they don’t come from a majority of all \
                         {total} processes, so another process could propose a different value."
                    )
                },
            )
            .caption(format!("proposes {value}"))
        }
        None => Narration::new(
            format!("{me} doesn’t have {} matching REPORTs, so it sends a PROPOSAL with no value.", total / 2 + 1),
            format!(
                "It’s only safe to propose a value that a majority of all {total} processes reported. The empty \
                 PROPOSAL, shown as “?” in the table, lets the others finish the round."
            ),
        ),
    };
    Some(narration.phase(PROPOSING))
}

/// A step in which the process finishes a round and reports its estimate for the next one.
fn round_ended(step: &Step<'_>, before: &BenOr, from: ProcessId, message: &Message) -> Option<Narration> {
    let (me, after, value) = (step.me, step.after, step.after.value);
    let proposals = known_proposals(step, before, from, message);
    let proposed = proposals.iter().find_map(|(sender, proposal)| Some((*sender, (*proposal)?)));
    let whose = |sender: ProcessId| if sender == me { "its own".to_owned() } else { format!("{sender}’s") };
    let matching = proposals.values().filter(|proposal| **proposal == Some(value)).count();
    let seen = if matching == 1 { "one PROPOSAL".to_owned() } else { format!("{matching} PROPOSALs") };
    let narration = if step.ran_line(label::DECIDE) {
        let value = after.decided?;
        let headline = match after.decision_round == before.round {
            true => format!("{me} has received {seen} for the value {value}, so it decides {value}."),
            false => format!("{me} catches up by processing the messages that it saved, and it decides {value}."),
        };
        let reason = match matching {
            1 => {
                "One proposal is enough only if no process can crash. Otherwise, the other processes might never see \
                 it."
            }
            _ => {
                "Each process misses at most f proposals. If more than f carry this value, every process sees it at \
                 least once before finishing the round."
            }
        };
        Narration::new(headline, reason).key(format!("Decision: {value}")).caption(format!("decides {value}"))
    } else if after.round > before.round + 1 {
        Narration::new(
            format!("{me} catches up to round {} by processing the messages that it saved.", after.round),
            format!("The messages for those rounds had already arrived. {me}’s estimate is now {value}."),
        )
    } else if step.ran_line(label::ADOPT) {
        let seen = match proposed {
            Some((sender, only)) if matching == 1 && only == value => format!("{} PROPOSAL", whose(sender)),
            _ => seen,
        };
        Narration::new(
            format!("{me} sees the value {value} only in {seen}, so it adopts {value} but doesn’t decide yet."),
            format!(
                "To decide, a process needs more than f matching proposals. Another process may already have decided \
                 {value}, so {me} must carry that value into the next round."
            ),
        )
        .key(format!("Adopts {value}"))
        .caption(format!("adopts {value}"))
    } else if step.ran_line(label::KEEP) {
        Narration::new(
            format!("{me} has no proposed value to adopt, so it keeps its estimate of {value}."),
            "Coin flips are disabled, so the next round can start in exactly the same state as this one.",
        )
        .caption(format!("keeps {value}"))
    } else {
        let (headline, reason) = match proposed {
            None => (
                format!("No PROPOSAL carries a value, so {me} flips a coin and gets {value}."),
                "Each “?” in the table comes from a process that had too few matching REPORTs. Picking the next \
                 estimate at random will break the tie sooner or later.",
            ),
            Some((sender, ignored)) => (
                format!("{me} ignores {} PROPOSAL for {ignored}, flips a coin, and gets {value}.", whose(sender)),
                "This is unsafe, because another process may already have decided the value that was proposed.",
            ),
        };
        Narration::new(headline, reason)
            .caption(format!("flips a {value}"))
            .counts("x", StateCell::noted(value, "(coin)"))
    };
    if after.round > before.round + 1 && after.decision_round != before.round {
        return Some(narration.phase(ENDING));
    }
    // For this one step, the whole row shows the round that has just ended.
    let mut reports = before.reports.get(&before.round).cloned().unwrap_or_default();
    if let Message::Report { value, .. } = message {
        reports.insert(from, *value);
    }
    let narration = narration
        .counts("reports", reports_cell(step.process_count, Some(&reports)))
        .counts("proposals", proposals_cell(step.process_count, Some(&proposals)))
        .counts("k", StateCell::noted(before.round, "ends"));
    Some(narration.phase(ENDING))
}

/// Proposals that the process knows for the round it was in before the step, including the incoming one and its own.
fn known_proposals(
    step: &StepView<'_, BenOr>,
    before: &BenOr,
    from: ProcessId,
    message: &Message,
) -> Map<ProcessId, Option<u32>> {
    let mut proposals = before.proposals.get(&before.round).cloned().unwrap_or_default();
    let own_messages = step.sent().map(|(_, message)| (step.me, message));
    for (process, message) in own_messages.chain([(from, message)]) {
        if let Message::Proposal { round, value } = message
            && *round == before.round
        {
            proposals.insert(process, *value);
        }
    }
    proposals
}
