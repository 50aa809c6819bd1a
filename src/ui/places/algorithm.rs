//! The list of an algorithm's stories, and its Code tab.

use crate::catalog::listing::listed_program;
use crate::player::PlayerInput;
use yew::prelude::*;

use super::{algorithm_choice, column, heading};
use crate::catalog::CatalogEntry;
use crate::explore::{starter_among, story};
use crate::model::Card;
use crate::player::message::{RunMessage, Tool};
use crate::session::route::{Page, Route};
use crate::session::write::change::has_program;
use crate::session::{Input, Session, WriteMessage};
use crate::side_by_side::builtin;
use crate::sim::{BuiltinScenario, Plan};
use crate::ui::run_page::panels::about;
use crate::ui::side_by_side;
use crate::ui::widgets::buttons::on_follow_send;

pub fn page(session: &Session, route: &Route, dispatch: &Callback<Input>) -> Html {
    let found = route.algorithm.as_deref().and_then(|id| session.workspace.explore.scenarios(id));
    let (title, remark, contents) = match (found, route.page) {
        (Some((entry, all)), Page::Code) => {
            (format!("{} code", entry.card.name), "", code(session, entry, all, dispatch))
        }
        (Some((entry, all)), _) => {
            let remark = "Each scenario is a short run that you can step through and change.";
            (format!("{} scenarios", entry.card.name), remark, scenarios(session, entry.card.id, all, dispatch))
        }
        (None, page) => {
            let title = if page == Page::Code { "Code" } else { "Scenarios" };
            let remark = if route.algorithm.is_some() { "Orrery doesn't have the algorithm in this link." } else { "" };
            let hint = html! { <p>{ "Choose an algorithm from the list, or " }<a href="guides/">{ "browse the algorithms" }</a>{ "." }</p> };
            (title.to_owned(), remark, hint)
        }
    };
    let choice = algorithm_choice(route.page, found.map(|(entry, _)| entry.card.id), dispatch);
    html! { <>{ heading(&title, remark, choice) }{ contents }</> }
}

fn load(algorithm: &str, scenario: Option<&str>) -> Input {
    RunMessage::Load { algorithm: algorithm.to_owned(), scenario: scenario.map(str::to_owned) }.into()
}

fn scenarios(session: &Session, id: &str, all: &[BuiltinScenario], dispatch: &Callback<Input>) -> Html {
    let starter = starter_among(id, all);
    let open = session
        .run
        .shipped
        .as_ref()
        .filter(|_| session.has_opened_run() && session.card().id == id)
        .map(|scenario| scenario.id);
    let row = |scenario: &BuiltinScenario| {
        let fact = (Some(scenario.id) == starter).then_some("start here");
        html! {
            <li class="with-preview">
                <orrery-preview class="thumbnail-frame" of={format!("{id}/scenarios#{}", scenario.id)} />
                <a href={format!("?algorithm={id}&scenario={}", scenario.id)} aria-current={(Some(scenario.id) == open).then_some("true")}
                    onclick={on_follow_send(dispatch, RunMessage::Play { algorithm: id.to_owned(), scenario: scenario.id.to_owned() })}>{ scenario.title }</a>
                <span class="row-fact">{ fact.unwrap_or_default().to_owned() }</span>
                <p class="row-more">{ story(id, scenario.id).map_or(scenario.headline, |story| story.question) }</p>
            </li>
        }
    };
    let (mut whole, broken): (Vec<_>, Vec<_>) =
        all.iter().partition(|scenario| scenario.plan.broken_rules().next().is_none());
    whole.sort_by_key(|scenario| Some(scenario.id) != starter);
    let comparisons = builtin::all().iter().filter(|builtin| builtin.algorithms.iter().any(|own| own == id));
    let comparisons = comparisons.map(|builtin| {
        html! { <li>{ side_by_side::link(&builtin.id, &builtin.title, false, dispatch) }<p class="row-more">{ &builtin.summary }</p></li> }
    });
    html! {
        <div class="cols scenario-lists">
            { column("How it works", whole.into_iter().map(row).collect()) }
            { column("With a rule disabled", broken.into_iter().map(row).collect()) }
            { column("Comparisons", comparisons.collect()) }
        </div>
    }
}

fn code(session: &Session, entry: &CatalogEntry, all: &[BuiltinScenario], dispatch: &Callback<Input>) -> Html {
    let card = entry.card;
    let in_first_run = |label: &'static str, next: Input| {
        let (dispatch, inputs) = (dispatch.clone(), [load(card.id, starter_among(card.id, all)), next]);
        let onclick = move |_: MouseEvent| inputs.iter().for_each(|input| dispatch.emit(input.clone()));
        html! { <button type="button" class="boxed" {onclick}>{ label }</button> }
    };
    let listings = match listed_program(card.id) {
        Some(program) => html! { <><h2>{ "Program" }</h2><pre class="code">{ program.text }</pre></> },
        None => {
            let algorithm = entry.algorithm(&Plan::new(card));
            let below = algorithm.uses().iter().map(|layer| pseudocode(format!("Layer below: {}", layer.name), layer));
            std::iter::once(pseudocode("Pseudocode".to_owned(), card)).chain(below).collect()
        }
    };
    html! {
        <div class="card">
            <div>
                <div class="verbs">
                    { in_first_run("Step through the code", Input::Player(PlayerInput::Tool(Tool::Code))) }
                    if has_program(card.id) { { in_first_run("Change this algorithm", WriteMessage::ChangeAlgorithm.into()) } }
                </div>
                { listings }
            </div>
            <div>
                <h2>{ "Assumptions" }</h2>
                { about::assumptions(card, session, dispatch) }
                for (title, contents) in about::sections(card) { <h2>{ title }</h2>{ contents } }
            </div>
        </div>
    }
}

fn pseudocode(title: String, card: &Card) -> Html {
    html! {
        <>
            <h2>{ title }</h2>
            <ol class="code">for line in card.pseudocode { <li><code>{ line.text }</code></li> }</ol>
        </>
    }
}
