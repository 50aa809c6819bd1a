//! Explore: one search, the chapters of the course, and runs as cards that stop at their question.

mod guides;
mod keys;
mod search;
mod shelves;
mod terms;
mod texts;
mod thumbnail;

pub use guides::{NeedsGuides, idea_section};
pub use keys::focus_search;
pub use terms::text_with_terms;
pub use texts::fetch as fetch_glossary;

use web_sys::HtmlElement;
use yew::prelude::*;

use shelves::Shelves;

use super::app::SharedSession;
use crate::explore::chapters;
use crate::session::{ExploreMessage, ExplorePage, Input, Panel, Session};
use crate::ui::widgets::buttons::on_click_send;

/// The full-screen Explore page.
pub struct Explore {
    /// Element that scrolls.
    viewport: NodeRef,
    /// The page that was drawn last.
    page: ExplorePage,
}

#[derive(Properties)]
pub struct Props {
    pub session: SharedSession,
    pub dispatch: Callback<Input>,
}

/// The session changes behind its shared pointer, so it never counts as equal.
impl PartialEq for Props {
    fn eq(&self, _: &Props) -> bool {
        false
    }
}

impl Component for Explore {
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let Props { session, dispatch } = ctx.props();
        if !session.borrow().workspace.explore.has_texts() {
            texts::fetch(dispatch.clone());
        }
        Explore { viewport: NodeRef::default(), page: session.borrow().workspace.explore.page }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first_render: bool) {
        search::scroll_to_chosen();
        let session = ctx.props().session.borrow();
        let page = session.workspace.explore.page;
        if is_first_render && session.view.panel == Panel::Explore {
            match page {
                // On a phone the keyboard would cover the cards.
                ExplorePage::Course if session.view.looks.touched => keys::focus_first_item(),
                ExplorePage::Course => keys::select_search_text(),
                // On returning to Explore, continue from the card of the current run.
                _ => keys::focus_shown_run(),
            }
        }
        if std::mem::replace(&mut self.page, page) != page
            && let Some(viewport) = self.viewport.cast::<HtmlElement>()
        {
            viewport.set_scroll_top(0);
            // The focused button may be gone; keyboard users continue on the new page.
            if !keys::has_focus(&viewport) {
                let _ = viewport.focus();
            }
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { session: shared, dispatch } = ctx.props();
        let session = shared.borrow();
        let is_searching = !session.workspace.explore.query.trim().is_empty();
        let has_guides = session.workspace.explore.guides().is_loaded();
        let back = Input::Go(session.current_route());
        let close = html! { <button type="button" class="boxed" title="Escape" onclick={on_click_send(dispatch, back)}>{ "Close" }</button> };
        html! {
            <div class="veil is-whole">
                if !has_guides { <NeedsGuides dispatch={dispatch.clone()} /> }
                <div class="explore" role="dialog" aria-modal="true" aria-label="Explore" onkeydown={Callback::from(|event| keys::handle_key(&event))}>
                    { super::calm::header(&session, &session.current_route(), close, dispatch) }
                    { table_of_contents(&session, dispatch) }
                    { search::field(&session, shared, dispatch) }
                    <div class="shelves" ref={self.viewport.clone()} tabindex="-1" inert={is_searching} aria-label="Runs" role="region">
                        <Shelves session={shared.clone()} dispatch={dispatch.clone()} page={session.workspace.explore.page}
                            questions={session.view.questions.clone()} has_texts={session.workspace.explore.has_texts()} {has_guides} />
                    </div>
                </div>
            </div>
        }
    }
}

/// Navigation: the chapters, then laboratories, concepts and commands.
fn table_of_contents(session: &Session, dispatch: &Callback<Input>) -> Html {
    let page = session.workspace.explore.page;
    let row = |number: String, title: &'static str, target_page: ExplorePage, is_current: bool| {
        html! {
            <li><button type="button" aria-current={is_current.then_some("true")} onclick={on_click_send(dispatch, ExploreMessage::Show(target_page))}>
                <span aria-hidden="true">{ number }</span>{ title }
            </button></li>
        }
    };
    let is_current_chapter = |index: usize, algorithms: &[&str]| match page {
        ExplorePage::Chapter(shown) => shown == index,
        ExplorePage::Algorithm(id) => algorithms.contains(&id),
        _ => false,
    };
    html! {
        <nav class="chapters" aria-label="Chapters">
            <ul>
                { row(String::new(), "All chapters", ExplorePage::Course, page == ExplorePage::Course) }
                for (index, chapter) in chapters().enumerate() {
                    { row((index + 1).to_string(), chapter.title, ExplorePage::Chapter(index), is_current_chapter(index, chapter.algorithms)) }
                }
                { row(String::new(), "Labs", ExplorePage::Labs, page == ExplorePage::Labs) }
                { row(String::new(), "Concepts", ExplorePage::Concepts, matches!(page, ExplorePage::Concepts | ExplorePage::Concept(_))) }
                { row(String::new(), "Commands", ExplorePage::Commands, page == ExplorePage::Commands) }
            </ul>
        </nav>
    }
}
