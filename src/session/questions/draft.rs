//! A question that somebody is writing: where it asks, its answers, and when each is right. It is graded against the
//! run at once.

use serde::{Deserialize, Serialize};

use crate::model::{ProcessId, Set};
use crate::question::{
    Answer, Condition, Event, ExpectedStatus, GivenAnswer, Pattern, PropertyCondition, Question, Variable,
    indication_names, indication_names_in,
};
use crate::scene::words::telling;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::sim::PropertyKind;

/// Most answers that the form takes.
pub const MAX_DRAFT_ANSWERS: usize = 4;
/// Most processes that the form offers, from the first on. A file may speak of all.
const MAX_PROCESSES: usize = 8;

/// Condition under which an answer is right.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Claim {
    /// Right if no other answer is.
    #[default]
    Otherwise,
    /// The process eventually gives the expected indication.
    Says(ProcessId),
    /// After the next step of the process its variable has this value.
    Variable(ProcessId, String),
    /// State of a property at the end of the run.
    Property(String, ExpectedStatus),
    /// Right whatever the run does: for a question about a concept.
    AlwaysRight,
}

impl Claim {
    /// Whether the claim needs an expected word or value.
    pub fn needs_word(&self) -> bool {
        matches!(self, Claim::Says(_) | Claim::Variable(..))
    }

    /// Label of the condition, which precedes the expected word: “B says”.
    fn label(&self) -> String {
        match self {
            Claim::Otherwise => "no other answer is right".to_owned(),
            Claim::AlwaysRight => "I say so: this is the right one".to_owned(),
            Claim::Says(process) => format!("{process} says"),
            Claim::Variable(process, name) => format!("{process}'s variable “{name}” has a value after its next step"),
            Claim::Property(name, is) => {
                let is = match is {
                    ExpectedStatus::Holds => "holds",
                    ExpectedStatus::Violated => "is violated",
                    ExpectedStatus::Reached => "comes about",
                    ExpectedStatus::Waits => "does not come about",
                };
                format!("“{name}” {is}")
            }
        }
    }
}

/// An answer that is being written.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnswerDraft {
    pub text: String,
    pub claim: Claim,
    /// Expected word, or the value of the variable.
    pub word: String,
}

/// A question that is being written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuestionDraft {
    /// The run stops after this event.
    pub stop: u32,
    pub situation: String,
    pub ask: String,
    pub answers: Vec<AnswerDraft>,
    /// Text after the run has decided. Empty: the right answer itself.
    pub consequence: String,
    /// Indices of the answers that are right in this run.
    pub(in crate::session) right_answers: Vec<u16>,
}

/// Condition on offer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClaimView {
    pub claim: Claim,
    pub words: String,
}

/// An answer as the form shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerDraftView {
    pub draft: AnswerDraft,
    /// Index of its condition in [`DraftView::claims`].
    pub claim: usize,
    /// The run says that it is right.
    pub is_right: bool,
}

/// The question as the form shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DraftView {
    pub draft: QuestionDraft,
    pub answers: Vec<AnswerDraftView>,
    /// Conditions that the run can decide.
    pub claims: Vec<ClaimView>,
    /// Names of the indications that occur in this run.
    pub words: Vec<String>,
    /// Reason why the draft cannot be kept yet.
    pub missing: Option<String>,
}

impl QuestionDraft {
    /// Whether no answer has a condition yet.
    fn has_no_condition(&self) -> bool {
        self.answers.iter().all(|answer| answer.claim == Claim::Otherwise)
    }

    /// The draft as a question about the shown run.
    fn to_question(&self, shown: &Shown) -> Question {
        let conditions: Vec<Option<Condition>> = self.answers.iter().map(AnswerDraft::condition).collect();
        let others: Vec<Condition> = conditions.iter().flatten().cloned().collect();
        let otherwise = || Condition::Not(Box::new(Condition::Any(others.clone())));
        let right_answer = self.right_answers.first().and_then(|index| self.answers.get(usize::from(*index)));
        let right_answer = right_answer.map_or_else(String::new, |answer| match answer.claim {
            Claim::AlwaysRight => format!("The answer is “{}”.", answer.text),
            _ => format!("In this run the answer is “{}”.", answer.text),
        });
        let answer = |((index, draft), claim): ((u16, &AnswerDraft), Option<Condition>)| Answer {
            text: draft.text.clone(),
            condition: Some(claim.unwrap_or_else(otherwise)),
            is: None,
            why: (!self.right_answers.contains(&index))
                .then(|| right_answer.clone())
                .filter(|right_answer| !right_answer.is_empty()),
        };
        let about = self.answers.iter().find_map(|answer| match answer.claim {
            Claim::Says(process) | Claim::Variable(process, _) => Some(process),
            _ => None,
        });
        Question {
            scenario: String::new(),
            situation: self.situation.clone(),
            ask: self.ask.clone(),
            about,
            eyes: None,
            stop: Event::named(shown.recording(), self.stop),
            right: None,
            answers: (0..).zip(&self.answers).zip(conditions).map(answer).collect(),
            decides: None,
            consequence: if self.consequence.trim().is_empty() { right_answer } else { self.consequence.clone() },
            turn: None,
            next: None,
            notes: Vec::new(),
        }
    }
}

impl AnswerDraft {
    /// Condition under which the answer is right. `None`: when no other answer is.
    fn condition(&self) -> Option<Condition> {
        let word = self.word.trim().to_owned();
        match &self.claim {
            Claim::Otherwise => None,
            // An empty conjunction holds in every run.
            Claim::AlwaysRight => Some(Condition::All(Vec::new())),
            Claim::Says(process) => {
                let (process, says) = (Some(*process), Some(word));
                Some(Condition::Happens(Pattern { process, says, ..Pattern::default() }))
            }
            Claim::Variable(process, name) => {
                let of = Variable { process: *process, name: name.clone(), at: None, entry: None };
                Some(Condition::Shows { of, text: word })
            }
            Claim::Property(property, is) => {
                Some(Condition::State(PropertyCondition { property: property.clone(), is: *is, at: None }))
            }
        }
    }
}

