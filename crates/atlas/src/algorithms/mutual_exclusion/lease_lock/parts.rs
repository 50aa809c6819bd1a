//! What the Network picture draws for each role.

use super::client::ClientState;
use super::service::Lease;
use super::*;
use crate::algorithms::parts::of_token;
use crate::sim::{Claim, PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn service(parts: &mut ProcessParts, service: &Service) {
    match service.lease {
        Lease::None => {}
        Lease::HeldBy(client) => {
            let lease = of_token(format!("lease {}", service.token), service.token);
            parts.belief(client, lease.symbol(PartSymbol::Lock), Claim::Unjudged);
        }
        Lease::Unknown => parts.fill(PartItem::new("waiting out a lease").style(PartStyle::Waiting)),
    }
}

pub(super) fn storage(parts: &mut ProcessParts, storage: &Storage, options: &Options) {
    parts.gauge("file", PartItem::new(storage.value), (storage.value.into(), 0), None);
    parts.log("tokens", storage.greatest_token as usize, |index| {
        let token = index as Token + 1;
        if storage.write_tokens.contains(&token) {
            of_token(token, token).under("wrote")
        } else if token < storage.greatest_token && !options.no_fencing {
            PartItem::new(token).under("fenced off").style(PartStyle::Bad).symbol(PartSymbol::Cross)
        } else {
            of_token(token, token).under("may write").pending(true)
        }
    });
}

/// Marks a client whose token is no longer the latest, and a file that has lost an update.
pub(super) fn faults(all: &GlobalState<'_, LeaseLock>, process: ProcessId, parts: &mut ProcessParts) {
    match (all.process(process), all.process(SERVICE)) {
        (Some(LeaseLock::Storage(_)), _) if all.ghost().repeated_value.is_some() => {
            parts.fill(PartItem::new("lost update").style(PartStyle::Bad))
        }
        (Some(LeaseLock::Client(client)), Some(LeaseLock::Service(service))) => {
            if let ClientState::Reading(token) | ClientState::Working(token, _) | ClientState::Writing(token, _) =
                client.state
                && token < service.token
            {
                parts.fill(PartItem::new(format!("stale token {token}")).style(PartStyle::Bad).symbol(PartSymbol::Key));
            }
        }
        _ => {}
    }
}

pub(super) fn client(parts: &mut ProcessParts, client: &Client) {
    match client.state {
        ClientState::Idle => {}
        ClientState::Asking => parts.fill(PartItem::new("wants the lock").style(PartStyle::Waiting)),
        ClientState::Reading(token) | ClientState::Working(token, _) | ClientState::Writing(token, _) => {
            parts.fill(of_token(format!("has token {token}"), token).symbol(PartSymbol::Key));
        }
    }
    let (label, value) = match client.state {
        ClientState::Working(token, value) => ("read", Some(of_token(value, token))),
        ClientState::Writing(token, value) => ("writing", Some(of_token(value, token).pending(true))),
        ClientState::Idle | ClientState::Asking | ClientState::Reading(_) => ("read", None),
    };
    parts.cells(label, value);
}
