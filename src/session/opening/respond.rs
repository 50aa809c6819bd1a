//! Makes the changes that a feature has asked for. This is here because opening a document is one of them.

use crate::scene::input::scene_input::Selection;
use crate::session::message::Panel;
use crate::session::opening::replay::{begin_document, open_document_text};
use crate::session::response::{FollowUp, Response, SessionChange};
use crate::session::run::stage::Stage;

/// Makes the changes and shows the notice. Returns the messages that are to follow, which only the session can route.
pub(in crate::session) fn apply_response(stage: &mut Stage<'_>, response: Response) -> Vec<FollowUp> {
    response.changes.into_iter().for_each(|change| apply_change(stage, change));
    if response.notice.is_some() {
        stage.feedback.notice = response.notice;
    }
    response.follow_ups
}

fn apply_change(stage: &mut Stage<'_>, change: SessionChange) {
    match change {
        SessionChange::ShowPanel(panel) => {
            stage.view.panel = panel;
            stage.playback.playing &= panel == Panel::None;
        }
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
            stage.view.panel = Panel::None;
        }
        SessionChange::SetTimestamps(stamp) => {
            if stage.run.opening.is_none() && stage.recording().plan().recorded.is_some() {
                stage.view.looks.stamp = stamp;
            }
        }
        SessionChange::SetPanel(panel) => stage.view.panel = panel,
        SessionChange::BeginDocument(parsed) => begin_document(stage, parsed.0, parsed.1),
        SessionChange::Restart(plan) => stage.restart_with_plan(*plan),
        SessionChange::LeaveQuestion => stage.questions.active = None,
        SessionChange::SetGlossary(glossary) => stage.view.glossary = glossary,
        SessionChange::SetDensity(density) => stage.view.density = density,
    }
}
