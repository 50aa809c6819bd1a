//! Figure of a laboratory as SVG, and the dragging of its bars.

use std::cell::Cell;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::lab::{Figure, Handle, Move, MoveKind, Shape};
use crate::session::{LabMessage, SessionMessage};
use crate::ui::layout::header::emit;

/// Drag in the figure.
#[derive(Default)]
pub struct Drag {
    figure: NodeRef,
    /// The move of what is held, where the pointer took it, and the number that was sent last.
    held: Cell<Option<(Move, i32, usize)>>,
}

fn shapes(figure: &Figure, act: &Callback<SessionMessage>) -> Html {
    let shape = |shape: &Shape| match shape {
        Shape::Path { class, outline, press } => {
            html! { <path class={*class} d={outline.clone()} onclick={press.map(|made| emit(act, LabMessage::Play(made)))} /> }
        }
        Shape::Text { class, position: at, text } => {
            html! { <text class={*class} x={at.0.to_string()} y={at.1.to_string()} aria-hidden="true">{ text.clone() }</text> }
        }
    };
    figure.shapes.iter().map(shape).collect()
}

fn view_box(figure: &Figure) -> String {
    format!("0 0 {} {}", figure.width, figure.height)
}

/// The figure on a card.
pub fn thumbnail(figure: &Figure, act: &Callback<SessionMessage>) -> Html {
    html! { <svg class="lab-figure" viewBox={view_box(figure)} aria-hidden="true">{ shapes(figure, act) }</svg> }
}

/// The figure on the page.
pub fn figure(figure: &Figure, label: String, drag: &Rc<Drag>, act: &Callback<SessionMessage>) -> Html {
    let onpointermove = {
        let (drag, act, Figure { width, height, drag_step: step, .. }) = (drag.clone(), act.clone(), figure);
        let (width, height, step) = (*width, *height, *step);
        Callback::from(move |event: PointerEvent| {
            let (Some((made, start, last)), Some(element)) = (drag.held.get(), drag.figure.cast::<Element>()) else {
                return;
            };
            let room = element.get_bounding_client_rect();
            let scale = (room.width() as f32 / width).min(room.height() as f32 / height);
            let number = made.number.saturating_add_signed(((event.client_x() - start) as f32 / scale / step) as isize);
            if number != last {
                drag.held.set(Some((made, start, number)));
                act.emit(LabMessage::Play(made.kind.with(number)).into());
            }
        })
    };
    let held = drag.clone();
    let release = Callback::from(move |_: PointerEvent| held.held.set(None));
    html! {
        <svg ref={drag.figure.clone()} class="lab-figure" viewBox={view_box(figure)} role="group" aria-label={label}
            {onpointermove} onpointerup={release.clone()} onpointercancel={release}>
            { shapes(figure, act) }
            { figure.handles.iter().enumerate().map(|(place, one)| handle(place, one, drag, act)).collect::<Html>() }
        </svg>
    }
}

fn handle(place: usize, handle: &Handle, drag: &Rc<Drag>, act: &Callback<SessionMessage>) -> Html {
    let select = move || SessionMessage::from(LabMessage::Play(MoveKind::Select.with(place)));
    let grip = |(outline, made): &(String, Move)| {
        let (drag, act, made) = (drag.clone(), act.clone(), *made);
        let onpointerdown = Callback::from(move |event: PointerEvent| {
            // Without the capture nobody would hear of a release outside the figure.
            let is_held = event.button() == 0
                && drag
                    .figure
                    .cast::<Element>()
                    .is_some_and(|figure| figure.set_pointer_capture(event.pointer_id()).is_ok());
            drag.held.set(is_held.then_some((made, event.client_x(), made.number)));
            act.emit(select());
        });
        html! { <path d={outline.clone()} {onpointerdown} /> }
    };
    html! {
        <g key={place} role="button" tabindex="0" aria-label={handle.label.clone()} aria-pressed={handle.is_selected.to_string()}
            onfocusin={act.reform(move |_: FocusEvent| select())}>
            { for handle.grips.iter().map(grip) }
        </g>
    }
}
