//! Ends an assignment's stage with runs in extreme conditions (`walk/extremes.rs`).

use super::PlainCheck;
use crate::check::plain::walk::Extremes;

/// These runs get this percentage of the work that the check has done before them, but at least `MIN_WORK`.
const PERCENT: u64 = 8;
const MIN_WORK: u64 = 1_000;

impl PlainCheck {
    /// Plays one extreme run after the check is over. Returns false if there are no more to play.
    pub(crate) fn play_extreme_run(&mut self) -> bool {
        let earlier_work = self.work().saturating_sub(self.extremes.work());
        let has_work = self.extremes.work() < (earlier_work * PERCENT / 100).max(MIN_WORK);
        let is_open = self.finding.is_none() && self.endless_run.is_none() && !self.tracks.is_empty();
        if !has_work || !is_open {
            return false;
        }
        let Some(rules) = self.rules.iter().find(|rules| Extremes::are_possible(rules)).cloned() else { return false };

        let start = &self.starts[usize::from(rules.reorders)];
        if let Some(trace) = self.extremes.play(start, &rules, &self.notes) {
            self.record_trace(trace, &rules);
        }
        true
    }
}
