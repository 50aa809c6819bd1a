//! Labels of events: what happened, in two or three words, placed clear of marks and of as many lines as possible.

use super::layout::Layout;
use super::options::Options;
use crate::model::{IndicationKind, MessageFamily, ProcessId, ReplyVerdict};
use crate::scene::draw::display_list::{DisplayList, DrawItem, Text};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight, TextMeasure, fit_name, text_box};
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::words::telling::has_new_disk;
use crate::scene::words::{recorded, sentence};
use crate::sim::{Effect, EventKind, EventRow, flags};
use crate::trace::MessageRow;

/// Greatest number of labels in a picture.
const MAX_LABELS: usize = 40;

/// Line height, as a multiple of the font size.
const LINE_SPACING: f32 = 1.2;

/// Greatest length of a label taken from an algorithm, in bytes.
const MAX_LABEL_BYTES: usize = 26;

/// Importance of a label. Higher ranks are placed first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LabelRank {
    Minor,
    /// A fault, a decision, or an event that is highlighted.
    Major,
    /// An author's note or a timestamp. It is written even over a line.
    Note,
}

/// Label that is still to be placed beside its mark.
struct PendingLabel {
    text: String,
    at: Point,
    radius: f32,
    font: Font,
    rank: LabelRank,
}

/// Text of a simple picture, and the areas and lines that it must keep off.
pub struct Labels<'a> {
    measure: &'a dyn TextMeasure,
    layout: &'a Layout,
    taken: Vec<Rect>,
    lines: Vec<(Point, Point)>,
    pending: Vec<PendingLabel>,
    secondary: Vec<(String, Point)>,
}

