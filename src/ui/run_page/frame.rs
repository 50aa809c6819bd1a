//! One animation frame of the clock. The picture is painted in every frame, but the rest of the page less often.

use crate::player::PlayerInput;
use crate::player::message::{PlayButton, PlayMessage, PlaybackMessage, QuestionMessage};
use crate::player::run_page::playground::clock::{Frame, is_request_due, is_ticking};
use crate::scene::draw::display_list::HitTarget;
use crate::session::Session;
use crate::ui::canvas::motion::is_playing_to_question;

/// The longest time between two renders of a playground while the clock runs, ms.
const RENDER_INTERVAL_MS: f64 = 250.0;

/// What the page has to do after a frame.
#[derive(Default)]
pub struct Frames {
    /// Real time since the page was last rendered for the clock, ms.
    since_render_ms: f64,
    pub needs_render: bool,
    pub needs_paint: bool,
    pub needs_frame: bool,
    /// What has been waiting for its moment: the user's request, or the next events.
    pub due: Option<PlayerInput>,
}

/// Runs the clock for one frame. A playground waits for a message that is selected or pointed at, so that you can act on it.
pub fn advance(frames: &mut Frames, session: &mut Session, pointed_at: Option<HitTarget>, elapsed_ms: f64) {
    let is_in_flight = |mark: HitTarget| {
        let HitTarget::Message(serial) = mark else { return false };
        session.recording().message(serial).is_some_and(|row| (row.sent..row.ended).contains(&session.playback.event))
    };
    let is_held =
        session.is_live() && pointed_at.into_iter().chain(session.selection.selection.hit()).any(is_in_flight);
    if is_held || session.is_blank() || !is_ticking(session) {
        // A render lets the chart measure more of the run, and it asks for the next frame.
        let needs_render = session.take_chart_request();
        *frames = Frames { needs_render, needs_paint: !needs_render, ..Frames::default() };
        return;
    }
    if session.view.reduces_motion && is_playing_to_question(session) {
        *frames = Frames { due: Some(QuestionMessage::Arrive.into()), ..Frames::default() };
        return;
    }

    let event = session.playback.event;
    let frame =
        if is_request_due(session) { Frame::default() } else { session.run_clock((1_000.0 * elapsed_ms) as u64) };
    if is_request_due(session) {
        frames.due = Some(PlayMessage::Press(PlayButton::MainRequest).into());
    } else if frame.due_events > 0 {
        frames.due = Some(PlaybackMessage::Tick(frame.due_events).into());
    }

    // Only a playground changes between two events.
    frames.since_render_ms += elapsed_ms;
    frames.needs_frame = is_ticking(session);
    let is_stale = session.is_live() && frames.since_render_ms >= RENDER_INTERVAL_MS;
    frames.needs_render = frame.has_news || !frames.needs_frame || is_stale;
    if frames.needs_render {
        frames.since_render_ms = 0.0;
    }
    // A render paints the picture too. With reduced motion, the picture only changes with an event.
    let has_changed = session.playback.event != event || !session.view.reduces_motion;
    frames.needs_paint = has_changed && !frames.needs_render;
}
