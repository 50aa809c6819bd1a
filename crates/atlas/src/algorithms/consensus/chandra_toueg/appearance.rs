//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::replication::parts::value_color;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for ChandraToueg {
    const TAKEAWAY: &'static str = "False suspicions can delay a decision, but overlapping majorities keep it safe.";
    const NEXT: &'static str = "byzantine-generals";
    const VIEW: ViewSpec = view::VIEW;

    fn role(&self) -> Role {
        let style = match self.phase {
            Phase::Collecting => RoleStyle::Coordinator,
            Phase::Waiting => RoleStyle::Plain,
            Phase::Agreed => RoleStyle::Candidate,
            Phase::Decided => RoleStyle::Informed,
        };
        Role { name: self.phase.label(), style }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        parts.place(0);
        let round = self.round.max(1);
        let coordinator = coordinator_of(round, env.process_count);
        parts.fill(match self.decided {
            Some(value) => {
                PartItem::new(format!("decided {value}")).color(value_color(value)).symbol(PartSymbol::Check)
            }
            None if coordinator == env.me => {
                PartItem::new(format!("leads round {round}")).style(PartStyle::Waiting).symbol(PartSymbol::Flag)
            }
            None => PartItem::new(format!("in round {round}")),
        });

        let origin = if self.ts == 0 { "own input".to_owned() } else { format!("from round {}", self.ts) };
        let estimate = PartItem::new(self.x).under(origin).color(value_color(self.x));
        let decision = self.decided.map(|value| PartItem::new(value).under("decision").color(value_color(value)));
        let suspicion = self.suspected_in.map(|round| {
            let suspect = PartItem::new(coordinator_of(round, env.process_count));
            suspect.under("suspected").style(PartStyle::Waiting).symbol(PartSymbol::Question)
        });
        parts.cells("", suspicion.into_iter().chain([decision.unwrap_or(estimate)]));
        if coordinator == env.me && self.decided.is_none() {
            parts.column("", "Quorum");
        }
    }

    fn state_row(&self, env: &LocalEnv, options: &Self::Options) -> StateRow {
        view::state_row(self, env, options)
    }

    fn shown_fields(message: &Self::Message) -> Vec<(&'static str, Value)> {
        view::shown_fields(message)
    }

    fn badge(&self) -> Option<Badge> {
        self.decided.is_none().then_some(Badge { letter: 'r', number: self.round })
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        let progress = |label: &str, have: usize| QuorumProgress {
            label: label.to_owned(),
            have: have as u16,
            of: process_count,
            enough: process_count / 2 + 1,
        };
        if !self.estimates.is_empty() {
            summary.pips.push(progress("estimates", self.estimates.len()));
            summary.pips.push(progress("agree", self.replies.values().filter(|taken| **taken).count()));
        }
        summary.notes.push(("x", self.x.to_value()));
        summary.notes.push(("ts", self.ts.to_value()));
        summary
    }
}

pub(super) fn estimates_value(estimates: &Map<ProcessId, Estimate>) -> Value {
    let describe =
        |(process, estimate): (&ProcessId, &Estimate)| format!("{process}: {} since {}", estimate.x, estimate.ts);
    estimates.iter().map(describe).collect::<Vec<String>>().to_value()
}

pub(super) fn replies_value(replies: &Map<ProcessId, bool>) -> Value {
    let describe = |(process, taken): (&ProcessId, &bool)| format!("{process}: {}", if *taken { "yes" } else { "no" });
    replies.iter().map(describe).collect::<Vec<String>>().to_value()
}
