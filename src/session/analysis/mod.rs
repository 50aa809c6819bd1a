//! Analysis of a run: causes, differences, searches, judgements.

pub(crate) mod check;
pub(crate) mod check_options;
pub(crate) mod check_panel;
pub(crate) mod check_verdict;
pub(crate) mod plain_check;
pub(crate) mod plain_subject;
pub(in crate::session) mod client_history;
pub(crate) mod compare;
#[cfg(test)]
mod compare_tests;
pub(in crate::session) mod divergence;
pub(crate) mod explanation;
pub(in crate::session) mod history;
pub(crate) mod lab_findings;
pub(in crate::session) mod sweep;
