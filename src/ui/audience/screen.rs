//! The screen of a presentation: its blank cover, the marks around the pointer, and the full screen.

use std::cell::Cell;

use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, PointerEvent};
use yew::prelude::*;

use crate::player::Shown;
use crate::session::{Input, PresentMessage};
use crate::ui::browser::browser;

/// A cover that blanks the screen during a presentation, if it is switched on.
pub fn curtain(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    if !shown.view.presenting.is_some_and(|presenting| presenting.curtain) {
        return html! {};
    }
    let dispatch = dispatch.clone();
    html! {
        <button type="button" class="curtain" aria-label="The screen is blank. Press B to show the run again"
            onclick={Callback::from(move |_: MouseEvent| dispatch.emit(PresentMessage::Curtain.into()))}></button>
    }
}

/// Number of dots in the trail of the pointer: about a second of its movement.
const TRAIL_DOTS: u32 = 14;
/// Distance between two dots of the trail, px.
const TRAIL_SPACING_PX: f64 = 18.0;

/// Marks that show the audience where the pointer is: a spotlight if it is on, a ring, and a trail of dots that fade.
pub fn pointer_overlay(shown: &Shown, overlay_ref: &NodeRef) -> Html {
    let has_spotlight = shown.view.presenting.is_some_and(|presenting| presenting.spot);
    html! {
        <div class="pointer" ref={overlay_ref.clone()} aria-hidden="true">
            <div class={classes!("spot", has_spotlight.then_some("is-on"))}></div>
            <div class="ring"></div>
            { for (0..TRAIL_DOTS).map(|_| html! { <i class="trail"></i> }) }
        </div>
    }
}

thread_local! {
    /// Counter of the trail's next dot, and the x and y of the last one.
    static TRAIL_HEAD: Cell<(u32, f64, f64)> = const { Cell::new((0, 0.0, 0.0)) };
}

/// Moves the ring and the spotlight to the pointer, and leaves a dot when it has come far enough. The dots fade by
/// themselves, so nothing moves when the pointer does not.
pub fn follow_pointer(overlay: &NodeRef, event: &PointerEvent) {
    let Some(overlay) = overlay.cast::<HtmlElement>() else { return };
    let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
    let parts = overlay.children();
    let part = |index: u32| parts.item(index).and_then(|part| part.dyn_into::<HtmlElement>().ok());
    let move_here = |part: &HtmlElement| {
        // These properties exist everywhere; without them there is merely no ring.
        let _ = part.style().set_property("transform", &format!("translate({x}px, {y}px)"));
        let _ = part.style().set_property("visibility", "visible");
    };
    [0, 1].into_iter().filter_map(part).for_each(|part| move_here(&part));
    let (next_dot, last_x, last_y) = TRAIL_HEAD.get();
    if (x - last_x).abs().max((y - last_y).abs()) < TRAIL_SPACING_PX || browser::prefers_reduced_motion() {
        return;
    }
    TRAIL_HEAD.set(((next_dot + 1) % (2 * TRAIL_DOTS), x, y));
    if let Some(dot) = part(2 + next_dot % TRAIL_DOTS) {
        move_here(&dot);
        // Switching to an animation with another name restarts the fade.
        dot.set_class_name(if next_dot < TRAIL_DOTS { "trail is-odd" } else { "trail is-even" });
    }
}

/// Takes the ring away once the pointer has left the picture, where it would look like a part of the run.
pub fn hide_ring(overlay: &NodeRef) {
    let ring = overlay.cast::<HtmlElement>().and_then(|overlay| overlay.children().item(1));
    if let Some(ring) = ring.and_then(|ring| ring.dyn_into::<HtmlElement>().ok()) {
        let _ = ring.style().remove_property("visibility");
    }
}

/// Asks for the whole screen, or gives it back. A browser may refuse; then the page fills its window.
pub fn set_full_screen(on: bool) {
    let Some(document) = browser::document() else { return };
    let target: Option<(wasm_bindgen::JsValue, &str)> = if on {
        document.document_element().map(|root| (root.into(), "requestFullscreen"))
    } else {
        browser::is_full_screen().then(|| (document.into(), "exitFullscreen"))
    };
    let Some((owner, method)) = target else { return };
    if let Ok(promise) = browser::call_method(&owner, method, &[]) {
        // A refusal would otherwise be reported as an error that nobody handled.
        let promise = js_sys::Promise::resolve(&promise);
        wasm_bindgen_futures::spawn_local(async move {
            let _ = wasm_bindgen_futures::JsFuture::from(promise).await;
        });
    }
}
