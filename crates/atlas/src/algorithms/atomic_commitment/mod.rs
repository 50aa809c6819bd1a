//! All processes of a transaction commit, or all abort.

pub mod spanner;
pub mod three_phase_commit;
pub mod two_phase_commit;
