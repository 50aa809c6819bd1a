//! Opening a run from files: a preview of what was parsed, and the mapping of a log's field names.

use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::html::Scope;
use yew::prelude::*;

use crate::recorded::FieldNames;
use crate::session::{Input, PASTED, ReadMessage, Session};
use crate::ui::app::{App, AppMessage};
use crate::ui::browser::browser;
use crate::ui::widgets::buttons::text_button;
use crate::ui::work;

pub fn panel(session: &Session, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    let panel = &session.workspace.reading;
    let on_files_chosen = link.callback(|event: Event| {
        let files = event.target_dyn_into::<HtmlInputElement>().and_then(|input| input.files());
        let files = files.map(|files| (0..files.length()).filter_map(|index| files.get(index)).collect());
        AppMessage::OpenFiles(files.unwrap_or_default())
    });
    let paste_dispatch = dispatch.clone();
    let on_paste = Callback::from(move |event: Event| {
        let text = browser::field_text(&event);
        paste_dispatch.emit(ReadMessage::Files(vec![(PASTED.to_owned(), text)]).into());
    });
    html! {
        <div class="open-run">
            <p>{ "You can open a run that a program logged or that someone drew. Orrery reads logs with vector \
                 clocks (ShiViz and GoVector), JSON Lines, OpenTelemetry and Jaeger spans, Maelstrom journals \
                 (net-journal.fressian), Mermaid and PlantUML sequence diagrams, and its own links and files." }</p>
            <label class="file"><span class="label">{ "Choose one file, or one file per process" }</span>
                <input type="file" multiple=true onchange={on_files_chosen} />
            </label>
            <label><span class="label">{ "Or paste the text" }</span>
                <textarea class="field mono" rows="4" onchange={on_paste} spellcheck="false" />
            </label>
            if let Some(preview) = &panel.preview {
                <section class="open-preview" aria-live="polite">
                    <h3>{ "Import preview" }</h3>
                    { match preview {
                        Ok(lines) => html! { <ul class="plain">for line in lines.iter() { <li>{ line.clone() }</li> }</ul> },
                        Err(error) => html! { <p role="alert">{ error.clone() }</p> },
                    } }
                    if panel.has_fields() { { field_mapping(session, dispatch) } }
                    <div class="verbs">
                        if preview.is_ok() { { text_button(dispatch, ReadMessage::Open.into(), "boxed is-main", html! { "Open this run" }) } }
                        { text_button(dispatch, ReadMessage::Clear.into(), "boxed", html! { "Choose something else" }) }
                    </div>
                </section>
            } else {
                { work::section(session, dispatch) }
            }
        </div>
    }
}

/// Selectors that map the fields of a log's lines to their meanings.
fn field_mapping(session: &Session, dispatch: &Callback<Input>) -> Html {
    let panel = &session.workspace.reading;
    let field = |index: usize, meaning: &'static str| {
        let (dispatch, current) = (dispatch.clone(), panel.names.get(index).to_owned());
        let onchange = Callback::from(move |event: Event| {
            if let Some(select) = event.target_dyn_into::<HtmlSelectElement>() {
                dispatch.emit(ReadMessage::Field(index, select.value()).into());
            }
        });
        let missing = !panel.fields.contains(&current);
        html! {
            <label><span>{ meaning }</span>
                <select data-now={current.clone()} {onchange}>
                    if missing { <option value={current.clone()} selected=true>{ "none" }</option> }
                    for name in panel.fields.iter() { <option value={name.clone()} selected={*name == current}>{ name.clone() }</option> }
                </select>
            </label>
        }
    };
    let lacks_process = panel.files.len() == 1 && !panel.fields.iter().any(|name| name == panel.names.get(0));
    html! {
        <details open={panel.is_naming || lacks_process || panel.preview.as_ref().is_some_and(Result::is_err)}>
            <summary>{ "Field names" }</summary>
            if panel.files.len() > 1 {
                <p class="hint">{ "Orrery guesses the field names in each file. If you choose a field yourself, \
                                   your choice applies to every file that has that field." }</p>
            }
            <div class="fields">for (index, meaning) in FieldNames::ALL.into_iter().enumerate() { { field(index, meaning) } }</div>
        </details>
    }
}
