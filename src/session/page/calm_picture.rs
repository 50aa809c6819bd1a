//! What the Simple view shows: which run it draws, and the marks of a question or a lesson in it.

use orrery_scene::internal::{Cut, CutKind};

use crate::question::AnswerTarget;
use crate::scene::draw::display_list::HitTarget;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::watch::view::{WatchView, build_watch_view};
use crate::session::{AnswerView, DrawnCut, Phase, QuestionView};

impl Session {
    /// The run that the calm picture draws: the whole one, of whose future it shows nothing, or what one process can
    /// know.
    pub fn calm_run(&self) -> &Shown {
        if self.lens.process.is_some() { self.visible() } else { self }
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

/// The mark that an answer stands for. `None` for a process, which the answer's text names.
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
