//! Narrates the steps of a lock with leases and fencing tokens.

use super::*;
use crate::algorithms::words::timer_duration;

pub(super) const ACQUIRING: &str = "Acquire";
pub(super) const READING: &str = "Read";
pub(super) const WRITING: &str = "Write";
pub(super) const RELEASING: &str = "Release";

type Step<'a> = StepView<'a, LeaseLock>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    if let Some(reason) = step.ignore_reason() {
        return ignored(step, reason).map(Narration::routine);
    }
    let narration = match (step.before, step.after) {
        _ if matches!(step.cause, StepCause::Start) => {
            return Some(Narration::new(
                format!("{SERVICE} is the lock service, and {STORAGE} stores a file that contains the number 0."),
                "To increment the number in the file, a client first acquires a lease, which is a lock that \
                 expires. The client then reads the number and writes back the new value.",
            ));
        }
        (None, after) => return Some(recovery(step.me, after)),
        (Some(LeaseLock::Service(before)), LeaseLock::Service(after)) => match step.sender() {
            Some(from) => service(step, from, before, after.token),
            None => return Some(expiry(step, before.lease)),
        },
        (Some(LeaseLock::Storage(before)), LeaseLock::Storage(after)) => storage(step, before, after)?,
        (Some(LeaseLock::Client(before)), LeaseLock::Client(after)) => client(step, before, after)?,
        _ => return None,
    };
    let client = if step.me > STORAGE { step.me } else { step.sender()? };
    Some(narration.scope(format!("{client}’s update")))
}

fn recovery(me: ProcessId, after: &LeaseLock) -> Narration {
    match after {
        LeaseLock::Service(Service { lease: Lease::None, .. }) => Narration::new(
            format!("{me} restarts and assumes that the lock is free."),
            "An earlier lease may still be valid, but in this run the service doesn’t wait for it to expire.",
        ),
        LeaseLock::Service(Service { token, .. }) => Narration::new(
            format!("{me} restarts with its token counter at {token} but has no record of who holds the lock."),
            format!(
                "One of the clients may still hold a lease, so {me} won’t grant a new one until the lock is released or a \
                 full lease period has passed."
            ),
        ),
        LeaseLock::Storage(_) => Narration::new(
            format!("{me} restarts and still has the file and the highest fencing token that it has seen."),
            "The file and the token are stored on disk, so the storage service can still reject stale tokens.",
        ),
        LeaseLock::Client(_) => Narration::new(
            format!("{me} restarts and abandons any update that it had begun."),
            "It still has its last fencing token on disk, so it won’t use the same token twice.",
        ),
    }
}

fn expiry(step: &Step<'_>, lease: Lease) -> Narration {
    let (me, duration) = (step.me, timer_duration(step));
    match lease {
        Lease::HeldBy(holder) => Narration::new(
            format!("{holder}’s lease expires after {duration}, so {me} frees the lock."),
            format!("{me} can’t tell whether {holder} has crashed or is just slow. {holder} isn’t notified, so it may still act as if it held the lock."),
        )
        .scope(format!("{holder}’s update")),
        Lease::None | Lease::Unknown => Narration::new(
            format!("{me} frees the lock now that {duration} has passed since its restart."),
            "The service waits for one lease period so that any lease from before the crash can expire.",
        ),
    }
    .key("Lease expires")
    .caption(if matches!(lease, Lease::HeldBy(_)) { "lease expires" } else { "wait ends" })
}

