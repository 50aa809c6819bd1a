//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Cristian {
    const TAKEAWAY: &'static str =
        "Whoever asks for the time may be wrong by half of what the question and the reply took.";
    const NEXT: &'static str = "berkeley";
    const CLOCK: Option<ClockKind> = Some(ClockKind::Physical);

    fn role(&self) -> Role {
        match (self.is_server, self.slewing, self.t0, self.reading) {
            (true, ..) => Role { name: "server", style: RoleStyle::Coordinator },
            (_, true, ..) => Role { name: "slows its clock", style: RoleStyle::Holder },
            (_, _, Some(_), _) => Role { name: "waits for the time", style: RoleStyle::Candidate },
            (.., Some(_)) => Role { name: "has read the time", style: RoleStyle::Informed },
            (.., None) => Role { name: "client", style: RoleStyle::Plain },
        }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn holdings(&self, env: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        Some(Holdings::result("", env.clock))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if let Some(reading) = self.reading {
            summary.notes.push(("was off by", signed_duration_text(-reading.gap())));
            summary.notes.push(("±", Value::Time(Time(reading.err))));
        }
        summary
    }
}

impl Variables for Cristian {
    fn variables(&self) -> Vec<Variable> {
        let Self { is_server, rid, t0, reading, slewing } = self;
        if *is_server {
            return vec![Variable::volatile("role", "time server")];
        }
        let from_reading = |value: fn(&Reading) -> Value| reading.as_ref().map_or(Value::Nothing, value);
        vec![
            Variable::volatile("rid", *rid),
            Variable::volatile("T0", t0.map_or(Value::Nothing, Value::Time)),
            Variable::volatile("T1", from_reading(|reading| Value::Time(reading.t1))),
            Variable::volatile("RTT", from_reading(|reading| Value::Time(Time(reading.rtt)))),
            Variable::volatile("target", from_reading(|reading| Value::Time(reading.target))),
            Variable::volatile("gap", from_reading(|reading| signed_duration_text(reading.gap()))),
            Variable::volatile("err", from_reading(|reading| Value::Time(Time(reading.err)))),
            Variable::volatile("slewing", *slewing),
        ]
    }
}
