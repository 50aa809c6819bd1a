//! *Find a bug* on the page *Write*: the search with the requests of the run, and the run that it finds.

use crate::session::CheckJob;
use crate::session::analysis::check::CheckPanel;
use crate::session::message::{CheckMessage, PropertyReply};
use crate::session::opening::respond::apply_response;
use crate::session::run::stage::Stage;
use crate::session::shown::Shown;
use crate::session::write::act::{FoundBug, WritingPanel};
use crate::sim::{Action, PropertyStatus};

/// Most timers that fire in a search with a budget of faults.
const TIMER_BUDGET: u8 = 3;
/// Most requests in a search with a budget of faults.
const MAX_REQUESTS: usize = 3;

impl WritingPanel {
    /// Begins a search. `faults` is a budget such as “crashes=1”; without one the run's own faults are enough.
    pub(in crate::session) fn find_bug(&mut self, faults: &str, stage: &mut Stage<'_>, checks: &mut CheckPanel) {
        if self.invalid_draft(stage).is_some() {
            return stage.refuse("The search waits until the program can be read.".to_owned());
        }
        self.close_found_bug(stage);
        if let Some(violated) = stage.recording().world_at(0).violations().first() {
            return stage.refuse(format!(
                "No search is needed, for this is so from the start: {}.",
                violated.violation.sentence.trim_end_matches('.')
            ));
        }
        self.searched_plan = Some(stage.recording().plan().clone());
        let script = &stage.recording().plan().script;
        let request_count = script.iter().filter(|entry| matches!(entry.act, Action::Request { .. })).count();
        let budget = match faults {
            "" => String::new(),
            faults => format!("{faults},timers={TIMER_BUDGET},requests={}", request_count.clamp(2, MAX_REQUESTS)),
        };
        stage.playback.playing = false;
        // This also does what another algorithm would call for, which must not erase the budget later.
        stage.run_changes.has_other_algorithm = false;
        *checks = checks.with_defaults();
        checks.budget = budget;
        let response = checks.update(CheckMessage::Start, stage);
        apply_response(stage, response);
        let job_number = checks.last.as_ref().filter(|check| check.running).map(|check| check.number);
        (self.search_number, stage.selection.program_line) = (job_number, None);
    }

    /// The search that this page started, as long as program and settings are unchanged.
    pub(super) fn bug_search_job<'a>(&'a self, shown: &'a Shown, checks: &'a CheckPanel) -> Option<&'a CheckJob> {
        let is_current = self.searched_plan.as_ref() == Some(shown.recording().plan());
        checks.last.as_ref().filter(|check| is_current && self.search_number == Some(check.number))
    }

    /// Bounds within which the search for a bug found nothing: “in any order, with at most 3 timers, 2 requests”.
    pub(super) fn search_bounds_text(&self, shown: &Shown, checks: &CheckPanel) -> String {
        let coverage =
            self.bug_search_job(shown, checks).into_iter().flat_map(|check| &check.news.answers).find_map(|reply| {
                match reply {
                    PropertyReply::Nothing(coverage) => Some(coverage),
                    _ => None,
                }
            });
        let Some(coverage) = coverage else { return String::new() };
        let bound = |(what, max): (&str, &str)| match (what, max) {
            ("crashes", "1") => "1 crash".to_owned(),
            ("recoveries", "1") => "1 recovery".to_owned(),
            ("drops", "1") => "1 lost message".to_owned(),
            ("early", "1") => "1 early message".to_owned(),
            _ => format!("{max} {what}"),
        };
        let bounds: Vec<String> =
            coverage.budget.split(',').filter_map(|part| part.split_once('=')).map(bound).collect();
        let order = match (coverage.free, shown.recording().plan().network.fifo) {
            (true, true) => "on links that keep order",
            (true, false) => "in any order",
            (false, _) => "by the clock",
        };
        format!("{order}, with at most {}", bounds.join(", "))
    }

    /// After progress of a search that was begun on this page: opens the shortest counterexample once it is over.
    pub(in crate::session) fn open_found_bug(&mut self, stage: &mut Stage<'_>, checks: &mut CheckPanel) {
        let Some(check) = self.bug_search_job(stage, checks).filter(|check| !check.running) else { return };
        let length = |reply: &PropertyReply| match reply {
            PropertyReply::Found { events: events @ 1.., .. } => Some(*events),
            _ => None,
        };
        let found = check.news.answers.iter().enumerate().filter_map(|(goal, reply)| Some((length(reply)?, goal)));
        let Some((_, goal)) = found.min() else { return };
        let (states, original_run) = (check.news.states, stage.document().to_json().unwrap_or_default());
        let open_name = self.saved.open_name.clone();
        let response = checks.update(CheckMessage::Open(goal), stage);
        apply_response(stage, response);
        self.follow_opening(stage);
        (self.found_bug, self.search_number, self.saved.open_name) =
            (Some(FoundBug { state_count: states, original_run }), None, open_name);
        explain_at_playhead(stage);
    }

    /// Returns from a counterexample to the run that was searched.
    pub(in crate::session) fn close_found_bug(&mut self, stage: &mut Stage<'_>) {
        if let Some(bug) = self.found_bug.take() {
            let (text, open_name) = (self.editor_text(stage).to_owned(), self.saved.open_name.clone());
            self.open_run_text(&bug.original_run, stage);
            self.saved.open_name = open_name;
            // Keep the edits that were made since the search.
            if text != self.editor_text(stage) {
                self.set_program_text(text, stage);
            }
        }
    }
}

/// Explains the property that the event at the playhead violates.
fn explain_at_playhead(stage: &mut Stage<'_>) {
    let (world, event) = (stage.world(), stage.playback.event);
    let is_violated_here =
        |status: PropertyStatus| matches!(status, PropertyStatus::Broken { event: at, .. } if at == event);
    let property = world.property_statuses().into_iter().position(is_violated_here);
    stage.causality.explained = property.and_then(|index| u8::try_from(index).ok());
}
