//! How the pictures and the inspector show a process.

use super::*;
use crate::sim::{NetworkLayout, PartItem, PartStyle, ProcessParts};

impl Appearance for SessionGuarantees {
    const TAKEAWAY: &'static str =
        "With version vectors, a client can switch servers without losing what it wrote or saw.";
    const NEXT: &'static str = "cops";
    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .layout(NetworkLayout::Rows, &[])
        .tiers(&[&["client"], &["server"]])
        .playground(PlaygroundSpec::new().requests(&["write", "read", "change the server", "read", "read"]))
        .columns(&[
            StateColumn::new("writes").shown_as("version vector").short("vector").note("writes per server"),
            StateColumn::new("waiting").note("requests"),
        ])
        .messages(&[
            MessageLabel::new("READ", "needs {needs}").phase(words::REQUESTING),
            MessageLabel::new("VALUE", "vector {writes}").phase(words::REPLYING).reply().like("READ"),
            MessageLabel::new("WRITE", "needs {needs}").phase(words::REQUESTING),
            MessageLabel::new("DONE", "").phase(words::REPLYING).reply().like("WRITE"),
            MessageLabel::new("SYNC", "vector {writes}").capsule("writes"),
        ])
        .phases(&[&[words::REQUESTING, words::WAITING, words::REPLYING], &[words::SYNCING]])
        .meanings(&[
            ("writes", "how many writes from each server it has"),
            ("needs", "the writes that the server must have first"),
            ("read", "the writes that this session has seen"),
            ("written", "the writes that this session has made"),
            ("number", "the write’s sequence number at its server"),
        ]);
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver];

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Server(_) => ("server", RoleStyle::Coordinator),
            Self::Client(client) if client.pending_operation.is_some() => ("asking", RoleStyle::Candidate),
            Self::Client(_) => ("client", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        parts::declare(self, parts, env);
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        let is_client = matches!(all.process(process), Some(SessionGuarantees::Client(_)));
        if is_client && all.ghost().violations.values().any(|(one, other)| [*one, *other].contains(&process)) {
            parts.fill(PartItem::new("guarantee broken").style(PartStyle::Bad));
        }
    }

    fn state_row(&self, _: &LocalEnv, _: &Options) -> StateRow {
        match self {
            Self::Server(server) => {
                let request =
                    |waiting: &WaitingOperation| format!("{}’s {}", waiting.client, waiting.operation.label());
                StateRow::new("server")
                    .cell("writes", StateCell::slots(server.has.0.iter().copied()))
                    .cell("waiting", StateCell::list(server.waiting.iter().map(request)))
            }
            Self::Client(client) => StateRow::new("client")
                .note(format!("using {}", client.server))
                .pair("read set", by_server(&client.read))
                .pair("write set", by_server(&client.written)),
        }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        match self {
            Self::Server(server) => {
                summary.notes.push(("has", server.has.to_value()));
                if !server.waiting.is_empty() {
                    let waiting: Vec<ProcessId> = server.waiting.iter().map(|waiting| waiting.client).collect();
                    summary.notes.push(("waits", Value::processes(&waiting)));
                }
            }
            Self::Client(client) => {
                summary.notes.push(("at", client.server.to_value()));
                summary.notes.push(("read", client.read.to_value()));
                summary.notes.push(("written", client.written.to_value()));
            }
        }
        summary
    }
}

/// A client's vector isn't under the servers' headings, so it names them, as in “A: 0, B: 1.”
fn by_server(writes: &Writes) -> StateCell {
    StateCell::list(writes.0.iter().zip(0..).map(|(count, server)| format!("{}: {count}", ProcessId(server))))
}

impl Variables for SessionGuarantees {
    fn variables(&self) -> Vec<Variable> {
        match self {
            Self::Server(server) => {
                let waiting_value = |waiting: &WaitingOperation| {
                    Value::text(format!("{} wants to {}", waiting.client, waiting.operation.label()))
                };
                vec![
                    Variable::volatile("writes", server.has.to_value()),
                    Variable::volatile("waiting", Value::List(server.waiting.iter().map(waiting_value).collect())),
                ]
            }
            Self::Client(client) => vec![
                Variable::volatile("server", client.server.to_value()),
                Variable::volatile("read", client.read.to_value()),
                Variable::volatile("written", client.written.to_value()),
                Variable::volatile("operation", client.pending_operation.map(|operation| operation.label()).to_value()),
            ],
        }
    }
}
