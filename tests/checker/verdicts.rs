//! What `orrery check` says of each property: in which order, within which budget, how far and why no further.

use crate::support::shell;

use std::fs;

use shell::{answer, file, json, orrery, refused};

#[test]
fn a_search_finds_a_shortest_way_and_saves_it_as_a_run() {
    let path = file("half.orrery.json", "");
    let words = ["check", "raft", "--scenario", "half-majority", "--property", "election safety", "--save", &path];
    let found = json(&[&words[..], &["--json"]].concat(), 1).pop().expect("a verdict");
    assert_eq!((&found["verdict"], &found["property"]), (&"violated".into(), &"election safety".into()));
    assert_eq!(found["properties"][0]["steps"], 6);
    assert_eq!(found["schedule"].as_array().map(Vec::len), Some(6));
    let run = json(&["run", &path, "--events", "7", "--json"], 1).pop().expect("a summary");
    assert_eq!(run["summary"]["violations"][0]["property"], "election safety");
    assert_eq!(run["summary"]["violations"][0]["event"], 6);
    let people = orrery(&words);
    let said = String::from_utf8_lossy(&people.stdout);
    assert!(
        said.contains(
            "violated in 6 steps without faults, under any-order scheduling (there is no shorter run with at \
             most 3 timeouts"
        ),
        "{said}"
    );
    assert!(
        said.contains("6   C receives RequestVoteResponse(term=1, voteGranted=yes) from D and sends AppendEntries"),
        "{said}"
    );
    assert!(said.contains("leaderCommit=0) to A, B, D; “election safety” is violated."), "{said}");
}

#[test]
fn a_search_that_finds_nothing_says_what_it_has_seen() {
    let base = ["check", "ricart-agrawala", "--processes", "2", "--budget", "requests=2,timers=2", "--json"];
    let all = json(&base, 0).pop().expect("a verdict");
    assert_eq!((&all["verdict"], &all["exhausted"]), (&"holds".into(), &true.into()));
    let some = json(&[&base[..], &["--max-states", "5"]].concat(), 0).pop().expect("a verdict");
    assert_eq!((&some["verdict"], &some["exhausted"]), (&"bounded".into(), &false.into()));
    let reduced = json(&[&base[..], &["--reduce", "sleep"]].concat(), 0).pop().expect("a verdict");
    assert_eq!(reduced["states"], all["states"]);
    let base = ["check", "raft", "--processes", "3", "--property", "election safety", "--budget", "timers=2", "--json"];
    let all = json(&base, 0).pop().expect("a verdict");
    let reduced = json(&[&base[..], &["--reduce", "symmetry"]].concat(), 0).pop().expect("a verdict");
    assert_eq!((&reduced["alike"], &reduced["verdict"]), (&serde_json::json!(["A", "B", "C"]), &all["verdict"]));
    assert!(all["alike"].is_null() && reduced["states"].as_u64() < all["states"].as_u64());
    let both = json(&[&base[..], &["--reduce", "all"]].concat(), 0).pop().expect("a verdict");
    assert_eq!((&both["states"], &both["depth"]), (&reduced["states"], &all["depth"]));
    let said = answer(&[&base[..8], &["--reduce", "symmetry"]].concat());
    assert!(said.contains("differed only by swapping A, B, C"));
    refused(
        &["check", "chang-roberts", "--pace", "free", "--property", "one leader", "--reduce", "symmetry"],
        "--reduce symmetry: the processes aren't interchangeable because Chang–Roberts ring election distinguishes \
         them by name or they accept different requests",
    );
    refused(
        &["check", "raft", "--pace", "clock", "--reduce", "symmetry"],
        "--reduce symmetry: can't be used in a timed search or with liveness properties; it only applies to safety \
         checks over all event orders",
    );
    refused(
        &["check", "raft", "--budget", "crash=1"],
        "--budget: unknown name “crash”; expected one of: crashes, recoveries, drops, duplicates, timers, requests, partitions, forgeries, early",
    );
    refused(
        &["check", "two-generals", "--property", "peace"],
        "--property: unknown property “peace”; expected one of: agreement, validity, non-triviality, both decide",
    );
    refused(
        &["check", "raft", "--from", "2000000"],
        "--from: event 2000000 is out of range (the last event is 1000000)",
    );
    for (option, value) in [("--events", "4"), ("--until", "5s")] {
        refused(
            &["check", "raft", option, value],
            &format!(
                "{option} only applies to a single run; to limit a search, use --max-depth, --max-states, or --seconds"
            ),
        );
    }
}

