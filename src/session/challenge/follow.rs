//! Judging a challenge: after every action the run is simulated ahead to see whether it reaches the goal.

use crate::lesson::{Task, TaskStatus, Work};
use crate::session::Phase;
use crate::session::challenge::opening::{Challenges, OpenChallenge};
use crate::session::interfere::act;
use crate::session::lesson::learning::Learning;
use crate::session::message::SessionMessage;
use crate::session::run::stage::Stage;
use crate::trace::Decision;

/// Number of different failed attempts after which an impossible challenge says that it is impossible.
const FAILURES_BEFORE_REVEAL: usize = 3;

impl OpenChallenge {
    /// Records the current attempt as failed. An attempt that extends an earlier one replaces it.
    fn record_failure(&mut self) {
        let decisions = &self.attempt.decisions;
        if let Some(earlier) = self.failed_attempts.iter_mut().find(|earlier| decisions.starts_with(earlier)) {
            earlier.clone_from(decisions);
        } else if !self.failed_attempts.iter().any(|other| other.starts_with(decisions)) {
            self.failed_attempts.push(decisions.clone());
        }
    }

    /// Number of failed attempts. The last one counts only once it has used up its actions.
    fn failure_count(&self, task: &Task) -> usize {
        let is_over = self.failed_attempts.last().is_some_and(|last| task.is_out_of_actions(last.len()));
        self.failed_attempts.len() - usize::from(!is_over && !self.failed_attempts.is_empty())
    }
}

impl Challenges {
    /// Judges the open challenge again after a message.
    pub(in crate::session) fn rejudge_challenge(
        &mut self,
        message: &SessionMessage,
        stage: &mut Stage<'_>,
        learning: &mut Learning,
    ) {
        if !stage.is_in_challenge() {
            return;
        }
        if matches!(message, SessionMessage::Challenge(_) | SessionMessage::Act(_)) {
            // The notice about a fork would cover the goal. A refusal is kept.
            stage.feedback.notice.take_if(|notice| !notice.bad);
        }
        if matches!(message, SessionMessage::Challenge(_)) {
            return;
        }
        let is_act = matches!(message, SessionMessage::Act(_));
        let is_other_run = message.handling().changes_run && !is_act;
        let Some(mut open) = self.take_challenge(stage) else { return };
        // An action that was refused, or would have happened anyway, adds no decision.
        if is_other_run || is_act && stage.recording().decisions() != open.attempt.decisions {
            open.is_replayed &= !is_act;
            self.judge_challenge(&mut open, is_act, stage, learning);
        }
        self.advance_challenge(&mut open, stage, learning);
        self.open = Some(open);
    }

    /// Judges the run as it is now. With `autoplay` it plays on to the outcome of the last act.
    fn judge_challenge(
        &mut self,
        open: &mut OpenChallenge,
        autoplay: bool,
        stage: &mut Stage<'_>,
        learning: &mut Learning,
    ) {
        let Some(task) = self.list().get(open.index).map(|challenge| challenge.task.clone()) else {
            return;
        };
        open.attempt.decisions = stage.recording().decisions().to_vec();
        open.link = open.attempt.to_link().unwrap_or_default();
        (open.remark, open.phase) = (None, Phase::Open);
        match task.judge(stage.recording(), &open.plan, open.start_event) {
            TaskStatus::Beside(why) => open.remark = Some(why),
            TaskStatus::Open if autoplay => {
                open.record_failure();
                if task.is_out_of_actions(open.attempt.decisions.len()) {
                    let end = stage.story_end().max(stage.playback.event + 1);
                    play_until(stage, end);
                }
            }
            TaskStatus::Open => {}
            TaskStatus::Done(evidence) => {
                let outcome_event = evidence.event.unwrap_or_else(|| task.horizon(open.start_event));
                stage.recording_mut().record_to(outcome_event.saturating_add(1));
                open.outcome_event = outcome_event.min(stage.recording().last());
                open.phase = Phase::Running;
                if autoplay {
                    record_solved(learning, open, open.attempt.decisions.clone());
                    play_until(stage, open.outcome_event);
                }
            }
        }
    }

    /// Stops playback at the event that reaches the goal. After enough failures, reveals that an impossible challenge
    /// is impossible.
    pub(in crate::session) fn advance_challenge(
        &mut self,
        open: &mut OpenChallenge,
        stage: &mut Stage<'_>,
        learning: &mut Learning,
    ) {
        if open.phase == Phase::Running {
            if stage.playback.event >= open.outcome_event {
                (stage.playback.playing, open.phase) = (false, Phase::Told);
            } else if stage.playback.playing && stage.playback.play_range.is_none_or(|(_, to)| to != open.outcome_event)
            {
                stage.playback.play_range = Some((stage.playback.event, open.outcome_event));
            }
        }
        let Some(challenge) = self.list().get(open.index) else { return };
        let is_impossible = challenge.impossible.is_some() && !open.attempt.is_rule_off && open.phase == Phase::Open;
        if is_impossible
            && !open.is_known_impossible
            && !stage.playback.playing
            && open.failure_count(&challenge.task) >= FAILURES_BEFORE_REVEAL
        {
            reveal_impossible(stage, learning, open);
        }
    }

    /// Replays the acts of an attempt. If they solve the challenge, the playhead returns to its start, ready to play.
    pub(in crate::session) fn replay_attempt(
        &mut self,
        acts: &[Decision],
        stage: &mut Stage<'_>,
        learning: &mut Learning,
    ) {
        let Some(open) = self.open.clone().filter(|_| !acts.is_empty()) else { return };
        let horizon = self.list()[open.index].task.horizon(open.start_event);
        if acts.iter().any(|act| act.after < open.start_event || act.after > horizon) {
            return stage.refuse("What was done in this challenge cannot be done there any more.".to_owned());
        }
        for act in acts {
            stage.recording_mut().record_to(act.after + 1);
            stage.seek(act.after);
            if act::act(stage, &act.action).is_err() {
                break;
            }
        }
        let Some(mut open) = self.take_challenge(stage) else { return };
        self.judge_challenge(&mut open, false, stage, learning);
        open.is_replayed = open.phase == Phase::Running;
        if open.is_replayed {
            stage.seek(open.start_event);
        }
        self.open = Some(open);
    }
}

/// Plays on to this event, and stops there.
fn play_until(stage: &mut Stage<'_>, event: u32) {
    stage.recording_mut().record_to(event.saturating_add(1));
    let event = event.min(stage.recording().last());
    stage.playback.playing = stage.playback.event < event;
    stage.playback.play_range = Some((stage.playback.event, event));
}

/// Reveals that the challenge is impossible, which counts as solving it.
pub(in crate::session) fn reveal_impossible(stage: &mut Stage<'_>, learning: &mut Learning, open: &mut OpenChallenge) {
    open.is_known_impossible = true;
    stage.playback.playing = false;
    record_solved(learning, open, Vec::new());
}

fn record_solved(learning: &mut Learning, open: &OpenChallenge, acts: Vec<Decision>) {
    learning.progress.record_work(&open.attempt.challenge, 0, Work::Acts(acts));
    learning.noted += 1;
}
