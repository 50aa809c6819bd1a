//! The Network picture: the processes, their links, and the messages in flight at one moment.
//!
//! It takes the place of the diagram, beside the same state table or the state picture. It depends only on the run up
//! to the current event and on the time, so scrubbing, playback, and exported video agree.

// In reading order. (Empty lines keep rustfmt from sorting them.)

mod labels;

pub(crate) mod flight_path;

pub(crate) mod arranged;

pub mod partition;

mod sides;

pub mod parts;

mod groups;

mod layout;

mod room;

mod ring;

mod tree;

mod links;

mod processes;

mod clocks;

mod crowd;

mod flights;

mod capsule_text;

mod messages;

mod message_legend;

mod traces;

mod callouts;

mod pane;

mod recall;

pub(super) mod table;

pub use layout::MAX_CAPTIONED;

use crate::sim::view_spec::declared_layout;

use super::legend::{self, Symbol};
use super::options::RunOptions;
use super::outline::Outline;
use super::sizes::Sizes;
use super::spotlight::Lit;
use super::table::model::StateTable;
use super::{RunPicture, phases};
use crate::model::ProcessId;
use crate::scene::draw::display_list::{DisplayList, Fill, HitTarget, Stroke};
use crate::scene::draw::magnify::magnify;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::theme::Tone;
use crate::scene::input::palette::Palette;
use crate::scene::input::scene_input::SceneInput;
use crate::sim::{NetworkLayout, Shape};
use labels::Labels;
use layout::Layout;
use parts::cast::Cast;
use recall::Recalled;

/// The height of the strip above the network, where the page puts its controls. It is scaled like the symbols.
pub(super) const CONTROLS_HEIGHT: f32 = 44.0;
/// The picture's size on a laptop. One that is both wider and higher is magnified.
const USUAL_SIZE: Point = pt(1366.0, 400.0);
/// The share of the width that a live table may take if the processes have parts beside them.
const TABLE_SHARE_BESIDE_PARTS: f32 = 0.34;

/// Draws the network and the state table at this width and height. The outline must cover the current step.
pub fn network_view(input: &SceneInput<'_>, outline: &Outline, options: &RunOptions, size: (f32, f32)) -> RunPicture {
    let factor = magnification(options, size);
    let laid_out = (size.0 / factor, size.1 / factor);
    let mut picture = draw(input, outline, options, laid_out);
    magnify(&mut picture.list, factor);
    picture.geometry.magnify(factor);
    // The page compares this with its canvas, so it must have no rounding error.
    (picture.list.width, picture.list.height) = size;
    picture
}

/// The factor by which everything grows in a large window. An exported picture has the type size that was asked for.
fn magnification(options: &RunOptions, (width, height): (f32, f32)) -> f32 {
    if options.is_exported {
        return 1.0;
    }
    let fitting = (width / USUAL_SIZE.x).min(height / (USUAL_SIZE.y * Sizes::of(options.screen).scale));
    // It grows in steps, so that resizing a window needs only a few sizes of type.
    ((20.0 * fitting).floor() / 20.0).max(1.0)
}

fn draw(input: &SceneInput<'_>, outline: &Outline, options: &RunOptions, (width, height): (f32, f32)) -> RunPicture {
    let path = crowd::path_to_selected(input);
    // The captions come from the table, so it's planned even if it's hidden.
    let cast = Cast::of(input, outline, options);
    let table_share = options.table_share.or(cast.needs_room().then_some(TABLE_SHARE_BESIDE_PARTS));
    let with_table = RunOptions { hides_table: false, table_share, ..options.clone() };
    let (mut geometry, mut plan) = table::lay_out(input, outline, &with_table, &path, (width, height));
    let has_pane = options.pane.is_some();
    let has_table = !options.hides_table && !has_pane;
    let captions = (!has_table).then(|| table::hide(input, outline, options, &mut geometry, &mut plan));
    let recalled = Recalled::of((input, &cast), outline, options, width);
    let mut recalled_area = Rect::default();
    if has_pane || recalled.is_some() {
        let has_declared_layout =
            declared_layout(input.recording.algorithm().view_spec()).0 != NetworkLayout::Automatic;
        let needs_room = cast.needs_room() || has_declared_layout;
        recalled_area = pane::make_room(&mut geometry, options.pane, (needs_room, recalled.is_some()));
    }

    let mut list = DisplayList::new(width, height);
    list.fill_rect(Rect::new(0.0, 0.0, width, height), Fill::Solid(Tone::Panel));
    list.fill_rect(geometry.past(), Fill::Solid(Tone::Canvas));
    let (table, is_cut) = if has_table {
        table::draw(&mut list, (input, &cast), outline, options, &geometry, &plan)
    } else {
        (StateTable::default(), has_pane && pane::draw(&mut list, (input, &cast), outline, options, &geometry))
    };
    if let Some(recalled) = recalled {
        recalled.draw(&mut list, outline, recalled_area);
    }

    let mut network = Network::new((input, &cast), outline, options, geometry.plot, true);
    network.draw(&mut list, captions.as_ref().unwrap_or(&table), &path);
    if options.clock.is_none() && !options.hides_table {
        phases::draw(
            &mut list,
            &outline.drawn_phases(input.event),
            &geometry,
            phases::switch_width(input, options),
            false,
        );
    }
    let legend = legend::draw(&mut list, network.symbols, (&table, &plan), &geometry, input.names());
    list.line(pt(0.0, 0.5), pt(width, 0.5), Stroke::new(Tone::Hairline, 1.0));
    RunPicture { list, geometry, table, legend, min_width: 0.0, is_cut }
}

