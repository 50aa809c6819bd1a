//! The panels over the run, and the results that take the place of its picture.

use yew::html::Scope;
use yew::prelude::*;

use super::{check, exercise, history, keys, record, share, states, sweep};
use crate::scene::draw::glyph::GlyphKind;
use crate::session::interfere::fault_form::{fault_form_groups, target_field};
use crate::session::setup::algorithm::rules;
use crate::session::write::change::has_program;
use crate::session::{Input, Panel, PanelMessage, Session, Shown, WriteMessage};
use crate::ui::app::{App, AppMessage, SharedSession};
use crate::ui::canvas::export;
use crate::ui::drawer::{self, code, settings};
use crate::ui::explore;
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
        Panel::Explore | Panel::Search => {
            return html! { <explore::Explore session={shared.clone()} dispatch={dispatch.clone()} /> };
        }
        // These are pages.
        Panel::Draw | Panel::Lab | Panel::Open | Panel::Learn => return html! {},
        Panel::Card if recorded.is_some() => {
            ("About this run", recorded.map_or(html! {}, |run| record::panel(session, run, dispatch)))
        }
        Panel::Interfere => ("More faults", fault_forms(visible, dispatch)),
        Panel::Card => ("About this algorithm", algorithm_card(session, dispatch)),
        Panel::Keys => ("Keyboard shortcuts", keys::panel(session, link, uses_single_keys, shows_all_keys)),
        Panel::Exercise => ("Write a question", exercise::panel(session, dispatch)),
        Panel::Share => ("Share or save this run", share::panel(session, shared, link)),
        Panel::Picture => {
            ("Export or print", html! { <>{ export::panel(visible, link, film_progress) }{ slides_section(link) }</> })
        }
        Panel::Legend => ("Legend", crate::ui::watch::legend_panel(session)),
    };
    let wide = matches!(session.view.panel, Panel::Card | Panel::Interfere | Panel::Legend);
    // The legend has nothing focusable, so its body must take the focus to be scrolled by keyboard.
    let needs_focus = session.view.panel == Panel::Legend;
    html! {
        <div class="veil" onclick={on_click_send(dispatch, PanelMessage::Close)}>
            // The key resets the scroll position when another panel opens.
            <div key={session.view.panel as usize} class={classes!("panel", wide.then_some("is-wide"))} role="dialog" aria-modal="true" aria-label={name}
                onclick={Callback::from(|event: MouseEvent| event.stop_propagation())}>
                <div class="panel-head">
                    <h2>{ name }</h2>
                    <button type="button" id="panel-first" aria-label="Close" title="Close (Escape)" onclick={on_click_send(dispatch, PanelMessage::Close)}>
                        { icon(GlyphKind::IconClose) }
                    </button>
                </div>
                <div class="panel-body" tabindex={needs_focus.then_some("0")}>{ content }</div>
            </div>
        </div>
    }
}

/// A result that needs more room than the drawer has, with the chip that brings the picture back.
pub fn result(app: &App, dispatch: &Callback<Input>) -> Html {
    let session = &*app.session.borrow();
    let hidden = drawer::hidden_notice(session.visible(), session.view.panel, dispatch);
    let (name, content) = match session.view.panel {
        Panel::States => ("Global states", hidden.unwrap_or_else(|| states::panel(session, dispatch))),
        Panel::Check => ("Find a bug (model checking)", hidden.unwrap_or_else(|| check::panel(session, dispatch))),
        Panel::Sweep => ("Many seeds", hidden.unwrap_or_else(|| sweep::panel(session, dispatch))),
        Panel::History => {
            let canvas_inputs = (&app.session, &app.palette.colours);
            ("Client history", hidden.unwrap_or_else(|| history::panel(session, canvas_inputs, dispatch)))
        }
        _ => return html! {},
    };
    html! {
        // The key resets the scroll position when another result opens.
        <section key={session.view.panel as usize} class="panel result" aria-label={name}>
            <div class="panel-head">
                <h2>{ name }</h2>
                <button type="button" id="panel-first" class="fault-chip" aria-label="Close" title="Back to the picture (Escape)" onclick={on_click_send(dispatch, PanelMessage::Close)}>
                    { "Close" }{ icon(GlyphKind::IconClose) }
                </button>
            </div>
            <div class="panel-body">{ content }</div>
        </section>
    }
}

