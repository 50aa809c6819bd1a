//! Judging a challenge: after every action the run is simulated ahead to see whether it reaches the goal.

use crate::lesson::{Challenge, Task, TaskStatus};
use crate::player::run::playback::Stop;
use crate::player::state::question::Phase;
use crate::player::{PlayerInput, Shown};
use crate::session::challenge::opening::{Challenges, OpenChallenge};
use crate::session::message::{ChallengeContinuation, Input, LessonContinuation};
use crate::session::response::{PlaybackChange, Response, SessionChange};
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
    pub(in crate::session) fn rejudge_challenge(&mut self, message: &Input, shown: &Shown) -> Response {
        if !shown.has_goal() {
            return Response::default();
        }
        // The notice about a fork would cover the goal. A refusal is kept.
        if matches!(message, Input::Challenge(_)) {
            return SessionChange::DismissInformation.into();
        }
        let is_act = matches!(message, Input::Player(PlayerInput::Act(_)) | Input::Player(PlayerInput::TypeText(..)));
        let mut response = Response::of(is_act.then_some(SessionChange::DismissInformation));
        let Some((open, challenge)) = self.shown_challenge(shown) else { return response };
        let is_other_run = message.changes_run() && !is_act;
        // An action that was refused, or would have happened anyway, adds no decision.
        if is_other_run || is_act && shown.recording().decisions() != open.attempt.decisions {
            open.is_replayed &= !is_act;
            response = response.and(judge(open, &challenge.task, is_act, shown));
        }
        response.and(ChallengeContinuation::Advance)
    }

    pub(in crate::session) fn continue_with(&mut self, next: ChallengeContinuation, shown: &Shown) -> Response {
        let Some((open, challenge)) = self.shown_challenge(shown) else { return Response::default() };
        match next {
            ChallengeContinuation::Replay(moves) => replay(open, &challenge.task, moves),
            ChallengeContinuation::JudgeReplay => {
                let response = judge(open, &challenge.task, false, shown);
                open.is_replayed = open.phase == Phase::Running;
                // If the moves solve the challenge, the playhead returns to its start, ready to play.
                response.and(open.is_replayed.then_some(PlaybackChange::JumpTo(open.start_event)))
            }
            ChallengeContinuation::OutcomeRecorded => {
                open.outcome_event = open.outcome_event.min(shown.recording().last());
                Response::default()
            }
            ChallengeContinuation::Advance => advance(open, challenge, shown),
        }
    }
}

/// Judges the run as it is now. With `autoplay` it plays on to the outcome of the last act.
fn judge(open: &mut OpenChallenge, task: &Task, autoplay: bool, shown: &Shown) -> Response {
    open.attempt.decisions = shown.recording().decisions().to_vec();
    open.link = open.attempt.to_link().unwrap_or_default();
    (open.remark, open.phase) = (None, Phase::Open);
    match task.judge(shown.recording(), &open.plan, open.start_event) {
        TaskStatus::Beside(why) => open.remark = Some(why),
        TaskStatus::Open if autoplay => {
            open.record_failure();
            if task.is_out_of_actions(open.attempt.decisions.len()) {
                return PlaybackChange::PlayUntil(shown.story_end().max(shown.playback.event + 1)).into();
            }
        }
        TaskStatus::Open => {}
        TaskStatus::Done(evidence) => {
            let outcome = evidence.event.unwrap_or_else(|| task.horizon(open.start_event));
            (open.outcome_event, open.phase) = (outcome, Phase::Running);
            return Response::of(PlaybackChange::RecordThrough(outcome))
                .and(ChallengeContinuation::OutcomeRecorded)
                .and(autoplay.then(|| {
                    record_solved(open, open.attempt.decisions.clone()).and(PlaybackChange::PlayUntil(outcome))
                }));
        }
    }
    Response::default()
}

/// Stops playback at the event that reaches the goal. After enough failures, reveals that an impossible challenge is
/// impossible.
fn advance(open: &mut OpenChallenge, challenge: &Challenge, shown: &Shown) -> Response {
    let playback = &shown.playback;
    let is_secretly_impossible =
        challenge.impossible.is_some() && !open.attempt.is_rule_off && !open.is_known_impossible;
    match open.phase {
        Phase::Running if playback.event >= open.outcome_event => {
            open.phase = Phase::Told;
            PlaybackChange::SetPlaying(false).into()
        }
        Phase::Running if playback.playing && playback.stop != Some(Stop::Event(open.outcome_event)) => {
            PlaybackChange::PlayUntil(open.outcome_event).into()
        }
        Phase::Open
            if is_secretly_impossible
                && !playback.playing
                && open.failure_count(&challenge.task) >= FAILURES_BEFORE_REVEAL =>
        {
            reveal_impossible(open)
        }
        _ => Response::default(),
    }
}

/// Replays the moves of an attempt, and then has them judged.
fn replay(open: &OpenChallenge, task: &Task, moves: Vec<Decision>) -> Response {
    if moves.is_empty() {
        return Response::default();
    }
    let allowed = open.start_event..=task.horizon(open.start_event);
    if moves.iter().any(|decision| !allowed.contains(&decision.after)) {
        return Response::refuse("The saved moves for this challenge can no longer be replayed.".to_owned());
    }
    Response::of(SessionChange::Replay(moves)).and(ChallengeContinuation::JudgeReplay)
}

/// Reveals that the challenge is impossible, which counts as solving it.
pub(super) fn reveal_impossible(open: &mut OpenChallenge) -> Response {
    open.is_known_impossible = true;
    Response::of(PlaybackChange::SetPlaying(false)).and(record_solved(open, Vec::new()))
}

fn record_solved(open: &OpenChallenge, moves: Vec<Decision>) -> Response {
    LessonContinuation::RecordSolved(open.attempt.challenge.clone(), moves).into()
}