impl<'a> Labels<'a> {
    pub fn new(input: &SceneInput<'a>, layout: &'a Layout) -> Labels<'a> {
        Labels {
            measure: input.measure,
            layout,
            taken: Vec::new(),
            lines: Vec::new(),
            pending: Vec::new(),
            secondary: Vec::new(),
        }
    }

    /// Keeps labels off a mark.
    pub fn block(&mut self, at: Point, radius: f32) {
        self.taken.push(Rect::centred(at, 2.0 * radius, 2.0 * radius));
    }

    /// Keeps labels off the glyphs and rectangles among these items.
    pub fn block_items(&mut self, items: &[DrawItem]) {
        for item in items {
            match item {
                DrawItem::Glyph(glyph) => self.block(glyph.centre, 0.36 * glyph.size),
                DrawItem::Rect { rect, .. } => self.taken.push(*rect),
                _ => {}
            }
        }
    }

    /// Lets labels avoid a line where they can.
    pub fn avoid(&mut self, from: Point, to: Point) {
        self.lines.push((from, to));
    }

    /// Queues a label to be placed beside a mark.
    pub fn add_label(&mut self, text: String, at: Point, radius: f32, rank: LabelRank) {
        if !text.is_empty() && !self.layout.is_thumbnail() {
            let font = Font::new(self.layout.sizes().label_font);
            self.pending.push(PendingLabel { text, at, radius, font, rank });
        }
    }

    /// Queues a secondary text at a fixed position. It is left out if that area is taken.
    pub fn add_secondary(&mut self, text: String, at: Point) {
        if !self.layout.is_thumbnail() {
            self.secondary.push((text, at));
        }
    }

    /// Draws the labels that fit: notes in any free area, all others only where no line crosses them.
    pub fn draw(mut self, list: &mut DisplayList) {
        let mut pending = std::mem::take(&mut self.pending);
        pending.sort_by_key(|label| std::cmp::Reverse(label.rank));
        for label in pending.into_iter().take(MAX_LABELS) {
            // In two lines where one does not fit.
            let forms = [vec![label.text.as_str()], split_in_two(&label.text)];
            let found =
                forms.into_iter().filter_map(|lines| self.best_area(&label, &lines).map(|found| (found, lines)));
            let Some(((crossings, area), lines)) =
                found.min_by_key(|((crossings, _), lines)| (*crossings, lines.len()))
            else {
                continue;
            };
            // Only a note may cover a line; the sentence above the picture tells the rest.
            if crossings > 0 && label.rank < LabelRank::Note {
                continue;
            }
            self.taken.push(area.inflate(3.0));
            for (line, n) in lines.into_iter().zip(0u8..) {
                let at = pt(area.x, area.y + (0.78 + LINE_SPACING * f32::from(n)) * label.font.size);
                list.text(Text::new(line, at, label.font, Tone::Ink0).halo(Tone::Canvas));
            }
        }
        let (font, plot) = (Font::new(self.layout.sizes().small_font), self.layout.plot());
        for (text, at) in self.secondary {
            let area = text_box(self.measure, &text, font, at).inflate(2.0);
            let is_within = area.x >= plot.x && area.y >= plot.y && area.right() <= plot.right() - 2.0 * font.size;
            if is_within && !self.taken.iter().any(|taken| taken.intersects(&area)) {
                self.taken.push(area);
                list.text(Text::new(text, at, font, Tone::Ink1).halo(Tone::Canvas));
            }
        }
    }

    /// The free area for these lines of text that the fewest lines of the picture cross, with the number of crossings.
    fn best_area(&self, label: &PendingLabel, lines: &[&str]) -> Option<(usize, Rect)> {
        let width = lines.iter().map(|line| self.measure.width(line, label.font)).fold(0.0, f32::max);
        let height = (1.0 + LINE_SPACING * (lines.len().checked_sub(1)? as f32)) * label.font.size;
        let crossings = |area: &Rect| self.lines.iter().filter(|(a, b)| area.inflate(2.0).is_crossed(*a, *b)).count();
        let free = self.candidate_areas(label, width, height).into_iter();
        let free = free.filter(|area| !self.taken.iter().any(|taken| taken.intersects(area)));
        free.map(|area| (crossings(&area), area)).min_by_key(|(crossings, _)| *crossings)
    }

    /// Candidate areas for a label of this size, the best first. All of them are on the sheet.
    fn candidate_areas(&self, label: &PendingLabel, width: f32, height: f32) -> Vec<Rect> {
        let (size, at) = (label.font.size, label.at);
        let offset = label.radius + 0.35 * size;
        // The top of the label when it is over, under or beside the mark.
        let (over, under, beside) =
            (at.y - offset - height, at.y + offset + 0.1 * size, at.y - 0.5 * height - 0.05 * size);
        let (left, middle, right) = (at.x - width - 0.95 * size, at.x - width / 2.0, at.x + 0.95 * size);
        let corners = match self.layout.is_vertical() {
            true => vec![
                (right, beside),
                (right, over + 0.35 * size),
                (right, under - 0.1 * size),
                (left, beside),
                (left, over + 0.35 * size),
                (left, under - 0.1 * size),
                (middle, over),
                (middle, under),
            ],
            false => vec![
                (middle, over),
                (middle, under),
                (right, under),
                (left, under),
                (right, over),
                (left, over),
                (at.x - 0.8 * width, over),
                (at.x - 0.2 * width, over),
                (at.x - 0.8 * width, under),
                (at.x - 0.2 * width, under),
                (middle, over - 1.1 * size),
                (middle, under + 1.1 * size),
                (left, over - 1.1 * size),
                (left, under + 1.1 * size),
                (right, beside),
                (left, beside),
            ],
        };
        let sheet = self.layout.sheet();
        let is_on_sheet = |area: &Rect| {
            let (low, high) = (sheet.x + 1.0, sheet.right() - 5.0);
            let lead = 0.4 * self.layout.sizes().lead_in;
            let lanes_start = if self.layout.is_vertical() { 0.0 } else { self.layout.sizes().lane_start - lead };
            area.x >= low.max(lanes_start)
                && area.right() <= high
                && area.y >= sheet.y + 2.0
                && area.bottom() <= sheet.bottom() - 3.0
        };
        // A label nearer to another lane would seem to belong to that lane.
        let is_near = |area: &Rect| {
            self.layout.is_vertical()
                || label.rank == LabelRank::Note
                || (area.centre().y - at.y).abs() <= 0.5 * self.layout.lane_pitch
        };
        corners.into_iter().map(|(x, y)| Rect::new(x, y, width, height)).filter(is_on_sheet).filter(is_near).collect()
    }
}

