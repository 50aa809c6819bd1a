//! Figures of the store: a run of two copies to scale, and three copies at rest.

use super::store::{CLIENT_DELAY, ClientResult, Outcome, READ_AT, Store};
use crate::lab::figure::{between, rounded};
use crate::lab::read::{Bar, OPEN_READ};
use crate::lab::{Figure, Words};

/// Place of WRITE among the register's messages; those of a read come before it, its acknowledgement after it.
const WRITE: usize = 2;

impl Outcome {
    /// How a client fared: a class, and words.
    pub(super) fn told(&self, words: &Words, key: &str, bar: &Bar) -> (&'static str, String) {
        let class = match self.result(bar) {
            ClientResult::Stored | ClientResult::Right => "l-yes",
            ClientResult::Old => "l-no",
            ClientResult::Waits => "l-waits",
        };
        let took = bar.answer.map_or(0, |answer| answer - bar.call);
        (class, words.fill(key, self.result(bar) as usize, &[&words.nth("client", bar.client), &bar.value, &took]))
    }
}

/// The cut, as two jagged lines.
fn cut(words: &Words, figure: &mut Figure, y: f32, end: f32) {
    let left = figure.left() - 8.0;
    for y in [y - 1.0, y + 5.0] {
        figure.path("l-cut", format!("M{left} {y}{}", "l5 -4l5 4".repeat((end - left) as usize / 10)));
    }
    figure.text("l-note", (left, y + 18.0), &words.get("cut"));
}

/// Draws a run. `is_asked`: only until Ben's question reaches B.
pub fn run(words: &Words, figure: &mut Figure, store: Store, outcome: &Outcome, is_asked: bool) {
    let (left, height, is_narrow) = (figure.left(), figure.height, figure.is_narrow);
    let now = figure.width - if is_narrow { 28.0 } else { 190.0 };
    let span =
        if store.is_cut { READ_AT + 3 * CLIENT_DELAY } else { READ_AT + 4 * CLIENT_DELAY + 2 * store.distance.max(40) };
    let x = |ms: usize| left + (now - left) * ms as f32 / span as f32;
    let now = if is_asked { x(READ_AT + CLIENT_DELAY) + 16.0 } else { now };
    let y = |lane: usize| 54.0 + (height - 96.0) * lane as f32 / 3.0;
    for side in 0..2 {
        figure.lane(words.nth("client", side), y(3 * side), now);
        figure.lane(words.nth("server", side), y(1 + side), now);
        if !is_narrow {
            figure.text("l-note", (now + 22.0, y(1 + side)), words.nth("policy", store.way >> (1 - side) & 1));
        }
    }
    if store.is_cut {
        cut(words, figure, (y(1) + y(2)) / 2.0, now);
    }
    figure.now(now, &words.get("now"));
    for message in &outcome.messages {
        if is_asked && message.sent >= READ_AT {
            continue;
        }
        let (from, goal) = ((x(message.sent), y(1 + message.from)), y(2 - message.from));
        let name = words.nth("flight", message.kind);
        // Nobody waits for the messages of a server that answers at once.
        let is_awaited = store.way >> usize::from(message.kind >= WRITE) & 1 == 1;
        let (class, is_named) = (if is_awaited { "l-flow" } else { "l-due" }, is_awaited || message.kind == WRITE);
        if store.is_cut {
            let end = between(from, (from.0 + 50.0, goal), 0.4);
            figure.line(class, from, end);
            figure.line("l-flow", (end.0 - 7.0, end.1), (end.0 + 7.0, end.1));
            if is_named {
                figure.text("l-note", (end.0 + 4.0, (from.1 + end.1) / 2.0), name);
            }
        } else {
            let to = (x(message.sent + store.distance), goal);
            figure.arrow(class, from, to, 2.0);
            if is_named {
                figure.text("l-note l-mid", between(from, to, 0.25), name);
            }
        }
    }
    for bar in &outcome.bars {
        let (client, server, is_hidden) = (y(3 * bar.client), y(1 + bar.client), is_asked && !bar.writes);
        let (answer, inward) = (bar.answer.filter(|_| !is_hidden), if bar.writes { 9.0 } else { -9.0 });
        let (from, to) = (x(bar.call), answer.map_or(now, x));
        figure.path("l-bar l-lit", rounded(((from + to) / 2.0, client), (to - from, 18.0), 3.0));
        let kind = if answer.is_some() || bar.writes { usize::from(bar.writes) } else { OPEN_READ };
        figure.text("l-mid", (from + 10.0, client - 2.4 * inward), &words.fill("does", kind, &[&bar.value]));
        figure.arrow("l-ink", (from, client + inward), (x(bar.call + CLIENT_DELAY), server), 2.0);
        if let Some(answer) = answer {
            figure.arrow("l-ink", (x(answer - CLIENT_DELAY), server), (to, client + inward), 2.0);
        }
        if !is_hidden && !is_narrow {
            let (class, told) = outcome.told(words, "fate", bar);
            figure.text(class, (now + 22.0, client), &told);
        }
    }
    for server in 0..2 {
        // A holds the 1 when it passes it on, and B when it acknowledges it.
        let holds = outcome.messages.iter().any(|message| message.from == server && message.kind >= WRITE);
        figure.token("l-token", (now, y(1 + server)), false, words.nth("sign", holds.into()));
    }
}

/// Draws three copies, and how their clients fare if that may be told.
pub fn three(words: &Words, figure: &mut Figure, outcome: Option<&Outcome>) {
    let (x, height) = (figure.width * 0.45, figure.height);
    let y = |place: usize| height * (0.18 + 0.32 * place as f32);
    figure.line("l-flow", (x, y(0)), (x, y(1)));
    cut(words, figure, (y(1) + y(2)) / 2.0, figure.width - 24.0);
    for place in 0..3 {
        figure.lane(words.nth("client", place), y(place), x);
        figure.token("l-token", (x, y(place)), true, words.nth("server", place));
        if let Some((class, told)) =
            outcome.and_then(|outcome| Some(outcome.told(words, "fate", outcome.bars.get(place)?)))
        {
            figure.text(class, (x + 26.0, y(place)), &told);
        }
    }
}
