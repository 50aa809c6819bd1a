//! The list of challenges, from easy to hard, with those that are solved.

use yew::prelude::*;

use crate::scene::draw::glyph::GlyphKind;
use crate::session::{
    ChallengeMessage, ChallengeRow, ExploreMessage, ExplorePage, Input, Panel, PanelMessage, Session,
};
use crate::ui::browser::sheets;
use crate::ui::challenge;
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::icon::icon;

/// Tabs for lessons, challenges and laboratories.
pub fn tabs(session: &Session, dispatch: &Callback<Input>) -> Html {
    sheets::adopt_styles(challenge::styles());
    let tab = |name: &'static str, shows_challenges: bool| {
        let is_current = session.workspace.challenges.is_list_shown == shows_challenges;
        html! {
            <button type="button" aria-pressed={is_current.to_string()} onclick={on_click_send(dispatch, ChallengeMessage::ShowList(shows_challenges))}>{ name }</button>
        }
    };
    let onclick = {
        let dispatch = dispatch.clone();
        move |_| {
            dispatch.emit(PanelMessage::Show(Panel::Explore).into());
            dispatch.emit(ExploreMessage::Show(ExplorePage::Labs).into());
        }
    };
    html! {
        <p class="learn-tabs" role="group" aria-label="Ways to learn">
            { tab("Lessons", false) }{ tab("Challenges", true) }<button type="button" {onclick}>{ "Labs" }</button>
        </p>
    }
}

pub fn challenges(session: &Session, dispatch: &Callback<Input>) -> Html {
    let rows = session.challenge_list();
    if rows.is_empty() {
        let is_loading = !session.wanted_lessons().is_empty();
        return html! { <p role="status">{ if is_loading { "Loading the challenges …" } else { "The challenges couldn't be loaded. Check your connection and try again." } }</p> };
    }
    let solved_count = rows.iter().filter(|row| row.is_solved).count();
    let row = |(index, row): (u16, &ChallengeRow)| {
        let label = row.is_solved.then_some("solved");
        html! {
            <li key={index}>
                <button type="button" onclick={on_click_send(dispatch, ChallengeMessage::Open(index))}>
                    <i aria-hidden="true">if row.is_solved { { icon(GlyphKind::IconTick) } } else { { index + 1 } }</i>
                    <span><b>{ row.goal.clone() }</b><small>{ format!("{} · {}", row.algorithm, challenge::act_count_text(row.max_acts)) }</small></span>
                    if let Some(label) = label { <em>{ label }</em> }
                </button>
            </li>
        }
    };
    html! {
        <>
            <p>{ format!("Each challenge asks you to steer a run toward a goal. The challenges get harder as you \
                          go. You've solved {solved_count} of {}. Some are impossible. For those, “Give up” is the correct answer, and Orrery explains why.", rows.len()) }</p>
            <ol class="challenges">{ for (0..).zip(&rows).map(row) }</ol>
        </>
    }
}
