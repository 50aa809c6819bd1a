//! Turns: the change of a run that gives its question another answer.

use crate::question::{Change, GivenAnswer, Question, QuestionRef, Turn};
use crate::session::questions::asked::{ActiveQuestion, Phase};
use crate::session::run::branches::clean_fork_name;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::trace::{BranchTree, Recording};

impl Shown {
    pub(in crate::session) fn is_of_this_run(&self, next: &QuestionRef) -> bool {
        let is_this = |id: &String| id == self.run.entry.card.id;
        next.algorithm.as_ref().is_none_or(is_this)
            && self.run.shipped.as_ref().is_some_and(|shipped| shipped.id == next.scenario)
    }

    /// The changed run, at its start. The change may choose another scenario.
    fn changed_run(&self, change: &Change, recording: Recording) -> Shown {
        let mut next = Shown::from_branches(self.run.entry, BranchTree::new(recording), 0, 0);
        let other = change.scenario.as_deref().and_then(|id| self.run.entry.scenario(id));
        next.run.title = other.as_ref().map_or(&*self.run.title, |shipped| shipped.title).to_owned();
        next.run.shipped = other.or_else(|| self.run.shipped.clone());
        next
    }
}

impl Session {
    /// Makes the change that the question names, and plays on to what it leads to: the next question of this run, if
    /// `asks_next`, else the event that now decides.
    pub(in crate::session) fn turn_outcome(&mut self, asks_next: bool) {
        let Some(asked) = self.questions.active.clone().filter(|asked| asked.phase == Phase::Told) else {
            return self.refuse("Answer the question first.".to_owned());
        };
        let Some(turn) = asked.question.turn.clone() else {
            return self.refuse("This question names no change.".to_owned());
        };
        if !self.apply_turn(&turn) {
            return self.refuse(format!("“{}” is not possible in the run as it is now.", turn.label));
        }
        let follows = asked.question.next.as_ref().filter(|_| asks_next);
        if let Some(next) = follows.and_then(|next| self.question_ahead(next)) {
            return self.play_to_question(next);
        }
        let given = asked.given_answer.clone().unwrap_or(GivenAnswer::Choice(0));
        let stop = asked.question.reach(self.recording_mut());
        let mut judged = asked.question.judge(self.recording(), stop.unwrap_or(self.playback.event), &given);
        judged.is_right = judged.is_right.filter(|_| asked.given_answer.is_some());
        if stop.is_none() {
            // The question does not come up in the changed run, so its last event counts as the deciding one.
            judged.decides = self.recording().last().max(self.playback.event);
            if judged.decides == 0 {
                // Another run, of which nothing is recorded yet.
                self.record_ahead();
                judged.decides = self.story_end();
            }
            judged.lit = vec![judged.decides];
        }
        // What decides may lie in the past; the change is still played up to the question.
        judged.decides = judged.decides.max(self.playback.event).max(stop.unwrap_or(0));
        let turned = Some(turn.then);
        self.play_to_decision(ActiveQuestion {
            stop_event: stop.unwrap_or(asked.stop_event),
            phase: Phase::Running,
            judgement: Some(judged),
            turn_result: turned,
            ..asked
        });
    }

    /// Applies the change, as a new run or as a fork. Returns whether that was possible.
    fn apply_turn(&mut self, turn: &Turn) -> bool {
        let Some(turned) = turn.change.apply_to(self.recording()) else { return false };
        if turn.change.is_new_run() {
            let next = self.changed_run(&turn.change, turned);
            self.replace_run_with_undo(next);
            return true;
        }
        if self.run.branches.is_full() {
            return false;
        }
        let shared = last_shared_event(self.recording(), &turned);
        let before = (self.run.branch, self.playback.event);
        self.run.branches.add(clean_fork_name(&turn.label), (before.0, shared), false, turned);
        self.run.branch = self.run.branches.list().len() - 1;
        self.playback.event = self.playback.event.min(shared);
        self.push_act_undo(before);
        true
    }

    /// Makes the first of these changes after which the run gets to the question.
    pub(in crate::session) fn apply_turn_reaching<'a>(
        &mut self,
        turns: impl Iterator<Item = &'a Turn>,
        question: &Question,
    ) {
        for turn in turns {
            let turned = turn.change.apply_to(self.recording());
            if turned.is_some_and(|mut run| question.reach(&mut run).is_some()) {
                _ = self.apply_turn(turn);
                return;
            }
        }
    }
}

/// The last event that two runs share, of which one was made from the other by acts.
fn last_shared_event(run: &Recording, turned: &Recording) -> u32 {
    let old = run.decisions();
    let new = turned.decisions().iter().enumerate().find(|(index, decision)| old.get(*index) != Some(decision));
    new.map_or(run.last(), |(_, decision)| decision.after)
}
