//! Deprecated names of `scene`: its modules stood side by side.

pub mod advance {
    pub use crate::scene::draw::font_widths::{INTER, INTER_EM, MONO, MONO_ADVANCE};
}

pub mod arrow {
    pub use crate::scene::symbols::arrow::{
        ArrowEmphasis as Emphasis, ArrowPresence as Presence, ArrowSpec, ArrowState as Fate, arrow,
    };
    pub use crate::scene::symbols::token::{ArrowFamily as MessageFamily, Verdict};
}

pub mod axis {
    pub use crate::scene::input::time_scale::{TimeAxis as Axis, TimeScale as Ruler};
}

pub mod band {
    pub use crate::scene::diagram::event_slide::draw;
    pub use crate::scene::input::moved_event::{EventSlide as Slide, MovedEvent as Shift};
}

pub mod changes {
    pub use crate::scene::arena::changes::{area, place};
}

pub mod compare {
    pub use crate::scene::diagram::compare::{ComparedMoments as Halves, FOLD, compare, overlay};
}

pub mod cone {
    pub use crate::scene::input::causal_overlay::{CausalCone as Cone, CausalOverlay as Causal};
}

pub mod course {
    pub use crate::scene::arena::flight_path::FlightPath as Course;
}

pub mod cut {
    pub use crate::scene::diagram::cut::{draw, tint};
    pub use crate::scene::input::causal_overlay::CutOverlay as Cut;
}

pub mod details {
    pub use crate::scene::arena::details::{
        DetailRows as Details, EntryProgress as Standing, details, draw_cell_frame as frame,
    };
}

pub mod diff {
    pub use crate::scene::words::diff::{ValueChange as Change, change, changes, sentence};
}

pub mod fates {
    pub use crate::scene::diagram::arrow_states::{
        before_seam, fate, original_arrival as original, overtakers, target_at_seam as aimed,
    };
    pub use crate::scene::input::delivery::delayed;
}

pub mod fold {
    pub use crate::scene::diagram::folded::draw;
    pub use crate::scene::input::folded_stretches::FoldedStretches as Folds;
}

pub mod forged {
    pub use crate::scene::words::forged::{ForgedText as Lie, is_shown as is_told, lie, original_message as given};
}

pub mod frame {
    pub use crate::scene::input::geometry::{DetailLevel as Level, DiagramGeometry as Frame, Viewport, follow};
}

pub mod ghost {
    pub use crate::scene::diagram::abandoned::draw_abandoned as ghost;
}

pub mod glyph {
    pub use crate::scene::draw::glyph::{
        EDGE_DASH, GLYPH_SIZE as BOX, GlyphInk as Ink, GlyphKind, GlyphLayer as Layer, GlyphOutline as Edge,
    };
}

pub mod history {
    pub use crate::scene::charts::operations::{HistoryPicture as Bars, HistoryScale as Ruler, STEP, bars, window};
}

pub mod hit {
    pub use crate::scene::draw::hit::{
        Hit, HitShape, HitTarget as HitId, MIN_HIT_SIZE as TARGET, MIN_TOUCH_HIT_SIZE as TOUCH_TARGET, nearest,
    };
}

pub mod labels {
    pub use crate::scene::diagram::labels::{LabelKind as Kind, LabelLayout as Labels};
}

pub mod lanes {
    pub use crate::scene::diagram::lanes::{LaneLabel, breadth, draw, draw_names as names};
    pub use crate::scene::input::groups::{group_numbers, groups};
    pub use crate::scene::words::short::speed;
}

pub mod lattice {
    pub use crate::scene::charts::lattice::lattice;
}

pub mod layout {
    pub use crate::scene::arena::layout::{
        ArenaGeometry as Ground, MAX_DETAILED_PROCESSES as DETAILED, MIN_RADIUS_FOR_NAME as NAMED, shift_to,
    };
    pub use crate::scene::arena::layouts::{
        DetailAnchor as Place, DetailSide as Side, LayoutInput as Site, TIMER_RADIUS as TIMER,
    };
    pub use crate::scene::input::arrangement::{
        ArenaArrangement as Arrangement, ArenaLayout as Layout, ArenaOffset as Shift,
    };
}

pub mod legend {
    pub use crate::scene::overview::legend::{LegendEntry, LegendMark, SAMPLE_SIZE as SAMPLE};
}

pub mod lens {
    use crate::scene::input::scene_input::SceneInput;
    use crate::trace::{MessageRow, Viewpoint};

    #[deprecated(note = "it is `SceneInput::is_end_unknown`")]
    pub fn is_open(input: &SceneInput<'_>, row: &MessageRow) -> bool {
        input.is_end_unknown(row)
    }

