//! The models of public incidents in `examples/incidents`. A plain check reports each fault when its cure is disabled,
//! and reports nothing otherwise. Every check is limited by states, so no result depends on the speed of the machine.

use std::fs;

use serde_json::Value;

use crate::support::shell::json;

/// Each program that violates a property without its cure, with the rule that is the cure and that property.
const VIOLATIONS: [(&str, &str, &str); 9] = [
    ("late-end-of-transaction", "bump-epoch", "no torn transaction"),
    ("near-cache", "mark-pending", "the copy is current or gone"),
    ("outbox-gap", "stop-at-open", "no row is skipped"),
    ("readiness-cascade", "panic-mode", "no request is refused"),
    ("retry-storm", "shed-expired", "the backlog stays small"),
    ("saga-late-booking", "barrier", "all or nothing"),
    ("serial-read", "empty-round", "reads after the timeout agree"),
    ("stale-promotion", "ask-all", "no confirmed commit is lost"),
    ("tombstone-expiry", "keep-tombstone", "the replica agrees"),
];

/// The program whose fault is a run that never ends and never repeats itself.
const LIVELOCK: &str = "rebalance-loop";

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/examples/incidents");

/// The verdict of a plain check, which must exit with this status.
#[track_caller]
fn check(name: &str, states: &str, options: &[&str], status: i32) -> Value {
    let subject = format!("{FOLDER}/{name}.orr");
    let words = [&["check", &subject, "--max-states", states, "--threads", "1", "--json"], options].concat();
    json(&words, status).remove(0)
}

#[test]
fn each_fault_is_found_without_its_cure() {
    for (name, rule, property) in VIOLATIONS {
        let verdict = check(name, "100000", &["--variant", rule], 1);
        assert_eq!(verdict["property"], property, "{name}");
    }
}

#[test]
fn the_endless_rebalance_never_commits_its_records() {
    let verdict = check(LIVELOCK, "8000", &["--variant", "small-batches"], 1);
    assert!(verdict["properties"][1]["round"].is_number(), "{verdict}");
}

#[test]
fn no_cure_raises_an_alarm() {
    let names: Vec<&str> = VIOLATIONS.iter().map(|(name, ..)| *name).chain([LIVELOCK]).collect();
    assert_eq!(names.len(), fs::read_dir(FOLDER).expect("the folder").count(), "every incident is tested");
    for name in names {
        let verdict = check(name, "8000", &[], 0);
        let properties = verdict["properties"].as_array().expect("properties");
        assert!(properties.iter().all(|property| property["not_reached_in"].is_null()), "{name}: {verdict}");
    }
}
