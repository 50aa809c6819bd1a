//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Plumtree {
    const TAKEAWAY: &'static str =
        "A tree brings each message to everybody with few copies, and short notices repair it.";
    const NEXT: &'static str = "swim";

    fn role(&self) -> Role {
        Role { name: "member", style: RoleStyle::Plain }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// The network, rooted at the process that has broadcast most. A link belongs to the tree while it is eager at
    /// either end.
    fn shape(view: &GlobalState<'_, Self>) -> Option<Shape> {
        let top_sender = view.live().filter(|(_, state)| state.sent > 0).max_by_key(|(_, state)| state.sent);
        let is_eager = |from, to| view.process(from).is_some_and(|state: &Self| state.eager.contains(&to));
        let graph = view.options().graph.iter().zip(ProcessId::all(view.count()));
        let links = graph.flat_map(|(neighbours, process)| neighbours.iter().map(move |other| (process, *other)));
        let link = |ends: (ProcessId, ProcessId)| {
            let is_in_tree = is_eager(ends.0, ends.1) || is_eager(ends.1, ends.0);
            TreeLink { ends, kind: if is_in_tree { TreeLinkKind::Branch } else { TreeLinkKind::Lazy } }
        };
        Some(Shape::Tree(TreeShape {
            roots: vec![top_sender.map_or(ProcessId(0), |(process, _)| process)],
            links: links.filter(|(a, b)| a < b).map(link).collect(),
            ..TreeShape::default()
        }))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let cell =
            |key: &BroadcastId, settled| LogCell { text: broadcast_name(*key), tint: u32::from(key.0.0) + 1, settled };
        let mut summary = ProcessSummary::default();
        summary.cells.extend(self.received.keys().map(|key| cell(key, true)));
        summary.cells.extend(self.missing.keys().map(|key| cell(key, false)));
        summary.notes.push(("eager", self.eager.to_value()));
        if !self.lazy.is_empty() {
            summary.notes.push(("lazy", self.lazy.to_value()));
        }
        summary
    }
}

pub(super) fn received_value(received: &Map<BroadcastId, (u32, u32)>) -> Value {
    let entry =
        |(key, (_, round)): (&BroadcastId, &(u32, u32))| Value::text(format!("{} over {round}", broadcast_name(*key)));
    Value::List(received.iter().map(entry).collect())
}

pub(super) fn missing_value(missing: &Map<BroadcastId, Vec<(ProcessId, u32)>>) -> Value {
    let entry = |(key, announcers): (&BroadcastId, &Vec<(ProcessId, u32)>)| {
        let announcers: Vec<String> = announcers.iter().map(|(process, _)| process.to_string()).collect();
        Value::text(format!("{} at {}", broadcast_name(*key), announcers.join(", ")))
    };
    Value::List(missing.iter().map(entry).collect())
}
