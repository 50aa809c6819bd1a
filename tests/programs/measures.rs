//! Measures from a program to the command's output: summaries, sweeps over a setting, and charts.

use serde_json::{Value, json};

use crate::support::shell::{answer, file, json, refused};

/// A request arrives every `gap`, and takes 20 ms to serve. Each message takes 10 ms.
const QUEUE: &str = "language 2
algorithm \"Queue\": \"One server answers requests in order.\"
parameters: gap = 100 ms in 10 ms..1 s, requests = 20 in 1..100000
role Server:
    gauge queue = len(inbox)
    on QUERY(sent) from client:
        busy for 20 ms
        send RESULT(sent) to client
role Client * 1 in 1..249:
    state: count = 0
    on start: timer next in gap
    on timer next:
        count += 1
        send QUERY(now) to Server
        if count < requests:
            timer next in gap
    on RESULT(sent):
        counter served += 1
        latency response = now - sent
";

fn measures(name: &str, options: &[&str]) -> Value {
    let path = file(name, QUEUE);
    let lines = json(&[&["run", &path, "--summary", "--json"], options].concat(), 0);
    assert_eq!(lines.len(), 1, "only the summary is printed");
    lines[0]["summary"]["measures"].clone()
}

#[test]
fn a_run_summarizes_its_measures_within_a_window() {
    let whole = measures("window.orr", &[]);
    let response =
        json!({"kind": "latency", "count": 20, "mean_us": 40000, "p50_us": 40000, "p99_us": 40000, "max_us": 40000});
    assert_eq!(whole["response"], response);
    let served =
        json!({"kind": "counter", "total": 10, "per_second": 10, "first_at_us": 540000, "last_at_us": 1440000});
    assert_eq!(measures("window.orr", &["--from", "500ms", "--until", "1500ms"])["served"], served);
    let text = answer(&["run", &file("window.orr", QUEUE), "--summary"]);
    assert!(text.starts_with("events "), "{text}");
    assert!(text.contains("latency      response: count 20, mean 40 ms, p50 40 ms, p99 40 ms, max 40 ms\n"), "{text}");
}

#[test]
fn messages_that_wait_for_a_paused_process_are_in_its_queue() {
    let pause = ["--script", "550ms pause A", "--script", "1050ms resume A"];
    let last = |until| measures("paused.orr", &[&pause[..], &["--until", until]].concat())["queue"]["last"].clone();
    // Requests arrive at 610 ms, 710 ms, and so on. After the pause, the server starts on one of the five at once.
    assert_eq!(["609ms", "611ms", "1049ms", "1051ms", "1500ms"].map(last), [0, 1, 5, 4, 0].map(Value::from));
}

#[test]
fn a_crash_empties_a_gauge() {
    let last = |until| {
        let options = ["--set", "gap=10", "--script", "155ms crash A", "--until", until];
        measures("crashed.orr", &options)["queue"]["last"].as_i64()
    };
    assert!(last("154ms") > Some(0));
    assert_eq!(last("156ms"), Some(0));
}

#[test]
fn each_of_250_processes_has_its_own_share() {
    let served = &measures("shares.orr", &["--processes", "250", "--set", "requests=2"])["served"];
    assert_eq!((&served["total"], &served["processes"]["Client 249"]["total"]), (&json!(498), &json!(2)));
}

