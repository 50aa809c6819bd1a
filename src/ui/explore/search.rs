//! Search of Explore: its field and its results.

use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::keys;
use crate::explore::SearchTarget;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::{ExploreMessage, FoundView, Input, Panel, Session};
use crate::ui::app::SharedSession;
use crate::ui::browser::browser;
use crate::ui::widgets::icon::{icon, sized_icon};

/// Id of the chosen result's element.
const CHOSEN_RESULT_ID: &str = "chosen-found";

pub fn field(session: &Session, shared: &SharedSession, dispatch: &Callback<Input>) -> Html {
    let query = session.workspace.explore.query.clone();
    let is_searching = !query.trim().is_empty();
    let groups = if is_searching { session.workspace.explore.found_groups(session) } else { Vec::new() };
    let input = dispatch.reform(|event: InputEvent| ExploreMessage::Search(browser::field_text(&event)).into());
    let (key_dispatch, key_session) = (dispatch.clone(), shared.clone());
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let input = browser::field_text(&event);
        let is_searching = !input.trim().is_empty();
        match event.key().as_str() {
            "ArrowDown" if is_searching => key_dispatch.emit(ExploreMessage::Choose(1).into()),
            "ArrowUp" if is_searching => key_dispatch.emit(ExploreMessage::Choose(-1).into()),
            "ArrowDown" => keys::focus_first_item(),
            "Enter" => {
                let chosen = key_session.borrow().workspace.explore.chosen_result(&input, &key_session.borrow());
                if let Some(target) = chosen {
                    open_result(&key_session, &key_dispatch, target);
                }
            }
            _ => return,
        }
        // Enter would also press the button that has the focus in what opens.
        event.prevent_default();
    });
    let result_count: usize = groups.iter().map(|group| group.answers.len() + group.more).sum();
    // The page focuses this field whenever the search is asked for.
    let id = (session.view.panel == Panel::Search).then_some("panel-field");
    html! {
        <div class="find">
            <label>
                { sized_icon(GlyphKind::IconSearch, 20, "") }
                <input {id} type="text" role="combobox" aria-label="Search" placeholder="Search: two leaders, split brain, exactly once"
                    aria-expanded={is_searching.to_string()} aria-controls="found" aria-autocomplete="list"
                    aria-activedescendant={(result_count > 0).then_some(CHOSEN_RESULT_ID)}
                    value={query.clone()} oninput={input} {onkeydown} autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go" />
                <kbd class="kbd" aria-hidden="true">{ "/" }</kbd>
            </label>
            <p class="unseen" role="status">{ if is_searching && result_count > 0 { format!("{result_count} found") } else { String::new() } }</p>
            if is_searching && result_count == 0 {
                <p class="found is-empty" id="found" role="status">
                    { format!("Nothing is called “{}”. Try another word, or look through the chapters.", query.trim()) }
                </p>
            } else if is_searching {
                <div class="found" id="found" role="listbox" aria-label="Found">
                    for group in groups {
                        <div role="group" aria-label={group.title}>
                            <p aria-hidden="true">{ group.title }if group.more > 0 { <small>{ format!("and {} more", group.more) }</small> }</p>
                            for result in group.answers { { result_row(result, shared, dispatch) } }
                        </div>
                    }
                </div>
            }
        </div>
    }
}

fn result_row(result: FoundView, shared: &SharedSession, dispatch: &Callback<Input>) -> Html {
    let glyph = match result.thing {
        SearchTarget::Algorithm(_) => GlyphKind::IconOrrery,
        SearchTarget::Scenario(..) => GlyphKind::IconPlay,
        SearchTarget::Concept(_) => GlyphKind::IconHelp,
        SearchTarget::Property(_) => GlyphKind::LampOk,
        SearchTarget::Command(_) => GlyphKind::IconTurn,
    };
    let (shared, dispatch, target) = (shared.clone(), dispatch.clone(), result.thing);
    let onclick = Callback::from(move |_: MouseEvent| open_result(&shared, &dispatch, target));
    let is_command = matches!(target, SearchTarget::Command(_));
    html! {
        <div role="option" id={result.chosen.then_some(CHOSEN_RESULT_ID)} aria-selected={result.chosen.to_string()} {onclick}>
            { icon(glyph) }<b>{ result.title }</b>
            if is_command && !result.about.is_empty() { <kbd class="kbd">{ result.about }</kbd> } else { <span>{ result.about }</span> }
        </div>
    }
}

/// Sends the messages that open a search result, in order.
pub fn open_result(shared: &SharedSession, dispatch: &Callback<Input>, target: SearchTarget) {
    let inputs = shared.borrow().workspace.explore.inputs_to_open(target, &shared.borrow());
    for input in inputs {
        dispatch.emit(input);
    }
}

/// Scrolls the chosen result into view.
pub fn scroll_to_chosen() {
    if let Some(chosen) = browser::element(CHOSEN_RESULT_ID) {
        let nearest = browser::js_object(&[("block", "nearest".into())]);
        // Without it the list can still be scrolled.
        let _ = browser::call_method(chosen.unchecked_ref(), "scrollIntoView", &[&nearest]);
    }
}
