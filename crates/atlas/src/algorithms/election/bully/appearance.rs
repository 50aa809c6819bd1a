//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Bully {
    const TAKEAWAY: &'static str = "The highest process that is up will lead, as long as every reply comes in time.";
    const NEXT: &'static str = "chang-roberts";
    const HAS_LEADER: bool = true;

    fn role(&self) -> Role {
        let (name, style) = match self.state {
            State::Normal if self.is_leader() => ("leader", RoleStyle::Leader),
            State::Normal => ("follower", RoleStyle::Plain),
            State::Candidate => ("candidate", RoleStyle::Candidate),
            State::Waiting => ("waiting", RoleStyle::Retired),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let notes = self.leader.map(|leader| ("leader", Value::Process(leader)));
        ProcessSummary { notes: notes.into_iter().collect(), ..ProcessSummary::default() }
    }
}
