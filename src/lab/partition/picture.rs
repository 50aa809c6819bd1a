//! Figures of the store: a run of two copies to scale, and three copies at rest.

use super::store::{CLIENT_DELAY_MS, ClientResult, Outcome, READ_AT_MS, StoreSettings};
use crate::lab::figure::{TokenShape, lerp, rounded_rect};
use crate::lab::read::ClientOperation;
use crate::lab::{Figure, LabTexts};

/// Index of WRITE among the register's kinds of messages; those of a read come before it, its acknowledgement after it.
const WRITE_KIND: usize = 2;

impl Outcome {
    /// CSS class and text for the result of a client's operation.
    pub(super) fn result_label(
        &self,
        texts: &LabTexts,
        key: &str,
        operation: &ClientOperation,
    ) -> (&'static str, String) {
        let class = match self.result(operation) {
            ClientResult::Stored | ClientResult::Fresh => "l-yes",
            ClientResult::Stale => "l-no",
            ClientResult::Waits => "l-waits",
        };
        let took = operation.answered_at.map_or(0, |answered_at| answered_at - operation.called_at);
        (
            class,
            texts.fill_nth(
                key,
                self.result(operation) as usize,
                &[&texts.nth("client", operation.client), &operation.value, &took],
            ),
        )
    }
}

/// Draws the partition as two jagged lines.
fn draw_partition(texts: &LabTexts, figure: &mut Figure, y: f32, end: f32) {
    let left = figure.axis_start() - 8.0;
    for y in [y - 1.0, y + 5.0] {
        figure.draw_path("l-cut", format!("M{left} {y}{}", "l5 -4l5 4".repeat((end - left) as usize / 10)));
    }
    figure.draw_text("l-note", (left, y + 18.0), &texts.get("cut"));
}

/// Draws a run. `hides_answer`: only until Ben's request reaches B.
pub fn draw_run(texts: &LabTexts, figure: &mut Figure, store: StoreSettings, outcome: &Outcome, hides_answer: bool) {
    let (left, height, is_narrow) = (figure.axis_start(), figure.height, figure.is_narrow);
    let now_x = figure.width - if is_narrow { 28.0 } else { 190.0 };
    let span = if store.is_cut {
        READ_AT_MS + 3 * CLIENT_DELAY_MS
    } else {
        READ_AT_MS + 4 * CLIENT_DELAY_MS + 2 * store.latency_ms.max(40)
    };
    let x = |ms: usize| left + (now_x - left) * ms as f32 / span as f32;
    let now_x = if hides_answer { x(READ_AT_MS + CLIENT_DELAY_MS) + 16.0 } else { now_x };
    let y = |lane: usize| 54.0 + (height - 96.0) * lane as f32 / 3.0;
    for side in 0..2 {
        figure.draw_lane(texts.nth("client", side), y(3 * side), now_x);
        figure.draw_lane(texts.nth("server", side), y(1 + side), now_x);
        if !is_narrow {
            figure.draw_text(
                "l-note",
                (now_x + 22.0, y(1 + side)),
                texts.nth("policy", store.policy.asks(side).into()),
            );
        }
    }
    if store.is_cut {
        draw_partition(texts, figure, (y(1) + y(2)) / 2.0, now_x);
    }
    figure.draw_now_line(now_x, &texts.get("now"));
    for message in &outcome.messages {
        if hides_answer && message.sent_at_ms >= READ_AT_MS {
            continue;
        }
        let (from, goal) = ((x(message.sent_at_ms), y(1 + message.from)), y(2 - message.from));
        let name = texts.nth("message-kind", message.kind);
        // Nobody waits for the messages of a server that answers at once.
        let is_awaited = if message.kind >= WRITE_KIND { store.policy.writer_asks } else { store.policy.reader_asks };
        let (class, is_named) = (if is_awaited { "l-flow" } else { "l-due" }, is_awaited || message.kind == WRITE_KIND);
        if store.is_cut {
            let end = lerp(from, (from.0 + 50.0, goal), 0.4);
            figure.draw_line(class, from, end);
            figure.draw_line("l-flow", (end.0 - 7.0, end.1), (end.0 + 7.0, end.1));
            if is_named {
                figure.draw_text("l-note", (end.0 + 4.0, (from.1 + end.1) / 2.0), name);
            }
        } else {
            let to = (x(message.sent_at_ms + store.latency_ms), goal);
            figure.draw_arrow(class, from, to, 2.0);
            if is_named {
                figure.draw_text("l-note l-mid", lerp(from, to, 0.25), name);
            }
        }
    }
    for operation in &outcome.operations {
        let (client, server, is_hidden) =
            (y(3 * operation.client), y(1 + operation.client), hides_answer && !operation.writes);
        let (answered_at, inward) =
            (operation.answered_at.filter(|_| !is_hidden), if operation.writes { 9.0 } else { -9.0 });
        let (from, to) = (x(operation.called_at), answered_at.map_or(now_x, x));
        figure.draw_path("l-bar l-lit", rounded_rect(((from + to) / 2.0, client), (to - from, 18.0), 3.0));
        let key = match (operation.writes, answered_at) {
            (true, _) => "writes",
            (false, Some(_)) => "reads",
            (false, None) => "reads-unknown",
        };
        figure.draw_text("l-mid", (from + 10.0, client - 2.4 * inward), &texts.fill(key, &[&operation.value]));
        figure.draw_arrow("l-ink", (from, client + inward), (x(operation.called_at + CLIENT_DELAY_MS), server), 2.0);
        if let Some(answered_at) = answered_at {
            figure.draw_arrow("l-ink", (x(answered_at - CLIENT_DELAY_MS), server), (to, client + inward), 2.0);
        }
        if !is_hidden && !is_narrow {
            let (class, label) = outcome.result_label(texts, "result-on-lane", operation);
            figure.draw_text(class, (now_x + 22.0, client), &label);
        }
    }
    for server in 0..2 {
        // A holds the 1 when it passes it on, and B when it acknowledges it.
        let holds = outcome.messages.iter().any(|message| message.from == server && message.kind >= WRITE_KIND);
        figure.draw_token(
            "l-token",
            (now_x, y(1 + server)),
            TokenShape::Square,
            texts.nth("value-symbol", holds.into()),
        );
    }
}

/// Draws three copies, and how their clients fare if that may be told.
pub fn draw_three_copies(texts: &LabTexts, figure: &mut Figure, outcome: Option<&Outcome>) {
    let (x, height) = (figure.width * 0.45, figure.height);
    let y = |index: usize| height * (0.18 + 0.32 * index as f32);
    figure.draw_line("l-flow", (x, y(0)), (x, y(1)));
    draw_partition(texts, figure, (y(1) + y(2)) / 2.0, figure.width - 24.0);
    for index in 0..3 {
        figure.draw_lane(texts.nth("client", index), y(index), x);
        figure.draw_token("l-token", (x, y(index)), TokenShape::Disc, texts.nth("server", index));
        if let Some((class, label)) = outcome
            .and_then(|outcome| Some(outcome.result_label(texts, "result-on-lane", outcome.operations.get(index)?)))
        {
            figure.draw_text(class, (x + 26.0, y(index)), &label);
        }
    }
}
