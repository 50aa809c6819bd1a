//! The scrubber's line: the whole run at a glance, with its landmarks, and the tracks of the forks that leave it.

use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Stroke};
use crate::scene::draw::path::{Path, PathSegment, Point, pt};
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::SceneInput;
use crate::trace::Recording;

pub use crate::scene::overview::landmarks::landmarks_of;

/// Margin before the first event, px. The slider over the line has the same margin.
pub const MARGIN: f32 = 16.0;
/// Distance of the first branch's line from the upper edge, and from one track to the next, px.
pub const TOP: f32 = 16.0;
pub const PITCH: f32 = 24.0;

/// The track of one branch in the scrubber. Each has a row of its own, the first branch on top.
#[derive(Clone, Copy)]
pub struct BranchTrack<'a> {
    pub recording: &'a Recording,
    /// The row of the track from which it forks, and the last event that both share.
    pub leaves: Option<(usize, u32)>,
    /// Is this the branch that is shown?
    pub current: bool,
}

/// Pixels after the last event: with several tracks their names stand there.
pub fn margin_after(track_count: usize, width: f32) -> f32 {
    if track_count > 1 { (width * 0.3).min(190.0) } else { MARGIN }
}

/// The last event of the longest track; at least 1.
pub fn span<'a>(tracks: impl IntoIterator<Item = BranchTrack<'a>>) -> u32 {
    tracks.into_iter().map(|track| track.recording.last()).max().unwrap_or(0).max(1)
}

/// Maps events to x on the strip.
struct Scale {
    px_per_step: f32,
}

impl Scale {
    fn x(&self, event: f32) -> f32 {
        MARGIN + event * self.px_per_step
    }
}

fn row_y(row: usize) -> f32 {
    TOP + PITCH * row as f32
}

/// Draws the strip. `tracks` must include the branch that is shown.
pub fn strip(input: &SceneInput<'_>, tracks: &[BranchTrack<'_>], width: f32, height: f32) -> DisplayList {
    let mut list = DisplayList::new(width, height);
    let span = span(tracks.iter().copied()) as f32;
    let scale = Scale { px_per_step: ((width - MARGIN - margin_after(tracks.len(), width)) / span).max(0.0) };
    let segments = current_segments(tracks);
    for (row, track) in tracks.iter().enumerate() {
        let last = track.recording.last() as f32;
        let from = track.leaves.map_or(0.0, |(_, from)| from as f32);
        let fork = |stroke: Stroke| (fork_path(&scale, tracks, row), stroke);
        // The shown run follows an ancestor's track only up to its fork.
        let segment = segments.iter().find(|(other, ..)| *other == row);
        let (start, end) = segment.map_or((from, from), |(_, start, end)| (*start, *end));
        let (path, stroke) = fork(Stroke::new(if segment.is_some() { Tone::Ink0 } else { Tone::Ink2 }, 1.5));
        if let Some(path) = path {
            let passed = segment.is_some() && input.moment > start;
            list.stroke_path(path, if passed { Stroke { width: 3.0, ..stroke } } else { stroke });
        }
        let corner = if row > 0 { 6.0 } else { 0.0 };
        let at = |event: f32| pt(scale.x(event).max(scale.x(from) + corner), row_y(row));
        let playhead = input.moment.max(start).min(end);
        list.line(at(end), at(last), Stroke::new(Tone::Ink2, 1.5));
        if segment.is_some() {
            list.line(at(playhead), at(end), Stroke::new(Tone::Ink2, 2.0).dash(Dash::Dots));
            list.line(at(start), at(playhead), Stroke::new(Tone::Ink0, 3.0));
            draw_ticks(&mut list, &scale, input.moment, (start, end), row_y(row));
        }
        draw_landmarks(&mut list, &scale, input.moment, track, row);
        if tracks.len() > 1 {
            let tone = if track.current { Tone::Ink0 } else { Tone::Ink2 };
            let node = Stroke::new(tone, if track.current { 2.5 } else { 1.5 });
            list.circle(at(last), 3.5, Some(Fill::Solid(Tone::Panel)), Some(node));
        }
    }
    draw_playhead(&mut list, &scale, input.moment, &segments);
    list
}

/// Parts of the tracks that the shown run consists of: row, first and last event.
fn current_segments(tracks: &[BranchTrack<'_>]) -> Vec<(usize, f32, f32)> {
    let Some(mut row) = tracks.iter().position(|track| track.current) else { return Vec::new() };
    let mut end = tracks[row].recording.last() as f32;
    let mut parts = Vec::new();
    loop {
        let Some((parent, from)) = tracks[row].leaves else {
            parts.push((row, 0.0, end));
            return parts;
        };
        parts.push((row, (from as f32).min(end), end));
        (row, end) = (parent, end.min(from as f32));
    }
}

/// The line from a fork's parent track down to its own.
fn fork_path(scale: &Scale, tracks: &[BranchTrack<'_>], row: usize) -> Option<Path> {
    let (parent, from) = tracks[row].leaves?;
    let (x, above, below) = (scale.x(from as f32), row_y(parent), row_y(row));
    Some(Path(vec![
        PathSegment::Move(pt(x, above)),
        PathSegment::Line(pt(x, below - 6.0)),
        PathSegment::Quad(pt(x, below), pt(x + 6.0, below)),
    ]))
}

fn draw_ticks(list: &mut DisplayList, scale: &Scale, moment: f32, (start, end): (f32, f32), y: f32) {
    if scale.px_per_step < 6.0 {
        return;
    }
    for event in start as u32 + 1..end as u32 {
        let tone = if event as f32 <= moment { Tone::Ink0 } else { Tone::Ink2 };
        let at = scale.x(event as f32);
        list.line(pt(at, y - 4.0), pt(at, y + 4.0), Stroke::new(tone, 1.0));
    }
}

fn draw_landmarks(list: &mut DisplayList, scale: &Scale, moment: f32, track: &BranchTrack<'_>, row: usize) {
    let from = track.leaves.map_or(0, |(_, from)| from);
    for (event, glyph) in landmarks_of(track.recording, from, |event| pt(scale.x(event), row_y(row))) {
        let opacity = if track.current && event as f32 > moment { 0.5 } else { 1.0 };
        list.circle(glyph.centre, 8.0, Some(Fill::Solid(Tone::Panel)), None);
        list.faded(opacity, |list| list.glyph(glyph.on(Tone::Panel)));
    }
}

/// Draws the playhead on the track to which the moment belongs.
fn draw_playhead(list: &mut DisplayList, scale: &Scale, moment: f32, segments: &[(usize, f32, f32)]) {
    let Some(&(row, ..)) = segments.iter().find(|(row, start, _)| *row == 0 || moment > *start) else { return };
    let thumb = pt(scale.x(moment), row_y(row));
    if row > 0 {
        // The slider runs along the first row.
        let grip: Point = pt(thumb.x, TOP);
        list.line(grip, thumb, Stroke::new(Tone::Ink2, 1.0).dash(Dash::Dots));
        list.circle(grip, 3.0, Some(Fill::Solid(Tone::Ink2)), None);
    }
    list.circle(thumb, 7.0, Some(Fill::Solid(Tone::Panel)), Some(Stroke::new(Tone::Ink0, 3.0)));
}
