//! Steps of a lock with a lease in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::timer_duration;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, LeaseLock>) -> Option<String> {
    let from = step.sender().unwrap_or(step.me);
    match (step.after, step.before) {
        _ if step.ignore_reason().is_some() => tell_ignored(step, from),
        (LeaseLock::Service(after), before) => tell_service(step, from, before, after),
        (LeaseLock::Storage(after), Some(LeaseLock::Storage(before))) => tell_storage(step, from, before, after),
        (LeaseLock::Storage(_), _) => matches!(step.cause, StepCause::Recovery)
            .then(|| format!("{} is back with the file and the greatest token, which were on its disk.", step.me)),
        (LeaseLock::Client(after), _) => tell_client(step, from, after),
    }
}

fn tell_service(
    step: &StepView<'_, LeaseLock>,
    from: ProcessId,
    before: Option<&LeaseLock>,
    after: &Service,
) -> Option<String> {
    let (me, token) = (step.me, after.token);
    if matches!(step.cause, StepCause::Recovery) {
        return Some(match after.lease {
            Lease::None => format!("{me} is back, and does not ask itself who may still have the lock."),
            _ => format!("{me} is back. Somebody may have the lock: {me} lends it to nobody for a while."),
        });
    }
    let Some(LeaseLock::Service(before)) = before else { return None };
    Some(match before.lease {
        Lease::HeldBy(holder) if step.ran_line(label::LEND) && holder == from => {
            format!("{from} has the lock already, and asks again: {me} lends it anew, with token {token}.")
        }
        _ if step.ran_line(label::LEND) => {
            format!("Nobody has the lock: {me} lends it to {from} for a while, with token {token}.")
        }
        Lease::HeldBy(holder) if step.ran_line(label::BUSY) => format!("{holder} has the lock: {from} must wait."),
        _ if step.ran_line(label::BUSY) => {
            format!("{me} does not know who has the lock since it crashed: {from} must wait.")
        }
        _ if step.ran_line(label::RELEASE) => format!("{from} has given the lock back: whoever asks next gets it."),
        Lease::HeldBy(holder) if step.ran_line(label::EXPIRE) => {
            format!(
                "{holder} has had the lock for {}: {me} takes it back, and {holder} does not notice.",
                timer_duration(step)
            )
        }
        _ if step.ran_line(label::EXPIRE) => {
            "By now every earlier lease is over: whoever asks next gets the lock.".to_owned()
        }
        _ => return None,
    })
}

fn tell_storage(step: &StepView<'_, LeaseLock>, from: ProcessId, before: &Storage, after: &Storage) -> Option<String> {
    let (me, greatest_token) = (step.me, before.greatest_token);
    let StepCause::Message { message: Message::Read { token } | Message::Write { token, .. }, .. } = &step.cause else {
        return None;
    };
    let value = after.value;
    Some(match *token < greatest_token {
        _ if step.ran_line(label::REFUSE) => {
            format!("{from} comes with token {token}, but {me} has seen token {greatest_token}: {me} refuses.")
        }
        _ if step.ran_line(label::REPEAT) => {
            format!("{me} has stored this with token {token} already, and only answers again.")
        }
        true if step.ran_line(label::WRITE) => {
            format!("{from}’s token {token} is old, but {me} does not look: the file now says {value}.")
        }
        false if step.ran_line(label::WRITE) && *token == greatest_token => {
            format!("Nobody has come with a newer token than {from}’s {token}: the file now says {value}.")
        }
        _ if step.ran_line(label::WRITE) => format!("{from} writes with token {token}: the file now says {value}."),
        _ if before.write_tokens.contains(token) => {
            format!("Token {token} has written already: {me} only sends what the file says.")
        }
        true => format!("{from}’s token {token} is old, but {me} does not look: {me} sends what the file says."),
        false if after.greatest_token == *token => {
            format!("{from} has the newest token: {me} notes {token}, and sends what the file says: {value}.")
        }
        false => format!("{me} notes no token here, and sends {from} what the file says: {value}."),
    })
}

fn tell_client(step: &StepView<'_, LeaseLock>, from: ProcessId, after: &Client) -> Option<String> {
    let me = step.me;
    let was_asking = matches!(step.before, Some(LeaseLock::Client(before)) if before.state == ClientState::Asking);
    let is_extra_grant = step.ran_line(label::OPEN) && !was_asking;
    let retry_sentence = match after.state {
        ClientState::Asking => format!("{me} still wants the lock, and asks {SERVICE} again."),
        _ => format!("No answer from {STORAGE} yet: {me} sends its message again."),
    };
    Some(match after.state {
        ClientState::Idle if is_extra_grant => {
            format!("{me} gets a GRANT that it no longer needs, so it releases token {}.", after.last_token)
        }
        _ if is_extra_grant => {
            format!("{me} gets another GRANT, so it will release token {} when it is done.", after.last_token)
        }
        _ if step.ran_line(label::AGAIN) => retry_sentence,
        _ if step.ran_line(label::ASK) => {
            format!("{me} wants to add 1 to the number in the file: {me} asks for the lock.")
        }
        _ if step.ran_line(label::WAIT) => format!("Somebody else has the lock: {me} will ask again."),
        _ if step.ran_line(label::TOO_LATE) => {
            format!("{me}’s clock says that its lease is over: {me} does not write, and asks again.")
        }
        _ if step.ran_line(label::START_OVER) => {
            format!("{from} has refused the old token: {me} has to begin again, and asks for the lock.")
        }
        _ if step.ran_line(label::DONE) => format!("The new number is stored: {me} gives the lock back."),
        ClientState::Reading(token) => format!("{me} has the lock, with token {token}: {me} reads the file first."),
        ClientState::Working(_, value) => format!("The file says {value}: {me} begins to work on the next number."),
        ClientState::Writing(token, value) => {
            format!("{me} has finished, and wants to write {value} with token {token}.")
        }
        _ => return None,
    })
}

fn tell_ignored(step: &StepView<'_, LeaseLock>, from: ProcessId) -> Option<String> {
    let me = step.me;
    Some(match step.ignore_reason()? {
        reason::ONLY_CLIENTS => format!("{me} never changes the file: only clients do."),
        reason::CLIENT_BUSY => format!("{me} is at an update already: asking twice changes nothing."),
        reason::LEASE_EXPIRED => {
            format!("{me} ignores {from}’s RELEASE because the lease with that token has already ended.")
        }
        reason::OLD_GRANT => format!("This token is not new, and each is good for one update only: {me} waits on."),
        reason::NOT_ASKING => format!("{me} does not wait for the lock any more: {from}’s answer changes nothing."),
        reason::DUPLICATE_ANSWER => format!("{from}’s answer comes a second time: {me} has gone on already."),
        _ => return None,
    })
}
