//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Craq {
    const TAKEAWAY: &'static str =
        "Every copy may answer, if it asks the tail whenever it has something newer than that.";
    const NEXT: &'static str = "abd-register";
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

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// A server's versions, with the dirty ones dashed; or a client's pending request.
    fn holdings(&self, _: &LocalEnv, _: &Options) -> Option<Holdings> {
        Some(match self {
            Self::Server(server) => Holdings::cells(server.versions.iter().map(|version| {
                let cell = HeldCell::new("", version.value);
                HeldCell { settled: version.number <= server.clean, ..cell }
            })),
            Self::Client(client) => match client.open {
                Some(Request::Read) => Holdings::state("reads"),
                Some(Request::Write(value)) => Holdings::state(format!("writes {value}")),
                None => Holdings::default(),
            },
        })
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
