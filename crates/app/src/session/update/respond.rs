//! Carries out the response of a feature. Only the tools reach this code, which keeps it out of the first download.

use crate::scene::input::scene_input::Selection;
use crate::scene::input::timestamps::TimestampKind;
use crate::session::Phase;
use crate::session::events::cut::cut_at;
use crate::session::interfere::act::act;
use crate::session::message::route::Page;
use crate::session::message::{Continuation, Panel, PresentMessage};
use crate::session::opening::replay::{begin_document, open_document_text};
use crate::session::questions::asked::{ask_question, open_question, play_on_without_answer, refresh_question};
use crate::session::questions::draft::grade_draft;
use crate::session::questions::exercise::go_to_own_question;
use crate::session::questions::story::{frame_or_reveal_answer, next_story_step, previous_story_step};
use crate::session::questions::turn::play_turn;
use crate::session::response::{Effect, PlaybackChange, QuestionChange, Response, SessionChange, ViewChange};
use crate::session::run::stage::Stage;
use crate::session::session::{Features, Session};

impl Session {
    /// Does what a feature has asked for, in order.
    pub(in crate::session) fn respond(&mut self, response: Response) {
        self.pass_on_run_changes();
        for effect in response.effects {
            match effect {
                Effect::Change(change) => {
                    self.change_page(&change);
                    apply_change(&mut self.stage(), change);
                    self.pass_on_run_changes();
                }
                Effect::Notice(notice) => self.feedback.notice = Some(notice),
                Effect::Continue(continuation) => {
                    let (stage, features) = &mut self.parts();
                    let response = deliver(continuation, stage, features);
                    self.respond(response);
                }
                Effect::Send(input) => self.route(input),
            }
        }
    }

    /// Goes to the page on which a change is seen.
    fn change_page(&mut self, change: &SessionChange) {
        match *change {
            SessionChange::SetPage(Page::Run) | SessionChange::OpenDocument(_) => self.uncover_run(),
            SessionChange::SetPage(page) => self.set_page(page),
            SessionChange::ShowPage(page) => self.show_page(page),
            SessionChange::SetPanel(panel) | SessionChange::ShowPanel(panel) => self.make_room_for(panel),
            _ => {}
        }
    }
}

fn deliver(continuation: Continuation, stage: &mut Stage<'_>, features: &mut Features<'_>) -> Response {
    match continuation {
        Continuation::Lesson(next) => features.learning.continue_with(next, stage),
        Continuation::Challenge(next) => features.challenges.continue_with(next, stage),
        Continuation::Lecture(next) => features.lectures.continue_with(next, stage, features.learning),
        Continuation::Write(next) => features.writing.continue_with(next, stage, features.checks),
        Continuation::QuestionRunOpened { index, old_serial } => {
            features.work.questions.fill_form(index, old_serial, stage)
        }
        Continuation::ResetChecker => {
            *features.checks = features.checks.with_defaults();
            Response::default()
        }
        Continuation::NextStoryStep => next_story_step(stage),
        Continuation::PreviousStoryStep => previous_story_step(stage),
    }
}

