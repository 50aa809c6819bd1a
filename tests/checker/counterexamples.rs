//! A counterexample is ready for an incident report, both as text and as a picture.

use super::plain::{printed, program};
use crate::support::shell::{answer, file};

/// The printed counterexample of a program, and the file in which it is saved.
fn checked(subject: &str) -> (String, String) {
    // Two tests may check the same program at once.
    let owner = (subject, std::thread::current().name().map(str::to_owned));
    let saved = file(&format!("incident-{:x}.orrery.json", orrery::model::digest_of(&owner)), "");
    (printed(&["check", subject, "--max-states", "100000", "--save", &saved]), saved)
}

/// The two pictures of a saved run, as SVG.
fn pictures(saved: &str) -> [String; 2] {
    [answer(&["render", saved]), answer(&["render", saved, "--view", "watch"])]
}

/// Where the text with exactly these words is, from left to right.
#[track_caller]
fn positions(svg: &str, words: &str) -> Vec<f32> {
    let elements = svg.split("<text").filter(|element| element.contains(&format!(">{words}</text>")));
    let x = |element: &str| element.split(" x=\"").nth(1)?.split('"').next()?.parse().ok();
    let mut positions: Vec<f32> = elements.filter_map(x).collect();
    positions.sort_by(f32::total_cmp);
    assert!(!positions.is_empty(), "no “{words}” in {svg}");
    positions
}

#[test]
fn the_picture_has_the_violation_as_its_title_with_values_and_returns_but_no_fork_marks() {
    let (text, saved) = checked(&program("joined-stale-load"));
    assert!(text.contains("Client 2's write returns.\n         9   Read at Client 1"), "{text}");
    for svg in pictures(&saved) {
        for wanted in ["“Linearizable” is violated: Client 1", "PUT(x=1)", "LOAD(gen=0)", "returns 0"] {
            assert!(svg.contains(wanted), "no “{wanted}” in {svg}");
        }
        for unwanted in ["want to read", "changed here", "caused by you"] {
            assert!(!svg.contains(unwanted), "“{unwanted}” in {svg}");
        }
        let second_read = positions(&svg, "read").pop().expect("a read");
        assert!(positions(&svg, "returns")[0] + 20.0 < second_read, "the write returns before the read begins");
    }
}

#[test]
fn a_liveness_violation_marks_the_step_at_which_the_property_turned_false() {
    let (text, saved) = checked(&program("old-death-rumor"));
    let lines: Vec<&str> = text.lines().collect();
    let turn = lines.iter().position(|line| line.ends_with("turns false here and stays false.")).expect(&text);
    assert!(lines[turn - 1].contains("7   Recover Member 1"), "{text}");
    assert!(text.contains("it fails when p is Member 3 and q is Member 1. Member 3: view = "), "{text}");
    assert!(text.contains("not shown    16 deliveries that change nothing") && !text.contains("  30   "), "{text}");
    assert!(text.contains("17   Member 3 receives DEAD"), "{text}");
    for svg in pictures(&saved) {
        assert!(svg.contains("turns false at step 7 and stays false") && svg.contains("property turns false"), "{svg}");
        assert!(svg.contains("have no effect") || svg.contains("changes nothing"), "{svg}");
    }
}

#[test]
fn a_property_that_was_never_true_or_that_flaps_is_described_as_such() {
    let never = "state: done = False\non start: send GO to others\non GO: pass\neventually \"it ends\": A.done\n";
    for (subject, course) in
        [(file("never.orr", never), "never becomes true"), (program("flapping"), "keeps turning false")]
    {
        for svg in pictures(&checked(&subject).1) {
            assert!(svg.contains(course) && !svg.contains("stays false"), "{svg}");
        }
    }
}

#[test]
fn the_picture_shows_where_time_passes() {
    for svg in pictures(&checked(&program("get-then-delete")).1) {
        assert!(svg.contains(">60.00 s later<"), "{svg}");
    }
}

#[test]
fn a_violation_names_the_cases_in_which_its_property_fails() {
    let sentences = [
        ("all(p.x == 0 for p in Node)", "it fails when p is Node 2 or Node 3. Node 2: x = 2; Node 3: x = 2."),
        (
            "not any(p.x > Node[1].x for p in Node if p != Node[3])",
            "it fails when p is Node 2. Node 1: x = 0; Node 2: x = 2.",
        ),
        ("Node[1].x == 0 and all(n < 2 for n in [Node[2].x])", "it fails when n is 2."),
        ("Node[2].x == 0", "Node 1: x = 0; Node 2: x = 2; Node 3: x = 2."),
    ];
    for (index, (condition, sentence)) in sentences.into_iter().enumerate() {
        let text = format!(
            "language 2\nrole Node * 3:\n    state: x = 0\n    on start when number(me) > 1: x = 2\nalways \"low\": {condition}\n"
        );
        let output = printed(&["run", &file(&format!("cases-{index}.orr"), &text)]);
        let verdict = format!("low: VIOLATED at event 0: {}\n", sentence.trim_end_matches('.'));
        assert!(output.contains(&verdict), "{output}");
    }
}

#[test]
fn the_user_is_not_blamed_for_a_crash_in_a_counterexample() {
    let (text, saved) = checked(&program("forgotten-task"));
    assert!(text.contains("3   Crash Scheduler."), "{text}");
    for options in [&["--view", "watch", "--at", "3"][..], &["--moments", "2,3"]] {
        let svg = answer(&[&["render", &saved], options].concat());
        assert!(svg.contains(" crashes.") && !svg.contains("You crash"), "{svg}");
    }
}

#[test]
fn only_a_diagram_explains_its_bars_and_dotted_messages() {
    let saved = checked(&program("joined-stale-load")).1;
    for (view, is_explained) in [("space-time", true), ("arena", false)] {
        let svg = answer(&["render", &saved, "--view", view]);
        assert_eq!([svg.contains("bar is"), svg.contains("dotted")], [is_explained; 2], "{svg}");
    }
}
