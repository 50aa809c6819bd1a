//! A stage finds bugs that need many retries and then something else, such as a restart or another request.

use super::assert_says;
use super::loose_ends::graded;

const CALLS: &str = r#"language 2
assignment calls "Calls"
task "Give one result for each call."
assumes partially synchronous
role Client
role Server * 3
request go at Client when times(go) == 0
indication done at Client
observer: asked = 0, told = 0
after request go: asked += 1
after indication done: told += 1
always "once" "A call has at most one result.": told <= asked
stage s "S": search 30000 states
"#;

const ENDS: &str = "eventually \"ends\" \"Every call ends.\": told == asked\n";

/// One server, and a new call whenever the last one has ended.
fn repeated_calls() -> String {
    CALLS.replace("times(go) == 0", "times(go) == times(done)").replace(" * 3", "") + ENDS
}

/// It is correct until its line `pass` is replaced.
const RETRYING: &str = "language 2
role Server:
    on ASK from c: send OK to c
role Client:
    state: tries = 0, waiting = False
    on request go:
        waiting = True
        ask()
    def ask():
        send ASK to Server
        timer retry in 50 ms
    on timer retry:
        tries += 1
        if tries == 60: pass
        ask()
    on OK when waiting:
        waiting = False
        cancel retry
        timer report in 1 ms
    on timer report: indicate done
";

#[test]
fn timers_fire_after_many_timeouts_even_without_a_liveness_property() {
    assert_says(&graded(CALLS, &RETRYING.replace("pass", "indicate done"), &[], 1), "“once” is violated");
}

#[test]
fn a_run_that_floods_a_stalled_network_is_named() {
    let is_named = |assignment: &str| graded(assignment, RETRYING, &["--explored"], 0).contains("grew too large");
    assert!(is_named(&CALLS.replace("* 3", "* 5")));
    assert!(!is_named(CALLS));
}

#[test]
fn an_outage_can_cut_a_process_off_from_all_others() {
    let assignment = CALLS.replace("partially synchronous", "synchronous, fair-loss links") + ENDS;
    let submission = RETRYING.replace("60: pass", "20: waiting = False");
    assert_says(&graded(&assignment, &submission, &[], 1), "“ends” is violated");
}

#[test]
fn a_request_can_follow_many_timeouts() {
    let assignment = repeated_calls();

    // With a plain count, the long random runs would get there too.
    let submission = RETRYING.replace("tries += 1\n        if tries == 60: pass", "tries += 50 ms");
    let submission = submission.replace("True\n        ask()", "True\n        if tries < 5 s: ask()");
    assert_says(&graded(&assignment, &submission, &[], 1), "“ends” is violated");
}

#[test]
fn many_timeouts_can_follow_a_restart() {
    let assignment = CALLS.replace("partially synchronous", "partially synchronous, crash-recovery, at most 1 crash");
    let submission = RETRYING.replace("60: pass", "60 and not waiting: indicate done")
        + "    on recover: ask()\n    on OK: cancel retry\n";
    let assignment = assignment.replace(" * 3", "").replace("30000", "100000");
    assert_says(&graded(&assignment, &submission, &[], 1), "“once” is violated");
}

#[test]
fn a_later_request_doesnt_overflow_a_timeout_that_keeps_doubling() {
    let assignment = repeated_calls().replace("partially synchronous", "asynchronous, fair-loss links");
    let submission = "language 2
role Server:
    on ASK(k) from c: send OK(k) to c
role Client:
    state: n = 0, got = 0, d = 50 ms
    def ask():
        send ASK(n) to Server
        timer t in d
        d *= 2
    on request go:
        n += 1
        ask()
    on timer t: ask()
    on OK(k) when k > got:
        got = k
        d = 50 ms
        indicate done
";
    assert_says(&graded(&assignment, submission, &[], 0), "passed: no violation");
}

const DELIVERY: &str = r#"language 2
assignment t "T"
task "Deliver what was sent."
role Client
role Server
request put(x in 1..1) at Client when times(put) == 0
indication deliver(x) at Server
observer: sent = {}, got = {}
after request put(x): sent.add(x)
after indication deliver(x): got.add(x)
always "integrity" "Only the sent value is delivered.": got <= sent
eventually "delivery" "It is delivered.": sent <= got
stage s "S":
    search 20000 states
"#;

#[test]
fn years_of_losses_dont_use_up_a_backoff_in_a_synchronous_search() {
    let assignment = format!("{DELIVERY}    assumes synchronous, fair-loss links\n");
    let submission = "language 2
role Client:
    state: wait = 50 ms
    on request put(x): transmit(x)
    def transmit(x):
        send D(x) to Server
        wait *= 2
        timer retry in wait with x
    on timer retry with x: transmit(x)
    on ACK: cancel retry
role Server:
    on D(x):
        indicate deliver(x)
        send ACK to Client
";
    assert_says(&graded(&assignment, submission, &["--explored"], 0), "and liveness while one is set");
    graded(&assignment, &submission.replace("in wait", "in wait + random(0, wait)"), &[], 0);
    assert_says(&graded(&assignment, &submission.replace("indicate deliver(x)", "pass"), &[], 1), "“delivery”");
}

#[test]
fn a_program_with_many_random_delays_may_do_more_work() {
    let assignment = DELIVERY.replace(" when times(put) == 0", "").replace("1..1", "1..3");
    let submission = "language 2
role Client:
    on request put(x): send DATA(x) to Server
role Server:
    on DATA(x):
        a = random(1, 30)
        b = random(1, 30)
        for _ in range(40): pass
        timer t[x] in (a + b) * 1 ms
    on timer t[x]: indicate deliver(x)
";
    assert_says(&graded(&assignment, submission, &[], 0), "passed: no violation");
}

#[test]
fn moving_the_clock_ahead_doesnt_excuse_a_program_that_never_sends() {
    let submission = "language 2
role Client:
    state: w = 100 ms
    on request put(x): timer retry in w
    on timer retry:
        # Never sends anything. It only starts to back off after 30 days.
        if now > 30 d: w *= 2
        timer retry in w
role Server: pass
";
    assert_says(&graded(DELIVERY, submission, &[], 1), "“delivery”");
}