/// A text in two lines that are about as long; nothing if it is one word.
pub fn split_in_two(text: &str) -> Vec<&str> {
    let middle = text.len() / 2;
    let gaps = text.match_indices(' ').map(|(index, _)| index);
    let Some(gap) = gaps.min_by_key(|index| index.abs_diff(middle)) else { return Vec::new() };
    let (first, last) = text.split_at(gap);
    vec![first, last.trim_start()]
}

/// Writes the name of a process before its lane.
pub fn draw_lane_name(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    layout: &Layout,
    process: ProcessId,
    across: f32,
) {
    let sizes = layout.sizes();
    let font = Font::new((0.42 * layout.lane_pitch).clamp(sizes.small_font, sizes.name_font)).weight(FontWeight::Id);
    let name = process.to_string();
    // A long name takes the margin before it gets smaller.
    let left = (sizes.lane_start - 8.0 - input.measure.width(&name, font)).clamp(6.0, sizes.name_start);
    let at = pt(left, (across + font.baseline_offset()).min(list.height - 0.2 * font.size));
    let (font, name) = fit_name(input.measure, &name, font, sizes.lane_start - left - 7.0);
    list.text(Text::new(name, at, font, Tone::Ink0));
}

/// Text at an event, and its rank.
pub fn ranked_label(input: &SceneInput<'_>, options: &Options, event: u32, row: &EventRow) -> (String, LabelRank) {
    if let Some(note) = options.notes.get(&event) {
        return (note.clone(), LabelRank::Note);
    }
    // A clock algorithm shows its timestamps instead of words.
    if let Some(time) = options.now_panel.as_ref().and_then(|panel| (panel.renderer.timestamp_text)(input, event)) {
        return (time, LabelRank::Note);
    }
    let text = describe_event(input, event, row);
    let text = if text.is_empty() { entered_state(input, event, row).unwrap_or_default() } else { text };
    let is_major =
        row.kind.is_fault() || row.has(flags::CRASHED) || row.mark.is_some_and(|mark| mark > IndicationKind::Deliver);
    let rank = if is_major || options.lit.contains(&event) { LabelRank::Major } else { LabelRank::Minor };
    (text, rank)
}

/// State that a process has entered in this event, as the now panel words it: “prepared”.
fn entered_state(input: &SceneInput<'_>, event: u32, row: &EventRow) -> Option<String> {
    let process = row.at_process().filter(|_| input.viewpoint().is_none() && event > input.recording.first())?;
    let held = |event: u32| {
        let held = input.recording.world_at(event).holdings(process)?;
        (!held.label.is_empty()).then(|| held.state_text())
    };
    let state = held(event).filter(|state| state.len() <= MAX_LABEL_BYTES)?;
    (held(event - 1).as_ref() != Some(&state)).then_some(state)
}

