//! How the pictures and the inspector show a replica.

use super::*;

use crate::sim::{NetworkLayout, PartItem, ProcessParts};

impl Appearance for CrdtOrSet {
    const TAKEAWAY: &'static str =
        "In an OR-Set, a remove affects only the adds it has observed, so a concurrent add wins.";
    const NEXT: &'static str = "crdt-rga";
    const VIEW: ViewSpec = ViewSpec::new()
        .plain_role("replica")
        .settings(include_str!("settings.tsv"))
        .layout(NetworkLayout::Rows, &[""])
        .playground(
            PlaygroundSpec::new()
                .parameters(&[("items", 1), ("tag-ranges", 1)])
                .requests(&["add", "add", "remove"])
                .values(RequestValues::Scattered),
        )
        .columns(&[
            StateColumn::new("S").shown_as("added").note("tag and element"),
            StateColumn::new("T").shown_as("tombstones").short("removed").note("removed tags"),
            StateColumn::new("value"),
            StateColumn::new("n").shown_as("counter").note("last tag").optional(),
        ])
        .messages(&[MessageLabel::new("STATE", "added {S} · removed {T}")])
        .phases(&[&[words::UPDATING, words::SENDING, words::MERGING]])
        .meanings(&[
            ("S", "the elements, each with the unique tag of its add"),
            ("T", "the tombstones of removed tags"),
            ("value", "the set that a read returns"),
            ("n", "the number of this replica’s last tag"),
        ])
        .scenarios(&[ScenarioView::of(&["tags-after-crash", "tag-reuse"]).columns(&["S", "T", "n", "value"])]);
    const CHARTED: &'static [&'static str] = &["elements", "removed"];

    fn indication_sentence(indication: &Indication, options: &Options) -> Option<String> {
        if options.items { naming::item_sentence(indication) } else { None }
    }

    fn role(&self) -> Role {
        Role { name: "replica", style: RoleStyle::Plain }
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        let OrSet { present, removed, naming } = &self.state.crdt;
        parts.place(0);
        parts.fill(PartItem::new(if present.is_empty() { "empty set" } else { "" }).color_of(env.me));

        let item = |pair: &Tagged| {
            PartItem::new(naming.name(pair.element)).under(words::tag_name(pair.tag)).color_of(pair.tag.0)
        };
        parts.cells("in the set", present.iter().map(item));
        if removed.pairs.is_empty() {
            parts.cells("tombstones", removed.range_names().into_iter().map(|tags| PartItem::new(tags).lost(true)));
        } else {
            parts.log("tombstones", removed.pairs.len(), |index| {
                let pair = removed.pairs.iter().nth_back(removed.pairs.len() - 1 - index);
                pair.map_or(PartItem::new(""), item).lost(true)
            });
        }
    }

    fn state_row(&self, _: &LocalEnv, _: &Options) -> StateRow {
        let OrSet { present, removed, .. } = &self.state.crdt;
        let naming = *self.state.crdt.naming;
        let tombstones = if removed.pairs.is_empty() {
            StateCell::queue(removed.range_names().into_iter().map(CellItem::new))
        } else {
            tagged_cell(&removed.pairs, naming)
        };
        StateRow::new("replica").cell("S", tagged_cell(present, naming)).cell("T", tombstones)
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        let naming = *message.state.crdt.naming;
        let text = |pairs: &Set<Tagged>, ranges: Vec<String>| {
            let pairs: Vec<String> = pairs
                .iter()
                .map(|pair| format!("{} ({})", naming.name(pair.element), words::tag_name(pair.tag)))
                .chain(ranges)
                .collect();
            Value::text(StateCell::list(pairs).to_string())
        };
        let OrSet { present, removed, .. } = &message.state.crdt;
        // A short label has only the first field, and "added none" would hide the tombstones.
        let added = (!present.is_empty() || removed.is_empty()).then(|| ("S", text(present, Vec::new())));
        added.into_iter().chain([("T", text(&removed.pairs, removed.range_names()))]).collect()
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let naming = *self.state.crdt.naming;
        let cell =
            |pair: &Tagged| LogCell { text: pair.label(naming), tint: u32::from(pair.tag.0.0) + 1, settled: true };
        let OrSet { present, removed, .. } = &self.state.crdt;
        let mut summary = ProcessSummary { cells: present.iter().map(cell).collect(), ..ProcessSummary::default() };
        if !removed.is_empty() {
            summary.notes.push(("removed", tombstones_value(removed, naming)));
        }
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        let OrSet { present, removed, .. } = &self.state.crdt;
        vec![present.len() as u32, removed.len()]
    }
}

impl Tagged {
    /// “1·A2” is element 1 with the second tag of A.
    fn label(&self, naming: Naming) -> String {
        let (replica, number) = self.tag;
        format!("{}·{replica}{number}", naming.name(self.element))
    }
}

impl State {
    pub(super) fn fields(&self) -> Vec<(&'static str, Value)> {
        let naming = *self.crdt.naming;
        vec![("S", pairs_value(&self.crdt.present, naming)), ("T", tombstones_value(&self.crdt.removed, naming))]
    }
}

fn tagged_cell(pairs: &Set<Tagged>, naming: Naming) -> StateCell {
    StateCell::queue(pairs.iter().map(|pair| CellItem::new(naming.name(pair.element)).note(words::tag_name(pair.tag))))
}

fn pairs_value(pairs: &Set<Tagged>, naming: Naming) -> Value {
    Value::List(pairs.iter().map(|pair| Value::text(pair.label(naming))).collect())
}

fn tombstones_value(removed: &Tombstones, naming: Naming) -> Value {
    if removed.pairs.is_empty() { removed.range_names().to_value() } else { pairs_value(&removed.pairs, naming) }
}

impl Variables for State {
    fn variables(&self) -> Vec<Variable> {
        let parts = [vec![("value", self.crdt.elements().to_value())], self.fields()].concat();
        parts.into_iter().map(|(name, value)| Variable::durable(name, value)).collect()
    }
}

impl ToValue for Elements {
    fn to_value(&self) -> Value {
        let elements: Vec<String> = (0..16).filter(|bit| self.0 >> bit & 1 == 1).map(|bit| self.1.name(bit)).collect();
        let list = elements.join(", ");
        // A word in braces would look like a blank that was never filled in.
        Value::text(if *self.1 == Naming::Items { format!("[{list}]") } else { format!("{{{list}}}") })
    }
}
