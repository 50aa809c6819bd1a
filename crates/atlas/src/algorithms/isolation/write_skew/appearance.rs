//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for WriteSkew {
    const TAKEAWAY: &'static str = "Two transactions that write different rows can still spoil what both have read.";
    const NEXT: &'static str = "percolator";
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide, IndicationKind::Abort];

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Database(_) => ("database", RoleStyle::Coordinator),
            Self::Doctor(Doctor { on_call: true, .. }) => ("on call", RoleStyle::Holder),
            Self::Doctor(_) => ("off call", RoleStyle::Retired),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn holdings(&self, env: &LocalEnv, _: &Options) -> Option<Holdings> {
        Some(match self {
            Self::Database(database) => {
                let (on_call, doctor_count) = (database.doctors_on_call(), env.process_count - 1);
                Holdings::default().with_count(HeldCount::new("on call", &on_call, (1, doctor_count)))
            }
            Self::Doctor(doctor) => match doctor.transaction {
                Transaction::None if doctor.on_call => Holdings::state("on call"),
                Transaction::None => Holdings::settled("off call"),
                _ if doctor.on_call => Holdings::state("wants to sign off"),
                _ => Holdings::state("wants to sign on"),
            },
        })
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
    fn snapshot(&self) -> Option<CommitNumber> {
        match self.transaction {
            Transaction::None | Transaction::Reading { .. } => None,
            Transaction::Thinking { snapshot, .. } | Transaction::Committing { snapshot, .. } => Some(snapshot),
        }
    }
}

impl Transaction {
    fn label(self) -> &'static str {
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
