//! Legend: every kind of mark with a sample and a few words.

use crate::scene::arena::details::{EntryProgress, draw_cell_frame};
use crate::scene::diagram::compare;
use crate::scene::draw::display_list::{Dash, DisplayList, DrawItem, Fill, Glyph, Hatch, Stroke, Text};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, Rect, pt, wave};
use crate::scene::draw::text::Font;
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::symbols::arrow::{ArrowFamily, ArrowSpec, ArrowState, arrow};
use crate::scene::symbols::badge;
use crate::scene::symbols::mark::seam;

#[doc(hidden)]
pub use crate::former::items::overview_legend::*;

/// A mark that can be seen, and what it says in this run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LegendEntry {
    pub mark: LegendMark,
    pub words: String,
}

/// The size of a sample.
pub const SAMPLE_SIZE: (f32, f32) = (36.0, 16.0);
const MIDDLE: Point = pt(SAMPLE_SIZE.0 / 2.0, SAMPLE_SIZE.1 / 2.0);
/// Ends of a lane or an arrow in a sample.
const LEFT: Point = pt(2.0, MIDDLE.y);
const RIGHT: Point = pt(SAMPLE_SIZE.0 - 2.0, MIDDLE.y);
/// Area of a hatched lane in a sample.
const BAND: Rect = Rect { x: 2.0, y: 3.0, w: SAMPLE_SIZE.0 - 4.0, h: 10.0 };

/// Defines [`LegendMark`] from rows of a mark, its words, and the call that draws its sample into a list.
macro_rules! legend {
    ($($mark:ident, $words:literal, $draw:ident($($argument:expr),*);)*) => {
        /// Mark that a legend can explain, the most important first.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum LegendMark {
            $($mark),*
        }

        impl LegendMark {
            pub const ALL: [LegendMark; [$($words),*].len()] = [$(LegendMark::$mark),*];

            /// Meaning of the mark in a few words.
            pub fn words(self) -> &'static str {
                match self {
                    $(LegendMark::$mark => $words),*
                }
            }

            /// The mark as the pictures draw it, its texts centred, in a box of [`SAMPLE_SIZE`].
            pub fn sample(self) -> DisplayList {
                let mut list = DisplayList::new(SAMPLE_SIZE.0, SAMPLE_SIZE.1);
                match self {
                    $(LegendMark::$mark => $draw(&mut list, $($argument),*)),*
                }
                list
            }
        }
    };
}