    #[deprecated(note = "it is `Viewpoint::knows`")]
    pub fn is_known(eyes: &Viewpoint, row: &MessageRow) -> bool {
        eyes.knows(row)
    }

    pub use crate::scene::arena::process_fog::draw_process_fog as veil;
    pub use crate::scene::diagram::fog::{ages, draw_departure as departure, draw_fog as fog};
    pub use crate::scene::words::knowledge::{
        HEARSAY_OPACITY as HEARSAY, age, known_status_line as standing, last_heard_sentence as heard,
    };
}

pub mod list {
    pub use crate::scene::draw::display_list::{
        Anchor, Dash, DisplayList, DrawItem as Item, Fill, Glyph, Hatch, ItemGroup as Group, Stroke, Text,
    };
    pub use crate::scene::draw::hit::{
        Hit, HitShape, HitTarget as HitId, MIN_HIT_SIZE as TARGET, MIN_TOUCH_HIT_SIZE as TOUCH_TARGET,
    };
}

pub mod look {
    pub use crate::scene::input::scene_input::{
        AbandonedFuture as Ghost, SceneInput as Look, Selection, family_of, tint_of, verdict_of,
    };
}

pub mod mark {
    pub use crate::scene::symbols::mark::{
        CONCURRENT_OPACITY as BESIDE, FUTURE_OPACITY as NOT_YET, MarkState, UNKNOWN_OPACITY as UNKNOWN,
        draw_future_mark as promised, fault_icon, mark, reach, seam,
    };
}

pub mod minimap {
    pub use crate::scene::overview::minimap::{HEIGHT, minimap};
}

pub mod order {
    pub use crate::scene::input::lane_order::{LaneOrder, LanePositions as Places};
}

pub mod pair {
    pub use crate::scene::diagram::pair::{draw, draw_path as way};
    pub use crate::scene::input::causal_overlay::PairOverlay as Pair;
}

pub mod path {
    pub use crate::scene::draw::path::{
        Path, PathError, PathSegment as Seg, Point, Rect, pt, segment_distance, wave, zigzag,
    };
}

pub mod plate {
    pub use crate::scene::overview::page_frame::{foot, head};
}

pub mod samples {
    pub use crate::scene::charts::samples::{
        ChartSample as Sample, ChartSamples as Samples, FAMILY_FILLS as FLYING, chart_count as count,
    };
}

pub mod script {
    pub use crate::scene::words::script::{happening, trouble, when};
}

pub mod sentence {
    pub use crate::scene::words::sentence::{
        action, changes, event, event_label, hit, message, names, request, role_and_badge as posture, stack,
        status_line as standing,
    };
}

pub mod share {
    pub use crate::scene::charts::space::{ChartSpace as Share, GAP};
}

pub mod sheet {
    pub use crate::scene::overview::all_marks::sheet;
}

pub mod signs {
    pub use crate::scene::diagram::signs::{MIN_STEP_PX_FOR_ALL as ALL, MIN_STEP_PX_FOR_NOTES as NOTES, signs};
}

pub mod space_time {
    pub use crate::scene::diagram::space_time::space_time;
}

pub mod spans {
    pub use crate::scene::diagram::spans::{catching_up, draw_edit_bracket as edited, link_state_changes as broken};
}

pub mod stamps {
    pub use crate::scene::diagram::event_timestamps::stamp;
    pub use crate::scene::input::timestamps::{TimestampCache as StampBook, TimestampKind as Stamp};
}

pub mod strip {
    pub use crate::scene::overview::scrubber::{
        BranchTrack as Track, MARGIN, PITCH, TOP, landmarks_of, margin_after, span, strip,
    };
}

pub mod text {
    pub use crate::scene::draw::text::{
        Font as Face, FontTable, FontWeight as Weight, LabelPlacer, TextMeasure, fit, text_box,
    };
}

pub mod theme {
    pub use crate::scene::draw::theme::{Hue as Family, Theme, Tone};
}

pub mod through {
    pub use crate::scene::diagram::hidden_lanes::draw;
}

pub mod timeline {
    pub use crate::scene::diagram::timeline::{draw, mark_if_backwards as backwards, ticks};
    pub use crate::scene::words::short::short_duration as rough;
}

pub mod token {
    pub use crate::scene::symbols::token::{ArrowFamily as MessageFamily, Verdict, token};
}

pub mod turn {
    pub use crate::scene::diagram::turn::{DURATION_MS as LASTS, DrawnDiagram as Pictured, turning, upward};
}
