//! Analysis of a run: causes, differences, searches, judgements.

pub(in crate::session) mod causality;
pub(in crate::session) mod check;
pub(in crate::session) mod client_history;
pub(in crate::session) mod compare;
pub(in crate::session) mod explanation;
#[cfg(test)]
mod compare_tests;
mod comparison_scale;
pub(in crate::session) mod cut;
mod divergence;
pub(in crate::session) mod history;
pub(in crate::session) mod slide;
pub(in crate::session) mod sweep;
