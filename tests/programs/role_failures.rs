//! Failures that a program assumes for one role, and those that Orrery infers.

use super::{assert_says, output_of, program, run};

/// The broker only hands out a number twice if it restarts.
const NUMBERS: &str = "\
language 2
role Broker:
    state: last = 0
    on request publish when last < 2:
        last += 1
        send APPEND(last) to Ledger
role Ledger:
    durable: entries = []
    on APPEND(seq): entries.append(seq)
always \"numbers are unique\": len(set(Ledger.entries)) == len(Ledger.entries)
";

fn assuming(text: &str, role: &str, failures: &str) -> String {
    text.replace(&format!("role {role}:\n"), &format!("role {role}:\n    assumes {failures}\n"))
}

#[test]
fn the_report_says_which_assumption_was_inferred() {
    let report = output_of("check", NUMBERS, &[], 1);
    assert_says(&report, "Broker crashes, which is possible because Orrery infers “crash-recovery” from line 8.");
    assert_says(&report, "add the assumption “no failures” in the role Broker.");
    assert!(!report.contains("replace the assumption"), "{report}");
    let report = output_of("check", &assuming(NUMBERS, "Broker", "crash-recovery"), &[], 1);
    assert_says(
        &report,
        "Broker crashes. If that can't happen, replace the assumption “crash-recovery” with “no failures” in",
    );
}

#[test]
fn the_report_names_the_roles_that_are_spared() {
    for (role, failures, exemption) in [
        ("Ledger", "crash-recovery", "crashes of Broker processes (they are assumed not to fail)"),
        ("Broker", "no failures", "crashes of Broker processes (they are assumed not to fail)"),
        ("Broker", "crash-stop", "restarts of Broker processes (they are assumed to be crash-stop)"),
    ] {
        let report = output_of("check", &assuming(NUMBERS, role, failures), &[], 0);
        assert_says(&report, exemption);
        assert_says(&report, "crashes and restarts");
    }
}

#[test]
fn the_card_names_the_roles_that_are_spared() {
    let assumes = |text: &str| run(&program(text)).world.algorithm().card().assumes.to_owned();
    assert_eq!(assumes(&assuming(NUMBERS, "Ledger", "crash-recovery")), "Broker processes never fail.");
    assert_eq!(assumes(NUMBERS), "");
}

#[test]
fn progress_is_owed_while_a_role_that_never_restarts_is_down() {
    let text = "\
language 2
role Client:
    state: is_done = False
    on start: send ASK to Server
    on DONE: is_done = True
role Server:
    on ASK: send DONE to Client
role Disk:
    assumes crash-recovery
eventually \"the client is done\": Client.is_done
";
    output_of("check", text, &[], 0);
    assert_says(&output_of("check", &assuming(text, "Server", "crash-stop"), &[], 1), "Server crashes");
    let run = output_of("run", text, &["--script", "1ms crash Server"], 0);
    assert_says(&run, "Server is down");
}

#[test]
fn a_run_says_when_its_script_breaks_the_assumption_of_a_role() {
    let script = "1ms publish at Broker; 50ms crash Broker; 60ms recover Broker; 70ms publish at Broker";
    let printed = output_of("run", &assuming(NUMBERS, "Ledger", "crash-recovery"), &["--script", script], 1);
    assert_says(&printed, "assumes that Broker processes never fail");
}

#[test]
fn a_role_can_only_assume_how_it_crashes() {
    for other in ["fifo links", "synchronous", "omission", "at most 1 crash"] {
        assert_says(&output_of("run", &assuming(NUMBERS, "Broker", other), &[], 2), "put other assumptions outside");
    }
    let omitting = assuming(NUMBERS, "Broker", "crash-stop") + "assumes omission\n";
    assert_says(&output_of("run", &omitting, &[], 2), "assume “fair-loss links”");
}
