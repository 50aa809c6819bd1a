//! Write: a program at the left, and at the right its run as it is watched, which follows each change.

mod editor;
mod reference;
mod run;
mod start;

pub use run::{button_rects, set_picture_options, watch_parts};

use yew::prelude::*;

use crate::scene::draw::glyph::GlyphKind;
use crate::session::{MistakeView, SessionMessage, WriteMessage, WriteView};
use crate::ui::app::App;
use crate::ui::browser::sheets;
use crate::ui::layout::header::emit;
use crate::ui::widgets::icon::icon;
use editor::Editor;

const STYLES: &str = include_str!("../../../static/write.css");

/// The program with what acts on it; none while the page shows something else.
pub fn program_editor(app: &App, dispatch: &Callback<SessionMessage>) -> Option<Html> {
    let session = app.session.borrow();
    let view = run::visible_write_view(&session)?;
    sheets::adopt_styles(STYLES);
    let foot = footer(&view, dispatch);
    let mistake = view.mistake.as_ref().map(|mistake| mistake_strip(mistake, dispatch));
    Some(html! {
        <section key="script" class="script" aria-label="Program">
            <Editor {view} dispatch={dispatch.clone()} />
            <div class="script-strip" aria-live="polite">{ mistake }</div>
            { foot }
        </section>
    })
}

/// The first mistake, under the program, with a button that mends it if it is known how.
fn mistake_strip(mistake: &MistakeView, dispatch: &Callback<SessionMessage>) -> Html {
    html! {
        <p>
            <b>{ format!("Line {}", mistake.line) }</b><span>{ mistake.sentence.clone() }</span>
            if let Some(correction) = &mistake.correction {
                <button type="button" class="boxed" title="Ctrl ." onclick={emit(dispatch, WriteMessage::ApplyCorrection)}>{ format!("Write “{correction}”") }</button>
            }
        </p>
    }
}

fn footer(view: &WriteView, dispatch: &Callback<SessionMessage>) -> Html {
    html! {
        <div class="script-foot">
            if !view.is_choosing { <button type="button" class="wide" onclick={emit(dispatch, WriteMessage::ToggleList)}>{ "Programs" }</button> }
            if view.can_undo || !view.is_choosing {
                <button type="button" class="wide" disabled={!view.can_undo} onclick={emit(dispatch, WriteMessage::Undo)}>{ icon(GlyphKind::IconBack) }{ "Undo" }</button>
            }
            <reference::Reference />
            <p>{ view.hint.clone() }</p>
        </div>
    }
}
