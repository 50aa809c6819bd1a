//! A search only merges states that have the same future, and it says so if an option makes it merge or skip more.

use super::plain::{fails, printed};
use crate::support::shell::file;

/// The receiver notes whether DATA has missed this deadline.
fn with_deadline(name: &str, sender: &str, deadline: &str) -> String {
    let receiver = format!(
        "state: got = False, late = False\n    on start: timer d in {deadline}\n    on NOISE: pass\n    \
         on DATA: got = True\n    on timer d: late = not got"
    );
    let text = format!(
        "language 2\nassumes omission, fifo links\nrole S:\n    {sender}\nrole R:\n    {receiver}\nalways \"p\": not R.late\n"
    );
    file(name, &text)
}

/// A script whose partition keeps the messages in flight until it heals.
fn holding_partition(name: &str, when: &str) -> String {
    let act = r#"{"fault":{"partition":{"groups":[[0],[1]],"one_way":false,"in_transit":"wait"}}}"#;
    file(name, &format!(r#"{{"script":[{{"when":{when},"act":{act}}},"100ms heal"]}}"#))
}

#[test]
fn a_dropped_message_still_holds_back_its_link() {
    let sender = "on start: timer tick in 20 ms\n    on request idle: pass\n    on request ping: send NOISE to R\n    \
                  on timer tick: timer t in 10 ms\n    on timer t: send DATA to R";
    let subject = with_deadline("held-back.orr", sender, "50 ms");
    let script = "5ms delay S->R #1 by 90ms; 6ms drop S->R #1";
    fails(&subject, &["--pace", "clock", "--budget", "requests=1", "--replace-script", script]);
}

#[test]
fn it_matters_when_a_link_was_cut() {
    let sender = "state: ticked = False\n    on start:\n        send DATA to R\n        timer tick in 4 ms\n    \
                  on request ping: pass\n    on timer tick: ticked = True";
    let subject = with_deadline("time-of-cut.orr", sender, "108 ms");
    let script = holding_partition("time-of-cut.json", r#"{"once":{"what":"request"}}"#);
    fails(&subject, &["--pace", "clock", "--budget", "requests=1", "--replace-script", &script]);
}

#[test]
fn it_matters_whether_a_cut_link_loses_its_messages() {
    let text = "language 2\nassumes omission\nrole S:\n    on start:\n        send FIRST to R\n        \
                timer tick in 20 ms\n    on timer tick: timer t in 10 ms\n    on timer t: send DATA to R\n\
                role R:\n    state: first = False, late = False, bad = False\n    on start: timer d in 60 ms\n    \
                on FIRST: first = True\n    on timer d: late = True\n    on DATA: bad = late and not first\n\
                always \"p\": not R.bad\n";
    let script = holding_partition("kind-of-cut.json", r#"{"at":15000}"#);
    fails(
        &file("kind-of-cut.orr", text),
        &["--pace", "clock", "--budget", "partitions=1", "--replace-script", &script],
    );
}

#[test]
fn a_field_that_only_a_property_reads_tells_states_apart() {
    let question = ["--variant", "answer-at-once", "--property", "the past stays as it is"];
    let search = ["--pace", "free", "--budget", "requests=2,timers=1", "--threads", "1"];
    fails("spanner-commit-wait", &[&question[..], &search].concat());
}

#[test]
fn a_reduction_is_named_even_if_the_last_search_went_without_it() {
    for (reduction, phrase) in [("symmetry", "differed only by swapping B, C"), ("sleep", "--reduce sleep skips them")]
    {
        let said = printed(&[
            "check",
            "two-phase-commit",
            "--processes",
            "3",
            "--budget",
            "requests=2",
            "--reduce",
            reduction,
        ]);
        assert!(said.contains(phrase), "{said}");
    }
}
