//! The pictures of a problem, with the blanks and buttons that lie on the events of a drawing.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::fields;
use crate::lesson::practice::{Entry, Figure, items};
use crate::paint::colours::Colours;
use crate::paint::svg::SvgOptions;
use crate::recorded::{RecordedCut, RecordedRun};
use crate::scene::draw::display_list::{DisplayList, Fill, Stroke};
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::text::FontTable;
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::drawing::{DrawingLayout, DrawingOptions, drawing};
use crate::session::lesson::problem::ProblemView;
use crate::session::{Input, ProblemMessage};
use crate::ui::browser::browser;
use crate::ui::canvas::export::svg_node;
use crate::ui::run_page::picture::sheet::NARROW_WINDOW_QUERY;
use crate::ui::widgets::buttons::on_click_send;

/// The space for a drawing on a laptop, in pixels. The style sheet scales it from there.
const SPACE: (f32, f32) = (940.0, 360.0);
/// The space on a phone. In a drawing that needs more, time runs downward.
const NARROW_SPACE: (f32, f32) = (480.0, 320.0);
const DOWNWARD_WIDTH: f32 = 380.0;
/// The distance between the rows of a downward drawing, and the same if a blank has to fit in between.
const ROW_STEP: f32 = 30.0;
const BLANK_ROW_STEP: f32 = 80.0;
/// The margin after the lanes, in pixels.
const END_MARGIN: f32 = 24.0;
/// In a tall window, each pixel of a picture may grow to this many `vh`.
const SCALE_PER_VH: f32 = 0.15;
/// A picture scrolls instead of shrinking further than this.
const MIN_SCALE: f32 = 0.8;

pub fn picture(
    view: &ProblemView<'_>,
    figure: &Figure,
    colours: &Rc<Colours>,
    dispatch: &Callback<Input>,
) -> Option<Html> {
    let (list, spots) = match figure {
        Figure::Drawing(run, control_messages) => answered_drawing(view, run, control_messages, dispatch),
        Figure::Picture(pictures, _) if browser::matches_media(NARROW_WINDOW_QUERY) => {
            (pictures[1].clone(), Vec::new())
        }
        _ => (figure.picture(SPACE.0)?, Vec::new()),
    };
    let image = svg_node(&list, colours, &SvgOptions::default())?;
    image.unchecked_ref::<Element>().set_attribute("aria-label", &figure.description()).ok()?;
    let (points, controls): (Vec<Point>, Vec<Html>) = spots.into_iter().unzip();
    Some(html! {
        <Overlay size={pt(list.width, list.height)} {points}><div>{ Html::VRef(image) }</div>{ for controls }</Overlay>
    })
}

/// The drawing with the student's answer in it, and the controls with their positions.
fn answered_drawing(
    view: &ProblemView<'_>,
    run: &RecordedRun,
    control_messages: &[u32],
    dispatch: &Callback<Input>,
) -> (DisplayList, Vec<(Point, Html)>) {
    let fields = &view.state.problem.fields;
    let mut drawn = run.clone();
    for (field, text) in fields.iter().zip(&view.texts) {
        if let Some(event) = field.event {
            // Its blank has the name.
            drawn.events[event as usize].name = Box::default();
        }
        if let (Entry::Cut(lanes), false) = (&field.entry, text.is_empty()) {
            let inside = |lane: &Vec<String>| {
                lane.iter().position(|name| items(text).contains(&name.as_str())).map_or(0, |last| last as u32 + 1)
            };
            drawn.cuts.push(RecordedCut { name: String::new(), inside: lanes.iter().map(inside).collect() });
        }
    }

    // On a phone, time runs downward if the lanes or the blanks don't fit across the screen.
    let draw = |downward_step: Option<f32>, space: (f32, f32)| {
        let control_messages = control_messages.to_vec();
        let options = DrawingOptions { cuts: true, downward_step, control_messages, ..DrawingOptions::default() };
        drawing(&drawn, &options, &FontTable, space)
    };
    let is_phone = browser::matches_media(NARROW_WINDOW_QUERY);
    let across = draw(None, if is_phone { NARROW_SPACE } else { SPACE });
    let has_vectors = fields.iter().any(|field| matches!(field.entry, Entry::Vector(_)));
    let is_downward = is_phone && (has_vectors || across.1.width > NARROW_SPACE.0);
    let has_blanks = fields.iter().any(|field| field.event.is_some());
    let row_step = if has_blanks { BLANK_ROW_STEP } else { ROW_STEP };
    let (lines, layout) = if is_downward { draw(Some(row_step), (DOWNWARD_WIDTH, 0.0)) } else { across };

    // The picture ends where its lanes do.
    let lanes_height = 2.0 * layout.top + layout.pitch * (run.processes.len() as f32 - 1.0);
    let width = if is_downward { layout.width } else { layout.end() + END_MARGIN };
    let height = if is_downward || !run.notes.is_empty() { layout.height } else { lanes_height };
    let mut list = DisplayList::new(width, height);
    highlight(&mut list, view, run, &layout);
    list.place(lines, pt(0.0, 0.0));

    let mut spots = Vec::new();
    for (index, field) in fields.iter().enumerate() {
        if let Some(event) = field.event {
            let class = classes!(
                "exam-spot",
                "exam-blank",
                (is_downward || has_room_below(run, event)).then_some("is-below"),
                is_downward.then_some("is-on-lane"),
                fields::state_class(view, index)
            );
            let label = html! { <span class="exam-label">{ field.label.clone() }{ fields::mark(view, index) }</span> };
            spots.push((
                layout.event(run, event),
                html! { <label {class}>{ fields::input(view, index, dispatch) }{ label }</label> },
            ));
        }
        for name in field.entry.options().into_iter().filter(|_| view.is_editable) {
            let Some((from, to)) = ends_of(run, &layout, &name) else { continue };
            let onclick = on_click_send(dispatch, ProblemMessage::Toggle(index as u16, name.clone()));
            // The keyboard and screen readers use the same options in the panel. Arrows often cross at their middles.
            let class = classes!("exam-spot", "exam-target", (from != to).then_some("is-message"));
            spots
                .push((from.lerp(to, 0.36), html! { <span {class} title={name} aria-hidden="true" {onclick}></span> }));
        }
    }
    (list, spots)
}

