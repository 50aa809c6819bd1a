//! Links and scenarios of earlier releases: each gives the same run as on the day when it was made.

use crate::support::golden;
use crate::support::shell::{answer, file, json, orrery};

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use orrery::catalog;
use orrery::document::{self, Document, OpenedDocument, Warning, open};
use orrery::lesson::Lecture;
use orrery::sim::{CURRENT_RULES, Plan};
use serde_json::Value;

/// Links by the version that wrote them. Columns: algorithm, scenario, events, digest, link. The `branches` files hold
/// runs with forks, and the `scenarios` files hold every scenario that the version shipped. Versions 4 and 5 only have
/// the scenarios that are new or run differently, and at most their first 400 events.
const LINKS: [(u8, &str); 9] = [
    (5, "version-5-branches.tsv"),
    (5, "version-5-scenarios.tsv"),
    (4, "version-4-branches.tsv"),
    (4, "version-4-scenarios.tsv"),
    (3, "version-3-branches.tsv"),
    (3, "version-3-scenarios.tsv"),
    (2, "version-2-branches.tsv"),
    (1, "version-1-branches.tsv"),
    (1, "version-1-scenarios.tsv"),
];

fn data(name: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/released").join(name);
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display())).replace("\r\n", "\n")
}

/// Calls `each` with the version, algorithm, number of events, digest and link.
fn every_link(mut each: impl FnMut(u8, &str, u32, &str, &str)) {
    for (version, name) in LINKS {
        for line in data(name).lines().skip(1) {
            let columns: Vec<&str> = line.split('\t').collect();
            let [algorithm, _, events, digest, link] = columns[..] else { panic!("{name}: {line}") };
            each(version, algorithm, events.parse().expect("a number"), digest, link);
        }
    }
}

/// The digest of the branch that a document opens at, after `events` events.
fn digest(document: &Document, events: u32) -> String {
    let grown = document.replay().expect("it can be run");
    assert_eq!(grown.warnings, [], "{}", document.title);
    let mut recording = grown.branches.get(document.view.branch as usize).recording.clone();
    recording.record_to(events);
    // A link may open at a later event than the one whose digest is known.
    format!("{:016x}", recording.world_at(recording.last().min(events - 1)).digest())
}

#[test]
fn every_released_link_gives_the_run_that_was_shared() {
    let mut changed = Vec::new();
    every_link(|version, algorithm, events, expected, link| {
        let OpenedDocument { document, warnings } =
            open(link).unwrap_or_else(|error| panic!("{algorithm}, version {version}: {error}"));
        let other = warnings.iter().find(|warning| !matches!(warning, Warning::EarlierRules { .. }));
        assert_eq!(other, None, "{algorithm} {link}: UPDATE_GOLDEN=1 keeps the plan that the scenario had");
        let found = digest(&document, events);
        if found != expected {
            changed.push(format!("{algorithm}, version {version}: {found} instead of {expected}, {link}"));
        }
    });
    assert!(changed.is_empty(), "these runs have changed:\n{}", changed.join("\n"));
}

/// What was read from a document of an earlier version and is written again keeps its rules.
#[test]
fn an_earlier_run_stays_as_it_is_when_it_is_saved_again() {
    every_link(|version, algorithm, _, _, link| {
        let document = open(link).expect("a link").document;
        let entry = catalog::find(algorithm).expect("in the catalogue");
        let corrected = !entry.algorithm(&document.plan).corrections(version).is_empty();
        assert_eq!(document.plan.rules, if corrected { version } else { CURRENT_RULES }, "{algorithm}");
        let link = document.to_link().expect("a link");
        assert_eq!(open(&link).expect("a link").document, document, "{algorithm} {link}");
        let file = document.to_json().expect("a file");
        assert_eq!(open(&file).expect("a file").document, document, "{algorithm} {link}");
    });
}

/// Where a shipped scenario has another plan now, `src/document/former.jsonl` has the one that links refer to.
#[test]
fn plans_that_links_refer_to_are_kept() {
    let plans = [1, 2, 3, 4, 5].map(|version| data(&format!("version-{version}-plans.tsv"))).concat();
    let mut former = BTreeMap::new();
    for line in plans.lines() {
        let columns: Vec<&str> = line.splitn(4, '\t').collect();
        let [algorithm, id, fingerprint, plan] = columns[..] else { panic!("{line}") };
        let was: Plan = serde_json::from_str(plan).expect("a plan");
        let entry = catalog::find(algorithm).expect("in the catalogue");
        let shipped = entry.scenario(id);
        let shipped = shipped.unwrap_or_else(|| panic!("{algorithm} {id}: links refer to it, so it must stay"));
        let print = fingerprint.parse().expect("a number");
        if shipped.plan != was || !document::refers_to(print, entry.card, &shipped.plan) {
            former.insert((algorithm, id, fingerprint), format!("[\"{algorithm}\",\"{id}\",{fingerprint},{plan}]\n"));
        }
    }
    let found: String = former.into_values().collect();
    let path: PathBuf = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/document/former.jsonl");
    golden::file(&path, &found);
}

/// Recorded runs that version 2 saved: they have no rules, and open as they were.
#[test]
fn saved_records_give_the_run_that_was_saved() {
    for (name, events, expected) in [("clock-exercise", 11, "c27548b833984e00"), ("shiviz-log", 40, "20e1de3f1b7cda5c")]
    {
        let document = open(&data(&format!("{name}.orrery.json"))).expect("a file").document;
        assert_eq!(digest(&document, events), expected, "{name}");
    }
}

