//! How long A waits for each of the other processes, against its timeout.

use super::Heartbeat;
use crate::sim::prelude::*;
use crate::sim::{PartStyle, PictureKind, StatePicture};

/// The most processes that get a row.
const MAX_PEERS: u16 = 5;

pub fn draw(view: &GlobalState<'_, Heartbeat>) -> StatePicture {
    let is_push = view.options().push;
    let mut caption = if is_push {
        format!("Each heartbeat restarts {A}’s timeout for its sender.")
    } else {
        format!("{A} suspects any process whose ACK misses the timeout.")
    };
    let shown_count = view.count().min(1 + MAX_PEERS);
    if shown_count < view.count() {
        caption += &format!(" Only {MAX_PEERS} of its peers are shown.");
    }
    let mut picture = StatePicture::new(PictureKind::Intervals, &caption);

    let monitor = view.process(A);
    let row = format!("{A}’s timeout");
    match monitor {
        None => picture.span(&row, "down").style(PartStyle::Faint, ""),
        Some(monitor) if !is_push => {
            // Bars with the same text would merge, so every other round ends in a blank.
            let blank = if monitor.seq % 2 == 0 { " " } else { "" };
            picture.span(&row, &format!("{}{blank}", Time(monitor.period)));
        }
        Some(_) => {}
    }
    for peer in ProcessId::all(shown_count).skip(1) {
        let row = format!("waits for {peer}");
        match monitor {
            Some(monitor) => draw_wait(&mut picture, &row, monitor, peer, view),
            None => _ = picture.span(&row, ""),
        }
    }
    picture
}

fn draw_wait(
    picture: &mut StatePicture,
    row: &str,
    monitor: &Heartbeat,
    peer: ProcessId,
    view: &GlobalState<'_, Heartbeat>,
) {
    let is_push = view.options().push;
    let has_replied = !is_push && monitor.alive.contains(&peer);
    match (monitor.suspected.contains_key(&peer), has_replied) {
        (true, true) => picture.span(row, "replied").style(PartStyle::Waiting, "still suspected"),
        (true, false) if view.is_up(peer) => picture.span(row, " ").style(PartStyle::Bad, "suspected, but up"),
        (true, false) => picture.span(row, " ").style(PartStyle::Good, "suspected and down"),
        (false, true) => _ = picture.span(row, ""),
        (false, false) if is_push => {
            let next = monitor.last.get(&peer).map_or(1, |last| last + 1);
            picture.span(row, &format!("#{next}")).style(PartStyle::Active, "waiting for a heartbeat");
        }
        (false, false) => {
            picture.span(row, &format!("#{}", monitor.seq)).style(PartStyle::Active, "waiting for an ACK")
        }
    }
}
