//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for SuzukiKasami {
    const TAKEAWAY: &'static str = "The token comes to whoever asks for it, and its holder enters without any message.";
    const NEXT: &'static str = "raymond";
    const CHARTED: &'static [&'static str] = &["queue"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Enter];

    fn role(&self) -> Role {
        let (name, style) = match (self.state, &self.token) {
            (State::Released, None) => ("released", RoleStyle::Plain),
            (State::Released, Some(_)) => ("token", RoleStyle::Informed),
            (State::Wanted, _) => ("wanted", RoleStyle::Candidate),
            (State::Held, _) => ("held", RoleStyle::Holder),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn holdings(&self, _: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        let next = self.token.as_ref().map(|token| token.queue.first());
        Some(match (next, self.state) {
            (Some(Some(next)), _) => Holdings::result("has the token, next:", next),
            (Some(None), _) => Holdings::settled("has the token"),
            (None, State::Wanted) => Holdings::state("waits for the token"),
            (None, _) => Holdings::default(),
        })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        summary.notes.push(("RN", self.request_numbers.to_value()));
        if let Some(token) = &self.token {
            summary.notes.push(("LN", token.last_served.to_value()));
            let cell = |process: &ProcessId| LogCell { text: process.to_string(), tint: 0, settled: true };
            summary.cells = token.queue.iter().map(cell).collect();
        }
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.token.as_ref().map_or(0, |token| token.queue.len() as u32)]
    }
}

impl Variables for SuzukiKasami {
    fn variables(&self) -> Vec<Variable> {
        let token = self.token.as_ref();
        vec![
            Variable::volatile("state", self.role().name),
            Variable::volatile("RN", self.request_numbers.to_value()),
            Variable::volatile("LN", token.map(|token| &token.last_served).to_value()),
            Variable::volatile("Q", token.map(|token| &token.queue).to_value()),
        ]
    }
}
