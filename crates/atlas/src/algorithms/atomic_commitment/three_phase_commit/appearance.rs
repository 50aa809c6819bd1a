//! How the pictures and the inspector show a process.

use super::*;
use crate::sim::ProcessParts;

impl Appearance for ThreePhaseCommit {
    const TAKEAWAY: &'static str =
        "The pre-commit phase avoids blocking, but it’s only safe if a timeout means a crash.";
    const NEXT: &'static str = "paxos";
    const VIEW: ViewSpec = view::VIEW;
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide, IndicationKind::Abort];

    fn role(&self) -> Role {
        let style = match self.state {
            _ if self.is_coordinator() && !self.is_decided() => {
                return Role { name: "coordinator", style: RoleStyle::Coordinator };
            }
            Phase::Initial => RoleStyle::Plain,
            Phase::Wait => RoleStyle::Candidate,
            Phase::Prepared => RoleStyle::Holder,
            Phase::Committed => RoleStyle::Informed,
            Phase::Aborted | Phase::Recovered => RoleStyle::Retired,
        };
        let name = if self.state == Phase::Initial { "participant" } else { self.state.label() };
        Role { name, style }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, _: &Options) {
        parts::declare(self, parts);
    }

    fn state_row(&self, env: &LocalEnv, options: &Self::Options) -> StateRow {
        view::state_row(self, env, options)
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if !self.is_coordinator() || self.is_decided() {
            return summary;
        }
        summary.notes.push(("state", self.state.label().into()));
        let follower_count = process_count - 1 - self.id.0;
        if follower_count > 0 && self.state != Phase::Initial {
            let label = if self.collects_votes() { "yes votes" } else { "acknowledged" };
            let have = self.answered.len() as u16;
            summary.pips.push(QuorumProgress {
                label: label.to_owned(),
                have,
                of: follower_count,
                enough: follower_count,
            });
            summary.quorum = self.answered.iter().copied().collect();
        }
        summary
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let is_awaited = match message {
            Message::Vote { yes } => *yes && self.collects_votes(),
            Message::Ack => self.is_coordinator() && !self.is_decided() && !self.collects_votes(),
            _ => false,
        };
        (is_awaited && !self.answered.contains(&from)).then_some(0)
    }
}

impl ThreePhaseCommit {
    /// Only the first coordinator asks for votes.
    fn collects_votes(&self) -> bool {
        self.id == COORDINATOR && self.state == Phase::Wait
    }
}
