//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::replication::parts::{value_color, write_item};
use crate::sim::{NetworkLayout, PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for Abd {
    const TAKEAWAY: &'static str = "Any two majorities overlap, so a read always finds the last completed write.";
    const NEXT: &'static str = "dynamo-quorum";
    const VIEW: ViewSpec = ViewSpec::new()
        .plain_role("replica")
        .settings(include_str!("settings.tsv"))
        .layout(NetworkLayout::Rows, &[""])
        .playground(PlaygroundSpec::new().requests(&["write", "read"]))
        .columns(&[
            StateColumn::new("val").shown_as("value"),
            StateColumn::new("ts").shown_as("timestamp").short("time").note("number, writer"),
            StateColumn::new("replies").shown_as("replies").note("phase 1").counts(&["VALUE"]),
            StateColumn::new("acks").shown_as("ACKs").note("phase 2").counts(&["ACK"]),
            StateColumn::new("rid").shown_as("request ID").short("request").optional(),
        ])
        .messages(&[
            MessageLabel::new("READ", "request ID {rid}").phase(words::QUERYING),
            MessageLabel::new("VALUE", "{val} · timestamp {ts} · ID {rid}").phase(words::QUERYING).reply(),
            MessageLabel::new("WRITE", "{val} · timestamp {ts}").phase(words::WRITING),
            MessageLabel::new("ACK", "").phase(words::WRITING).reply(),
        ])
        .phases(&[&[words::QUERYING, words::WRITING]])
        .unsaved(&[("volatile-replica", "val"), ("volatile-replica", "ts")])
        .meanings(&[
            ("val", "the register’s value"),
            ("ts", "the timestamp: a number and the writer"),
            ("rid", "the request ID, which is echoed in replies"),
            ("replies", "the replicas that have sent VALUE"),
            ("acks", "the replicas that have sent ACK"),
        ])
        .scenarios(&[
            ScenarioView::of(&["any-reply"]).columns(&["val", "rid", "replies", "acks"]),
            ScenarioView::of(&["read-one-write-all", "quorums-apart"])
                .parameters(&[("read-quorum", "R"), ("write-quorum", "W")]),
        ]);
    const CHARTED: &'static [&'static str] = &["version"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver];

    fn role(&self) -> Role {
        let style = match &self.operation {
            None => RoleStyle::Plain,
            Some(Operation { phase: Phase::Ask { .. }, .. }) => RoleStyle::Candidate,
            Some(Operation { request: Request::Read, .. }) => RoleStyle::Informed,
            Some(Operation { request: Request::Write(_), .. }) => RoleStyle::Coordinator,
        };
        Role { name: phase_name(&self.operation), style }
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        parts.place(0);
        let TaggedValue { tag, value } = self.stable.pair;
        let fill = match &self.operation {
            None => PartItem::new(""),
            Some(Operation { request: Request::Write(value), .. }) => {
                PartItem::new(format!("writing {value}")).symbol(PartSymbol::Flag)
            }
            Some(Operation { phase: Phase::Ask { .. }, .. }) => PartItem::new("reading").symbol(PartSymbol::Question),
            Some(_) => PartItem::new("writing back").symbol(PartSymbol::Flag),
        };
        parts.fill(if tag.number > 0 { fill.color(value_color(value)) } else { fill });

        if !self.is_reading() {
            self.join_band(parts, env.me);
        }
        parts.cells("", [write_item(value).under(format!("time {}", tag.number))]);

        // In phase 1, each pip is the value that the replica reported.
        match &self.operation {
            Some(Operation { phase: Phase::Ask { replies }, quorum_size, .. }) => {
                let pip = |pair: &TaggedValue| PartItem::new(pair.value).color(value_color(pair.value));
                let silent = (replies.len()..usize::from(env.process_count)).map(|_| PartItem::new("").pending(true));
                parts.tally("replies", replies.values().map(pip).chain(silent), u32::from(*quorum_size));
            }
            _ => parts.column("ACKs", "acks"),
        }
        if let Some(Operation { phase, .. }) = &self.operation {
            let answered: Vec<ProcessId> = match phase {
                Phase::Ask { replies } => replies.keys().copied().collect(),
                Phase::Spread { acks, .. } => acks.iter().copied().collect(),
            };
            if answered.len() > 1 {
                parts.outline(PartItem::new(format!("answered {}", env.me)).style(PartStyle::Waiting), answered);
            }
        }
    }

    /// If just enough replicas are up, they are the only quorum that a read can get.
    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        let is_tight = all.live().count() == usize::from(all.options().read_quorum);

        // A reader stays out of the band while its quorum is drawn, so that the two sets can be told apart.
        if let Some(reader) = all.process(process).filter(|replica| replica.is_reading() && !is_tight) {
            reader.join_band(parts, process);
        }

        let has_own_band = |replica: &Abd| match &replica.operation {
            Some(Operation { phase: Phase::Spread { acks, .. }, .. }) => acks.len() > 1,
            _ => false,
        };
        if is_tight && !all.live().any(|(_, replica)| has_own_band(replica)) {
            parts.outline(PartItem::new("read quorum").style(PartStyle::Waiting), [process]);
        }
        if all.ghost().stale_read.is_some_and(|(reader, ..)| reader == process)
            || all.ghost().inversion.is_some_and(|(reader, ..)| reader == process)
        {
            parts.fill(PartItem::new("out of order").style(PartStyle::Bad));
        }
    }

    fn state_row(&self, env: &LocalEnv, _: &Options) -> StateRow {
        let Some(Operation { request, phase, quorum_size }) = &self.operation else {
            return StateRow::new("replica").cell("replies", None).cell("acks", None);
        };
        let size = (*quorum_size, env.process_count);
        let (replies, acks) = match phase {
            Phase::Ask { replies } => (Some(StateCell::quorum(replies.keys(), size, "")), None),
            Phase::Spread { acks, .. } => (None, Some(StateCell::quorum(acks, size, ""))),
        };
        let role = if *request == Request::Read { "reader" } else { "writer" };
        let goal = if *request == Request::Read { "finish the read" } else { "finish the write" };
        let column = if acks.is_some() { "acks" } else { "replies" };
        StateRow::new(role)
            .note("and replica")
            .waits_to(Some(goal), column, ("replicas", ProcessId::all(env.process_count)))
            .cell("replies", replies)
            .cell("acks", acks)
    }

    fn settings_note(settings: &PlanSettings<'_>) -> Option<String> {
        let count = settings.processes();
        Some(match read_quorum(settings) + write_quorum(settings) > count {
            true => format!("R + W > N = {count}, so the quorums overlap."),
            false => format!("R + W ≤ N = {count}, so a read can miss a write."),
        })
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn badge(&self) -> Option<Badge> {
        let number = self.stable.pair.tag.number;
        (number > 0).then_some(Badge { letter: 'V', number })
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if let Some(Operation { phase, quorum_size: enough, .. }) = &self.operation {
            let (label, quorum): (_, Vec<ProcessId>) = match phase {
                Phase::Ask { replies } => ("replies", replies.keys().copied().collect()),
                Phase::Spread { acks, .. } => ("acknowledged", acks.iter().copied().collect()),
            };
            let have = quorum.len() as u16;
            summary.pips.push(QuorumProgress { label: label.to_owned(), have, of: process_count, enough: *enough });
            summary.quorum = quorum;
        }
        summary.notes = vec![("val", self.stable.pair.value.to_value()), ("ts", self.stable.pair.tag.to_value())];
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.stable.pair.tag.number]
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let is_new_answer = match (message, &self.operation.as_ref()?.phase) {
            (Message::Value { rid, .. }, Phase::Ask { replies }) => {
                *rid == self.stable.rid && !replies.contains_key(&from)
            }
            (Message::Ack { rid }, Phase::Spread { acks, .. }) => *rid == self.stable.rid && !acks.contains(&from),
            _ => false,
        };
        is_new_answer.then_some(0)
    }
}

