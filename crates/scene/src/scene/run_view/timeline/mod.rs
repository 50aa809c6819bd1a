//! The space-time diagram before the now line: lanes, arrows, events, and their labels.

// In reading order. (Empty lines keep rustfmt from sorting them.)

pub mod message_text;

pub(super) mod placer;

pub(super) mod lanes;

mod story;

pub(crate) mod arrows;

mod crowding;

mod heads;

pub(super) mod events;

mod stamps;

pub(super) mod callouts;

mod labels;

mod message_labels;

mod label_places;

pub mod cuts;

mod choices;

pub(crate) mod preview;

use crate::model::compact_sort::compact_sort;

use super::clocks::stamp::shows_few_vectors;
use super::geometry::Geometry;
use super::legend::Symbol;
use super::options::{RunOptions, Screen};
use super::outline::Outline;
use super::spotlight::Lit;
use crate::model::{Role, RoleStyle};
use crate::scene::draw::display_list::{DisplayList, HitShape, HitTarget, ItemGroup};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::Rect;
use crate::scene::draw::theme::Hue;
use crate::scene::input::conditions::worlds_at_changes;
use crate::scene::input::palette::Palette;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::words::generic::message_name;
use crate::scene::words::sentence;
use arrows::{Arrow, Ending, Relevance};
use placer::Placer;

/// Something that is drawn with the diagram. Each method returns the symbols that the legend has to explain.
pub(super) trait Overlay {
    /// Draws under the lanes and the arrows. On a dense axis, it draws instead of them.
    fn draw_under(&self, list: &mut DisplayList, geometry: &Geometry, placer: &mut Placer) -> Vec<Symbol>;
    /// Draws over the events, before any label is placed.
    fn draw_over(
        &self,
        list: &mut DisplayList,
        geometry: &Geometry,
        marks: &[events::Mark],
        placer: &mut Placer,
    ) -> Vec<Symbol>;
    /// Writes minor texts, which give way to everything that has been drawn in these areas.
    fn draw_last(&self, list: &mut DisplayList, geometry: &Geometry, taken: Vec<Rect>);
}

/// Draws the diagram, and returns the symbols that the legend has to explain.
pub fn draw(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    outline: &Outline,
    options: &RunOptions,
    at_rest: &Geometry,
) -> Vec<Symbol> {
    draw_noting_labels(list, input, outline, options, at_rest).0
}

/// Like [`draw`], but also returns what each label belongs to and the index of its first item. The labels come last
/// in the list.
pub(crate) fn draw_noting_labels(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    outline: &Outline,
    options: &RunOptions,
    at_rest: &Geometry,
) -> (Vec<Symbol>, Vec<(HitTarget, usize)>) {
    draw_layered(list, input, outline, options, at_rest, (&Palette::of(input), None))
}

