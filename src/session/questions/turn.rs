//! Turns: the change of a run that gives its question another answer.

use crate::question::{Change, GivenAnswer, Question, QuestionRef, Turn};
use crate::session::questions::asked::{ActiveQuestion, Phase};
use crate::session::run::branches::clean_fork_name;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::trace::{BranchTree, Recording};

impl Shown {
    pub(in crate::session) fn is_in_shown_scenario(&self, question_id: &QuestionRef) -> bool {
        let is_shown_algorithm = |id: &String| id == self.run.entry.card.id;
        question_id.algorithm.as_ref().is_none_or(is_shown_algorithm)
            && self.run.shipped.as_ref().is_some_and(|shipped| shipped.id == question_id.scenario)
    }

    /// The changed run, at its start. The change may choose another scenario.
    fn changed_run(&self, change: &Change, recording: Recording) -> Shown {
        let mut next = Shown::from_branches(self.run.entry, BranchTree::new(recording), 0, 0);
        let other_scenario = change.scenario.as_deref().and_then(|id| self.run.entry.scenario(id));
        next.run.title = other_scenario.as_ref().map_or(&*self.run.title, |shipped| shipped.title).to_owned();
        next.run.shipped = other_scenario.or_else(|| self.run.shipped.clone());
        next
    }
}

impl Session {
    /// Applies the question's turn and plays on: to the next question of this run if `asks_next`, else to the event
    /// that now decides the answer.
    pub(in crate::session) fn play_turn(&mut self, asks_next: bool) {
        let Some(active) = self.questions.active.clone().filter(|active| active.phase == Phase::Told) else {
            return self.refuse("Answer the question first.".to_owned());
        };
        let Some(turn) = active.question.turn.clone() else {
            return self.refuse("This question names no change.".to_owned());
        };
        let process_count = self.recording().plan().processes;
        if !self.apply_turn(&turn) {
            return self.refuse(format!("“{}” is not possible in the run as it is now.", turn.label));
        }
        let follow_up = active.question.next.as_ref().filter(|_| asks_next);
        if let Some(next) = follow_up.and_then(|next| self.question_ahead(next)) {
            return self.play_to_question(next);
        }
        let given = GivenAnswer::Choice(0);
        let stop = active.question.reach(self.recording_mut());
        let mut judgement = active.question.judge(self.recording(), stop.unwrap_or(self.playback.event), &given);
        // The person answered for the run before the change, so that answer isn't graded again.
        judgement.is_right = None;
        let has_other_processes = self.recording().plan().processes != process_count;
        if stop.is_none() || has_other_processes {
            // The answers were written for a situation that this run doesn't have.
            judgement.right.clear();
        }
        if stop.is_none() {
            // The question does not come up in the changed run, so its last event counts as the deciding one.
            judgement.decides = self.recording().last().max(self.playback.event);
            if judgement.decides == 0 {
                // Another run, of which nothing is recorded yet.
                self.record_ahead();
                judgement.decides = self.story_end();
            }
            judgement.lit = vec![judgement.decides];
        } else if has_other_processes {
            // No answer decides where this run stops, so it plays to its outcome.
            self.record_ahead();
            judgement.decides = self.story_end();
            judgement.lit = vec![judgement.decides];
        }
        // The deciding event may lie in the past; the changed run is still played up to the question.
        judgement.decides = judgement.decides.max(self.playback.event).max(stop.unwrap_or(0));
        let turn_consequence = Some(turn.then);
        self.play_to_deciding_event(ActiveQuestion {
            stop_event: stop.unwrap_or(active.stop_event),
            phase: Phase::Running,
            judgement: Some(judgement),
            turn_consequence,
            given_answer: None,
            ..active
        });
    }

    /// Applies the change, as a new run or as a fork. Returns whether that was possible.
    fn apply_turn(&mut self, turn: &Turn) -> bool {
        let Some(changed) = turn.change.apply_to(self.recording()) else { return false };
        if turn.change.is_new_run() {
            let next = self.changed_run(&turn.change, changed);
            self.replace_run_with_undo(next);
            return true;
        }
        if self.run.branches.is_full() {
            return false;
        }
        let fork_event = last_shared_event(self.recording(), &changed);
        let undo_point = (self.run.branch, self.playback.event);
        self.run.branches.add(clean_fork_name(&turn.label), (undo_point.0, fork_event), false, changed);
        self.run.branch = self.run.branches.list().len() - 1;
        self.playback.event = self.playback.event.min(fork_event);
        self.push_act_undo(undo_point);
        true
    }

    /// Makes the first of these changes after which the run gets to the question.
    pub(in crate::session) fn apply_turn_reaching<'a>(
        &mut self,
        turns: impl Iterator<Item = &'a Turn>,
        question: &Question,
    ) {
        for turn in turns {
            let changed = turn.change.apply_to(self.recording());
            if changed.is_some_and(|mut run| question.reach(&mut run).is_some()) {
                _ = self.apply_turn(turn);
                return;
            }
        }
    }
}

/// The last event that two runs share, of which one was made from the other by acts.
fn last_shared_event(run: &Recording, changed: &Recording) -> u32 {
    let old = run.decisions();
    let first_new = changed.decisions().iter().enumerate().find(|(index, decision)| old.get(*index) != Some(decision));
    first_new.map_or(run.last(), |(_, decision)| decision.after)
}
