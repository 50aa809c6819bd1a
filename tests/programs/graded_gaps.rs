//! A faulty submission mustn't pass because a stage made no request, stopped early, or overlooked what it had played.

use super::assert_says;
use super::grade::{ECHO, RIGHT};
use super::loose_ends::graded;

/// The echo assignment with a safety property, and with only this stage.
fn with_stage(stage: &str) -> String {
    let (head, _) = ECHO.split_once("stage first").unwrap();
    let hook = "after indication tell(x) at p:\n    extra = extra or (p, x) not in owed\n   ";
    let head = head.replace("owed = {}", "owed = {}, extra = False").replace("after indication tell(x) at p:", hook);
    format!("{head}always \"once\" \"A value is only repeated once.\": not extra\nstage only \"Only\":\n    {stage}\n")
}

#[test]
fn a_wait_or_a_draw_doesnt_count_as_a_request() {
    let drawing = format!("{RIGHT}\nstate: _c = 0\non start: timer t in 1 ms\non timer t: _c = random(0, 1)\n");
    for (timing, submission) in [("asynchronous", drawing.as_str()), ("synchronous", RIGHT)] {
        let assignment = with_stage(&format!("assumes {timing}\n    search 5000 states"));
        let never = assignment.replace("times(ask) == 0", "times(tell) > 0");
        assert_says(&graded(&never, submission, &[], 1), "no request was ever made");
    }
}

#[test]
fn a_heartbeat_that_uses_up_a_small_budget_isnt_blamed_on_the_student() {
    let beating = format!("{RIGHT}\non start: timer t in 1 s\non timer t: timer t in 1 s\n");
    assert_says(&graded(&with_stage("search 1000 states"), &beating, &[], 0), "is too small to cover");
}

#[test]
fn a_violation_on_the_way_to_progress_gets_a_counterexample() {
    let late = "state: a = 0, b = 0, c = 0\non request ask(x): timer t in 1 ms with x\non timer t with x:\n    \
                a, b, c = (a + 1) % 7, (b + 1) % 8, (c + 1) % 5\n    if a or b or c: timer t in 1 ms with x\n    \
                else:\n        indicate tell(x)\n        indicate tell(x)\n";
    let assignment = with_stage("assumes partially synchronous\n    search 100000 states");
    assert_says(&graded(&assignment, late, &[], 1), "“once” is violated");
}

#[test]
fn adding_a_search_to_a_script_doesnt_shorten_its_run() {
    let assignment = with_stage("1 ms ask x=1 at A; 1 ms ask x=1 at B; 1 ms ask x=1 at C\n    search 1000 states");
    let ticking = "state: n = 0\non request ask(x):\n    indicate tell(x)\n    timer t in 10 ms\non timer t:\n    \
                   n += 1\n    if n < 120: timer t in 10 ms\n";
    assert_says(&graded(&assignment, &format!("{ticking}    else: indicate tell(1)\n"), &[], 1), "“once” is violated");
    assert_says(&graded(&assignment, ticking, &["--explored"], 0), "the later steps of some sample runs");
}

#[test]
fn a_planned_crash_that_another_one_replaces_is_named() {
    let assignment = with_stage("assumes crash-stop\n    1 ms crash A after 3 sends; 2 ms ask x=1 at A; 1 s crash A");
    assert_says(&graded(&assignment, RIGHT, &[], 0), "a later one replaced (as happened at A)");
}

#[test]
fn a_submission_cant_silently_turn_off_the_check_of_its_reads() {
    let assignment = "assignment store \"Store\"\nclients see causal kv\nrequest look when times(look) == 0\n\
                      indication read(key, value)\nindication write(key, value)\nstage all \"All\": search 5000 states\n";
    let submission = "on request look:\n    indicate write(0, [0] * 300)\n    indicate read(1, 42)\n";
    assert_says(&graded(assignment, submission, &[], 1), "no read was checked");
    let later =
        format!("on start: indicate read(1, None)\n{submission}").replace("look:\n", "look:\n    if me == A: return\n");
    assert_says(&graded(assignment, &later, &[], 0), "Orrery stops checking reads when");
}

#[test]
fn saving_the_time_doesnt_hide_a_loop() {
    let looping = "durable: _began = 0\nstate: early = False\ndef go(x):\n    send X(x) to myself\n    send Y to myself\n\
                   on request ask(x):\n    _began = now\n    go(x)\non Y: early = True\non X(x) when early:\n    \
                   early = False\n    go(x)\non X(x): indicate tell(x)\n";
    let assignment = with_stage("assumes crash-stop\n    search 50000 states");
    let for_survivors = assignment.replace("not owed", "all(p in crashed for p, _ in owed)");
    assert_says(&graded(&for_survivors, looping, &[], 1), "“echo” is violated");
}

#[test]
fn a_violation_on_a_slow_network_counts() {
    let impatient = "state: a = 0, b = 0\non request ask(x):\n    send P(x) to (B if me == A else A)\n    timer t in 1 s\n\
                     on P(x) from q: send Q(x) to q\non Q(x):\n    cancel t\n    indicate tell(x)\non timer t:\n    \
                     a, b = (a + 1) % 16, (b + 1) % 17\n    if a == 6 and b == 14: indicate tell(3)\n    \
                     else: timer t in 1 s\n";
    assert_says(&graded(&with_stage("search 20000 states"), impatient, &[], 1), "“once” is violated");
}

#[test]
fn a_violation_counts_even_if_only_the_search_for_liveness_reaches_it() {
    // Checking the queue uses up the states of the search for safety.
    let assignment = r#"language 2
assignment t "T"
task "Answer each operation once."
run 2 processes
clients see queue
request enqueue(x in 1..6)
request dequeue
observer: open = 0
after request enqueue(x): open += 1
after request dequeue: open += 1
after answer: open -= 1
indication lost
observer: bad = False
after indication lost: bad = True
always "nothing lost" "No item is dropped.": not bad
eventually "fine" "The queue answers no more than it is asked.": open >= 0
stage s "S":
    1 ms enqueue x=1 at A; 2 ms enqueue x=2 at A; 3 ms enqueue x=3 at A
    4 ms enqueue x=4 at A; 5 ms enqueue x=5 at A; 6 ms enqueue x=6 at A; 7 ms dequeue at A
    search 5000 states
"#;
    let submission = "language 2
state: n = 0
on request enqueue(x):
    n += 1
    if n > 6: indicate lost
    answer
on request dequeue: pass
";
    assert_says(&graded(assignment, submission, &[], 1), "“nothing lost” is violated");
}

#[test]
fn setting_one_counterexample_aside_keeps_those_of_other_properties() {
    let assignment = r#"language 2
assignment t "T"
task "T"
run 2 processes
request go when times(go) == 0
indication early
indication wrong
observer: a = False, b = False
after indication early: a = True
after indication wrong: b = True
always "on time" "Not early.": not a
always "right" "Not wrong.": not b
stage s "S":
    1 ms go at A
    search 5000 states
"#;
    let submission = "language 2
state: n = 0, began = 0
on request go:
    began = now
    send PING to B
    timer t in 100 ms
on timer t:
    if now < began + 100 ms: indicate early
    n += 1
    if n == 5: indicate wrong
    else: timer t in 100 ms
on PING: send PONG to A
on PONG: cancel t
";
    assert_says(&graded(assignment, submission, &[], 1), "“right” is violated");
}
