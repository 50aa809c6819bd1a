//! Figure of a game: a column for each half of a round, and under the lanes what can still be decided.

use super::view::vote_index;
use super::{Game, SERVERS, senders};
use crate::lab::figure::{between, rounded};
use crate::lab::{Figure, Shape, Verb, Words};

impl Game {
    pub(super) fn draw(&self, words: &Words, figure: &mut Figure) {
        let (left, height, is_narrow) = (figure.left(), figure.height, figure.is_narrow);
        let now = figure.width - if is_narrow { 40.0 } else { 210.0 };
        let is_playing = self.is_playing() && self.lost.is_none();
        let last = (self.steps.len() + usize::from(is_playing)).div_ceil(SERVERS).max(1);
        let first = last.saturating_sub(if is_narrow { 2 } else { 3 } * if is_playing { 1 } else { 2 });
        let x = |half: usize| left + (now - left) * half.saturating_sub(first) as f32 / (last - first) as f32;
        let at = |half: usize, server: usize| (x(half), 52.0 + (height - 170.0) * server as f32 / 2.0);
        let sign = |half, server| words.nth("sign", vote_index(self.sent(half, server)));
        (0..SERVERS).for_each(|server| figure.lane(words.nth("server", server), at(0, server).1, now));
        figure.now(now, &words.get("now"));
        for half in first..last {
            figure.text("l-note l-mid", (x(half), 22.0), &words.fill("half", half % 2, &[&(half / 2 + 1)]));
            for (from, to) in
                (0..SERVERS * SERVERS).map(|pair| (pair / SERVERS, pair % SERVERS)).filter(|(from, to)| from != to)
            {
                let (start, end) = (at(half, from), at(half + 1, to));
                match self.step_before(half + 1, to) {
                    Some(step) if step.from == from => figure.arrow("l-flow", start, end, 17.0),
                    Some(_) if half + 1 < last || !is_playing => {}
                    Some(_) => figure.line("l-due l-faint", start, end),
                    None => figure.line("l-due", start, end),
                }
            }
        }
        if is_playing {
            let (half, to) = (last - 1, self.next_receiver());
            let (due, other) = senders(to);
            let place = |from, share| between(at(half, from), at(last, to), share);
            figure.line("l-glow", at(half, due), place(due, 0.8));
            for (delay, from, share, class) in [(1, other, 0.58, "l-token"), (0, due, 0.8, "l-token l-lit")] {
                figure.line("l-flow", at(half, from), place(from, share));
                figure.token(class, place(from, share), half % 2 == 1, sign(half, from));
                let outline = rounded(place(from, share), (44.0, 44.0), 22.0);
                figure.shapes.push(Shape::Path { class: "l-touch", outline, press: Some(Verb::Delay.with(delay)) });
            }
        }
        for server in 0..SERVERS {
            for half in first..=last {
                let (at, step) = (at(half, server), self.step_before(half, server));
                if step.is_some_and(|step| step.falls_back && self.coin_seed.is_some()) {
                    figure.path("l-token", rounded(at, (34.0, 34.0), 17.0));
                    figure.token("l-token", at, true, sign(half, server));
                } else if half == 0 || step.is_some() {
                    let class = if step.is_some_and(|step| step.decides) { "l-point" } else { "l-token" };
                    figure.token(class, at, half % 2 == 1, sign(half, server));
                } else {
                    figure.token("l-token l-empty", at, half % 2 == 1, "");
                }
            }
            if !is_narrow {
                figure.text(
                    "",
                    (now + 26.0, at(0, server).1),
                    &self.action_words(words, (last - 1) * SERVERS + server),
                );
            }
        }
        self.tracks(words, figure, now, self.lost.map_or(now, |(step, _)| x(step / SERVERS + 1)));
    }

    /// A track for each value; that of a value which can no longer be decided stops at `end`.
    fn tracks(&self, words: &Words, figure: &mut Figure, now: f32, end: f32) {
        let (left, height) = (figure.left() - 8.0, figure.height);
        figure.text("l-note", (16.0, height - 78.0), &words.get("tracks"));
        for (value, y) in [(true, height - 52.0), (false, height - 20.0)] {
            let has_ended = self.lost.is_some_and(|(_, only)| only != value);
            figure.text("l-name", (16.0, y), words.nth("sign", value.into()));
            figure.line(
                if has_ended { "l-track l-faint" } else { "l-track" },
                (left, y),
                (if has_ended { end } else { now }, y),
            );
            if has_ended {
                figure.line("l-stop", (end, y - 10.0), (end, y + 10.0));
            } else {
                figure.line("l-track l-empty", (now, y), (now + 36.0, y));
            }
            if !figure.is_narrow {
                let text =
                    words.fill("track", if has_ended { 2 } else { self.is_decided().into() }, &[&usize::from(value)]);
                figure.text("", (now + 46.0, y), &text);
            }
        }
    }
}
