//! The steps of the story: what an audience is led through, one key press at a time.
//!
//! A run has hundreds of events and a story has a dozen. Its steps are the events that the question and the notes name,
//! and decisions, changes of role, faults and violations. Heartbeats are passed over.

use std::rc::Rc;

use crate::model::Set;
use crate::session::message::SessionMessage;
use crate::session::questions::asked::{ActiveQuestion, Phase, QuestionMessage};
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::{PlaybackMessage, PresentMessage};

/// Most steps of a story, not counting those that a question or a note names.
const MAX_STORY_STEPS: usize = 30;

impl Shown {
    /// The events at which the story stops, in order.
    pub fn story(&self) -> Vec<u32> {
        let last = self.recording().last();
        let end = match &self.run.shipped {
            Some(shipped) if self.run.branch == 0 => last.min(shipped.events.max(shipped.open_at + 1) - 1),
            _ => last,
        };
        let interesting = self.recording().interesting();
        let interesting = &interesting[..interesting.partition_point(|event| *event <= end)];
        // In a busy run, events that lie close together make one step.
        let min_gap = if interesting.len() > MAX_STORY_STEPS { end / MAX_STORY_STEPS as u32 } else { 0 };
        let mut steps = Set::new();
        for event in interesting {
            if steps.last().is_none_or(|last| event - last > min_gap) {
                steps.insert(*event);
            }
        }
        steps.extend(interesting.last().copied());
        let mut add = |event: u32| _ = steps.insert(event);
        self.run.shipped.iter().for_each(|shipped| add(shipped.open_at.min(end)));
        self.all_notes().iter().for_each(|(event, _)| add(*event));
        if let Some(active) = &self.questions.active {
            add(active.stop_event);
            active.judgement.iter().for_each(|judged| add(judged.decides));
        }
        steps.iter().copied().collect()
    }

    /// Whether a message is ignored because it would move the run while the screen is blanked.
    pub(in crate::session) fn is_ignored_while_blank(&self, message: &SessionMessage) -> bool {
        let moves_run = match message {
            SessionMessage::Playback(message) => {
                !matches!(message, PlaybackMessage::Faster | PlaybackMessage::Slower | PlaybackMessage::SetSpeed(_))
            }
            SessionMessage::Question(QuestionMessage::Loaded(..)) => false,
            SessionMessage::Present(PresentMessage::On | PresentMessage::Back | PresentMessage::Code) => true,
            SessionMessage::Act(_) | SessionMessage::Branch(_) | SessionMessage::Question(_) => true,
            _ => false,
        };
        moves_run && self.view.presenting.is_some_and(|presenting| presenting.curtain)
    }
}

impl Session {
    /// Performs the next step of the story, for the forward key of a remote control.
    pub(in crate::session) fn next_story_step(&mut self) {
        if self.advance_lecture() {
            return;
        }
        let active = self.questions.active.as_ref().map(|active| (active.phase, active.stop_event, active.index));
        let event = self.playback.event;
        match active {
            // Playback that is under way is skipped to its end.
            Some((Phase::Coming | Phase::Running, ..)) => return self.skip_playback(),
            Some((Phase::Open, stop, _)) if event >= stop => return self.frame_or_reveal_answer(),
            _ => {}
        }
        let next = self.remote_control_stops().into_iter().find(|step| *step > event);
        if let (None, true, Some(suggestion)) = (next, self.is_watched(), self.suggest_next_run()) {
            // At the end of one run the next one begins.
            return self.apply(suggestion.choice.message);
        }
        // A question that follows in this run is a step too, and stops the story.
        if let (Some((Phase::Told, ..)), Some(next)) = (active, next)
            && self.try_next_question(next)
        {
            return;
        }
        match next {
            Some(next) => self.seek(next.min(self.reveal_limit().unwrap_or(u32::MAX))),
            None if active.is_some() => self.skip_question(),
            None => self.notify("This is the end of the story.".to_owned()),
        }
    }

    /// Highlights the answers of the open question, or reveals the right one if they are highlighted already. It takes
    /// two presses so that one press too many doesn't give the answer away.
    pub(in crate::session) fn frame_or_reveal_answer(&mut self) {
        match self.view.presenting.is_some_and(|presenting| presenting.framed) {
            true => self.play_on_without_answer(),
            false => self.frame_answers(true),
        }
    }

    /// Goes on to what follows a question.
    fn skip_question(&mut self) {
        self.frame_answers(false);
        match (self.next_question(), self.suggest_next_run()) {
            (Some(next), _) => self.go_to_question(next),
            (None, Some(suggestion)) => self.apply(suggestion.choice.message),
            (None, None) => self.notify("This is the end of the story.".to_owned()),
        }
    }

    /// The events at which a remote control stops: the milestones in the calm view, else the steps of the story.
    pub(in crate::session) fn remote_control_stops(&self) -> Vec<u32> {
        if self.is_watched() { self.story_milestones() } else { self.story() }
    }

    /// Plays on to the next question of this run if it stops at or before `step`. Returns whether it does.
    fn try_next_question(&mut self, step: u32) -> bool {
        let Some(next) = self.next_question() else { return false };
        let question = match next.scenario.is_empty() {
            true => self.questions.exercise.questions.get(usize::from(next.index)),
            false if self.is_in_shown_scenario(&next) => {
                self.view.questions.by_reference(self.run.entry.card.id, &next)
            }
            false => None,
        };
        let Some(question) = question.cloned() else { return false };
        let event = self.playback.event;
        let stop = question.reach(self.recording_mut()).filter(|stop| (event..=step).contains(stop));
        let Some(stop) = stop else { return false };
        self.play_to_question(ActiveQuestion::new(Rc::new(question), next.index, stop));
        true
    }

    /// Draws or removes the frame that highlights the answers in a presentation.
    pub(in crate::session) fn frame_answers(&mut self, framed: bool) {
        if let Some(presenting) = &mut self.view.presenting {
            presenting.framed = framed;
        }
    }

    /// Goes to the previous step of the story, for the back key of a remote control.
    pub(in crate::session) fn previous_story_step(&mut self) {
        if self.go_back_in_lecture() {
            return;
        }
        let event = self.playback.event;
        let active = self.questions.active.as_ref().map(|active| (active.phase, active.stop_event));
        let earlier = self.remote_control_stops().into_iter().rfind(|step| *step < event);
        if let Some((Phase::Running | Phase::Told, stop)) = active
            && earlier.is_none_or(|step| step <= stop)
        {
            // Back before the answer, the question is open again.
            return self.update_question(QuestionMessage::Again);
        }
        self.seek(earlier.unwrap_or(0));
    }
}
