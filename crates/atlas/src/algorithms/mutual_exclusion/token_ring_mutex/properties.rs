//! What mutual exclusion by a token in a ring promises.

use super::{State, TokenRingMutex};
use crate::algorithms::mutual_exclusion::mutex_client::{exclusion_violation, token_wait_progress};
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<TokenRingMutex>] {
    const {
        &[
            Property::always("mutual exclusion", "At most one process is in the critical section.", mutual_exclusion)
                .with_label("mutual exclusion")
                .with_evidence(|view| {
                    Evidence::find_conflict(view, |a, b| a.state == State::Held && b.state == State::Held)
                }),
            Property::eventually(
                "every request enters",
                "If no process crashes, every request is eventually granted.",
                every_request_enters,
            )
            .with_label("every request is granted")
            .within(entry_bound),
        ]
    }
}

type Global<'a> = GlobalState<'a, TokenRingMutex>;

/// Longest wait for the critical section, in microseconds: one lap of the token, with every process entering.
fn entry_bound(view: &Global<'_>, delay: u64) -> u64 {
    u64::from(view.count()) * (view.options().section + delay)
}

fn mutual_exclusion(view: &Global<'_>) -> Option<Violation> {
    exclusion_violation(view, |process| process.state == State::Held)
}

fn every_request_enters(view: &Global<'_>) -> LivenessProgress {
    token_wait_progress(view, |process| process.state == State::Wanted)
}
