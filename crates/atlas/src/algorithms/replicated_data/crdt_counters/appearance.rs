//! How the pictures and the inspector show a replica.

use super::*;

impl Appearance for CrdtCounters {
    const TAKEAWAY: &'static str = "If each replica counts in its own cell, merging in any order gives the same sum.";
    const NEXT: &'static str = "crdt-or-set";
    const CHARTED: &'static [&'static str] = &["updates"];

    fn role(&self) -> Role {
        if self.new_updates_from.is_empty() {
            Role { name: "replica", style: RoleStyle::Plain }
        } else {
            Role { name: "has news", style: RoleStyle::Informed }
        }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// The replica's value, with the entries of a counter as columns. Those that the last merge raised are tinted.
    fn holdings(&self, env: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        let value = self.state.crdt.value().to_value();
        Some(Holdings {
            label: "reads".to_owned(),
            result: value.to_string(),
            ..Holdings::from_summary(&self.summary(env.process_count))
        })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        summary.notes.push(("value", self.state.crdt.value().to_value()));
        match &self.state.crdt {
            Crdt::GCounter { p } => summary.vector = self.columns(p),
            Crdt::PnCounter { p, m } => {
                summary.vector = self.columns(p);
                summary.notes.push(("M", m.to_value()));
            }
            Crdt::LwwRegister { t, .. } => summary.notes.push(("t", t.to_value())),
        }
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.state.update_counts.iter().sum()]
    }
}

impl CrdtCounters {
    fn columns(&self, entries: &PerProcess) -> Vec<VectorEntry> {
        let column = |(&number, replica)| VectorEntry { number, news: self.new_updates_from.contains(&replica) };
        entries.iter().zip(ProcessId::all(u16::MAX)).map(column).collect()
    }
}

impl State {
    pub(super) fn fields(&self) -> Vec<(&'static str, Value)> {
        match &self.crdt {
            Crdt::GCounter { p } => vec![("P", p.to_value())],
            Crdt::PnCounter { p, m } => vec![("P", p.to_value()), ("M", m.to_value())],
            Crdt::LwwRegister { x, t } => vec![("x", x.to_value()), ("t", t.to_value())],
        }
    }
}

impl Variables for State {
    fn variables(&self) -> Vec<Variable> {
        let parts = [vec![("value", self.crdt.value().to_value())], self.fields()].concat();
        parts.into_iter().map(|(name, value)| Variable::durable(name, value)).collect()
    }
}
