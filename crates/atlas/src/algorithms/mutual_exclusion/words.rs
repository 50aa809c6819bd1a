//! Sentences that the algorithms of mutual exclusion share.

use super::reason;
use crate::sim::prelude::*;

/// Why a process does not do what a client asks of it.
pub(super) fn tell_refusal(me: ProcessId, reason: &str) -> Option<String> {
    Some(match reason {
        reason::ALREADY_ASKED | reason::ALREADY_INSIDE => {
            format!("{me} has asked already, or is inside: asking again changes nothing.")
        }
        reason::NOT_INSIDE => format!("{me} is not inside, so {me} cannot leave."),
        _ => return None,
    })
}
