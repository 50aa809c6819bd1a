//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for Abd {
    const TAKEAWAY: &'static str = "Any two majorities share a server: so a read always meets the last finished write.";
    const NEXT: &'static str = "dynamo-quorum";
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

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn badge(&self) -> Option<Badge> {
        let number = self.stable.pair.tag.number;
        (number > 0).then_some(Badge { letter: 'V', number })
    }

    fn holdings(&self, env: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        let TaggedValue { tag, value } = &self.stable.pair;
        let name = if tag.number == 0 { String::new() } else { format!("{}{}", tag.number, tag.writer) };
        Some(
            Holdings::cells([HeldCell::new(name, value)])
                .with_count(HeldCount::from_summary(&self.summary(env.process_count))),
        )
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
