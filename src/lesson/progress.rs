//! Progress of a person in every lesson, as the browser keeps it.

use super::grading::Work;
use crate::model::Map;

/// Greatest length of the stored progress, in bytes.
const MAX_STORED_BYTES: usize = 400_000;

/// By lesson, what was done in each beat.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress(Map<String, Vec<Option<Work>>>);

impl Progress {
    /// Reads the progress that was kept, perhaps by an older program. What cannot be read counts as nothing.
    pub fn read(text: &str) -> Progress {
        if text.len() > MAX_STORED_BYTES {
            return Progress::default();
        }
        Progress(serde_json::from_str(text).unwrap_or_default())
    }

    pub fn write(&self) -> String {
        serde_json::to_string(&self.0).unwrap_or_default()
    }

    pub fn work_in(&self, lesson: &str) -> &[Option<Work>] {
        self.0.get(lesson).map_or(&[], Vec::as_slice)
    }

    /// Number of steps that are done.
    pub fn done(&self, lesson: &str) -> usize {
        self.work_in(lesson).iter().flatten().count()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn record_work(&mut self, lesson: &str, beat: usize, work: Work) {
        let beats = self.0.get_or_insert_with(lesson.to_owned(), Vec::new);
        if beats.len() <= beat {
            beats.resize(beat + 1, None);
        }
        beats[beat] = Some(work);
    }
}