#[test]
fn a_sweep_has_a_point_for_each_value_and_agrees_with_single_runs() {
    let path = file("swept.orr", QUEUE);
    let lines = json(&["sweep", &path, "--set", "gap=10..30:10", "--seeds", "2", "--from", "100ms", "--json"], 0);
    assert_eq!((lines.len(), &lines[9]["summary"]["runs"]), (10, &json!(6)));
    for (point, gap) in lines.chunks(3).zip([10, 20, 30]) {
        let single = measures("swept.orr", &["--set", &format!("gap={gap}"), "--seed", "2", "--from", "100ms"]);
        assert_eq!((&point[1]["set"], &point[1]["measures"]), (&json!({"gap": gap}), &single));
        assert_eq!(point[2]["point"]["measures"]["response"]["max_us"]["mean"], single["response"]["max_us"]);
    }
    // Four requests arrive together, so they take 40, 60, 80, and 100 ms.
    let table = answer(&["sweep", &path, "--set", "processes=2,5"]);
    let rows: Vec<String> = table.lines().map(|row| row.split_whitespace().collect::<Vec<_>>().join(" ")).collect();
    assert!(rows.contains(&"5 80 70 ms 60 ms 100 ms 100 ms".to_owned()), "{table}");
    let plain = json(&["sweep", &path, "--seeds", "3", "--json"], 0);
    assert_eq!(
        plain[3]["summary"]["measures"]["served"]["total"],
        json!({"mean": 20, "min": 20, "median": 20, "max": 20, "runs": 3})
    );
}

#[test]
fn render_draws_the_charts_and_the_sweep() {
    let path = file("drawn.orr", QUEUE);
    let charts =
        answer(&["render", &path, "--view", "charts", "--script", "550ms pause A", "--script", "1050ms resume A"]);
    for text in [">Served per second<", ">Queue length<", ">Response time<", ">Server: 500 ms pause<"] {
        assert!(charts.contains(text), "{text} is missing");
    }
    let sweep = answer(&["render", &path, "--set", "processes=2,5", "--measure", "response.max"]);
    assert!(sweep.contains("max: 40 ms at 2, 100 ms at 5."), "{sweep}");
}

#[test]
fn render_follows_the_section_for_the_charts() {
    let section = "charts:\n    unit Client \"clients\"\n    theory \"in turn\" response.max = 20 ms * (Client + 1)\n";
    let path = file("theory.orr", &format!("{QUEUE}{section}"));
    let sweep = answer(&["render", &path, "--set", "processes=2,5", "--measure", "response.max"]);
    assert!(sweep.contains("max: 40 ms at 1 (theory: 40 ms), 100 ms at 4 (theory: 100 ms)."), "{sweep}");
    assert!(sweep.contains(">theory: in turn<") && sweep.contains(">Clients<"));
}

#[test]
fn the_diagram_of_the_retry_storm_labels_a_late_reply() {
    let diagram = |at| answer(&["render", "retry-storm", "--scenario", "short-outage", "--view", "watch", "--at", at]);
    let (early, late) = (diagram("6"), diagram("45"));
    assert!(early.contains(">in time<") && !early.contains(">too late<"));
    // The landmarks keep the start in view, with the one reply that arrived before the outage.
    assert_eq!((late.matches(">too late<").count(), late.matches(">in time<").count()), (2, 1));
}

#[test]
fn options_that_make_no_sense_are_refused() {
    let path = file("refused.orr", QUEUE);
    refused(
        &["run", &path, "--set", "gap=10..90"],
        "--set: “orrery run” takes only one value; use “orrery sweep” to try several",
    );
    refused(
        &["run", &path, "--set", "outage-length=-5"],
        "--set: invalid value “outage-length=-5”; expected a duration of 0 ms or more",
    );
    refused(&["sweep", &path, "--set", "gap=500,2000"], "parameters: gap must be between 10 and 1000, not 2000");
    refused(
        &["sweep", &path, "--set", "gap=90..10"],
        "--set: “gap=90..10”: the range from 90 to 10 is empty; put the smaller number first",
    );
    refused(
        &["run", &path, "--from", "2s", "--until", "1s"],
        "--from: 2000 ms must come before --until, which is 1000 ms",
    );
    refused(
        &["render", &path, "--measure", "speed"],
        "--measure: unknown measure “speed”; expected one of: queue, served, response",
    );
    refused(
        &["render", "raft", "--view", "charts"],
        "charts need measures to plot, but this algorithm has none; a program declares them with “gauge”, \
         “counter”, and “latency”",
    );
}
