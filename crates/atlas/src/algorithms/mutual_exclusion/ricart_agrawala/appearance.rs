//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for RicartAgrawala {
    const TAKEAWAY: &'static str =
        "Whoever has a yes from all others may enter, and the earlier request gets it first.";
    const NEXT: &'static str = "maekawa";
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

    fn holdings(&self, env: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        let (State::Wanted | State::Held) = self.state else { return Some(Holdings::default()) };
        let others = ProcessId::all(env.process_count).filter(|other| *other != env.me);
        let agreed: Vec<ProcessId> = others.filter(|other| !self.awaiting.contains(other)).collect();
        let total = env.process_count - 1;
        Some(Holdings::default().with_count(HeldCount::new("agree", &agreed, (total, total))))
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if let (State::Wanted | State::Held, Some(stamp)) = (self.state, self.stamp) {
            let total = process_count - 1;
            let have = total.saturating_sub(self.awaiting.len() as u16);
            summary.pips.push(QuorumProgress { label: "permissions".to_owned(), have, of: total, enough: total });
            summary.notes.push(("stamp", stamp.to_value()));
        } else {
            summary.notes.push(("clock", self.clock.to_value()));
        }
        if !self.deferred.is_empty() {
            summary.notes.push(("deferred", self.deferred.to_value()));
        }
        summary
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        (*message == Message::Reply && self.awaiting.contains(&from)).then_some(0)
    }
}
