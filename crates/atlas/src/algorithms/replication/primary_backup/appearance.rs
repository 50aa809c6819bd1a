//! How the pictures and the inspector show a process.

use crate::sim::play::kept_in_experiments;

use super::*;
use crate::algorithms::replication::client_view::{client_row, command_item, log_cell};
use crate::algorithms::replication::parts::{client_parts, command_log};
use crate::sim::{NetworkLayout, PartItem, ProcessParts};

impl Appearance for PrimaryBackup {
    const TAKEAWAY: &'static str =
        "If every backup has a write before the client gets its reply, a failover can’t lose it.";
    const NEXT: &'static str = "chain-replication";
    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .layout(NetworkLayout::Rows, &[])
        .tiers(&[&["client", "view service"]])
        .playground(kept_in_experiments(
            &["incremental"],
            PlaygroundSpec::new()
                .processes(6)
                .parameters(&[("clients", 2), ("incremental", 1)])
                .requests(&["write", "read"])
                .every(12),
        ))
        .columns(&[
            StateColumn::new("log").log(),
            StateColumn::new("view").note("and its primary"),
            StateColumn::new("ACKs").note("from backups"),
        ])
        .messages(&[
            MessageLabel::new("REQUEST", "{command}").phase(words::REQUESTING),
            MessageLabel::new("REPLY", "{value}").phase(words::REPLYING).reply().like("REQUEST"),
            MessageLabel::new("UPDATE", "view {view} · log {log}"),
            MessageLabel::new("ACK", "view {view} · log length {length}").reply(),
            MessageLabel::new("VIEW", "{view} · primary {primary} · backups {backups}").phase(words::CHANGING_VIEW),
            MessageLabel::new("PING", "view {view} · {state}").heartbeat(),
            MessageLabel::new("JOIN", ""),
        ])
        .phases(&[
            &[words::REQUESTING, words::REPLICATING, words::REPLYING],
            &[words::CHANGING_VIEW, words::TRANSFERRING],
        ])
        .meanings(&[
            ("view", "a numbered configuration of a primary and its backups"),
            ("log", "the commands, in the primary’s order"),
            ("complete in view", "the latest view in which it had the full state"),
            ("latest view", "the highest view number it has seen"),
            ("acknowledged", "whether the primary has confirmed the view"),
            ("complete", "the servers known to have the full state"),
            ("up", "the servers heard from recently"),
            ("length", "the length of the backup’s log"),
            ("number", "the client’s request number"),
            ("value", "the value that was read or written"),
        ]);
    const HAS_LEADER: bool = true;
    const CHARTED: &'static [&'static str] = &["log"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver];

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Server(server) if server.is_primary => ("primary", RoleStyle::Leader),
            Self::Server(server) if server.synced_view == 0 => ("empty", RoleStyle::Retired),
            Self::Server(_) => ("backup", RoleStyle::Plain),
            Self::ViewService(_) => ("view service", RoleStyle::Coordinator),
            Self::Client { client, .. } if client.open.is_some() => ("asking", RoleStyle::Candidate),
            Self::Client { .. } => ("client", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, _: &Options) {
        parts.place(u32::from(matches!(self, PrimaryBackup::Server(_))));
        match self {
            PrimaryBackup::Server(server) => server_parts(server, parts),
            PrimaryBackup::ViewService(service) => {
                if let Some(view) = &service.view {
                    parts.fill(PartItem::new(format!("view service, picked {}", view.primary)));
                }
            }
            PrimaryBackup::Client { client, .. } => client_parts(parts, client),
        }
    }

    fn state_row(&self, _: &LocalEnv, _: &Options) -> StateRow {
        match self {
            Self::Server(server) => server_row(server),
            Self::ViewService(service) => {
                let view = service.view.as_ref();
                let note = if service.acknowledged { "confirmed" } else { "unconfirmed" };
                StateRow::new("view service")
                    .pair("view", view.map_or(StateCell::value("none"), |view| StateCell::noted(view.number, note)))
                    .pair("primary", StateCell::or_none(view.map(|view| view.primary)))
                    .pair("backups", view.map(|view| StateCell::list(&view.backups)))
                    .pair("up", StateCell::list(&service.up))
            }
            Self::Client { client, view } => {
                client_row(client).pair("primary", StateCell::or_none(view.as_ref().map(|view| view.primary)))
            }
        }
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        if matches!(message, Message::Ping(0)) {
            return vec![("state", Value::text("no state yet"))];
        }
        let Message::Update { view, log } = message else { return crate::sim::Message::fields(message) };
        let log = StateCell::list(log.0.iter().map(command_item)).to_string();
        let log = if view.omits_backups() && !log.starts_with('…') { format!("…, {log}") } else { log };
        vec![("view", view.number.to_value()), ("log", Value::text(log))]
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn badge(&self) -> Option<Badge> {
        let view = match self {
            Self::Server(server) => server.view.as_ref(),
            Self::ViewService(service) => service.view.as_ref(),
            Self::Client { view, .. } => view.as_ref(),
        };
        view.map(|view| Badge { letter: 'V', number: view.number })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        match self {
            Self::Server(server) => {
                let settled_count = if server.is_primary { server.replicated_len().unwrap_or(0) } else { 0 };
                summary.cells = server.log.cells(settled_count);
                summary.first = 1;
                if let Some(view) = server.view.as_ref().filter(|view| server.is_primary && !view.backups.is_empty()) {
                    let has_all = |backup: &&ProcessId| server.acked.get(*backup) == Some(&server.log.len());
                    summary.quorum = view.backups.iter().filter(has_all).copied().collect();
                    let (acked_count, backup_count) = (summary.quorum.len() as u16, view.backups.len() as u16);
                    summary.pips.push(QuorumProgress {
                        label: "acknowledged".to_owned(),
                        have: acked_count,
                        of: backup_count,
                        enough: backup_count,
                    });
                }
            }
            Self::ViewService(service) => {
                if let Some(view) = &service.view {
                    summary.notes.push(("primary", view.primary.to_value()));
                    summary.notes.push(("backups", Value::processes(&view.backups)));
                    summary.notes.push(("acknowledged", service.acknowledged.to_value()));
                }
            }
            Self::Client { client, .. } => {
                summary.notes.extend(client.open.map(|request| ("wants to", Value::text(request.text()))));
            }
        }
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![match self {
            Self::Server(server) => server.log.len(),
            Self::ViewService(_) | Self::Client { .. } => 0,
        }]
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let (Self::Server(server), Message::Ack { view, length }) = (self, message) else { return None };
        let is_new = server.acked.get(&from).is_none_or(|acked| acked < length);
        (server.is_primary && *view == server.view_number() && *length == server.log.len() && is_new).then_some(0)
    }
}