/// Description of an event in the fewest words.
pub(super) fn describe_event(input: &SceneInput<'_>, event: u32, row: &EventRow) -> String {
    if let Some(recorded) = recorded::short_label(input.recording, row) {
        return recorded;
    }
    if row.has(flags::CRASHED) {
        return "crashes".to_owned();
    }
    let fault_text = match row.kind {
        EventKind::Crash => "crashes",
        EventKind::Recover if has_new_disk(input.recording, event) => "has a new disk",
        EventKind::Recover => "recovers",
        EventKind::Pause => "pauses",
        EventKind::Resume => "goes on",
        EventKind::Slow => "changes speed",
        EventKind::Clock => "clock is set",
        EventKind::LostAtCrashed => return format!("{} is down", row.process),
        EventKind::Omitted => "does not receive it",
        EventKind::Corrupted => "discards it: damaged",
        EventKind::Cut if row.peer == crate::sim::NO_PROCESS => "the network splits",
        EventKind::Heal if row.peer == crate::sim::NO_PROCESS => "the network heals",
        EventKind::Cut => "link cut",
        EventKind::Heal => "link healed",
        EventKind::Request => return request_text(input, event),
        kind if kind.is_injected_fault() => return String::new(),
        _ => "",
    };
    if !fault_text.is_empty() {
        return fault_text.to_owned();
    }
    let generic_text = match row.mark {
        Some(IndicationKind::Elected) => return "becomes leader".to_owned(),
        Some(IndicationKind::Decide) => "decides",
        Some(IndicationKind::Learn) => "learns it",
        Some(IndicationKind::Abort) => "aborts",
        Some(IndicationKind::Enter) => return "enters".to_owned(),
        Some(IndicationKind::Leave) => return "leaves".to_owned(),
        Some(IndicationKind::Snapshot) => "records its state",
        Some(IndicationKind::Deliver) => "delivers",
        Some(IndicationKind::Note) | None => "",
    };
    let sends_text = describe_sends(input, &sentence::sent_by(input.recording, row));
    if row.mark.is_some() && (sends_text.is_empty() || row.mark > Some(IndicationKind::Note)) {
        let indication = indication_text(input, event, row);
        let text = indication.as_deref().unwrap_or(generic_text);
        if !text.is_empty() {
            return text.to_owned();
        }
    }
    sends_text
}

/// Algorithm's own indication of the event, if it is short.
fn indication_text(input: &SceneInput<'_>, event: u32, row: &EventRow) -> Option<String> {
    let replayed = input.recording.replayed(event);
    let applied_effects = replayed.step.effects.list.iter().take(replayed.step.done);
    let indications = applied_effects.filter_map(|entry| match &entry.effect {
        Effect::Indicate { indication, .. } => Some(input.recording.algorithm().indication(&**indication)),
        _ => None,
    });
    let (_, _, sentence) = indications.filter(|(_, mark, _)| Some(*mark) == row.mark).last()?;
    if sentence.len() <= MAX_LABEL_BYTES {
        return Some(sentence);
    }
    // Keep the verb “commits” rather than fall back to “decides”.
    sentence.starts_with("commits ").then(|| "commits".to_owned())
}

/// Request of a client: “write 5”. Only a name of one letter stands before its value, as in “write x=1”.
fn request_text(input: &SceneInput<'_>, event: u32) -> String {
    let full_text = sentence::request(input, event);
    let Some((before_value, value)) = full_text.rsplit_once('=') else { return full_text };
    let offers = input.recording.algorithm().offers();
    let names = offers.iter().filter_map(|offer| offer.argument.map(|argument| argument.name));
    let without_name = names.filter(|name| name.chars().count() > 1).find_map(|name| before_value.strip_suffix(name));
    without_name.map_or_else(|| full_text.clone(), |verb| format!("{verb}{value}"))
}

/// Meaning of the messages that a process sends in one event.
fn describe_sends(input: &SceneInput<'_>, sent: &[&MessageRow]) -> String {
    let Some(first) = sent.first() else { return String::new() };
    let Some(kind) = input.recording.algorithm().kinds().get(usize::from(first.kind)) else { return String::new() };
    if input.recording.plan().program.is_some() {
        // In a program, use the name that its author gave the message.
        return format!("sends {}", kind.name);
    }
    let is_vote = kind.name.to_lowercase().contains("vote");
    match (kind.family, first.sign) {
        (MessageFamily::Ask, _) => match sent {
            [one] => format!("asks {}", one.id.to),
            [one, other] => format!("asks {} and {}", one.id.to, other.id.to),
            _ => "asks the others".to_owned(),
        },
        (_, Some(ReplyVerdict::Yes)) if is_vote => "votes yes".to_owned(),
        (_, Some(ReplyVerdict::No)) if is_vote => "votes no".to_owned(),
        (_, Some(ReplyVerdict::Yes)) => "says yes".to_owned(),
        (_, Some(ReplyVerdict::No)) => "says no".to_owned(),
        _ => String::new(),
    }
}
