//! Opening a challenge: from the list, from a link, again, without a rule, or with a solution in it.

use std::cell::OnceCell;
use std::rc::Rc;

use crate::document::Density;
use crate::lesson::{
    Attempt, CHALLENGES_FILE_ID, Challenge, LessonError, StartedRun, read_challenges, shipped_challenges,
};
use crate::session::Phase;
use crate::session::challenge::follow::reveal_impossible;
use crate::session::lesson::learning::Learning;
use crate::session::message::{ChallengeMessage, Panel};
use crate::session::run::policy::Guide;
use crate::session::run::stage::Stage;
use crate::session::shown::{RECORDED_AHEAD, Shown};
use crate::session::watch::marks::next_milestone;
use crate::sim::Plan;
use crate::trace::{BranchTree, Decision};

/// The loaded challenges, and the one that is open.
#[derive(Default)]
pub struct Challenges {
    list: OnceCell<Rc<Vec<Challenge>>>,
    /// Whether the page *Learn* lists the challenges instead of the lessons.
    pub is_list_shown: bool,
    pub(in crate::session) open: Option<OpenChallenge>,
}

/// A challenge in its run.
#[derive(Clone)]
pub(in crate::session) struct OpenChallenge {
    /// Index in the list of challenges.
    pub index: usize,

    /// Plan with which the run began.
    pub plan: Rc<Plan>,
    /// Event after which the person may act.
    pub start_event: u32,
    /// What was done in the run that is shown.
    pub attempt: Attempt,
    /// Fragment of the link to the attempt.
    pub link: String,
    /// `Open` until the goal is reached, `Running` while the run plays to `outcome_event`, then `Told`.
    pub phase: Phase,
    /// Event that shows that the goal is reached.
    pub outcome_event: u32,
    /// Whether the acts are somebody else's: a solution that was asked for, or that of a link.
    pub is_replayed: bool,
    pub shows_hint: bool,
    /// Whether the person was told that the goal is impossible.
    pub is_known_impossible: bool,
    /// Reason why an act does not count.
    pub remark: Option<String>,
    /// Distinct failed attempts; none is a prefix of another.
    pub failed_attempts: Vec<Vec<Decision>>,
}

thread_local! {
    /// The built-in challenges, parsed on first use.
    static SHIPPED: Rc<Vec<Challenge>> = Rc::new(shipped_challenges());
}

impl Challenges {
    /// Challenges from easy to hard; empty until their file is loaded.
    pub fn list(&self) -> &Rc<Vec<Challenge>> {
        self.list.get_or_init(|| SHIPPED.with(Rc::clone))
    }

    pub(in crate::session) fn load(&mut self, text: &str) -> Result<(), LessonError> {
        self.list = OnceCell::from(Rc::new(read_challenges(text)?));
        Ok(())
    }

    pub(in crate::session) fn update(
        &mut self,
        message: ChallengeMessage,
        stage: &mut Stage<'_>,
        learning: &mut Learning,
    ) {
        match message {
            ChallengeMessage::ShowList(is_listed) => {
                self.is_list_shown = is_listed;
                // Allow another fetch: the network may be back.
                stage.waiting.failed_lesson_files.remove(CHALLENGES_FILE_ID);
                (stage.view.panel, stage.playback.playing) = (Panel::Learn, false);
            }
            ChallengeMessage::Open(index) => self.begin_challenge(usize::from(index), false, stage, learning),
            ChallengeMessage::OpenLink(link) => self.open_challenge_link(link, stage, learning),
            ChallengeMessage::Next => self.begin_next_challenge(stage, learning),
            message => {
                let Some(open) = self.open.clone() else {
                    return stage.refuse("No challenge is open.".to_owned());
                };
                match message {
                    ChallengeMessage::Restart => {
                        self.begin_challenge(open.index, open.attempt.is_rule_off, stage, learning)
                    }
                    ChallengeMessage::WithoutRule => self.begin_challenge(open.index, true, stage, learning),
                    ChallengeMessage::Solve => self.solve_challenge(open.index, stage, learning),
                    ChallengeMessage::GiveUp => self.give_up_challenge(&open, stage, learning),
                    _ => {
                        if let Some(open) = self.open.as_mut().filter(|_| stage.is_in_challenge()) {
                            open.shows_hint = !open.shows_hint;
                        }
                    }
                }
            }
        }
    }

    /// Opens the link that arrived before the file of challenges was loaded.
    pub(in crate::session) fn open_pending_challenge(&mut self, stage: &mut Stage<'_>, learning: &mut Learning) {
        if let Some(link) = stage.waiting.pending_link.take() {
            self.open_challenge_link(link, stage, learning);
        }
    }

    fn open_challenge_link(&mut self, link: String, stage: &mut Stage<'_>, learning: &mut Learning) {
        if self.list().is_empty() {
            // The file of challenges is fetched and awaited like that of a lesson.
            stage.waiting.failed_lesson_files.remove(CHALLENGES_FILE_ID);
            stage.waiting.pending_beat = Some((CHALLENGES_FILE_ID.to_owned(), None));
            stage.waiting.pending_link = Some(link);
            return;
        }
        let attempt = match Attempt::from_link(&link) {
            Ok(attempt) => attempt,
            Err(error) => return stage.refuse(format!("Not opened: {error}.")),
        };
        let challenges = self.list().clone();
        match challenges.iter().position(|challenge| challenge.id == attempt.challenge) {
            Some(index) => {
                self.begin_challenge(index, attempt.is_rule_off, stage, learning);
                self.replay_attempt(&attempt.decisions, stage, learning);
            }
            None => stage.refuse("Not opened: there is no such challenge.".to_owned()),
        }
    }

