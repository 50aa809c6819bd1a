//! Exchanges of messages in words.

use crate::trace::{Exchange, ExchangePattern};

pub fn exchange(exchange: &Exchange) -> String {
    let Exchange { pattern, first, last, process, peer } = exchange;
    let until = if first == last { String::new() } else { format!(", until step {last}") };
    match (pattern, peer) {
        (ExchangePattern::Reply, Some(peer)) => format!("{process} asks {peer}, and has its reply at step {last}."),
        (ExchangePattern::Gather, _) => format!("{process} hears from every other process{until}."),
        _ => format!("{process} sends to every other process{until}."),
    }
}
