//! Opening a challenge: from the list, from a link, again, without a rule, or with a solution in it.

use std::cell::OnceCell;
use std::rc::Rc;

use crate::document::Density;
use crate::lesson::{
    Attempt, CHALLENGES_FILE_ID, Challenge, LessonError, StartedRun, leak_goal_texts, read_challenges,
    shipped_challenges,
};
use crate::session::session::{RECORDED_AHEAD, Session};
use crate::session::shown::Shown;
use crate::session::{Panel, Phase};
use crate::sim::Plan;
use crate::trace::{BranchTree, Decision};

/// Messages to challenges.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChallengeMessage {
    /// Shows the list of challenges, or that of lessons.
    ShowList(bool),
    /// Begins the challenge with this index.
    Open(u16),
    /// Opens the challenge that a fragment names, with what was done in it.
    OpenLink(String),
    /// Begins the open challenge again.
    Restart,
    /// Begins the next unsolved challenge.
    Next,
    /// Shows the hint, or hides it.
    ToggleHint,
    /// Claims that the goal is impossible. If it is possible, a shortest solution is played.
    GiveUp,
    /// Begins again without the rule that makes the goal impossible.
    WithoutRule,
    /// Plays a shortest solution.
    Solve,
}

/// The loaded challenges, and the one that is open.
#[derive(Default)]
pub struct Challenges {
    list: OnceCell<Rc<Vec<Challenge>>>,
    /// Whether the page *Learn* lists the challenges instead of the lessons.
    pub is_list_shown: bool,
    pub(in crate::session) open: Option<OpenChallenge>,
    /// URL fragment to open once the file of challenges is loaded.
    pub(in crate::session) pending_link: Option<String>,
}

/// A challenge in its run.
#[derive(Clone)]
pub(in crate::session) struct OpenChallenge {
    /// Index in the list of challenges.
    pub index: usize,
    /// Serial number of the challenge's run. If the shown run has another, the person has left the challenge.
    pub run_serial: u32,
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
}

impl Session {
    pub(in crate::session) fn update_challenge(&mut self, message: ChallengeMessage) {
        match message {
            ChallengeMessage::ShowList(is_listed) => {
                self.workspace.challenges.is_list_shown = is_listed;
                // Allow another fetch: the network may be back.
                self.workspace.learning.failed_files.remove(CHALLENGES_FILE_ID);
                (self.view.panel, self.playback.playing) = (Panel::Learn, false);
            }
            ChallengeMessage::Open(index) => self.begin_challenge(usize::from(index), false),
            ChallengeMessage::OpenLink(link) => self.open_challenge_link(link),
            ChallengeMessage::Next => self.begin_next_challenge(),
            message => {
                let Some(open) = self.workspace.challenges.open.clone() else {
                    return self.refuse("No challenge is open.".to_owned());
                };
                match message {
                    ChallengeMessage::Restart => self.begin_challenge(open.index, open.attempt.is_rule_off),
                    ChallengeMessage::WithoutRule => self.begin_challenge(open.index, true),
                    ChallengeMessage::Solve => self.solve_challenge(open.index),
                    ChallengeMessage::GiveUp => self.give_up_challenge(&open),
                    _ => self.with_challenge(|_, open| open.shows_hint = !open.shows_hint),
                }
            }
        }
    }

    /// Reads the file of all challenges. Returns whether that worked.
    pub(in crate::session) fn load_challenges(&mut self, text: Option<&str>) -> bool {
        let is_loaded = text.is_some_and(|text| self.workspace.challenges.load(text).is_ok());
        if is_loaded {
            let goals = leak_goal_texts(self.workspace.challenges.list());
            self.workspace.explore.set_challenge_goals(goals);
        }
        is_loaded
    }

    /// Opens the link that arrived before the file of challenges was loaded.
    pub(in crate::session) fn open_pending_challenge(&mut self) {
        if let Some(link) = self.workspace.challenges.pending_link.take() {
            self.open_challenge_link(link);
        }
    }

    fn open_challenge_link(&mut self, link: String) {
        if self.workspace.challenges.list().is_empty() {
            // The file of challenges is fetched and awaited like that of a lesson.
            let learning = &mut self.workspace.learning;
            learning.failed_files.remove(CHALLENGES_FILE_ID);
            learning.pending_beat = Some((CHALLENGES_FILE_ID.to_owned(), None));
            self.workspace.challenges.pending_link = Some(link);
            return;
        }
        let attempt = match Attempt::from_link(&link) {
            Ok(attempt) => attempt,
            Err(error) => return self.refuse(format!("Not opened: {error}.")),
        };
        let challenges = self.workspace.challenges.list().clone();
        match challenges.iter().position(|challenge| challenge.id == attempt.challenge) {
            Some(index) => {
                self.begin_challenge(index, attempt.is_rule_off);
                self.replay_attempt(&attempt.decisions);
            }
            None => self.refuse("Not opened: there is no such challenge.".to_owned()),
        }
    }

