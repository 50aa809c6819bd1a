//! How the pictures and the inspector show a process.

use super::*;
use crate::sim::{NetworkLayout, PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for ChangRoberts {
    const TAKEAWAY: &'static str =
        "Only the highest ID makes it all the way around the ring, so its owner is the leader.";
    const NEXT: &'static str = "raft";
    const IN_RING: bool = true;
    const HAS_LEADER: bool = true;

    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .layout(NetworkLayout::OneWayRing, &[])
        .playground(PlaygroundSpec::new().manual().opening(&[(1, A, "start an election")]))
        .columns(&[
            StateColumn::new("id").shown_as("ID"),
            StateColumn::new("leader").note("its ID"),
            StateColumn::new("sent").note("ELECTIONs").optional(),
        ])
        .messages(&[
            MessageLabel::new("ELECTION", "ID {id}").capsule("id").phase(words::ELECTION),
            MessageLabel::new("ELECTED", "ID {id}").capsule("id").phase(words::ANNOUNCE),
        ])
        .phases(&[&[words::ELECTION, words::ANNOUNCE]])
        .meanings(&[
            ("id", "the ID of a process"),
            ("participant", "whether it has joined the current election"),
            ("leader", "the ID of the winner"),
            ("sent", "ELECTIONs sent in the current election"),
        ])
        .scenarios(&[ScenarioView::of(&["best-case", "worst-case"]).columns(&["id", "leader", "sent"])]);

    fn state_row(&self, _: &LocalEnv, _: &Options) -> StateRow {
        let mut row = StateRow::new(match self.leader {
            Some(leader) if leader == self.id => "leader",
            _ if self.participant => "participant",
            _ => "non-participant",
        });
        // The ID outlasts a crash, but the column has no disk symbol because nothing is stored.
        row.on_disk.push("id");
        let is_count_reset = self.leader.is_some() && !self.participant;
        if is_count_reset { row.cell("sent", StateCell::value("done")) } else { row }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, options: &Options) {
        let own = self.id;
        parts.fill(match self.leader {
            Some(leader) if leader == own => {
                PartItem::new(format!("ID {own}, leader")).style(PartStyle::Good).symbol(PartSymbol::Flag)
            }
            Some(leader) if !self.participant => {
                PartItem::new(format!("ID {own}, follows {leader}")).style(PartStyle::Active).symbol(PartSymbol::Check)
            }
            _ => PartItem::new(format!("ID {own}")),
        });

        // There is one cell for each ELECTION message that has arrived.
        let cell = |&id: &u32| match id {
            _ if id == own => PartItem::new(id).under("its own ID").style(PartStyle::Good),
            _ if id < own && !options.no_swallow => PartItem::new(id).under("discarded").lost(true),
            _ => PartItem::new(id).under("passed on").style(PartStyle::Active),
        };
        parts.cells("", self.received.iter().map(cell));
    }

    fn role(&self) -> Role {
        let (name, style) = match self.leader {
            Some(leader) if leader == self.id => ("leader", RoleStyle::Leader),
            _ if self.participant => ("participant", RoleStyle::Candidate),
            Some(_) => ("follower", RoleStyle::Informed),
            None => ("idle", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn shape(view: &GlobalState<'_, Self>) -> Option<Shape> {
        let label = |process: ProcessId| format!("ID {}", view.options().ids[process.index()]);
        Some(Shape::Ring(RingShape::one_way(view.count(), label)))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut notes = vec![("id", self.id.into())];
        notes.extend(self.leader.map(|leader| ("leader", leader.into())));
        ProcessSummary { notes, ..ProcessSummary::default() }
    }
}
