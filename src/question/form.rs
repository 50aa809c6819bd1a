//! The written form of a question, and its limits.

use serde::{Deserialize, Serialize};

use super::condition::Condition;
use super::error::QuestionFault;
use super::event::Event;
use super::given::Offered;
use super::measure::Right;
use super::turn::Turn;
use crate::model::ProcessId;

/// Greatest number of answers on offer: each has a key, and they stand below one another.
pub const MOST_ANSWERS: usize = 6;

/// Greatest number of notes, and of acts of a turn.
const MOST_NOTES: usize = 64;

/// Greatest length of a sentence and of an answer, in characters.
const LONGEST_TEXT: usize = 300;
const LONGEST_ANSWER: usize = 80;

/// A whole question as JSON, in bytes. It bounds what marking an answer can cost.
const LONGEST_QUESTION: usize = 8_000;

/// A question that stands after an event of a run. [`crate::question`] describes the form.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Question {
    /// The id of the shipped scenario that asks it; empty in a person's own scene.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub scenario: String,
    /// The small line above it: what has happened.
    pub situation: String,
    /// The question itself, one sentence.
    pub ask: String,
    /// Process on whose lane the answers stand.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub about: Option<ProcessId>,
    /// Process through whose lens the question opens, because the whole picture would give the answer away.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub eyes: Option<ProcessId>,
    /// The run stops after this event.
    pub stop: Event,
    /// The right answer itself; without it the question is a choice.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub right: Option<Right>,
    pub answers: Vec<Answer>,
    /// The event up to which the run plays on where no single event shows what is right.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub decides: Option<Event>,
    /// The sentence that replaces the question.
    pub consequence: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub turn: Option<Turn>,
    /// The question that follows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Next>,
    /// A few words beside events, for a simple picture.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<Note>,
}

/// An answer on offer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Answer {
    pub text: String,
    /// Of a choice: it is right if this is true.
    #[serde(rename = "if", default, skip_serializing_if = "Option::is_none")]
    pub condition: Option<Condition>,
    /// Of all other questions: what it stands for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub is: Option<Offered>,
    /// Reason why it is wrong in the run for which the question was written. The right answer has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub why: Option<String>,
}

/// A few words beside an event. A name in braces stands for the value of that variable after the event: “stamp {L}”.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Note {
    pub at: Event,
    pub text: String,
}

/// Another question of those that ship.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Next {
    /// The id of the algorithm, if it is another one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub algorithm: Option<String>,
    pub scenario: String,
    /// Number of the question in its scenario, from 0.
    #[serde(default)]
    pub index: u16,
}

impl Next {
    /// Reads `algorithm/scenario/number`, the number from 1; without it the first question is meant.
    pub fn named(text: &str) -> Option<Next> {
        let mut parts = text.split('/');
        let (algorithm, scenario) = (parts.next()?.to_owned(), parts.next()?.to_owned());
        let number: u16 = parts.next().and_then(|number| number.parse().ok()).unwrap_or(1);
        Some(Next { algorithm: Some(algorithm), scenario, index: number.saturating_sub(1) })
    }

    /// Text that [`Next::named`] reads.
    pub fn name(&self) -> String {
        let algorithm = self.algorithm.as_deref().unwrap_or_default();
        format!("{algorithm}/{}/{}", self.scenario, self.index + 1)
    }
}

impl Question {
    /// Checks that everything is there and within its limits.
    pub fn check(&self) -> Result<(), QuestionFault> {
        text("situation", &self.situation, LONGEST_TEXT)?;
        text("ask", &self.ask, LONGEST_TEXT)?;
        text("consequence", &self.consequence, LONGEST_TEXT)?;
        let answers = self.answers.len();
        if answers < 2 {
            return Err(QuestionFault::FewAnswers);
        }
        at_most("answers", answers, MOST_ANSWERS)?;
        for (place, answer) in self.answers.iter().enumerate() {
            text("the text of an answer", &answer.text, LONGEST_ANSWER)?;
            answer.why.as_ref().map_or(Ok(()), |why| text("the reason against an answer", why, LONGEST_TEXT))?;
            let problem = match (&self.right, &answer.condition, &answer.is) {
                (None, None, _) => "say with “if” when it is right",
                (None, _, Some(_)) => "“is” needs a “right” of the question",
                (Some(_), Some(_), _) => "leave out “if”, because the question has a “right”",
                _ => continue,
            };
            return Err(QuestionFault::Answer { answer: place + 1, problem });
        }
        if let Some(turn) = &self.turn {
            text("the label of the turn", &turn.label, LONGEST_ANSWER)?;
            text("what follows from the turn", &turn.then, LONGEST_TEXT)?;
            at_most("acts", turn.change.acts.len(), MOST_NOTES)?;
        }
        at_most("notes", self.notes.len(), MOST_NOTES)?;
        self.notes.iter().try_for_each(|note| text("a note", &note.text, LONGEST_ANSWER))?;
        let given = serde_json::to_string(self).map_or(usize::MAX, |text| text.len());
        if given > LONGEST_QUESTION {
            return Err(QuestionFault::Long { given, limit: LONGEST_QUESTION });
        }
        Ok(())
    }
}

/// Checks that there are no more than the limit.
pub(crate) fn at_most(place: &'static str, given: usize, limit: usize) -> Result<(), QuestionFault> {
    if given > limit { Err(QuestionFault::Many { place, given, limit }) } else { Ok(()) }
}

/// Checks that it is one line of text with at least one and at most this many characters.
pub(crate) fn text(place: &'static str, text: &str, limit: usize) -> Result<(), QuestionFault> {
    let given = text.chars().count();
    match given {
        _ if text.trim().is_empty() => Err(QuestionFault::Empty { place }),
        _ if given > limit => Err(QuestionFault::LongText { place, given, limit }),
        _ if text.chars().any(char::is_control) => Err(QuestionFault::Control { place }),
        _ => Ok(()),
    }
}
