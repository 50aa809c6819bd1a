//! The drawer of tools. This file opens it, and keeps it on the tool that shows what a message did.

pub mod charts;
pub mod code;

use crate::player::events::cut::is_on_event_card;
use crate::player::events::pair::follow_with_pair;
use crate::player::message::{
    CausalityMessage, CompareMessage, Drawer, Panel, PanelMessage, PinMessage, QuestionMessage, Tool, ViewMessage,
};
use crate::player::run_page::picture::pins::update_pins;
use crate::player::{Player, PlayerInput};
use crate::scene::input::scene_input::Selection;
use crate::scene::run_view::options::Picture;

/// Opens the drawer with this tool. A player without a page has no drawer, so there it does nothing.
pub fn open_tool(player: &mut Player, tool: Tool) {
    if player.withholds_tools() {
        return refuse_tools(player);
    }
    if player.drawer.is_none() || player.open_tool() == Some(tool) {
        return;
    }
    player.drawer = Some(Drawer { is_open: true, tool: Some(tool) });
    if matches!(tool, Tool::Steps | Tool::Causality) {
        player.playback.playing = false;
    }
    if tool == Tool::Causality {
        update_pins(player, PinMessage::Picture(Picture::Timeline));
    }
    if player.view.panel.is_result() && tool_of_panel(player.view.panel) != Some(tool) {
        player.view.panel = Panel::None;
    }
}

pub fn refuse_tools(player: &mut Player) {
    player.refuse("The tools could give the answer away, so answer the question first.".to_owned());
}

/// Opens the tool, or closes the drawer if that tool is open.
pub(super) fn toggle_tool(player: &mut Player, tool: Tool) {
    if player.open_tool() == Some(tool) {
        player.close_drawer();
    } else {
        open_tool(player, tool);
    }
}

/// Like [`toggle_tool`] for Code, which has either the Rust source or the pseudocode.
pub(super) fn toggle_code_tool(player: &mut Player, is_source: bool) {
    match std::mem::replace(&mut player.view.looks.source, is_source) == is_source {
        true => toggle_tool(player, Tool::Code),
        false => open_tool(player, Tool::Code),
    }
}

/// Whether a message needs a tool of the drawer.
pub(crate) fn needs_drawer(message: &PlayerInput) -> bool {
    match message {
        PlayerInput::Panel(PanelMessage::Show(panel)) => tool_of_panel(*panel).is_some(),
        PlayerInput::View(message) => matches!(
            message,
            ViewMessage::NextAxis | ViewMessage::NextTimestamps | ViewMessage::ToggleTracks | ViewMessage::ToggleSource
        ),
        PlayerInput::Causality(CausalityMessage::NoCut) => false,
        PlayerInput::Question(QuestionMessage::ToggleTools)
        | PlayerInput::Causality(_)
        | PlayerInput::Compare(_)
        | PlayerInput::ShowWhy(_) => true,
        _ => false,
    }
}

/// Brings the drawer in step with a message that has been applied. `None` stands for one that isn't the player's.
pub fn follow_with_drawer(player: &mut Player, message: Option<&PlayerInput>) {
    if player.drawer.is_none() {
        return;
    }
    if matches!(message, Some(PlayerInput::Playback(_))) && matches!(player.selection.selection, Selection::Event(_)) {
        // After a step, the tools are about that step again.
        player.selection.selection = Selection::Nothing;
    }
    let panel = player.view.panel;
    if let Some(tool) = tool_of_panel(panel) {
        if !panel.is_result() {
            player.view.panel = Panel::None;
            open_tool(player, tool);
        } else if matches!(message, Some(PlayerInput::Question(_))) && player.open_tool().is_none() {
            // The drawer has just closed.
            player.view.panel = Panel::None;
        } else if !player.withholds_tools() {
            open_tool(player, tool);
        }
    }
    // A link can ask for the charts.
    if std::mem::take(&mut player.view.looks.charts) && !player.withholds_tools() {
        open_tool(player, Tool::Charts);
    }
    if let Some(tool) = message.and_then(|message| tool_of_effect(player, message)) {
        open_tool(player, tool);
    }
    if message.is_some_and(is_about_timeline) && player.reveal_limit().is_none() {
        update_pins(player, PinMessage::Picture(Picture::Timeline));
    }
    follow_with_pair(player, message == Some(&PlayerInput::Causality(CausalityMessage::Pin)));
}

/// Whether only the Timeline shows what this message does.
fn is_about_timeline(message: &PlayerInput) -> bool {
    use crate::player::message::ViewMessage::{Lane, NextAxis, SetAxis, Turn};
    matches!(
        message,
        PlayerInput::Diagram(_)
            | PlayerInput::ShowWhy(_)
            | PlayerInput::View(Lane(_) | NextAxis | SetAxis(_) | Turn)
            | PlayerInput::Causality(CausalityMessage::Pin | CausalityMessage::CutHere | CausalityMessage::State(_))
    )
}

/// Shows a panel. One that covers the run pauses it, whereas a tool decides that for itself.
pub fn show_panel(player: &mut Player, panel: Panel) {
    let is_tool = player.drawer.is_some() && !panel.is_result() && tool_of_panel(panel).is_some();
    player.view.panel = panel;
    player.playback.playing &= is_tool;
}

/// The tool that has the contents of a panel, or the button that leads to it.
fn tool_of_panel(panel: Panel) -> Option<Tool> {
    match panel {
        Panel::Events => Some(Tool::Steps),
        Panel::States => Some(Tool::Causality),
        Panel::Forks => Some(Tool::Forks),
        Panel::Why | Panel::Check | Panel::Sweep | Panel::History => Some(Tool::Check),
        Panel::Setup => Some(Tool::Settings),
        _ => None,
    }
}

/// The tool that explains what this message has turned on.
fn tool_of_effect(player: &Player, message: &PlayerInput) -> Option<Tool> {
    match message {
        PlayerInput::Causality(CausalityMessage::Explain(_) | CausalityMessage::ExplainNext) => {
            player.causality.explained.map(|_| Tool::Check)
        }
        // The picture itself says whether a cut that was dragged, or made on a card, is consistent.
        PlayerInput::Causality(CausalityMessage::NoCut | CausalityMessage::Cut(..)) => None,
        PlayerInput::Causality(CausalityMessage::CutHere) if is_on_event_card(player) => None,
        PlayerInput::Causality(CausalityMessage::Pin)
            if player.has_clock_switch() && player.drawn_timestamps().is_logical() =>
        {
            None
        }
        PlayerInput::Causality(_) | PlayerInput::View(ViewMessage::NextAxis) => Some(Tool::Causality),
        PlayerInput::ShowWhy(_) => Some(Tool::Check),
        PlayerInput::Compare(CompareMessage::Other(_)) => None,
        PlayerInput::Compare(_) => player.comparison.compare.map(|_| Tool::Forks),
        PlayerInput::View(ViewMessage::ToggleTracks) => Some(Tool::Settings),
        _ => None,
    }
}

#[cfg(test)]
mod tests;
