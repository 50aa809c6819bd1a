//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for RemoteCall {
    const TAKEAWAY: &'static str =
        "A lost answer looks like a lost call: a number on each call makes it safe to ask again.";
    const NEXT: &'static str = "two-generals";
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver];

    fn role(&self) -> Role {
        let (name, style) = match () {
            () if self.is_server => ("server", RoleStyle::Coordinator),
            () if !self.waiting.is_empty() => ("calling", RoleStyle::Candidate),
            () => ("idle", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn holdings(&self, _: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        Some(match (self.is_server, self.waiting.is_empty()) {
            (true, _) => Holdings::result("charged", self.stable.total),
            (false, false) => Holdings::state("waits"),
            (false, true) => Holdings::default(),
        })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if self.stable.total > 0 {
            summary.notes.push(("total", self.stable.total.to_value()));
        }
        if !self.waiting.is_empty() {
            summary.notes.push(("waits for", waiting_value(&self.waiting)));
        }
        summary
    }
}

impl Variables for RemoteCall {
    fn variables(&self) -> Vec<Variable> {
        let mut variables = vec![Variable::volatile("waiting", waiting_value(&self.waiting))];
        variables.extend(self.stable.variables());
        variables
    }
}

fn waiting_value(waiting: &Map<u32, u32>) -> Value {
    let calls: Vec<String> = waiting.keys().map(|number| format!("call {number}")).collect();
    if calls.is_empty() { Value::Nothing } else { Value::text(calls.join(", ")) }
}
