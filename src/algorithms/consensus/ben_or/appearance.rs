//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for BenOr {
    const TAKEAWAY: &'static str =
        "Coins bring a decision where, with a crash and no time limits, no fixed rule always does.";
    const NEXT: &'static str = "paxos";
    const CHARTED: &'static [&'static str] = &["round"];

    fn role(&self) -> Role {
        let (name, style) = match (self.decided, self.halted, self.proposed) {
            (_, true, _) => ("halted", RoleStyle::Retired),
            (Some(_), false, _) => ("decided", RoleStyle::Informed),
            (None, false, true) => ("proposing", RoleStyle::Coordinator),
            (None, false, false) => ("reporting", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn badge(&self) -> Option<Badge> {
        Some(Badge { letter: 'R', number: self.round })
    }

    fn summary(&self, processes: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        let (label, quorum): (_, Vec<ProcessId>) = if self.proposed {
            ("proposals", self.proposals.get(&self.round).into_iter().flat_map(Map::keys).copied().collect())
        } else {
            ("reports", self.reports.get(&self.round).into_iter().flat_map(Map::keys).copied().collect())
        };
        if !self.halted {
            let have = quorum.len() as u16;
            summary.pips.push(QuorumProgress { label: label.to_owned(), have, of: processes, enough: 0 });
            summary.quorum = quorum;
        }
        summary.notes.push(("x", self.value.to_value()));
        summary.notes.extend(self.decided.map(|value| ("decided", value.to_value())));
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.round]
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let counts = match (message, self.proposed) {
            (Message::Report { round, .. }, false) => {
                *round == self.round && !self.reports.get(round).is_some_and(|heard| heard.contains_key(&from))
            }
            (Message::Proposal { round, .. }, true) => {
                *round == self.round && !self.proposals.get(round).is_some_and(|heard| heard.contains_key(&from))
            }
            _ => false,
        };
        (counts && !self.halted).then_some(0)
    }

    fn holds(&self, message: &Message) -> bool {
        match message {
            Message::Report { round, .. } => *round > self.round,
            Message::Proposal { round, .. } => *round > self.round || (*round == self.round && !self.proposed),
        }
    }
}

/// Values heard, by round and process, for display.
fn rounds_value<T>(heard: &Map<u32, Map<ProcessId, T>>, to_text: impl Fn(&T) -> String) -> Value {
    let each = |(round, heard): (&u32, &Map<ProcessId, T>)| {
        let said: Vec<String> = heard.iter().map(|(process, value)| format!("{process} {}", to_text(value))).collect();
        Value::text(format!("{round}: {}", said.join(", ")))
    };
    Value::List(heard.iter().map(each).collect())
}

pub(super) fn reports_value(heard: &Map<u32, Map<ProcessId, u32>>) -> Value {
    rounds_value(heard, u32::to_string)
}

pub(super) fn proposals_value(heard: &Map<u32, Map<ProcessId, Option<u32>>>) -> Value {
    rounds_value(heard, |value| value.map_or("none".to_owned(), |value| value.to_string()))
}
