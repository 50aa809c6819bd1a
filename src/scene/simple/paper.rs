//! Paper of a run: an event keeps its place on it, and it moves on under the processes.
//!
//! An event is written close beside its process. Then the paper carries it away, as far as the lines need that come next.
//! Places depend on what has happened alone, so that nothing moves when the future is hidden.

use super::columns::{Column, STEPS, Scale, drawn, place};
use super::fit::fitted;
use super::layout::Sizes;
use super::options::{Options, Screen};
use crate::model::{ProcessId, Set};
use crate::scene::draw::display_list::HitTarget;
use crate::scene::input::scene_input::SceneInput;

/// Distance from now at which an event is written, px.
const WRITTEN: f32 = 34.0;
/// Distance from now at which the newest event rests, px: farther if its messages must be seen leaving.
const REST: f32 = 84.0;
const REST_OF_SENDER: f32 = 150.0;
/// The same distances while named events must stay in view, px.
const CLOSE_REST: f32 = 52.0;
const CLOSE_REST_OF_SENDER: f32 = 90.0;
/// Position of now for which the steps are made, px.
const USUAL_NOW: f32 = 760.0;
/// Greatest age of an event that is kept in view, in events.
const FARTHEST: u32 = 2_000;
/// Places are worked out from an event on that is this many events back at least, and a multiple of `BLOCK`.
const BACK: u32 = 96;
const BLOCK: u32 = 128;
/// Greatest number of processes that all have lanes. More stand in a field beyond now.
pub const MOST_LANES: usize = 12;
/// Lanes that remain if there are more, or where all processes stand beyond now: those of the processes that acted last.
const ACTIVE_LANES: usize = 5;
/// Least number of lanes, so that a run does not begin with a single one.
const FEWEST_LANES: usize = 3;

/// The processes that have a lane, from the first on: all, or those that acted last. `apart`: all of them stand beyond now.
/// `room`: length of the paper, px on a laptop.
pub fn lanes(input: &SceneInput<'_>, apart: bool, room: f32) -> Vec<ProcessId> {
    let mut shown = input.lanes();
    if shown.len() <= if apart { ACTIVE_LANES } else { MOST_LANES } {
        return shown;
    }
    let mut active: Vec<ProcessId> = Vec::new();
    let mut add = |process: ProcessId, most: usize| {
        if active.len() < most && !active.contains(&process) && !input.is_hidden(process) {
            active.push(process);
        }
    };
    let earliest = input.event.saturating_sub(BACK);
    // No lane is for an event that has left the paper.
    let mut left = ((room - REST) / STEPS[0]).ceil().max(1.0) as usize;
    for event in (earliest..=input.event).rev() {
        let Some(row) = input.recording.row(event).filter(|_| left > 0) else { continue };
        let Some(process) = row.at_process() else { continue };
        let peer = input.recording.message(row.message).map(|message| message.id.from);
        [process].into_iter().chain(peer).for_each(|process| add(process, ACTIVE_LANES));
        left -= 1;
    }
    shown.iter().for_each(|process| add(*process, FEWEST_LANES));
    shown.retain(|process| active.contains(process));
    shown
}

/// The events up to now with their places along time, where the line of now is at `now`.
pub fn columns(
    input: &SceneInput<'_>,
    options: &Options,
    lanes: &[(ProcessId, f32)],
    now: f32,
    sizes: &Sizes,
) -> Vec<Column> {
    let large = sizes.marks / 1.6;
    // A room sees as many events as a laptop, although its marks are larger.
    let steps = if options.screen == Screen::Room { (now / USUAL_NOW).min(large) } else { large };
    let named = named(input, options);
    let usual = input.event.saturating_sub(BACK) / BLOCK * BLOCK;
    let events = drawn(input, lanes, named.iter().flatten().copied().fold(usual, u32::min));
    let resting = |events: &[Column]| {
        let sends = events.last().and_then(|newest| input.recording.row(newest.last)).is_some_and(|row| row.sent > 0);
        let (mut columns, rest) = match &named {
            Some(named) => {
                let rest = large * if sends { CLOSE_REST_OF_SENDER } else { CLOSE_REST };
                (fitted(input, events, named, now - rest - sizes.start - sizes.lead, large), rest)
            }
            None => {
                let mut columns = events.to_vec();
                place(&mut columns, Scale { steps, marks: large });
                (columns, steps.max(1.0) * if sends { REST_OF_SENDER } else { REST })
            }
        };
        let newest = columns.last().map_or(0.0, |newest| newest.at);
        columns.iter_mut().for_each(|column| column.at = now - (rest + newest - column.at) + options.shift);
        columns
    };
    let mut columns = resting(&events);
    if let [earlier @ .., newest] = events.as_slice()
        && newest.first == input.event
        && options.lag > 0.0
    {
        let before = resting(earlier);
        for column in &mut columns {
            let was = before.get(before.partition_point(|other| other.last < column.first));
            let was = was.map_or(now - WRITTEN * large, |was| was.at);
            column.at += (was - column.at) * options.lag.min(1.0);
        }
    }
    columns
}

/// Events that have to stay on the paper. None where it simply moves on, as it does while a run is watched.
fn named(input: &SceneInput<'_>, options: &Options) -> Option<Set<u32>> {
    let mut named = options.kept.clone();
    if options.now.is_none() {
        named.extend(options.notes.iter().filter(|(_, note)| !note.is_empty()).map(|(event, _)| *event));
        named.extend(options.lit.iter().copied().chain(options.question));
        named.extend(options.choices.iter().filter_map(|(choice, _)| match choice {
            HitTarget::Event(event) => Some(*event),
            HitTarget::Message(serial) => input.recording.message(*serial).map(|row| row.sent),
            _ => None,
        }));
        if options.whole || !options.cuts.is_empty() {
            // A cut may be moved to any event.
            named.extend(input.event.saturating_sub(BACK)..input.event);
        }
    } else if named.is_empty() {
        return None;
    }
    let reached = input.event.saturating_sub(FARTHEST).max(1)..=input.event;
    Some(named.iter().copied().filter(|event| reached.contains(event)).collect())
}
