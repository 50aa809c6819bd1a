//! Deprecated names of methods of the pictures.

use orrery_core::renamed;

use crate::former::simple::Layout;
use crate::model::ProcessId;
use crate::scene::arena::flight_path::FlightPath;
use crate::scene::arena::layout::ArenaGeometry;
use crate::scene::diagram::labels::{LabelKind, LabelLayout};
use crate::scene::draw::path::Path;
use crate::scene::draw::path::Point;
use crate::scene::draw::path::Rect;
use crate::scene::draw::text::Font;
use crate::scene::draw::theme::Tone;
use crate::scene::input::causal_overlay::CausalCone;
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::moved_event::MovedEvent;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::input::time_scale::TimeScale;
use crate::scene::input::timestamps::TimestampKind;
use crate::scene::symbols::arrow::ArrowEmphasis;
use crate::scene::symbols::mark::MarkState;
use crate::sim::{DynAlgorithm, EventRow};
use crate::trace::MessageRow;

impl ArenaGeometry {
    renamed!(course => link_path(self: &Self, from: ProcessId, to: ProcessId) -> FlightPath);
}

impl<'a> LabelLayout<'a> {
    renamed!(beside => add_beside(self: &mut Self, kind: LabelKind, text: String, at: Point));
    renamed!(instead => add_replacement(self: &mut Self, was: String, is: String, at: Point));
    renamed!(off_lane => add_off_lane(self: &mut Self, kind: LabelKind, text: String, at: Point, rows: [f32; 2]));
}

impl CausalCone {
    renamed!(standing => mark_state(self: &Self, event: u32, row: &EventRow) -> Option<MarkState>);
}

impl DiagramGeometry {
    renamed!(place => screen_point(self: &Self, along: f32, across: f32) -> Point);
    renamed!(near => near_edge(self: &Self) -> f32);
    renamed!(far => far_edge(self: &Self) -> f32);
    renamed!(edges => plot_inset_and_length(self: &Self) -> (f32, f32));
    renamed!(time => time_direction(self: &Self) -> Point);
}

impl MovedEvent {
    renamed!(own => position_of_event(self: Self, event: u32) -> u32);
}

impl<'a> SceneInput<'a> {
    renamed!(count => process_count(self: &Self) -> u16);
    renamed!(is_tied => is_in_both_runs(self: &Self, event: u32) -> bool);
    renamed!(is_twin => is_copy_of_selected(self: &Self, serial: u32, row: &MessageRow) -> bool);
    renamed!(standing => event_state(self: &Self, event: u32) -> Option<MarkState>);
    renamed!(carried => message_emphasis(self: &Self, row: &MessageRow) -> Option<ArrowEmphasis>);
    renamed!(end_of => last_step(self: &Self, serial: u32, row: &MessageRow) -> f32);
}

impl<'a> TimeScale<'a> {
    renamed!(place => position_on_lane(self: &Self, moment: f32, process: ProcessId) -> f32);
    renamed!(own => position_of_event(self: &Self, moment: f32) -> f32);
    renamed!(visible => visible_events(self: &Self, geometry: &DiagramGeometry) -> (u32, u32));
    renamed!(place_of => position_of_row(self: &Self, event: u32, row: &EventRow) -> f32);
    renamed!(edge => first_event_at(self: &Self, process: ProcessId, position: f32) -> u32);
    renamed!(apart => steps_between(self: &Self, from: u32, to: u32) -> u32);
}

impl TimestampKind {
    renamed!(opening => default_for(algorithm: &dyn DynAlgorithm) -> TimestampKind);
}

impl Layout {
    renamed!(way_to => connector_end(self: &Self, button: &Rect) -> Point);
    renamed!(is_down => is_vertical(self: &Self) -> bool);
}

impl Font {
    renamed!(drop => baseline_offset(self: Self) -> f32);
}

impl Tone {
    renamed!(stronger => high_contrast(self: Self) -> Tone);
}

impl Rect {
    renamed!(part_of => clip_segment(self: &Self, a: Point, b: Point) -> Option<(f32, f32)>);
}

impl Path {
    renamed!(open => polyline(points: &[Point]) -> Path);
}