    fn begin_challenge(&mut self, index: usize, without_rule: bool, stage: &mut Stage<'_>, learning: &mut Learning) {
        if let Err(error) = self.try_begin_challenge(index, without_rule, stage, learning) {
            stage.refuse(format!("This challenge cannot begin: {error}."));
        }
    }

    fn try_begin_challenge(
        &mut self,
        index: usize,
        without_rule: bool,
        stage: &mut Stage<'_>,
        learning: &mut Learning,
    ) -> Result<(), String> {
        let challenges = self.list().clone();
        let challenge = challenges.get(index).ok_or("there is no such challenge")?;
        let without_rule = without_rule && challenge.impossible.is_some();
        let StartedRun { entry, plan, mut run } = challenge.setup(without_rule).begin()?;
        let start = challenge.task.start.reach(&mut run).ok_or("the run does not get there")?;
        run.record_to(start + RECORDED_AHEAD);
        let mut shown = Shown::from_branches(entry, BranchTree::new(run), 0, start);
        shown.run.title.clone_from(&challenge.task.ask);
        // What was tried before the rule was left out says nothing of what can be done now.
        let previous = self.open.take();
        let previous = previous.filter(|open| open.index == index && open.attempt.is_rule_off == without_rule);
        stage.open_run(shown);
        stage.guide = Guide::Challenge;
        learning.open = None;
        (stage.view.density, stage.view.panel) = (Density::Simple, Panel::None);
        let attempt = Attempt { challenge: challenge.id.clone(), is_rule_off: without_rule, decisions: Vec::new() };
        self.open = Some(OpenChallenge {
            index,

            plan,
            start_event: start,
            link: attempt.to_link().unwrap_or_default(),
            attempt,
            phase: Phase::Open,
            outcome_event: 0,
            is_replayed: false,
            shows_hint: previous.as_ref().is_some_and(|open| open.shows_hint),
            is_known_impossible: previous.as_ref().is_some_and(|open| open.is_known_impossible),
            remark: None,
            failed_attempts: previous.map_or_else(Vec::new, |open| open.failed_attempts),
        });
        Ok(())
    }

    /// Plays a shortest solution from where the person begins.
    fn solve_challenge(&mut self, index: usize, stage: &mut Stage<'_>, learning: &mut Learning) {
        self.begin_challenge(index, true, stage, learning);
        let solution = self.list().get(index).map(|challenge| challenge.solution.clone());
        self.replay_attempt(&solution.unwrap_or_default(), stage, learning);
        stage.toggle_play(next_milestone);
        if let Some(mut open) = self.take_challenge(stage) {
            self.advance_challenge(&mut open, stage, learning);
            self.open = Some(open);
        }
    }

    fn give_up_challenge(&mut self, open: &OpenChallenge, stage: &mut Stage<'_>, learning: &mut Learning) {
        let is_impossible = self.list()[open.index].impossible.is_some();
        if is_impossible && !open.attempt.is_rule_off {
            if let Some(mut open) = self.take_challenge(stage) {
                reveal_impossible(stage, learning, &mut open);
                self.open = Some(open);
            }
        } else {
            self.solve_challenge(open.index, stage, learning);
        }
    }

    /// Begins the next unsolved challenge, or shows the list if there is none.
    fn begin_next_challenge(&mut self, stage: &mut Stage<'_>, learning: &mut Learning) {
        let (count, first_index) = (self.list().len(), self.open.as_ref().map_or(0, |open| open.index + 1));
        let next = (first_index..count)
            .chain(0..first_index.saturating_sub(1))
            .find(|index| !self.has_solved(*index, learning));
        match next {
            Some(index) => self.begin_challenge(index, false, stage, learning),
            None => self.update(ChallengeMessage::ShowList(true), stage, learning),
        }
    }

    /// Whether the person has solved the challenge with this index, or has learnt that it is impossible.
    pub(in crate::session) fn has_solved(&self, index: usize, learning: &Learning) -> bool {
        let challenge = self.list().get(index);
        challenge.is_some_and(|challenge| learning.progress.done(&challenge.id) > 0)
    }

    /// URL fragment of the challenge that is shown, or that opens once the file of challenges is loaded.
    pub(crate) fn challenge_link<'a>(&'a self, shown: &'a Shown) -> Option<&'a str> {
        let is_shown = shown.is_in_challenge() && shown.is_watched();
        let open_link = self.open.as_ref().filter(|_| is_shown).map(|open| open.link.as_str());
        shown.waiting.pending_link.as_deref().or(open_link).filter(|link| !link.is_empty())
    }

    /// Takes out the open challenge if its run is shown, so that it can change while it is judged. The caller puts
    /// it back.
    pub(super) fn take_challenge(&mut self, shown: &Shown) -> Option<OpenChallenge> {
        self.open.take_if(|_| shown.is_in_challenge())
    }
}
