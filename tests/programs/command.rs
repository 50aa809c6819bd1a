//! Programs on the command line.

use std::fs;

use super::example;
use crate::support::shell::{answer, file, json, orrery};

#[test]
fn every_command_takes_a_program() {
    let path = file("exclusion.orr", example("mutual-exclusion"));
    let run = answer(&["run", &path]);
    assert!(run.contains("A receives REPLY from C.") && run.contains("property     mutual exclusion: holds"), "{run}");
    assert!(run.contains("[33, 34, 36, 37, 38, 39]"), "the lines of the step stand behind it");
    let sweep = answer(&["sweep", &path, "--seeds", "1..3", "--network", "rack"]);
    assert!(sweep.starts_with("Ricart–Agrawala: A and B want to enter, 3 runs\n"), "{sweep}");
    let picture = answer(&["render", &path, "--at", "4"]);
    assert!(picture.contains("<title>Ricart–Agrawala: A and B want to enter, step 4</title>"));
    let link = answer(&["link", &path]);
    assert!(link.starts_with("#s="));
    // A link says the same as the program.
    assert_eq!(answer(&["run", link.trim()]), run);
    let whole = json(&["check", &path, "--max-states", "30000", "--json"], 0);
    // The search for loops with three requests doesn't finish, which only concerns the liveness property.
    let verdicts = [0, 1, 2].map(|index| whole[0]["properties"][index]["verdict"].clone());
    assert_eq!(verdicts, ["holds", "holds", "bounded"], "{}", whole[0]);
    let safety = json(&["check", &path, "--property", "mutual exclusion", "--max-states", "30000", "--json"], 0);
    assert_eq!(safety[0]["verdict"], "holds", "{}", safety[0]);
    let hasty = file("hasty.orr", &example("mutual-exclusion").replace("phase == held or ", ""));
    let found = json(&["check", &hasty, "--property", "mutual exclusion", "--json"], 1);
    assert_eq!(found[0]["verdict"], "violated");
}

#[test]
fn mistakes_are_printed_with_their_lines() {
    let text =
        "state:\n    phase: idle | held\n\non start:\n    if phase == hold:\n        phase = held\n    print(phase)\n";
    let path = file("mistakes.orr", text);
    let output = orrery(&["run", &path]);
    let said = String::from_utf8_lossy(&output.stderr).replace(&path, "mistakes.orr");
    assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0));
    let expected = "\
orrery: mistakes.orr: line 5, column 17: “hold” isn't defined; did you mean “held”?
        if phase == hold:
                    ^^^^
orrery: mistakes.orr: line 7, column 5: ";
    assert!(said.starts_with(expected), "{said}");
    assert!(fs::remove_file(&path).is_ok());
}

#[test]
fn resizing_a_role_moves_a_default_request_but_not_a_saved_one() {
    let text = "language 2\nrole W * 2:\n    on P: pass\nrole Client:\n    on request go: send P to W\n";
    let program = file("saved-request.orr", text);
    let link = answer(&["link", &program]);
    let saved = file("saved-request.json", &answer(&["link", link.trim()]));
    assert!(answer(&["run", &program, "--processes", "4"]).contains("Go at Client"));
    for subject in [link.trim(), saved.as_str()] {
        let output = orrery(&["run", subject, "--processes", "4"]);
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(said.contains("go at W 3 at 1 ms: rejected"), "{said}");
    }
}
