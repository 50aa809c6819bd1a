//! Mistakes that are found before a program runs.

use orrery::program::{Problem, parse_program};

#[test]
fn a_condition_cannot_read_the_clock_through_functions() {
    let functions = "def late():\n    return clock() > 5\ndef clock():\n    return now\n";
    let mistakes = parse_program(&format!("{functions}when late():\n    pass\n")).err().unwrap();
    assert_eq!(mistakes[0].problem, Problem::ClockInCondition);
    assert!(parse_program(&format!("{functions}on start:\n    if late():\n        pass\n")).is_ok());
}
