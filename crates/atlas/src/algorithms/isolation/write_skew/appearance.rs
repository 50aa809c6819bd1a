//! How the pictures and the inspector show a process.

use super::*;
use crate::sim::{Claim, PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for WriteSkew {
    const TAKEAWAY: &'static str = "Transactions that write different rows can still invalidate each other’s reads.";
    const NEXT: &'static str = "optimistic-concurrency";
    const VIEW: ViewSpec = view::VIEW;
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide, IndicationKind::Abort];

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, _: &Options) {
        match self {
            Self::Database(database) => {
                let row = |(doctor, row): (&ProcessId, &Row)| {
                    let item = PartItem::new(doctor);
                    if row.on_call {
                        item.under("on call").style(PartStyle::Good)
                    } else {
                        item.under("off call").style(PartStyle::Faint)
                    }
                };
                parts.cells("rows", database.rows.iter().map(row));
                let on_call = database.doctors_on_call().len() as i64;
                let style = if on_call == 0 { PartStyle::Bad } else { PartStyle::Good };
                parts.gauge(
                    "doctors on call",
                    PartItem::new(on_call).style(style),
                    (on_call, database.rows.len() as i64),
                    Some(1),
                );
                if on_call == 0 {
                    parts.fill(PartItem::new("no doctor on call").style(PartStyle::Bad));
                }
            }
            Self::Doctor(doctor) => {
                let fill = if doctor.on_call {
                    PartItem::new("on call").style(PartStyle::Good)
                } else {
                    PartItem::new("off call").style(PartStyle::Faint).symbol(PartSymbol::Down)
                };
                parts.fill(fill);

                // A doctor goes on with signing off only if the snapshot shows another doctor on call.
                let (Transaction::Thinking { on_call, snapshot } | Transaction::Committing { on_call, snapshot }) =
                    doctor.transaction
                else {
                    return parts.keep_room();
                };
                let read = PartItem::new("covered").under("read").style(PartStyle::Good);
                let write = PartItem::new(if on_call { "sign on" } else { "sign off" })
                    .under("write")
                    .style(PartStyle::Waiting);
                parts.cells("transaction", (!on_call).then_some(read).into_iter().chain([write.pending(true)]));
                parts.belief(
                    DATABASE,
                    PartItem::new(format!("snapshot {snapshot}")).style(PartStyle::Active),
                    Claim::Unjudged,
                );
            }
        }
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
