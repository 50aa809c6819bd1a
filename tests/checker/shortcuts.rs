//! Whatever a plain check samples or caps is either searched well enough to find these bugs, or named in its verdict.

use super::plain::{fails, printed, program};
use crate::support::outcome::{Verdict, assert_verdict, new_check, plan_of, text_of};
use crate::support::shell::{file, json, orrery};

#[test]
fn a_duration_of_any_length_can_pass() {
    for keep in ["72 min", "3 h", "30 d", "3650 d", "24 * 60 * 60 s", "90 * 24 * 3600 * 1000 * 1000"] {
        assert_verdict(&text_of("long-expiry", &[("120 min", keep)]), 4_000, Verdict::Violated);
        let text = text_of("long-timer", &[("120 min", &format!("{keep} + 7"))]);
        assert_verdict(&text, 4_000, Verdict::Passes);
    }
    // Only a wait between the two limits shows this bug.
    let window = text_of("long-expiry", &[("now - seen_at > KEEP", "3 * KEEP < now - seen_at < 4 * KEEP")]);
    assert_verdict(&window, 4_000, Verdict::Violated);

    fails(&program("long-expiry"), &[]);
    let said = printed(&["check", &program("long-expiry")]);
    assert!(said.contains("Time advances by 2 h 1 ms"), "{said}");
}

#[test]
fn a_random_delay_is_searched_wherever_it_can_matter() {
    let verdict = fails(&program("random-timeout"), &[]);
    assert!(verdict["freedoms"].to_string().contains("Client draws 19 ms for a delay."), "{verdict}");
    assert_verdict(&text_of("random-timeout", &[("19 ms, 10 s", "21 ms, 10 s")]), 4_000, Verdict::Passes);
    for delay in ["choose([19 ms] + [1 s] * 99)", "19 ms + exponential(10 s)", "random(19, 100000) * 1 ms"] {
        assert_verdict(&text_of("random-timeout", &[("random(19 ms, 10 s)", delay)]), 4_000, Verdict::Violated);
    }

    // Here the system is asynchronous, but the delay can be read, can be negative, or reaches a variable.
    let start = "language 2\nrun 2 processes\nstate: kept = 0\ndef keep(n):\n    kept = n\n    return n\n";
    for (delay, handler) in [
        ("random(1 h, 900 d)", "kept = 1 if now < 61 min else 0"),
        ("1 s - random(0, 1 s + 1)", "pass"),
        ("keep(random(1, 1 s))", "pass"),
    ] {
        let text =
            format!("{start}on request go: timer t in {delay}\non timer t: {handler}\nalways \"p\": A.kept != 1\n");
        fails(&file(&format!("drawn-delay-{}.orr", delay.len()), &text), &[]);
    }
}

#[test]
fn an_error_that_only_comes_with_time_is_found() {
    for line in ["recent.pop(0)", "recent.remove(1)", "recent = [min(recent)]", "recent = None + 1"] {
        assert_verdict(&text_of("clock-error", &[("recent.pop(0)", line)]), 4_000, Verdict::Violated);
    }
}

#[test]
fn a_large_system_gets_requests_at_every_role_whatever_they_are_called() {
    let role = |number: u8| {
        format!(
            "role Zone{number} * 4:\n    state: hit = False\n    on request ask: hit = {}\n",
            if number == 3 { "True" } else { "False" }
        )
    };
    let roles: String = (1..=4).map(role).collect();
    let text = format!("language 2\n{roles}always \"p\": not any(p.hit for p in processes)\n");
    assert_verdict(&text, 2_000, Verdict::Violated);

    // Three of each role get requests, and so does the last process.
    let outcome = assert_verdict(&text.replace("True", "False"), 2_000, Verdict::Passes);
    let not_explored = outcome.check.coverage().not.join("\n");
    let actors = not_explored.lines().find(|line| line.contains("at processes other than")).expect("a line about them");
    assert_eq!(actors.matches("Zone").count(), 13, "{actors}");
}