/// The lines on the properties, and the exit status.
fn checked(words: &[&str]) -> (Vec<String>, Option<i32>) {
    let output = orrery(words);
    let said = String::from_utf8_lossy(&output.stdout).into_owned();
    let lines = said.lines().filter(|line| line.starts_with("property")).map(str::to_owned).collect();
    (lines, output.status.code())
}

const HALF: [&str; 4] = ["check", "raft", "--scenario", "half-majority"];

#[test]
fn each_property_has_the_verdict_of_its_own_search() {
    let words = ["--property", "election safety", "--property", "a leader exists", "--budget", "crashes=1"];
    let (lines, _) = checked(&[&HALF[..], &words, &["--max-states", "2000"]].concat());
    let [safety, leader] = lines.as_slice() else { panic!("{lines:?}") };
    assert!(
        safety.contains(
            "election safety: no violation under any-order scheduling with at most 1 crash, where no timer fires and \
             no request is made: this bounded search explored all 5 states"
        ),
        "{safety}"
    );
    assert!(leader.contains("under clock-based scheduling") && !leader.contains("no timer fires"), "{leader}");
    // What there is to fire and to ask for, and may, is no silence.
    let words = ["--property", "election safety", "--budget", "timers=1,requests=1"];
    let (lines, _) = checked(&[&HALF[..], &words].concat());
    assert!(lines[0].contains("with at most 1 timeout and 1 request: this bounded search explored all"), "{lines:?}");
}

#[test]
fn no_search_goes_deeper_than_is_asked() {
    let words = ["--property", "election safety", "--pace", "clock"];
    let (lines, status) = checked(&[&HALF[..], &words, &["--max-depth", "3"]].concat());
    assert_eq!(status, Some(0), "{lines:?}");
    assert!(
        lines[0].contains("(up to depth 4) under clock-based scheduling")
            && lines[0].contains("; the depth limit was reached"),
        "{lines:?}"
    );
    assert_eq!(checked(&[&HALF[..], &words, &["--max-depth", "7"]].concat()).1, Some(1));
    let (lines, status) = checked(&[&HALF[..], &words[..2], &["--max-depth", "3"]].concat());
    assert_eq!(status, Some(0), "{lines:?}");
    assert!(
        lines[0].contains("under any-order scheduling") && lines[0].contains("; the depth limit was reached"),
        "{lines:?}"
    );
}

#[test]
fn what_is_violated_where_the_search_begins_needs_no_steps() {
    let path = file("already.orrery.json", "");
    let words = ["--property", "election safety", "--from", "20", "--save", &path];
    let output = orrery(&[&HALF[..], &words].concat());
    let said = String::from_utf8_lossy(&output.stdout);
    let verdict = "violated before the search started (since event 7): A and C were both elected in term 1\n";
    assert!(said.contains(&format!("election safety: {verdict}")), "{said}");
    let aside = String::from_utf8_lossy(&output.stderr);
    assert_eq!(aside, format!("orrery: {path} wasn't written because the search found no steps to save\n"));
    assert!(!said.contains(" 1   ") && fs::read_to_string(&path).unwrap_or_default().is_empty(), "{said}");
    let verdict = json(&[&HALF[..], &words, &["--json"]].concat(), 1).pop().expect("a verdict");
    assert_eq!((&verdict["verdict"], &verdict["properties"][0]["since"]), (&"violated".into(), &7.into()));
    assert!(verdict["schedule"].is_null());
}

#[test]
fn a_network_that_duplicates_is_told_only_what_arrives_twice() {
    let output = orrery(&[&HALF[..], &["--property", "election safety", "--network", "duplicating"]].concat());
    let said = String::from_utf8_lossy(&output.stdout);
    assert!(said.contains("violated in 6 steps without faults"), "{said}");
    assert!(said.contains("\n         6   C receives") && !said.contains("duplicated"), "{said}");
}

/// Two-phase commit blocks when its coordinator crashes: no promise is broken, and it is said all the same.
#[test]
fn who_may_wait_for_ever_is_told_where_nothing_is_violated() {
    let words = ["check", "two-phase-commit", "--scenario", "commit-then-abort", "--property", "everyone decides"];
    let words = [&words[..], &["--budget", "crashes=1,requests=1", "--max-depth", "60"]].concat();
    let said = answer(&words);
    assert!(said.contains("still allow runs in which the property never becomes true: A is down"), "{said}");
    let record = json(&[&words[..], &["--json"]].concat(), 0).pop().expect("a verdict");
    assert!(record["properties"][0]["waits"].as_str().is_some_and(|why| why.starts_with("A is down")), "{record}");
    let said = answer(&["check", "two-phase-commit", "--budget", "requests=1"]);
    assert!(!said.contains("runs in which the property never becomes true"), "{said}");
}
