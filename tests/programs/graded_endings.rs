//! A stage reports what goes wrong while a random run settles, or else says that it stopped waiting.

use super::assert_says;
use super::loose_ends::graded;

const NEWS: &str = r#"language 2
assignment t "T"
task "Deliver the news."
assumes partially synchronous, crash-recovery, at most 1 crash
run 3 processes
request go when me == A and times(go) == 0
indication deliver
observer: asked = False, got = False
after request go: asked = True
after indication deliver at p: got = got or p == B
eventually "delivery" "The news arrives.": got or not asked or A in crashed
stage s "S": search 50000 states
"#;

/// It gives up after 100 tries, and a restarted process is then busy for 300 steps.
const GIVES_UP: &str = "language 2
state: tries = 0
durable: saved = False
on request go: timer retry in 50 ms
on timer retry:
    tries += 1
    send NEWS to others
    if tries < 100: timer retry in 50 ms
on NEWS:
    saved = True
    indicate deliver
    send ACK to A
on ACK from q when q == B: cancel retry
on recover: timer scan in 1 ms with 300
on timer scan with left:
    if left: timer scan in 1 ms with left - 1
    elif saved: indicate deliver
";

#[test]
fn a_run_that_takes_long_to_stop_after_a_downtime_fails() {
    assert_says(&graded(NEWS, GIVES_UP, &[], 1), "“delivery” is violated");
}

#[test]
fn a_run_that_is_given_up_on_a_slow_network_is_named() {
    let assignment = NEWS.replace("partially synchronous, crash-recovery, at most 1 crash", "asynchronous");
    let assignment = assignment.replace("50000", "5000");
    let patient = "language 2\non request go: timer wait in 1 ms with 300\non timer wait with left:\n    \
                   if left: timer wait in 1 ms with left - 1\n    else: send NEWS to B\non NEWS: indicate deliver\n";
    let is_named = |submission: &str| graded(&assignment, submission, &["--explored"], 0).contains("stopped waiting");
    assert!(is_named(patient));
    assert!(!is_named(&patient.replace("300", "3")));
}

#[test]
fn a_property_that_keeps_flipping_after_a_downtime_fails() {
    let assignment = r#"language 2
assignment t "T"
task "Trust B in the end."
assumes partially synchronous, crash-recovery, at most 1 crash
run 3 processes
indication trust(yes)
observer: trusted = True
after indication trust(yes): trusted = yes
eventually "trust" "B is trusted in the end.": trusted or A in crashed
stage s "S": search 20000 states
"#;
    let submission = "language 2
state: missed = 0
on start when me == A: timer beat in 50 ms
on timer beat:
    missed = min(missed + 1, 100)
    if missed == 100: indicate trust(False)
    send PING to others
    timer beat in 50 ms
on PING: send PONG to A
on PONG from q when q == B:
    indicate trust(True)
    if missed < 100: missed = 0
";
    assert_says(&graded(assignment, submission, &[], 1), "“trust” is violated");
}

#[test]
fn a_stale_read_that_only_arrives_while_the_run_settles_fails() {
    let assignment = r#"language 2
assignment t "T"
task "A register."
run 2 processes
clients see register = 0
request write(x in 1..9) when me == A and times(read) == 0
request read when me == A and times(read) == 0
observer: waiting = 0
after request write(x): waiting += 1
after request read: waiting += 1
after answer(v): waiting -= 1
eventually "answers" "Every operation ends.": waiting == 0
stage s "S": search 50000 states
"#;
    let submission = "language 2
state: log = [0]
on request write(x):
    log.append(x)
    answer
on request read:
    if len(log) <= 2: answer log[-1]
    else: send SCAN(15, 15, 3) to myself
on SCAN(i, j, k):
    if i: send SCAN(i - 1, j, k) to myself
    elif j: send SCAN(15, j - 1, k) to myself
    elif k: send SCAN(15, 15, k - 1) to myself
    else: answer log[1]
";
    assert_says(&graded(assignment, submission, &[], 1), "“linearizable” is violated");
}

