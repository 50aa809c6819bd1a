//! Heading of a challenge: the situation, the goal, and beside them the allowed actions.

use yew::prelude::*;

use crate::session::{ChallengeView, Input, Panel, PanelMessage, Phase, Shown, WatchView};
use crate::ui::layout::header::on_click_send;

pub fn heading(shown: &Shown, view: &ChallengeView, watch: &WatchView, dispatch: &Callback<Input>) -> Html {
    let on_show_card = on_click_send(dispatch, PanelMessage::Show(Panel::Card));
    let lead_in = match (&view.explanation, &view.situation) {
        (Some(_), _) => &view.goal,
        (None, Some(situation)) => situation,
        (None, None) => &watch.sentence,
    };
    let disabled_rule = watch.disabled_rules.first().map(|disabled_rule| disabled_rule.trim_end_matches('.'));
    html! {
        <div class="ask is-challenge">
            <div>
                <p>
                    <button type="button" class="card-link" onclick={on_show_card}>{ shown.card().name.to_owned() }</button>
                    if let Some(disabled_rule) = disabled_rule { { format!(" without the rule “{disabled_rule}”") } }
                    { format!(": {lead_in}") }
                </p>
                <h1 key="sentence">{ view.explanation.clone().unwrap_or_else(|| view.goal.clone()) }</h1>
            </div>
            { rules_box(view) }
        </div>
    }
}

/// Box with the allowed actions, the number used so far, and a hint.
fn rules_box(view: &ChallengeView) -> Html {
    let allowed: Vec<&str> = view.allowed_kinds.iter().map(|verb| verb.phrase()).collect();
    html! {
        <div class="challenge-terms" role="group" aria-label="What counts">
            <p><b>{ format!("Challenge {} of {}", view.number, view.count) }</b>{ format!(" · {} of {}", view.acts_done, act_count_text(view.max_acts)) }</p>
            if view.explanation.is_none() { <p>{ format!("You may {}.", join_with_or(&allowed)) }</p> }
            <div role="status">
                if view.phase == Phase::Told && !view.is_replayed { <p class="challenge-remark"><b>{ "Solved." }</b></p> }
                if let Some(remark) = &view.remark { <p class="challenge-remark">{ remark.clone() }</p> }
                if let Some(hint) = &view.hint { <p class="challenge-remark">{ hint.clone() }</p> }
            </div>
        </div>
    }
}

/// “1 act”, “3 acts”.
pub fn act_count_text(count: u16) -> String {
    if count == 1 { "1 act".to_owned() } else { format!("{count} acts") }
}

/// “pause a process, lose a message or cut a link”.
fn join_with_or(phrases: &[&str]) -> String {
    match phrases {
        [] => String::new(),
        [one] => (*one).to_owned(),
        [first @ .., last] => format!("{} or {last}", first.join(", ")),
    }
}
