//! How the pictures and the inspector show a process.

use super::shard::ShardRole;
use super::*;

use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts, StatePicture};

impl Appearance for Spanner {
    const TAKEAWAY: &'static str = "Waiting out a bounded clock error makes timestamps follow real-time order.";
    const NEXT: &'static str = "calvin";
    const VIEW: ViewSpec = view::VIEW;
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide, IndicationKind::Deliver];

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Shard(shard) if shard.lock.is_some() => ("locked", RoleStyle::Holder),
            Self::Shard(_) => ("shard", RoleStyle::Coordinator),
            Self::Client(client) if client.pending_request.is_some() => ("asking", RoleStyle::Candidate),
            Self::Client(_) => ("client", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn state_picture(view: &GlobalState<'_, Self>) -> Option<StatePicture> {
        Some(super::picture::draw(view))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
        parts.place(u32::from(matches!(self, Spanner::Shard(_))));
        let shard = match self {
            Spanner::Shard(shard) => shard,
            Spanner::Client(Client { pending_request: Some(request), .. }) => {
                return parts.fill(PartItem::new(request.description()).style(PartStyle::Active));
            }
            Spanner::Client(_) => return parts.fill(PartItem::new("client")),
        };
        let key = if env.me == X { 'x' } else { 'y' };
        let earliest = env.clock.0.saturating_sub(options.epsilon);
        parts.fill(match &shard.lock {
            Some(write) if write.role != ShardRole::Participant && write.timestamp >= earliest.max(1) => {
                PartItem::new(format!("waits {} ms more", (write.timestamp - earliest) / MILLISECOND))
                    .style(PartStyle::Waiting)
            }
            Some(_) => PartItem::new("locked").style(PartStyle::Waiting).symbol(PartSymbol::Lock),
            None => PartItem::new(format!("shard for {key}")),
        });
        parts.clock(env.clock.0 as i64, 400 * MILLISECOND as i64, 0);

        let item = |at: u64, value: u32| {
            let timestamp = if at == 0 { "no time yet".to_owned() } else { format!("at {}", at / MILLISECOND) };
            PartItem::new(format!("{key}={value}")).under(timestamp).color(0)
        };
        let versions = &shard.versions.0;
        let locked = shard.lock.as_ref().map(|write| (write.timestamp, write.value));
        parts.log("", versions.len() + usize::from(locked.is_some()), |index| {
            let (at, value) = versions.get(index).copied().or(locked).unwrap_or_default();
            item(at, value).pending(index >= versions.len())
        });
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        if let Some((_, one, other)) = all.ghost().inversion.filter(|(client, ..)| *client == process) {
            let [earlier, later] = [one.min(other), one.max(other)].map(|at| at / MILLISECOND);
            parts.fill(PartItem::new(format!("got {earlier} after {later}")).style(PartStyle::Bad));
        }
    }

    fn state_row(&self, env: &LocalEnv, options: &Self::Options) -> StateRow {
        view::state_row(self, env, options)
    }

    fn shown_fields(message: &Self::Message) -> Vec<(&'static str, Value)> {
        view::shown_fields(message)
    }

    fn settings_note(settings: &PlanSettings<'_>) -> Option<String> {
        Some(view::settings_note(settings))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        match self {
            Self::Shard(shard) => {
                (summary.cells, summary.first) = (shard.versions.cells(), 1);
                let timestamp =
                    shard.lock.as_ref().filter(|write| write.timestamp > 0).map(|write| Time(write.timestamp));
                summary.notes.extend(timestamp.map(|at| ("timestamp", Value::Time(at))));
            }
            Self::Client(client) => {
                summary
                    .notes
                    .extend(client.pending_request.map(|request| ("wants to", Value::text(request.description()))));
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
                    Variable::volatile("lock", shard.lock.as_ref().map(|write| name(write.id)).to_value()),
                    Variable::volatile("reads that wait", shard.waiting_reads.len() as u32),
                ]
            }
            Self::Client(client) => {
                vec![Variable::volatile(
                    "operation",
                    client.pending_request.map(|request| request.description()).to_value(),
                )]
            }
        }
    }
}
