//! A run names the element that was chosen, the unit of a time, and the key of a timer.

use super::{assert_says, output_of};

#[test]
fn a_counterexample_names_the_chosen_elements() {
    let text = "\
language 2
state: mood = None
on start when me == A: mood = choose([\"calm\", \"tense\"])
on request go:
    picked = (mood, choose([\"tea\", \"milk\"]), choose([\"jam\", \"honey\"]))
    assert picked != (\"tense\", \"milk\", \"honey\")
";
    let report = output_of("check", text, &[], 1);
    for phrase in ["A is about to choose milk.", "A is about to choose honey.", "A chooses tense"] {
        assert_says(&report, phrase);
    }
}

#[test]
fn a_run_shows_keys_and_units() {
    let text = "\
language 2
on request go when me == A: timer retry[\"order\"] in 9 ms
on timer retry[key]: send LEASE(now + 10 ms, now // 1 ms) to B
on LEASE(until, count): pass
";
    let run = output_of("run", text, &[], 0);
    assert_says(&run, "A's retry[order] timer fires");
    assert_says(&run, "until=20 ms, count=10");
}

#[test]
fn json_keeps_a_time_as_a_number_unless_it_is_annotated() {
    let text = "language 2\non request go: send LEASE(now + 10 ms, now) to B\non LEASE(until, since: time): pass\n";
    let json = output_of("run", text, &["--json", "--script", "0ms go at A"], 0);
    assert_eq!(json.matches(r#""fields":{"until":10000,"since":"0 ms"}"#).count(), 2, "{json}");
}

#[test]
fn a_counterexample_names_the_key_of_a_timer_that_fires_early() {
    let text = "\
language 2
on request go:
    timer retry[1] in 5 ms
    timer retry[2] in 9 ms
on timer retry[key]: assert key == 1 or 1 not in retry
";
    assert_says(&output_of("check", text, &[], 1), "retry[2] timer fires before a timer that is due earlier");
}
