//! The state table, message labels, and phases of Chandra and Toueg's consensus.

use super::*;
use crate::sim::NetworkLayout;

pub const ESTIMATING: &str = "Send estimates";
pub const PROPOSING: &str = "Propose";
pub const ACKNOWLEDGING: &str = "Acknowledge";
pub const DECIDING: &str = "Decide";

pub const VIEW: ViewSpec = ViewSpec::new()
    .settings(include_str!("settings.tsv"))
    .layout(NetworkLayout::Rows, &[""])
    .playground(PlaygroundSpec::new().processes(5))
    .columns(&[
        StateColumn::new("x").shown_as("estimate").note("and round adopted"),
        StateColumn::new("decided"),
        StateColumn::new("r").shown_as("round"),
        StateColumn::new("Quorum").shown_as("quorum").note("at the coordinator"),
        StateColumn::new("Timeout").shown_as("timeout").timer(&["patience"]).note("time left"),
    ])
    .messages(&[
        MessageLabel::new("ESTIMATE", "value {x} · timestamp {ts} · round {r}").capsule("x").phase(ESTIMATING),
        MessageLabel::new("PROPOSE", "value {v} · round {r}").capsule("v").phase(PROPOSING),
        MessageLabel::new("REPLY", "{taken} · round {r}").phase(ACKNOWLEDGING).reply().like("PROPOSE"),
        MessageLabel::new("DECIDE", "value {v}").capsule("v").phase(DECIDING),
    ])
    .phases(&[&[ESTIMATING, PROPOSING, ACKNOWLEDGING, DECIDING]])
    .meanings(&[
        ("r", "the round"),
        ("x", "the current estimate"),
        ("ts", "the round in which the estimate was adopted"),
        ("v", "the proposed or decided value"),
        ("taken", "whether the sender adopted the proposal"),
        ("estimates", "estimates that the coordinator has received"),
        ("replies", "replies that the coordinator has received"),
    ]);

pub fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
    match *message {
        Message::Reply { round, taken } => {
            vec![("r", round.into()), ("taken", if taken { "ack" } else { "nack" }.into())]
        }
        _ => crate::sim::Message::fields(message),
    }
}

pub fn state_row(process: &ChandraToueg, env: &LocalEnv, options: &Options) -> StateRow {
    let is_coordinator = coordinator_of(process.round, env.process_count) == env.me;
    let size = (env.process_count / 2 + u16::from(!options.half), env.process_count);
    let quorum = is_coordinator.then(|| match process.phase {
        Phase::Collecting => StateCell::quorum(process.estimates.keys(), size, "estimates"),
        _ => StateCell::quorum(process.replies.iter().filter(|(_, taken)| **taken).map(|(who, _)| who), size, "acks"),
    });
    StateRow::new(if is_coordinator { "coordinator" } else { "process" })
        .note(if is_coordinator { format!("of round {}", process.round) } else { String::new() })
        .cell(
            "x",
            StateCell::noted(
                process.x,
                if process.ts == 0 { "own input".to_owned() } else { format!("from round {}", process.ts) },
            ),
        )
        .cell("Quorum", quorum)
}