/// The two ends of the message with this name, or twice the position of the event with it.
fn ends_of(run: &RecordedRun, layout: &DrawingLayout, name: &str) -> Option<(Point, Point)> {
    let at = |name: &str| {
        run.events.iter().position(|event| &*event.name == name).map(|event| layout.event(run, event as u32))
    };
    let (from, to) = name.split_once('→').unwrap_or((name, name));
    at(from).zip(at(to))
}

/// What goes under the drawing: the selected events and messages, and those of the current step.
fn highlight(list: &mut DisplayList, view: &ProblemView<'_>, run: &RecordedRun, layout: &DrawingLayout) {
    let blanks = view.state.problem.fields.iter().zip(&view.texts);
    let chosen = blanks.filter(|(field, _)| matches!(field.entry, Entry::Set(_))).flat_map(|(_, text)| items(text));
    for (from, to) in view.focus.iter().filter_map(|name| ends_of(run, layout, name)) {
        list.line(from, to, Stroke::new(Tone::Selection, 12.0));
        for at in [from, to] {
            list.circle(at, 11.0, Some(Fill::Solid(Tone::Selection)), Some(Stroke::new(Tone::Ink0, 1.0)));
        }
    }
    for (from, to) in chosen.filter_map(|name| ends_of(run, layout, name)) {
        match from == to {
            true => list.circle(from, 11.0, None, Some(Stroke::new(Tone::Ink0, 3.0))),
            false => list.faded(0.35, |list| list.line(from, to, Stroke::new(Tone::Hue(Hue::Blue), 10.0))),
        }
    }
}

/// Whether an event's blank goes under its lane, because that is the last lane or the event's arrow is above it.
fn has_room_below(run: &RecordedRun, event: u32) -> bool {
    let event = &run.events[event as usize];
    let messages = event.sends.iter().chain(&event.receives).filter_map(|message| run.message(*message));
    let mut ends = messages.flat_map(|message| [message.from, message.to]).flatten();
    event.process.index() + 1 == run.processes.len() || ends.any(|end| end < event.process)
}

#[derive(PartialEq, Properties)]
struct OverlayProps {
    size: Point,
    /// The position in the picture of each `.exam-spot` among the children.
    points: Vec<Point>,
    children: Html,
}

/// Lays controls over a picture. The content security policy forbids `style` attributes, so it does that after rendering.
struct Overlay(NodeRef);

impl Component for Overlay {
    type Message = ();
    type Properties = OverlayProps;

    fn create(_: &Context<Self>) -> Overlay {
        Overlay(NodeRef::default())
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        html! { <div class="exam-picture" ref={self.0.clone()}>{ ctx.props().children.clone() }</div> }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        self.place(ctx.props());
    }
}

impl Overlay {
    fn place(&self, OverlayProps { size, points, .. }: &OverlayProps) -> Option<()> {
        let frame = self.0.cast::<HtmlElement>()?;
        frame.style().set_property("min-width", &format!("{}px", size.x * MIN_SCALE)).ok()?;
        frame.style().set_property("max-width", &format!("max({}px, {}vh)", size.x, size.x * SCALE_PER_VH)).ok()?;
        let spots = frame.query_selector_all(".exam-spot").ok()?;
        for (index, point) in (0..).zip(points) {
            let style = spots.item(index)?.dyn_into::<HtmlElement>().ok()?.style();
            style.set_property("left", &format!("{}%", 100.0 * point.x / size.x)).ok()?;
            style.set_property("top", &format!("{}%", 100.0 * point.y / size.y)).ok()?;
        }
        Some(())
    }
}
