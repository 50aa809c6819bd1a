//! Pulling time in the calm view: the paper, or the line of now over it, follows the pointer step by step.

use web_sys::{PointerEvent, WheelEvent};
use yew::prelude::*;

use crate::session::{PlaybackMessage, SessionMessage};
use crate::ui::app::{App, AppMessage};
use crate::ui::browser::browser;

/// Distance of the pointer that is one step, px.
const STEP: f32 = 56.0;
/// Breadth on both sides of the line of now in which it is taken hold of, px.
const HANDLE: f32 = 28.0;
/// Distance of a wheel or a touchpad that is one step, px: one notch.
const NOTCH: f64 = 80.0;

/// Pull that is under way.
#[derive(Clone, Copy)]
pub struct Pull {
    /// Place of the pointer along time when it began, px.
    from: f32,
    /// The event that was shown then.
    event: u32,
    /// Whether the line of now is pulled, and not the paper.
    holds_playhead: bool,
    /// Whether it has gone a step: then it is no press.
    pub has_moved: bool,
}

impl App {
    pub(in crate::ui) fn start_pull(&mut self, event: &PointerEvent) {
        self.pull = None;
        let session = self.session.borrow();
        let sheet = self.sheet.borrow();
        let Some(sheet) = sheet.as_ref().filter(|_| event.button() == 0) else { return };
        let from = sheet.along(event.offset_x() as f32, event.offset_y() as f32);
        let holds_playhead = (from - sheet.playhead()).abs() < HANDLE;
        self.pull = Some(Pull { from, event: session.visible().playback.event, holds_playhead, has_moved: false });
    }

    /// The pointer moves: is it pulling?
    pub(in crate::ui) fn continue_pull(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> bool {
        let Some(mut pull) = self.pull.filter(|_| event.buttons() & 1 != 0) else { return false };
        let along =
            self.sheet.borrow().as_ref().map(|sheet| sheet.along(event.offset_x() as f32, event.offset_y() as f32));
        let steps = along.map_or(0.0, |along| (along - pull.from) / STEP).round() as i64;
        pull.has_moved |= steps != 0;
        self.pull = Some(pull);
        // The paper goes back in time when it is pulled on.
        let wanted = i64::from(pull.event) + if pull.holds_playhead { steps } else { -steps };
        let wanted = u32::try_from(wanted.max(0)).unwrap_or(u32::MAX);
        let seek = {
            let session = self.session.borrow();
            let shown = session.visible();
            let wanted = wanted.min(shown.recording().last());
            let seek = session.to_whole_run(SessionMessage::Playback(PlaybackMessage::Seek(wanted)));
            (wanted != shown.playback.event).then_some(seek)
        };
        seek.into_iter().for_each(|seek| ctx.link().send_message(AppMessage::Do(seek)));
        pull.has_moved
    }

    /// One notch of the wheel is one step, where the page itself cannot scroll.
    pub(in crate::ui) fn wheel_over_time(&mut self, ctx: &Context<Self>, event: &WheelEvent) {
        if browser::can_scroll() || self.embed.is_some() || event.ctrl_key() {
            return;
        }
        self.wheel_remainder += event.delta_y() + event.delta_x();
        let steps = (self.wheel_remainder / NOTCH).trunc();
        if steps != 0.0 {
            self.wheel_remainder -= steps * NOTCH;
            let session = self.session.borrow();
            let event = session.visible().playback.event;
            // At both ends of the run it does nothing.
            let is_over = steps < 0.0 && event == 0 || steps > 0.0 && event >= session.visible().recording().last();
            drop(session);
            if !is_over {
                let step = PlaybackMessage::Step(steps.signum() as i32);
                ctx.link().send_message(AppMessage::Do(step.into()));
            }
        }
    }
}