#[test]
fn an_exported_lecture_opens_whole() {
    let text = data("version-4-lecture.json");
    let written = Lecture::read(&text).expect("a lecture").to_json();
    let value = |text: &str| serde_json::from_str::<Value>(text).expect("JSON");
    assert_eq!(value(&written), value(&text));
}

/// The digest that `orrery run` prints for a link. A run may violate a property, so the exit status doesn't matter.
fn printed_digest(link: &str, events: &str) -> String {
    let output = orrery(&["run", link, "--events", events, "--summary", "--json"]);
    let printed: Value = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{link}: {}", String::from_utf8_lossy(&output.stderr)));
    printed["summary"]["digest"].as_str().expect("a digest").to_owned()
}

/// A link to a playground leaves out whatever its algorithm's `PlaygroundSpec` says, so that can't change.
#[test]
fn every_released_playground_runs_as_it_did() {
    let mut changed = Vec::new();
    for line in data("version-5-playgrounds.tsv").lines().skip(1) {
        let columns: Vec<&str> = line.split('\t').collect();
        let [algorithm, events, expected, link] = columns[..] else { panic!("{line}") };
        let found = printed_digest(link, events);
        if found != expected {
            changed.push(format!("{algorithm}: {found} instead of {expected}, {link}"));
        }
    }
    assert!(changed.is_empty(), "these playgrounds have changed:\n{}", changed.join("\n"));
}

#[test]
fn a_playground_with_moves_runs_on_as_it_did() {
    let link = data("version-5-playground-link.txt");
    assert_eq!(printed_digest(link.trim(), "123"), "fe4dbb5b65a5a9e8");
    assert_eq!(printed_digest(link.trim(), "500"), "53be595b7f5089d8");
}

#[test]
fn a_teachers_assignment_keeps_its_stages_and_its_version_code() {
    let link = data("version-5-assignment-link.txt");
    let solution = include_str!("../data/submissions/reliable-broadcast/reference.orr");
    let [first, second] = ["released-first.orr", "released-second.orr"].map(|name| file(name, solution));
    let grade = &json(&["grade", link.trim(), &first, "--json"], 0)[0];
    let verdicts: Vec<&Value> = grade["stages"].as_array().expect("stages").iter().map(|it| &it["verdict"]).collect();
    assert_eq!(verdicts, ["passed"; 4]);
    let table = String::from_utf8(orrery(&["grade", link.trim(), &first, &second]).stdout).expect("text");
    assert_eq!(table.matches(r#""Week 6: Spread the news (homework 949f0e34)","4","4""#).count(), 2, "{table}");
}

/// The wording and the number of states may change, but the marks must not.
#[test]
fn a_submitted_program_keeps_its_marks() {
    let marks = |grade: &Value| {
        let stages = grade["beats"].as_array().expect("stages").iter().map(|stage| &stage["mark"]);
        [&grade["name"], &grade["lesson"], &grade["right"]].into_iter().chain(stages).cloned().collect::<Vec<_>>()
    };
    let links = file("released-submission.txt", &data("version-5-submission-link.txt"));
    let found = &json(&["mark", &links, "--json"], 0)[0];
    assert_eq!(marks(found), marks(&serde_json::from_str(&data("version-5-submission-grade.json")).expect("JSON")));
    assert!(found["beats"][2]["answer"].as_str().expect("a text").contains("“agreement”"), "{found}");
}

/// A teacher may print the key long after the sheets.
#[test]
fn a_seed_and_a_student_id_keep_choosing_the_same_problems() {
    let assert_in_order = |sheet: &str, links: &[&str]| {
        let place = |link: &&str| sheet.find(&format!("({link})")).unwrap_or_else(|| panic!("{link} isn't chosen"));
        assert!(links.iter().map(place).is_sorted());
    };
    let problems = data("version-5-problems.tsv");
    let column =
        |index: usize| problems.lines().skip(1).map(move |line| line.split('\t').nth(index).expect("a column"));
    let words: Vec<&str> = ["practice", "--seed", "4711"].into_iter().chain(column(0)).collect();
    assert_in_order(&answer(&words), &column(1).collect::<Vec<_>>());

    let students = file("released-students.txt", "ann7\n");
    let output = orrery(&["practice", "vector", "offset", "--seed", "4711", "--students", &students]);
    let sheet = String::from_utf8(output.stdout).expect("text");
    assert_in_order(&sheet, &["#practice=vector/1/6171941", "#practice=offset/1/15225785"]);
}

/// A later release may add sections to version 4. Opening such a document without them would show a different run.
#[test]
fn a_section_from_a_later_release_is_refused_by_name() {
    let plan = r#""algorithm": "paxos", "plan": {"processes": 3, "seed": 1, "network": "textbook"}"#;
    assert!(open(&format!(r#"{{"orrery": 4, {plan}}}"#)).is_ok());
    let error = open(&format!(r#"{{"orrery": 4, {plan}, "sections": {{"comparison": [1]}}}}"#)).unwrap_err();
    assert!(error.to_string().contains("its “comparison” section requires a newer version of Orrery"), "{error}");
}
