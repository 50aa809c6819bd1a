//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Uniform {
    const TAKEAWAY: &'static str =
        "Whoever delivers only what enough others have is never the only one to have delivered it.";
    const NEXT: &'static str = "causal-broadcast";

    fn role(&self) -> Role {
        Role { name: "peer", style: RoleStyle::Plain }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let cell = |&key: &BroadcastId| {
            let settled = self.delivered.contains(&key);
            LogCell { text: broadcast_name(key), tint: u32::from(key.0.0) + 1, settled }
        };
        let mut summary =
            ProcessSummary { cells: self.pending.keys().map(cell).collect(), ..ProcessSummary::default() };
        if let Some(key) = &self.shown_message() {
            summary.quorum = self.ack.get(key).map(|ack| ack.iter().copied().collect()).unwrap_or_default();
            let have = summary.quorum.len() as u16;
            let enough = if self.detector.is_some() { 0 } else { process_count / 2 + 1 };
            summary.pips.push(QuorumProgress {
                label: format!("have {}", broadcast_name(*key)),
                have,
                of: process_count,
                enough,
            });
        }
        if !self.crashed.is_empty() {
            summary.notes.push(("crashed", Value::processes(&self.crashed)));
        }
        summary
    }

    fn holds(&self, message: &Message) -> bool {
        let Message::Data(reliable::Message::Data(Data { payload, .. })) = message else { return false };
        self.pending.contains_key(&payload.key) && !self.delivered.contains(&payload.key)
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let Message::Data(reliable::Message::Data(Data { payload, .. })) = message else { return None };
        let has_acked = self.ack.get(&payload.key).is_some_and(|ack| ack.contains(&from));
        (!has_acked && self.shown_message() == Some(payload.key)).then_some(0)
    }
}

impl Variables for Uniform {
    fn variables(&self) -> Vec<Variable> {
        let Self { n, pending, ack, delivered, crashed, best_effort, detector, recovered: _ } = self;
        let list = |keys: &mut dyn Iterator<Item = BroadcastId>| {
            Value::List(keys.map(|key| Value::text(broadcast_name(key))).collect())
        };
        let acks = ack
            .iter()
            .map(|(&key, ackers)| Value::text(format!("{}: {}", broadcast_name(key), Value::processes(ackers))));
        let mut variables = vec![
            Variable::volatile("n", *n),
            Variable::volatile("pending", list(&mut pending.keys().copied())),
            Variable::volatile("ack", Value::List(acks.collect())),
            Variable::volatile("delivered", list(&mut delivered.iter())),
        ];
        if detector.is_some() {
            variables.push(Variable::volatile("crashed", Value::processes(crashed)));
        }
        variables.extend(best_effort.variables().into_iter().map(|variable| variable.deeper(1)));
        let detector = detector.iter().flat_map(Heartbeat::variables);
        variables.extend(detector.map(|variable| variable.deeper(2)));
        variables
    }
}
