//! Write: a program at the left, and at the right its run as it is watched, which follows each change.

mod editor;
mod reference;
mod run;
mod scenarios;
mod start;

pub use run::{mark_program_events, watch_parts};

use yew::prelude::*;

use crate::embedded::embedded_text;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::{Input, ProgramErrorView, WorkMessage, WriteMessage, WriteView};
use crate::ui::app::App;
use crate::ui::browser::sheets;
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::icon::icon;
use editor::Editor;

fn styles() -> &'static str {
    embedded_text!("static/write.css")
}

/// The program's editor with its error strip and its buttons; `None` while the page shows something else.
pub fn program_editor(app: &App, dispatch: &Callback<Input>) -> Option<Html> {
    let session = app.session.borrow();
    let view = run::visible_write_view(&session)?;
    sheets::adopt_styles(styles());
    let foot = footer(&view, dispatch);
    // This is always one node. Otherwise Yew would rebuild the editor when it appears, and the editor would lose focus.
    let controls = if view.is_choosing_program { Html::default() } else { scenarios::controls(&session, dispatch) };
    let error = view.first_error.as_ref().map(|error| error_strip(error, dispatch));
    Some(html! {
        <section key="script" class="script" aria-label="Program">
            <Editor {view} dispatch={dispatch.clone()} />
            <div class="script-strip" aria-live="polite">{ error }</div>
            { controls }
            { foot }
        </section>
    })
}

/// The first error, under the program, with a button that applies the correction if one is known.
fn error_strip(error: &ProgramErrorView, dispatch: &Callback<Input>) -> Html {
    html! {
        <p>
            <b>{ format!("Line {}", error.line) }</b><span>{ error.sentence.clone() }</span>
            if let Some(correction) = &error.correction {
                <button type="button" class="boxed" title="Ctrl ." onclick={on_click_send(dispatch, WriteMessage::ApplyCorrection)}>{ format!("Change to “{correction}”") }</button>
            }
        </p>
    }
}

fn footer(view: &WriteView, dispatch: &Callback<Input>) -> Html {
    html! {
        <div class="script-foot">
            if !view.is_choosing_program { <button type="button" class="wide" onclick={on_click_send(dispatch, WriteMessage::ToggleList)}>{ "Programs" }</button> }
            if view.can_undo || !view.is_choosing_program {
                <button type="button" class="wide" disabled={!view.can_undo} onclick={on_click_send(dispatch, WriteMessage::Undo)}>{ icon(GlyphKind::IconBack) }{ "Undo" }</button>
            }
            if !view.is_choosing_program {
                <button type="button" class="wide" title="Download this program as an .orr file" onclick={on_click_send(dispatch, WorkMessage::DownloadProgram(None))}>{ "Download" }</button>
            }
            <reference::Reference />
            <p>{ view.hint.clone() }</p>
        </div>
    }
}