impl Shown {
    /// A new question at the playhead.
    pub(in crate::session) fn new_draft(&self) -> QuestionDraft {
        let stop = self.playback.event;
        let answers = vec![AnswerDraft::default(), AnswerDraft::default()];
        let situation = if stop == 0 { self.run.title.clone() } else { telling::narrate(self.recording(), stop) };
        let (ask, consequence, right_answers) = Default::default();
        QuestionDraft { stop, situation, ask, answers, consequence, right_answers }
    }

    /// Conditions that the run can decide about its future.
    pub(in crate::session) fn available_claims(&self) -> Vec<Claim> {
        let run = self.recording();
        let processes = || ProcessId::all(run.plan().processes).take(MAX_PROCESSES);
        let mut claims = vec![Claim::Otherwise, Claim::AlwaysRight];
        claims.extend(processes().map(Claim::Says));
        for property in run.algorithm().properties() {
            let final_statuses = match property.kind {
                PropertyKind::Always => [ExpectedStatus::Holds, ExpectedStatus::Violated],
                _ => [ExpectedStatus::Reached, ExpectedStatus::Waits],
            };
            claims.extend(final_statuses.map(|is| Claim::Property(property.name.to_owned(), is)));
        }
        let world = self.world();
        for process in processes() {
            let state = world.host(process).and_then(|host| host.state.as_ref());
            let variables = state.map(|state| run.algorithm().variables(&**state)).unwrap_or_default();
            for variable in variables {
                let claim = Claim::Variable(process, variable.name.to_owned());
                // A lower layer may have a variable of the same name; the first is meant.
                if !claims.contains(&claim) {
                    claims.push(claim);
                }
            }
        }
        claims
    }

    /// Sentence with the indications or the value that would make this claim true after the event `stop`.
    pub fn claim_hint(&self, claim: &Claim, stop: u32) -> Option<String> {
        let run = self.recording();
        let later_events = |process: ProcessId| {
            (stop + 1..=run.last())
                .filter(move |event| run.row(*event).and_then(|row| row.at_process()) == Some(process))
        };
        match claim {
            Claim::Says(process) => {
                let indications: Vec<String> =
                    indication_names_in(run, later_events(*process)).iter().map(|word| format!("“{word}”")).collect();
                let indications = if indications.is_empty() { "nothing".to_owned() } else { indications.join(", ") };
                Some(format!("After step {stop}, {process} says {indications} in this run."))
            }
            Claim::Variable(process, name) => {
                let world = run.world_at(later_events(*process).next()?);
                let variables = run.algorithm().variables(&**world.host(*process)?.state.as_ref()?);
                let variable = variables.iter().find(|variable| variable.name == name)?;
                Some(format!("In this run it is “{}” then.", variable.value))
            }
            _ => None,
        }
    }

    /// The draft as a question, or the reason why it is incomplete.
    pub(in crate::session) fn validate_draft(&self, draft: &QuestionDraft) -> Result<Question, String> {
        let question = draft.to_question(self);
        let incomplete_index =
            draft.answers.iter().position(|answer| answer.claim.needs_word() && answer.word.trim().is_empty());
        if let Some(index) = incomplete_index {
            return Err(format!("Answer {}: say what must be said, or the value.", index + 1));
        }
        if draft.ask.trim().is_empty() {
            return Err("Write the question itself.".to_owned());
        }
        if let Some(index) = draft.answers.iter().position(|answer| answer.text.trim().is_empty()) {
            return Err(format!("Answer {} has no text yet.", index + 1));
        }
        if draft.has_no_condition() {
            return Err("Choose under “is right when” which answer is right, or what in the run decides it.".to_owned());
        }
        if draft.right_answers.is_empty() {
            return Err("As the run goes, none of these answers is right. Change one, or add another.".to_owned());
        }
        question.check().map_err(|error| format!("{error}."))?;
        Ok(question)
    }

    /// The question that is being written, as a form shows it.
    pub fn draft_view(&self) -> Option<DraftView> {
        let draft = self.questions.draft.clone()?;
        let mut claims = self.available_claims();
        // A claim that an answer uses stays in the list, even if the run no longer offers it.
        for answer in &draft.answers {
            if !claims.contains(&answer.claim) {
                claims.push(answer.claim.clone());
            }
        }
        let answer = |(index, answer): (u16, &AnswerDraft)| AnswerDraftView {
            draft: answer.clone(),
            claim: claims.iter().position(|claim| *claim == answer.claim).unwrap_or_default(),
            is_right: draft.right_answers.contains(&index) && !draft.has_no_condition(),
        };
        let answers = (0..).zip(&draft.answers).map(answer).collect();
        let missing = self.validate_draft(&draft).err();
        let indications: Set<&str> = indication_names(self.recording());
        let words = indications.iter().map(ToString::to_string).collect();
        let claims = claims.into_iter().map(|claim| ClaimView { words: claim.label(), claim }).collect();
        Some(DraftView { draft, answers, claims, words, missing })
    }
}

impl Session {
    /// Finds out which answers of the draft are right in the run.
    pub(in crate::session) fn grade_draft(&mut self) {
        let Some(mut draft) = self.questions.draft.take() else { return };
        let question = draft.to_question(self);
        draft.right_answers = question.judge(self.recording(), draft.stop, &GivenAnswer::Choice(0)).right;
        self.questions.draft = Some(draft);
    }
}
