//! Reads scenarios from small programs, and runs them.

use super::*;
use crate::faults::{Fault, When};
use crate::links::DelayDistribution;
use crate::model::{MessageId, ProcessId, Time};
use crate::program::program_text;
use crate::program_run::planned::definition_of;
use crate::program_run::{CARD, algorithm_of};
use crate::sim::{Action, ScriptEntry};

/// Its last line is line 14, so the first line of a scenario's body is line 16.
const PROGRAM: &str = r#"language 2
parameters: work = 10 ms in 1 ms..1 s, limit = 2 in 1..9
rule keep_limit "The server counts only up to its limit"
role Server:
    state: served = 0
    on JOB(began) from client when served < limit or not keep_limit:
        served += 1
        counter jobs += 1
        send DONE(began) to client
role Client * 2 in 1..20:
    on request put(x in 1..9): send JOB(now) to Server
    on DONE(began): latency wait = now - began
always "within the limit": Server.served <= limit
eventually "something is served": Server.served > 0
"#;

fn read(header: &str, body: &str) -> Result<ProgramScenario, Vec<String>> {
    let body: String = body.lines().map(|line| format!("    {line}\n")).collect();
    let text = format!("{PROGRAM}scenario one \"One\"{header}:\n{body}");
    let definition = definition_of(&Plan { program: Some(program_text(text)), ..Plan::new(&CARD) }).unwrap();
    scenarios(&definition)
        .map(|mut all| all.remove(0))
        .map_err(|errors| errors.iter().map(ToString::to_string).collect())
}

fn failures(header: &str, body: &str) -> Vec<String> {
    let scenario = read(header, body).unwrap();
    scenario.verify(algorithm_of(&scenario.plan)).errors.iter().map(ToString::to_string).collect()
}

#[test]
fn settings_and_a_script_with_role_names_make_the_plan() {
    let body = "2 s pause Server; 1 ms put x=7 at Client 12  # a comment\n3 s drop Client 1->Server #2\n\
                delay 6.5 ms..13.5 ms; network reordering; loss 2.5%\nprocesses 13; seed 9; set work = 1 s, limit = 4\n\
                run 60 s; open as charts\nheadline \"Is #1; first?\"";
    let scenario = read(" without keep_limit", body).unwrap();
    let plan = &scenario.plan;
    let entry = |micros, act| ScriptEntry { when: When::At(Time(micros)), act };
    let (server, message) = (ProcessId(0), MessageId::new(ProcessId(1), ProcessId(0), 1));
    let script = [
        entry(1_000, Action::Request { process: ProcessId(12), offer: 0, argument: 7 }),
        entry(2_000_000, Action::Fault(Fault::Pause { process: server })),
        entry(3_000_000, Action::Fault(Fault::Drop { message })),
    ];
    assert_eq!(plan.script, script);
    assert_eq!(plan.network.delay, DelayDistribution::Uniform { min: 6_500, max: 13_500 });
    assert_eq!((plan.network.fifo, plan.network.loss, plan.processes, plan.seed), (false, 25, 13, 9));
    assert_eq!((plan.parameters.get("work"), plan.parameters.get("limit")), (Some(&1_000), Some(&4)));
    assert!(plan.variants.contains("keep-limit") && scenario.opens_as_charts);
    assert_eq!((scenario.limit().until, scenario.headline.as_str()), (Some(Time(60_000_000)), "Is #1; first?"));
}

#[test]
fn every_mistake_is_reported_on_its_line() {
    let mistakes = [
        ("crash Server", "can't start with “crash”"),
        ("1 ms crash Client 3", "unknown process “Client3”; expected a process from Server to Client 2"),
        ("set work = 5", "“work” must be a time in whole milliseconds"),
        ("set limit = 10", "limit must be between 1 and 9"),
        ("set limt = 1", "unknown parameter “limt”; expected one of: work, limit"),
        ("delay 9 ms..1 ms", "exceeds the maximum delay"),
        ("loss 101%", "a percentage from 0% to 100%"),
        ("run forever", "“run 2 s” or “run 40 events”"),
        ("expect violates \"limit\"", "unknown property “limit”"),
        ("expect total(wait) between 1 and 2", "unknown statistic “total”"),
        ("why \"Because.\"", "must follow a question"),
        ("question \"What now?\" after Server receives JOBS", "unknown message “JOBS”"),
        ("answer \"Two\" if Server.serve == 2", "unknown variable “serve”"),
        ("answer \"Two\" if mean(wait) == Server.served", "can only be compared with a number"),
    ];
    let errors = read("", &mistakes.map(|(line, _)| line).join("\n")).unwrap_err();
    assert_eq!(errors.len(), mistakes.len(), "{errors:#?}");
    for ((error, (_, problem)), line) in errors.iter().zip(mistakes).zip(16..) {
        assert!(error.starts_with(&format!("line {line}: ")) && error.contains(problem), "{error}");
    }
}

