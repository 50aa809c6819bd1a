//! What the picture marks for a question, for the user's notes, and for a run that is watched.

use crate::player::Player;
use crate::scene::run_view::options::{Cut, CutKind, Landmarks, QuestionMarks, RunOptions, Screen};

use crate::demo::figure::add_figure_marks;
use crate::model::interned;
use crate::player::lookup::alarm_steps;
use crate::player::questions::drawn_cut::DrawnCut;
use crate::player::questions::exercise;
use crate::player::questions::view::{AnswerView, QuestionView};
use crate::player::run_page::footer::stops::{shown_story, story_milestones};
use crate::player::run_page::heading::changed::change_up_to;
use crate::player::run_page::heading::narration::{commentary, is_violated_at};
use crate::player::run_page::picture::outline::last_planned_event;
use crate::player::run_page::picture::spotlight::spotlight;
use crate::player::run_page::playground::clock::motion;
use crate::player::run_page::playground::headline::told;
use crate::player::shown::Shown;
use crate::player::state::question::Phase;
use crate::player::what_if::what_if;
use crate::question::AnswerTarget;
use crate::scene::draw::display_list::HitTarget;
use crate::scene::input::scene_input::Selection;
use crate::verdicts::lab_findings::lab_run;

/// A violation is shown with this many of the key steps before it.
const MAX_CAUSES: usize = 4;

/// What the player's owner adds to the picture.
#[derive(Default)]
pub struct OwnerMarks {
    /// Whether the owner is asking a question of its own, which the landmarks would answer.
    pub hides_landmarks: bool,
    pub labels_times: bool,
    pub highlighted: Vec<u32>,
    pub cuts: Vec<Cut>,
}

/// The options for the picture of [`Player::calm_run`].
pub fn picture_options(player: &Player, screen: Screen, marks: OwnerMarks) -> RunOptions {
    let (shown, hides_landmarks) = (player.calm_run(), marks.hides_landmarks);
    let mut options = RunOptions { pinned_lanes: player.pins.lanes.clone(), ..marked_options(shown, screen, marks) };
    // A compact player has no panel for the rest of the legend.
    options.is_exported = shown.view.looks.is_compact;
    if player.is_watched() && shown.lens.viewpoint().is_none() {
        if !hides_landmarks {
            options.landmarks = landmarks_at(shown, shown.playback.event);
            // The evidence in a lab's recording is all in the past, which needs the whole width.
            let leaves_room = !shown.hides_future() && lab_run(shown.recording()).is_none();
            options.last_planned_event = leaves_room.then(|| last_planned_event(shown));
        }
        add_watch_marks(shown, &mut options);
        add_figure_marks(shown, &mut options);
    }
    options
}

/// The options that come from a question, the user's notes, or the owner's marks.
pub fn marked_options(shown: &Shown, screen: Screen, marks: OwnerMarks) -> RunOptions {
    if let Some(question) = shown.question_view() {
        return question_options(shown, &question, screen);
    }
    let options = RunOptions { screen, notes: exercise::notes(shown).into_iter().collect(), ..RunOptions::default() };
    // In one process's view the events are renumbered, so what names them doesn't apply.
    if shown.lens.viewpoint().is_some() {
        return options;
    }
    let OwnerMarks { labels_times, highlighted, cuts, .. } = marks;
    RunOptions { labels_times, highlighted: highlighted.into_iter().collect(), cuts, ..options }
}

/// The landmarks for a picture of this step.
pub fn landmarks_at(shown: &Shown, event: u32) -> Landmarks {
    if let Some(lab) = lab_run(shown.recording()).filter(|_| shown.lens.viewpoint().is_none()) {
        // The last step of the proof is the violation, which has a mark of its own.
        let mut steps = alarm_steps(shown.recording(), lab);
        let ending = steps.pop().unwrap_or(0);
        let called_out = |step: u32| (step, interned(&shown.narration(step).caption));
        return Landmarks { all: steps.into_iter().map(called_out).collect(), ending };
    }
    let story = shown_story(shown).filter(|_| shown.is_watched() && !shown.is_live());
    let Some((story, scenario)) = story.zip(commentary(shown, event)) else { return Landmarks::default() };
    Landmarks { all: scenario.landmarks.iter().map(|it| (it.event, it.text.as_str())).collect(), ending: story.ends_at }
}

/// Adds what only a run without a question has: the preview of a fault, and the events that explain the current step.
pub fn add_watch_marks(shown: &Shown, options: &mut RunOptions) {
    let has_menu =
        matches!(shown.selection.selection, Selection::Process(_) | Selection::Message(_) | Selection::Link(..));
    options.preview = shown.selection.previewed_fault.clone().filter(|_| has_menu);
    options.kept_in_view.extend(cause_and_effect(shown));
    if let Some(live) = shown.live.as_ref().filter(|live| live.first_view.last() == Some(&shown.playback.event)) {
        options.kept_in_view.extend(live.first_view.iter().copied());
    }
    if shown.is_live() {
        options.told_process = told(shown).and_then(|told| told.process);
        options.motion = motion(shown);
        options.spotlight = spotlight(shown);
    } else {
        let (story, event) = (shown_story(shown), shown.playback.event);
        options.is_ending = story.is_some_and(|story| story.ends_at == event);
        // Landmarks name the causes of a violation better than the key steps do.
        if event > options.landmarks.ending || options.landmarks.all.iter().all(|(landmark, _)| *landmark >= event) {
            options.kept_in_view.extend(events_to_keep(shown));
        }
    }
}

