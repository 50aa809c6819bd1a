//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Raymond {
    const TAKEAWAY: &'static str =
        "Nobody needs to know who has the token: it is enough to know the next step towards it.";
    const NEXT: &'static str = "lease-lock";
    const CHARTED: &'static [&'static str] = &["queue"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Enter];

    fn role(&self) -> Role {
        let (name, style) = match self.state {
            State::Released if self.has_token() => ("token", RoleStyle::Informed),
            State::Released => ("released", RoleStyle::Plain),
            State::Wanted => ("wanted", RoleStyle::Candidate),
            State::Held => ("held", RoleStyle::Holder),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn holdings(&self, _: &LocalEnv, _: &Options) -> Option<Holdings> {
        let pointer = if self.has_token() {
            Holdings::settled("has the token")
        } else {
            Holdings::result("points to", self.holder)
        };
        Some(Holdings { cells: self.queue.iter().map(|process| HeldCell::pending("", process)).collect(), ..pointer })
    }

    /// The tree with the pointers as arrows. The edge that the token is crossing has none.
    fn shape(view: &GlobalState<'_, Self>) -> Option<Shape> {
        let points_to = |from, to| view.process(from).is_some_and(|process| process.holder == to);
        let edges = ProcessId::all(view.count()).zip(&view.options().parents).skip(1);
        let links = edges.map(|(child, &parent)| match (points_to(child, parent), points_to(parent, child)) {
            (true, false) => TreeLink { ends: (child, parent), kind: TreeLinkKind::Parent },
            (false, true) => TreeLink { ends: (parent, child), kind: TreeLinkKind::Parent },
            _ => TreeLink { ends: (child, parent), kind: TreeLinkKind::Branch },
        });
        let labels = view.live().filter_map(|(id, process)| Some((id, process.label()?))).collect();
        Some(Shape::Tree(TreeShape { roots: vec![ROOT], links: links.collect(), labels, unlinked_label: "" }))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let cell = |process: &ProcessId| LogCell { text: process.to_string(), tint: 0, settled: true };
        let notes = vec![("holder", self.holder.to_value())];
        ProcessSummary { notes, cells: self.queue.iter().map(cell).collect(), ..ProcessSummary::default() }
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.queue.len() as u32]
    }
}

impl Raymond {
    /// Text beside the process in the tree: “token, queue B C”.
    fn label(&self) -> Option<String> {
        let queue: Vec<String> = self.queue.iter().map(ProcessId::to_string).collect();
        match (self.has_token(), queue.is_empty()) {
            (true, true) => Some("token".to_owned()),
            (true, false) => Some(format!("token, queue {}", queue.join(" "))),
            (false, false) => Some(format!("queue {}", queue.join(" "))),
            (false, true) => None,
        }
    }
}