fn service(step: &Step<'_>, from: ProcessId, before: &Service, token: Token) -> Narration {
    let me = step.me;
    if step.ran_line(label::RELEASE) {
        return Narration::new(
            format!("{me} receives {from}’s RELEASE and frees the lock."),
            format!("The RELEASE carries the current token, {token}, so it ends the current lease."),
        );
    }
    if step.ran_line(label::BUSY) {
        let reason = match before.lease {
            Lease::HeldBy(holder) => {
                format!("{me} has granted the lock to {holder} and hasn’t received a RELEASE yet.")
            }
            _ => format!(
                "{me} lost track of who held the lock when it crashed, so it has to assume that the lock is still taken."
            ),
        };
        return Narration::new(format!("{me} replies to {from}’s ACQUIRE request with a BUSY message."), reason);
    }
    let reason = match before.lease {
        Lease::HeldBy(_) => {
            format!("{from} already holds the lock but may have missed its GRANT, so {me} starts a new lease.")
        }
        _ => format!(
            "As far as {me} knew, the lock was free. The service increments its counter to generate the fencing \
             token for the new lease."
        ),
    };
    Narration::new(format!("{me} sends {from} a GRANT with fencing token {token}."), reason)
        .key(format!("{from} gets token {token}"))
        .caption(format!("grants token {token}"))
}

fn storage(step: &Step<'_>, before: &Storage, after: &Storage) -> Option<Narration> {
    let (me, highest, value) = (step.me, before.greatest_token, after.value);
    let (from, name, token) = match step.cause {
        StepCause::Message { from, message: Message::Read { token } } => (from, "READ", *token),
        StepCause::Message { from, message: Message::Write { token, .. } } => (from, "WRITE", *token),
        _ => return None,
    };
    let unfenced = format!("Token {token} is lower than {highest}, so it is stale, but fencing is disabled.");
    Some(if step.ran_line(label::REFUSE) {
        Narration::new(
            format!("{me} rejects {from}’s {name} because fencing token {token} is stale."),
            format!(
                "{me} has already seen token {highest}, so a newer lease exists. The storage service rejects \
                     any token that is lower than the highest one it has seen."
            ),
        )
        .key(format!("{from} fenced off"))
        .caption("rejects")
        .compares(me, "greatest token", None)
        .compares(from, "token", None)
    } else if step.ran_line(label::REPEAT) {
        Narration::new(
            format!("{me} acknowledges {from}’s WRITE without changing the file."),
            format!("{me} has already stored a write with token {token}, so it treats this one as a duplicate."),
        )
        .key("Write skipped")
        .caption("skips write")
    } else if step.ran_line(label::WRITE) {
        let reason = if token < highest {
            unfenced
        } else {
            format!("{me} hasn’t recorded any token higher than {from}’s, so it accepts the write.")
        };
        let stale = if token < highest { format!(" despite its stale token, {token},") } else { String::new() };
        Narration::new(format!("{me} accepts {from}’s WRITE{stale} and stores the value {value} in the file."), reason)
            .key(format!("{from} writes {value}"))
            .caption(format!("stores value {value}"))
    } else {
        let reason = if before.write_tokens.contains(&token) {
            format!("{me} has already seen token {token} in a WRITE, so this READ doesn’t raise its highest token.")
        } else if token < highest {
            unfenced
        } else if after.greatest_token == token {
            format!("{me} records {token} as the highest fencing token that it has seen.")
        } else {
            format!("In this run, tokens aren’t recorded on reads, so {me}’s highest token stays at {highest}.")
        };
        Narration::new(format!("{me} replies to {from}’s READ with the file’s current value, {value}."), reason)
    })
}

