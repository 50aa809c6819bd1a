//! Animation of the pictures: one step forward is animated, any other move of the playhead is shown at once.

use crate::player::Shown;
use crate::player::state::question::Phase;

/// Duration of a step that a person takes by hand, ms.
const STEP_MS: f32 = 600.0;

/// A step under way: from one event to the next.
#[derive(Clone, Copy)]
struct AnimatedStep {
    to_event: u32,
    elapsed_ms: f32,
    duration_ms: f32,
}

/// State of the animation between two events.
pub struct Motion {
    /// The event, the branch and the jump count that were last shown.
    last_shown: (u32, usize, u32),
    step: Option<AnimatedStep>,
}

impl Default for Motion {
    fn default() -> Motion {
        Motion { last_shown: (u32::MAX, 0, 0), step: None }
    }
}

impl Motion {
    /// Starts an animation if the playhead has advanced by exactly one event since the last call.
    pub fn follow(&mut self, shown: &Shown, micros_to_next_event: impl Fn() -> u64, is_animated: bool) {
        let current = (shown.playback.event, shown.run.branch, shown.playback.jumps);
        if current == self.last_shown {
            return;
        }
        let is_one_step = current.0 == self.last_shown.0.wrapping_add(1) && current.2 == self.last_shown.2;
        let duration_ms =
            if shown.playback.playing { STEP_MS.min(0.000_8 * micros_to_next_event() as f32) } else { STEP_MS };
        let is_animated = is_animated && is_one_step && duration_ms > 40.0;
        self.step = is_animated.then_some(AnimatedStep { to_event: current.0, elapsed_ms: 0.0, duration_ms });
        self.last_shown = current;
    }

    pub fn advance(&mut self, elapsed_ms: f32) {
        if let Some(step) = &mut self.step {
            step.elapsed_ms += elapsed_ms;
            if step.elapsed_ms >= step.duration_ms {
                self.step = None;
            }
        }
    }

    /// The event that a step under way leads to, and the part of its time that has passed.
    pub fn step_progress(&self) -> Option<(u32, f32)> {
        self.step.map(|step| (step.to_event, (step.elapsed_ms / step.duration_ms).clamp(0.0, 1.0)))
    }

    pub fn is_animating(&self) -> bool {
        self.step.is_some()
    }
}

/// Whether the run plays by itself up to a question, or up to the event that decides it. With reduced motion that is
/// skipped.
pub fn is_playing_to_question(shown: &Shown) -> bool {
    let is_automatic = |phase: Phase| matches!(phase, Phase::Coming | Phase::Running);
    shown.playback.playing && shown.question_view().is_some_and(|question| is_automatic(question.phase))
}
