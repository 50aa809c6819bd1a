//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::replication::client_view::client_row;
use crate::algorithms::replication::parts::client_parts;
use crate::sim::{Claim, PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for Craq {
    const TAKEAWAY: &'static str =
        "Every server can answer reads, as long as it checks with the tail when its data is dirty.";
    const NEXT: &'static str = "abd-register";
    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .tiers(&[&["client"]])
        .chain()
        .playground(
            PlaygroundSpec::new()
                .processes(6)
                .parameters(&[("clients", 3)])
                .requests(&["write", "read"])
                .every(4)
                .target(A),
        )
        .columns(&[
            StateColumn::new("versions").note("newest first").versions(),
            StateColumn::new("clean").shown_as("latest clean").short("clean").optional(),
        ])
        .messages(&[
            MessageLabel::new("REQUEST", "{command}"),
            MessageLabel::new("REPLY", "{value}").capsule("value").reply().like("REQUEST"),
            MessageLabel::new("UPDATE", "v{version} · {command}").phase(words::PROPAGATING),
            MessageLabel::new("ACK", "v{version}").phase(words::ACKNOWLEDGING).reply().like("UPDATE"),
            MessageLabel::new("WHICH", "").shown_as("VERSION-QUERY").phase(words::QUERYING),
            MessageLabel::new("VERSION", "v{version}").phase(words::QUERYING).reply(),
        ])
        .phases(&[
            &[words::PROPAGATING, words::COMMITTING, words::ACKNOWLEDGING],
            &[words::READING, words::QUERYING, words::REPLYING],
        ])
        .meanings(&[
            ("versions", "the stored values, by version number"),
            ("clean", "the latest version known to be committed"),
            ("version", "a version number"),
            ("number", "the client’s request number"),
            ("value", "the value that was read or written"),
        ]);
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver];

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Server(server) if server.newest() == server.clean => ("clean", RoleStyle::Informed),
            Self::Server(_) => ("dirty", RoleStyle::Holder),
            Self::Client(client) if client.open.is_some() => ("asking", RoleStyle::Candidate),
            Self::Client(_) => ("client", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
        let server = match self {
            Craq::Server(server) => server,
            Craq::Client(client) => return client_parts(parts, client),
        };
        let role = match env.me {
            HEAD => "head",
            me if me == options.tail() => "tail",
            _ => "middle",
        };
        parts.fill(if server.newest() == server.clean {
            PartItem::new(format!("clean {role}")).style(PartStyle::Good)
        } else {
            PartItem::new(format!("dirty {role}")).style(PartStyle::Waiting).symbol(PartSymbol::Question)
        });

        if env.me != options.tail() {
            parts.belief(ProcessId(env.me.0 + 1), PartItem::new("").style(PartStyle::Faint), Claim::Unjudged);
        }
        let version = |index: usize| {
            let version = &server.versions[index];
            let item = PartItem::new(format!("x={}", version.value));
            if version.number > server.clean {
                item.under("dirty").style(PartStyle::Waiting).symbol(PartSymbol::Question).pending(true)
            } else {
                item.under("clean").style(PartStyle::Good)
            }
        };
        parts.log("", server.versions.len(), version);
    }

    fn state_row(&self, env: &LocalEnv, options: &Options) -> StateRow {
        let server = match self {
            Self::Server(server) => server,
            Self::Client(client) => return client_row(client),
        };
        let role = match env.me {
            HEAD => "head",
            me if me == options.tail() => "tail",
            _ => "middle",
        };
        let item = |version: &Version| {
            let is_dirty = version.number > server.clean;
            let note = format!("v{} {}", version.number, if is_dirty { "dirty" } else { "clean" });
            CellItem::new(version.value).note(note).pending(is_dirty)
        };
        StateRow::new(role)
            .cell("versions", StateCell::versions(server.versions.iter().rev().map(item)))
            .cell("clean", StateCell::value(format!("v{}", server.clean)))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        match self {
            Self::Server(server) => {
                let cell = |version: &Version| LogCell {
                    text: version.value.to_string(),
                    tint: version.number,
                    settled: version.number <= server.clean,
                };
                summary.cells = server.versions.iter().map(cell).collect();
            }
            Self::Client(client) => {
                summary.notes.extend(client.open.map(|request| ("wants to", Value::text(request.text()))));
            }
        }
        summary
    }
}

impl Variables for Craq {
    fn variables(&self) -> Vec<Variable> {
        match self {
            Self::Server(server) => {
                let version_value = |version: &Version| Value::text(format!("{}: {}", version.number, version.value));
                vec![
                    Variable::volatile("versions", Value::List(server.versions.iter().map(version_value).collect())),
                    Variable::volatile("clean", server.clean),
                ]
            }
            Self::Client(client) => vec![
                Variable::volatile("operation", client.open.map(|request| request.text()).to_value()),
                Variable::volatile("number", client.number),
            ],
        }
    }
}
