//! Mistakes that are found before a program runs.

use orrery::program::{ErrorKind, parse_program};

#[test]
fn a_condition_cannot_read_the_clock_through_functions() {
    let functions = "def late():\n    return clock() > 5\ndef clock():\n    return now\n";
    let mistakes = parse_program(&format!("{functions}when late():\n    pass\n")).err().unwrap();
    assert_eq!(mistakes[0].problem, ErrorKind::ClockInCondition);
    assert!(parse_program(&format!("{functions}on start:\n    if late():\n        pass\n")).is_ok());
}

#[test]
fn a_misspelt_clients_section_is_corrected() {
    assert_eq!(parse_program("cliens see a register\n").err().unwrap()[0].correction(), Some("clients"));
}

#[test]
fn the_observer_section_ends_an_open_bracket() {
    let mistakes = |section| parse_program(&format!("state:\n    n = [1,\n{section}:\n    n = = 2\n")).err().unwrap();
    assert_eq!(mistakes("after every event"), mistakes("on start"));
    assert!(parse_program("state:\n    after = 0\non start:\n    after = (1 +\nafter)\n").is_ok());
}
