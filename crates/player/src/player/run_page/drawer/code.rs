//! The pseudocode and the Rust source beside the run, with the lines highlighted that an event executed.

use std::panic::Location;

use crate::model::{CardOf, PseudocodeLine, Set};
use crate::player::Player;
use crate::player::shown::Shown;
use crate::scene::input::scene_input::Selection;

/// Line of the pseudocode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CodeLineView<'a> {
    pub label: &'a str,
    pub text: &'a str,
    /// Whether the line is highlighted, because the focused event executed it.
    pub lit: bool,
}

/// A file of the Rust source that an event went through.
#[derive(Clone, PartialEq, Eq)]
pub struct SourceView {
    /// Path from the root of the repository.
    pub file: &'static str,
    /// Numbers of the highlighted lines: those that name a pseudocode step, or say why the event was ignored.
    pub lit: Vec<u32>,
}

/// Number of events on each side that are searched for one with a source location.
const SEARCH_RADIUS: u32 = 200;

/// The event whose lines are highlighted: the selected one, the last one of the selected process, or the one at the
/// playhead.
pub fn event_for_code(shown: &Shown) -> u32 {
    match shown.selection.selection {
        Selection::Event(event) => event.min(shown.playback.event),
        Selection::Process(process) => {
            let order = shown.recording().causal_order();
            let lane = order.events_of(process);
            lane[..lane.partition_point(|lane_event| *lane_event <= shown.playback.event)]
                .last()
                .copied()
                .unwrap_or(shown.playback.event)
        }
        _ => shown.playback.event,
    }
}

/// The Rust source files that the focused event executed. If it names no step: the file of the nearest event that
/// does.
pub fn source(shown: &Shown) -> Vec<SourceView> {
    let mut files: Vec<SourceView> = Vec::new();
    for_each_location(shown, event_for_code(shown), |location| {
        let index = files.iter().position(|view| view.file == location.file()).unwrap_or_else(|| {
            files.push(SourceView { file: location.file(), lit: Vec::new() });
            files.len() - 1
        });
        files[index].lit.push(location.line());
    });
    if files.is_empty() {
        let (focused, last) = (event_for_code(shown), shown.recording().last());
        let nearby_events = (1..=SEARCH_RADIUS).flat_map(|by| [focused.checked_sub(by), focused.checked_add(by)]);
        let mut file = None;
        let nearest_file = nearby_events.flatten().filter(|event| *event <= last).find_map(|event| {
            for_each_location(shown, event, |location| file = file.or(Some(location.file())));
            file
        });
        files.extend(nearest_file.map(|file| SourceView { file, lit: Vec::new() }));
    }
    files
}

/// Calls `visit` with each source location that produced an effect of the event, in the layers that are shown.
fn for_each_location(shown: &Shown, event: u32, mut visit: impl FnMut(&'static Location<'static>)) {
    let effects = shown.recording().replayed(event).step.effects;
    let is_shown = |layer: u8| layer == 0 || !shown.view.looks.folded;
    effects.steps.iter().filter(|step| is_shown(step.layer)).for_each(|step| visit(step.at));
    effects.ignored.iter().filter(|ignored| is_shown(ignored.layer)).for_each(|ignored| visit(ignored.at));
}

/// The pseudocode of each layer that is shown, with the lines that this event went through.
pub fn pseudocode<'a>(shown: &'a Shown) -> Vec<(&'a str, Vec<CodeLineView<'a>>)> {
    pseudocode_at(shown, event_for_code(shown))
}

pub(crate) fn pseudocode_at<'a>(shown: &'a Shown, event: u32) -> Vec<(&'a str, Vec<CodeLineView<'a>>)> {
    let replayed = shown.recording().replayed(event);
    let lower_layers = if shown.view.looks.folded { &[] } else { shown.recording().algorithm().uses() };
    let listing = |(layer, card): (usize, &'a CardOf<'a>)| {
        let steps = replayed.step.effects.steps.iter().filter(|step| usize::from(step.layer) == layer);
        let executed: Set<&str> = steps.map(|step| step.label).collect();
        let line = |line: &PseudocodeLine<&'a str>| CodeLineView {
            label: line.label,
            text: line.text,
            lit: executed.contains(line.label),
        };
        (card.name, card.pseudocode.iter().map(line).collect())
    };
    std::iter::once(shown.card()).chain(lower_layers.iter().copied()).enumerate().map(listing).collect()
}

/// Toggles the code beside the pictures: the Rust source if `is_source`, else the pseudocode.
pub(crate) fn toggle_code(player: &mut Player, is_source: bool) {
    if !check_not_comparing(player, "code") {
        return;
    }
    let looks = &mut player.view.looks;
    let is_shown = looks.code && looks.source == is_source;
    (looks.code, looks.source) = (!is_shown, is_source);
}

/// Whether `what` can be shown. While forks are compared it cannot, and a notice says so.
pub(crate) fn check_not_comparing(player: &mut Player, what: &str) -> bool {
    let is_allowed = player.comparison.compare.is_none();
    if !is_allowed {
        player.refuse(format!(
            "There's no room for the {what} while you're comparing forks. Press Esc to close the comparison first."
        ));
    }
    is_allowed
}
