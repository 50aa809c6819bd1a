//! The panels over the run, and the results that take the place of its picture.

pub mod about;
pub mod check;
pub mod exercise;
pub mod history;
pub mod keys;
mod legend;
pub mod record;
pub mod share;
pub mod states;
pub mod sweep;

use yew::html::Scope;
use yew::prelude::*;

use crate::player::Shown;
use crate::player::interfere::fault_form::{fault_form_groups, target_field};
use crate::player::message::Panel;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::route::Page;
use crate::session::{DeckSource, Input, Session, SpeakerMessage};
use crate::ui::app::{App, SharedSession};
use crate::ui::canvas::export;
use crate::ui::run_page::drawer;
use crate::ui::search;
use crate::ui::side_by_side::dialogs::SideBySideDialog;
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::fields;
use crate::ui::widgets::icon::icon;

pub fn panel(
    session: &Session,
    link: &Scope<App>,
    dispatch: &Callback<Input>,
    (uses_single_keys, shows_all_keys): (bool, bool),
    film_progress: Option<f64>,
    shared: &SharedSession,
) -> Html {
    let visible = session.visible();
    let recorded = visible.recording().algorithm().recorded();
    let (name, content) = match session.view.panel {
        Panel::None => return html! {},
        // These are in the drawer.
        Panel::Forks | Panel::Setup | Panel::Events | Panel::Why => return html! {},
        // These are results.
        Panel::States | Panel::Check | Panel::History | Panel::Sweep => return html! {},
        Panel::Search => {
            return html! { <search::Search session={shared.clone()} dispatch={dispatch.clone()} /> };
        }
        Panel::SideBySide => {
            return html! { <SideBySideDialog session={shared.clone()} dispatch={dispatch.clone()} /> };
        }
        Panel::Card if recorded.is_some() => {
            ("About this run", recorded.map_or(html! {}, |run| record::panel(session, run, dispatch)))
        }
        Panel::Interfere => ("More faults", fault_forms(visible, dispatch)),
        Panel::Card => ("About this algorithm", about::panel(session, dispatch)),
        Panel::Keys => ("Keyboard shortcuts", keys::panel(session, link, uses_single_keys, shows_all_keys)),
        Panel::Exercise => ("Write a question", exercise::panel(session, dispatch)),
        Panel::Share if session.current_route().page == Page::Draw => {
            ("Share this drawing", share::drawing_panel(&session.workspace.drawing, link))
        }
        Panel::Share => ("Share or save this run", share::panel(session, shared, link)),
        Panel::Picture => (
            "Export or print",
            html! { <>{ slides_section(dispatch) }{ export::panel(visible, link, film_progress) }</> },
        ),
        Panel::Legend => ("Legend", legend::legend_panel(session)),
    };
    let wide = matches!(session.view.panel, Panel::Card | Panel::Interfere | Panel::Legend);
    // The legend has nothing focusable, so its body must take the focus to be scrolled by keyboard.
    let needs_focus = session.view.panel == Panel::Legend;
    html! {
        <div class="veil" onclick={on_click_send(dispatch, Input::Close)}>
            // The key resets the scroll position when another panel opens.
            <div key={session.view.panel as usize} class={classes!("panel", wide.then_some("is-wide"))} role="dialog" aria-modal="true" aria-label={name}
                onclick={Callback::from(|event: MouseEvent| event.stop_propagation())}>
                <div class="panel-head">
                    <h2>{ name }</h2>
                    <button type="button" id="panel-first" aria-label="Close" title="Close (Escape)" onclick={on_click_send(dispatch, Input::Close)}>
                        { icon(GlyphKind::IconClose) }
                    </button>
                </div>
                <div class="panel-body" tabindex={needs_focus.then_some("0")}>{ content }</div>
            </div>
        </div>
    }
}

/// A result that needs more room than the drawer has, with the chip that brings the picture back.
pub fn result(app: &App, dispatch: &Callback<Input>) -> Option<Html> {
    let session = &*app.session.borrow();
    let hidden = drawer::hidden_notice(session.visible(), session.view.panel, dispatch);
    let (name, content) = match session.view.panel {
        Panel::States => ("Global states", hidden.unwrap_or_else(|| states::panel(session, dispatch))),
        Panel::Check => ("Find a bug (model checking)", hidden.unwrap_or_else(|| check::panel(session, dispatch))),
        Panel::Sweep => ("Many seeds", hidden.unwrap_or_else(|| sweep::panel(session, dispatch))),
        Panel::History => {
            let canvas_inputs = (&app.session, &app.stage.palette.colours);
            ("Client history", hidden.unwrap_or_else(|| history::panel(session, canvas_inputs, dispatch)))
        }
        _ => return None,
    };
    Some(html! {
        // The key resets the scroll position when another result opens.
        <section key={session.view.panel as usize} class="panel result" aria-label={name}>
            <div class="panel-head">
                <h2>{ name }</h2>
                <button type="button" id="panel-first" class="fault-chip" aria-label="Close" title="Back to the run (Escape)" onclick={on_click_send(dispatch, Input::Close)}>
                    { "Close" }{ icon(GlyphKind::IconClose) }
                </button>
            </div>
            <div class="panel-body">{ content }</div>
        </section>
    })
}

fn slides_section(dispatch: &Callback<Input>) -> Html {
    let onclick = on_click_send(dispatch, Input::Speaker(SpeakerMessage::Preview(Some(DeckSource::Run))));
    html! {
        <div class="slides-export">
            <p>{ "Each key event can have its own 16:9 slide." }</p>
            <button type="button" class="boxed" {onclick}>{ icon(GlyphKind::IconPresent) }{ "Save the slides as a PDF" }</button>
        </div>
    }
}

/// Panel of the fault forms, for faults that need numbers.
fn fault_forms(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let groups = fault_form_groups(shown);
    html! {
        <div class="interfere">
            { fields::fields(&[target_field(shown)], dispatch) }
            if groups.is_empty() { <p>{ "Choose a process to see the faults that you can inject there." }</p> }
            for group in groups.iter() { { fields::row(group, dispatch) } }
        </div>
    }
}
