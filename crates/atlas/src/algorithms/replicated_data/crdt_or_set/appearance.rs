//! How the pictures and the inspector show a replica.

use super::*;

impl Appearance for CrdtOrSet {
    const TAKEAWAY: &'static str = "If every add has its own tag, a remove takes only the adds that it has seen.";
    const NEXT: &'static str = "crdt-rga";
    const CHARTED: &'static [&'static str] = &["elements", "removed"];

    fn role(&self) -> Role {
        Role { name: "replica", style: RoleStyle::Plain }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// The elements with their tags. The colour tells which replica added them.
    fn holdings(&self, _: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        let cell = |pair: &Tagged| HeldCell::new(format!("{}{}", pair.tag.0, pair.tag.1), pair.element);
        let present = &self.state.crdt.present;
        Some(if present.is_empty() { Holdings::state("nothing") } else { Holdings::cells(present.iter().map(cell)) })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let cell = |pair: &Tagged| LogCell { text: pair.label(), tint: u32::from(pair.tag.0.0) + 1, settled: true };
        let OrSet { present, removed } = &self.state.crdt;
        let mut summary = ProcessSummary { cells: present.iter().map(cell).collect(), ..ProcessSummary::default() };
        if !removed.is_empty() {
            summary.notes.push(("removed", pairs_value(removed)));
        }
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        let OrSet { present, removed } = &self.state.crdt;
        vec![present.len() as u32, removed.len() as u32]
    }
}

impl Tagged {
    /// “1·A2” is element 1 with the second tag of A.
    fn label(&self) -> String {
        let (replica, number) = self.tag;
        format!("{}·{replica}{number}", self.element)
    }
}

impl State {
    pub(super) fn fields(&self) -> Vec<(&'static str, Value)> {
        vec![("S", pairs_value(&self.crdt.present)), ("T", pairs_value(&self.crdt.removed))]
    }
}

fn pairs_value(pairs: &Set<Tagged>) -> Value {
    Value::List(pairs.iter().map(|pair| Value::text(pair.label())).collect())
}

impl Variables for State {
    fn variables(&self) -> Vec<Variable> {
        let parts = [vec![("value", self.crdt.elements().to_value())], self.fields()].concat();
        parts.into_iter().map(|(name, value)| Variable::durable(name, value)).collect()
    }
}

impl ToValue for Elements {
    fn to_value(&self) -> Value {
        let elements: Vec<String> = (0..16).filter(|bit| self.0 >> bit & 1 == 1).map(|bit| bit.to_string()).collect();
        Value::text(format!("{{{}}}", elements.join(", ")))
    }
}
