//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Chord {
    const TAKEAWAY: &'static str =
        "If each node knows a few others at growing distances, a few questions find any key.";
    const NEXT: &'static str = "dynamo-quorum";
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver, IndicationKind::Learn];

    fn role(&self) -> Role {
        if self.is_member {
            Role { name: "on the ring", style: RoleStyle::Plain }
        } else {
            Role { name: "not on the ring", style: RoleStyle::Retired }
        }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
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
