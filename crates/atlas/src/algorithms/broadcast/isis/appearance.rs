//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Isis {
    const TAKEAWAY: &'static str =
        "All can agree on an order without a leader: each proposes a number, the highest counts.";
    const NEXT: &'static str = "zab";
    const CHARTED: &'static [&'static str] = &["clock"];

    fn role(&self) -> Role {
        Role { name: "member", style: RoleStyle::Plain }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// What was delivered, then the queue: dashed until the number is final.
    fn summary(&self, _: u16) -> ProcessSummary {
        let cell =
            |key: BroadcastId, settled| LogCell { text: broadcast_name(key), tint: u32::from(key.0.0) + 1, settled };
        let mut summary = ProcessSummary::default();
        summary.cells.extend(self.delivered.iter().map(|&key| cell(key, true)));
        let queue = self.sorted_queue();
        summary.cells.extend(queue.iter().map(|(key, queued)| cell(*key, queued.is_final)));
        summary.notes.push(("clock", self.clock.into()));
        if !queue.is_empty() {
            let numbers: Vec<u32> = queue.iter().map(|(_, queued)| queued.stamp.0).collect();
            summary.notes.push(("in queue", numbers.to_value()));
        }
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.clock]
    }

    fn holds(&self, message: &Message) -> bool {
        match message {
            Message::Final { key, .. } => self.queue.get(key).is_some_and(|queued| queued.is_final),
            Message::Data(_) | Message::Propose { .. } => false,
        }
    }
}

impl Isis {
    fn sorted_queue(&self) -> Vec<(BroadcastId, &Queued)> {
        let mut queue: Vec<_> = self.queue.iter().map(|(&key, queued)| (key, queued)).collect();
        queue.sort_by_key(|(key, queued)| (queued.stamp, *key));
        queue
    }
}

pub(super) fn queue_value(queue: &Map<BroadcastId, Queued>) -> Value {
    let entry = |(key, queued): (&BroadcastId, &Queued)| {
        let (number, process) = queued.stamp;
        format!("{}: {number} by {process}{}", broadcast_name(*key), if queued.is_final { ", final" } else { "" })
    };
    queue.iter().map(entry).collect::<Vec<String>>().to_value()
}

pub(super) fn proposals_value(proposals: &Map<BroadcastId, Map<ProcessId, u32>>) -> Value {
    let entry = |(key, numbers): (&BroadcastId, &Map<ProcessId, u32>)| {
        let numbers: Vec<String> = numbers.iter().map(|(process, number)| format!("{process} {number}")).collect();
        format!("{}: {}", broadcast_name(*key), numbers.join(", "))
    };
    proposals.iter().map(entry).collect::<Vec<String>>().to_value()
}
