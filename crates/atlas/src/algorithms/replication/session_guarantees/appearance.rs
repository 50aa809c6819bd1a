//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for SessionGuarantees {
    const TAKEAWAY: &'static str = "Who remembers what it has seen can change the server, and never goes back in time.";
    const NEXT: &'static str = "crdt-or-set";
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver];

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Server(_) => ("server", RoleStyle::Coordinator),
            Self::Client(client) if client.pending_operation.is_some() => ("asking", RoleStyle::Candidate),
            Self::Client(_) => ("client", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// One cell for each server: how many of the writes accepted there this server has, or this client knows of.
    fn holdings(&self, _: &LocalEnv, _: &Options) -> Option<Holdings> {
        let known = match self {
            Self::Server(server) => server.has.clone(),
            Self::Client(client) => client.known_writes(),
        };
        let cell = |(server, number): (u16, &u32)| HeldCell {
            settled: *number > 0,
            ..HeldCell::new(ProcessId(server), number)
        };
        Some(Holdings::cells((0..).zip(&known.0).map(cell)))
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

impl Client {
    /// All writes that it has made or read.
    pub(super) fn known_writes(&self) -> Writes {
        let mut known = self.read.clone();
        known.merge(&self.written);
        known
    }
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
