//! Invisible buttons over the discs and the labeled messages of the canvas, so that the Tab key reaches them.
//!
//! Which marks there are is only known after the canvas has been laid out, so the buttons aren't in the virtual DOM.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::model::{Map, ProcessId};
use crate::scene::draw::hit::{Hit, HitShape, HitTarget, MIN_HIT_SIZE};
use crate::scene::draw::path::Rect;
use crate::scene::input::scene_input::Selection;
use crate::session::{Input, SelectionMessage};
use crate::ui::browser::browser;
use crate::ui::widgets::menu;

/// Id of the popover, which takes the focus when one of these buttons opens it.
pub const POPOVER_ID: &str = "touched";
/// Id of the fold in the popover of a process that holds its variables.
pub const VARIABLES_ID: &str = "all-variables";

const CONTAINER_ID: &str = "marks";
/// An attribute of the container: the id of the button that opened the popover.
const OPENER: &str = "data-opener";
/// A grid can have hundreds of processes. The arrow keys reach those beyond this number.
const MAX_PROCESS_BUTTONS: usize = 16;

/// The element that holds the buttons. `on_focus` is called when the focus enters or leaves one of them.
pub fn container(on_focus: Callback<FocusEvent>, dispatch: &Callback<Input>) -> Html {
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        let Some(button) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else { return };
        let selection = match target_of(&button.id()) {
            Some(HitTarget::Process(process)) => Selection::Process(ProcessId(process)),
            Some(HitTarget::Message(serial)) => Selection::Message(serial),
            _ => return,
        };
        dispatch.emit(SelectionMessage::Select(selection).into());
        // The popover exists only after the page has been rendered.
        wasm_bindgen_futures::spawn_local(async move {
            if let Some(container) = browser::element(CONTAINER_ID).filter(|_| browser::focus(POPOVER_ID)) {
                // This fails only for a name that no attribute can have.
                let _ = container.set_attribute(OPENER, &button.id());
            }
        });
    });
    let onfocusin = on_focus.reform(|event| {
        menu::close_open();
        event
    });
    html! {
        <div id={CONTAINER_ID} class="canvas-marks" role="group" aria-label="Processes and messages" {onclick}
            {onfocusin} onfocusout={on_focus}></div>
    }
}

/// The mark whose button has the focus.
pub fn focused() -> Option<HitTarget> {
    target_of(&browser::focused_element()?.id())
}

fn target_of(id: &str) -> Option<HitTarget> {
    match id.strip_prefix("mark-")?.split_once('-')? {
        ("process", number) => number.parse().ok().map(HitTarget::Process),
        ("message", number) => number.parse().ok().map(HitTarget::Message),
        _ => None,
    }
}

/// A button's id, area, and label.
pub type MarkButton = (String, Rect, String);

/// The buttons that these hits need, in the order of the Tab key.
fn wanted_buttons(hits: &[Hit]) -> Vec<MarkButton> {
    let (mut processes, mut messages) = (Map::new(), Map::new());
    for hit in hits {
        match (hit.id, hit.shape) {
            (HitTarget::Process(process), HitShape::Circle(center, radius)) if !processes.contains_key(&process) => {
                let side = (2.0 * radius).max(MIN_HIT_SIZE);
                processes.insert(process, (Rect::centred(center, side, side), hit.label.as_str()));
            }
            // An arrow consists of segments, so a rectangle is a label.
            (HitTarget::Message(serial), HitShape::Rect(label)) => {
                let area = Rect::centred(label.centre(), label.w.max(MIN_HIT_SIZE), label.h.max(MIN_HIT_SIZE));
                messages.insert(serial, (area, hit.label.as_str()));
            }
            _ => {}
        }
    }
    let processes = processes.iter().take(MAX_PROCESS_BUTTONS).map(|(id, mark)| (format!("mark-process-{id}"), mark));
    let messages = messages.iter().map(|(id, mark)| (format!("mark-message-{id}"), mark));
    processes.chain(messages).map(|(id, (area, label))| (id, *area, (*label).to_owned())).collect()
}

/// Adds, moves, and removes buttons to match the picture. A button that stays keeps the focus.
/// `placed` remembers the buttons between calls, because a step leaves most of them as they are.
pub fn update(hits: &[Hit], placed: &mut Vec<MarkButton>) -> Option<()> {
    let (container, wanted) = (browser::element(CONTAINER_ID)?, wanted_buttons(hits));
    let children = container.children();
    let existing: Vec<Element> = (0..children.length()).filter_map(|index| children.item(index)).collect();
    let is_wanted = |id: String| wanted.iter().any(|(wanted, ..)| *wanted == id);
    existing.iter().filter(|button| !is_wanted(button.id())).for_each(Element::remove);
    let mut next: Option<Element> = None;
    for mark @ (id, area, label) in wanted.iter().rev() {
        let button = match browser::element(id) {
            Some(button) if placed.contains(mark) => {
                next = Some(button);
                continue;
            }
            Some(button) => button,
            None => {
                let button = browser::document()?.create_element("button").ok()?;
                button.set_id(id);
                button.set_attribute("type", "button").ok()?;
                container.insert_before(&button, next.as_deref()).ok()?;
                button
            }
        };
        button.set_attribute("aria-label", label).ok()?;
        place(id, *area);
        next = Some(button);
    }
    *placed = wanted;
    let opener = container.get_attribute(OPENER).filter(|_| browser::element(POPOVER_ID).is_none())?;
    container.remove_attribute(OPENER).ok()?;
    (browser::has_lost_focus() && browser::focus(&opener)).then_some(())
}

/// Moves the element with this id over an area of the canvas.
pub fn place(id: &str, area: Rect) {
    let sides = [("left", area.x), ("top", area.y), ("width", area.w), ("height", area.h)];
    browser::set_style(id, &sides.map(|(name, length)| (name, format!("{length}px"))));
}
