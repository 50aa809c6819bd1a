//! Charts of any run, and of the measures that a program reports: over time, as a queue, and across a sweep.

mod axis;
mod bars;
mod choices;
mod choices_reader;
mod formula;
mod general;
mod lanes;
mod over_time;
mod pane;
mod panels;
mod plotted;
mod queue;
mod rehearsed;
mod setting;
mod style;
mod sweep;

pub use choices::{ChartChoices, LoadChoice};
pub use general::RunSamples;
pub use over_time::{least_height, time_picture};
pub use pane::{chart_pane, remark_pane};
pub use panels::{Split, TimeCharts};
pub use plotted::Plotted;
pub use queue::{Queue, queue_picture};
pub use setting::SettingStyle;
pub use style::{measure_label, names_a_rate, sentence_case};
pub use sweep::{SweepChart, SweepCurve};
