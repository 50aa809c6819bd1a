//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::replication::client::CommandLog;
use crate::algorithms::replication::client_view::{client_row, command_item, log_cell};
use crate::algorithms::replication::parts::{client_parts, command_log, value_color, write_item};
use crate::sim::{PartItem, ProcessParts};

impl Appearance for Chain {
    const TAKEAWAY: &'static str =
        "Every update at the tail is on all the servers, so the tail alone can answer reads.";
    const NEXT: &'static str = "craq";
    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .tiers(&[&["client", "master"]])
        .chain()
        .overlay("successor")
        .playground(
            PlaygroundSpec::new().processes(6).parameters(&[("clients", 2)]).requests(&["write", "read"]).target(A),
        )
        .columns(&[
            StateColumn::new("Hist").shown_as("history").note("applied updates").log(),
            StateColumn::new("Sent").shown_as("sent").note("unacknowledged").queue(),
            StateColumn::new("successor").short("next"),
            StateColumn::new("Membership").shown_as("membership").short("member").optional(),
        ])
        .scenarios(&[ScenarioView::of(&["slow-tail"]).columns(&["Hist", "Membership", "Sent", "successor"])])
        .messages(&[
            MessageLabel::new("REQUEST", "{command}"),
            MessageLabel::new("REPLY", "{value}").reply().like("REQUEST"),
            MessageLabel::new("UPDATE", "#{seq} · {command}").phase(words::PROPAGATING),
            MessageLabel::new("ACK", "#{seq}").phase(words::ACKNOWLEDGING).reply().like("UPDATE"),
            MessageLabel::new("PING", "").heartbeat(),
            MessageLabel::new("PREDECESSOR", "{server}").phase(words::RECONFIGURING),
            MessageLabel::new("LAST", "{seq}").phase(words::RECONFIGURING).reply(),
            MessageLabel::new("SUCCESSOR", "{server}").phase(words::RECONFIGURING),
            MessageLabel::new("HEAD", "").phase(words::RECONFIGURING),
            MessageLabel::new("TAIL", "").phase(words::RECONFIGURING),
        ])
        .phases(&[
            &[words::WRITING, words::PROPAGATING, words::REPLYING, words::ACKNOWLEDGING],
            &[words::READING],
            &[words::RECONFIGURING],
        ])
        .meanings(&[
            ("Hist", "the updates it has applied, in order"),
            ("Sent", "forwarded updates that the tail hasn’t acknowledged"),
            ("chain", "the servers from head to tail"),
            ("seq", "the sequence number of an update"),
            ("server", "the receiver’s new neighbor in the chain"),
            ("change", "the number of this reconfiguration"),
            ("number", "the client’s request number"),
            ("value", "the value that was read or written"),
        ]);
    const CHARTED: &'static [&'static str] = &["updates", "sent"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver];

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Server(server) => match (server.predecessor, server.successor) {
                (None, None) => ("head and tail", RoleStyle::Informed),
                (None, Some(_)) => ("head", RoleStyle::Holder),
                (Some(_), Some(_)) => ("middle", RoleStyle::Plain),
                (Some(_), None) => ("tail", RoleStyle::Informed),
            },
            Self::Master(_) => ("master", RoleStyle::Coordinator),
            Self::Client { client, .. } if client.open.is_some() => ("asking", RoleStyle::Candidate),
            Self::Client { .. } => ("client", RoleStyle::Plain),
            Self::Gone => ("gone", RoleStyle::Retired),
        };
        Role { name, style }
    }

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, options: &Options) {
        match self {
            Chain::Server(server) => {
                let role = match (server.predecessor, server.successor) {
                    (None, None) => "head and tail",
                    (None, Some(_)) => "head takes writes",
                    (Some(_), Some(_)) => "middle",
                    (Some(_), None) => "tail answers reads",
                };
                let history = &server.history.0;
                let value = history.iter().rev().find_map(|command| command.what.written());
                parts.fill(PartItem::new(role).color(value_color(value.unwrap_or(0))));
                if history.is_empty() {
                    parts.cells("", [write_item(0)]);
                } else {
                    command_log(parts, "", history, server.acked);
                }
            }
            Chain::Master(master) => {
                // The chain is worth listing once it has lost a server.
                if options.parts.servers().any(|server| !master.chain.contains(&server)) {
                    parts.fill(PartItem::new(format!("master of {}", StateCell::list(&master.chain))));
                }
            }
            Chain::Client { client, .. } => client_parts(parts, client),
            Chain::Gone => {}
        }
    }

    fn state_row(&self, _: &LocalEnv, options: &Options) -> StateRow {
        match self {
            Self::Server(server) => StateRow::new(self.role().name)
                .cell("Hist", log_cell(&server.history, server.acked))
                .cell("Sent", server.successor.map(|_| StateCell::queue(server.sent().0.iter().map(command_item))))
                .cell("successor", StateCell::or_none(server.successor)),
            Self::Master(master) => {
                let membership = options.parts.servers().map(|server| {
                    (server, StateCell::value(if master.chain.contains(&server) { "in chain" } else { "removed" }))
                });
                StateRow::new("master")
                    .pair("chain", StateCell::value(master.chain_text()))
                    .about("Membership", membership)
            }
            Self::Client { client, head, tail } => client_row(client)
                .pair("head", StateCell::value(head.server))
                .pair("tail", StateCell::value(tail.server)),
            Self::Gone => StateRow::new("out of service"),
        }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        match self {
            Self::Server(server) => {
                summary.cells = server.history.cells(server.acked);
                summary.first = 1;
                summary.notes.extend(server.successor.map(|next| ("passes on to", next.to_value())));
            }
            Self::Master(master) => summary.notes.push(("chain", Value::text(master.chain_text()))),
            Self::Client { client, .. } => {
                summary.notes.extend(client.open.map(|request| ("wants to", Value::text(request.text()))));
            }
            Self::Gone => {}
        }
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        match self {
            Self::Server(server) => vec![server.history.len(), server.history.len() - server.acked],
            Self::Master(_) | Self::Client { .. } | Self::Gone => vec![0, 0],
        }
    }
}

impl Master {
    fn chain_text(&self) -> String {
        let names: Vec<String> = self.chain.iter().map(ProcessId::to_string).collect();
        if names.is_empty() { "empty".to_owned() } else { names.join(" → ") }
    }
}

impl Variables for Chain {
    fn variables(&self) -> Vec<Variable> {
        match self {
            Self::Server(server) => vec![
                Variable::volatile("predecessor", server.predecessor),
                Variable::volatile("successor", server.successor),
                Variable::volatile("Hist", server.history.to_value()),
                Variable::volatile("Sent", server.sent().to_value()),
            ],
            Self::Master(master) => vec![Variable::volatile("chain", Value::text(master.chain_text()))],
            Self::Client { client, head, tail } => vec![
                Variable::volatile("operation", client.open.map(|request| request.text()).to_value()),
                Variable::volatile("number", client.number),
                Variable::volatile("head", head.server.to_value()),
                Variable::volatile("tail", tail.server.to_value()),
            ],
            Self::Gone => vec![Variable::volatile("state", "gone")],
        }
    }
}

impl Server {
    /// Updates that it has passed on, and that the tail has not acknowledged.
    fn sent(&self) -> CommandLog {
        CommandLog(self.history.0.iter().skip(self.acked as usize).copied().collect())
    }
}
