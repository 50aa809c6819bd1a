//! A check follows the scenarios and options that it is given, or says which part of them it hasn't played.

use std::process::{Command, Stdio};

use super::plain::{fails, passes, printed};
use crate::support::shell::{answer, file, json, orrery};

const SAFE: &str = "language 2\nstate: x = 0\non request go: x = 1\nalways \"p\": A.x < 2\n";

#[test]
fn a_closed_pipe_doesnt_turn_a_violation_into_success() {
    let subject = file("closed-pipe.orr", &SAFE.replace("< 2", "< 1"));
    for words in [&["check"][..], &["run"], &["sweep", "--seeds", "1..3"]] {
        let (reader, writer) = std::io::pipe().unwrap();
        drop(reader);
        let mut command = Command::new(env!("CARGO_BIN_EXE_orrery"));
        let status = command.args(words).arg(&subject).stdout(Stdio::from(writer)).status().unwrap();
        assert!(status.code() == Some(1) || words[0] == "sweep" && status.code() == Some(3), "{words:?}: {status}");
    }
}

#[test]
fn a_scenario_with_more_processes_has_its_own_majority() {
    let text = "language 2\nassumes crash-stop\nstate: heard = {}, done = False\non start: timer t in 50 ms\n\
                on timer t:\n    send HI to others including me\n    if not done: timer t in 50 ms\n\
                on HI from q:\n    heard.add(q)\n    if len(heard) >= max(majority, len(others)): done = True\n\
                eventually \"done\": all(p.done for p in processes)\n\
                scenario five \"Five\":\n    processes 5\n    1 ms crash A; 2 ms crash B\n";
    assert_eq!(fails(&file("own-majority.orr", text), &[])["scenario"], "Five");
}

#[test]
fn a_scenario_that_is_cut_off_prevents_holds() {
    let text = "language 2\nrun 2 processes\nparameters: k = 1 in 1..9000\nstate: x = 0\non start: timer t in 1 ms\n\
                on timer t:\n    x += 1\n    if x < k: timer t in 1 ms\nalways \"p\": A.x < 6000\n\
                scenario big \"Big\":\n    set k = 7000\n    run 5002 events\n";
    let verdict = passes(&file("long-scenario.orr", text), "20000");
    assert!(verdict["explored"]["not"].to_string().contains("the rest of a long scenario"), "{verdict}");
    assert_eq!(verdict["verdict"], "bounded");

    let verdict = passes(&file("short-scenario.orr", &text.replace("5002", "20")), "20000");
    assert!(!verdict["explored"]["not"].to_string().contains("long scenario"), "{verdict}");
}

#[test]
fn the_default_request_follows_its_process_when_a_role_is_resized() {
    let text = "language 2\nrole W * 2:\n    state: got = False\n    on P: got = True\n\
                role Client:\n    on request go: send P to W\neventually \"got\": all(w.got for w in W)\n";
    let subject = file("resized-role.orr", text);
    for count in ["2", "4"] {
        let said = answer(&["check", &subject, "--processes", count, "--max-states", "5000"]);
        assert!(!said.contains("rejected"), "{said}");
    }
}

#[test]
fn a_script_that_is_rejected_or_breaks_an_assumption_is_named() {
    let subject = file("unfit-script.orr", SAFE);
    let check = |script| ["check", &subject, "--max-states", "2000", "--script", script];
    assert!(printed(&check("5ms recover A")).contains("script entries that were rejected"));
    assert!(String::from_utf8_lossy(&orrery(&check("1ms crash B")).stderr).contains("tolerates no failures"));
}

#[test]
fn disabling_a_rule_names_the_scenarios_that_keep_it() {
    let text =
        format!("{SAFE}rule r \"Reset.\"\non request reset when r: x = 0\nscenario s \"S\":\n    1 ms go at A\n");
    let said = printed(&["check", &file("other-rules.orr", &text), "--max-states", "2000", "--variant", "r"]);
    assert!(said.contains("the scenarios that use a different set of rules"), "{said}");
}

#[test]
fn a_property_that_is_named_twice_is_checked_once() {
    let subject = file("named-twice.orr", SAFE);
    let verdict = json(&["check", &subject, "--max-states", "2000", "--property", "p", "--property", "p", "--json"], 0);
    assert_eq!(verdict[0]["properties"].as_array().map(Vec::len), Some(1));
}
