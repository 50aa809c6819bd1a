//! The interval of offsets that each server vouches for, and the one that the client has chosen.

use super::appearance::overlap;
use super::{CLIENT, Interval, NtpOffset, lead_micros};
use crate::algorithms::time::words::signed_text;
use crate::sim::prelude::*;
use crate::sim::{PartStyle, PictureKind, StatePicture};

pub fn draw(view: &GlobalState<'_, NtpOffset>) -> StatePicture {
    let has_samples = view.live().any(|(_, it)| it.servers.values().any(|server| !server.samples.is_empty()));
    let caption = match view.options().average {
        _ if !has_samples => "The client has no samples yet. Each reply will give it a range of possible offsets.",
        true => "Each estimate is centered on an average, so it can miss the true time.",
        false => {
            "Each bar is a measured offset, give or take half the round trip. A correct server's bar contains the true time."
        }
    };
    let mut picture = StatePicture::new(PictureKind::Intervals, caption);
    picture.axes(&format!("offset from {CLIENT}'s clock"), "", 1);
    let Some(client) = view.process(CLIENT) else { return picture };
    let (clock, options) = (view.clock(CLIENT), view.options());
    if client.servers.len() > 1 {
        // Every server has its row from the start.
        client.servers.iter().for_each(|(id, _)| _ = picture.span(&format!("server {id}"), ""));
    }
    if !has_samples {
        picture.mark(0, &format!("{CLIENT}'s clock"));
    }
    let mut add = |row: &str, interval: Interval, style: PartStyle, meaning: &str| {
        picture.bar(row, interval.low, interval.high, &signed_text(interval.middle())).style(style, meaning);
    };
    for (id, server) in client.servers.iter() {
        // With only one server, the choice is between its samples.
        if client.servers.len() == 1 && server.samples.len() > 1 {
            for (sample, number) in server.samples.iter().zip(1..) {
                add(&format!("sample {number}"), sample.interval(sample.offset, clock, options), PartStyle::Plain, "");
            }
        } else if let Some(interval) = server.offset_interval(clock, options) {
            let is_outvoted = !options.no_selection && client.offset.is_some_and(|chosen| !overlap(chosen, interval));
            let (style, meaning) = if is_outvoted { (PartStyle::Bad, "outvoted") } else { (PartStyle::Plain, "") };
            add(&format!("server {id}"), interval, style, meaning);
        }
    }
    if let Some(chosen) = client.offset {
        add(&format!("{CLIENT}'s choice"), chosen, PartStyle::Active, "");
    }
    picture.mark(lead_micros(view.now(), clock), "true time").style(PartStyle::Waiting, "");
    picture
}
