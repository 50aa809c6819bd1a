//! Items that Orrery's other crates need, but that are not part of the public API.

pub use crate::paint::pdf_pages::PdfPages;
pub use crate::paint::variables::css_variable_colors;
pub use crate::scene::draw::flip::upward;
pub use crate::scene::draw::magnify::magnify;
pub use crate::scene::input::incident::{Failure, Incident};
pub use crate::scene::input::palette::Palette;
pub use crate::scene::measures::{
    ChartChoices, LoadChoice, Plotted, Queue, RunSamples, SettingStyle, Split, SweepChart, SweepCurve, SweepPicture,
    TimeCharts, TimePicture, chart_pane, least_height, measure_label, names_a_rate, queue_picture, remark_pane,
    sentence_case, time_picture,
};
pub use crate::scene::overview::landmarks::landmarks_of;
pub use crate::scene::run_view::alone::{remove_background, remove_top_edge};
pub use crate::scene::run_view::colored_words::colored_words;
pub use crate::scene::run_view::diagram::message_text::{message_fields, message_summary};
pub use crate::scene::run_view::figure::{Figure, FigurePictures, FigureStep};
pub use crate::scene::run_view::geometry::{Geometry, VisibleSpan};
pub use crate::scene::run_view::heading::{heading, split_names};
pub use crate::scene::run_view::key_steps::{KeyStep, key_steps};
pub use crate::scene::run_view::legend::Symbol;
pub use crate::scene::run_view::moments::{StatePanel, moments, state_legend, state_panel};
pub use crate::scene::run_view::network::partition::partition_sides;
pub use crate::scene::run_view::network::parts::words::add_part_columns;
pub use crate::scene::run_view::network::{MAX_CAPTIONED, network_view};
pub use crate::scene::run_view::news::Subject;
pub use crate::scene::run_view::news::outcome::outcome_of_move;
pub use crate::scene::run_view::options::{
    Cut, CutKind, Landmarks, LiveClock, Motion, Picture, QuestionMarks, RunOptions, Screen,
};
pub use crate::scene::run_view::outline::{ColumnChoice, Outline, PhaseStrip};
pub use crate::scene::run_view::stacked::clock::SharedClock;
pub use crate::scene::run_view::stacked::{StackedPicture, StackedRun, stacked_runs};
pub use crate::scene::run_view::state::words::describe_picture;
pub use crate::scene::run_view::state::{state_figure, state_view};
pub use crate::scene::run_view::table::model::{StateTable, TableCell, TableColumn, TableRow, state_table};
pub use crate::scene::run_view::time_axis::MAX_KEPT_AGE;
pub use crate::scene::run_view::tools::causal_marks::CausalMarks;
pub use crate::scene::run_view::tools::forks::{OtherFork, stacked_forks};
pub use crate::scene::run_view::tools::ruler::Magnification;
pub use crate::scene::run_view::tools::{TimelineTools, timeline_view};
pub use crate::scene::run_view::trial::{Rehearsal, Trial};
pub use crate::scene::run_view::{RunPicture, run_view, thumbnail};
pub use crate::scene::words::generic::message_name;
pub use crate::scene::words::incident::{incident_heading, last_crash, violation_heading};
pub use crate::scene::words::mentions::{EventDetails, MessageContents, SentBatch};
pub use crate::scene::words::moves::{is_move, is_wait, moves_up_to};
pub use crate::scene::words::narration::{
    event_sentence, narration, narration_in, property_label, unreached_property, verdict_at,
};
pub use crate::scene::words::symbols::sign_meaning;
