//! Screen of “What a partition costs”.

use super::store::{ClientResult, Outcome, Policy, StoreSettings};
use super::{MAX_LATENCY_MS, POLICY_COUNT, PartitionLab, Stage, picture};
use crate::lab::{Button, ButtonGroup, LabTexts, MoveKind, Screen, Slider};

fn results_text(texts: &LabTexts, outcome: &Outcome) -> String {
    outcome
        .operations
        .iter()
        .map(|operation| outcome.result_label(texts, "result-in-table", operation).1)
        .collect::<Vec<_>>()
        .join(". ")
}

impl PartitionLab {
    pub(super) fn show_first_question(&self, texts: &LabTexts, screen: &mut Screen) {
        (screen.context_line, screen.sentence) = (texts.get("copies"), texts.get("told"));
        screen.add_choices(texts.answer_buttons("guess"));
        picture::draw_run(texts, &mut screen.figure, self.store, &self.store.run(), true);
    }

    pub(super) fn show_result(&self, texts: &LabTexts, screen: &mut Screen) {
        let (store, outcome) = (self.store, self.store.run());
        let Some(bens_read) = outcome.operations.last() else { return };
        picture::draw_run(texts, &mut screen.figure, store, &outcome, false);
        let ann_waits = outcome.operations.iter().any(|operation| operation.writes && operation.answered_at.is_none());
        let ben_waits = bens_read.answered_at.is_none();
        screen.sentence = match self.stage {
            Stage::ClaimedTooEarly => texts.fill_nth("untried", self.tried_policies.count_ones() as usize - 1, &[]),
            Stage::Claimed => texts.fill_nth("claimed", usize::from(store.ann_writes), &[]),
            _ if outcome.result(bens_read) == ClientResult::Stale => texts.fill("old", &[&bens_read.value]),
            _ if ann_waits && ben_waits => texts.get("both-wait"),
            _ if ann_waits => texts.fill("ann-waits", &[&bens_read.value]),
            _ if ben_waits => texts.get("ben-waits"),
            _ => texts.fill_nth("healed", (0..2).filter(|server| store.policy.asks(*server)).count(), &[]),
        };
        screen.context_line = match self.stage {
            Stage::Answered(guess) => {
                let right = bens_read.answered_at.map_or(2, |_| bens_read.value);
                texts.fill_nth("said", usize::from(guess == right), &[&texts.nth("guess", guess).to_lowercase()])
            }
            _ => texts.fill_nth("network", usize::from(store.is_cut), &[]),
        };
        screen.announcement = texts.fill(
            "tried",
            &[
                &texts.nth("way", store.policy.index()),
                &results_text(texts, &outcome),
                &self.tried_policies.count_ones(),
            ],
        );
        screen.task =
            texts.fill_nth("find", usize::from(store.is_cut) + usize::from(self.stage == Stage::Claimed), &[]);
        self.show_policies(texts, screen);
        if self.stage == Stage::Claimed {
            let other = texts.button("unwritten", MoveKind::View.with(0)).pressed(!store.ann_writes);
            screen.add_choices(vec![other, texts.button("last", MoveKind::Next.with(0))]);
        } else if store.is_cut {
            screen.add_choices(vec![texts.button("claim", MoveKind::Next.with(0))]);
        } else {
            let label = texts.fill("distance", &[&store.latency_ms]);
            screen.slider =
                Some(Slider { label, current_move: MoveKind::SetLatency.with(store.latency_ms), max: MAX_LATENCY_MS });
            screen.add_choices(vec![texts.link_button("link-majority")]);
        }
        screen.footer_buttons.push(self.heal_button(texts));
    }

    fn heal_button(&self, texts: &LabTexts) -> Button {
        Button::new(texts.nth("heal", usize::from(self.store.is_cut)), MoveKind::ToggleCut.with(0)).key("h")
    }

    /// Adds the switch of each server, and the four policies with the results of those that were tried.
    fn show_policies(&self, texts: &LabTexts, screen: &mut Screen) {
        let current = self.store.policy;
        for server in 0..2 {
            let sides = [false, true].map(|asks| {
                let label = texts.nth("policy", asks.into());
                Button::new(label, MoveKind::SetPolicy.with(current.with(server, asks).index()))
                    .search_name(format!("{} {label}", texts.nth("server", server)))
                    .pressed(asks == current.asks(server))
            });
            screen.groups_below.push(ButtonGroup::new("switch", texts.fill_nth("server", server, &[]), sides.into()));
        }
        let cell = |policy: Policy| {
            let mut cell = Button::new(texts.nth("way", policy.index()), MoveKind::SetPolicy.with(policy.index()))
                .pressed(policy == current);
            if self.store.is_cut && self.tried_policies >> policy.index() & 1 == 0 {
                return cell.note("", texts.get("not-tried")).class(if self.stage == Stage::ClaimedTooEarly {
                    "l-lit"
                } else {
                    ""
                });
            }
            let outcome = StoreSettings { policy, ann_writes: true, ..self.store }.run();
            cell.notes = outcome
                .operations
                .iter()
                .map(|operation| outcome.result_label(texts, "result-in-table", operation))
                .collect();
            cell
        };
        screen.side_groups.push(ButtonGroup::new("ways", texts.get("ways"), Policy::ALL.map(cell).into()));
        screen.keys.extend([
            ("ArrowRight", MoveKind::SetPolicy.with((current.index() + 1) % POLICY_COUNT)),
            ("ArrowLeft", MoveKind::SetPolicy.with((current.index() + POLICY_COUNT - 1) % POLICY_COUNT)),
        ]);
    }

    pub(super) fn show_last_question(&self, texts: &LabTexts, screen: &mut Screen, given: Option<usize>) {
        let outcome = self.is_solved().then(|| PartitionLab::three_copies().run());
        picture::draw_three_copies(texts, &mut screen.figure, outcome.as_ref());
        (screen.context_line, screen.sentence) = match given {
            None => (texts.get("three-rule"), texts.get("three-question")),
            Some(answer) => (texts.get("three-question"), texts.fill_nth("three-reply", answer, &[])),
        };
        let Some(outcome) = outcome else { return screen.add_choices(texts.answer_buttons("served")) };
        screen.announcement = results_text(texts, &outcome);
        screen.task = texts.get("without");
        screen
            .add_choices(["link-majority", "link-dynamo", "link-sequential"].map(|key| texts.link_button(key)).into());
        screen.footer_buttons.push(self.heal_button(texts).primary());
    }
}
