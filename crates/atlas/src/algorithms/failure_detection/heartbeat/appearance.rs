//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Heartbeat {
    const TAKEAWAY: &'static str = "Silence alone cannot tell a process that has crashed from one that is slow.";
    const NEXT: &'static str = "phi-accrual";

    fn role(&self) -> Role {
        Role { name: "monitor", style: RoleStyle::Plain }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        let cell = |q: &ProcessId| LogCell { text: format!("{q}?"), tint: 0, settled: false };
        summary.cells.extend(self.suspected.keys().map(cell));
        summary.notes.push(("timeout", Value::Time(Time(self.longest_timeout()))));
        if self.mistakes > 0 {
            summary.notes.push(("mistakes", self.mistakes.into()));
        }
        summary
    }
}

impl Variables for Heartbeat {
    fn variables(&self) -> Vec<Variable> {
        let Self { seq, period, alive, timeout, last, suspected, mistakes, last_restored_at: _, has_recovered: _ } =
            self;
        let mut variables = vec![Variable::volatile("seq", *seq)];
        if timeout.is_empty() {
            variables.push(Variable::volatile("T", Value::Time(Time(*period))));
            variables.push(Variable::volatile("alive", Value::processes(alive)));
        } else {
            let time_value = |micros: &u64| Value::Time(Time(*micros));
            variables.push(Variable::volatile("timeout", Value::List(timeout.values().map(time_value).collect())));
            variables.push(Variable::volatile("last", Value::List(last.values().map(|&seq| seq.into()).collect())));
        }
        variables.push(Variable::volatile("suspected", Value::processes(suspected.keys())));
        variables.push(Variable::volatile("mistakes", *mistakes));
        variables
    }
}
