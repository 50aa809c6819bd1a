//! Contents under the search: shelves (titled groups of run cards), or the list of laboratories, concepts or commands.

use std::rc::Rc;

use yew::prelude::*;

use super::search;
use super::thumbnail::Thumbnail;
use crate::explore::SearchTarget;
use crate::question::Questions;
use crate::session::{CardView, ExploreMessage, ExplorePage, Input, RunMessage, Session, ShelfView, Shown, commands};
use crate::ui::app::SharedSession;
use crate::ui::lab;
use crate::ui::layout::header::on_click_send;
use crate::ui::panels::keys;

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
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        (self.page, self.has_texts) == (other.page, other.has_texts) && Rc::ptr_eq(&self.questions, &other.questions)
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
        _ => {
            html! { for shelf in session.workspace.explore.shelves(session) { { draw_shelf(shelf, shared, dispatch) } } }
        }
    }
}

fn draw_shelf(shelf: ShelfView, shared: &SharedSession, dispatch: &Callback<Input>) -> Html {
    let on_show_page = |page| on_click_send(dispatch, ExploreMessage::Show(page));
    html! {
        <section key={shelf.title} aria-label={shelf.title}>
            <div class="shelf-head">
                <h2>{ shelf.title }</h2>
                if !shelf.about.is_empty() { <p>{ shelf.about }</p> }
                for (name, id) in shelf.also.iter() {
                    <button type="button" onclick={on_show_page(ExplorePage::Algorithm(id))}>{ format!("also: {name}") }</button>
                }
                if let Some((page, run_count)) = shelf.all {
                    <button type="button" class="all" aria-label={format!("All {run_count} runs: {}", shelf.title)} onclick={on_show_page(page)}>{ format!("All {run_count} runs") }</button>
                }
            </div>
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
        None => on_click_send(dispatch, RunMessage::Load { algorithm: card.algorithm.to_owned(), scenario: None }),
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
            if all_concepts.is_empty() { <p class="hint" role="status">{ "The texts have not arrived yet. Without a connection, look through the chapters." }</p> }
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
