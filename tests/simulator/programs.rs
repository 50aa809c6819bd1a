//! Programs of others compile and run as they are: those that were written against the first contract of an algorithm, and
//! the example in the documentation.

use orrery::session::Session;
use orrery::sim::PropertyStatus;

#[allow(dead_code)] // Its `main` is a program of its own.
#[path = "../../examples/greeting.rs"]
pub mod greeting;

/// What `cargo xtask new-algorithm` writes.
#[path = "../../xtask/template/mod.rs"]
mod template;
#[allow(deprecated)]
#[path = "../data/programs/baton.rs"]
mod baton;
#[allow(deprecated)]
#[path = "../data/programs/successor.rs"]
mod successor;
#[allow(deprecated)]
#[path = "../data/programs/two_leaders.rs"]
mod two_leaders;
#[allow(deprecated)]
#[path = "../data/programs/watchman.rs"]
mod watchman;

#[test]
fn an_algorithm_of_the_first_contract_stands_on_a_shipped_one() {
    let (first, notes) = watchman::run();
    assert!(first.contains("notes=2"), "{first}");
    assert_eq!(notes, [3, 1], "one by each process that is left, and two by hand");
}

#[test]
fn an_algorithm_of_somebody_else_s_own_runs_by_the_first_names() {
    let events = baton::race();
    assert_eq!(
        events[1..3],
        ["B receives BATON from A and sends BATON to C.", "C receives BATON from B and sends BATON to A."]
    );
}

#[test]
fn a_program_of_the_first_release_crashes_a_leader_and_sees_the_next() {
    let (first, second, crash) = successor::leaders();
    assert_ne!(first, second);
    assert_eq!(crash, format!("Crash {first}."));
}

#[test]
fn shipped_algorithms_run_by_their_own_types() {
    assert_eq!(two_leaders::leaders().len(), 2);
    assert!(two_leaders::shortest() > 0);
    assert_eq!(two_leaders::verbs(), ["propose"]);
}

#[test]
fn the_example_keeps_its_promise_until_its_rule_is_broken() {
    let status = |variant: &[&str]| {
        let mut scenario = greeting::scenarios().remove(0);
        scenario.plan = variant.iter().fold(scenario.plan, |plan, id| plan.variant(id));
        Session::shipped(&greeting::ENTRY, scenario).recording().head().property_status(0)
    };
    assert_eq!(status(&[]), PropertyStatus::Reached);
    assert!(matches!(status(&["greet-once"]), PropertyStatus::Broken { .. }));
}

#[test]
fn a_new_algorithm_runs_as_it_is_written() {
    static ENTRY: orrery::catalog::CatalogEntry = orrery::catalog::entry::<template::NewAlgorithm>(Vec::new);
    let text = include_str!("../../xtask/template/scenarios.orr");
    let read = orrery_core::internal::ListedScenarios::of_file(text, ENTRY.card, ENTRY.behaviour);
    assert_eq!(read.errors, []);
    let scenario = read.all.leak()[0].builtin();
    scenario.plan.validate(ENTRY.card).expect("its plan is valid");
    let session = Session::shipped(&ENTRY, scenario);
    assert_eq!(session.recording().head().property_statuses(), [PropertyStatus::Holds, PropertyStatus::Reached]);
}
