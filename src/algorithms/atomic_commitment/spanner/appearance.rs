//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Spanner {
    const TAKEAWAY: &'static str =
        "Who knows how wrong the clocks may be can wait that long: later writes get later times.";
    const NEXT: &'static str = "calvin";
    const CLOCK: Option<ClockKind> = Some(ClockKind::Physical);
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide, IndicationKind::Deliver];

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Shard(shard) if shard.lock.is_some() => ("locked", RoleStyle::Holder),
            Self::Shard(_) => ("shard", RoleStyle::Coordinator),
            Self::Client(client) if client.open_request.is_some() => ("asking", RoleStyle::Candidate),
            Self::Client(_) => ("client", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn holdings(&self, own: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        let held = Holdings::from_summary(&self.summary(own.process_count));
        let Self::Shard(shard) = self else { return Some(held) };
        let ahead =
            shard.lock.as_ref().and_then(|writing| writing.timestamp.checked_sub(own.clock.0)).filter(|by| *by > 0);
        let (label, result) = ahead.map_or(("", String::new()), |by| ("ahead by", Time(by).to_string()));
        Some(Holdings { label: label.to_owned(), result, ..held })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        match self {
            Self::Shard(shard) => {
                (summary.cells, summary.first) = (shard.versions.cells(), 1);
                let timestamp =
                    shard.lock.as_ref().filter(|writing| writing.timestamp > 0).map(|writing| Time(writing.timestamp));
                summary.notes.extend(timestamp.map(|at| ("timestamp", Value::Time(at))));
            }
            Self::Client(client) => {
                summary
                    .notes
                    .extend(client.open_request.map(|request| ("wants to", Value::text(request.description()))));
            }
        }
        summary
    }
}

impl Variables for Spanner {
    fn variables(&self) -> Vec<Variable> {
        match self {
            Self::Shard(shard) => {
                let name = |(client, number): TransactionId| Value::text(format!("{client}{number}"));
                vec![
                    Variable::volatile("versions", shard.versions.to_value()),
                    Variable::volatile("last", Time(shard.last).to_value()),
                    Variable::volatile("lock", shard.lock.as_ref().map(|writing| name(writing.id)).to_value()),
                    Variable::volatile("reads that wait", shard.waiting_reads.len() as u32),
                ]
            }
            Self::Client(client) => {
                vec![Variable::volatile(
                    "operation",
                    client.open_request.map(|request| request.description()).to_value(),
                )]
            }
        }
    }
}
