//! What is to be remembered of an algorithm, after a few of its runs and questions.

use crate::catalog;
use crate::lab::LabKind;
use crate::question::QuestionRef;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::{Phase, QuestionMessage, SessionMessage};

/// Number of runs of one algorithm after which its summary is offered.
const ENOUGH_RUNS: usize = 3;
/// Most sentences of a summary: the last ones that were seen.
const MOST_SENTENCES: usize = 6;

/// Runs and questions that the person has seen to their end.
#[derive(Clone, Debug, Default)]
pub struct Seen {
    all: Vec<SeenThing>,
    /// The place at which a summary is shown: the opened run, its branch and event.
    summed_up: Option<(u32, usize, u32)>,
}

#[derive(Clone, Debug)]
struct SeenThing {
    algorithm: String,
    scenario: String,
    /// Place of a question in its scenario; `None` for a run.
    question: Option<u16>,
    /// What came of it.
    sentence: String,
    was_wrong: bool,
}

impl Seen {
    fn of<'a>(&'a self, algorithm: &'a str) -> impl Iterator<Item = &'a SeenThing> {
        self.all.iter().filter(move |thing| thing.algorithm == algorithm)
    }

    /// Was this question of an algorithm answered already?
    pub(in crate::session) fn has_question(&self, algorithm: &str, next: &QuestionRef) -> bool {
        let algorithm = next.algorithm.as_deref().unwrap_or(algorithm);
        self.of(algorithm).any(|thing| thing.scenario == next.scenario && thing.question == Some(next.index))
    }

    /// Keeps what was seen last of a run or a question.
    fn add(&mut self, new: SeenThing) {
        let is_same = |thing: &SeenThing| {
            (&thing.algorithm, &thing.scenario, thing.question) == (&new.algorithm, &new.scenario, new.question)
        };
        self.all.retain(|thing| !is_same(thing));
        self.all.push(new);
    }
}

/// Summary of what was seen of an algorithm.
#[derive(Clone, Debug, PartialEq)]
pub struct SummaryView {
    /// Name of the algorithm.
    pub name: String,
    /// What it is about, in one sentence.
    pub learnt: String,
    /// A sentence for each run or question, and whether the answer was wrong.
    pub seen: Vec<(String, bool)>,
    /// The algorithm to look at next, and the message that opens its first run.
    pub next: Option<(String, SessionMessage)>,
    /// The laboratory that asks the question behind it.
    pub laboratory: Option<LabKind>,
}

impl Shown {
    fn shown_place(&self) -> (u32, usize, u32) {
        (self.run.opened, self.run.branch, self.playback.event)
    }

    /// The summary, as long as nothing else was done since it was asked for.
    pub(in crate::session) fn summary(&self) -> Option<SummaryView> {
        self.view.seen.summed_up.filter(|place| *place == self.shown_place())?;
        let (card, algorithm) = (self.run.entry.card, self.recording().algorithm());
        let seen: Vec<(String, bool)> =
            self.view.seen.of(card.id).map(|thing| (thing.sentence.clone(), thing.was_wrong)).collect();
        let next = catalog::find(algorithm.next_algorithm()).and_then(|entry| {
            let first = (entry.scenarios)().first()?.id.to_owned();
            let next = QuestionRef { algorithm: Some(entry.card.id.to_owned()), scenario: first, index: 0 };
            Some((entry.card.name.to_owned(), QuestionMessage::Open(next).into()))
        });
        Some(SummaryView {
            name: card.name.to_owned(),
            learnt: algorithm.takeaway().to_owned(),
            seen: seen[seen.len().saturating_sub(MOST_SENTENCES)..].to_vec(),
            next,
            laboratory: LabKind::for_algorithm(card.id),
        })
    }

    /// Were enough runs of this algorithm seen to sum them up?
    pub(in crate::session) fn has_seen_enough(&self) -> bool {
        self.view.seen.of(self.run.entry.card.id).filter(|thing| thing.question.is_none()).count() >= ENOUGH_RUNS
    }

    /// The run or the question that ends here, if one does.
    fn ends_here(&self) -> Option<SeenThing> {
        let shipped = self.run.shipped.as_ref()?;
        let (algorithm, scenario) = (self.run.entry.card.id.to_owned(), shipped.id.to_owned());
        if let Some(asked) = &self.questions.asked {
            let judged = asked.judged.as_ref().filter(|_| asked.phase == Phase::Told)?;
            let (sentence, was_wrong) = (judged.sentence.clone(), judged.is_right == Some(false));
            return Some(SeenThing { algorithm, scenario, question: Some(asked.index), sentence, was_wrong });
        }
        let story = self.story_told()?;
        let is_end = self.playback.event == story.ends_at && self.playback.event > 0;
        let sentence = story.end.to_owned();
        is_end.then_some(SeenThing { algorithm, scenario, question: None, sentence, was_wrong: false })
    }
}

impl Session {
    /// Remembers what has come to its end.
    pub(in crate::session) fn note_seen(&mut self) {
        if let Some(thing) = self.ends_here() {
            self.view.seen.add(thing);
        }
    }

    /// Shows the summary of the algorithm.
    pub(in crate::session) fn sum_up(&mut self) {
        self.questions.asked = None;
        self.playback.playing = false;
        self.view.seen.summed_up = Some(self.shown_place());
        if !self.is_watched() {
            let (name, learnt) = (self.run.entry.card.name, self.recording().algorithm().takeaway().to_owned());
            self.notify(format!("That was {name}. {learnt}"));
        }
    }
}
