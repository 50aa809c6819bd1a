//! Exchanges of messages in words.

use crate::model::ProcessNames;
use crate::trace::{Exchange, ExchangePattern};

pub fn exchange(exchange: &Exchange, names: ProcessNames<'_>) -> String {
    let Exchange { pattern, first, last, process, peer } = exchange;
    let until = if first == last { String::new() } else { format!(" by step {last}") };
    match (pattern, peer) {
        (ExchangePattern::Reply, Some(peer)) => {
            format!("{} sends a request to {} and gets the reply at step {last}.", names.of(process), names.of(peer))
        }
        (ExchangePattern::Gather, _) => {
            format!("{} receives a message from every other process{until}.", names.of(process))
        }
        _ => format!("{} sends a message to every other process{until}.", names.of(process)),
    }
}
