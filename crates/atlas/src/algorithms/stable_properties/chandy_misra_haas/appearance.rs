//! How the pictures and the inspector show a process.

use super::*;
use crate::sim::{Claim, PartItem, PartStyle, ProcessParts};

impl Appearance for ChandyMisraHaas {
    const TAKEAWAY: &'static str =
        "If a probe returns to its initiator, the wait-for graph has a cycle, which is a deadlock.";
    const NEXT: &'static str = "two-phase-commit";

    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .playground(PlaygroundSpec::new().manual().opening(&[
            (1, A, "wait for B"),
            (15, B, "wait for C"),
            (30, C, "wait for D"),
            (45, D, "wait for A"),
        ]))
        .columns(&[
            StateColumn::new("waits for"),
            StateColumn::new("owes").shown_as("owes GRANT").short("owes"),
            StateColumn::new("seen").shown_as("probes seen").short("seen"),
        ])
        .messages(&[
            MessageLabel::new("REQUEST", "").phase(words::BLOCK),
            MessageLabel::new("GRANT", "").phase(words::GRANT).reply(),
            MessageLabel::new("PROBE", "{sent out by}#{number}").phase(words::PROBE),
        ])
        .phases(&[&[words::BLOCK, words::PROBE, words::DETECTED], &[words::BLOCK, words::PROBE, words::GRANT]])
        .meanings(&[
            ("sent out by", "the initiator of the probe"),
            ("number", "the initiator’s probe count"),
            ("waits for", "its outgoing edges in the wait-for graph"),
            ("owes", "the processes that are waiting for it"),
            ("probes", "how many probes it has initiated"),
            ("seen", "the latest probe from each initiator"),
            ("deadlocked", "whether it has detected a deadlock"),
        ]);

    fn state_row(&self, _: &LocalEnv, _: &Options) -> StateRow {
        let is_blocked = !self.waits_for.is_empty();
        let note = if self.deadlocked {
            "reports deadlock"
        } else if is_blocked && self.probes > 0 {
            "initiator"
        } else {
            ""
        };
        let seen = self.seen.iter().map(|(initiator, number)| format!("{initiator}#{number}"));
        StateRow::new(if is_blocked { "blocked" } else { "active" }).note(note).cell("seen", StateCell::list(seen))
    }

    /// The wait-for graph, with an arrow from each blocked process to those that it is waiting for.
    fn shape(view: &GlobalState<'_, Self>) -> Option<Shape> {
        let edges = view.live().flat_map(|(waiter, state)| {
            state.waits_for.iter().map(move |&holder| TreeLink { ends: (waiter, holder), kind: TreeLinkKind::Parent })
        });
        let reporting = view.live().filter(|(_, state)| state.deadlocked);
        let labels = reporting.map(|(process, _)| (process, "deadlock found".to_owned())).collect();
        Some(Shape::Tree(TreeShape { roots: vec![A], links: edges.collect(), labels, ..TreeShape::default() }))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        let style = if self.deadlocked { PartStyle::Bad } else { PartStyle::Waiting };
        if !self.waits_for.is_empty() {
            parts.fill(PartItem::new(if self.deadlocked { "found a deadlock" } else { "blocked" }).style(style));
        }
        for &holder in &self.waits_for {
            parts.belief(holder, PartItem::new(format!("waits for {holder}")).style(style), Claim::Unjudged);
        }
        let probe = |initiator: &ProcessId| {
            if *initiator == env.me {
                PartItem::new(initiator).under("its own").style(PartStyle::Bad)
            } else {
                PartItem::new(initiator).style(PartStyle::Active)
            }
        };
        parts.cells("probes seen", self.seen.keys().map(probe));
    }

    fn role(&self) -> Role {
        let (name, style) = match (self.deadlocked, self.waits_for.is_empty()) {
            (true, _) => ("deadlocked", RoleStyle::Candidate),
            (false, false) => ("waiting", RoleStyle::Candidate),
            (false, true) => ("running", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if !self.waits_for.is_empty() {
            summary.notes.push(("waits for", self.waits_for.to_value()));
        }
        if !self.owes.is_empty() {
            summary.notes.push(("owes", self.owes.to_value()));
        }
        summary
    }
}

pub(super) fn per_process_value(numbers: &Map<ProcessId, u32>) -> Value {
    Value::List(numbers.iter().map(|(process, number)| Value::text(format!("{process}: {number}"))).collect())
}
