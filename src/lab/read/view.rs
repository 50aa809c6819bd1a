//! Screen of “What may a read return?”.

use super::judge::{exists_for, guarantees, read_from_future};
use super::puzzles::{self, PUZZLES};
use super::{Bar, END, Editor, MAX_CLIENTS, MAX_VALUE, Model};
use crate::history::{ClientView, SessionGuarantees};
use crate::lab::{Button, Group, LabKind, LabState, Move, Press, Screen, Verb, Words};

/// How far a key or a button moves a bar.
const NUDGE: usize = 4;

impl Bar {
    /// Place of its words: a read, a write, a write without an answer.
    pub(super) fn kind(&self) -> usize {
        usize::from(self.writes) + usize::from(self.answer.is_none())
    }

    pub(super) fn name(&self, words: &Words) -> String {
        format!("{} {}", words.nth("client", self.client), words.fill("does", self.kind(), &[&self.value]))
    }
}

fn names(words: &Words, bars: &[Bar]) -> Vec<String> {
    bars.iter().map(|bar| bar.name(words)).collect()
}

fn either(words: &Words, values: &[usize]) -> String {
    let all: Vec<String> = values.iter().map(usize::to_string).collect();
    words.fill("values", all.len().min(2), &[&all.join(" or ")])
}

impl Editor {
    /// The first question: nothing is judged yet.
    pub(super) fn ask(&self, words: &Words, screen: &mut Screen) {
        (screen.line, screen.sentence, screen.task) =
            (words.get("one-copy"), words.get("may-get"), words.get("several"));
        screen.heard = words.get("first-bars");
        let answer = |value: usize| {
            Button::new(&value.to_string(), Verb::Answer.with(value))
                .named(words.fill("name-answer", 0, &[&value]))
                .pressed(self.guessed >> value & 1 == 1)
        };
        // Here a key is the value itself: “1” for the answer 0 would mislead.
        let mut answers: Vec<Button> =
            ["0", "1", "2"].into_iter().enumerate().map(|(value, key)| answer(value).key(key)).collect();
        answers.push(words.button("check", self.possible(Verb::Next.with(0))).leading());
        screen.side.push(Group::new("values", String::new(), answers));
        screen.foot.push(words.button("puzzles", Verb::Puzzle.with(1)));
        self.draw(words, &mut screen.figure, &[], &[]);
    }

    /// The history with its verdicts.
    pub(super) fn show_result(&self, words: &Words, screen: &mut Screen) {
        let views = self.model.explain(&self.bars);
        let reason = if views.is_none() { self.model.reason(&self.bars) } else { Vec::new() };
        self.edits(words, screen);
        let order = self.order(words, screen, &views.unwrap_or_default());
        self.draw(words, &mut screen.figure, &order, &reason);
        screen.order = names(words, &order);
        screen.sentence = self.sentence(words, &reason);
        self.models(words, screen, &reason);
        if self.puzzle == 0 { self.free_play(words, screen) } else { self.puzzle_list(words, screen) }
    }

    fn possible(&self, made: Move) -> Option<Move> {
        self.after(made).map(|_| made)
    }

    /// A write that the selected read overlaps.
    pub(super) fn overlapped(&self) -> Option<&Bar> {
        self.bars.iter().find(|bar| !self.bar().writes && bar.writes && bar.overlaps(&self.bar()))
    }

    /// Values that the selected read can be given.
    fn offered(&self) -> Vec<usize> {
        let bar = self.bar();
        (0..=MAX_VALUE)
            .filter(|value| !bar.writes && (*value == bar.value || exists_for(&self.bars, &bar, *value)))
            .collect()
    }

    /// Those of them that a model allows.
    fn allowed(&self, model: Model) -> Vec<usize> {
        let is_allowed =
            |value: &usize| self.after(Verb::Value.with(*value)).is_some_and(|next| model.allows(&next.bars));
        self.offered().into_iter().filter(is_allowed).collect()
    }

