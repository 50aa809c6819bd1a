//! How the pictures and the inspector show a process.

use crate::sim::long_lists::cell_items;

use super::*;
use crate::algorithms::broadcast::parts::{delivery_order, flag_wrong_order};
use crate::algorithms::broadcast::words::{ACK_LABEL, BROADCASTING, DELIVERING, HEARTBEAT_LABEL, PING_LABEL};
use crate::sim::{NetworkLayout, PartItem, PartStyle, ProcessParts};

impl Appearance for Causal {
    const TAKEAWAY: &'static str =
        "Vector clocks let a process hold a message back until its causes have been delivered.";
    const NEXT: &'static str = "total-order-sequencer";
    const VIEW: ViewSpec = ViewSpec::new()
        .layout(NetworkLayout::Rows, &[""])
        .settings(include_str!("settings.tsv"))
        .playground(PlaygroundSpec::new().parameters(&[("relays", 0)]).every(3))
        .columns(&[
            StateColumn::new("V").shown_as("vector clock").short("vector").slots(),
            StateColumn::new("buffer").shown_as("hold-back queue").short("held back").queue(),
            StateColumn::new("delivered").log(),
        ])
        .messages(&[
            MessageLabel::new("DATA", "{message} · {vector}"),
            MessageLabel::new("RELAY", "{message} · {vector}"),
            PING_LABEL,
            ACK_LABEL,
            HEARTBEAT_LABEL,
        ])
        .phases(&[&[BROADCASTING, words::HOLDING, DELIVERING]])
        .meanings(&[
            ("message", "the original sender and its sequence number"),
            ("vector", "the sender’s vector clock at the broadcast"),
            ("m", "the payload"),
            ("V", "the number of messages delivered from each process"),
            ("buffer", "messages that have arrived but can’t be delivered yet"),
            ("delivered", "the messages passed to the application, in order"),
        ]);

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, _: &Options) {
        parts.place(0);
        delivery_order(parts, "delivered", &self.delivered, &[]);
        let held = |(sender, message): &(ProcessId, Stamped)| {
            let cause = self.first_missing(*sender, message).map(reliable::broadcast_name);
            let item = PartItem::new(message.name(*sender)).color_of(*sender).pending(true);
            item.under(cause.map_or_else(String::new, |cause| format!("needs {cause}")))
        };
        parts.cells("held back", self.buffer.iter().map(held));
        if !self.buffer.is_empty() {
            parts.fill(PartItem::new("missing a cause").style(PartStyle::Waiting));
        }
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        flag_wrong_order(parts, process, all.ghost().causal_violation);
    }

    fn role(&self) -> Role {
        Role { name: "peer", style: RoleStyle::Plain }
    }

    fn state_row(&self, _: &LocalEnv, _: &Options) -> StateRow {
        let held = cell_items(self.buffer.iter(), |(sender, message)| {
            let missing = self.first_missing(*sender, message).map(|key| format!("needs {}", broadcast_name(key)));
            CellItem::new(message.name(*sender)).note(missing.unwrap_or_default()).pending(true)
        });
        let delivered = cell_items(self.delivered.iter(), |key| CellItem::new(broadcast_name(*key)));
        StateRow::new("process")
            .cell("V", StateCell::slots(self.v.iter()))
            .cell("buffer", StateCell::queue(held))
            .cell("delivered", StateCell::log(delivered, 0))
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        let (reliable::Message::Data(Data { key, payload }) | reliable::Message::Relay(Data { key, payload })) =
            &message.0
        else {
            return crate::sim::Message::fields(message);
        };
        vec![
            ("message", Value::text(payload.name(key.0))),
            ("vector", payload.stamp.to_value()),
            ("m", payload.number.into()),
        ]
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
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
