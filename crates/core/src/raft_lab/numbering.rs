//! Renumbers a solution's indexes so that the first entry is 1.
//!
//! Solutions call the end of an empty log −1, 0, or 1. Every test starts with empty logs, so the first calls show the
//! choice, which can differ between RequestVote, AppendEntries, and the commit index.

use super::recording::{Call, CallKind};

pub fn number_from_one(calls: &mut [Call]) {
    let empty_in_votes = end_of_empty_log(calls, CallKind::Vote, 1);
    let empty_in_pre_votes = end_of_empty_log(calls, CallKind::PreVote, 1);
    let empty_in_appends = end_of_empty_log(calls, CallKind::Append, 0);
    let first_append = calls.iter().find(|call| call.kind == CallKind::Append);
    let nothing_committed = first_append.map_or(0, |call| call.commit.min(0));
    for call in calls {
        match call.kind {
            CallKind::Vote => call.index -= empty_in_votes,
            CallKind::PreVote => call.index -= empty_in_pre_votes,
            CallKind::Append => {
                call.index -= empty_in_appends;
                call.commit -= nothing_committed;
            }
            CallKind::Snapshot if call.log_term > 0 => call.index -= empty_in_appends,
            CallKind::Snapshot => {}
        }
    }
}

/// The index that calls of this kind give for an empty log. The first call decides if its index is between −1 and
/// `highest`. Otherwise, it's the lowest index that any call gives without a term.
fn end_of_empty_log(calls: &[Call], kind: CallKind, highest: i64) -> i64 {
    let of_kind = calls.iter().filter(|call| call.kind == kind);
    match of_kind.clone().next() {
        Some(first) if first.log_term <= 0 && (-1..=highest).contains(&first.index) => first.index,
        _ => of_kind.filter(|call| call.log_term <= 0).map(|call| call.index).min().unwrap_or(0),
    }
}
