//! Grading either reads an assignment's interface and stages as the teacher meant them, or says how it reads them.

use super::assert_says;
use super::loose_ends::graded;

const GO: &str = "request go when times(go) == 0\n";
const IDLE: &str = "on request go: pass\n";
const SEARCH: &str = "search 3000 states";
const REPORTS: &str =
    "indication begin\nindication read(key, value)\nindication write(key, value)\nindication commit\n";

/// An assignment with one stage, which fails once the observer sets `bad`.
fn assignment(declarations: &str, stage: &str) -> String {
    format!(
        "language 2\nassignment t \"T\"\nobserver: bad = False\nalways \"ok\" \"ok\": not bad\n{declarations}\n\
         stage s \"S\":\n    {stage}\n"
    )
}

fn store(rows: &str, declarations: &str) -> String {
    assignment(&format!("clients see serializable transactions = {rows}\n{GO}{REPORTS}{declarations}"), SEARCH)
}

fn transaction(report: &str) -> String {
    format!("on request go:\n    indicate begin\n    indicate {report}\n    indicate commit\n")
}

#[test]
fn the_order_of_a_students_records_doesnt_matter_to_a_store() {
    let submission = |report| format!("record Other(k)\nrecord Row(n)\n{}", transaction(report));
    let said = graded(&store("{Row(1): 100}", "record Row(n)"), &submission("read(Row(1), None)"), &[], 1);
    assert_says(&said, "“serializable” is violated");
    graded(&store("{\"x\": Row(0)}", "record Row(n)"), &submission("read(\"x\", Row(0))"), &[], 0);
}

#[test]
fn a_store_names_unreported_operations_and_incomparable_rows() {
    let said = graded(&store("{1: 0}", ""), &transaction("read(1, 0)"), &["--explored"], 0);
    assert_says(&said, "operations that a client doesn't report");
    assert!(!said.contains("out of range"), "{said}");

    let scanned = store("{(1, \"m\"): 5}", "indication scan(low, high, rows)");
    let said = graded(&scanned, &transaction("scan((1, \"a\"), (2, \"z\"), {})"), &["--explored"], 0);
    assert_says(&said, "they count as out of range");
}

#[test]
fn the_fields_of_a_record_are_matched_by_name() {
    let hook = "record Id(a, b)\nindication use(i)\nafter indication use(i): bad = i == Id(a=1, b=2)";
    let teacher = assignment(&format!("{GO}{hook}"), SEARCH);
    for (fields, values, status) in [("b, a", "2, 1", 1), ("b, a", "1, 2", 0), ("a, b, c", "1, 2, 3", 0)] {
        graded(&teacher, &format!("record Id({fields})\non request go: indicate use(Id({values}))\n"), &[], status);
    }
}

#[test]
fn indications_that_dont_fit_the_store_get_a_warning() {
    let sound = store("{1: 0}", "");
    let said = graded(&sound, IDLE, &[], 0);
    for (right, wrong, warning) in [
        ("write(key, value)", "write(value, key)", "values are matched by position"),
        ("write(key, value)", "write(v, k)", "values are matched by position"),
        ("read(key, value)", "read(value)", "no submission can use this indication"),
        ("indication begin\n", "", "add “indication begin”"),
    ] {
        assert!(!said.contains(warning), "{said}");
        assert_says(&graded(&sound.replace(right, wrong), IDLE, &[], 0), warning);
    }
}

#[test]
fn a_condition_is_said_to_count_crashed_processes() {
    for (condition, is_named) in [("len(processes) == 3", true), ("size() == 3", true), ("me == A", false)] {
        let lines = format!("assumes crash-stop\ndef size(): return len(processes)\nrequest go when {condition}");
        let said = graded(&assignment(&lines, SEARCH), IDLE, &["--explored"], 0);
        assert_eq!(said.contains("include crashed processes"), is_named, "{said}");
    }
}

#[test]
fn a_search_tries_the_teachers_numbers() {
    for rest in [
        "\nafter request go(x): bad = x == 7777",
        " when x == 7777 or x == 0\nafter request go(x): bad = x > 0",
        "\nobserver: last = 0\nafter request go(x): last = x\nalways \"other\" \"other\": last != 7777",
    ] {
        let teacher = assignment(&format!("request go(x in 0..100000){rest}"), SEARCH);
        assert_says(&graded(&teacher, "on request go(x): pass\n", &[], 1), "is violated");
    }
}

#[test]
fn the_summary_of_a_search_names_missing_results() {
    let stages = [SEARCH, "1 ms read at A; search 3000 states"];
    for (clients, result, phrase) in [
        ("register = 0", "answer 0", "didn't check the results of “read”"),
        ("causal kv\nindication read(k, v)", "indicate read(1, None)", "didn't check the results of reads"),
    ] {
        // A request can't have the name of an indication.
        let request = if clients.contains("indication") { "look" } else { "read" };
        for stage in stages {
            let lines = format!("clients see {clients}\nrequest {request} when times({request}) == 0");
            let teacher = assignment(&lines, &stage.replace("read", request));
            assert_says(&graded(&teacher, &format!("on request {request}: pass\n"), &[], 0), phrase);
            let said = graded(&teacher, &format!("on request {request}: {result}\n"), &[], 0);
            assert!(!said.contains("didn't check"), "{said}");
        }
    }
}

#[test]
fn the_summary_of_a_search_names_a_request_that_was_never_made() {
    let lines = format!("{GO}indication enter\nrequest leave when times(enter) > 0");
    let teacher = assignment(&lines, "1 ms go at A; 1 s leave at A; search 1000 states");
    let said = graded(&teacher, &format!("{IDLE}on request leave: pass\n"), &[], 0);
    assert_says(&said, "didn't check “1 s leave at A”");
}

#[test]
fn a_stage_with_only_a_setting_says_that_it_makes_no_request() {
    let said = graded(&assignment(GO, "seed 3"), IDLE, &[], 0);
    assert_says(&said, "this stage never makes a request");
    assert_says(&said, "didn't check any request");
}

#[test]
fn a_stage_describes_the_runs_that_it_searches() {
    for (stage, phrase) in [
        ("1 ms go at A; 2 ms go at B", "up to 2 requests, each chosen from this list"),
        ("unordered", "messages can overtake each other"),
        ("seed 3", "keep messages in order"),
    ] {
        let teacher = assignment(&format!("{GO}assumes fifo links"), &format!("{stage}; {SEARCH}"));
        assert_says(&graded(&teacher, IDLE, &["--explored"], 0), phrase);
    }
}

#[test]
fn indications_at_the_start_are_observed() {
    let teacher = assignment("indication x\nafter indication x: bad = True", SEARCH);
    let said = graded(&teacher, "on start:\n    if me == B: indicate x\n", &[], 1);
    assert_says(&said, "A indicates nothing.");
    assert_says(&said, "B indicates x.");
}

#[test]
fn a_word_with_the_name_of_a_role_is_reported_at_the_students_line() {
    let said = graded(&assignment(&format!("{GO}role P * 2"), SEARCH), &format!("state: k: P | q\n{IDLE}"), &[], 2);
    assert_says(&said, "line 1, column 8: “P” is already a role");
}