#[test]
fn fsync_lets_a_crash_fall_between_two_writes() {
    let first_write = "vote_term = term    # the first write";
    let synced = text_of("two-writes-one-crash", &[(first_write, "vote_term = term\n        fsync")]);
    let verdict = fails(&file("synced-writes.orr", &synced), &[]);
    assert!(verdict["freedoms"].to_string().contains("in the middle of a handler"), "{verdict}");

    let joint = "vote_term, vote_for = term, c";
    let joint = text_of("two-writes-one-crash", &[(first_write, joint), ("vote_for = c  ", "fsync")]);
    assert!(assert_verdict(&joint, 50_000, Verdict::Passes).holds);

    // The word is still free for a program's own variables and functions.
    let own = "language 2\nstate: fsync = 0\non start: fsync += 1\nalways \"p\": A.fsync == 1\n";
    assert_verdict(own, 100, Verdict::Passes);
    assert_verdict("def fsync(): pass\non start: fsync()\n", 100, Verdict::Passes);
}

#[test]
fn a_property_that_a_lasting_crash_hides_is_undecided() {
    let verdict = json(&["check", &program("skipped-after-crash"), "--max-states", "40000", "--json"], 3).remove(0);
    let why = verdict["properties"][1]["why"].to_string();
    assert!(why.contains("once Master has crashed") && why.contains("x in A.data or x in B.data"), "{why}");
    let pooled = [("Master.jobs.count(j) + Mirror.jobs.count(j) >= 1", "j in Master.jobs or j in Mirror.jobs")];
    assert_verdict(&text_of("skipped-after-crash", &pooled), 40_000, Verdict::Violated);
}

/// No random run is likely to guess the code, so the search itself has to notice the state.
#[test]
fn a_skip_in_a_single_rare_state_is_noticed() {
    let text = "language 2\nrun 2 processes\nstate: code = 0\non request set(n in 1..3000) when me == A and code == 0: code = n\n\
                always \"p\": (A.code + 37) % 2048 != 0 or all(all(j >= 0 for j in range(9000)) for i in range(9000))\n";
    assert_verdict(text, 40_000, Verdict::Undecided);
}

#[test]
fn every_shortcut_is_named_and_prevents_holds() {
    let two = "language 2\nrun 2 processes\nstate: x = 0\n";
    let quiet = "on request go when x == 0: x = 1\n";
    assert!(assert_verdict(&format!("{two}{quiet}"), 60_000, Verdict::Passes).holds);
    let busy = "on start: timer t in 1 s\non timer t: timer t in 1 s\n";
    let many_properties: String = (0..16).map(|n| format!("eventually \"p{n}\": A.x < 2\n")).collect();
    for (text, phrase) in [
        (format!("{two}on request go when x == 0: x = min(random(1, 20000), 1)\n"), "more than 10,000 combinations"),
        (format!("{two}on request go when x == 0: x = 1 if now > 1 s else 2\n"), "extra delays of other lengths"),
        (format!("{two}assumes synchronous\n{quiet}"), "most moments at which a request"),
        (format!("language 2\nrun 10 processes\nstate: x = 0\n{quiet}"), "at processes other than A, B, C, and J,"),
        (format!("{two}assumes crash-stop\non start: send M to others\non M: pass\n"), "finished starting"),
        (text_of("two-writes-one-crash", &[]), "treated as one, as may happen on lines 14 and 15"),
        (
            format!(
                "{two}assumes crash-stop\non request go when x == 0:\n    x = 1\n    for _ in range(70): indicate tick\n"
            ),
            "after the first 63 effects",
        ),
        (format!("{two}on recover:\n    indicate one\n    indicate two\n"), "in the middle of a recovery handler"),
        (
            format!(
                "{two}on request go when x == 0:\n    x = 1\n    for _ in range(201): send M to others\non M: pass\n"
            ),
            "more than 200 messages in flight",
        ),
        (
            format!("{two}{busy}on request go(n in 1..2) when x == 0: x = n\neventually \"p\": A.x < 3\n"),
            "other request values",
        ),
        (
            format!("{two}assumes partially synchronous\n{busy}{quiet}eventually \"p\": A.x < 3\n"),
            "in which a timer is set",
        ),
        (text_of("loop-out-of-turn", &[]), "reads a value that keeps growing"),
        (format!("{two}on recover: x = min(random(1, 1000000), 1)\n"), "draws that were partly explored"),
        (format!("{two}assumes crash-stop\non start: x = random(0, 1)\n"), "finished starting"),
        (
            format!("{two}assumes crash-stop\n{quiet}observer:\n    most = 0\nafter every event: most = 1\n"),
            "before the observer has seen",
        ),
        (format!("{two}{busy}{quiet}{many_properties}"), "the last of this many properties"),
        (format!("{two}assumes crash-recovery\nalways \"p\": A.x == 0\n"), "“p” while A is down"),
        (format!("{two}on start: timer t in 40000 d\non timer t: x = 1 if now > 1 s else 2\n"), "more than 100 years"),
        (
            format!(
                "{two}clients see causal kv\non request go when x == 0:\n    x = 1\n    indicate read(1, None)\n    \
                 indicate scan(1, 1, {{1: 9}})\n"
            ),
            "the results of “scan”",
        ),
    ] {
        let outcome = assert_verdict(&text, 60_000, Verdict::Passes);
        let not_explored = outcome.check.coverage().not.join("\n");
        assert!(not_explored.contains(phrase), "“{phrase}” is missing from:\n{not_explored}");
        assert!(!outcome.holds, "{text}");
    }
}