    /// The order to draw. Where each client has its own, the learner chooses whose.
    fn order(&self, words: &Words, screen: &mut Screen, views: &[ClientView]) -> Vec<Bar> {
        let Some(shown) = views.iter().find(|view| view.client == Some(self.viewer as u32)).or(views.last()) else {
            return Vec::new();
        };
        if shown.client.is_some() {
            let whose = views.iter().filter_map(|view| {
                let client = view.client? as usize;
                Some(
                    Button::new(words.nth("client", client), Verb::View.with(client))
                        .named(words.fill("name-order", 0, &[&words.nth("client", client)]))
                        .pressed(view == shown),
                )
            });
            screen.under.push(Group::new("switch", words.get("whose"), whose.collect()));
        }
        shown.order.iter().filter_map(|place| self.bars.get(*place as usize).copied()).collect()
    }

    fn sentence(&self, words: &Words, reason: &[Bar]) -> String {
        if let Some(read) = read_from_future(&self.bars) {
            return words.fill("premature", 0, &[&read.name(words)]);
        }
        if self.puzzle > 0 {
            return words.fill(if self.earned() == 0 { "goal" } else { "solved" }, self.puzzle - 1, &[]);
        }
        if !reason.is_empty() {
            return words.fill("forbids", self.model as usize, &[&reason.len()]);
        }
        if self.model != Model::Linearizable || self.bar().writes {
            return words.fill("allows", self.model as usize, &[]);
        }
        let (who, values) = (words.nth("client", self.bar().client), either(words, &self.allowed(self.model)));
        let write = self.overlapped().map(|write| write.value);
        words.fill("overlap", usize::from(write.is_some()), &[&who, &values, &write.unwrap_or(0)])
    }

    /// A row for each model, and the line between those that forbid the history and those that allow it.
    fn models(&self, words: &Words, screen: &mut Screen, reason: &[Bar]) {
        let (bar, mut is_below, mut about) = (self.bar(), false, Vec::new());
        let tone = |is_allowed| if is_allowed { "l-yes" } else { "l-no" };
        let verdict = |is_allowed| words.fill("verdict", usize::from(is_allowed), &[]);
        let title = words.fill("models", usize::from(bar.writes), &[&words.nth("client", bar.client)]);
        screen.side.push(Group::new("title", title, Vec::new()));
        for (place, model) in Model::ALL.into_iter().enumerate() {
            let (allows, values, is_chosen) = (model.allows(&self.bars), self.allowed(model), model == self.model);
            let mut name =
                Button::new(words.nth("model", place), Verb::Model.with(place)).pressed(is_chosen).class(tone(allows));
            if is_chosen {
                screen.heard = words.fill(
                    "judged",
                    usize::from(bar.writes),
                    &[&bar.name(words), &name.text, &verdict(allows), &either(words, &values)],
                );
                if !allows {
                    name.notes = vec![("", words.fill("because", 0, &[&names(words, reason).join(", ")]))];
                }
                about.extend(name.notes.iter().map(|(_, note)| note.clone()));
                if model == Model::Session {
                    for ((one, _, guarantee), is_kept) in
                        SessionGuarantees::EACH.into_iter().zip(guarantees(&self.bars))
                    {
                        about.extend((!is_kept).then(|| words.fill("because", 1, &[&guarantee])));
                        name = name
                            .note(
                                tone(is_kept),
                                words.fill("guarantee", SessionGuarantees::PRAM.has(one).into(), &[&guarantee]),
                            )
                            .note("unseen", verdict(is_kept));
                    }
                }
            }
            let searched = words.fill("name-model", 0, &[&name.text]);
            let mut row = vec![name.named(searched).note("unseen", verdict(allows))];
            for value in self.offered() {
                let button = Button::new(&value.to_string(), Verb::Value.with(value))
                    .named(words.fill("name-value", 0, &[&value]))
                    .pressed(value == bar.value);
                let is_allowed = values.contains(&value);
                row.push(button.class(if is_allowed { "" } else { "l-out" }).note("unseen", verdict(is_allowed)));
            }
            let edge = if allows && !is_below { words.get("edge") } else { String::new() };
            is_below |= allows;
            screen.side.push(Group::new("model", edge, row));
        }
        // On a phone the rows have no room for their notes.
        screen.side.push(Group::new("about", about.join("; "), Vec::new()));
        screen.keys.push(("m", Verb::Model.with((self.model as usize + 1) % Model::ALL.len())));
    }

