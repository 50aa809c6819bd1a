//! Exchanges of messages in words.

use crate::trace::{Exchange, ExchangePattern};

pub fn exchange(exchange: &Exchange) -> String {
    let Exchange { pattern, first, last, process, peer } = exchange;
    let until = if first == last { String::new() } else { format!(" by step {last}") };
    match (pattern, peer) {
        (ExchangePattern::Reply, Some(peer)) => {
            format!("{process} sends a request to {peer} and gets the reply at step {last}.")
        }
        (ExchangePattern::Gather, _) => format!("{process} receives a message from every other process{until}."),
        _ => format!("{process} sends a message to every other process{until}."),
    }
}
