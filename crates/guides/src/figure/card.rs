//! The Network picture on a guide's summary card.

use orrery::scene::draw::display_list::DisplayList;
use orrery::scene::draw::text::FontTable;
use orrery::scene::input::scene_input::SceneInput;
use orrery_scene::internal::{ColumnChoice, Outline, RunOptions, network_view};

use super::{legibility, svg};
use crate::fields::Field;
use crate::runs::Run;
use crate::text::Writer;

/// The size of the picture in a window of 1366 px.
const SIZE: (f32, f32) = (408.0, 240.0);
/// With more than three processes, the captions need more room. The page shrinks this picture to the same width.
const LARGE_SIZE: (f32, f32) = (436.0, 300.0);

/// Draws `picture: SCENARIO, ANCHOR`. Returns the picture, and the id of its scenario.
pub fn card_picture(writer: &mut Writer<'_>, algorithm: &str, field: Field<'_>) -> Result<(String, String), String> {
    let (run, event) = card_moment(algorithm, field.value)?;
    let input = SceneInput::at(&run.recording, event, &FontTable);
    let size = if input.process_count() > 3 { LARGE_SIZE } else { SIZE };
    let list = bare_network(&input, run.document.origin.clone(), RunOptions::default(), size);
    if let Some(fault) = legibility::fault(&list) {
        writer.mistakes.add(field.line, format!("{fault}; choose another moment"));
    }
    let label = format!("A network of {} processes.", input.process_count());
    let picture = svg::frame(&list, "network", &label, &svg::shapes(&list));
    writer.pictures.push(("card".to_owned(), list));
    Ok((picture, run.document.origin.clone().unwrap_or_default()))
}

/// Reads `SCENARIO, ANCHOR`, and returns that run and event.
pub fn card_moment(algorithm: &str, text: &str) -> Result<(Run, u32), String> {
    let (scenario, anchor) = text.split_once(',').ok_or("expected \"picture: SCENARIO, ANCHOR\"")?;
    let run = Run::of_scenario(algorithm, scenario.trim())?;
    let event = run.anchor(anchor.trim())?;
    Ok((run, event))
}

/// The Network picture of a scenario, without the table and the legend.
pub fn bare_network(
    input: &SceneInput<'_>,
    scenario: Option<String>,
    options: RunOptions,
    size: (f32, f32),
) -> DisplayList {
    let outline = Outline::of(input.recording, &ColumnChoice { scenario, ..ColumnChoice::default() }, input.event);
    let options = RunOptions { hides_table: true, hides_legend: true, is_exported: true, ..options };
    network_view(input, &outline, &options, size).list
}
