//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for DijkstraScholten {
    const TAKEAWAY: &'static str =
        "If each answers for the work that it passes on, the first one learns when all is done.";
    const NEXT: &'static str = "chandy-misra-haas";
    const CHARTED: &'static [&'static str] = &["deficit"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide];

    fn role(&self) -> Role {
        let (name, style) = match (self.engaged, self.tasks.is_empty()) {
            (_, false) => ("working", RoleStyle::Holder),
            (true, true) => ("waiting", RoleStyle::Candidate),
            (false, true) if self.announced => ("announcing", RoleStyle::Informed),
            (false, true) => ("idle", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// The tree of the engaged processes.
    fn shape(view: &GlobalState<'_, Self>) -> Option<Shape> {
        let engaged = || view.live().filter(|(_, state)| state.engaged);
        let link = |(child, state): (ProcessId, &Self)| {
            Some(TreeLink { ends: (child, state.parent?), kind: TreeLinkKind::Parent })
        };
        let with_deficit = engaged().filter(|(_, state)| state.deficit > 0);
        Some(Shape::Tree(TreeShape {
            roots: engaged().filter(|(_, state)| state.parent.is_none()).map(|(root, _)| root).collect(),
            links: engaged().filter_map(link).collect(),
            labels: with_deficit.map(|(process, state)| (process, format!("waits for {}", state.deficit))).collect(),
            unlinked_label: "not in the tree",
        }))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        let cell = |size: &u32| LogCell { text: size.to_string(), tint: 0, settled: false };
        summary.cells = self.tasks.iter().map(cell).collect();
        summary.notes.extend(self.parent.map(|parent| ("parent", parent.to_value())));
        if self.engaged {
            summary.notes.push(("deficit", self.deficit.to_value()));
        }
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.deficit]
    }
}
