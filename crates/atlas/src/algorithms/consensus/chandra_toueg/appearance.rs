//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for ChandraToueg {
    const TAKEAWAY: &'static str =
        "Wrong suspicions cost time, but never agreement, if a majority stands behind a value.";
    const NEXT: &'static str = "paxos";

    fn role(&self) -> Role {
        let style = match self.phase {
            Phase::Collecting => RoleStyle::Coordinator,
            Phase::Waiting => RoleStyle::Plain,
            Phase::Agreed => RoleStyle::Candidate,
            Phase::Decided => RoleStyle::Informed,
        };
        Role { name: self.phase.label(), style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn badge(&self) -> Option<Badge> {
        self.decided.is_none().then_some(Badge { letter: 'r', number: self.round })
    }

    fn holdings(&self, env: &LocalEnv, _: &Options) -> Option<Holdings> {
        let quorum_and_total = (env.process_count / 2 + 1, env.process_count);
        let agreed: Vec<ProcessId> = self.replies.iter().filter(|(_, taken)| **taken).map(|(&who, _)| who).collect();
        let count = match self.phase {
            Phase::Collecting => Some(HeldCount::new("ask", self.estimates.keys(), quorum_and_total)),
            Phase::Agreed if !agreed.is_empty() => Some(HeldCount::new("agree", &agreed, quorum_and_total)),
            _ => None,
        };
        Some(match self.decided {
            Some(v) => Holdings { settled: true, ..Holdings::result("decides", v) },
            None => Holdings::result("holds", self.x).with_count(count),
        })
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