#[test]
fn claiming_success_after_many_retries_fails_even_without_a_liveness_property() {
    let assignment = r#"language 2
assignment slow "Slow"
task "Report success only after the server has stored the value."
role Client
role Server
request put at Client when times(put) == 0
indication stored at Server
indication done at Client
observer: has = False, told = False
after indication stored: has = True
after indication done: told = True
always "honest" "Done means stored.": has or not told
stage all "Search": search 5000 states
"#;
    let submission = "language 2
role Client:
    state: tries = 0
    on request put: attempt()
    on timer retry: attempt()
    def attempt():
        tries += 1
        if tries > 100:
            indicate done
        else:
            send PUT(tries) to Server
            timer retry in 50 ms
    on ACK:
        cancel retry
        indicate done
role Server:
    on PUT(n) from q:
        indicate stored
        send ACK to q
";
    assert_says(&graded(assignment, submission, &[], 1), "“honest” is violated");
}

const ROUND_TRIP: &str = r#"language 2
assignment o "O"
task "t"
assumes partially synchronous
role Client
role Server
request go at Client when times(go) == 0
indication done at Client
indication fail at Client
observer: asked = False, ok = False, bad = False
after request go at p: asked = True
after indication done at p: ok = True
after indication fail at p: bad = True
always "never fails" "The client never reports a failure.": not bad
eventually "finishes" "The client finishes.": ok or not asked
stage s "S": search 5000 states
"#;

/// After 60 tries, it runs the line `pass` and stops listening.
const IMPATIENT: &str = "role Client:
    state: tries = 0, waiting = False
    on request go:
        waiting = True
        timer t in 50 ms
    on timer t when waiting:
        tries += 1
        if tries > 60:
            waiting = False
            pass
        else:
            send ASK(tries) to Server
            timer t in 50 ms
    on OK(n) when waiting:
        waiting = False
        indicate done
role Server:
    on ASK(n) from c: send OK(n) to c
";

#[test]
fn giving_up_before_a_slow_reply_arrives_fails_under_partial_synchrony() {
    let said = graded(ROUND_TRIP, IMPATIENT, &[], 1);
    assert_says(&said, "“finishes” is violated");
    assert!(!said.contains("same order of events forever"), "{said}");

    // With more tries, the replies only arrive after the run's usual length.
    assert_says(&graded(ROUND_TRIP, &IMPATIENT.replace("60", "150"), &[], 1), "“finishes” is violated");
}

#[test]
fn the_network_stalls_on_every_link_and_for_a_timeout_without_a_unit() {
    let failing = IMPATIENT.replace("pass", "indicate fail");
    let with_own_link = ROUND_TRIP.replace("search 5000", "delay 10 ms between Client and Server; search 5000");
    assert_says(&graded(&with_own_link, &failing, &[], 1), "“never fails” is violated");
    let without_unit = format!("const WAIT = 50000\n{}", failing.replace("50 ms", "WAIT"));
    assert_says(&graded(ROUND_TRIP, &without_unit, &[], 1), "“never fails” is violated");
}

#[test]
fn a_runtime_error_on_a_stalled_network_doesnt_excuse_another_violation() {
    let failing = IMPATIENT.replace("pass", "indicate fail\n            tries = tries ** tries");
    assert_says(&graded(ROUND_TRIP, &failing, &[], 1), "never fails: the requirement");

    let only_stopping = IMPATIENT.replace("pass", "tries = tries ** tries");
    assert_says(&graded(ROUND_TRIP, &only_stopping, &["--explored"], 0), "runtime errors on a very slow network");
}

#[test]
fn an_error_that_isnt_a_limit_counts_on_a_slow_network() {
    for (line, message) in [("assert tries < 0", "to be true here"), ("tries = [1][tries]", "out of range")] {
        for timing in ["partially synchronous", "asynchronous"] {
            let assignment = ROUND_TRIP.replace("partially synchronous", timing);
            assert_says(&graded(&assignment, &IMPATIENT.replace("pass", line), &[], 1), message);
        }
    }
}

/// These lines end the role `Server`.
const HEARTBEATS: &str = "    on start: timer beat in 10 ms
    on timer beat:
        timer beat in 10 ms
        send BEAT to others
";

fn with_heartbeats(submission: &str) -> String {
    submission.replace("role Server:", "    on BEAT: pass\nrole Server:") + HEARTBEATS
}

#[test]
fn heartbeats_dont_hide_that_a_program_gives_up_on_a_slow_reply() {
    let impatient = with_heartbeats(IMPATIENT);
    assert_says(&graded(ROUND_TRIP, &impatient, &[], 1), "“finishes” is violated");
    graded(ROUND_TRIP, &impatient.replace("tries > 60", "tries < 0"), &[], 0);
}

