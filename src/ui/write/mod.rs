//! Write: a program at the left, and at the right its run as it is watched, which follows each change.

mod editor;
mod first_program;
mod reference;
mod run;
mod scenarios;
mod start;

pub use editor::{EditAction, Editor};
pub use first_program::first_program_button;
pub use reference::{Reference, inline};
pub use run::{mark_program_events, watch_parts};

use yew::prelude::*;

use crate::scene::draw::glyph::GlyphKind;
use crate::session::{Input, WorkMessage, WriteMessage, WriteView};
use crate::ui::app::App;
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::icon::icon;

/// The program's editor with its error strip and its buttons; `None` while the page shows something else.
pub fn program_editor(app: &App, dispatch: &Callback<Input>) -> Option<Html> {
    let session = app.session.borrow();
    let view = run::visible_write_view(&session)?;
    let foot = footer(&view, dispatch);
    let step = first_program::step(&view, dispatch);
    // This is always one node. Otherwise Yew would rebuild the editor when it appears, and the editor would lose focus.
    let controls = if view.is_choosing_program { Html::default() } else { scenarios::controls(&session, dispatch) };
    let send = dispatch.clone();
    let on_action = Callback::from(move |action| {
        send.emit(match action {
            // The session may have another run by now.
            EditAction::Remove(_) => return,
            EditAction::SetText(text) => WriteMessage::SetText(text).into(),
            EditAction::Close(text) => WorkMessage::SaveUnsubmitted(text).into(),
            EditAction::SelectLine(line) => WriteMessage::SelectLine(line).into(),
            EditAction::Leave => WriteMessage::DeselectLine.into(),
            EditAction::ApplyCorrection => WriteMessage::ApplyCorrection.into(),
        })
    });
    Some(html! {
        <section key="script" class="script" aria-label="Program">
            { step }
            <Editor view={session.workspace.writing.editor_view(view, &session)} command={session.editor_command.take()} {on_action} />
            { controls }
            { foot }
        </section>
    })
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
            <Reference />
            <p>{ view.hint.clone() }</p>
        </div>
    }
}