/// Draws a small network beside the table of a guide's figure. The figure's lanes already name the roles.
pub(super) fn draw_inset(list: &mut DisplayList, input: &SceneInput<'_>, outline: &Outline, area: Rect) {
    let options = RunOptions::default();
    let cast = Cast::of(input, outline, &options);
    Network::new((input, &cast), outline, &options, area, false).draw(list, &StateTable::default(), &[]);
}

/// What every layer of the network is drawn from.
struct Network<'a> {
    input: &'a SceneInput<'a>,
    cast: &'a Cast,
    outline: &'a Outline,
    options: &'a RunOptions,
    sizes: &'static Sizes,
    palette: Palette<'a>,
    /// The algorithm's ring or tree. No single process knows the whole structure, so its own view has none.
    shape: Option<Shape>,
    layout: Layout,
    /// Whether this is the whole picture, and not an inset.
    is_whole: bool,
    /// At a key step, what stays at full strength.
    lit: Option<Lit>,
    labels: Labels,
    /// The labels on the arrows of what a key step has sent. No capsule has to repeat them.
    named_on_arrows: Vec<String>,
    /// What the legend has to explain.
    symbols: Vec<Symbol>,
}

impl<'a> Network<'a> {
    fn new(
        (input, cast): (&'a SceneInput<'a>, &'a Cast),
        outline: &'a Outline,
        options: &'a RunOptions,
        area: Rect,
        is_whole: bool,
    ) -> Network<'a> {
        let sizes = Sizes::of(options.screen);
        let shape = input.viewpoint().is_none().then(|| input.world.shape(input.acting_process())).flatten();
        let shape = ring::declared_ring(input, cast).or(shape);
        let layout = Layout::new((input, cast), shape.as_ref(), (area, sizes), is_whole);
        let (palette, labels) = (Palette::of(input), Labels::within(area.inflate(2.0), shape.is_none()));
        let lit = Lit::of(input, outline, options);
        Network {
            input,
            cast,
            outline,
            options,
            sizes,
            palette,
            shape,
            layout,
            is_whole,
            lit,
            labels,
            named_on_arrows: Vec::new(),
            symbols: Vec::new(),
        }
    }

    /// Draws the layers from back to front. `path` is how a rumor reached the selected process.
    fn draw(&mut self, list: &mut DisplayList, table: &StateTable, path: &[ProcessId]) {
        let mut flights = self.flights();
        match self.lit.as_ref().filter(|_| self.hides_other_messages()) {
            // These all get labels, so the legend needn't name them.
            Some(lit) => flights.retain(|flight| lit.has_message(flight.serial)),
            None => self.explain_messages(&flights),
        }
        for (_, at) in self.layout.named_discs() {
            self.labels.block_disc(at, self.layout.outer_radius().max(self.layout.named_radius()));
        }
        self.draw_panels(list);
        self.draw_islands(list);
        let bands = self.draw_outlines(list);
        self.draw_ring(list, &flights);
        self.draw_links(list, &flights);
        let traces = self.draw_traces(list);
        let beliefs = self.draw_beliefs(list);
        self.draw_trails(list, &flights);
        if self.layout.is_crowd {
            self.draw_crowd(list, path);
            self.name_ends(list, &flights, path);
        }
        self.draw_processes(list);
        self.draw_parts(list, table);
        self.draw_clocks(list);
        self.draw_captions(list, table);
        self.draw_keys(list);
        // At a key step, its own message gets the first choice of a place.
        let (first, later) = traces.split_at(usize::from(self.lit.is_some()).min(traces.len()));
        if self.hides_other_messages() {
            self.draw_crosses_first(list, &mut flights);
        }
        if self.lit.is_some() {
            traces.iter().for_each(|trace| trace.keep_clear(&mut self.labels));
        }
        self.label_traces(list, (first, &[]));
        self.tag_beliefs(list, beliefs);
        self.tag_outlines(list, bands);
        self.label_traces(list, (later, first));
        self.draw_callouts(list);
        self.draw_messages(list, &flights);
    }

    fn explain(&mut self, symbol: Symbol) {
        if !self.symbols.contains(&symbol) {
            self.symbols.push(symbol);
        }
    }

    /// Whether only the messages of a key step are drawn. In a crowd or a blur, they only make sense all together.
    fn hides_other_messages(&self) -> bool {
        self.lit.is_some() && !self.layout.is_crowd && !self.is_too_fast()
    }

    /// How visible a process and its parts are. A crowd shows its state as a whole, so none of it fades.
    fn opacity_of_process(&self, process: ProcessId) -> f32 {
        self.lit.as_ref().filter(|_| !self.layout.is_crowd).map_or(1.0, |lit| lit.opacity_of(process))
    }

    /// Whether this is selected or under the pointer.
    fn is_pointed_at(&self, target: HitTarget) -> bool {
        self.input.hover == Some(target) || self.input.selection.hit() == Some(target)
    }
}

fn dot(one: Point, other: Point) -> f32 {
    one.x * other.x + one.y * other.y
}