#[test]
fn heartbeats_dont_hide_that_a_program_gives_up_on_a_lossy_link() {
    let impatient = with_heartbeats(&EIGHT_TRIES.replace("50 ms", "5 s"));
    assert_says(&graded(LOSSY_LINK, &impatient, &[], 1), "“delivery” is violated");
    graded(LOSSY_LINK, &impatient.replace("if n < 8: ", ""), &[], 0);
}

#[test]
fn a_read_that_is_too_large_to_check_on_a_stalled_network_is_named() {
    let assignment = r#"language 2
assignment o "O"
task "t"
assumes partially synchronous
role Client
role Server
clients see causal kv
request go at Client when times(go) == 0
indication read(key, value) at Client
indication write(key, value) at Client
stage s "S": search 20000 states
"#;
    let submission = r#"role Client:
    state: tries = 0, waiting = False
    on request go:
        waiting = True
        timer t in 50 ms
    on timer t when waiting:
        tries += 1
        if tries > 60:
            waiting = False
            indicate read(1, list(range(300)))
        else:
            send ASK(tries) to Server
            timer t in 50 ms
    on OK(n) when waiting:
        waiting = False
        indicate read(1, None)
role Server:
    on ASK(n) from c: send OK(n) to c
"#;
    assert_says(&graded(assignment, submission, &[], 0), "Orrery stops checking reads");
}

#[test]
fn the_messages_that_a_downtime_or_a_stall_has_held_up_are_checked_for_safety() {
    let assignment = r#"language 2
assignment dt "Downtime"
task "Deliver only what was sent."
assumes partially synchronous, crash-recovery, at most 1 crash
role Client
role Server
request put at Client when times(put) == 0
indication deliver(x) at Server
observer: asked = False, got = {}
after request put: asked = True
after indication deliver(x): got.add(x)
always "integrity" "Only the sent value is delivered.": got <= {1} and (asked or not got)
stage search "Search":
    search 20000 states
"#;
    let submission = "language 2
role Client:
    state: value = None, waited = 0
    on request put:
        value = 1
        transmit()
    on timer retry:
        waited += 50 ms
        if waited > 5 s: value = None
        transmit()
    def transmit():
        send DATA(value) to Server
        timer retry in 50 ms
    on ACK: cancel retry
role Server:
    on DATA(x):
        indicate deliver(x)
        send ACK to Client
";
    let only_stall = assignment.replace(", crash-recovery, at most 1 crash", "");
    assert_says(&graded(&only_stall, submission, &[], 1), "“integrity” is violated");
    let busy = submission.replace("indicate deliver", "busy for 1 ms\n        indicate deliver");
    assert_says(&graded(&only_stall, &busy, &[], 1), "“integrity” is violated");

    let only_after_restart = submission.replace("deliver(x)", "deliver(x if back else 1)")
        + "    state: back = False\n    on recover: back = True\n";
    assert_says(&graded(assignment, &only_after_restart, &[], 1), "“integrity” is violated");
}

const LOSSY_LINK: &str = r#"language 2
assignment link "A reliable link"
task "Deliver every value, unless a process crashes."
assumes crash-stop, fair-loss links
role Client * 2
role Server
request put(x) at Client
indication deliver(x) at Server
observer: sent = {}, got = {}
after request put(x): sent.add(x)
after indication deliver(x): got.add(x)
always "integrity" "Only sent values are delivered.": got <= sent
eventually "delivery" "Every value is delivered.": len(crashed) > 0 or sent <= got
stage loss "Loss":
    search 10000 states
"#;

const EIGHT_TRIES: &str = "language 2
role Client:
    on request put(x): transmit(x, 1)
    def transmit(x, n):
        send DATA(x) to Server
        if n < 8: timer retry[x] in 50 ms with n
    on timer retry[x] with n: transmit(x, n + 1)
    on ACK(x): cancel retry[x]
role Server:
    on DATA(x) from c:
        indicate deliver(x)
        send ACK(x) to c
";

#[test]
fn a_stage_that_never_gets_to_its_random_runs_still_has_outages() {
    assert_says(&graded(LOSSY_LINK, EIGHT_TRIES, &[], 1), "“delivery” is violated");
}

