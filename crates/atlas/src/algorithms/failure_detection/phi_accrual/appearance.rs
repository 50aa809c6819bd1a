//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for PhiAccrual {
    const TAKEAWAY: &'static str =
        "Suspicion can grow by degrees: faster where signs came regularly, slower where not.";
    const NEXT: &'static str = "swim";

    fn role(&self) -> Role {
        Role { name: "monitor", style: RoleStyle::Plain }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// One cell for each process whose heartbeat is late, with a question mark for each level of φ reached.
    fn summary(&self, _: u16) -> ProcessSummary {
        let late = self.others.iter().filter(|(_, watched)| watched.level > 0);
        let cell = |(process, watched): (&ProcessId, &Watched)| LogCell {
            text: format!("{process}{}", "?".repeat(watched.level as usize)),
            tint: watched.level,
            settled: watched.level == 3,
        };
        ProcessSummary { cells: late.map(cell).collect(), ..ProcessSummary::default() }
    }
}

impl Variables for PhiAccrual {
    fn variables(&self) -> Vec<Variable> {
        let Self { seq, others } = self;
        let per_process = |value: fn(&Watched) -> Value| {
            Value::List(others.iter().map(|(id, watched)| Value::text(format!("{id} {}", value(watched)))).collect())
        };
        vec![
            Variable::volatile("seq", *seq),
            Variable::volatile("mean interval", per_process(|watched| watched.window.mean().map(Time).to_value())),
            Variable::volatile(
                "deviation",
                per_process(|watched| Value::Time(Time(watched.window.variance().isqrt()))),
            ),
            Variable::volatile("levels reached", per_process(|watched| watched.level.to_value())),
        ]
    }
}
