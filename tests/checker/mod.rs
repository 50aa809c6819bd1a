//! Tests of the model checker.

mod assistants;
mod check;
mod check_page;
mod conformance;
mod counterexamples;
mod explanations;
mod false_passes;
mod generated;
mod idle_events;
mod lasso;
mod memo;
mod memory;
mod outcome;
pub mod own_package;
mod plain;
mod search;
mod shortcuts;
mod symmetry;
mod threads;
mod unending;
mod verdicts;