fn server_row(server: &Server) -> StateRow {
    let Some(view) = &server.view else {
        return StateRow::new("idle server")
            .note("no state")
            .cell("log", log_cell(&server.log, 0))
            .cell("view", StateCell::value("none"));
    };
    let (row, committed) = match server.is_primary {
        true => (StateRow::new("primary"), server.replicated_len().unwrap_or(0)),
        false if server.synced_view == 0 => (StateRow::new("backup").note("no state yet"), 0),
        false => (StateRow::new("backup"), 0),
    };
    let acked = view.backups.iter().filter(|backup| server.acked.get(*backup) == Some(&server.log.len()));
    let needed = view.backups.len() as u16;
    row.cell("log", log_cell(&server.log, committed))
        .cell("view", StateCell::noted(view.number, format!("primary {}", view.primary)))
        .cell(
            "ACKs",
            (server.is_primary && needed > 0 && !server.log.is_empty())
                .then(|| StateCell::quorum(acked, (needed, needed), "")),
        )
}

fn view_value(view: &Option<View>) -> Value {
    view.as_ref().map_or(Value::Nothing, |view| Value::text(format!("{}: {}", view.number, view.members_text())))
}

impl Variables for Stable {
    /// Each role stores different fields.
    fn variables(&self) -> Vec<Variable> {
        if self.latest_view > 0 {
            return vec![Variable::durable("latest view", self.latest_view)];
        }
        if self.command_number > 0 {
            return vec![Variable::durable("number", self.command_number)];
        }
        if self.view.is_none() {
            return Vec::new();
        }
        vec![
            Variable::durable("view", view_value(&self.view)),
            Variable::durable("acknowledged", self.acknowledged),
            Variable::durable("complete", Value::processes(&self.complete)),
        ]
    }
}

impl Variables for PrimaryBackup {
    fn variables(&self) -> Vec<Variable> {
        match self {
            Self::Server(server) => vec![
                Variable::volatile("view", view_value(&server.view)),
                Variable::volatile("log", server.log.to_value()),
                Variable::volatile("complete in view", server.synced_view),
                Variable::durable("latest view", server.latest_view),
            ],
            Self::ViewService(service) => vec![
                Variable::durable("view", view_value(&service.view)),
                Variable::durable("acknowledged", service.acknowledged),
                Variable::durable("complete", Value::processes(&service.complete)),
                Variable::volatile("up", Value::processes(&service.up)),
            ],
            Self::Client { client, view } => vec![
                Variable::volatile("operation", client.open.map(|request| request.text()).to_value()),
                Variable::durable("number", client.number),
                Variable::volatile("primary", view.as_ref().map(|view| view.primary).to_value()),
            ],
        }
    }
}

fn server_parts(server: &Server, parts: &mut ProcessParts) {
    parts.fill(PartItem::new(match &server.view {
        None => "idle".to_owned(),
        Some(view) if server.is_primary => format!("primary of view {}", view.shown_number()),
        Some(view) => format!("backup in view {}", view.shown_number()),
    }));

    // Only the primary knows which entries every backup has.
    let settled = if server.is_primary { server.replicated_len().unwrap_or(0) } else { server.log.len() };
    command_log(parts, "", &server.log.0, settled);
}