legend! {
    Torn, "received before it was sent", glyph(GlyphKind::Backwards, Tone::Hue(Hue::Red));
    Pinned, "pinned", glyph(GlyphKind::Pinned, Tone::Hue(Hue::Slate));
    Past, "past", glyph(GlyphKind::Past, Tone::Hue(Hue::Blue));
    Future, "future", glyph(GlyphKind::Future, Tone::Hue(Hue::Amber));
    Concurrent, "concurrent ∥", glyph(GlyphKind::PipNot, Tone::Hue(Hue::Slate));
    Unknown, "unknown to this process", fog();
    Violated, "violated", violation();
    Ghost, "replaced future (dotted)", glyph(GlyphKind::IconFork, Tone::Hue(Hue::Slate));
    OnlyHere, "in only one of the two runs", only_in_one_run();
    Differs, "the runs diverge or differ here", divergence();
    Shared, "same in both runs", shared_prefix();
    Leads, "bar: leader", role_with_sign(GlyphKind::Crown, Dash::None);
    Superseded, "bar: stale leader", role_with_sign(GlyphKind::CrownHollow, Dash::Gaps);
    Asks, "bar: requesting or waiting", role_with_sign(GlyphKind::Hand, Dash::Candidate);
    Section, "in the critical section", holder_lane();
    Decided, "decided or learned", glyph(GlyphKind::Star, Tone::Hue(Hue::Green));
    Aborts, "aborts or gives up", glyph(GlyphKind::ReturnFail, Tone::Ink0);
    Leaves, "leaves the critical section", glyph(GlyphKind::Leave, Tone::Hue(Hue::Magenta));
    Snapshot, "snapshot", glyph(GlyphKind::Snapshot, Tone::Hue(Hue::Magenta));
    Crash, "crash", glyph(GlyphKind::Crash, Tone::Hue(Hue::Red));
    Recovers, "recovers", glyph(GlyphKind::Recover, Tone::Hue(Hue::Green));
    Down, "is down", crashed_lane();
    Parted, "links cut", glyph(GlyphKind::IconKnife, Tone::Ink0);
    Healed, "links restored", glyph(GlyphKind::IconTick, Tone::Ink0);
    Partition, "network partition", partition();
    Lost, "lost", glyph(GlyphKind::Lost, Tone::Hue(Hue::Red));
    Stopped, "blocked by a cut link", message_in_state(ArrowState::Cut { seam: 0.9, along: pt(0.0, 1.0) }, 1.0);
    Held, "held back", message_in_state(ArrowState::Held { steps: 0 }, 0.45);
    Kept, "received but not yet delivered", message_in_state(ArrowState::Buffered { delivered: false }, 1.0);
    Forged, "forged", glyph(GlyphKind::Bolt, Tone::Hue(Hue::Red));
    Delayed, "delayed", delayed_message();
    Doubled, "duplicated", message_in_state(ArrowState::Duplicated { second: RIGHT, count: 2 }, 1.0);
    Yes, "positive reply", glyph(GlyphKind::Plus, Tone::Hue(Hue::Blue));
    No, "negative reply", glyph(GlyphKind::Minus, Tone::Hue(Hue::Magenta));
    Timer, "timer fires", glyph(GlyphKind::TimerFires, Tone::Hue(Hue::Slate));
    Ignored, "ignored", glyph(GlyphKind::Ignored, Tone::Hue(Hue::Slate));
    Delivered, "delivered", glyph(GlyphKind::Deliver, Tone::Hue(Hue::Slate));
    Requested, "client request", glyph(GlyphKind::Invoke, Tone::Ink0);
    Stored, "written to disk", glyph(GlyphKind::Disk, Tone::Hue(Hue::Slate));
    Changed, "important change", glyph(GlyphKind::Change, Tone::Ink0);
    TimerSet, "timer set", glyph(GlyphKind::TimerSet, Tone::Hue(Hue::Slate));
    TimerCancelled, "timer canceled", glyph(GlyphKind::TimerCancelled, Tone::Hue(Hue::Slate));
    Handled, "message received", glyph(GlyphKind::Local, Tone::Hue(Hue::Blue));
    Erased, "entry overwritten", log_entry(EntryProgress::Erased);
    ByYou, "caused by you", glyph(GlyphKind::UserTab, Tone::Hue(Hue::Slate));
    Paused, "paused", paused_lane();
    Slow, "slowed down (with its speed)", slow_lane();
    Byzantine, "Byzantine", byzantine_lane();
    Open, "uncommitted entry", log_entry(EntryProgress::Open);
    Settled, "committed entry", log_entry(EntryProgress::Settled);
    Applied, "applied entry", log_entry(EntryProgress::Applied);
    Ask, "request", message(ArrowFamily::Ask);
    Answer, "reply", message(ArrowFamily::Answer);
    Payload, "carries data", message(ArrowFamily::Payload);
    Special, "marker or token", message(ArrowFamily::Special);
    Control, "control", message(ArrowFamily::Control);
    Informed, "bar: has the value", role_rail(Stroke::new(Tone::Hue(Hue::Green), 3.0));
    Coordinates, "bar: coordinator", role_rail(Stroke::new(Tone::Hue(Hue::Slate), 1.25));
    Retired, "bar: no longer participating", role_rail(Stroke::new(Tone::Ink2, 1.25).dash(Dash::Dots));
    Term, "band: one color per term or ballot", term_band();
    Folded, "number of collapsed events", folded_stretch();
    Votes, "replies received, in flight, or missing; the bar marks a quorum", quorum_dots();
    TimerLeft, "time left on a timer", timer_left();
    Density, "taller means more events", density();
    Tick, "an event (zoomed out)", ticks();
    InFlight, "in flight", message_in_state(ArrowState::InFlight, 1.0);
    Now, "this step", playhead();
    NotYet, "not yet", future_lane();
    Holds, "property: holds so far", glyph(GlyphKind::LampOk, Tone::Hue(Hue::Green));
    Unsure, "property: not true yet", glyph(GlyphKind::LampUnknown, Tone::Hue(Hue::Slate));
    Blocked, "property: blocked (not a violation)", glyph(GlyphKind::Pause, Tone::Hue(Hue::Amber));
}