#[test]
fn a_store_doesnt_hold_until_one_of_its_reads_has_been_judged() {
    let read = "indicate read(\"x\", 0)";
    let never = |statement: &str| format!("if done == 2: {statement}");
    let transaction = |middle: &str, end: &str| format!("indicate begin\n    {middle}\n    {end}");
    for (store, report, is_judged) in [
        ("causal kv", read.to_owned(), true),
        ("causal kv", never(read), false),
        ("serializable transactions", transaction(read, "indicate commit"), true),
        ("serializable transactions", transaction(read, &never("indicate commit")), false),
        ("serializable transactions", transaction(&never(read), "indicate commit"), false),
    ] {
        let text = format!(
            "language 2\nclients see {store} = {{\"x\": 0}}\nrun 2 processes\nstate: done = 0\n\
             on request go when done == 0:\n    done = 1\n    {report}\n"
        );
        let outcome = assert_verdict(&text, 20_000, Verdict::Passes);
        let not_explored = outcome.check.coverage().not.join("\n");
        assert_eq!(not_explored.contains("the results of reads"), !is_judged, "{text}{not_explored}");
        assert_eq!(outcome.holds, is_judged, "{text}");

        // A narrower search doesn't keep track of this, so it always mentions it.
        let narrow = json(&["check", &file("unjudged-store.orr", &text), "--pace", "free", "--json"], 0).remove(0);
        assert!(narrow["unexplored"].to_string().contains("whether the clients get any results"), "{narrow}");
    }
}

#[test]
fn a_property_waits_only_for_the_requests_that_it_needs() {
    let script = ["--script", "1ms put at Client; 100ms sync at Client"];
    let verdict = fails(&program("two-awaited-requests"), &script);
    assert!(verdict["freedoms"].to_string().contains("PUT"), "{verdict}");
}

#[test]
fn a_check_that_is_stopped_early_is_no_pass() {
    // Wherever the check of a faulty program is stopped, some property is undecided or violated.
    let plan = plan_of(&text_of("stuck-with-a-counter", &[]));
    for work in [0, 1, 10, 100, 1_000, 3_000, 10_000] {
        let (mut check, properties) = new_check(plan.clone(), u64::MAX);
        check.run_for(work);
        check.stop();
        let is_undecided = properties.iter().any(|property| check.extent(*property).undecided.is_some());
        assert!(is_undecided || check.finding().is_some(), "it passes after {work} states");
    }
    let output = orrery(&["check", "raft", "--seconds", "0"]);
    let said = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.code() == Some(3) && said.contains("\nUndecided after "), "{said}");
}
