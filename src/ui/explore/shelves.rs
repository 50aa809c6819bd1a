//! Contents under the search: shelves (titled groups of run cards), or the list of laboratories, concepts or commands.

use std::rc::Rc;

use yew::prelude::*;

use super::thumbnail::Thumbnail;
use super::{guides, search};
use crate::explore::{Chapter, Guides, SearchTarget, chapters, name_and_purpose};
use crate::question::Questions;
use crate::session::{CardView, ExploreMessage, ExplorePage, Input, PlayMessage, Session, ShelfView, Shown, commands};
use crate::ui::app::SharedSession;
use crate::ui::lab;
use crate::ui::panels::keys;
use crate::ui::widgets::buttons::on_click_send;

/// The contents, as a separate component so that typing into the search does not diff a hundred unchanged cards.
pub struct Shelves;

#[derive(Properties)]
pub struct Props {
    pub session: SharedSession,
    pub dispatch: Callback<Input>,
    pub page: ExplorePage,
    /// The questions loaded so far. The `Rc` is replaced whenever those of another algorithm arrive.
    pub questions: Rc<Questions>,
    /// The texts of the concepts have arrived.
    pub has_texts: bool,
    pub has_guides: bool,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        (self.page, self.has_texts, self.has_guides) == (other.page, other.has_texts, other.has_guides)
            && Rc::ptr_eq(&self.questions, &other.questions)
    }
}

impl Component for Shelves {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Shelves
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { session, dispatch, .. } = ctx.props();
        page(&session.borrow(), session, dispatch)
    }
}

/// The page of Explore that the session shows.
fn page(session: &Session, shared: &SharedSession, dispatch: &Callback<Input>) -> Html {
    match session.workspace.explore.page {
        ExplorePage::Concepts => concepts(session, dispatch),
        ExplorePage::Labs => lab::cards(session.workspace.labs.badges, dispatch),
        ExplorePage::Commands => all_commands(session, shared, dispatch),
        _ => shelves(session, shared, dispatch),
    }
}

/// The shelves of runs. A chapter opens with its overview, and an algorithm with its guide and its comparisons.
fn shelves(session: &Session, shared: &SharedSession, dispatch: &Callback<Input>) -> Html {
    let (page, guides) = (session.workspace.explore.page, session.workspace.explore.guides());
    let overview = match page {
        ExplorePage::Chapter(index) => {
            chapters().nth(index).map(|chapter| guides::overview_link(guides, chapter.title))
        }
        _ => None,
    };
    let links = |index: usize, shelf: &ShelfView| match (page, shelf.cards.first()) {
        (ExplorePage::Course, _) => chapters().nth(index).map(|chapter| chapter_links(chapter, guides, dispatch)),
        (ExplorePage::Chapter(_) | ExplorePage::Algorithm(_), Some(card)) => {
            Some(guides::algorithm_links(guides, card.algorithm))
        }
        _ => None,
    };
    let shelves = session.workspace.explore.shelves(session).into_iter().enumerate().map(|(index, shelf)| {
        let links = links(index, &shelf).unwrap_or_default();
        draw_shelf(shelf, links, shared, dispatch)
    });
    html! { <>{ overview }<>{ for shelves }</></> }
}

/// A chapter's overview, and its algorithms by name.
fn chapter_links(chapter: Chapter, guides: &Guides, dispatch: &Callback<Input>) -> Html {
    let button = |id: &&'static str| {
        let name = guides.guide(id).map_or(name_and_purpose(id)?.0, |guide| &guide.title).to_owned();
        let onclick = on_click_send(dispatch, ExploreMessage::Show(ExplorePage::Algorithm(id)));
        Some(html! { <li><button type="button" {onclick}>{ name }</button></li> })
    };
    html! {
        <>
            { guides::overview_link(guides, chapter.title) }
            <ul class="shelf-links" aria-label="Algorithms">{ for chapter.algorithms.iter().filter_map(button) }</ul>
        </>
    }
}

fn draw_shelf(shelf: ShelfView, links: Html, shared: &SharedSession, dispatch: &Callback<Input>) -> Html {
    let on_show_page = |page| on_click_send(dispatch, ExploreMessage::Show(page));
    html! {
        <section key={shelf.title} aria-label={shelf.title}>
            <div class="shelf-head">
                <h2>{ shelf.title }</h2>
                if !shelf.about.is_empty() { <p>{ shelf.about }</p> }
                for (name, id) in shelf.also.iter() {
                    <button type="button" onclick={on_show_page(ExplorePage::Algorithm(id))}>{ format!("See also: {name}") }</button>
                }
                if let Some((page, run_count)) = shelf.all {
                    <button type="button" class="all" aria-label={format!("All {run_count} runs: {}", shelf.title)} onclick={on_show_page(page)}>{ format!("All {run_count} runs") }</button>
                }
            </div>
            { links }
            <ul class="runs">for card in shelf.cards { { draw_card(card, shared, dispatch) } }</ul>
        </section>
    }
}

fn draw_card(card: CardView, shared: &SharedSession, dispatch: &Callback<Input>) -> Html {
    let onclick = match card.scenario {
        Some(scenario) => {
            let (shared, dispatch, target) =
                (shared.clone(), dispatch.clone(), SearchTarget::Scenario(card.algorithm, scenario));
            Callback::from(move |_: MouseEvent| search::open_result(&shared, &dispatch, target))
        }
        None => on_click_send(dispatch, Input::Play(PlayMessage::Open(Some(card.algorithm.to_owned())))),
    };
    let key = format!("{}/{}", card.algorithm, card.scenario.unwrap_or_default());
    html! {
        <li {key}>
            <button type="button" class={classes!("run", "stop", card.scenario.is_none().then_some("is-free"))} aria-current={card.current.then_some("true")} {onclick}>
                if let Some(scenario) = card.scenario {
                    <Thumbnail session={shared.clone()} algorithm={card.algorithm} {scenario} has_question={card.has_question} />
                }
                <b>{ card.title }</b><span>{ card.asks }</span><small>{ card.foot }</small>
            </button>
        </li>
    }
}

fn concepts(session: &Session, dispatch: &Callback<Input>) -> Html {
    let all_concepts = session.workspace.explore.concepts();
    html! {
        <section aria-label="Concepts">
            <div class="shelf-head"><h2>{ "Concepts" }</h2></div>
            if all_concepts.is_empty() { <p class="hint" role="status">{ "The concepts haven't loaded yet. If you're offline, you can still browse the chapters." }</p> }
            <ul class="lines">
                for concept in all_concepts {
                    <li key={concept.name}><button type="button" class="stop" onclick={on_click_send(dispatch, ExploreMessage::Show(ExplorePage::Concept(concept)))}>
                        <b>{ concept.name }</b><span>{ concept.meaning }</span>
                    </button></li>
                }
            </ul>
        </section>
    }
}

fn all_commands(shown: &Shown, shared: &SharedSession, dispatch: &Callback<Input>) -> Html {
    let row = |(number, command): (u16, crate::session::Command)| {
        let (shared, dispatch) = (shared.clone(), dispatch.clone());
        let onclick =
            Callback::from(move |_: MouseEvent| search::open_result(&shared, &dispatch, SearchTarget::Command(number)));
        html! {
            <li key={command.name}><button type="button" class="stop" {onclick}>
                <span>{ command.name }</span>{ keys::key_cap(shown, &command) }
            </button></li>
        }
    };
    html! {
        <section aria-label="Commands">
            <div class="shelf-head"><h2>{ "Commands" }</h2></div>
            <ul class="commands">{ for (0..).zip(commands()).map(row) }</ul>
        </section>
    }
}
