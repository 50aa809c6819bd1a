//! *Find a bug* on the page *Write*: the search with the requests of the run, and the run that it finds.

use crate::session::session::Session;
use crate::session::write::act::FoundBug;
use crate::session::{CheckJob, CheckMessage, PropertyReply};
use crate::sim::{Action, PropertyStatus};

/// Most timers that fire in a search with a budget of faults.
const TIMER_BUDGET: u8 = 3;
/// Most requests in a search with a budget of faults.
const MAX_REQUESTS: usize = 3;

impl Session {
    /// Begins a search. `faults` is a budget such as “crashes=1”; without one the run's own faults are enough.
    pub(in crate::session) fn find_bug(&mut self, faults: &str) {
        if self.invalid_draft().is_some() {
            return self.refuse("The search waits until the program can be read.".to_owned());
        }
        self.close_found_bug();
        if let Some(violated) = self.recording().world_at(0).violations().first() {
            return self.refuse(format!(
                "No search is needed, for this is so from the start: {}.",
                violated.violation.sentence.trim_end_matches('.')
            ));
        }
        self.workspace.writing.searched_plan = Some(self.recording().plan().clone());
        let script = &self.recording().plan().script;
        let request_count = script.iter().filter(|entry| matches!(entry.act, Action::Request { .. })).count();
        let budget = match faults {
            "" => String::new(),
            faults => format!("{faults},timers={TIMER_BUDGET},requests={}", request_count.clamp(2, MAX_REQUESTS)),
        };
        self.playback.playing = false;
        self.workspace.checks = self.workspace.checks.with_defaults();
        self.workspace.checks.budget = budget;
        self.update_tool(|tools| tools.checks.update(CheckMessage::Start, &tools.shown));
        let job_number = self.workspace.checks.last.as_ref().filter(|check| check.running).map(|check| check.number);
        (self.workspace.writing.search_number, self.selection.program_line) = (job_number, None);
    }

    /// The search that this page started, as long as program and settings are unchanged.
    pub(super) fn bug_search_job(&self) -> Option<&CheckJob> {
        let writing = &self.workspace.writing;
        let is_current = writing.searched_plan.as_ref() == Some(self.recording().plan());
        self.workspace.checks.last.as_ref().filter(|check| is_current && writing.search_number == Some(check.number))
    }

    /// Bounds within which the search for a bug found nothing: “in any order, with at most 3 timers, 2 requests”.
    pub(super) fn search_bounds_text(&self) -> String {
        let coverage =
            self.bug_search_job().into_iter().flat_map(|check| &check.news.answers).find_map(|reply| match reply {
                PropertyReply::Nothing(coverage) => Some(coverage),
                _ => None,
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
        let order = match (coverage.free, self.recording().plan().network.fifo) {
            (true, true) => "on links that keep order",
            (true, false) => "in any order",
            (false, _) => "by the clock",
        };
        format!("{order}, with at most {}", bounds.join(", "))
    }

    /// After progress of a search that was begun on this page: opens the shortest counterexample once it is over.
    pub(in crate::session) fn open_found_bug(&mut self) {
        let Some(check) = self.bug_search_job().filter(|check| !check.running) else { return };
        let length = |reply: &PropertyReply| match reply {
            PropertyReply::Found { events: events @ 1.., .. } => Some(*events),
            _ => None,
        };
        let found = check.news.answers.iter().enumerate().filter_map(|(goal, reply)| Some((length(reply)?, goal)));
        let Some((_, goal)) = found.min() else { return };
        let (states, original_run) = (check.news.states, self.document().to_json().unwrap_or_default());
        let open_name = self.workspace.writing.saved.open_name.clone();
        self.update_tool(|tools| tools.checks.update(CheckMessage::Open(goal), &tools.shown));
        let writing = &mut self.workspace.writing;
        (writing.found_bug, writing.search_number, writing.saved.open_name) =
            (Some(FoundBug { state_count: states, original_run }), None, open_name);
        self.explain_at_playhead();
    }

    /// Explains the property that the event at the playhead violates.
    fn explain_at_playhead(&mut self) {
        let (world, event) = (self.world(), self.playback.event);
        let is_violated_here =
            |status: PropertyStatus| matches!(status, PropertyStatus::Broken { event: at, .. } if at == event);
        let property = world.property_statuses().into_iter().position(is_violated_here);
        self.causality.explained = property.and_then(|index| u8::try_from(index).ok());
    }

    /// Returns from a counterexample to the run that was searched.
    pub(in crate::session) fn close_found_bug(&mut self) {
        if let Some(bug) = self.workspace.writing.found_bug.take() {
            let (text, open_name) = (self.editor_text().to_owned(), self.workspace.writing.saved.open_name.clone());
            self.open_text(&bug.original_run);
            self.workspace.writing.saved.open_name = open_name;
            // Keep the edits that were made since the search.
            if text != self.editor_text() {
                self.update_writing(super::act::WriteMessage::SetText(text));
            }
        }
    }
}
