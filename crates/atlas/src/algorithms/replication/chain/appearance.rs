//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::replication::client::CommandLog;

impl Appearance for Chain {
    const TAKEAWAY: &'static str =
        "Whatever the tail has, all servers before it have too: so the tail alone may answer.";
    const NEXT: &'static str = "craq";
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

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn holdings(&self, env: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        Some(Holdings::from_summary(&self.summary(env.process_count)))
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
        if names.is_empty() { "nobody".to_owned() } else { names.join(" → ") }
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
