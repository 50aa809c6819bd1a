//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::broadcast::parts::{flag_missing, latest_deliveries};
use crate::algorithms::broadcast::words::{ACK_LABEL, BROADCASTING, DELIVERING, HEARTBEAT_LABEL, PING_LABEL, RELAYING};
use crate::algorithms::parts::suspicions;
use crate::model::process_parts::MAX_CELLS;
use crate::sim::long_lists::cell_items;
use crate::sim::{NetworkLayout, PartItem, PartStyle, ProcessParts};

impl Appearance for Uniform {
    const TAKEAWAY: &'static str =
        "Waiting until a majority has a message ensures that it survives any minority of crashes.";
    const NEXT: &'static str = "causal-broadcast";
    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .layout(NetworkLayout::Rows, &[""])
        .plain_role("receiver")
        .columns(&[
            StateColumn::new("ack").shown_as("acks").note("who has the message").counts(&["DATA"]),
            StateColumn::new("delivered").queue(),
            StateColumn::new("pending").shown_as("received").queue(),
            StateColumn::new("crashed").shown_as("suspected"),
        ])
        .messages(&[MessageLabel::new("DATA", "{message}"), PING_LABEL, ACK_LABEL, HEARTBEAT_LABEL])
        .phases(&[&[BROADCASTING, RELAYING, words::WAITING, DELIVERING]])
        .meanings(&[
            ("message", "the original sender and its sequence number"),
            ("m", "the payload"),
            ("n", "the number of its own broadcasts"),
            ("pending", "the messages that it has received and relayed"),
            ("ack", "the processes that have relayed each message"),
            ("delivered", "the messages passed to the application"),
            ("crashed", "the processes that the failure detector suspects"),
        ]);

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
        parts.place(0);
        suspicions(parts, self.crashed.iter().copied());
        latest_deliveries(parts, &self.delivered);

        // It draws the first undelivered message among the newest ones, or else the last.
        let newest = || self.pending.keys().rev().take(MAX_CELLS).copied();
        let undelivered = newest().filter(|key| !self.delivered.contains(key)).min();
        let Some(key) = undelivered.or_else(|| newest().next()) else { return parts.keep_room() };
        let name = reliable::broadcast_name(key);
        parts.fill(if self.delivered.contains(&key) {
            PartItem::new("").style(PartStyle::Good)
        } else {
            PartItem::new(format!("holding {name}")).style(PartStyle::Waiting)
        });

        // With all-ack, it waits for every process that it doesn't suspect.
        let holders = self.ack.get(&key).cloned().unwrap_or_default();
        let is_counted = |process: &ProcessId| holders.contains(process) || !self.crashed.contains(process);
        let voters: Vec<ProcessId> = ProcessId::all(env.process_count).filter(is_counted).collect();
        let quorum = u32::from(env.process_count / 2) + u32::from(!options.quorum_minus_one);
        let needs = if options.all_ack { voters.len() as u32 } else { quorum };
        parts.votes("known copies", holders.iter().copied(), voters, needs);
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        if let Some(key) = all.ghost().missing_at(process)
            && all.live().all(|(_, other)| !other.pending.contains_key(&key) && !other.delivered.contains(&key))
        {
            flag_missing(parts, key);
        }
    }

    fn role(&self) -> Role {
        Role { name: "peer", style: RoleStyle::Plain }
    }

    fn state_row(&self, env: &LocalEnv, options: &Options) -> StateRow {
        let total = env.process_count;
        let acks = self.shown_message().and_then(|key| {
            let acks = self.ack.get(&key)?;
            let needed = if options.deliver_first {
                0
            } else if options.all_ack {
                total - self.crashed.iter().filter(|process| !acks.contains(*process)).count() as u16
            } else {
                total / 2 + 1 - u16::from(options.quorum_minus_one)
            };
            Some(StateCell::quorum(acks, (needed, total), broadcast_name(key)))
        });
        let is_sender = self.pending.keys().any(|key| key.0 == env.me);
        let item = |key: BroadcastId| CellItem::new(broadcast_name(key));
        StateRow::new(if is_sender { "sender" } else { "receiver" })
            .cell("ack", acks)
            .cell("delivered", StateCell::queue(cell_items(self.delivered.iter(), item)))
            .cell("pending", StateCell::queue(cell_items(self.pending.keys().copied(), item)))
            .cell("crashed", self.detector.is_some().then(|| StateCell::list(self.crashed.iter())))
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        let Message::Data(reliable::Message::Data(Data { payload, .. })) = message else {
            return crate::sim::Message::fields(message);
        };
        vec![("message", Value::text(broadcast_name(payload.key))), ("m", payload.number.into())]
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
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
