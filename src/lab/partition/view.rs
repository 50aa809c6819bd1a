//! Screen of “What a partition costs”.

use super::store::{ClientResult, Outcome, Store};
use super::{A_ASKS, B_ASKS, MAX_DISTANCE, PartitionLab, Stage, WAYS, picture};
use crate::lab::{Button, Group, Screen, Slider, Verb, Words};

fn heard(words: &Words, outcome: &Outcome) -> String {
    outcome.bars.iter().map(|bar| outcome.told(words, "cell", bar).1).collect::<Vec<_>>().join(". ")
}

impl PartitionLab {
    pub(super) fn ask(&self, words: &Words, screen: &mut Screen) {
        (screen.line, screen.sentence) = (words.get("copies"), words.get("told"));
        screen.offer(words.answers("guess"));
        picture::run(words, &mut screen.figure, self.store, &self.store.run(), true);
    }

    pub(super) fn show_result(&self, words: &Words, screen: &mut Screen) {
        let (store, outcome) = (self.store, self.store.run());
        let Some(ben) = outcome.bars.last() else { return };
        picture::run(words, &mut screen.figure, store, &outcome, false);
        let waiting: usize = outcome.bars.iter().filter(|bar| bar.answer.is_none()).map(|bar| 2 - bar.client).sum();
        screen.sentence = match self.stage {
            Stage::TooEarly => words.fill("untried", self.tried.count_ones() as usize - 1, &[]),
            Stage::Claimed => words.fill("claimed", usize::from(store.ann_writes), &[]),
            _ if outcome.result(ben) == ClientResult::Old => words.fill("old", 0, &[&ben.value]),
            _ if waiting > 0 => words.fill("waiting", waiting - 1, &[&ben.value]),
            _ => words.fill("healed", store.way.count_ones() as usize, &[]),
        };
        screen.line = match self.stage {
            Stage::Told(said) => {
                let right = ben.answer.map_or(2, |_| ben.value);
                words.fill("said", usize::from(said == right), &[&words.nth("guess", said).to_lowercase()])
            }
            _ => words.fill("network", usize::from(store.is_cut), &[]),
        };
        screen.heard =
            words.fill("tried", 0, &[&words.nth("way", store.way), &heard(words, &outcome), &self.tried.count_ones()]);
        screen.task = words.fill("find", usize::from(store.is_cut) + usize::from(self.stage == Stage::Claimed), &[]);
        self.ways(words, screen);
        if self.stage == Stage::Claimed {
            let other = words.button("unwritten", Verb::View.with(0)).pressed(!store.ann_writes);
            screen.offer(vec![other, words.button("last", Verb::Next.with(0))]);
        } else if store.is_cut {
            screen.offer(vec![words.button("claim", Verb::Next.with(0))]);
        } else {
            let label = words.fill("distance", 0, &[&store.distance]);
            screen.slider = Some(Slider { label, at: Verb::Distance.with(store.distance), max: MAX_DISTANCE });
            screen.offer(vec![words.way_on("cut-on", 0)]);
        }
        screen.foot.push(self.heal(words));
    }

    fn heal(&self, words: &Words) -> Button {
        Button::new(words.nth("heal", usize::from(self.store.is_cut)), Verb::Heal.with(0)).key("h")
    }

    /// The switch of each server, and the four ways with what came of those that were tried.
    fn ways(&self, words: &Words, screen: &mut Screen) {
        let now = self.store.way;
        for (server, bit) in [(0, A_ASKS), (1, B_ASKS)] {
            let side = |(place, way)| {
                let policy = words.nth("policy", place);
                let name = format!("{} {policy}", words.nth("server", server));
                Button::new(policy, Verb::Way.with(way)).named(name).pressed(way == now)
            };
            let sides = [(0, now & !bit), (1, now | bit)].map(side);
            screen.under.push(Group::new("switch", words.fill("server", server, &[]), sides.into()));
        }
        let cell = |way| {
            let mut cell = Button::new(words.nth("way", way), Verb::Way.with(way)).pressed(way == now);
            if self.store.is_cut && self.tried >> way & 1 == 0 {
                return cell.note("", words.get("not-tried")).class(if self.stage == Stage::TooEarly {
                    "l-lit"
                } else {
                    ""
                });
            }
            let outcome = Store { way, ann_writes: true, ..self.store }.run();
            cell.notes = outcome.bars.iter().map(|bar| outcome.told(words, "cell", bar)).collect();
            cell
        };
        screen.side.push(Group::new("ways", words.get("ways"), (0..WAYS).map(cell).collect()));
        screen.keys.extend([
            ("ArrowRight", Verb::Way.with((now + 1) % WAYS)),
            ("ArrowLeft", Verb::Way.with((now + WAYS - 1) % WAYS)),
        ]);
    }

    pub(super) fn show_last_question(&self, words: &Words, screen: &mut Screen, given: Option<usize>) {
        let outcome = self.is_understood().then(|| PartitionLab::three_copies().run());
        picture::three(words, &mut screen.figure, outcome.as_ref());
        screen.line = words.fill("three", usize::from(given.is_some()), &[]);
        screen.sentence = words.fill("three", given.map_or(1, |given| given + 2), &[]);
        let Some(outcome) = outcome else { return screen.offer(words.answers("served")) };
        screen.heard = heard(words, &outcome);
        screen.task = words.get("without");
        screen.offer((0..3).map(|place| words.way_on("cut-on", place)).collect());
        screen.foot.push(self.heal(words).leading());
    }
}
