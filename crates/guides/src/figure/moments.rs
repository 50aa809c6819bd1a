//! Draws a figure that has one state picture, or one Network picture, for each of its steps.

use orrery_player::demo::figure::spec::NARROW;
use orrery_scene::scene::draw::display_list::DisplayList;
use orrery_scene::scene::draw::text::FontTable;
use orrery_scene::scene::input::scene_input::SceneInput;
use orrery_scene::scene::run_view::network::network_view;
use orrery_scene::scene::run_view::options::{Picture, RunOptions};
use orrery_scene::scene::run_view::state::state_figure;
use orrery_scene::scene::run_view::state::words::describe_picture;
use orrery_sim::sim::{Shape, TreeLinkKind};

use super::block::FigureBlock;
use super::{legibility, svg};
use crate::text::Writer;

/// The size of a panel with Network, which a phone can still shrink to its width.
const NETWORK_PANEL: (f32, f32) = (428.0, 320.0);

/// The pictures side by side, with each step's text under its own.
pub(super) fn moments(
    writer: &mut Writer<'_>,
    block: &FigureBlock<'_>,
    picture: Picture,
    steps: &[String],
    (line, number): (usize, usize),
) -> Option<String> {
    let drawn = block.events.iter().map(|event| draw(block, picture, *event)).collect();
    let drawn: Vec<(DisplayList, String)> = writer.mistakes.check(line, drawn)?;
    let height = drawn.iter().map(|(list, _)| list.height).fold(0.0, f32::max);
    let mut items = String::new();
    for (((mut list, label), step), position) in drawn.into_iter().zip(steps).zip(1..) {
        list.height = height;
        if let Some(fault) = legibility::fault(&list) {
            writer
                .mistakes
                .add(line, format!("in step {position}, {fault}; shorten the text, or choose another event"));
        }
        items += &format!("<li>{}<div>{step}</div></li>", svg::frame(&list, "moment", &label, &svg::shapes(&list)));
        writer.pictures.push((format!("figure-{number}-step-{position}"), list));
    }
    let class = match steps.len() {
        1 => "whole",
        3 => "thirds",
        _ => "halves",
    };
    Some(format!("<ol class=\"tables {class}\">{items}</ol>"))
}

fn describe_network(input: &SceneInput<'_>) -> String {
    let mut text = format!("A network of {} processes.", input.process_count());
    let names = input.names();
    match input.world.shape(None) {
        Some(Shape::Tree(tree)) => {
            for link in &tree.links {
                let relation = match link.kind {
                    TreeLinkKind::Parent => "points to",
                    TreeLinkKind::Branch => "is linked to",
                    TreeLinkKind::Lazy | TreeLinkKind::Unused => continue,
                };
                text += &format!(" {} {relation} {}.", names.of(link.ends.0), names.of(link.ends.1));
            }
        }
        Some(Shape::Ring(ring)) => {
            text.extend(
                ring.nodes
                    .iter()
                    .map(|node| format!(" {} is at {} on the ring.", names.of(node.process), node.position)),
            );
        }
        None => {}
    }
    text
}

/// The picture after an event, and its text alternative.
fn draw(block: &FigureBlock<'_>, picture: Picture, event: u32) -> Result<(DisplayList, String), String> {
    let input = SceneInput::at(&block.run.recording, event, &FontTable);
    if picture == Picture::Network {
        let options = RunOptions { hides_table: true, is_exported: true, ..RunOptions::default() };
        let list = network_view(&input, &block.outline, &options, NETWORK_PANEL).list;
        return Ok((list, describe_network(&input)));
    }
    let figure = state_figure(&input, NARROW).ok_or("this algorithm has no state picture; remove \"view: picture\"")?;
    match figure.data.failure {
        Some(failure) => Err(failure),
        None if figure.is_cut => {
            Err(format!("at event {event}, the picture doesn't fit on a phone; shorten its labels"))
        }
        None => Ok((figure.list, describe_picture(&figure.data))),
    }
}
