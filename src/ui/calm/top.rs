//! The top bar: navigation, search, and the button that opens the drawer.

use yew::prelude::*;

use super::first_question_message;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::theme::Theme;
use crate::session::{DrawMessage, Input, Panel, PanelMessage, PresentMessage, QuestionMessage, Shown, WriteMessage};
use crate::ui::widgets::buttons::{next_theme_button, on_click_send};
use crate::ui::widgets::cached::cached;
use crate::ui::widgets::icon::{icon, sized_icon};
use crate::ui::widgets::menu;

pub const TOOLS_BUTTON_ID: &str = "tools-button";

#[derive(PartialEq)]
struct TopBar {
    search_key: String,
    theme: Theme,
    has_program: bool,
    is_drawer_open: bool,
    withholds_tools: bool,
}

pub fn top_bar(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let bar = TopBar {
        search_key: shown.view.keymap.key_label("/"),
        theme: shown.view.looks.theme,
        has_program: shown.recording().plan().program.is_some(),
        is_drawer_open: shown.open_tool().is_some(),
        withholds_tools: shown.withholds_tools(),
    };
    cached(bar, dispatch, draw)
}

fn draw(bar: &TopBar, dispatch: &Callback<Input>) -> Html {
    let search = on_click_send(dispatch, PanelMessage::Show(Panel::Search));
    html! {
        <header class="top">
            <button type="button" class="brand" title="Go to the home page" onclick={on_click_send(dispatch, first_question_message())}>{ sized_icon(GlyphKind::IconOrrery, 20, "") }{ "Orrery" }</button>
            <nav class="places" aria-label="Main navigation">{ navigation_buttons(bar, dispatch) }</nav>
            <button type="button" class="top-search" aria-label="Search" onclick={search}>
                { icon(GlyphKind::IconSearch) }<span>{ "Search" }</span><kbd class="kbd">{ bar.search_key.clone() }</kbd>
            </button>
            <div class="top-end">{ share_and_present(dispatch) }{ next_theme_button(bar.theme, dispatch) }</div>
            // On a phone the rest is behind one button.
            <details class="top-menu">
                <summary aria-label="Menu">{ sized_icon(GlyphKind::IconMenu, 18, "") }</summary>
                <div class="menu-list" onclick={|event: MouseEvent| menu::close_enclosing(&event)}>{ navigation_buttons(bar, dispatch) }{ share_and_present(dispatch) }{ next_theme_button(bar.theme, dispatch) }</div>
            </details>
            { tools_button(Some(TOOLS_BUTTON_ID), bar.is_drawer_open, bar.withholds_tools, dispatch) }
        </header>
    }
}

fn navigation_buttons(bar: &TopBar, dispatch: &Callback<Input>) -> Html {
    html! {
        <>
            <a class="place" href="guides/">{ "Guides" }</a>
            <button type="button" onclick={on_click_send(dispatch, PanelMessage::Show(Panel::Explore))}>{ "Explore" }</button>
            <button type="button" onclick={on_click_send(dispatch, PanelMessage::Show(Panel::Learn))}>{ "Learn" }</button>
            <button type="button" onclick={on_click_send(dispatch, DrawMessage::Show)}>{ "Draw" }</button>
            <button type="button" aria-current={bar.has_program.then_some("page")} onclick={on_click_send(dispatch, WriteMessage::Show)}>{ "Write" }</button>
            <button type="button" onclick={on_click_send(dispatch, PanelMessage::Show(Panel::Open))}>{ "Open" }</button>
        </>
    }
}

/// Buttons that give the run to others.
fn share_and_present(dispatch: &Callback<Input>) -> Html {
    html! {
        <>
            <button type="button" onclick={on_click_send(dispatch, PanelMessage::Show(Panel::Share))}>{ icon(GlyphKind::IconShare) }{ "Share" }</button>
            <button type="button" onclick={on_click_send(dispatch, PresentMessage::Toggle)}>{ icon(GlyphKind::IconPresent) }{ "Present" }</button>
        </>
    }
}

/// The button that opens and closes the drawer. While the tools are withheld, a click says why.
pub fn tools_button(id: Option<&'static str>, is_open: bool, is_withheld: bool, dispatch: &Callback<Input>) -> Html {
    html! {
        <button type="button" {id} class="boxed tools-button" aria-label="Tools" aria-expanded={is_open.to_string()}
            aria-disabled={is_withheld.then_some("true")} onclick={on_click_send(dispatch, QuestionMessage::ToggleDensity)}>
            <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M1.5 2.5H14.5V13.5H1.5ZM10 2.5V13.5" /></svg><span>{ "Tools" }</span>
        </button>
    }
}