#[test]
fn a_stage_says_that_it_never_got_to_its_random_runs() {
    let said = graded(LOSSY_LINK, &EIGHT_TRIES.replace("if n < 8: ", ""), &["--explored"], 0);
    assert_says(&said, "random runs with all of the assumed faults (the search didn't get that far)");
    assert_says(&said, "most runs with more retries than the bounds above allow");
    assert!(!said.contains("up to 0 requests"), "{said}");
}

#[test]
fn a_fast_timer_doesnt_hide_that_a_program_gives_up() {
    let ticking = EIGHT_TRIES.replace("50 ms", "5 s")
        + "    on start: timer tick in 10 ms\n    on timer tick: timer tick in 10 ms\n";
    assert_says(&graded(LOSSY_LINK, &ticking, &[], 1), "“delivery” is violated");

    // In a synchronous stage, the retry can't fire early.
    let synchronous = LOSSY_LINK.replace("crash-stop", "synchronous");
    let patient = ticking.replace("if n < 8: ", "");
    assert_says(&graded(&synchronous, &patient, &["--explored"], 0), "some long outages");
}

#[test]
fn a_search_that_reaches_too_many_pending_events_doesnt_pass() {
    let assignment = r#"language 2
assignment fl "Flood"
task "Deliver only what was sent."
role Client
role Server
request put(x in 1..1) at Client when times(put) == 0
indication deliver(x) at Server
observer: sent = {}, got = {}
after request put(x): sent.add(x)
after indication deliver(x): got.add(x)
always "integrity" "Only the sent value is delivered.": got <= sent
stage search "Search":
    search 150000 states
"#;
    let submission = "language 2
role Client:
    on request put(x):
        for i in range(7): send DATA(i, x) to Server
    on MORE:
        for k in range(510): timer idle[k] in 1 s
    on timer idle[k]: pass
role Server:
    state: order = []
    on DATA(i, x):
        order.append(i)
        if order == [3, 1, 5, 0, 6, 4, 2]:
            for k in range(510): timer idle[k] in 1 s
            send MORE to Client
        indicate deliver(x)
    on timer idle[k]: pass
";
    assert_says(&graded(assignment, submission, &[], 1), "pending at once");
}

#[test]
fn an_outage_can_lose_retries_of_another_kind() {
    let submission = EIGHT_TRIES
        .replace("send DATA(x) to Server", "if n % 2: send DATA(x) to Server\n        else: send AGAIN(x) to Server")
        + "    on AGAIN(x): indicate deliver(x)\n";
    assert_says(&graded(&LOSSY_LINK.replace("10000", "40000"), &submission, &[], 1), "“delivery” is violated");
}

#[test]
fn an_outage_can_start_after_a_long_handshake() {
    let handshake = "on request put(x): timer wait[x] in 1 ms with 40\n    on timer wait[x] with left:\n        \
                     if left: timer wait[x] in 1 ms with left - 1\n        else: transmit(x, 1)";
    let submission = EIGHT_TRIES.replace("on request put(x): transmit(x, 1)", handshake);
    assert_says(&graded(LOSSY_LINK, &submission, &[], 1), "“delivery” is violated");
}

#[test]
fn a_searched_script_doesnt_blame_a_program_for_an_early_timer() {
    let assignment = ROUND_TRIP.replace("partially synchronous", "asynchronous");
    let assignment = assignment.replace("search 5000", "1 ms go at Client; search 5000");
    let start = "language 2\nrole Server: pass\nrole Client:\n    on request go: timer t in 50 ms with now + 50 ms\n";
    let waiting = format!("{start}    on timer t with due when now >= due: indicate done\n");
    let polling = format!("{waiting}    on timer t with due: timer t in 1 ms with due\n");
    let asking = "language 2\nrole Server:\n    on ASK: send OK to Client\nrole Client:\n    \
                  on request go: send ASK to Server\n    on OK when now > 50 ms: indicate done\n    \
                  on OK: send ASK to Server\n";
    for (submission, skips_timeouts) in [(&*waiting, true), (&*polling, false), (asking, false)] {
        let said = graded(&assignment, submission, &[], 0);
        assert_says(&said, "a suspicious run in which no time passed");
        assert_eq!(said.contains("timeouts, except in sample runs"), skips_timeouts, "{said}");
    }

    // The violation is real in both cases, although only the second one also happens with an early timer.
    for condition in ["now >= due", "now + due > 0"] {
        let failing = waiting.replace("now >= due: indicate done", &format!("{condition}: indicate fail"));
        assert_says(&graded(&assignment, &failing, &[], 1), "is violated");
    }
}
