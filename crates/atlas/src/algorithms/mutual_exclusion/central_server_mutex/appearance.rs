//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for CentralServerMutex {
    const TAKEAWAY: &'static str = "With one server, entering takes few messages; but if it crashes, nobody can enter.";
    const NEXT: &'static str = "ricart-agrawala";
    const CHARTED: &'static [&'static str] = &["queue"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Enter];

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Server(_) => ("server", RoleStyle::Coordinator),
            Self::Client(State::Released) => ("released", RoleStyle::Plain),
            Self::Client(State::Wanted) => ("wanted", RoleStyle::Candidate),
            Self::Client(State::Held) => ("held", RoleStyle::Holder),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn holdings(&self, _: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        let Self::Server(server) = self else { return Some(Holdings::default()) };
        let queue: Vec<String> = server.queue.iter().map(ToString::to_string).collect();
        Some(match server.holder {
            None => Holdings::state("nobody is inside"),
            Some(holder) if queue.is_empty() => Holdings::state(format!("{holder} is inside")),
            Some(holder) => Holdings::state(format!("{holder} is inside, next: {}", queue.join(", "))),
        })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if let Self::Server(server) = self {
            summary.notes.extend(server.holder.map(|holder| ("holder", holder.to_value())));
            let cell = |process: &ProcessId| LogCell { text: process.to_string(), tint: 0, settled: true };
            summary.cells = server.queue.iter().map(cell).collect();
        }
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        let waiting = match self {
            Self::Server(server) => server.queue.len(),
            Self::Client(_) => 0,
        };
        vec![waiting as u32]
    }
}

impl Variables for CentralServerMutex {
    fn variables(&self) -> Vec<Variable> {
        match self {
            Self::Server(server) => vec![
                Variable::volatile("role", "server"),
                Variable::volatile("holder", server.holder.to_value()),
                Variable::volatile("queue", server.queue.to_value()),
            ],
            Self::Client(state) => vec![Variable::volatile("state", state.to_value())],
        }
    }
}