    fn begin_challenge(&mut self, index: usize, without_rule: bool) {
        if let Err(error) = self.try_begin_challenge(index, without_rule) {
            self.refuse(format!("This challenge cannot begin: {error}."));
        }
    }

    fn try_begin_challenge(&mut self, index: usize, without_rule: bool) -> Result<(), String> {
        let challenges = self.workspace.challenges.list().clone();
        let challenge = challenges.get(index).ok_or("there is no such challenge")?;
        let without_rule = without_rule && challenge.impossible.is_some();
        let StartedRun { entry, plan, mut run } = challenge.setup(without_rule).begin()?;
        let start = challenge.task.start.reach(&mut run).ok_or("the run does not get there")?;
        run.record_to(start + RECORDED_AHEAD);
        let mut shown = Shown::from_branches(entry, BranchTree::new(run), 0, start);
        shown.run.title.clone_from(&challenge.task.ask);
        // What was tried before the rule was left out says nothing of what can be done now.
        let previous = self.workspace.challenges.open.take();
        let previous = previous.filter(|open| open.index == index && open.attempt.is_rule_off == without_rule);
        self.open_run(shown);
        self.workspace.learning.open = None;
        (self.view.density, self.view.panel) = (Density::Simple, Panel::None);
        let attempt = Attempt { challenge: challenge.id.clone(), is_rule_off: without_rule, decisions: Vec::new() };
        self.workspace.challenges.open = Some(OpenChallenge {
            index,
            run_serial: self.run.opened,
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
    fn solve_challenge(&mut self, index: usize) {
        self.begin_challenge(index, true);
        let solution = self.workspace.challenges.list().get(index).map(|challenge| challenge.solution.clone());
        self.replay_attempt(&solution.unwrap_or_default());
        self.toggle_play();
        self.with_challenge(Session::advance_challenge);
    }

    fn give_up_challenge(&mut self, open: &OpenChallenge) {
        let is_impossible = self.workspace.challenges.list()[open.index].impossible.is_some();
        if is_impossible && !open.attempt.is_rule_off {
            self.with_challenge(Session::reveal_impossible);
        } else {
            self.solve_challenge(open.index);
        }
    }

    /// Begins the next unsolved challenge, or shows the list if there is none.
    fn begin_next_challenge(&mut self) {
        let challenges = &self.workspace.challenges;
        let (count, first_index) = (challenges.list().len(), challenges.open.as_ref().map_or(0, |open| open.index + 1));
        let next = (first_index..count).chain(0..first_index.saturating_sub(1)).find(|index| !self.has_solved(*index));
        match next {
            Some(index) => self.begin_challenge(index, false),
            None => self.update_challenge(ChallengeMessage::ShowList(true)),
        }
    }

    /// Whether the person has solved the challenge with this index, or has learnt that it is impossible.
    pub(in crate::session) fn has_solved(&self, index: usize) -> bool {
        let challenge = self.workspace.challenges.list().get(index);
        challenge.is_some_and(|challenge| self.workspace.learning.progress.done(&challenge.id) > 0)
    }

    /// Is the run that is shown that of a challenge?
    pub(in crate::session) fn is_in_challenge(&self) -> bool {
        self.workspace.challenges.open.as_ref().is_some_and(|open| open.run_serial == self.run.opened)
    }

    /// URL fragment of the challenge that is shown, or that opens once the file of challenges is loaded.
    pub fn challenge_link(&self) -> Option<&str> {
        let Challenges { pending_link: awaited, open, .. } = &self.workspace.challenges;
        let is_shown = self.is_in_challenge() && self.is_watched();
        let shown = open.as_ref().filter(|_| is_shown).map(|open| open.link.as_str());
        awaited.as_deref().or(shown).filter(|link| !link.is_empty())
    }

    /// Calls `change` on the open challenge, if its run is shown.
    pub(in crate::session) fn with_challenge(&mut self, change: impl FnOnce(&mut Session, &mut OpenChallenge)) {
        if !self.is_in_challenge() {
            return;
        }
        let Some(mut open) = self.workspace.challenges.open.take() else { return };
        change(self, &mut open);
        // `change` may have opened another challenge.
        self.workspace.challenges.open.get_or_insert(open);
    }
}
