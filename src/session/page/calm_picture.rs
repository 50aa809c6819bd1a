//! Options of the calm picture: for a question, a lesson, and a run that is watched.

use crate::explore;
use crate::question::AnswerTarget;
use crate::scene::draw::display_list::HitTarget;
use crate::scene::simple::{Cut, CutKind, NowPanelOptions, Options, Screen};
use crate::session::questions::exercise;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::watch::marks::story_milestones;
use crate::session::watch::touch::selection_menu;
use crate::session::watch::view::{WatchView, build_watch_view, is_violated_at};
use crate::session::{AnswerView, DrawnCut, Phase, QuestionView};

impl Session {
    /// The run that the calm picture draws: the whole one, of whose future it shows nothing, or what one process can
    /// know.
    pub fn calm_run(&self) -> &Shown {
        if self.lens.process.is_some() { self.visible() } else { self }
    }

    /// Options for the picture of [`Session::calm_run`], without the connectors to buttons. A run that is watched needs
    /// `add_watch_options` as well.
    pub fn calm_options(&self, screen: Screen) -> Options {
        let shown = self.calm_run();
        let event = shown.playback.event;
        let Some(question) = shown.question_view() else {
            let notes = exercise::notes(shown).into_iter().collect();
            if shown.lens.viewpoint().is_some() {
                // Under a lens events are renumbered, so a lesson's highlights do not apply.
                return Options { screen, notes, ..Options::default() };
            }
            let highlighted = self
                .workspace
                .learning
                .beat_highlights(self)
                .iter()
                .copied()
                .filter(|highlighted| *highlighted <= event)
                .collect();
            let cuts = self.workspace.learning.beat_cut(self).map(lesson_cut).into_iter().collect();
            return Options { screen, notes, lit: highlighted, cuts, ..Options::default() };
        };
        let is_after_question = matches!(question.phase, Phase::Running | Phase::Told);
        // In a presentation the run may go on without an answer.
        let is_answered = is_after_question && question.given.is_some();
        let highlighted = if is_playhead_away_from(shown, &question) { vec![event] } else { question.lit.clone() };
        Options {
            screen,
            notes: question.notes.iter().cloned().collect(),
            question: Some(question.stop),
            about: question.about.filter(|_| !is_after_question || is_answered),
            // No process is highlighted before the question's stop.
            answered: is_answered || event < question.stop,
            choices: question.answer_marks(),
            cuts: question.cut.iter().map(|cut| question_cut(cut, question.phase)).collect(),
            chosen: question.answers.iter().find(|answer| answer.chosen).and_then(answer_target),
            lit: highlighted.into_iter().filter(|highlighted| *highlighted <= event).collect(),
            ..Options::default()
        }
    }

    /// The run for somebody who watches it; none while a question or a lesson is open.
    pub fn watch_view(&self) -> Option<WatchView> {
        let mut view = self.is_watched().then(|| build_watch_view(self.visible(), self.undo_stack.can_undo()))?;
        if let Some(question) = self.workspace.lectures.lecture_question(self) {
            view.sentence = question;
        }
        Some(view)
    }
}

/// Adds the options of a watched run: the panel after the playhead that shows what each process holds or waits for,
/// and the highlights.
pub(crate) fn add_watch_options(shown: &Shown, options: &mut Options) {
    let heading = explore::idea(shown.run.entry.card.id).map_or(String::new(), |idea| idea.heading.to_owned());
    let preview = shown.selection.previewed_fault.clone().filter(|_| selection_menu(shown).is_some());
    options.now_panel = Some(NowPanelOptions { heading, preview, ..NowPanelOptions::default() });
    options.lit.insert(shown.playback.event);
    if is_violated_at(shown, shown.playback.event) {
        // Keep the milestones that led to the violation in view.
        options.kept_in_view.extend(story_milestones(shown));
    }
    // The person's change stays in view until its outcome is reached.
    let change_event = shown.run.branches.get(shown.run.branch).parent.map(|(_, shared)| shared + 1);
    options.kept_in_view.extend(
        change_event.filter(|change_event| (change_event + 1..=shown.story_end()).contains(&shown.playback.event)),
    );
}

/// Whether the playhead is neither at the question's stop nor at the event that decides its answer.
pub(crate) fn is_playhead_away_from(shown: &Shown, question: &QuestionView) -> bool {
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

/// The cut that a lesson asks for.
pub(super) fn lesson_cut((last, is_consistent): (Vec<u32>, bool)) -> Cut {
    let (kind, label) = match is_consistent {
        true => (CutKind::Consistent, "your cut"),
        false => (CutKind::Inconsistent, "your cut: inconsistent"),
    };
    Cut { last, label: label.to_owned(), kind, handles: false }
}

/// The mark that an answer stands for. `None` for a process, whose answer is connected to its lane instead.
pub(super) fn answer_target(answer: &AnswerView) -> Option<HitTarget> {
    match answer.thing? {
        AnswerTarget::Event(event) => Some(HitTarget::Event(event)),
        AnswerTarget::Message(serial) => Some(HitTarget::Message(serial)),
        AnswerTarget::Process(_) => None,
    }
}

/// The person's own cut, with its handles as long as it can be moved.
pub(super) fn question_cut(cut: &DrawnCut, phase: Phase) -> Cut {
    let kind = match cut.is_consistent {
        None => CutKind::Open,
        Some(true) => CutKind::Consistent,
        Some(false) => CutKind::Inconsistent,
    };
    Cut { last: cut.last.clone(), label: "your cut".to_owned(), kind, handles: phase == Phase::Open }
}