fn slides_section(link: &Scope<App>) -> Html {
    html! {
        <div class="output">
            <h3>{ "Slides" }</h3>
            <p class="hint">{ "Each key event gets one 16:9 page, and the picture stays in place from page to page. In the print dialog, choose “Save as PDF.”" }</p>
            <div class="verbs"><button type="button" class="boxed" onclick={link.callback(|_| AppMessage::PrintSlides)}>{ "Save the slides as a PDF" }</button></div>
        </div>
    }
}

fn algorithm_card(session: &Session, dispatch: &Callback<Input>) -> Html {
    let shown = session.visible();
    let card = shown.card();
    let list =
        |items: &[&str]| html! { <ul class="plain">for item in items.iter() { <li>{ item.to_string() }</li> }</ul> };
    html! {
        <div class="card">
            <div class="card-main">
                <h3 class="card-name">{ card.name.to_owned() }</h3>
                <div class="card-purpose">{ explore::text_with_terms(shown, dispatch, card.purpose) }</div>
                { explore::idea_section(session, dispatch) }
                <dl class="facts">
                    { assumption_term("timing", card.timing.label(), card.timing.meaning()) }
                    { assumption_term("failures", card.failures.label(), card.failures.meaning()) }
                    { assumption_term("links", card.links.label(), card.links.meaning()) }
                </dl>
                { explore::text_with_terms(shown, dispatch, card.assumes) }
                { settings::unmet_assumptions(shown) }
                <h4>{ "Pseudocode, based on the paper" }</h4>
                { code::listing(shown) }
                { edit_program_button(card.id, dispatch) }
            </div>
            <div class="card-side">
                <h4>{ "Costs" }</h4>
                <table class="state"><tbody>
                    for (measure, cost) in card.costs.iter() { <tr><th scope="row">{ measure.to_string() }</th><td>{ cost.to_string() }</td></tr> }
                </tbody></table>
                <h4>{ "Roles" }</h4>
                <table class="state"><tbody>
                    for (role, duty) in card.roles.iter() { <tr><th scope="row">{ role.to_string() }</th><td class="words">{ duty.to_string() }</td></tr> }
                </tbody></table>
                <h4>{ "Rules" }</h4>
                <div class="fields">{ settings::rule_switches(shown, &rules(shown), dispatch) }</div>
                <h4>{ "Simplifications" }</h4>
                { list(card.simplified) }
                <h4>{ "Sources" }</h4>
                { list(card.sources) }
            </div>
        </div>
    }
}

/// Button that opens the same algorithm as an editable program, where there is one.
fn edit_program_button(algorithm: &str, dispatch: &Callback<Input>) -> Html {
    if !has_program(algorithm) {
        return html! {};
    }
    html! {
        <p><button type="button" class="boxed" onclick={on_click_send(dispatch, WriteMessage::ChangeAlgorithm)}>{ "Change this algorithm" }</button></p>
    }
}

/// One assumption of the algorithm: a technical term that opens into its meaning.
fn assumption_term(name: &'static str, term: &'static str, meaning: &'static str) -> Html {
    html! { <div><dt>{ name }</dt><dd><details><summary>{ term }</summary><p>{ meaning }</p></details></dd></div> }
}

/// Panel of the fault forms, for faults that need numbers.
fn fault_forms(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    html! {
        <div class="interfere">
            { fields::fields(&[target_field(shown)], dispatch) }
            <div class="folds">
                for group in fault_form_groups(shown).iter() { { fields::group(group, dispatch, true, html! {}) } }
            </div>
        </div>
    }
}
