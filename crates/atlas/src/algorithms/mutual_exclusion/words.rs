//! Sentences that the algorithms of mutual exclusion share.

use crate::sim::prelude::*;

/// Why a process does not do what a client asks of it.
pub(super) fn tell_refusal(me: ProcessId, reason: &str) -> Option<String> {
    Some(match reason {
        "it has asked already" | "it is inside already" => {
            format!("{me} has asked already, or is inside: asking again changes nothing.")
        }
        "it is not inside" => format!("{me} is not inside, so {me} cannot leave."),
        _ => return None,
    })
}
