//! The atlas: one folder a family, and in it one folder an algorithm. The chapters are in `catalog/chapters.json`.
//!
//! Every algorithm has a `guide.md`, whose front matter puts it in the catalog. A program keeps its handlers and its
//! scenarios in one `.orr` file. An algorithm in Rust has its scenarios in `scenarios.orr`, its state, messages, and
//! handlers in `mod.rs`, its card and pseudocode in `card.rs`, its promises in `properties.rs`, its pictures in
//! `appearance.rs`, and its narration in `words.rs`. `label.rs` and `reason.rs` declare the labels of its steps and its
//! reasons for ignoring an event.

pub mod atomic_commitment;
pub mod broadcast;
pub mod communication;
pub mod consensus;
pub mod cooperation;
pub mod dissemination;
pub mod election;
pub mod failure_detection;
pub mod isolation;
pub mod mutual_exclusion;
pub mod partitioning;
mod parts;
pub mod registers;
pub mod replicated_data;
pub mod replication;
pub mod snapshot;
pub mod stable_properties;
pub mod time;
mod words;
mod ascending;

/// Whether a run keeps the rules that `Algorithm::CORRECTIONS` lists for version 3.
fn has_version_3_rules(settings: &crate::sim::PlanSettings<'_>) -> bool {
    settings.rules_version() <= 3
}
