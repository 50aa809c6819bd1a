//! Top bar of the calm view: navigation, search, and the button for all tools.

use yew::prelude::*;

use super::first_question;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::{
    DrawMessage, Panel, PanelMessage, PresentMessage, QuestionMessage, SessionMessage, Shown, WriteMessage,
};
use crate::ui::layout::header::{emit, theme_button};
use crate::ui::widgets::icon::{icon, sized_icon};
use crate::ui::widgets::menu;

pub fn top_bar(session: &Shown, dispatch: &Callback<SessionMessage>) -> Html {
    let search = emit(dispatch, PanelMessage::Show(Panel::Search));
    html! {
        <header class="top">
            <button type="button" class="brand" title="To the first question" onclick={emit(dispatch, first_question())}>{ sized_icon(GlyphKind::IconOrrery, 20, "") }{ "Orrery" }</button>
            <nav class="places" aria-label="Places">{ navigation_buttons(session, dispatch) }</nav>
            <button type="button" class="top-search" aria-label="Search" onclick={search}>
                { icon(GlyphKind::IconSearch) }<span>{ "Search" }</span><kbd class="kbd">{ session.view.keymap.key_label("/") }</kbd>
            </button>
            <div class="top-end">{ share_and_present(dispatch) }{ theme_button(session, dispatch) }{ all_tools_button(dispatch) }</div>
            // On a phone the rest is behind one button.
            <details class="top-menu">
                <summary aria-label="Menu">{ sized_icon(GlyphKind::IconMenu, 18, "") }</summary>
                <div class="menu-list" onclick={|event: MouseEvent| menu::close_enclosing(&event)}>{ navigation_buttons(session, dispatch) }{ share_and_present(dispatch) }{ theme_button(session, dispatch) }{ all_tools_button(dispatch) }</div>
            </details>
        </header>
    }
}

fn navigation_buttons(session: &Shown, dispatch: &Callback<SessionMessage>) -> Html {
    let writes = session.recording().plan().program.is_some();
    html! {
        <>
            <button type="button" onclick={emit(dispatch, PanelMessage::Show(Panel::Explore))}>{ "Explore" }</button>
            <button type="button" onclick={emit(dispatch, PanelMessage::Show(Panel::Learn))}>{ "Learn" }</button>
            <button type="button" onclick={emit(dispatch, DrawMessage::Show)}>{ "Draw" }</button>
            <button type="button" aria-current={writes.then_some("page")} onclick={emit(dispatch, WriteMessage::Show)}>{ "Write" }</button>
            <button type="button" onclick={emit(dispatch, PanelMessage::Show(Panel::Open))}>{ "Open" }</button>
        </>
    }
}

/// Buttons that give the run to others.
fn share_and_present(dispatch: &Callback<SessionMessage>) -> Html {
    html! {
        <>
            <button type="button" onclick={emit(dispatch, PanelMessage::Show(Panel::Share))}>{ icon(GlyphKind::IconShare) }{ "Share" }</button>
            <button type="button" onclick={emit(dispatch, PresentMessage::Toggle)}>{ icon(GlyphKind::IconPresent) }{ "Present" }</button>
        </>
    }
}

fn all_tools_button(dispatch: &Callback<SessionMessage>) -> Html {
    html! { <button type="button" class="boxed" onclick={emit(dispatch, QuestionMessage::ToggleDensity)}>{ "All tools" }</button> }
}
