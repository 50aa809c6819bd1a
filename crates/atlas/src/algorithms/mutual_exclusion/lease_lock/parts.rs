//! What the Network picture draws for each role.

use super::client::ClientState;
use super::service::Lease;
use super::*;
use crate::sim::{Claim, PartItem, PartStyle, PartSymbol, ProcessParts};

/// The latest writes whose tokens are drawn.
const SHOWN_WRITES: usize = 3;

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

pub(super) fn storage(parts: &mut ProcessParts, storage: &Storage) {
    if storage.greatest_token > 0 {
        let highest = of_token(format!("highest token: {}", storage.greatest_token), storage.greatest_token);
        parts.fill(highest.symbol(PartSymbol::Key));
    }
    parts.gauge("in the file", PartItem::new(storage.value), (storage.value.into(), 0), None);
    let writes = storage.write_tokens.iter().rev().take(SHOWN_WRITES).rev();
    parts.cells("tokens that wrote", writes.map(|token| of_token(token, *token)));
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

/// Tokens take turns with the first three colors, because amber means waiting and red means wrong.
fn of_token(text: impl std::fmt::Display, token: Token) -> PartItem {
    PartItem::new(text).color(token.saturating_sub(1) % 3)
}
