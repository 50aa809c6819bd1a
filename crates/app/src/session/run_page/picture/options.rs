//! View options: choices of the person that outlive the shown run.

use crate::scene::input::time_scale::TimeAxis;
use crate::session::events::timestamps::set_stamp_kind;
use crate::session::message::{Input, Tool, ViewMessage};
use crate::session::run::stage::Stage;
use crate::session::run_page::drawer::charts::toggle_charts;
use crate::session::run_page::drawer::code::toggle_code;
use crate::session::run_page::drawer::{toggle_code_tool, toggle_tool};
use crate::session::run_page::picture::lanes::update_lanes;

/// Group of options of which one is chosen.
#[derive(Clone, Debug, PartialEq)]
pub struct OptionGroupView {
    pub name: &'static str,
    pub options: Vec<OptionView>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct OptionView {
    pub name: String,
    pub chosen: bool,
    /// Message that chooses this option; meaningful only while it is not chosen.
    pub message: Input,
}

/// Sets the time axis. Neither the playhead nor the selection moves.
pub(in crate::session) fn set_axis(stage: &mut Stage<'_>, axis: TimeAxis) {
    // A scroll position on one axis is meaningless on another.
    (stage.view.looks.axis, stage.diagram.scroll) = (axis, None);
    stage.notify(axis.sentence().to_owned());
}

pub(in crate::session) fn update_view(stage: &mut Stage<'_>, message: ViewMessage) {
    match message {
        ViewMessage::ToggleCharts if stage.drawer.is_some() => toggle_tool(stage, Tool::Charts),
        ViewMessage::ToggleCode if stage.drawer.is_some() => toggle_code_tool(stage, false),
        ViewMessage::ToggleSource if stage.drawer.is_some() => toggle_code_tool(stage, true),
        ViewMessage::ToggleOptions => stage.view.looks.shown = !stage.view.looks.shown,
        ViewMessage::ToggleCharts => toggle_charts(stage),
        ViewMessage::ToggleTracks if stage.drawer.is_some() && stage.open_tool() != Some(Tool::Settings) => {
            stage.view.looks.tracks = true;
        }
        ViewMessage::ToggleTracks => stage.view.looks.tracks = !stage.view.looks.tracks,
        ViewMessage::ToggleLayers if stage.layers().len() < 2 => {
            stage.refuse("This algorithm isn't built on top of another one.".to_owned())
        }
        ViewMessage::ToggleLayers => stage.view.looks.folded = !stage.view.looks.folded,
        ViewMessage::SetAxis(axis) => set_axis(stage, axis),
        ViewMessage::NextAxis => set_axis(stage, stage.view.looks.axis.next()),
        ViewMessage::SetTimestamps(stamp) => set_stamp_kind(stage, stamp),
        ViewMessage::NextTimestamps => set_stamp_kind(stage, stage.view.looks.stamp.next()),
        ViewMessage::Lane(message) => update_lanes(stage, message),
        ViewMessage::Turn => stage.view.looks.turned = Some(!stage.is_vertical()),
        ViewMessage::SetTheme(theme) => stage.view.looks.theme = theme,
        ViewMessage::NextTheme => stage.view.looks.theme = stage.view.looks.theme.next(),
        ViewMessage::ToggleCode => toggle_code(stage, false),
        ViewMessage::ToggleSource => toggle_code(stage, true),
    }
}