fn glyph(list: &mut DisplayList, kind: GlyphKind, tone: Tone) {
    list.glyph(Glyph::new(kind, MIDDLE, tone));
}

fn violation(list: &mut DisplayList) {
    list.glyph(Glyph::new(GlyphKind::Violation, MIDDLE, Tone::Hue(Hue::Red)).size(14.0));
}

fn lifeline() -> Stroke {
    Stroke::new(Tone::Ink0, 2.0)
}

fn role_rail(list: &mut DisplayList, bar: Stroke) {
    list.line(LEFT - pt(0.0, 5.0), RIGHT - pt(0.0, 5.0), bar);
    list.line(LEFT + pt(0.0, 4.0), RIGHT + pt(0.0, 4.0), lifeline());
}

fn role_with_sign(list: &mut DisplayList, sign: GlyphKind, dash: Dash) {
    list.line(pt(6.0, 14.0), pt(RIGHT.x, 14.0), Stroke::new(sign.tone(), 3.0).dash(dash));
    list.glyph(Glyph::new(sign, pt(9.0, 7.0), sign.tone()));
}

fn log_entry(list: &mut DisplayList, progress: EntryProgress) {
    draw_cell_frame(list, Rect::new(8.0, 4.0, 20.0, 7.0), progress, 1, 0.9);
}

pub(super) fn arrow_spec(family: ArrowFamily) -> ArrowSpec<'static> {
    ArrowSpec { from_reach: 0.0, to_reach: 0.0, ..ArrowSpec::new(LEFT, RIGHT, family) }
}

fn message(list: &mut DisplayList, family: ArrowFamily) {
    arrow(list, &arrow_spec(family));
}

fn message_in_state(list: &mut DisplayList, state: ArrowState, scale: f32) {
    arrow(list, &ArrowSpec { fate: state, progress: 0.4, scale, ..arrow_spec(ArrowFamily::Ask) });
    // The number of copies or steps does not fit into a sample.
    list.items.retain(|item| !matches!(item, DrawItem::Text(_)));
}

fn term_band(list: &mut DisplayList) {
    list.fill_rect(Rect::new(2.0, 2.0, SAMPLE_SIZE.0 - 4.0, 12.0), Fill::Solid(Tone::Wash(Hue::Blue)));
    list.line(LEFT, RIGHT, lifeline());
}

fn delayed_message(list: &mut DisplayList) {
    let (to, original) = (pt(SAMPLE_SIZE.0 - 2.0, 14.0), pt(20.0, 14.0));
    let spec = ArrowSpec { from: pt(2.0, 2.0), to, ..arrow_spec(ArrowFamily::Ask) };
    arrow(list, &ArrowSpec { fate: ArrowState::Delayed { original }, ..spec });
}

fn partition(list: &mut DisplayList) {
    seam(list, LEFT, RIGHT, 1.0);
}

fn crashed_lane(list: &mut DisplayList) {
    list.faded(0.6, |list| list.fill_rect(BAND, Fill::CROSS));
    list.line(LEFT, RIGHT, Stroke::new(Tone::Ink2, 1.0).dash(Dash::Absent));
}

fn paused_lane(list: &mut DisplayList) {
    list.faded(0.6, |list| list.fill_rect(BAND, Fill::Hatch(Hatch::Diagonal, Tone::Hue(Hue::Amber))));
    for side in [pt(0.0, -2.0), pt(0.0, 2.0)] {
        list.line(LEFT + side, RIGHT + side, Stroke::new(Tone::Ink0, 1.25));
    }
}

fn holder_lane(list: &mut DisplayList) {
    let tone = Tone::Hue(Hue::Magenta);
    list.line(LEFT + pt(8.0, 0.0), RIGHT - pt(2.0, 0.0), Stroke::new(tone, 6.0));
    list.glyph(Glyph::new(GlyphKind::Enter, LEFT + pt(8.0, 0.0), tone));
}

