//! “Impossible to be certain”: the learner is the network, and delays messages so that three servers never decide.

mod picture;
mod round;
mod view;

pub use round::{Round, Vote};

use super::{LabKind, LabState, Marks, Move, Screen, Verb, Words};
use crate::links::process_random_below;
use crate::model::ProcessId;

const SERVERS: usize = 3;
/// Values of the servers at first.
pub const START: [bool; SERVERS] = [true, true, false];
/// Steps of a round: each server hears a value, then each a proposal.
const STEPS_PER_ROUND: usize = 2 * SERVERS;
/// Steps after which the learner has won.
const STEPS_TO_WIN: usize = 3 * STEPS_PER_ROUND;
/// Place of “coins” among the answers to the closing question. The other two change no assumption of the theorem.
const COINS_ANSWER: usize = 2;

/// A server has heard another.
#[derive(Clone, Copy)]
struct Step {
    from: usize,
    /// What it tells the others then.
    vote: Vote,
    decides: bool,
    /// Whether it saw no proposal, and took 0 or tossed.
    falls_back: bool,
}

/// A game against the servers.
pub(super) struct Game {
    /// Seed of the coins, if the servers have any.
    coin_seed: Option<usize>,
    has_begun: bool,
    round: Round,
    steps: Vec<Step>,
    /// Step after which only one value could be decided, and that value.
    lost: Option<(usize, bool)>,
    /// Last answer to the closing question.
    answer: Option<usize>,
}

/// The two servers that one may hear: first the one whose message is due.
fn senders(to: usize) -> (usize, usize) {
    (usize::from(to == 0), if to == 2 { 1 } else { 2 })
}

impl Game {
    pub fn new(coin_seed: Option<usize>) -> Game {
        Game {
            coin_seed,
            has_begun: coin_seed.is_some(),
            round: Round::new(START),
            steps: Vec::new(),
            lost: None,
            answer: None,
        }
    }

    /// The server that hears next.
    fn next_receiver(&self) -> usize {
        self.steps.len() % SERVERS
    }

    /// The step in which a server made what it sends in this half of a round, counted over all rounds.
    fn step_before(&self, half: usize, server: usize) -> Option<&Step> {
        self.steps.get(half.checked_sub(1)? * SERVERS + server)
    }

    fn sent(&self, half: usize, server: usize) -> Vote {
        self.step_before(half, server).map_or(START.get(server).copied(), |step| step.vote)
    }

    fn is_won(&self) -> bool {
        self.coin_seed.is_none() && self.lost.is_none() && self.steps.len() == STEPS_TO_WIN
    }

    fn is_decided(&self) -> bool {
        self.steps.last_chunk::<SERVERS>().is_some_and(|last| last.iter().all(|step| step.decides))
    }

    fn is_playing(&self) -> bool {
        self.has_begun && !self.is_won() && !self.is_decided()
    }

    fn deliver(&mut self, is_delayed: bool) -> Option<()> {
        let (to, place) = (self.next_receiver(), self.steps.len());
        let from = if is_delayed { senders(to).1 } else { senders(to).0 };
        let coin = self
            .coin_seed
            .is_some_and(|seed| process_random_below(seed as u64, ProcessId(to as u16), place as u32, 2) == 1);
        let round = self.round.hear(to, from, coin)?;
        let (vote, decides) = round.vote(to);
        self.steps.push(Step { from, vote, decides, falls_back: self.round.hear(to, from, !coin) != Some(round) });
        if self.lost.is_none() {
            let [zero, one] = round.decidable(self.coin_seed.is_some());
            self.lost = (zero != one).then_some((place, one));
        }
        self.round = round.advanced();
        Some(())
    }

    /// Plays as well as possible to the end of the round; a game that is lost, to the decision.
    fn play_on(&mut self) -> Option<()> {
        let is_lost = self.lost.is_some();
        loop {
            let (due, other) = senders(self.next_receiver());
            self.deliver(
                !is_lost
                    && self.round.disagreement_chance_after(other, true)
                        >= self.round.disagreement_chance_after(due, true),
            )?;
            if self.is_decided() || !is_lost && self.steps.len().is_multiple_of(STEPS_PER_ROUND) {
                return Some(());
            }
        }
    }
}

impl LabState for Game {
    fn apply(&mut self, Move { verb, number }: Move) -> Option<()> {
        match verb {
            Verb::Next if !self.has_begun => self.has_begun = true,
            Verb::Next if self.is_playing() && (self.lost.is_some() || self.coin_seed.is_some()) => self.play_on()?,
            Verb::Delay if self.is_playing() && number < 2 => self.deliver(number == 1)?,
            Verb::Answer if self.is_won() && number < 3 => self.answer = Some(number),
            Verb::Coins => *self = Game::new(Some(number)),
            _ => return None,
        }
        Some(())
    }

    fn earned(&self) -> Marks {
        if self.answer == Some(COINS_ANSWER) { LabKind::Certain.required_marks() } else { 0 }
    }

    fn show(&self, words: &Words, screen: &mut Screen) {
        self.draw(words, &mut screen.figure);
        self.show_result(words, screen);
    }
}
