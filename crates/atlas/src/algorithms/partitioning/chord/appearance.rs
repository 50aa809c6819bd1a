//! How the pictures and the inspector show a process.

use super::*;
use crate::sim::{Claim, PartItem, PartSymbol, ProcessParts, StatePicture};

impl Appearance for Chord {
    const TAKEAWAY: &'static str = "Finger tables let any node find the owner of a key in O(log N) hops.";
    const NEXT: &'static str = "shard-move";
    const VIEW: ViewSpec = ViewSpec::new()
        .picture("Finger table")
        .settings(include_str!("settings.tsv"))
        .playground(
            PlaygroundSpec::new()
                .processes(11)
                .every(15)
                .parameters(&[("members", 10), ("period", 250)])
                .values(RequestValues::Scattered),
        )
        .columns(&[
            StateColumn::new("successors").short("succ.").note("nearest first"),
            StateColumn::new("predecessor").short("pred."),
            StateColumn::new("fingers").note("+1, +2, +4, etc.").optional(),
            StateColumn::new("Lookup").shown_as("lookup").optional(),
        ])
        .messages(&[
            MessageLabel::new("FIND", "key {key} · for {for}"),
            MessageLabel::new("FOUND", "key {key} · at {owner}").reply().like("FIND"),
            MessageLabel::new("NEIGHBOURS?", "").shown_as("GET-NEIGHBORS").phase(words::STABILIZING),
            MessageLabel::new("NEIGHBOURS", "predecessor {predecessor} · successors {successors}")
                .shown_as("NEIGHBORS")
                .phase(words::STABILIZING)
                .reply(),
            MessageLabel::new("NOTIFY", "").phase(words::STABILIZING),
        ])
        .phases(&[&[words::ROUTING, words::ANSWERING], &[words::JOINING, words::STABILIZING, words::FIXING]])
        .meanings(&[
            ("successors", "the next nodes clockwise"),
            ("predecessor", "the previous node on the ring"),
            ("fingers", "the owners of the IDs 1, 2, 4, … ahead"),
            ("looks for", "the key of the lookup in progress"),
            ("found", "the result of the last lookup"),
            ("key", "the ID to look up"),
            ("for", "the node that started the lookup"),
            ("owner", "the node responsible for the key"),
        ])
        .scenarios(&[
            ScenarioView::of(&["ten-nodes", "key-to-next"]).columns(&["fingers", "successors", "Lookup"]),
            ScenarioView::of(&["a-successor-crashes"]).columns(&["successors", "predecessor", "Lookup"]),
        ]);
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver, IndicationKind::Learn];

    fn role(&self) -> Role {
        if self.is_member {
            Role { name: "on the ring", style: RoleStyle::Plain }
        } else {
            Role { name: "not on the ring", style: RoleStyle::Retired }
        }
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
        if !self.is_member {
            return parts.fill(PartItem::new(if self.join_attempts > 0 { "joining" } else { "" }));
        }
        let fill = match (self.lookup_key, self.last_result) {
            (Some(key), _) => PartItem::new(format!("looks for {key}")).symbol(PartSymbol::Question),
            (None, Some((key, owner))) => PartItem::new(format!("found {key} at {owner}")).symbol(PartSymbol::Check),
            (None, None) => PartItem::new(""),
        };
        parts.fill(fill.color(u32::from(env.me.0) % 4));

        // The ring itself shows the first successors, so only a changed one gets an arrow.
        let founders = ProcessId::all(options.members.min(env.process_count)).filter(|other| *other != env.me);
        let first =
            founders.min_by_key(|other| options.ring.distance(env.me, *other)).filter(|_| env.me.0 < options.members);
        if let Some(successor) = self.successors.first().filter(|next| Some(**next) != first && **next != env.me) {
            parts.belief(*successor, PartItem::new("successor"), Claim::Unjudged);
        }
    }

    fn state_row(&self, env: &LocalEnv, options: &Options) -> StateRow {
        let id = options.ring.place(env.me);
        if !self.is_member {
            let row =
                StateRow::new(format!("node {id}")).note(if self.join_attempts > 0 { "joining" } else { "not joined" });
            return row.cell("successors", None).cell("predecessor", None).cell("fingers", None);
        }
        let fingers = self.fingers.iter().map(|finger| finger.map_or("–".to_owned(), |node| node.to_string()));
        let result = self.last_result.map(|(key, owner)| StateCell::noted(format!("key {key}"), format!("at {owner}")));
        StateRow::new(format!("node {id}"))
            .cell("predecessor", StateCell::or_none(self.predecessor))
            .cell("fingers", StateCell::value(fingers.collect::<Vec<_>>().join(" ")))
            .cell("Lookup", self.lookup_key.map(|key| StateCell::noted(format!("key {key}"), "searching")).or(result))
    }

    fn state_picture(view: &GlobalState<'_, Self>) -> Option<StatePicture> {
        Some(super::picture::draw(view))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    /// The ring with its nodes and the keys being looked up. Fingers and owners are those known to the node that acted
    /// last.
    fn shape(view: &GlobalState<'_, Self>) -> Option<Shape> {
        let ring = view.options().ring;
        let is_on_ring = |node: &ProcessId| view.process(*node).is_none_or(|state| state.is_member);
        let node =
            |process| RingNode { process, position: ring.place(process), label: ring.place(process).to_string() };
        let (me, actor) = view.touched().unzip();
        let known_owner = |key: u32| {
            let (me, state) = (me?, actor?);
            let found = state.last_result.filter(|(found, _)| *found == key).map(|(_, owner)| owner);
            found.or_else(|| state.successors.first().copied().filter(|next| ring.is_between(me, key, *next)))
        };
        let sought = view.live().filter_map(|(_, state)| state.lookup_key.or(state.last_result.map(|(key, _)| key)));
        let keys: Set<u32> = sought.collect();
        let fingers: Set<ProcessId> = actor.iter().flat_map(|state| state.fingers.iter().flatten().copied()).collect();
        Some(Shape::Ring(RingShape {
            position_count: ring.size(),
            nodes: ProcessId::all(view.count()).filter(is_on_ring).map(node).collect(),
            keys: keys
                .iter()
                .map(|&sought_key| RingKey { position: sought_key, owner: known_owner(sought_key), is_sought: true })
                .collect(),
            fingers: fingers.iter().copied().filter(|node| Some(*node) != me).collect(),
            one_way: false,
        }))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if self.is_member {
            summary.notes.push(("successors", self.successors.to_value()));
            summary.notes.extend(self.lookup_key.map(|key| ("looks for", key.to_value())));
            summary
                .notes
                .extend(self.last_result.map(|(key, owner)| ("found", Value::text(format!("{key} at {owner}")))));
        }
        summary
    }
}

impl Variables for Chord {
    fn variables(&self) -> Vec<Variable> {
        let found = self.last_result.map(|(key, owner)| format!("{key} at {owner}"));
        vec![
            Variable::volatile("successors", self.successors.to_value()),
            Variable::volatile("predecessor", self.predecessor),
            Variable::volatile("fingers", self.fingers.to_value()),
            Variable::volatile("looks for", self.lookup_key.to_value()),
            Variable::volatile("found", found.to_value()),
        ]
    }
}
