//! What a narrower search leaves out, although the assumptions allow it.
//!
//! Such a search keeps the run's own links, requests, and random draws. A plain check has its own list, in
//! `plain/exemptions.rs`.

use super::budget::{Budget, BudgetItem};
use super::query::{SchedulingMode, possible_requests};
use crate::model::{LinkGuarantee, ProcessId};
use crate::sim::assumptions::has_fifo_link;
use crate::sim::{PropertyKind, World};

/// The gaps of a search that starts in one world, apart from the faults that its budget doesn't allow.
pub(crate) struct NarrowGaps {
    pub phrases: Vec<String>,
    /// Whether a run can depend on a draw or on the time, of which the search only tries one sample.
    pub is_sampled: bool,
}

impl NarrowGaps {
    pub fn of(world: &World, pace: SchedulingMode, budget: Budget) -> NarrowGaps {
        let algorithm = world.algorithm();
        let hints = algorithm.search_hints();

        // A random delay only matters where the time does.
        let reads_clock = hints.clock_matters.unwrap_or(algorithm.reads_clock());
        let is_timed = reads_clock || pace == SchedulingMode::Clock;
        let has_draws =
            algorithm.random_reaches_state() || hints.delay_draws_matter || (hints.draws_delays && is_timed);

        let keeps_order = has_fifo_link(world.plan()) && algorithm.card().links != LinkGuarantee::PerfectFifo;
        let has_liveness = algorithm.properties().iter().any(|info| info.kind != PropertyKind::Always);
        let gaps = [
            (keeps_order, "messages that overtake each other"),
            (algorithm.offers().iter().any(|kind| kind.argument.is_some()), "other request values"),
            (has_draws, "other random draws"),
            (is_timed, "other delays between events"),
            (has_liveness && !hints.always_ends, "most infinite runs"),
            (
                budget.allows(BudgetItem::Crashes),
                "some crashes within one step (for example, during a restart, or between writes without an “fsync”)",
            ),
        ];
        let gaps = gaps.into_iter().filter(|(applies, _)| *applies);
        let mut phrases: Vec<String> = gaps.map(|(_, phrase)| phrase.to_owned()).collect();
        phrases.extend(missing_request(world).map(|request| format!("some requests, such as {request}")));
        NarrowGaps { phrases, is_sampled: has_draws || reads_clock }
    }
}

/// The phrases for the report of a search with this pace and budget.
pub fn unexplored(world: &World, pace: SchedulingMode, budget: Budget) -> Vec<String> {
    let mut phrases = NarrowGaps::of(world, pace, budget).phrases;
    phrases.push("faults beyond the budget".to_owned());
    phrases
}

/// The first request that a process offers, but that the search never makes there.
fn missing_request(world: &World) -> Option<String> {
    let made = possible_requests(world);
    ProcessId::all(world.plan().processes).find_map(|process| {
        let is_made = |offer: u8| made.iter().any(|request| (request.0, request.1) == (process, offer));
        let (_, kind) = world.offers_at(process).find(|(offer, _)| !is_made(*offer))?;
        Some(format!("“{}” at {process}", kind.name))
    })
}
