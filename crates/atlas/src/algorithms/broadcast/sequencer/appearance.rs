//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for TotalOrder {
    const TAKEAWAY: &'static str = "If one process numbers all messages, everybody can deliver them in the same order.";
    const NEXT: &'static str = "isis-total-order";

    fn role(&self) -> Role {
        match self.id {
            SEQUENCER => Role { name: "sequencer", style: RoleStyle::Coordinator },
            _ => Role { name: "member", style: RoleStyle::Plain },
        }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// What was delivered, then what waits: a dot stands for a number that has not arrived.
    fn summary(&self, _: u16) -> ProcessSummary {
        let cell =
            |key: BroadcastId, settled| LogCell { text: broadcast_name(key), tint: u32::from(key.0.0) + 1, settled };
        let gap_cell = || LogCell { text: "·".to_owned(), tint: 0, settled: false };
        let mut summary = ProcessSummary { first: 1, ..ProcessSummary::default() };
        summary.cells.extend(self.delivered.iter().map(|&key| cell(key, true)));
        let last_number = self.order.keys().next_back().copied().unwrap_or(0);
        let waiting = self.next..=last_number;
        summary
            .cells
            .extend(waiting.map(|number| self.order.get(&number).map_or_else(gap_cell, |&key| cell(key, false))));
        let unnumbered = self.received.keys().filter(|key| self.order.values().all(|numbered| numbered != *key));
        let unnumbered: Vec<String> = unnumbered.map(|&key| broadcast_name(key)).collect();
        if !unnumbered.is_empty() {
            summary.notes.push(("no number", unnumbered.to_value()));
        }
        if self.id == SEQUENCER {
            summary.notes.push(("n", self.last_number.into()));
        }
        summary
    }

    fn holds(&self, message: &Message) -> bool {
        match message {
            Message::Sequenced { place, .. } | Message::Order { place, .. } => self.order.contains_key(place),
            Message::Data(data) => self.received.contains_key(&data.key),
            Message::Submit(_) => false,
        }
    }
}

pub(super) fn received_value(received: &Map<BroadcastId, u32>) -> Value {
    received.keys().map(|&key| broadcast_name(key)).collect::<Vec<String>>().to_value()
}

pub(super) fn order_value(order: &Map<u32, BroadcastId>) -> Value {
    order.iter().map(|(number, &key)| format!("{number}: {}", broadcast_name(key))).collect::<Vec<String>>().to_value()
}