/// In a what-if, the moves and what has come of them so far. A live Timeline folds nothing, so it scrolls on until the
/// first difference.
fn cause_and_effect(shown: &Shown) -> Vec<u32> {
    let Some(what_if) = what_if(shown) else { return Vec::new() };
    let now = shown.playback.event;
    let first_move = what_if.moves.first().copied().unwrap_or(now);
    let effect = what_if.first_difference.as_ref().map_or(what_if.ends_at, |difference| difference.event);
    let from = if shown.is_live() { effect } else { first_move };
    if !(from..=what_if.ends_at).contains(&now) {
        return Vec::new();
    }

    let steps = what_if.steps.iter().map(|step| step.event).filter(|event| *event >= first_move);
    steps.chain(what_if.causal_path.iter().copied()).filter(|event| *event <= now).collect()
}

/// The user's latest change until its outcome is reached, and the key steps that led to a violation.
fn events_to_keep(shown: &Shown) -> Vec<u32> {
    let event = shown.playback.event;
    let change = change_up_to(shown, event).filter(|change| (change + 1..=shown.story_end()).contains(&event));
    let mut causes = if is_violated_at(shown, event) { story_milestones(shown) } else { Vec::new() };
    causes.retain(|cause| (1..event).contains(cause));
    causes.into_iter().rev().take(MAX_CAUSES).chain(change).collect()
}

fn question_options(shown: &Shown, question: &QuestionView, screen: Screen) -> RunOptions {
    let answers = question.answers.iter().map(|answer| answer.text.as_str());
    let is_answered = matches!(question.phase, Phase::Running | Phase::Told);

    // In a presentation the run may go on without an answer. The picture says “you answered here” once the run has
    // passed the stop, so such a question gets a stop that is never passed.
    let is_only_revealed =
        is_answered && shown.view.presenting.is_some() && !question.answers.iter().any(|answer| answer.chosen);
    let marks = QuestionMarks {
        stop: if is_only_revealed { shown.recording().last() } else { question.stop },
        is_answered,
        about: question.about,
        text: [question.situation.as_str(), &question.ask].into_iter().chain(answers).collect::<Vec<_>>().join(" "),
        choices: question.answer_marks(),
        chosen: question.answers.iter().find(|answer| answer.chosen).and_then(answer_target),
    };
    let is_shown = |event: &u32| *event <= shown.playback.event && !is_playhead_away_from(shown, question);
    RunOptions {
        screen,
        notes: question.notes.iter().cloned().collect(),
        question: Some(marks),
        kept_in_view: is_only_revealed.then_some(question.stop).into_iter().collect(),
        cuts: question.cut.iter().map(|cut| question_cut(cut, question.phase)).collect(),
        highlighted: question.lit.iter().copied().filter(is_shown).collect(),
        ..RunOptions::default()
    }
}

/// Whether the playhead is neither at the question's stop nor at the event that decides its answer.
pub fn is_playhead_away_from(shown: &Shown, question: &QuestionView) -> bool {
    match question.phase {
        _ if shown.lens.viewpoint().is_some() => false,
        Phase::Open => shown.playback.event < question.stop,
        Phase::Told => {
            question.until.is_some_and(|until| ![until, until.max(question.stop)].contains(&shown.playback.event))
        }
        Phase::Coming | Phase::Running => false,
    }
}

impl QuestionView {
    /// Marks in the picture that can be chosen, each with the number of its answer, from 1.
    pub fn answer_marks(&self) -> Vec<(HitTarget, u16)> {
        if self.phase == Phase::Coming {
            return Vec::new();
        }
        (1..).zip(&self.answers).filter_map(|(number, answer)| Some((answer_target(answer)?, number))).collect()
    }
}

/// The mark that an answer stands for. `None` for a process, which the answer's text names.
pub(super) fn answer_target(answer: &AnswerView) -> Option<HitTarget> {
    match answer.thing? {
        AnswerTarget::Event(event) => Some(HitTarget::Event(event)),
        AnswerTarget::Message(serial) => Some(HitTarget::Message(serial)),
        AnswerTarget::Process(_) => None,
    }
}

/// The person's own cut, with its handles as long as it can be moved.
fn question_cut(cut: &DrawnCut, phase: Phase) -> Cut {
    let kind = match cut.is_consistent {
        None => CutKind::Open,
        Some(true) => CutKind::Consistent,
        Some(false) => CutKind::Inconsistent,
    };
    Cut { last: cut.last.clone(), label: "your cut".to_owned(), kind, handles: phase == Phase::Open }
}
