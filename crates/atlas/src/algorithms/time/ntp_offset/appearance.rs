//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for NtpOffset {
    const TAKEAWAY: &'static str =
        "The quickest replies say most about a clock, and several servers outvote a wrong one.";
    const NEXT: &'static str = "hlc";
    const CLOCK: Option<ClockKind> = Some(ClockKind::Physical);

    fn role(&self) -> Role {
        match (self.is_client, self.offset) {
            (false, _) => Role { name: "server", style: RoleStyle::Coordinator },
            (true, None) => Role { name: "client without the time", style: RoleStyle::Candidate },
            (true, Some(_)) => Role { name: "client with the time", style: RoleStyle::Informed },
        }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn holdings(&self, _: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        let newest = self.servers.iter().filter_map(|(id, server)| Some((id, server.samples.last()?)));
        let cells = newest.map(|(id, sample)| HeldCell::new(id, signed_duration_text(sample.offset)));
        Some(Holdings::cells(cells))
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        let server_count = process_count - 1;
        if let Some(offset) = self.offset {
            summary.notes.push(("θ", signed_duration_text(offset.middle())));
            summary.notes.push(("±", Value::Time(Time(offset.radius()))));
        }
        if self.is_client {
            let heard_count = self.servers.values().filter(|server| !server.samples.is_empty()).count() as u16;
            summary.pips.push(QuorumProgress {
                label: "servers heard".to_owned(),
                have: heard_count,
                of: server_count,
                enough: server_count / 2 + 1,
            });
        }
        summary
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let unheard = self.servers.get(&from).is_some_and(|server| server.samples.is_empty());
        (self.is_client && unheard && matches!(message, Message::NtpReply { .. })).then_some(0)
    }
}

impl Variables for NtpOffset {
    fn variables(&self) -> Vec<Variable> {
        let Self { is_client, servers, offset, waiting } = self;
        if !is_client {
            let waiting = waiting.iter().map(|(client, ..)| Value::Process(*client)).collect();
            return vec![Variable::volatile("waiting", Value::List(waiting))];
        }
        let list = |server: &Server| Value::List(server.samples.iter().map(Sample::display_value).collect());
        let samples = servers.iter().map(|(id, server)| Value::text(format!("{id} {}", list(server))));
        vec![
            Variable::volatile("θ", offset.map_or(Value::Nothing, |offset| signed_duration_text(offset.middle()))),
            Variable::volatile("±", offset.map_or(Value::Nothing, |offset| Value::Time(Time(offset.radius())))),
            Variable::volatile("samples (θ, δ)", Value::List(samples.collect())),
        ]
    }
}
