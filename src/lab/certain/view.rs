//! Screen of “Impossible to be certain”.

use super::{COINS_ANSWER, Game, Round, SERVERS, START, STEPS_PER_ROUND, Vote, senders};
use crate::lab::{Button, Group, Press, Screen, Verb, Words};

/// Place of the words for a vote: 0, 1, none.
pub fn vote_index(vote: Vote) -> usize {
    vote.map_or(2, usize::from)
}

impl Game {
    /// What a server does in the n-th step, or waits for until then.
    pub(super) fn action_words(&self, words: &Words, place: usize) -> String {
        let half = place / SERVERS % 2;
        let Some(step) = self.steps.get(place) else { return words.fill("waits", half, &[]) };
        let (key, variant) = match step {
            _ if half == 0 => ("proposes", step.vote.is_none()),
            _ if step.falls_back => ("falls", self.coin_seed.is_some()),
            _ => ("takes", step.decides),
        };
        words.fill(key, variant.into(), &[&vote_index(step.vote)])
    }

    /// The n-th step in words.
    fn step(&self, words: &Words, place: usize) -> String {
        let from = self.steps.get(place).map_or(0, |step| step.from);
        words.fill(
            "step",
            0,
            &[&words.nth("server", place % SERVERS), &words.nth("server", from), &self.action_words(words, place)],
        )
    }

    pub(super) fn show_result(&self, words: &Words, screen: &mut Screen) {
        screen.heard = words.fill("decidable", vote_index(self.lost.map(|(_, only)| only)), &[]);
        screen.task = words.fill("keep", self.coin_seed.is_some().into(), &[]);
        if !self.has_begun {
            (screen.line, screen.sentence) = (words.get("delays"), words.get("stop"));
            screen.offer(vec![words.button("play", Verb::Next.with(0))]);
            screen.keys.push(("Enter", Verb::Next.with(0)));
        } else if self.is_won() {
            return self.show_last_question(words, screen);
        } else if let Some((step, only)) = self.lost {
            self.tell_loss(words, screen, step, only.into());
        } else {
            self.ask(words, screen);
        }
        if !self.is_decided() {
            let fallback = words.nth("fallback", self.coin_seed.is_some().into());
            screen
                .side
                .extend((0..3).map(|rule| Group::new("rule", words.fill("rule", rule, &[&fallback]), Vec::new())));
        }
    }

    fn ask(&self, words: &Words, screen: &mut Screen) {
        let (place, (due, other)) = (self.steps.len(), senders(self.next_receiver()));
        let message = |from| {
            let vote = self.sent(place / SERVERS, from);
            words.fill(
                "message",
                place / SERVERS % 2 + usize::from(vote.is_none()),
                &[&words.nth("server", from), &vote_index(vote)],
            )
        };
        screen.line = match place {
            0 => words.fill("delays", self.coin_seed.is_some().into(), &[]),
            _ if place.is_multiple_of(STEPS_PER_ROUND) => words.fill("kept", 0, &[&(place / STEPS_PER_ROUND + 1)]),
            _ => self.step(words, place - 1),
        };
        screen.sentence = words.fill("due", 0, &[&message(due), &words.nth("server", self.next_receiver())]);
        let (arrive, delay) = (Verb::Delay.with(0), Verb::Delay.with(1));
        let mut offers =
            vec![words.button("arrive", arrive), Button::new(&words.fill("delay", 0, &[&message(other)]), delay)];
        offers.extend(self.coin_seed.map(|_| words.button("best", Verb::Next.with(0))));
        screen.offer(offers);
        screen.keys.extend([("Enter", arrive), ("l", delay)]);
    }

    fn tell_loss(&self, words: &Words, screen: &mut Screen, step: usize, only: usize) {
        let tossed =
            self.steps.iter().take(step + 1).skip(step / SERVERS * SERVERS).filter(|step| step.falls_back).count();
        screen.line = self.step(words, step);
        screen.sentence = match self.coin_seed {
            _ if self.is_decided() => words.fill("decided", 0, &[&only, &(self.steps.len() / STEPS_PER_ROUND)]),
            Some(_) if tossed == SERVERS => words.get("alike"),
            _ if step % STEPS_PER_ROUND >= SERVERS => words.fill("lost", 2, &[&only]),
            _ => words.fill("lost", self.steps.get(step).is_some_and(|step| step.vote.is_some()).into(), &[&only]),
        };
        if self.is_decided() {
            screen.line = words.fill("since", 0, &[&(step / STEPS_PER_ROUND + 1)]);
        }
        if let Some(seed) = self.coin_seed {
            let chance = Round::new(START).disagreement_chance(true);
            let percent = |rounds| (100.0 * chance.powi(rounds)).round();
            screen.task = words.fill("odds", 0, &[&percent(1), &percent(10)]);
            screen.foot.push(words.button("toss", Verb::Coins.with(seed + 1)).leading());
        }
        screen.offer(match (self.is_decided(), self.coin_seed) {
            (true, Some(_)) => (0..3).map(|place| words.way_on("certain-on", place)).collect(),
            (true, None) => vec![words.button("retry", Press::Undo)],
            (false, _) => vec![words.button("retry", Press::Undo), words.button("see", Verb::Next.with(0))],
        });
    }

    fn show_last_question(&self, words: &Words, screen: &mut Screen) {
        screen.line = words.fill("ever", self.answer.is_some().into(), &[]);
        screen.sentence = words.fill("ever", self.answer.map_or(1, |answer| answer + 2), &[]);
        screen.task = if self.answer == Some(COINS_ANSWER) { words.get("theorem") } else { String::new() };
        screen.offer(match self.answer {
            Some(COINS_ANSWER) => vec![
                words.button("coins", Verb::Coins.with(1)),
                words.way_on("certain-on", 0),
                words.way_on("certain-on", 1),
            ],
            _ => words.answers("ends"),
        });
    }
}