/// Like [`draw_noting_labels`], in these colors and with an overlay.
pub(super) fn draw_layered(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    outline: &Outline,
    options: &RunOptions,
    at_rest: &Geometry,
    (palette, overlay): (&Palette<'_>, Option<&dyn Overlay>),
) -> (Vec<Symbol>, Vec<(HitTarget, usize)>) {
    let geometry = at_rest.scrolled(input, outline, options);
    let first = geometry.axis.events().first().map_or(input.event, |(event, _)| event.saturating_sub(1));
    let worlds = if geometry.axis.is_dense { Vec::new() } else { worlds_at_changes(input, first, input.event) };
    let story = story::messages(input, outline, options, palette);
    let lit = Lit::of(input, outline, options);
    let opacity_of = |target: HitTarget| lit.as_ref().map_or(1.0, |lit| story::opacity(input, options, lit, target));
    let lay_out = |geometry: &Geometry, step_progress: f32, setbacks: Option<Vec<heads::Setback>>| {
        let mut arrows = arrows::lay_out(input, options, geometry, palette, &worlds, &story, step_progress);
        crowding::fade(&mut arrows, input, outline, options, geometry);
        let mut arrows = arrows::most_relevant(arrows);
        let setbacks = setbacks.unwrap_or_else(|| heads::setbacks(&arrows, geometry));
        heads::set_back(&mut arrows, &setbacks, input, step_progress);
        let mut marks = events::lay_out(input, outline, options, geometry, palette, &worlds, &arrows);
        let stamps = stamps::lay_out(input, options, geometry, &mut marks);
        stamps::shorten_arrows(&mut arrows, &marks, input);
        crowding::bend_around_events(&mut arrows, &marks, input, geometry);
        (arrows, marks, stamps, setbacks)
    };
    // Heads and labels are placed for the picture at rest and then move with it, so that they don't jump during a step.
    let is_moving = options.scroll_lag > 0.0 || input.moment.fract() > 0.0 || geometry.time.is_some();
    let resting = is_moving.then(|| lay_out(at_rest, 0.0, None));
    let setbacks = resting.as_ref().map(|(.., setbacks)| setbacks.clone());
    let (arrows, marks, stamps, _) = lay_out(&geometry, input.moment.fract(), setbacks);
    let snapshot = cuts::of_snapshot(input, options, &geometry);
    let is_snapshot = snapshot.is_some();
    let cuts = cuts::Cuts { all: if is_snapshot { snapshot.as_slice() } else { &options.cuts }, is_snapshot };
    let mut added = Vec::new();
    if shows_few_vectors(input) && !options.is_exported {
        added.push(Symbol::Note("Click an event to see its vector.".to_owned()));
    }
    let mut placer = Placer::new(at_rest);
    let first_hit = list.hits.len();
    list.group(ItemGroup::Clip(geometry.plot), |list| {
        cuts::tint_past(list, input, cuts, &geometry);
        added.extend(overlay.map(|overlay| overlay.draw_under(list, &geometry, &mut placer)).unwrap_or_default());
        if !geometry.axis.is_dense {
            lanes::draw(list, input, options, &geometry, &worlds, &mut placer);
        }
        draw_arrows(list, &arrows, crowding::least_highlighted(input, options, &geometry), &geometry, &opacity_of);
        marks.iter().for_each(|mark| mark.draw(list, geometry.sizes.scale));
        stamps.iter().for_each(|stamp| stamp.draw(list, geometry.sizes.scale));
    });
    if options.screen == Screen::Card {
        return (Vec::new(), Vec::new());
    }
    add_hits(list, input, (&arrows, &marks), (first_hit, geometry.plot));
    stamps.iter().for_each(|stamp| stamp.add_hit(list));
    let resting =
        resting.as_ref().map_or((&arrows, &marks, &stamps), |(arrows, marks, stamps, _)| (arrows, marks, stamps));
    resting.2.iter().for_each(|stamp| placer.block(stamp.area));
    cuts::draw(list, input, cuts, &geometry, &mut placer);
    let edge_texts = placer.texts().to_vec();
    added.extend(overlay.map(|overlay| overlay.draw_over(list, &geometry, &marks, &mut placer)).unwrap_or_default());
    let mut timestamps = placer.texts()[edge_texts.len()..].to_vec();
    timestamps.extend(stamps.iter().map(|stamp| stamp.area));
    choices::draw(list, options, (&arrows, &marks), &geometry, &mut placer);
    let (placed, callouts) =
        labels::Labeler { input, outline, options, geometry: at_rest, arrows: resting.0, marks: resting.1, placer }
            .place();
    let lit_mark = marks.iter().find(|mark| mark.event == input.event && lit.is_some());
    let area_of =
        |label: &labels::Label| Some(beside(label.moved_area((&arrows, &marks), &geometry)?, lit_mark, &geometry));
    let is_timestamp = |label: &&labels::Label| matches!(label.target, HitTarget::Event(event) if outline.step(event).is_some_and(|step| step.is_timestamp));
    timestamps.extend(placed.iter().filter(is_timestamp).filter_map(area_of));
    let mut starts = Vec::new();
    let mut taken = [edge_texts.as_slice(), &timestamps].concat();
    for callout in callouts.iter().rev() {
        starts.push((HitTarget::Event(callout.event), list.items.len()));
        taken.extend(callout.draw(list, &marks, &geometry));
    }
    // A message that has faded needs no name.
    for label in placed.iter().filter(|it| !matches!(it.target, HitTarget::Message(_)) || opacity_of(it.target) == 1.0)
    {
        starts.push((label.target, list.items.len()));
        let Some(area) = area_of(label) else { continue };
        // A label that has moved onto a timestamp gives way to it, and at a key step to any other.
        let obstacles = if lit.is_some() { &taken } else { &timestamps };
        if !is_moving || is_timestamp(&label) || !obstacles.iter().any(|other| other.intersects(&area)) {
            list.faded(opacity_of(label.target), |list| label.draw(list, area, &arrows, geometry.plot));
            taken.push(area);
        }
    }
    if let Some(overlay) = overlay {
        taken.extend(
            marks.iter().map(|mark| Rect::centred(mark.at, 0.0, 0.0).inflate(mark.radius(geometry.sizes.scale))),
        );
        overlay.draw_last(list, &geometry, taken);
    }
    let uncaptioned =
        marks.iter().filter(|mark| !starts.iter().any(|(target, _)| *target == HitTarget::Event(mark.event)));
    let holder = holder_symbol(input, &geometry, &marks);
    let usual = symbols(input, &arrows, holder.into_iter().chain(uncaptioned.filter_map(|mark| mark.symbol(input))));
    append_unambiguous(&mut added, usual);
    let has_yellow = marks.iter().any(|mark| mark.is_highlighted && mark.event == input.event);
    added.extend((has_yellow && crowding::is_watched(input, options, &geometry)).then_some(Symbol::ThisStep));
    (added, starts)
}

/// Draws the arrows, with yellow under those that are at least as relevant as `least`.
fn draw_arrows(
    list: &mut DisplayList,
    arrows: &[Arrow],
    least: Relevance,
    geometry: &Geometry,
    opacity_of: &dyn Fn(HitTarget) -> f32,
) {
    for arrow in arrows.iter().filter(|arrow| arrow.relevance >= least) {
        arrow.draw_highlight(list, geometry.sizes.scale);
    }
    // Of the messages that leave together, the first is what the step is about, so it goes on top.
    for together in arrows.chunk_by(|one, other| (one.from, one.relevance) == (other.from, other.relevance)) {
        for arrow in together.iter().rev() {
            list.faded(opacity_of(HitTarget::Message(arrow.serial)), |list| arrow.draw(list, geometry.sizes.scale));
        }
    }
}

/// The label of a message that has only just left would cover the event that sent it, so it moves on along time.
fn beside(area: Rect, mark: Option<&events::Mark>, geometry: &Geometry) -> Rect {
    let Some(mark) = mark.filter(|mark| area.distance(mark.at) < 2.0) else { return area };
    let gap = mark.radius(geometry.sizes.scale) + 3.0;
    match geometry.is_vertical() {
        true => Rect { y: mark.at.y + gap, ..area },
        false => Rect { x: (mark.at.x + gap).min(geometry.plot.right() - area.w), ..area },
    }
}

/// One symbol can't have two meanings, and the overlay's, in `added`, is the one that the user has asked for.
fn append_unambiguous(added: &mut Vec<Symbol>, mut usual: Vec<Symbol>) {
    let is_taken = |kind: &GlyphKind| added.iter().any(|it| matches!(it, Symbol::Relation(taken, ..) if taken == kind));
    usual.retain(|symbol| !matches!(symbol, Symbol::Event(kind, ..) if is_taken(kind)));
    added.append(&mut usual);
}

/// Makes the arrows and the events clickable. The hits from `first_hit` on end at the edge of the plot, except the events'.
fn add_hits(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    (arrows, marks): (&[Arrow], &[events::Mark]),
    (first_hit, plot): (usize, Rect),
) {
    for arrow in arrows {
        for ends in arrow.course().windows(2) {
            list.hit(HitShape::Segment(ends[0], ends[1]), HitTarget::Message(arrow.serial), describe(input, arrow));
        }
    }
    list.clip_hits(first_hit, &plot);
    for mark in marks {
        list.hit(
            HitShape::Circle(mark.at, 10.0),
            HitTarget::Event(mark.event),
            sentence::event_label(input, mark.event),
        );
    }
}

/// The legend's entry for a thick lane, if there is one.
fn holder_symbol(input: &SceneInput<'_>, geometry: &Geometry, marks: &[events::Mark]) -> Option<Symbol> {
    let is_holder = |role: &Role| role.style == RoleStyle::Holder;
    let earlier = || {
        let mut rows = marks.iter().filter_map(|mark| Some((mark.event, input.recording.row(mark.event)?)));
        let (event, row) = rows.rfind(|(_, row)| row.role == RoleStyle::Holder)?;
        input.recording.world_at(event).role(row.process)
    };
    let now = geometry.lanes.iter().find_map(|(process, _)| input.world.role(*process).filter(is_holder));
    let at_start = || {
        let world =
            input.recording.world_at(marks.first().filter(|_| !geometry.axis.is_dense)?.event.saturating_sub(1));
        geometry.lanes.iter().find_map(|(process, _)| world.role(*process).filter(is_holder))
    };
    let label = crate::sim::view_spec::holder_label(input.recording.algorithm().view_spec());
    now.or_else(earlier).or_else(at_start).map(|role| Symbol::Holder(label.unwrap_or(role.name)))
}

fn describe(input: &SceneInput<'_>, arrow: &Arrow) -> String {
    let on_its_way = input.recording.message(arrow.serial).filter(|_| matches!(arrow.ending, Ending::InFlight(_)));
    match on_its_way {
        // The usual sentence would say when the message will arrive.
        Some(row) => sentence::message_in_flight(input, row),
        None => sentence::message(input, arrow.serial),
    }
}

fn symbols(input: &SceneInput<'_>, arrows: &[Arrow], of_events: impl Iterator<Item = Symbol>) -> Vec<Symbol> {
    let mut colors: Vec<(_, Vec<String>)> = Vec::new();
    let is_named = |arrow: &&Arrow| !arrow.is_rejection || ![Hue::Magenta, Hue::Red].contains(&arrow.color);
    let mut requests_first: Vec<&Arrow> = arrows.iter().filter(is_named).collect();
    compact_sort(&mut requests_first, |arrow| (arrow.is_reply, arrow.serial));
    for arrow in requests_first {
        let Some(row) = input.recording.message(arrow.serial) else { continue };
        let name = match arrow.color {
            Hue::Red if row.forged => "forged message",
            Hue::Red => "received inside the cut, but sent outside it",
            _ => message_name(&**input.recording.algorithm(), row.kind),
        }
        .to_owned();
        match colors.iter_mut().find(|(color, _)| *color == arrow.color) {
            // The name of a reply is left out if it only repeats that of its request.
            Some((_, names))
                if names.len() >= 4
                    || names.iter().any(|known| name.starts_with(known) && (arrow.is_reply || *known == name)) => {}
            Some((_, names)) => names.push(name),
            None => colors.push((arrow.color, vec![name])),
        }
    }
    let shown = |is_shown: fn(&Arrow) -> bool, symbol: Symbol| arrows.iter().any(is_shown).then_some(symbol);
    let forms = [
        shown(|arrow| arrow.is_reply && !arrow.is_rejection, Symbol::Reply),
        shown(|arrow| arrow.is_rejection, Symbol::Rejection),
        shown(|arrow| matches!(arrow.ending, Ending::InFlight(_)), Symbol::InFlight),
        shown(|arrow| arrow.ending == Ending::Lost, Symbol::Lost),
        shown(|arrow| matches!(arrow.ending, Ending::Blocked(_)), Symbol::Blocked),
    ];
    let mut symbols: Vec<Symbol> = colors.into_iter().map(|(color, names)| Symbol::Messages(color, names)).collect();
    for symbol in forms.into_iter().flatten().chain(of_events) {
        let looks_the_same = |known: &Symbol| match (known, &symbol) {
            (Symbol::Event(known, ..), Symbol::Event(GlyphKind::Star, ..)) => *known == GlyphKind::Star,
            _ => *known == symbol,
        };
        if !symbols.iter().any(looks_the_same) {
            symbols.push(symbol);
        }
    }
    symbols
}
