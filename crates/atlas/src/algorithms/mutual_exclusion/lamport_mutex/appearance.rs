//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for LamportMutex {
    const TAKEAWAY: &'static str =
        "Timestamps put all requests into one order that everybody sees, without any server.";
    const NEXT: &'static str = "ricart-agrawala";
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
        Some(Holdings::cells(self.queue.iter().map(|request| HeldCell::new(request.clock, request.process))))
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if self.state == State::Wanted {
            let total = process_count - 1;
            let have = total.saturating_sub(self.awaiting.len() as u16);
            summary.pips.push(QuorumProgress { label: "later messages".to_owned(), have, of: total, enough: total });
        }
        summary.notes.push(("clock", self.clock.to_value()));
        let cell = |request: &LamportTimestamp| LogCell {
            text: format!("{}{}", request.clock, request.process),
            tint: 0,
            settled: true,
        };
        summary.cells = self.queue.iter().map(cell).collect();
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.queue.len() as u32]
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let (Message::Request(their_stamp) | Message::Ack(their_stamp) | Message::Release(their_stamp)) = message;
        let is_later = self.stamp.is_some_and(|mine| their_stamp.clock > mine.clock);
        (self.state == State::Wanted && is_later && self.awaiting.contains(&from)).then_some(0)
    }
}
