//! Judging a challenge: after every action the run is simulated ahead to see whether it reaches the goal.

use crate::lesson::{Task, TaskStatus, Work};
use crate::session::Phase;
use crate::session::challenge::opening::OpenChallenge;
use crate::session::message::SessionMessage;
use crate::session::session::Session;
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

impl Session {
    /// Judges the open challenge again after a message.
    pub(in crate::session) fn rejudge_challenge(&mut self, message: &SessionMessage) {
        if !self.is_in_challenge() {
            return;
        }
        if matches!(message, SessionMessage::Challenge(_) | SessionMessage::Act(_)) {
            // The notice about a fork would cover the goal. A refusal is kept.
            self.feedback.notice.take_if(|notice| !notice.bad);
        }
        if matches!(message, SessionMessage::Challenge(_)) {
            return;
        }
        let is_act = matches!(message, SessionMessage::Act(_));
        let is_other_run = message.changes_run() && !is_act;
        self.with_challenge(|session, open| {
            // An action that was refused, or would have happened anyway, adds no decision.
            if is_other_run || is_act && session.recording().decisions() != open.attempt.decisions {
                open.is_replayed &= !is_act;
                session.judge_challenge(open, is_act);
            }
            session.advance_challenge(open);
        });
    }

    /// Judges the run as it is now. With `autoplay` it plays on to the outcome of the last act.
    fn judge_challenge(&mut self, open: &mut OpenChallenge, autoplay: bool) {
        let Some(task) = self.workspace.challenges.list().get(open.index).map(|challenge| challenge.task.clone())
        else {
            return;
        };
        open.attempt.decisions = self.recording().decisions().to_vec();
        open.link = open.attempt.to_link().unwrap_or_default();
        (open.remark, open.phase) = (None, Phase::Open);
        match task.judge(self.recording(), &open.plan, open.start_event) {
            TaskStatus::Beside(why) => open.remark = Some(why),
            TaskStatus::Open if autoplay => {
                open.record_failure();
                if task.is_out_of_actions(open.attempt.decisions.len()) {
                    let end = self.story_end().max(self.playback.event + 1);
                    self.play_until(end);
                }
            }
            TaskStatus::Open => {}
            TaskStatus::Done(evidence) => {
                let outcome_event = evidence.event.unwrap_or_else(|| task.horizon(open.start_event));
                self.recording_mut().record_to(outcome_event.saturating_add(1));
                open.outcome_event = outcome_event.min(self.recording().last());
                open.phase = Phase::Running;
                if autoplay {
                    self.record_solved(open, open.attempt.decisions.clone());
                    self.play_until(open.outcome_event);
                }
            }
        }
    }

    /// Plays on to this event, and stops there.
    fn play_until(&mut self, event: u32) {
        self.recording_mut().record_to(event.saturating_add(1));
        let event = event.min(self.recording().last());
        self.playback.playing = self.playback.event < event;
        self.playback.play_range = Some((self.playback.event, event));
    }

    /// Stops playback at the event that reaches the goal. After enough failures, reveals that an impossible challenge
    /// is impossible.
    pub(in crate::session) fn advance_challenge(&mut self, open: &mut OpenChallenge) {
        if open.phase == Phase::Running {
            if self.playback.event >= open.outcome_event {
                (self.playback.playing, open.phase) = (false, Phase::Told);
            } else if self.playback.playing && self.playback.play_range.is_none_or(|(_, to)| to != open.outcome_event) {
                self.playback.play_range = Some((self.playback.event, open.outcome_event));
            }
        }
        let Some(challenge) = self.workspace.challenges.list().get(open.index) else { return };
        let is_impossible = challenge.impossible.is_some() && !open.attempt.is_rule_off && open.phase == Phase::Open;
        if is_impossible
            && !open.is_known_impossible
            && !self.playback.playing
            && open.failure_count(&challenge.task) >= FAILURES_BEFORE_REVEAL
        {
            self.reveal_impossible(open);
        }
    }

    /// Reveals that the challenge is impossible, which counts as solving it.
    pub(in crate::session) fn reveal_impossible(&mut self, open: &mut OpenChallenge) {
        open.is_known_impossible = true;
        self.playback.playing = false;
        self.record_solved(open, Vec::new());
    }

    fn record_solved(&mut self, open: &OpenChallenge, acts: Vec<Decision>) {
        let learning = &mut self.workspace.learning;
        learning.progress.record_work(&open.attempt.challenge, 0, Work::Acts(acts));
        learning.noted += 1;
    }

    /// Replays the acts of an attempt. If they solve the challenge, the playhead returns to its start, ready to play.
    pub(in crate::session) fn replay_attempt(&mut self, acts: &[Decision]) {
        let Some(open) = self.workspace.challenges.open.clone().filter(|_| !acts.is_empty()) else { return };
        let horizon = self.workspace.challenges.list()[open.index].task.horizon(open.start_event);
        if acts.iter().any(|act| act.after < open.start_event || act.after > horizon) {
            return self.refuse("What was done in this challenge cannot be done there any more.".to_owned());
        }
        for act in acts {
            self.recording_mut().record_to(act.after + 1);
            self.seek(act.after);
            if self.act(&act.action).is_err() {
                break;
            }
        }
        self.with_challenge(|session, open| {
            session.judge_challenge(open, false);
            open.is_replayed = open.phase == Phase::Running;
            if open.is_replayed {
                session.seek(open.start_event);
            }
        });
    }
}