#[test]
fn a_run_is_compared_with_what_its_scenario_expects() {
    let script = "set limit = 1\n1 ms put at Client 1; 2 ms put at Client 2\n";
    let violates = format!("{script}expect violates \"within the limit\"");
    assert_eq!(failures(" without keep_limit", &violates), [""; 0]);
    assert_eq!(failures("", &violates), ["line 18: expected “within the limit” to be violated, but it holds"]);
    assert!(failures(" without keep_limit", script)[0].starts_with("line 15: expected “within the limit” to hold"));
    let ranges = format!("{script}expect mean(wait) between 19 ms and 21 ms\nexpect total(jobs) between 2 and 3");
    assert_eq!(failures("", &ranges), ["line 19: expected total(jobs) to be between 2 and 3, but it is 1"]);
    let skipped = failures("", &format!("{script}5 ms resume Server"));
    assert_eq!(skipped, ["line 18: this script entry never happens because Server is not paused"]);
}

#[test]
fn a_scenario_ends_at_its_time_and_leaves_out_what_comes_later() {
    let opening = |length: &str| {
        let scenario = read("", &format!("1 ms put at Client 1\n{length}")).unwrap();
        let Opening { events, goes_on, .. } = scenario.opening(algorithm_of(&scenario.plan));
        (events, goes_on)
    };
    assert_eq!(["seed 1", "run 11 ms", "run 2 events"].map(opening), [(4, false), (3, true), (2, true)]);
}

#[test]
fn a_scenario_has_a_few_short_landmarks_at_distinct_events_of_its_run() {
    let at = |events: &[u32]| {
        events.iter().map(|event| format!("landmark \"stops at 5\" at {event}")).collect::<Vec<_>>().join("; ")
    };
    let landmarks = read("", &at(&[4, 1, 3, 2])).unwrap().landmarks;
    assert!(landmarks.iter().map(|it| (it.event, it.text.as_str())).eq((1..=4).map(|event| (event, "stops at 5"))));
    let error = |body: &str| read("", body).unwrap_err().concat();
    assert!(error(&at(&[1, 2, 3, 4, 5])).contains("at most 4 landmarks"));
    assert!(error(&at(&[2, 2])).contains("already have a landmark"));
    assert!(error("landmark \"stops\"").contains("a line such as: landmark"));
    let of_length = |count: usize| format!("landmark \"{}\" at 1", "’".repeat(count));
    assert!(read("", &of_length(32)).is_ok());
    assert!(error(&of_length(33)).contains("between 1 and 32"));
    for (event, count) in [(0, 1), (3, 0), (4, 1)] {
        assert_eq!(failures("", &format!("1 ms put x=1 at Client 1; {}", at(&[event]))).len(), count);
    }
}

#[test]
fn an_annotation_belongs_to_one_event_of_the_run() {
    let scenario = read("", "annotate \"It arrives at last; at 5 ms.\" at 2").unwrap();
    assert_eq!([1, 2].map(|event| scenario.annotation_at(event)), [None, Some("It arrives at last; at 5 ms.")]);
    let error = |body| read("", body).unwrap_err().concat();
    assert!(error("annotate \"Why\"").contains("a line such as: annotate"));
    assert!(error("annotate \"Why\" at 2; annotate \"How\" at 2").contains("already have an annotation"));
    for (event, count) in [(0, 1), (3, 0), (4, 1)] {
        let failures = failures("", &format!("1 ms put x=1 at Client 1; annotate \"Why\" at {event}"));
        assert_eq!(failures.len(), count);
        assert!(failures.iter().all(|it| it.contains("the annotation to be at an event from 1 to 3")));
    }
}

#[test]
fn a_question_with_very_many_answers_is_refused_without_expanding_them() {
    let body = format!("question \"Which?\"\n{}", "answer \"This\" otherwise\n".repeat(60));
    assert_eq!(read("", &body).unwrap_err(), ["line 16: this question needs two to six “answer” lines"]);
}

#[test]
fn an_ending_can_recall_a_landmark() {
    let story = |ending: &str| format!("1 ms put x=7 at Client 1\nlandmark \"serves\" at 2\nending {ending}");
    let recalled = |ending: &str| read("", &story(ending)).map(|it| (it.recalled_event(), it.ending));
    assert_eq!(recalled("\"It recalls 1.\""), Ok((None, "It recalls 1.".to_owned())));
    assert_eq!(recalled("\"Done.\" at 3 recalls 2"), Ok((Some(2), "Done.".to_owned())));
    assert!(recalled("\"Done.\" recalls two").is_err());
    assert_eq!(failures("", &story("\"Done.\" recalls 2")), [""; 0]);
    let [failure] = &failures("", &story("\"Done.\" recalls 1"))[..] else { panic!("one failure") };
    assert!(failure.contains("line 18") && failure.contains("event 1 has no landmark"), "{failure}");
}