    /// A step of the selected bar or of its answer, over whatever is in the way.
    fn nudge(&self, verb: Verb, is_later: bool) -> Option<Move> {
        let bar = self.bar();
        let now = if verb == Verb::End { bar.answer? } else { bar.call };
        let free = (0..=END)
            .filter(|time| *time != now && (*time > now) == is_later && self.moved(bar, verb, *time).is_some());
        free.min_by_key(|time| time.abs_diff(now).abs_diff(NUDGE)).map(|time| verb.with(time))
    }

    /// Everything that can be done to the selected bar, without dragging.
    fn edits(&self, words: &Words, screen: &mut Screen) {
        let (bar, offered) = (self.bar(), self.offered());
        let edits = [
            ("ArrowLeft", self.nudge(Verb::Place, false)),
            ("ArrowRight", self.nudge(Verb::Place, true)),
            ("Shift+ArrowLeft", self.nudge(Verb::End, false)),
            ("Shift+ArrowRight", self.nudge(Verb::End, true)),
            (
                "c",
                (1..MAX_CLIENTS).find_map(|next| self.possible(Verb::Client.with((bar.client + next) % MAX_CLIENTS))),
            ),
            ("u", self.possible(Verb::Unanswered.with(0))),
            ("Delete", self.possible(Verb::Remove.with(0))),
            ("r", self.possible(Verb::Add.with(0))),
            ("w", self.possible(Verb::Add.with(1))),
        ];
        let buttons = edits.into_iter().enumerate().map(|(place, (key, made))| {
            let button = Button::new(words.nth("edit", place), made).key(key);
            if key == "u" { button.pressed(bar.answer.is_none()) } else { button }
        });
        screen.under.push(Group::new("edits", String::new(), buttons.collect()));
        let (up, down) =
            (offered.iter().find(|value| **value > bar.value), offered.iter().rfind(|value| **value < bar.value));
        for (key, value) in [("ArrowUp", up), ("ArrowDown", down)] {
            screen.keys.extend(value.map(|value| (key, Verb::Value.with(*value))));
        }
    }

    fn free_play(&self, words: &Words, screen: &mut Screen) {
        let guessed: Vec<usize> = (0..3).filter(|value| self.guessed >> value & 1 == 1).collect();
        screen.line = if !guessed.is_empty() && self.bars == puzzles::start(0) {
            let is_right = guessed == Editor::at(0).allowed(Model::Linearizable);
            words.fill("said", usize::from(is_right), &[&either(words, &guessed)])
        } else {
            words.get("register")
        };
        let task = if guessed.is_empty() { 0 } else { 1 + usize::from(self.allowed(Model::Linearizable) == [2]) };
        screen.task = words.fill("turn", task, &[]);
        screen.foot.push(words.button("open", Press::Histories));
        screen.foot.push(words.button("puzzles", Verb::Puzzle.with(1)).leading());
    }

    fn puzzle_list(&self, words: &Words, screen: &mut Screen) {
        let is_solved = self.earned() != 0;
        screen.line =
            words.fill("puzzle", usize::from(is_solved), &[&self.puzzle, &words.nth("goal", self.puzzle - 1)]);
        let all = (1..=PUZZLES).map(|puzzle| {
            let button = Button::new(&puzzle.to_string(), Verb::Puzzle.with(puzzle))
                .named(words.fill("name-puzzle", 0, &[&puzzle]))
                .pressed(puzzle == self.puzzle);
            if screen.marks >> (puzzle - 1) & 1 == 1 {
                button.class("l-yes").note("unseen", words.get("done"))
            } else {
                button
            }
        });
        screen.under.push(Group::new("switch", words.get("puzzles"), all.collect()));
        if !is_solved {
            screen.task = words.fill("turn", 0, &[]);
            return;
        }
        if LabKind::Read.is_understood(screen.marks)
            || self.puzzle > LabKind::Read.required_marks().count_ones() as usize
        {
            screen.foot.extend([words.way_on("read-on", 0), words.button("open", Press::Histories)]);
        }
        let next = if self.puzzle < PUZZLES {
            words.button("next", Verb::Puzzle.with(self.puzzle + 1))
        } else {
            words.way_on("read-on", 1)
        };
        screen.foot.push(next.leading());
    }
}
