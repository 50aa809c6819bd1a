//! The state table, message labels, and phases of the two generals.

use super::*;

pub const PROPOSING: &str = "Propose";
pub const ACKNOWLEDGING: &str = "Acknowledge";
pub const DECIDING: &str = "Decide";

pub const VIEW: ViewSpec = ViewSpec::new()
    .settings(include_str!("settings.tsv"))
    .playground(PlaygroundSpec::new().manual().opening(&[(1, A, "propose")]).values(RequestValues::Default))
    .columns(&[
        StateColumn::new("got").shown_as("messages received").short("received"),
        StateColumn::new("decision"),
        StateColumn::new("plan").note("time of the attack"),
        StateColumn::new("Deadline").shown_as("deadline").timer(&["deadline"]),
    ])
    .messages(&[
        MessageLabel::new("PROPOSAL", "#{i} · attack at {attack at}").phase(PROPOSING),
        MessageLabel::new("ACKNOWLEDGEMENT", "#{i}").shown_as("ACK").phase(ACKNOWLEDGING),
    ])
    .phases(&[&[PROPOSING, ACKNOWLEDGING, DECIDING]])
    .parameters(&[("length", "k")])
    .meanings(&[
        ("i", "the message’s position in the handshake"),
        ("attack at", "the time of the attack, in ms"),
        ("plan", "the time of the attack, in ms"),
        ("got", "the numbers of the messages received"),
        ("unanswered", "its last message, until a reply arrives"),
    ]);

pub fn settings_note(settings: &PlanSettings<'_>) -> String {
    match settings.number("length") {
        1 => "The handshake has 1 message.".to_owned(),
        length => format!("The handshake has {length} messages."),
    }
}

pub fn state_row(general: &TwoGenerals) -> StateRow {
    StateRow::new("general")
        .note(if general.is_proposer && general.plan.is_some() { "proposes" } else { "" })
        .cell("got", StateCell::list(general.got.iter().map(|number| format!("#{number}"))))
        .cell("plan", StateCell::or_none(general.plan.map(|time| format!("{time} ms"))))
}
