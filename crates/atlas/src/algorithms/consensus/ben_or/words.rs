//! Steps of Ben-Or’s consensus in words, for somebody who watches a run.

use super::*;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, BenOr>) -> Option<String> {
    let (me, after, process_count) = (step.me, step.after, step.process_count);
    let StepCause::Message { from, message } = &step.cause else {
        return matches!(step.cause, StepCause::Start).then(|| "Each server tells the others its value.".to_owned());
    };
    let (before, value) = (step.before?, after.value);
    let (Message::Report { round, .. } | Message::Proposal { round, .. }) = message;
    let proposals = known_proposals(step, before, *from, message);
    let vote_count = proposals.values().flatten().count();
    let proposal_count = proposals.len();
    Some(match step.ignore_reason() {
        Some(reason::ENOUGH_OTHER_ANSWERS) => {
            format!("{from}’s message comes late: {me} has heard enough others already.")
        }
        Some(_) => format!("{from}’s message comes late: {me} has decided and stopped."),
        // The process has advanced several rounds in this step.
        None if after.round > before.round + 1 => return None,
        None if step.ran_line(label::HALT) => {
            format!("{me} decided a round ago and has helped the others since: {me} stops.")
        }
        None if step.ran_line(label::DECIDE) && vote_count == 1 => {
            format!("{me} has heard one proposal for {value}, and decides {value} at once.")
        }
        None if step.ran_line(label::DECIDE) => {
            format!("{vote_count} of {proposal_count} propose {value}, which is enough: {me} decides {value}.")
        }
        None if step.ran_line(label::ADOPT) => {
            format!("{vote_count} of {proposal_count} propose {value}, too few to decide: {me} takes over {value}.")
        }
        None if step.ran_line(label::TOSS) && vote_count > 0 => {
            format!("{me} has heard a proposal, but tosses a coin anyway and gets {value}.")
        }
        None if step.ran_line(label::TOSS) => {
            format!("{me} has heard no proposal of a value: {me} tosses a coin and gets {value}.")
        }
        None if step.ran_line(label::KEEP) => {
            format!("{me} has heard no proposal of a value, and there are no coins here: {me} keeps {value}.")
        }
        None if step.ran_line(label::PROPOSE) => {
            let reports = after.reports.get(&after.round)?;
            match after.proposals.get(&after.round)?.get(&me)? {
                Some(value)
                    if 2 * reports.values().filter(|other| *other == value).count() > usize::from(process_count) =>
                {
                    format!("More than half of all have {value}: {me} proposes {value}.")
                }
                Some(value) => format!("Most of those that {me} has heard have {value}: {me} proposes {value}."),
                None => format!("{me} has heard no value from more than half of all: {me} proposes none."),
            }
        }
        None if *round > after.round => format!("{from} is in the next round already: {me} keeps this for later."),
        None => match message {
            Message::Report { value, .. } => {
                let received_count = after.reports.get(round).map_or(0, Map::len);
                format!(
                    "{from} has {value}: {me} has heard the values of {received_count} of {process_count}, and waits for more."
                )
            }
            Message::Proposal { value, .. } => {
                let received_count = after.proposals.get(round).map_or(0, Map::len);
                let value = value.map_or("none".to_owned(), |value| value.to_string());
                format!(
                    "{from} proposes {value}: {me} has heard the proposals of {received_count} of {process_count}, and waits for more."
                )
            }
        },
    })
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
