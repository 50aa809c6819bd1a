//! How the pictures and the inspector show a process.

use super::*;
use crate::sim::{PartItem, PartStyle, ProcessParts};

impl Appearance for Percolator {
    const TAKEAWAY: &'static str =
        "The primary row decides the outcome, so any client can clean up after one that crashed.";
    const NEXT: &'static str = "spanner-commit-wait";
    const VIEW: ViewSpec = view::VIEW;
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide, IndicationKind::Deliver];

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        parts.place(0);
        match self {
            Self::Oracle(last) => parts.cells("", [PartItem::new(format!("time {last}")).style(PartStyle::Faint)]),
            Self::Account(account) => super::parts::account(parts, account, env.me),
            Self::Client(client) => super::parts::client(parts, client),
        }
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        if let Some((_, primary, secondary)) = all.ghost().inconsistent_read.filter(|(reader, ..)| *reader == process) {
            parts.fill(PartItem::new(format!("wrong sum: {primary} + {secondary}")).style(PartStyle::Bad));
        }
    }

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Oracle(_) => ("oracle", RoleStyle::Coordinator),
            Self::Account(Account { lock: None, .. }) => ("row", RoleStyle::Plain),
            Self::Account(_) => ("locked", RoleStyle::Holder),
            Self::Client(client) if client.phase == Phase::Idle => ("client", RoleStyle::Plain),
            Self::Client(_) => ("at work", RoleStyle::Candidate),
        };
        Role { name, style }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn state_row(&self, env: &LocalEnv, _: &Self::Options) -> StateRow {
        view::state_row(self, env)
    }

    fn shown_fields(message: &Self::Message) -> Vec<(&'static str, Value)> {
        view::shown_fields(message)
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        match self {
            Self::Oracle(last_issued) => summary.notes.push(("last", last_issued.to_value())),
            Self::Account(account) => {
                let cell = |(commit, start): (&Timestamp, &Timestamp)| LogCell {
                    text: account.data.get(start).map_or(String::new(), ToString::to_string),
                    tint: *commit,
                    settled: true,
                };
                summary.cells = account.write.iter().map(cell).collect();
                summary.notes.extend(account.lock.map(|start| ("locked by", start.to_value())));
            }
            Self::Client(client) if client.phase != Phase::Idle => {
                summary.notes.push(("start", client.start.to_value()));
                summary.notes.push(("phase", client.phase.label().into()));
            }
            Self::Client(_) => {}
        }
        summary
    }
}

impl Phase {
    fn label(self) -> &'static str {
        match self {
            Phase::Idle => "none",
            Phase::Starting => "starting",
            Phase::Reading => "reading",
            Phase::Locking(_) => "locking",
            Phase::AwaitingCommitTs => "wants a commit time",
            Phase::Committing(_) => "committing",
        }
    }
}

impl Variables for Percolator {
    fn variables(&self) -> Vec<Variable> {
        let column_value = |entries: &Map<Timestamp, u32>| {
            Value::List(entries.iter().map(|(ts, value)| Value::text(format!("{ts}: {value}"))).collect())
        };
        match self {
            Self::Oracle(last) => vec![Variable::volatile("last", *last)],
            Self::Account(account) => vec![
                Variable::volatile("data", column_value(&account.data)),
                Variable::volatile("lock", account.lock.to_value()),
                Variable::volatile("write", column_value(&account.write)),
            ],
            Self::Client(client) => vec![
                Variable::volatile("phase", client.phase.label()),
                Variable::volatile("start", client.start),
                Variable::volatile("amount", client.amount),
                Variable::volatile(
                    "read",
                    Value::List(
                        client.balances.iter().map(|(row, value)| Value::text(format!("{row}: {value}"))).collect(),
                    ),
                ),
            ],
        }
    }
}