fn slow_lane(list: &mut DisplayList) {
    list.line(LEFT, RIGHT, lifeline().dash(Dash::Slow));
    list.glyph(Glyph::new(GlyphKind::Slow, LEFT + pt(6.0, 0.0), Tone::Hue(Hue::Amber)));
}

fn byzantine_lane(list: &mut DisplayList) {
    list.stroke_path(wave(LEFT, RIGHT, 2.5, 4.0), lifeline());
}

fn future_lane(list: &mut DisplayList) {
    list.line(LEFT, RIGHT, lifeline().dash(Dash::Dots));
}

fn playhead(list: &mut DisplayList) {
    list.line(MIDDLE - pt(0.0, 7.5), MIDDLE + pt(0.0, 7.5), Stroke::new(Tone::Ink0, 2.0));
    list.rect(Rect::new(10.0, 0.5, 16.0, 7.0), 2.0, Some(Fill::Solid(Tone::Ink0)), None);
}

fn ticks(list: &mut DisplayList) {
    list.line(LEFT, RIGHT, Stroke::new(Tone::Ink0, 1.0));
    for x in [8.0, 12.0, 23.0] {
        list.line(pt(x, 3.0), pt(x, 13.0), Stroke::new(Tone::Hue(Hue::Blue), 1.5));
    }
}

fn density(list: &mut DisplayList) {
    for (x, height) in (0u8..6).map(f32::from).zip([3.0, 6.0, 12.0, 9.0, 4.0, 7.0]) {
        let bar = Rect::new(3.0 + 5.0 * x, 14.0 - height, 4.0, height);
        list.fill_rect(bar, Fill::Solid(Tone::Hue(Hue::Slate)));
    }
}

fn folded_stretch(list: &mut DisplayList) {
    let pill = Rect::new(4.0, 1.0, 28.0, 14.0);
    list.rect(pill, 7.0, Some(Fill::Solid(Tone::Canvas)), Some(Stroke::new(Tone::Ink2, 1.0)));
    list.text(Text::new("×9", MIDDLE + pt(0.0, Font::MARK.baseline_offset()), Font::MARK, Tone::Ink0).middle());
}

fn quorum_dots(list: &mut DisplayList) {
    let pips = [GlyphKind::PipHave, GlyphKind::PipWay, GlyphKind::PipNot];
    for (kind, x) in pips.into_iter().zip([6.0, 17.0, 30.0]) {
        list.glyph(Glyph::new(kind, pt(x, 8.0), Tone::Hue(Hue::Green)).size(14.0));
    }
    list.line(pt(23.5, 2.0), pt(23.5, 14.0), Stroke::new(Tone::Ink0, 1.5));
}

fn timer_left(list: &mut DisplayList) {
    list.circle(MIDDLE, 6.0, None, Some(Stroke::new(Tone::Hairline, 1.0)));
    list.arc(MIDDLE, 6.0, 0.0, 0.62, Stroke::new(Tone::Ink0, 2.5));
    let hand = Point::at_turn(0.62);
    list.line(MIDDLE + hand * 3.0, MIDDLE + hand * 8.0, Stroke::new(Tone::Ink0, 2.0));
}

fn fog(list: &mut DisplayList) {
    list.faded(0.5, |list| list.fill_rect(BAND, Fill::DOTS));
    list.line(pt(3.0, 1.0), pt(3.0, 15.0), Stroke::new(Tone::Ink2, 1.0).dash(Dash::Dots));
}

fn shared_prefix(list: &mut DisplayList) {
    list.rect(BAND, 4.0, Some(Fill::Solid(Tone::Raised)), None);
    list.faded(0.5, |list| list.fill_rect(BAND, Fill::DOTS));
    list.line(LEFT, RIGHT, Stroke::new(Tone::Ink2, 1.0));
}

fn only_in_one_run(list: &mut DisplayList) {
    for (sign, x) in compare::RUN_NUMBERS.into_iter().zip([9.0, 27.0]) {
        badge::draw_diamond(list, pt(x, 8.0), 7.5, Some(sign), 1.0);
    }
}

fn divergence(list: &mut DisplayList) {
    badge::draw_diamond(list, MIDDLE, 7.5, Some("≠"), 1.0);
}
