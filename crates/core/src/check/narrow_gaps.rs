//! What a narrower search leaves out, although the assumptions allow it.
//!
//! Such a search keeps the run's own links, requests, and random draws. A plain check has its own list, in
//! `plain/exemptions.rs`.

use super::budget::{Budget, BudgetItem, UNLIMITED};
use super::open_choices::{MAX_ISOLATED_PROCESSES, MAX_PROCESSES_IN_EVERY_SPLIT, STARTS_IN_ONE_ORDER};
use super::plain::script_so_far;
use super::plain::settings::{hidden_by_settings, ruled_out_by_settings};
use super::query::{SchedulingMode, possible_requests};
use crate::model::{LinkGuarantee, ProcessId};
use crate::sim::assumptions::has_fifo_link;
use crate::sim::client_facts::ClientFacts;
use crate::sim::{Action, Plan, PropertyKind, World};

/// The gaps of a search that starts in one world, apart from the faults that its budget doesn't allow.
pub(crate) struct NarrowGaps {
    pub phrases: Vec<String>,
    /// Whether a run can depend on a draw, the time, or the run's settings, of which the search only tries one sample.
    pub is_sampled: bool,
}

impl NarrowGaps {
    /// If `repeats` is set, a message stays in flight after it has arrived.
    pub fn of(world: &World, pace: SchedulingMode, budget: Budget, repeats: bool) -> NarrowGaps {
        let algorithm = world.algorithm();
        let plan = world.plan();
        let hints = algorithm.search_hints();
        let reads_clock = hints.reads_clock(&**algorithm);
        let is_timed = reads_clock || pace == SchedulingMode::Clock;
        let has_draws = algorithm.random_reaches_state() || hints.random_delays_matter(is_timed);

        // List what the search doesn't choose.
        let keeps_order = has_fifo_link(plan) && algorithm.card().links != LinkGuarantee::PerfectFifo;
        let has_liveness = algorithm.properties().iter().any(|info| info.kind != PropertyKind::Always);
        let has_partitions = budget.allows(BudgetItem::Partitions);
        let limits_timers = pace == SchedulingMode::Free && budget.of(BudgetItem::Timers) != UNLIMITED;
        let clients = ClientFacts::of(&**algorithm);
        let gaps = [
            (keeps_order, "messages that overtake each other"),
            (algorithm.offers().iter().any(|kind| kind.argument.is_some()), "other request values"),
            (has_draws, "other random draws"),
            (is_timed, "other delays between events"),
            (
                clients.has_clients,
                "whether the clients get any results (without results, their history is always consistent)",
            ),
            (clients.reports_at_start, STARTS_IN_ONE_ORDER),
            (has_liveness && (repeats || !hints.always_ends), "most infinite runs"),
            (has_liveness && repeats, "runs that get stuck because the network stops repeating a message"),
            (
                limits_timers && hints.processing_timer.is_some(),
                "runs with more “busy for” periods than the budget allows (each one counts as a timeout)",
            ),
            (repeats && pace == SchedulingMode::Clock, "duplicates of messages that arrive on schedule"),
            (repeats || budget.of(BudgetItem::Duplicates) == UNLIMITED, "more than 255 copies of a message"),
            (
                budget.allows(BudgetItem::Crashes),
                "some crashes in the middle of a handler (for example, during a restart, or between two writes to disk)",
            ),
            (has_partitions, "one-way partitions, and those with more than two groups"),
            (
                has_partitions && u32::from(plan.processes) > MAX_PROCESSES_IN_EVERY_SPLIT,
                "partitions that cut off more than one process",
            ),
        ];
        let gaps = gaps.into_iter().filter(|(applies, _)| *applies);
        let mut phrases: Vec<String> = gaps.map(|(_, phrase)| phrase.to_owned()).collect();
        if has_partitions && u32::from(plan.processes) > MAX_ISOLATED_PROCESSES {
            phrases.push(format!("partitions that cut off any process after the first {MAX_ISOLATED_PROCESSES}"));
        }
        phrases.extend(missing_request(world).map(|request| format!("some requests, such as {request}")));

        // List what the run's settings decide. In any order, only the faults that have already happened are kept.
        let script = if pace == SchedulingMode::Free { script_so_far(world) } else { plan.script.clone() };
        let settings = Plan { script: Vec::new(), ..Plan::clone(plan) };
        let mut hidden = hidden_by_settings(&settings, algorithm.card().failures, pace);
        if script.iter().any(|entry| matches!(entry.act, Action::Fault(_))) {
            hidden.push("runs without the script's faults");
        }
        let is_sampled = has_draws || reads_clock || !hidden.is_empty();
        phrases.extend(hidden.into_iter().chain(ruled_out_by_settings(&settings, is_timed)).map(str::to_owned));
        NarrowGaps { phrases, is_sampled }
    }
}

/// The phrases for the report of a search with this pace and budget, on links that may repeat their messages.
pub fn unexplored(world: &World, pace: SchedulingMode, budget: Budget, repeats: bool) -> Vec<String> {
    let mut phrases = NarrowGaps::of(world, pace, budget, repeats).phrases;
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
