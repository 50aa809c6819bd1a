//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for ChangRoberts {
    const TAKEAWAY: &'static str = "On a ring, only the greatest number gets all the way round: its process leads.";
    const NEXT: &'static str = "raft";
    const IN_RING: bool = true;
    const HAS_LEADER: bool = true;

    fn role(&self) -> Role {
        let (name, style) = match self.leader {
            Some(leader) if leader == self.id => ("leader", RoleStyle::Leader),
            _ if self.participant => ("participant", RoleStyle::Candidate),
            Some(_) => ("follower", RoleStyle::Informed),
            None => ("idle", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn shape(view: &GlobalState<'_, Self>) -> Option<Shape> {
        let label = |process: ProcessId| view.options().ids[process.index()].to_string();
        Some(Shape::Ring(RingShape::one_way(view.count(), label)))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut notes = vec![("id", self.id.into())];
        notes.extend(self.leader.map(|leader| ("leader", leader.into())));
        ProcessSummary { notes, ..ProcessSummary::default() }
    }
}
