//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::mutual_exclusion::parts::{fill_with_token, flag_shared_lock, waiter};
use crate::algorithms::mutual_exclusion::words::{
    AWAITING_TOKEN, CRITICAL_SECTION, KEEPING_TOKEN, PASSING_TOKEN, REQUESTING, token_row,
};
use crate::sim::{Claim, PartItem, ProcessParts};

impl Appearance for Raymond {
    const TAKEAWAY: &'static str = "Each node only needs to know which neighbor is closer to the token.";
    const NEXT: &'static str = "lease-lock";
    const CHARTED: &'static [&'static str] = &["queue"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Enter];
    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .playground(PlaygroundSpec::new().in_turn().every(5))
        .plain_role("node")
        .columns(&[
            StateColumn::new("holder").note("toward the token"),
            StateColumn::new("queue").shown_as("request queue").short("queue").queue(),
            StateColumn::new("state"),
            StateColumn::new("asked").note("REQUEST sent"),
        ])
        .messages(&[
            MessageLabel::new("REQUEST", "").phase(REQUESTING),
            MessageLabel::new("TOKEN", "").phase(PASSING_TOKEN),
        ])
        .phases(&[&[REQUESTING, AWAITING_TOKEN, CRITICAL_SECTION, PASSING_TOKEN], &[KEEPING_TOKEN]])
        .meanings(&[
            ("state", "whether the node wants or holds the lock"),
            ("holder", "the neighbor in the direction of the token"),
            ("queue", "the neighbors that are waiting, or the node itself"),
            ("asked", "whether it has an outstanding REQUEST"),
        ])
        .scenarios(&[ScenarioView::of(&["no-request-back"]).columns(&["holder", "queue", "state"])]);

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, _: &Options) {
        fill_with_token(parts, self.state, self.has_token());
        if !self.has_token() {
            let pointer = if self.asked { waiter("asked") } else { PartItem::new("").color(0) };
            parts.belief(self.holder, pointer, Claim::Unjudged);
        }
        parts.cells("queue", self.queue.iter().map(waiter));
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        flag_shared_lock(all, process, parts, |it| it.state == State::Held);
    }

    fn role(&self) -> Role {
        let (name, style) = match self.state {
            State::Released if self.has_token() => ("token", RoleStyle::Informed),
            State::Released => ("released", RoleStyle::Plain),
            State::Wanted => ("wanted", RoleStyle::Candidate),
            State::Held => ("held", RoleStyle::Holder),
        };
        Role { name, style }
    }

    fn state_row(&self, _: &LocalEnv, _: &Options) -> StateRow {
        let row =
            token_row(self.state, self.has_token(), "node").cell("asked", StateCell::value(self.asked.to_value()));
        if self.has_token() { row.cell("holder", StateCell::value("self")) } else { row }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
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
    /// Text beside the process in the tree: “token, queue: B, C”.
    fn label(&self) -> Option<String> {
        let queue: Vec<String> = self.queue.iter().map(ProcessId::to_string).collect();
        match (self.has_token(), queue.is_empty()) {
            (true, true) => Some("token".to_owned()),
            (true, false) => Some(format!("token, queue: {}", queue.join(", "))),
            (false, false) => Some(format!("queue: {}", queue.join(", "))),
            (false, true) => None,
        }
    }
}