fn client(step: &Step<'_>, before: &Client, after: &Client) -> Option<Narration> {
    let (me, last_token) = (step.me, after.last_token);
    if step.ran_line(label::OPEN) && before.state != ClientState::Asking {
        return Some(Narration::routine(match after.state {
            ClientState::Idle => {
                format!("{me} no longer needs this GRANT, so it sends a RELEASE for token {last_token}.")
            }
            _ => format!("{me} receives another GRANT and will release token {last_token} when it is done."),
        }));
    }
    Some(match after.state {
        ClientState::Asking if step.ran_line(label::AGAIN) => {
            Narration::routine(format!("{me} sends its ACQUIRE request again."))
        }
        ClientState::Reading(_) if step.ran_line(label::AGAIN) => {
            Narration::routine(format!("{me} times out and resends its READ request."))
        }
        _ if step.ran_line(label::AGAIN) => {
            Narration::routine(format!("{me} times out and resends its WRITE request."))
        }
        _ if step.ran_line(label::WAIT) => Narration::new(
            format!("{me} receives a BUSY reply and will request the lock again later."),
            "The lock service doesn’t queue requests, so a client has to keep asking until the lock is free.",
        )
        .phase(ACQUIRING),
        _ if step.ran_line(label::TOO_LATE) => Narration::new(
            format!("{me} sees that its lease has expired, so it sends a new ACQUIRE request."),
            format!(
                "{me} checks its clock before it writes. The value that it read may be out of date, so it starts over."
            ),
        )
        .key(format!("{me} starts over"))
        .caption("starts over"),
        _ if step.ran_line(label::START_OVER) => Narration::new(
            format!("{me} learns that its token was rejected, so it sends a new ACQUIRE request."),
            format!(
                "Another client may have changed the file, so {me} needs to get a new lease and read the file again."
            ),
        )
        .caption("starts over"),
        ClientState::Asking => Narration::new(
            format!("{me} wants to update the file, so it sends an ACQUIRE request to the lock service, {SERVICE}."),
            "Without a lock, two clients could read the same value, and one update would overwrite the other.",
        )
        .caption("wants the lock"),
        ClientState::Reading(token) => Narration::new(
            format!("{me} receives the GRANT and sends a READ request with token {token}."),
            format!(
                "Token {token} identifies {me}’s new lease, so {me} includes it in every request to the storage service."
            ),
        ),
        ClientState::Working(_, value) => Narration::new(
            format!("{me} receives the file’s value, {value}, in a VALUE reply and starts its update."),
            "Computing the new value takes time, and the lease may expire in the meantime.",
        ),
        ClientState::Writing(token, value) => Narration::new(
            format!("{me} sends a WRITE request with value {value} and token {token}."),
            if after.lease_end > Time::ZERO {
                format!(
                    "According to {me}’s clock, the lease is still valid, but it could expire before the WRITE \
                         arrives."
                )
            } else {
                format!(
                    "{me} assumes that it still holds the lock. It wouldn’t notice if its lease had expired in the meantime."
                )
            },
        ),
        ClientState::Idle => {
            let ClientState::Writing(token, value) = before.state else { return None };
            let read = match value.saturating_sub(1) {
                0 => "the file’s initial value, 0,".to_owned(),
                earlier => format!("the result of an earlier update, {earlier},"),
            };
            Narration::new(
                format!("{me} learns that its WRITE succeeded and sends a RELEASE to {SERVICE}."),
                format!(
                    "Using token {token}, {me} read {read} and incremented it to {value}. The RELEASE frees the \
                     lock if {me} still holds it."
                ),
            )
            .phase(RELEASING)
            .caption(format!("wrote value {value}"))
        }
    })
}

fn ignored(step: &Step<'_>, reason: &str) -> Option<String> {
    let me = step.me;
    let from = step.sender().unwrap_or(me);
    Some(match reason {
        reason::ONLY_CLIENTS => format!("{me} ignores the request because only clients update the file."),
        reason::CLIENT_BUSY => format!("{me} ignores the request because it is already updating the file."),
        reason::LEASE_EXPIRED => {
            format!("{me} ignores {from}’s RELEASE because it has no active lease on record for that token.")
        }
        reason::OLD_GRANT => format!("{me} ignores a GRANT because it has already seen that token or a newer one."),
        reason::NOT_ASKING => format!("{me} ignores {from}’s reply because it is no longer waiting for the lock."),
        reason::DUPLICATE_ANSWER => format!("{me} ignores a late or duplicate reply from {from}."),
        _ => return None,
    })
}
