//! The home page. Its text is in `index.html`, so that it shows before the program has arrived.

use web_sys::Element;
use yew::prelude::*;

use super::browser::browser;
use super::header::header;
use super::run_page::compact::{CompactPlayer, session_of};
use crate::demo::home::{QUESTION, home_player};
use crate::player::message::Panel;
use crate::scene::draw::theme::Theme;
use crate::session::route::Page;
use crate::session::{Input, Session};

thread_local! {
    static TEXT: [Option<Element>; 2] = ["home-intro", "home-cards"].map(browser::element);
}

/// Call this before the first render, which removes the placeholder that holds the text.
pub fn keep_text() {
    TEXT.with(|_| ());
}

pub fn page(session: &Session, dispatch: &Callback<Input>) -> Html {
    let [intro, cards] = TEXT.with(Clone::clone).map(|element| element.map(|element| Html::VRef(element.into())));
    html! {
        <>
            { header(session, &Page::Home.into(), None, html! {}, dispatch) }
            <main class="home">
                { intro }
                <Cluster is_covered={session.view.panel != Panel::None} />
                { cards }
            </main>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    /// Whether a dialog lies over the page. The clock waits until it closes.
    is_covered: bool,
}

#[function_component]
fn Cluster(Props { is_covered }: &Props) -> Html {
    let session = use_memo((), |()| {
        let mut player = home_player()?;
        player.playback.playing &= !browser::prefers_reduced_motion();
        Some(session_of(player))
    });
    html! {
        <div class="cluster">
            if let Some(session) = (*session).clone() {
                <CompactPlayer {session} name="A live Raft cluster" title={QUESTION} theme={Some(Theme::Dark)}
                    is_suspended={*is_covered} app_address={browser::path()} />
            }
        </div>
    }
}
