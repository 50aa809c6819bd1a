//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::replication::parts::SLATE;
use crate::sim::{PartItem, PartSymbol, ProcessParts};

impl Appearance for BenOr {
    const TAKEAWAY: &'static str =
        "Coin flips get around FLP, so asynchronous consensus terminates with probability 1.";
    const NEXT: &'static str = "chandra-toueg";
    const VIEW: ViewSpec = view::VIEW;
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

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
        parts.place(0);
        if self.halted && self.decided.is_none() {
            return parts.fill(PartItem::new("halted").color(SLATE));
        }
        let round = self.round;
        let proposals = self.proposals.get(&round).filter(|_| self.proposed && !options.no_coin);
        parts.fill(match self.decided {
            Some(value) => PartItem::new(format!("decided {value}")).color(value).symbol(PartSymbol::Check),
            None if proposals.is_some_and(|proposals| proposals.values().all(Option::is_none)) => {
                PartItem::new(format!("has {}, may toss", self.value)).color(self.value).symbol(PartSymbol::Question)
            }
            None => PartItem::new(format!("has {}", self.value)).color(self.value),
        });

        if self.decided.is_some() {
            return;
        }

        let needs = u32::from(env.process_count).saturating_sub(options.failures as u32);
        let mut tally = |label: &'static str, values: Vec<Option<u32>>| {
            let pip = |value: &Option<u32>| match *value {
                Some(value) => PartItem::new(value).color(value),
                None => PartItem::new("?").color(SLATE),
            };
            let missing = (values.len()..usize::from(env.process_count)).map(|_| PartItem::new("").pending(true));
            parts.tally(label, values.iter().map(pip).chain(missing), needs);
        };
        if self.proposed {
            tally("proposals", self.proposals.get(&round).into_iter().flat_map(Map::values).copied().collect());
        } else {
            tally("reports", self.reports.get(&round).into_iter().flat_map(Map::values).copied().map(Some).collect());
        }
    }

    /// The way from a process's input to its decision, through its coin flips.
    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        let Some(state) = all.process(process) else { return };
        let coins = all.ghost().coins.0.get(&process).map_or(&[][..], Vec::as_slice);
        let bit = |value: u32| PartItem::new(value).color(value);

        // The input gives way to dots once the observer may have forgotten the flips that followed it.
        let mut items = vec![if coins.len() < properties::MAX_COINS {
            bit(u32::from(process.0 < all.options().ones)).under("input")
        } else {
            PartItem::new("…").under("earlier")
        }];
        items.extend(coins.iter().map(|value| bit(*value).under("coin flip")));
        items.push(match state.decided {
            Some(value) => bit(value).under("decision").symbol(PartSymbol::Check),
            None => PartItem::new("?").under("decision").pending(true),
        });
        parts.cells("", items);
    }

    fn state_row(&self, env: &LocalEnv, _: &Self::Options) -> StateRow {
        view::state_row(self, env)
    }

    fn shown_fields(message: &Self::Message) -> Vec<(&'static str, Value)> {
        view::shown_fields(message)
    }

    fn settings_note(settings: &PlanSettings<'_>) -> Option<String> {
        Some(view::settings_note(settings))
    }

    fn badge(&self) -> Option<Badge> {
        Some(Badge { letter: 'R', number: self.round })
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        let (label, quorum): (_, Vec<ProcessId>) = if self.proposed {
            ("proposals", self.proposals.get(&self.round).into_iter().flat_map(Map::keys).copied().collect())
        } else {
            ("reports", self.reports.get(&self.round).into_iter().flat_map(Map::keys).copied().collect())
        };
        if !self.halted {
            let have = quorum.len() as u16;
            summary.pips.push(QuorumProgress { label: label.to_owned(), have, of: process_count, enough: 0 });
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
        let is_awaited = match (message, self.proposed) {
            (Message::Report { round, .. }, false) => {
                *round == self.round && !self.reports.get(round).is_some_and(|received| received.contains_key(&from))
            }
            (Message::Proposal { round, .. }, true) => {
                *round == self.round && !self.proposals.get(round).is_some_and(|received| received.contains_key(&from))
            }
            _ => false,
        };
        (is_awaited && !self.halted).then_some(0)
    }

    fn holds(&self, message: &Message) -> bool {
        match message {
            Message::Report { round, .. } => *round > self.round,
            Message::Proposal { round, .. } => *round > self.round || (*round == self.round && !self.proposed),
        }
    }
}

/// Received values, by round and process, for display.
fn rounds_value<T>(received: &Map<u32, Map<ProcessId, T>>, to_text: impl Fn(&T) -> String) -> Value {
    let round_value = |(round, received): (&u32, &Map<ProcessId, T>)| {
        let entries: Vec<String> =
            received.iter().map(|(process, value)| format!("{process} {}", to_text(value))).collect();
        Value::text(format!("{round}: {}", entries.join(", ")))
    };
    Value::List(received.iter().map(round_value).collect())
}

pub(super) fn reports_value(received: &Map<u32, Map<ProcessId, u32>>) -> Value {
    rounds_value(received, u32::to_string)
}

pub(super) fn proposals_value(received: &Map<u32, Map<ProcessId, Option<u32>>>) -> Value {
    rounds_value(received, |value| value.map_or("none".to_owned(), |value| value.to_string()))
}
