//! Recorded run as a part of a plan: in files as its text, or as its events.

use std::sync::Arc;

use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;

use super::builder::RecordedError;
use super::fields::FieldNames;
use super::lines::read_lines;
use super::run::RecordedRun;
use super::source::Source;
use super::text::read_text;
use super::write_lines::write_lines;

/// Reference-counted recorded run, as a plan holds and serialises it.
#[derive(Clone, Debug, Eq)]
pub struct Recorded(pub Arc<RecordedRun>);

impl PartialEq for Recorded {
    fn eq(&self, other: &Recorded) -> bool {
        Arc::ptr_eq(&self.0, &other.0) || self.0 == other.0
    }
}

/// `{"text": "A -> B"}`, or `{"lines": [{"process": "A", …}, …]}`.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum StoredRun {
    Text(String),
    Lines(Vec<Value>),
    /// Several executions of the same processes.
    Executions(Vec<Vec<Value>>),
}

impl Serialize for Recorded {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let stored = match &self.0.text {
            Some(text) => StoredRun::Text(text.clone()),
            None if self.0.others.is_empty() => StoredRun::Lines(write_lines(&self.0)),
            None => {
                let others = self.0.others.iter().map(|run| write_lines(run));
                StoredRun::Executions([write_lines(&self.0)].into_iter().chain(others).collect())
            }
        };
        stored.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Recorded {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Recorded, D::Error> {
        let run = match StoredRun::deserialize(deserializer)? {
            StoredRun::Text(text) => read_text(&text),
            StoredRun::Lines(lines) => read_values(&lines),
            StoredRun::Executions(executions) => {
                let runs = executions.iter().map(|lines| read_values(lines)).collect::<Result<Vec<_>, _>>();
                runs.and_then(|runs| {
                    let mut runs = runs.into_iter();
                    let mut run = runs.next().ok_or(RecordedError::Empty)?;
                    run.others = runs.map(Arc::new).collect();
                    Ok(run)
                })
            }
        };
        run.map(|run| Recorded(Arc::new(run))).map_err(D::Error::custom)
    }
}

fn read_values(lines: &[Value]) -> Result<RecordedRun, RecordedError> {
    let text: String = lines.iter().map(|line| format!("{line}\n")).collect();
    read_lines(&[Source { name: "", text: &text }], &FieldNames::default())
}
