//! What an algorithm assumes of a plan's numbers, faults and clocks is named where the plan does not give it.

use orrery::catalog;
use orrery::links::Network;
use orrery::model::{MILLISECOND, ProcessId};
use orrery::sim::{ExpectedOutcome, Plan};

use crate::support::every_scenario;

const MS: u64 = MILLISECOND;
const A: ProcessId = ProcessId(0);
const B: ProcessId = ProcessId(1);

fn plan(id: &str) -> Plan {
    Plan::new(catalog::find(id).expect("it is listed").card)
}

/// The assumption that is missing, if the algorithm names one.
fn missing(id: &str, plan: &Plan) -> Option<&'static str> {
    catalog::find(id).expect("it is listed").algorithm(plan).unmet_assumption()
}

#[test]
fn settings_that_do_not_keep_an_assumption_are_named() {
    let reordering = Network::preset("reordering").expect("it is listed");
    let crashes = |id, all: &[u16]| all.iter().fold(plan(id), |plan, n| plan.at(MS).crash(ProcessId(*n)));
    let cases = [
        ("floodset", plan("floodset").network(reordering), "a round is longer"),
        ("floodset", plan("floodset").set("round", 10), "a round is longer"),
        ("floodset", plan("floodset").clock(B, 0, 100_000), "clocks"),
        ("floodset", crashes("floodset", &[0, 1]), "f processes"),
        ("byzantine-generals", plan("byzantine-generals").network(reordering), "a round is longer"),
        ("byzantine-generals", crashes("byzantine-generals", &[0, 1]), "m traitors"),
        ("three-phase-commit", plan("three-phase-commit").network(reordering), "two message delays"),
        ("three-phase-commit", plan("three-phase-commit").set("answer-timeout", 19), "two message delays"),
        ("three-phase-commit", plan("three-phase-commit").set("coordinator-timeout", 44), "two message delays"),
        ("spanner-commit-wait", plan("spanner-commit-wait").clock(A, -8_000, 0), "ε"),
        ("spanner-commit-wait", plan("spanner-commit-wait").clock(A, 0, 1), "ε"),
        ("raft", plan("raft").set("lease", 1).clock(A, 0, -400_000), "clocks"),
        ("pbft", crashes("pbft", &[0, 1]), "f replicas"),
        ("ben-or", crashes("ben-or", &[0, 1, 2]), "half"),
        ("ntp-offset", plan("ntp-offset").set("period", 50).set("turnaround", 60), "turnaround"),
    ];
    for (id, plan, words) in cases {
        let missing = missing(id, &plan);
        assert!(missing.is_some_and(|why| why.starts_with("assumes ") && why.contains(words)), "{id}: {missing:?}");
    }
}

#[test]
fn settings_that_keep_the_assumptions_are_not_found_fault_with() {
    let crash = |id| plan(id).at(MS).crash(A);
    let cases = [
        ("floodset", crash("floodset")),
        ("floodset", plan("floodset").clock(B, 5_000, 0)),
        ("byzantine-generals", crash("byzantine-generals")),
        ("three-phase-commit", crash("three-phase-commit")),
        ("spanner-commit-wait", plan("spanner-commit-wait").clock(A, -7_000, 0)),
        ("raft", plan("raft").clock(A, 0, -400_000)),
        ("raft", plan("raft").set("lease", 1).clock(A, 5_000, 0)),
        ("pbft", crash("pbft").at(2 * MS).recover(A).at(3 * MS).crash(A)),
        ("ben-or", crash("ben-or")),
    ];
    for (id, plan) in cases {
        assert_eq!(missing(id, &plan), None, "{id}");
    }
}

/// Algorithms of which a scenario breaks a promise because an assumption is not met.
const OUTSIDE: [&str; 6] = [
    "byzantine-generals",
    "floodset",
    "three-phase-commit",
    "spanner-commit-wait",
    "chain-replication",
    "primary-backup",
];

#[test]
fn unpromised_scenarios_name_what_they_lack() {
    every_scenario(|entry, scenario| {
        if !OUTSIDE.contains(&entry.card.id) {
            return;
        }
        let settings = entry.algorithm(&scenario.plan).unmet_assumption();
        let lacks = settings.is_some() || !scenario.plan.unmet_assumptions(entry.card).is_empty();
        let is_unpromised = matches!(scenario.expected, ExpectedOutcome::Unpromised(_));
        assert!(lacks || !is_unpromised, "{} / {}", entry.card.id, scenario.id);
    });
}
