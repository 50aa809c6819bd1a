//! Figure of a laboratory as SVG, and the dragging of its bars.

use std::cell::Cell;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::lab::{DragHandle, Figure, Move, MoveKind, Shape};
use crate::session::{Input, LabMessage};
use crate::ui::widgets::buttons::on_click_send;

/// Drag in the figure.
#[derive(Default)]
pub struct Drag {
    figure: NodeRef,
    /// While a grip (a draggable part of a bar) is held: its move, the pointer's x at the press, and the move's number
    /// as last sent.
    held_grip: Cell<Option<(Move, i32, usize)>>,
}

fn shapes(figure: &Figure, dispatch: &Callback<Input>) -> Html {
    let shape = |shape: &Shape| match shape {
        Shape::Path { class, outline, on_press: press } => {
            html! { <path class={*class} d={outline.clone()} onclick={press.map(|lab_move| on_click_send(dispatch, LabMessage::Play(lab_move)))} /> }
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

/// The figure on the page.
pub fn figure(figure: &Figure, label: String, drag: &Rc<Drag>, dispatch: &Callback<Input>) -> Html {
    let onpointermove = {
        let (drag, dispatch, Figure { width, height, drag_step, .. }) = (drag.clone(), dispatch.clone(), figure);
        let (width, height, drag_step) = (*width, *height, *drag_step);
        Callback::from(move |event: PointerEvent| {
            let (Some((lab_move, start_x, last_number)), Some(element)) =
                (drag.held_grip.get(), drag.figure.cast::<Element>())
            else {
                return;
            };
            let bounds = element.get_bounding_client_rect();
            let scale = (bounds.width() as f32 / width).min(bounds.height() as f32 / height);
            let number = lab_move
                .number
                .saturating_add_signed(((event.client_x() - start_x) as f32 / scale / drag_step) as isize);
            if number != last_number {
                drag.held_grip.set(Some((lab_move, start_x, number)));
                dispatch.emit(LabMessage::Play(lab_move.kind.with_number(number)).into());
            }
        })
    };
    let released_drag = drag.clone();
    let on_release = Callback::from(move |_: PointerEvent| released_drag.held_grip.set(None));
    html! {
        <svg ref={drag.figure.clone()} class="lab-figure" viewBox={view_box(figure)} role="group" aria-label={label}
            {onpointermove} onpointerup={on_release.clone()} onpointercancel={on_release}>
            { shapes(figure, dispatch) }
            { figure.handles.iter().enumerate().map(|(index, handle)| drag_handle(index, handle, drag, dispatch)).collect::<Html>() }
        </svg>
    }
}

fn drag_handle(index: usize, handle: &DragHandle, drag: &Rc<Drag>, dispatch: &Callback<Input>) -> Html {
    let select = move || Input::from(LabMessage::Play(MoveKind::Select.with_number(index)));
    let grip = |(outline, lab_move): &(String, Move)| {
        let (drag, dispatch, lab_move) = (drag.clone(), dispatch.clone(), *lab_move);
        let onpointerdown = Callback::from(move |event: PointerEvent| {
            // Without the capture a release outside the figure would be missed.
            let is_held = event.button() == 0
                && drag
                    .figure
                    .cast::<Element>()
                    .is_some_and(|figure| figure.set_pointer_capture(event.pointer_id()).is_ok());
            drag.held_grip.set(is_held.then_some((lab_move, event.client_x(), lab_move.number)));
            dispatch.emit(select());
        });
        html! { <path d={outline.clone()} {onpointerdown} /> }
    };
    html! {
        <g key={index} role="button" tabindex="0" aria-label={handle.label.clone()} aria-pressed={handle.is_selected.to_string()}
            onfocusin={dispatch.reform(move |_: FocusEvent| select().into())}>
            { for handle.grips.iter().map(grip) }
        </g>
    }
}