/// The operation as the inspector shows it.
pub(super) fn operation_variables(operation: &Option<Operation>) -> [(&'static str, Value); 3] {
    let (replies, acks) = match operation.as_ref().map(|operation| &operation.phase) {
        None => (Value::Nothing, Value::Nothing),
        Some(Phase::Ask { replies }) => (Value::processes(replies.keys()), Value::Nothing),
        Some(Phase::Spread { acks, .. }) => (Value::Nothing, acks.to_value()),
    };
    [("operation", phase_name(operation).to_value()), ("replies", replies), ("acks", acks)]
}

pub(super) fn phase_name(operation: &Option<Operation>) -> &'static str {
    match operation {
        None => "idle",
        Some(Operation { phase: Phase::Ask { .. }, .. }) => "asking",
        Some(Operation { request: Request::Read, .. }) => "writing back",
        Some(Operation { request: Request::Write(_), .. }) => "writing",
    }
}

impl Abd {
    fn is_reading(&self) -> bool {
        self.operation.as_ref().is_some_and(|operation| operation.request == Request::Read)
    }

    /// Outlines the replicas that store the same write.
    fn join_band(&self, parts: &mut ProcessParts, me: ProcessId) {
        let TaggedValue { tag: Tag { number, writer }, value } = self.stable.pair;
        if number > 0 {
            parts.outline(
                PartItem::new(format!("stored {value} at ({number}, {writer})")).color(value_color(value)),
                [me],
            );
        }
    }
}
