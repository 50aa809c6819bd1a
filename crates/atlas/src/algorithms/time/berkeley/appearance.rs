//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Berkeley {
    const TAKEAWAY: &'static str = "Clocks can agree on their mean, although nobody knows the right time.";
    const NEXT: &'static str = "ntp-offset";
    const HAS_LEADER: bool = true;
    const CLOCK: Option<ClockKind> = Some(ClockKind::Physical);

    fn role(&self) -> Role {
        match (self.is_master, self.last_adjustment) {
            (true, _) => Role { name: "master", style: RoleStyle::Leader },
            (false, Some(adjusted)) if adjusted.round == self.round => {
                Role { name: "adjusted client", style: RoleStyle::Informed }
            }
            (false, _) => Role { name: "client", style: RoleStyle::Plain },
        }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn holdings(&self, env: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        let is_polling = self.is_master && self.polled_at.is_some();
        let needed_and_total = (env.process_count, env.process_count);
        let clocks_read = is_polling.then(|| HeldCount::new("clocks read", self.estimates.keys(), needed_and_total));
        Some(Holdings::result("", env.clock).with_count(clocks_read))
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if self.is_master && self.polled_at.is_some() {
            let have = self.estimates.len() as u16;
            summary.pips.push(QuorumProgress {
                label: "clocks read".to_owned(),
                have,
                of: process_count,
                enough: process_count,
            });
        } else if self.is_master && !self.agreeing.is_empty() {
            summary.notes.push(("mean of", Value::processes(&self.agreeing)));
        }
        if let Some(Adjustment { by, .. }) = self.last_adjustment {
            summary.notes.push(("adjusted", signed_duration_text(by)));
        }
        summary
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let awaited = self.polled_at.is_some() && !self.estimates.contains_key(&from);
        (awaited && matches!(message, Message::Time { round, .. } if *round == self.round)).then_some(0)
    }
}

impl Variables for Berkeley {
    fn variables(&self) -> Vec<Variable> {
        let Self { is_master, round, polled_at, estimates, agreeing, last_adjustment: adjusted } = self;
        let adjusted = adjusted.map_or(Value::Nothing, |adjusted| signed_duration_text(adjusted.by));
        let mut variables = vec![Variable::volatile("round", *round), Variable::volatile("adjusted", adjusted)];
        if *is_master {
            let ahead = estimates.iter().map(|(process, estimate)| {
                Value::text(format!("{process} {} ± {}", signed_duration_text(estimate.ahead), Time(estimate.err)))
            });
            variables.push(Variable::volatile("polled", polled_at.map_or(Value::Nothing, Value::Time)));
            variables.push(Variable::volatile("ahead", Value::List(ahead.collect())));
            variables.push(Variable::volatile("S", Value::processes(agreeing)));
        }
        variables
    }
}
