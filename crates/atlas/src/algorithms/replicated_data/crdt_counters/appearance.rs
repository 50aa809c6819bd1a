//! How the pictures and the inspector show a replica.

use super::*;
use crate::sim::{NetworkLayout, PartItem, PartStyle, ProcessParts};

/// A larger count is drawn as one number for each replica.
const MAX_BLOCKS: u64 = 8;

impl Appearance for CrdtCounters {
    const TAKEAWAY: &'static str = "If updates only grow the state and merging is commutative, associative, and idempotent, the replicas converge.";
    const NEXT: &'static str = "crdt-or-set";
    const VIEW: ViewSpec = ViewSpec::new()
        .plain_role("replica")
        .settings(include_str!("settings.tsv"))
        .layout(NetworkLayout::Rows, &[""])
        .playground(PlaygroundSpec::new().requests(&["increment", "increment", "decrement"]))
        .columns(&[
            StateColumn::new("P").shown_as("increments (P)").short("P").slots(),
            StateColumn::new("M").shown_as("decrements (M)").short("M").slots(),
            StateColumn::new("value"),
            StateColumn::new("t").shown_as("timestamp").short("time").note("ms, writer"),
        ])
        .messages(&[
            MessageLabel::new("STATE", "increments {P} · decrements {M} · value {x} · timestamp {t}").capsule("P")
        ])
        .phases(&[&[words::UPDATING, words::SENDING, words::MERGING]])
        .meanings(&[
            ("P", "the increments made by each replica"),
            ("M", "the decrements made by each replica"),
            ("value", "what a read returns"),
            ("x", "the register’s value"),
            ("t", "the timestamp of the last write"),
            ("news of", "the replicas whose updates the last merge added"),
        ]);
    const CHARTED: &'static [&'static str] = &["updates"];

    fn role(&self) -> Role {
        if self.new_updates_from.is_empty() {
            Role { name: "replica", style: RoleStyle::Plain }
        } else {
            Role { name: "has news", style: RoleStyle::Informed }
        }
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        parts.place(0);
        let crdt = &self.state.crdt;
        parts.fill(PartItem::new("").color_of(env.me));
        let value = crdt.value();
        parts.gauge(
            "",
            PartItem::new(value.map_or("none".to_owned(), |value| value.to_string())),
            (value.unwrap_or(0), 0),
            None,
        );

        match crdt {
            Crdt::GCounter { p } => {
                // While they are few, each increment is a block in the color of the replica that counted it.
                if p.iter().map(|count| u64::from(*count)).sum::<u64>() <= MAX_BLOCKS {
                    parts.cells("", blocks(p));
                } else {
                    parts.cells("sum of", entries(p));
                }
            }
            Crdt::PnCounter { p, m } => {
                parts.cells("plus", entries(p));
                parts.cells("minus", entries(m));
            }
            Crdt::LwwRegister { x, t } => {
                parts.cells("written at", x.map(|_| PartItem::new(t.to_value()).color_of(t.process)));
            }
        }
    }

    fn state_row(&self, _: &LocalEnv, _: &Options) -> StateRow {
        let row = StateRow::new("replica").cell("value", StateCell::or_none(self.state.crdt.value()));
        match self.state.crdt {
            Crdt::GCounter { .. } => row.note("G-Counter"),
            Crdt::PnCounter { .. } => row.note("PN-Counter"),
            Crdt::LwwRegister { x, t } => {
                row.note("LWW register").cell("t", StateCell::or_none(x.map(|_| t.to_value())))
            }
        }
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        let is_unwritten = matches!(message.state.crdt, Crdt::LwwRegister { x: None, .. });
        message.state.fields().into_iter().filter(|(name, _)| !(is_unwritten && *name == "t")).collect()
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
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

fn entries(counts: &PerProcess) -> impl Iterator<Item = PartItem> {
    counts.iter().zip(ProcessId::all(u16::MAX)).map(|(count, owner)| {
        let item = PartItem::new(count).under(owner);
        if *count > 0 { item.color_of(owner) } else { item.style(PartStyle::Faint) }
    })
}

fn blocks(counts: &PerProcess) -> impl Iterator<Item = PartItem> {
    let owners = counts.iter().zip(ProcessId::all(u16::MAX));
    owners.flat_map(|(count, owner)| (0..*count).map(move |_| PartItem::new("+1").under(owner).color_of(owner)))
}
