//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Causal {
    const TAKEAWAY: &'static str = "A message that waits for all that came before it is never read before its causes.";
    const NEXT: &'static str = "total-order-sequencer";

    fn role(&self) -> Role {
        Role { name: "peer", style: RoleStyle::Plain }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn holdings(&self, _: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        let delivered = self.delivered.iter().map(|key| HeldCell::new("", broadcast_name(*key)));
        let waiting = self
            .buffer
            .iter()
            .map(|(j, message)| HeldCell::pending("", broadcast_name((*j, message.stamp[j.index()]))));
        Some(Holdings::cells(delivered.chain(waiting)))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let cell =
            |key: BroadcastId, settled| LogCell { text: broadcast_name(key), tint: u32::from(key.0.0) + 1, settled };
        let mut summary = ProcessSummary::default();
        summary.cells.extend(self.delivered.iter().map(|&key| cell(key, true)));
        summary.cells.extend(self.buffer.iter().map(|(j, message)| cell((*j, message.stamp[j.index()]), false)));
        summary.vector = self.v.iter().map(|&number| VectorEntry { number, news: false }).collect();
        if let Some(missing) = self.buffer.first().and_then(|(j, message)| self.first_missing(*j, message)) {
            summary.notes.push(("waits for", Value::text(broadcast_name(missing))));
        }
        summary
    }

    fn holds(&self, Message(message): &Message) -> bool {
        let (reliable::Message::Data(data) | reliable::Message::Relay(data)) = message else { return false };
        self.buffer.iter().any(|(j, held)| *j == data.key.0 && *held == data.payload)
    }
}

pub(super) fn buffer_value(buffer: &[(ProcessId, Stamped)]) -> Value {
    buffer.iter().map(|(j, message)| message.name(*j)).collect::<Vec<String>>().to_value()
}
