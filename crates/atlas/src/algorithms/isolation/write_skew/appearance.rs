//! How the pictures and the inspector show a process.

use super::*;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for WriteSkew {
    const TAKEAWAY: &'static str = "Transactions that write different rows can still invalidate each other’s reads.";
    const NEXT: &'static str = "optimistic-concurrency";
    const VIEW: ViewSpec = view::VIEW;
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide, IndicationKind::Abort];

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, _: &Options) {
        parts.place(u32::from(matches!(self, Self::Database(_))));
        match self {
            Self::Database(database) => {
                let row = |(doctor, row): (&ProcessId, &Row)| match row.on_call {
                    true => PartItem::new(doctor).under("on call").style(PartStyle::Good),
                    false => PartItem::new(doctor).under("off call"),
                };
                parts.cells("roster", database.rows.iter().map(row));
                if database.doctors_on_call().is_empty() {
                    parts.fill(PartItem::new("no doctor on call").style(PartStyle::Bad));
                }
            }
            Self::Doctor(doctor) => {
                parts.fill(match (doctor.is_leaving(), doctor.on_call) {
                    (true, _) => PartItem::new("signing off").style(PartStyle::Waiting).symbol(PartSymbol::Down),
                    (false, true) => PartItem::new("on call").style(PartStyle::Good),
                    (false, false) => PartItem::new("off call").style(PartStyle::Faint).symbol(PartSymbol::Down),
                });
            }
        }
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        let Some(Self::Doctor(doctor)) = all.process(process) else { return };

        // It signs off only if its snapshot shows another doctor on call. With two doctors, that must be the other one.
        let mut colleagues = ProcessId::all(all.count()).filter(|other| ![DATABASE, process].contains(other));
        let (true, Some(colleague), None) = (doctor.is_leaving(), colleagues.next(), colleagues.next()) else {
            return parts.keep_room();
        };
        let is_stale = matches!(all.process(DATABASE), Some(Self::Database(database)) if !database.doctors_on_call().contains(&colleague));
        let seen =
            PartItem::new(colleague).under("on call").style(if is_stale { PartStyle::Bad } else { PartStyle::Good });
        parts.cells(if is_stale { "stale snapshot" } else { "snapshot" }, [seen]);
    }

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Database(_) => ("database", RoleStyle::Coordinator),
            Self::Doctor(Doctor { on_call: true, .. }) => ("on call", RoleStyle::Holder),
            Self::Doctor(_) => ("off call", RoleStyle::Retired),
        };
        Role { name, style }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn state_row(&self, _: &LocalEnv, _: &Self::Options) -> StateRow {
        view::state_row(self)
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
            Self::Database(database) => {
                let cell = |(doctor, row): (&ProcessId, &Row)| LogCell {
                    text: format!("{doctor} {}", if row.on_call { "on" } else { "off" }),
                    tint: u32::from(row.on_call),
                    settled: true,
                };
                summary.cells = database.rows.iter().map(cell).collect();
                summary.notes.push(("commits", database.commits.to_value()));
            }
            Self::Doctor(doctor) => {
                summary.notes.extend(doctor.snapshot().map(|snapshot| ("read after commit", snapshot.to_value())));
            }
        }
        summary
    }
}

impl Doctor {
    /// The commit after which the doctor has read the rota.
    pub(super) fn snapshot(&self) -> Option<CommitNumber> {
        match self.transaction {
            Transaction::None | Transaction::Reading { .. } => None,
            Transaction::Thinking { snapshot, .. } | Transaction::Committing { snapshot, .. } => Some(snapshot),
        }
    }
}

impl Transaction {
    pub(super) fn label(self) -> &'static str {
        match self {
            Transaction::None => "none",
            Transaction::Reading { .. } => "reading",
            Transaction::Thinking { .. } => "deciding",
            Transaction::Committing { .. } => "committing",
        }
    }
}

impl Variables for WriteSkew {
    fn variables(&self) -> Vec<Variable> {
        match self {
            Self::Database(database) => vec![
                Variable::volatile("on call", database.doctors_on_call().to_value()),
                Variable::volatile("commits", database.commits),
            ],
            Self::Doctor(doctor) => vec![
                Variable::volatile("state", self.role().name),
                Variable::volatile("transaction", doctor.transaction.label()),
                Variable::volatile("read after commit", doctor.snapshot().to_value()),
            ],
        }
    }
}

impl Doctor {
    fn is_leaving(&self) -> bool {
        matches!(
            self.transaction,
            Transaction::Thinking { on_call: false, .. } | Transaction::Committing { on_call: false, .. }
        )
    }
}
