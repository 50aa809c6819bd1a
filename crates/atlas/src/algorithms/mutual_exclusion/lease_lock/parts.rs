//! What the Network picture draws for each role.

use super::client::ClientState;
use super::service::Lease;
use super::*;
use crate::algorithms::parts::of_token;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn service(parts: &mut ProcessParts, service: &Service) {
    let lease = match service.lease {
        Lease::None => PartItem::new("no lease").style(PartStyle::Faint),
        Lease::HeldBy(client) => {
            of_token(format!("token {}", service.token), service.token).under(format!("leased to {client}"))
        }
        Lease::Unknown => PartItem::new("unknown").under("waiting it out").style(PartStyle::Waiting),
    };
    parts.cells("", [lease]);
}

pub(super) fn storage(parts: &mut ProcessParts, storage: &Storage, options: &Options) {
    parts.fill(PartItem::new(format!("storage, file = {}", storage.value)));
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
            parts.fill(of_token("client", token).symbol(PartSymbol::Key));
        }
    }

    let held = |token: Token, progress: String| of_token(format!("token {token}"), token).under(progress);
    let cell = match client.state {
        ClientState::Reading(token) => Some(held(token, "reading".to_owned())),
        ClientState::Working(token, value) => Some(held(token, format!("read {value}"))),
        ClientState::Writing(token, value) => Some(held(token, format!("writing {value}"))),
        ClientState::Idle | ClientState::Asking => None,
    };
    parts.cells("", cell);
}
