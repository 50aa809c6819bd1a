//! What the command says about slips that a program can run with: a misspelled variable, and a reply to oneself.

use serde_json::{Value, json};

use crate::support::shell::{file, orrery};

const UNSENT: &str = "Line 34 didn't send PROMISE, because its only receiver was A itself, and “send” skips the sender. \
                      To deliver it, add “if q == me: send PROMISE(b, acc_b, acc_v) to myself” after that statement.";
const MISSPELLED: &str = "“wating” is assigned here but never used; did you mean “waiting”?";

/// A process that waits for a reply from every process, and from itself too.
const ROLL_CALL: &str = "language 2
state: heard = {}
on start: send PING to others including me
on PING from q:
    send PONG to q
on PONG from q: heard.add(q)
eventually \"everyone answers\": len(A.heard) == 3
";

fn slip(name: &str) -> String {
    format!("{}/tests/data/slips/{name}.orr", env!("CARGO_MANIFEST_DIR"))
}

fn printed(words: &[&str]) -> String {
    String::from_utf8(orrery(words).stdout).unwrap()
}

fn last_object(words: &[&str]) -> Value {
    serde_json::from_str(printed(&[words, &["--json"]].concat()).lines().last().unwrap()).unwrap()
}

#[test]
fn a_failed_stage_names_the_message_that_was_not_sent() {
    let words = ["grade", "consensus", &slip("reply-to-self")];
    assert!(printed(&words).contains(&format!("\nunsent       {UNSENT}\n")));
    assert_eq!(last_object(&words)["unsent"], UNSENT);
}

#[test]
fn a_grade_comes_with_the_warnings_about_the_program() {
    let words = ["grade", "mutual-exclusion", &slip("misspelled-variable")];
    assert!(printed(&words).contains(&format!("\nwarning      line 13, column 5: {MISSPELLED}\n")));
    let report = last_object(&words);
    assert_eq!(report["warnings"], json!([{ "line": 13, "column": 5, "message": MISSPELLED }]));
    assert_eq!(report["unsent"], Value::Null);
}

#[test]
fn the_table_of_a_class_has_a_last_column_for_warnings() {
    let refused = file("slips-refused.orr", "on request lock:\n    enter()\non request unlock: pass\n");
    let words = ["grade", "mutual-exclusion", &refused, &slip("misspelled-variable")];
    let warning = format!("Line 13, column 5: {MISSPELLED}");
    let table = printed(&words);
    assert!(table.lines().next().unwrap().ends_with("\"warning\",\"program warnings\""), "{table}");
    assert!(table.contains(&format!(",\"{warning}\"\n")) && table.contains("write “indicate enter”"), "{table}");
    assert!(printed(&[&words[..], &["--json"]].concat()).contains(&format!("\"program_warnings\":[\"{warning}\"]")));
}

#[test]
fn a_stuck_run_or_check_gives_a_fix_that_works() {
    let stuck = file("slips-roll-call.orr", ROLL_CALL);
    let fix = "if q == me: send PONG to myself";
    for words in [&["run", &stuck][..], &["check", &stuck], &["check", &stuck, "--budget", "crashes=0"]] {
        let text = printed(words);
        assert!(text.contains("\nunsent       Line 5 didn't send PONG") && text.contains(fix), "{text}");
        let report = last_object(words);
        assert!(report.get("summary").unwrap_or(&report)["unsent"].as_str().unwrap().contains(fix));
    }

    let fixed = file("slips-fixed.orr", &ROLL_CALL.replace("PONG to q\n", &format!("PONG to q\n    {fix}\n")));
    assert!(printed(&["run", &fixed]).contains("everyone answers: reached"));
}

#[test]
fn a_run_that_meets_its_properties_is_not_bothered() {
    let enough = file("slips-enough.orr", &ROLL_CALL.replace("== 3", "== 2"));
    let text = printed(&["run", &enough]);
    assert!(text.contains("everyone answers: reached") && !text.contains("unsent"), "{text}");
}
