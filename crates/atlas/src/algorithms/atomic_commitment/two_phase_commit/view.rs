//! The state table, message labels, and phases of two-phase commit.

use super::*;
use crate::sim::NetworkLayout;

pub const PREPARING: &str = "Phase 1: Prepare";
pub const DECIDING: &str = "Phase 2: Commit or abort";
pub const RECOVERING: &str = "Find the outcome";

pub const VIEW: ViewSpec = ViewSpec::new()
    .settings(include_str!("settings.tsv"))
    .layout(NetworkLayout::Rows, &[])
    .tiers(&[&["coordinator"], &["participant"]])
    .playground(PlaygroundSpec::new().manual().opening(&[(1, A, "commit")]))
    .columns(&[
        StateColumn::new("State").shown_as("state"),
        StateColumn::new("log").note("write-ahead log").on_disk(),
        StateColumn::new("voted yes").shown_as("yes votes").short("votes").counts(&["VOTE"]),
        StateColumn::new("Timeout").shown_as("timeout").timer(&[]),
        StateColumn::new("not acknowledged").shown_as("missing ACKs").short("no ACK").optional(),
    ])
    .messages(&[
        MessageLabel::new("PREPARE", "T{transaction}").phase(PREPARING),
        MessageLabel::new("VOTE", "{vote}").phase(PREPARING).reply(),
        MessageLabel::new("DECISION", "{decision}").capsule("decision").phase(DECIDING),
        MessageLabel::new("ACK", "").phase(DECIDING).reply().like("DECISION"),
        MessageLabel::new("INQUIRE", "").phase(RECOVERING),
    ])
    .phases(&[&[PREPARING, DECIDING], &[RECOVERING]])
    .meanings(&[
        ("transaction", "the transaction’s number"),
        ("vote", "whether the participant can commit"),
        ("decision", "the outcome of the transaction"),
        ("log", "the latest record for each transaction"),
        ("ended", "transactions whose ACKs have all arrived"),
        ("voting", "the transaction whose votes are being collected"),
        ("voted yes", "participants whose yes vote has arrived"),
        ("voted no", "participants whose no vote has arrived"),
        ("not acknowledged", "participants whose ACK is missing"),
    ])
    .scenarios(&[ScenarioView::of(&["commit-then-abort", "written-first"]).columns(&[
        "State",
        "log",
        "voted yes",
        "not acknowledged",
    ])]);

pub fn state_row(state: &TwoPhaseCommit, env: &LocalEnv, options: &Options) -> StateRow {
    match state {
        TwoPhaseCommit::Coordinator(coordinator) => coordinator_row(coordinator, env.process_count - 1),
        TwoPhaseCommit::Cohort(cohort) => participant_row(cohort, options),
    }
}

fn coordinator_row(coordinator: &Coordinator, participant_count: u16) -> StateRow {
    let Coordinator { log, voting_on, voted_yes, voted_no, unacked } = coordinator;
    let state = match log.outcome(log.latest_transaction) {
        Some(outcome) => StateCell::noted(Phase::Decided(outcome).name(), format!("T{}", log.latest_transaction)),
        None if voting_on.is_some() => StateCell::noted("waiting", "for votes"),
        None => StateCell::value("idle"),
    };
    let records = (1..=log.latest_transaction).map(|number| (number, log.phase(number)));
    let has_votes = voting_on.is_some() || !voted_yes.is_empty() || !voted_no.is_empty();
    let votes = has_votes.then(|| StateCell::quorum(voted_yes, (participant_count, participant_count), ""));
    let participants = ProcessId::all(participant_count + 1).filter(|process| *process != COORDINATOR);
    let decision = log.outcome(log.latest_transaction).map(|outcome| Phase::Decided(outcome).name());
    StateRow::new("coordinator")
        .waits_to(voting_on.map(|_| "commit"), "voted yes", ("participants", participants))
        .remembers(decision.map(|decision| format!("that it {decision}")))
        .cell("State", state)
        .cell("log", log_cell(records))
        .cell("voted yes", votes)
        .cell("not acknowledged", unacked.get(&log.latest_transaction).map(StateCell::list))
}

fn participant_row(cohort: &Cohort, options: &Options) -> StateRow {
    let state = match cohort.shown_phase() {
        Phase::Prepared => StateCell::noted("in doubt", "voted yes"),
        _ if cohort.will_vote_no() => StateCell::noted("working", "will vote no"),
        Phase::Init => StateCell::value("working"),
        decided @ Phase::Decided(_) => StateCell::noted(decided.name(), format!("T{}", cohort.latest_transaction())),
    };
    let records = cohort.log.records.iter().map(|(&number, &phase)| (number, phase));
    let written = records.filter(|&(_, phase)| phase != Phase::Prepared || !options.no_force_prepared);
    let remembered = cohort.log.records.values().next_back().and_then(|phase| match phase {
        Phase::Init => None,
        Phase::Prepared => Some("that it voted yes".to_owned()),
        Phase::Decided(_) => Some(format!("that it {}", phase.name())),
    });
    StateRow::new("participant").remembers(remembered).cell("State", state).cell("log", log_cell(written))
}

/// The latest record of each transaction, newest first.
fn log_cell(records: impl DoubleEndedIterator<Item = (Transaction, Phase)>) -> StateCell {
    StateCell::versions(records.rev().map(|(number, phase)| {
        let record = match phase {
            Phase::Init => "begin",
            Phase::Prepared => "prepared",
            Phase::Decided(outcome) => outcome.name(),
        };
        CellItem::new(record).note(format!("T{number}"))
    }))
}
