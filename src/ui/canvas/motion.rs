//! Animation of the pictures: one step forward is animated, any other move of the playhead is shown at once.

use crate::session::{Phase, Shown};

/// Duration of a step that a person takes by hand, ms.
const STEP_MS: f32 = 600.0;

/// A step under way: from one event to the next.
#[derive(Clone, Copy)]
struct AnimatedStep {
    to: u32,
    elapsed: f32,
    duration: f32,
}

/// State of the animation between two events.
pub struct Motion {
    /// The event, the branch and the jump count that were last shown.
    shown: (u32, usize, u32),
    step: Option<AnimatedStep>,
    /// Fraction of an event by which playback has yet to go on.
    events_due: f32,
}

impl Default for Motion {
    fn default() -> Motion {
        Motion { shown: (u32::MAX, 0, 0), step: None, events_due: 0.0 }
    }
}

impl Motion {
    /// Notices what the session did since the last time. `pace`: events a second while it plays; `reduces_motion`: motion is unwelcome.
    pub fn follow(&mut self, session: &Shown, pace: f32, reduces_motion: bool) {
        let now = (session.playback.event, session.run.branch, session.playback.jumps);
        if now == self.shown {
            return;
        }
        let one_step = now.0 == self.shown.0.wrapping_add(1) && now.2 == self.shown.2;
        let duration = if session.playback.playing { STEP_MS.min(800.0 / pace) } else { STEP_MS };
        let is_animated = one_step && !reduces_motion && duration > 40.0;
        self.step = is_animated.then_some(AnimatedStep { to: now.0, elapsed: 0.0, duration });
        self.shown = now;
    }

    /// Advances by `elapsed` milliseconds. Returns how many events playback wants to go on.
    pub fn advance(&mut self, session: &Shown, pace: f32, elapsed: f32) -> u32 {
        if let Some(step) = &mut self.step {
            step.elapsed += elapsed;
            if step.elapsed >= step.duration {
                self.step = None;
            }
        }
        if !session.playback.playing {
            self.events_due = 0.0;
            return 0;
        }
        self.events_due += elapsed / 1000.0 * pace;
        let events = self.events_due as u32;
        self.events_due -= events as f32;
        events
    }

    /// The event that a step under way leads to, and the part of its time that has passed.
    pub fn step_progress(&self) -> Option<(u32, f32)> {
        self.step.map(|step| (step.to, (step.elapsed / step.duration).clamp(0.0, 1.0)))
    }

    pub fn is_animating(&self) -> bool {
        self.step.is_some()
    }

    /// The moment to be shown, between two events while a step is animated.
    pub fn moment(&self, session: &Shown) -> f32 {
        match self.step {
            Some(step) => {
                let progress = (step.elapsed / step.duration).clamp(0.0, 1.0);
                // Ease in and out.
                let eased = progress * progress * (3.0 - 2.0 * progress);
                (step.to as f32 - 1.0 + eased).min(step.to as f32 - 0.001)
            }
            None => session.playback.event as f32,
        }
    }
}

/// Whether the run plays by itself up to a question, or up to the event that decides it. With reduced motion that is
/// skipped.
pub fn is_playing_to_question(session: &Shown) -> bool {
    let comes = |phase: Phase| matches!(phase, Phase::Coming | Phase::Running);
    session.playback.playing && session.question_view().is_some_and(|question| comes(question.phase))
}
