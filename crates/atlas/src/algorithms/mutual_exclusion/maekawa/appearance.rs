//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Maekawa {
    const TAKEAWAY: &'static str = "Groups that overlap are enough: each process votes for only one request at a time.";
    const NEXT: &'static str = "abd-register";
    const CHARTED: &'static [&'static str] = &["queue"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Enter];

    fn role(&self) -> Role {
        let style = match self.state {
            State::Released => RoleStyle::Plain,
            State::Wanted => RoleStyle::Candidate,
            State::Held => RoleStyle::Holder,
        };
        Role { name: self.state.label(), style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn holdings(&self, _: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        let total = self.quorum.len() as u16;
        Some(match (self.state, self.lock) {
            (State::Released, None) => Holdings::default(),
            (State::Released, Some(request)) => Holdings::result("has voted for", request.process),
            _ => Holdings::default().with_count(HeldCount::new("votes", &self.locked, (total, total))),
        })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if self.state != State::Released {
            let (have, total) = (self.locked.len() as u16, self.quorum.len() as u16);
            summary.pips.push(QuorumProgress { label: "locked".to_owned(), have, of: total, enough: total });
            summary.quorum = self.quorum.iter().copied().collect();
        }
        if let Some(request) = self.lock {
            summary.notes.push(("locked for", request.process.to_value()));
        }
        if !self.queue.is_empty() {
            let waiting: Vec<ProcessId> = self.queue.iter().map(|request| request.process).collect();
            summary.notes.push(("queue", waiting.to_value()));
        }
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.queue.len() as u32]
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let is_for_own_request = matches!(message, Message::Locked(request) if self.stamp == Some(*request));
        (is_for_own_request && self.state == State::Wanted && !self.locked.contains(&from)).then_some(0)
    }
}
