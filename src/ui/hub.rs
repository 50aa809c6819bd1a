//! The tabs of an algorithm's hub, on its pages and in the heading of its runs.

use yew::prelude::*;

use super::browser::{address, browser};
use super::run_page::heading::{heading, heading_under};
use super::widgets::buttons::on_follow_send;
use super::widgets::cached::cached;
use super::widgets::menu;
use crate::explore::name_and_purpose;
use crate::explore::places::hub_tabs;
use crate::player::run_page::heading::lines::Heading;
use crate::player::{PlayerInput, Shown};
use crate::session::Input;
use crate::session::route::{Page, Route};

const PLAYGROUND_PAGE: &str = "page=playground";

/// A link for each tab. `current` gives the value of `aria-current` for a tab's address.
/// If the algorithm's playground is open already, its tab returns to it, so that the user keeps their moves.
fn links(
    algorithm: &str,
    has_playground: bool,
    current: &dyn Fn(&str) -> Option<&'static str>,
    dispatch: &Callback<Input>,
) -> Html {
    let link = |(name, href): (&'static str, String)| {
        let input = address::input_for(&href).map(|input| match input {
            Input::Player(PlayerInput::Play(_)) if has_playground => Input::Go(Page::Run.into()),
            other => other,
        });
        let (current, onclick) = (current(&href), input.map(|input| on_follow_send(dispatch, input)));
        html! { <a aria-current={current} {href} {onclick}>{ name }</a> }
    };
    hub_tabs(algorithm).into_iter().map(link).collect()
}

fn row(name: &'static str, links: Html) -> Html {
    html! { <nav class="hub" aria-label={name}><b>{ name }</b>{ links }</nav> }
}

/// The tabs above a page that is about one algorithm.
pub fn above_page(shown: &Shown, route: &Route, dispatch: &Callback<Input>) -> Option<Html> {
    let algorithm = route.algorithm.as_deref().filter(|id| !hub_tabs(id).is_empty())?;
    let current = |address: &str| match route.page {
        Page::Scenarios => address.ends_with(PLAYGROUND_PAGE).then_some("true"),
        _ => (route.query().as_deref() == Some(address)).then_some("page"),
    };
    let has_playground = shown.live.is_some() && shown.run.entry.card.id == algorithm;
    Some(row(name_and_purpose(algorithm)?.0, links(algorithm, has_playground, &current, dispatch)))
}

/// The heading of a scenario or a playground. The tabs share the title's line, so they take no height from the picture.
pub fn run_heading(shown: &Shown, text: &Heading, extra: Html, dispatch: &Callback<Input>) -> Html {
    let (card, is_live) = (shown.run.entry.card, shown.is_live());
    let is_guided = shown.is_guided() || shown.has_goal() || shown.view.presenting.is_some();
    if is_guided || browser::is_embedded() || hub_tabs(card.id).is_empty() {
        return heading(shown, text, extra, dispatch);
    }
    let tabs = cached((card.id, card.name, is_live), dispatch, |&(id, name, is_live), dispatch| {
        let links = links(id, is_live, &|address| address.ends_with(PLAYGROUND_PAGE).then_some("page"), dispatch);
        // The style sheet shows the menu where the row has no room.
        html! {
            <>
                { row(name, links.clone()) }
                <details class="foot-menu hub-menu" onkeydown={menu::close_on_escape}>
                    <summary class="has-menu">{ name }</summary>
                    <nav class="menu-list" aria-label={name} onclick={|event: MouseEvent| menu::close_enclosing(&event)}>{ links }</nav>
                </details>
            </>
        }
    });
    let title = html! {
        <div class="hub-line">
            { tabs }
            <p class="title-line"><span>{ text.title.join(" · ") }</span>{ extra }</p>
        </div>
    };
    heading_under(title, shown, text, dispatch)
}
