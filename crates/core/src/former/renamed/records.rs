//! Deprecated names of methods of histories and recorded runs.

use crate::history::{History, LinearizationPoints};
use crate::model::Time;
use crate::recorded::{ClockRule, RecordedRun, StampGrade};

impl LinearizationPoints {
    renamed!(pass => move_past_neighbour(self: &mut Self, history: &History, operation: u32, later: bool) -> bool);
}

impl RecordedRun {
    renamed!(at => event_time(self: &Self, event: u32) -> Time);
    renamed!(logged => logged_fields(self: &Self, event: u32) -> Vec<(String, String)>);
}

impl ClockRule {
    renamed!(written => format_stamp(self: Self, stamp: &[u64], processes: usize) -> String);
    renamed!(mark => grade(
        self: Self, run: &RecordedRun, event: u32, answer: &str, answers: impl Fn(u32) -> Option<String>
    ) -> StampGrade);
}
