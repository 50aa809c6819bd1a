//! The state table, message labels, and phases of three-phase commit.

use crate::sim::play::kept_in_experiments;

use super::*;
use crate::sim::NetworkLayout;

pub const VOTING: &str = "Phase 1: Vote";
pub const PRE_COMMITTING: &str = "Phase 2: Pre-commit";
pub const DECIDING: &str = "Phase 3: Commit or abort";
pub const TERMINATING: &str = "Termination protocol";

pub const VIEW: ViewSpec = ViewSpec::new()
    .settings(include_str!("settings.tsv"))
    .layout(NetworkLayout::Rows, &[])
    .tiers(&[&["coordinator"], &["participant"]])
    .playground(kept_in_experiments(
        &["transactions"],
        PlaygroundSpec::new().parameters(&[("transactions", 100)]).manual().opening(&[(1, A, "commit")]),
    ))
    .columns(&[
        StateColumn::new("state"),
        StateColumn::new("coordinator").short("coord.").note("as far as it knows"),
        StateColumn::new("answered").shown_as("replies").counts(&["VOTE", "ACK"]),
        StateColumn::new("Timeout").shown_as("timeout").timer(&[]),
    ])
    .messages(&[
        MessageLabel::new("CAN-COMMIT", "").phase(VOTING),
        MessageLabel::new("VOTE", "{vote}").phase(VOTING).reply(),
        MessageLabel::new("PRE-COMMIT", "").phase(PRE_COMMITTING),
        MessageLabel::new("WAIT", "").phase(TERMINATING),
        MessageLabel::new("ACK", "").reply(),
        MessageLabel::new("COMMIT", "").phase(DECIDING),
        MessageLabel::new("ABORT", "").phase(DECIDING),
        MessageLabel::new("HELP", "").phase(TERMINATING),
    ])
    .phases(&[&[VOTING, PRE_COMMITTING, DECIDING], &[TERMINATING]])
    .meanings(&[
        ("vote", "whether the participant can commit"),
        ("state", "initial, wait, prepared, committed, or aborted"),
        ("coordinator", "the first process that it doesn’t suspect"),
        ("answered", "participants that have replied in this phase"),
    ])
    .scenarios(&[
        ScenarioView::of(&["three-phases", "one-refuses"]).columns(&["state", "answered", "Timeout"]),
        ScenarioView::of(&["decide-alone"]).columns(&["state", "Timeout"]),
    ]);

pub fn state_row(process: &ThreePhaseCommit, env: &LocalEnv, options: &Options) -> StateRow {
    let role = match process.id {
        COORDINATOR => "coordinator",
        _ if process.is_coordinator() && !options.decide_alone => "new coordinator",
        _ => "participant",
    };
    let note = match process.state {
        Phase::Initial if process.will_vote_no => "will vote no",
        Phase::Wait if process.id != COORDINATOR => "in doubt",
        Phase::Prepared => "all voted yes",
        Phase::Recovered => "no state",
        _ => "",
    };
    let follower_count = env.process_count - 1 - process.id.0;
    let has_asked = process.is_coordinator() && process.state != Phase::Initial && follower_count > 0;
    let replies = has_asked.then(|| StateCell::quorum(&process.answered, (follower_count, follower_count), ""));
    StateRow::new(role).cell("state", StateCell::noted(process.state.label(), note)).cell("answered", replies)
}
