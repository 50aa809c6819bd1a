//! The roles, columns, message labels, and phases of EPaxos in the run view.

use crate::sim::NetworkLayout;
use crate::sim::long_lists::cell_items;
use crate::sim::play::kept_in_experiments;

use super::appearance::{dependencies_text, replies_needed};
use super::*;

pub(super) const PRE_ACCEPTING: &str = "Pre-accept";
pub(super) const ACCEPTING: &str = "Accept (slow path only)";
pub(super) const COMMITTING: &str = "Commit";
pub(super) const EXECUTING: &str = "Execute";
pub(super) const RECOVERY: &str = "Recovery";

pub(super) const VIEW: ViewSpec = ViewSpec::new()
    .plain_role("replica")
    .picture("Dependencies")
    .settings(include_str!("settings.tsv"))
    .layout(NetworkLayout::Rows, &[""])
    .playground(kept_in_experiments(
        &["latest-only"],
        PlaygroundSpec::new()
            .requests(&["write x", "write y"])
            .processes(5)
            .in_turn()
            .every(4)
            .parameters(&[("latest-only", 1)]),
    ))
    .columns(&[
        StateColumn::new("Commands").shown_as("commands").note("dashed until committed").queue().on_disk(),
        StateColumn::new("cmds").shown_as("instances").note("dashed until committed").queue().optional(),
        StateColumn::new("Dependencies")
            .shown_as("dependencies")
            .short("deps")
            .note("→ means depends on")
            .on_disk()
            .optional(),
        StateColumn::new("executed").note("in order"),
        StateColumn::new("Replies").shown_as("replies").counts(&["PRE-ACCEPT-OK", "ACCEPT-OK", "PREPARE-OK"]),
    ])
    .messages(&[
        MessageLabel::new("PRE-ACCEPT", "{instance} · depends on {deps}").phase(PRE_ACCEPTING),
        MessageLabel::new("PRE-ACCEPT-OK", "{instance} · depends on {deps}").phase(PRE_ACCEPTING).reply(),
        MessageLabel::new("ACCEPT", "{instance} · depends on {deps}").phase(ACCEPTING),
        MessageLabel::new("ACCEPT-OK", "{instance}").phase(ACCEPTING).reply(),
        MessageLabel::new("COMMIT", "{instance} · depends on {deps}").phase(COMMITTING),
        MessageLabel::new("PREPARE", "{instance} · ballot {ballot}").phase(RECOVERY),
        MessageLabel::new("PREPARE-OK", "{instance} · {status} · depends on {deps}").phase(RECOVERY).reply(),
    ])
    .phases(&[&[PRE_ACCEPTING, ACCEPTING, COMMITTING, EXECUTING], &[RECOVERY, ACCEPTING, COMMITTING, EXECUTING]])
    .meanings(&[
        ("cmds", "what it knows about each instance"),
        ("executed", "instances in execution order"),
        ("leading", "ballots that it is running"),
        ("awaited", "instance it will try to recover"),
        ("instance", "command leader and number"),
        ("ballot", "round 0 unless it is a recovery"),
        ("command", "the client’s write"),
        ("deps", "instances it conflicts with"),
        ("seq", "orders the commands in a cycle"),
        ("status", "the instance’s status at the sender"),
        ("voted in", "ballot of the sender’s vote"),
    ])
    // Sequence numbers matter only for sorting a cycle.
    .scenarios(&[ScenarioView::of(&["cycle", "cycle-by-name"]).columns(&["cmds", "Dependencies", "executed"])]);

pub(super) fn state_row(replica: &EPaxos, env: &LocalEnv, _: &Options) -> StateRow {
    let attempt = replica.leading.last();
    let row = match attempt {
        None => StateRow::new("replica"),
        Some(attempt) if attempt.ballot.round == 0 => {
            StateRow::new("command leader").note(format!("of {}", attempt.instance))
        }
        Some(attempt) => StateRow::new("replica").note(format!("recovering {}", attempt.instance)),
    };
    let votes = || replica.records.iter().filter_map(|(instance, record)| Some((instance, record.vote.as_ref()?)));
    let instances = |has_dependencies: bool| {
        StateCell::queue(cell_items(votes(), |(instance, Vote { proposal, status, .. })| {
            let note = match has_dependencies && !proposal.deps.is_empty() {
                true => format!("{instance} needs {}", dependencies_text(proposal)),
                false => instance.to_string(),
            };
            CellItem::new(proposal.command).note(note).pending(*status != Status::Committed)
        }))
    };
    let dependent = votes().filter(|(_, vote)| !vote.proposal.deps.is_empty());
    let edges = cell_items(dependent, |(instance, Vote { proposal, .. })| {
        CellItem::new(format!("{instance} → {}", dependency_list(proposal))).note(format!("seq {}", proposal.seq))
    });
    let replies = attempt.map(|attempt| {
        let sizes = (replies_needed(attempt, env.process_count), env.process_count);
        StateCell::quorum(attempt.replies.keys(), sizes, attempt.instance.to_string())
    });
    row.cell("Commands", instances(true))
        .cell("cmds", instances(false))
        .cell("Dependencies", if edges.is_empty() { StateCell::value("none") } else { StateCell::versions(edges) })
        .cell("executed", StateCell::list(cell_items(replica.executed.iter(), CellItem::new)))
        .cell("Replies", replies)
}

/// Shows the parts of a proposal or a vote as separate fields.
pub(super) fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
    let mut fields = crate::sim::Message::fields(message);
    fields.retain(|(name, _)| !["proposal", "vote"].contains(name));
    let proposal = match message {
        Message::PreAccept { proposal, .. } | Message::Accept { proposal, .. } | Message::Commit { proposal, .. } => {
            proposal
        }
        Message::PreAcceptOk { vote, .. } | Message::PrepareOk { vote: Some(vote), .. } => {
            fields.extend([("status", Value::text(status_text(vote.status))), ("voted in", vote.ballot.to_value())]);
            &vote.proposal
        }
        Message::PrepareOk { vote: None, .. } => {
            fields.push(("status", Value::text("not seen")));
            return fields;
        }
        Message::AcceptOk { .. } | Message::Prepare { .. } => return fields,
    };
    let deps = Value::text(dependency_list(proposal));
    fields.extend([("command", proposal.command.to_value()), ("deps", deps), ("seq", proposal.seq.into())]);
    fields
}

pub(super) fn status_text(status: Status) -> &'static str {
    match status {
        Status::PreAcceptedUnchanged | Status::PreAcceptedChanged => "pre-accepted",
        Status::Accepted => "accepted",
        Status::Committed => "committed",
    }
}

fn dependency_list(proposal: &Proposal) -> String {
    StateCell::list(proposal.deps.iter()).to_string()
}