fn apply_change(stage: &mut Stage<'_>, change: SessionChange) {
    match change {
        SessionChange::ShowPanel(panel) => {
            stage.view.panel = panel;
            stage.playback.playing &= panel == Panel::None;
        }
        SessionChange::ShowPage(_) | SessionChange::SetPage(_) => {}
        SessionChange::Seek(event) => stage.seek_or_notify_end(event),
        SessionChange::ShowCauses => {
            stage.selection.selection = Selection::Event(stage.playback.event);
            stage.view.looks.cone = true;
        }
        SessionChange::Select(selection) => stage.selection.selection = selection,
        SessionChange::OpenRun(run) => stage.open_run(*run),
        SessionChange::OpenDocument(text) => {
            open_document_text(stage, &text);
            stage.record_ahead();
        }
        SessionChange::SetTimestamps(stamp, counting) => {
            if stage.run.opening.is_none() && stage.recording().plan().recorded.is_some() {
                stage.view.looks.stamp = stamp;
                stage.view.looks.counting = counting;
            }
        }
        SessionChange::SetPanel(panel) => stage.view.panel = panel,
        SessionChange::BeginDocument(parsed) => begin_document(stage, parsed.0, parsed.1),
        SessionChange::Restart(plan) => stage.restart_with_plan(*plan),
        SessionChange::LeaveQuestion => stage.questions.active = None,
        SessionChange::SetGlossary(glossary) => stage.view.glossary = glossary,
        SessionChange::ShowRunAlone => stage.show_run_alone(),
        SessionChange::RestoreTools(is_shown) => stage.show_tools(is_shown),
        SessionChange::ReadDocument(text) => open_document_text(stage, &text),
        SessionChange::ReplaceRun { run, extends_last_edit } => {
            if extends_last_edit && stage.undo_stack.can_undo() {
                stage.replace_run(*run);
            } else {
                stage.replace_run_with_undo(*run);
            }
        }
        SessionChange::Replay(moves) => {
            for decision in moves {
                stage.recording_mut().record_to(decision.after + 1);
                stage.seek(decision.after);
                if act(stage, &decision.action).is_err() {
                    break;
                }
            }
        }
        SessionChange::Playback(change) => change_playback(stage, change),
        SessionChange::Question(change) => change_question(stage, change),
        SessionChange::View(change) => change_view(stage, change),
        SessionChange::SetGuide(guide) => stage.guide = guide,
        SessionChange::SetWaiting(waiting) => stage.waiting = waiting,
        SessionChange::DismissInformation => _ = stage.feedback.notice.take_if(|notice| !notice.bad),
    }
}

fn change_playback(stage: &mut Stage<'_>, change: PlaybackChange) {
    match change {
        PlaybackChange::SetPlaying(playing) => stage.playback.playing = playing,
        PlaybackChange::JumpTo(event) => stage.seek(event),
        PlaybackChange::StopAt(event) => (stage.playback.event, stage.playback.playing) = (event, false),
        PlaybackChange::PlayUntil(event) => {
            stage.recording_mut().record_to(event.saturating_add(1));
            let event = event.min(stage.recording().last());
            stage.playback.playing = stage.playback.event < event;
            stage.playback.play_range = Some((stage.playback.event, event));
        }
        PlaybackChange::RecordThrough(event) => _ = stage.recording_mut().record_to(event.saturating_add(1)),
        PlaybackChange::RecordAhead => stage.record_ahead(),
    }
}

fn change_question(stage: &mut Stage<'_>, change: QuestionChange) {
    match change {
        QuestionChange::Open(question) => open_question(stage, question),
        QuestionChange::Ask(question) => ask_question(stage, question, 0),
        QuestionChange::GoToOwn(index) => go_to_own_question(stage, index),
        QuestionChange::FrameOrReveal => frame_or_reveal_answer(stage),
        QuestionChange::Reveal => play_on_without_answer(stage),
        QuestionChange::PlayTurn => {
            if let Some(question) = &mut stage.questions.active {
                question.phase = Phase::Told;
            }
            play_turn(stage, false);
        }
        QuestionChange::Refresh => refresh_question(stage, &PresentMessage::On.into()),
        QuestionChange::Edit(draft) => {
            (stage.questions.active, stage.questions.draft) = (None, Some(*draft));
            grade_draft(stage);
        }
    }
}

fn change_view(stage: &mut Stage<'_>, change: ViewChange) {
    match change {
        ViewChange::SetPresentation(presentation) => stage.view.presenting = presentation,
        ViewChange::SetTheme(theme) => stage.view.looks.theme = theme,
        ViewChange::HideTimestamps => stage.view.looks.stamp = TimestampKind::None,
        ViewChange::SetNotes(notes) => stage.questions.notes = notes,
        ViewChange::MoveCut(process, event_count) => cut_at(stage, process, event_count),
        ViewChange::SelectLine(line) => stage.selection.program_line = line,
        ViewChange::SetExplained(property) => stage.causality.explained = property,
    }
}
