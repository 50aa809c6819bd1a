//! Summary of an algorithm, after a few of its runs and questions.

use crate::catalog;
use crate::player::message::QuestionMessage;
use crate::player::run_page::footer::stops::shown_story;
use crate::player::shown::Shown;
use crate::player::state::question::Phase;
use crate::player::{Player, PlayerInput};
use crate::question::QuestionRef;

/// Number of runs of one algorithm after which its summary is offered.
const RUNS_BEFORE_SUMMARY: usize = 3;
/// Most sentences of a summary: the last ones that were seen.
const MAX_SENTENCES: usize = 6;

/// Runs and questions that the person has seen to their end.
#[derive(Clone, Debug, Default)]
pub struct ViewingHistory {
    items: Vec<SeenItem>,
    /// Run serial, branch and event at which the summary is shown.
    summary_at: Option<(u32, usize, u32)>,
}

#[derive(Clone, Debug)]
struct SeenItem {
    algorithm: String,
    scenario: String,
    /// Index of a question in its scenario; `None` for a run.
    question_index: Option<u16>,
    /// Sentence about the outcome.
    sentence: String,
    was_wrong: bool,
}

impl ViewingHistory {
    fn of_algorithm<'a>(&'a self, algorithm: &'a str) -> impl Iterator<Item = &'a SeenItem> {
        self.items.iter().filter(move |item| item.algorithm == algorithm)
    }

    /// Was this question of an algorithm answered already?
    pub(crate) fn has_answered(&self, algorithm: &str, question_id: &QuestionRef) -> bool {
        let algorithm = question_id.algorithm.as_deref().unwrap_or(algorithm);
        self.of_algorithm(algorithm)
            .any(|item| item.scenario == question_id.scenario && item.question_index == Some(question_id.index))
    }

    /// Adds an item, replacing an earlier one of the same run or question.
    fn add(&mut self, new: SeenItem) {
        let is_same = |item: &SeenItem| {
            (&item.algorithm, &item.scenario, item.question_index)
                == (&new.algorithm, &new.scenario, new.question_index)
        };
        self.items.retain(|item| !is_same(item));
        self.items.push(new);
    }
}

/// Summary of what was seen of an algorithm.
#[derive(Clone, Debug, PartialEq)]
pub struct SummaryView {
    /// Name of the algorithm.
    pub name: String,
    /// The point of the algorithm, in one sentence.
    pub takeaway: String,
    /// A sentence for each run or question, and whether the answer was wrong.
    pub outcomes: Vec<(String, bool)>,
    /// The algorithm to look at next, and the message that opens its first run.
    pub next_algorithm: Option<(String, PlayerInput)>,
}

fn playhead_key(shown: &Shown) -> (u32, usize, u32) {
    (shown.run.opened, shown.run.branch, shown.playback.event)
}

/// The summary, as long as nothing else was done since it was asked for.
pub(crate) fn summary_view(shown: &Shown) -> Option<SummaryView> {
    shown.view.viewing_history.summary_at.filter(|key| *key == playhead_key(shown))?;
    let (card, algorithm) = (shown.run.entry.card, shown.recording().algorithm());
    let seen: Vec<(String, bool)> =
        shown.view.viewing_history.of_algorithm(card.id).map(|item| (item.sentence.clone(), item.was_wrong)).collect();
    let next = catalog::find(algorithm.next_algorithm()).and_then(|entry| {
        let first = (entry.scenarios)().first()?.id.to_owned();
        let next = QuestionRef { algorithm: Some(entry.card.id.to_owned()), scenario: first, index: 0 };
        Some((entry.card.name.to_owned(), QuestionMessage::Open(next).into()))
    });
    Some(SummaryView {
        name: card.name.to_owned(),
        takeaway: algorithm.takeaway().to_owned(),
        outcomes: seen[seen.len().saturating_sub(MAX_SENTENCES)..].to_vec(),
        next_algorithm: next,
    })
}

/// Were enough runs of this algorithm seen to sum them up?
pub fn is_summary_due(shown: &Shown) -> bool {
    shown
        .view
        .viewing_history
        .of_algorithm(shown.run.entry.card.id)
        .filter(|item| item.question_index.is_none())
        .count()
        >= RUNS_BEFORE_SUMMARY
}

/// The run or the question that ends here, if one does.
fn item_ending_here(shown: &Shown) -> Option<SeenItem> {
    let shipped = shown.run.shipped.as_ref()?;
    let (algorithm, scenario) = (shown.run.entry.card.id.to_owned(), shipped.id.to_owned());
    if let Some(active) = &shown.questions.active {
        let judgement = active.judgement.as_ref().filter(|_| active.phase == Phase::Told)?;
        let (sentence, was_wrong) = (judgement.sentence.clone(), judgement.is_right == Some(false));
        return Some(SeenItem { algorithm, scenario, question_index: Some(active.index), sentence, was_wrong });
    }
    let story = shown_story(shown)?;
    let is_end = shown.playback.event == story.ends_at && shown.playback.event > 0;
    let sentence = story.ending.to_owned();
    is_end.then_some(SeenItem { algorithm, scenario, question_index: None, sentence, was_wrong: false })
}

/// Adds the run or question that ends at the playhead to the viewing history.
pub(crate) fn record_seen(player: &mut Player) {
    if let Some(item) = item_ending_here(player) {
        player.view.viewing_history.add(item);
    }
}

/// Shows the summary of the algorithm.
pub(crate) fn show_summary(player: &mut Player) {
    player.questions.active = None;
    player.playback.playing = false;
    player.view.viewing_history.summary_at = Some(playhead_key(player));
    if !player.is_watched() {
        let (name, takeaway) = (player.run.entry.card.name, player.recording().algorithm().takeaway().to_owned());
        player.notify(format!("You've finished {name}. {takeaway}"));
    }
}
