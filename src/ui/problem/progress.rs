//! The types of problems on the Practice page, with what the student has mastered.

use yew::prelude::*;

use super::fields::badge;
use crate::lesson::practice::{KINDS, MIX_LINK, Mastery, Outcome, ProblemKind, STREAK, Standing, Topic};
use crate::scene::draw::glyph::GlyphKind;
use crate::session::lesson::problem::Practice;
use crate::session::{Input, LessonMessage};
use crate::ui::browser::address::input_for;
use crate::ui::widgets::buttons::{app_link, on_click_send, on_follow_send};

const SHEET_ADDRESS: &str = "?page=sheet";

/// Every type by topic, under the buttons that choose one for the student.
pub fn overview(practice: &Practice, dispatch: &Callback<Input>) -> Html {
    let mastered = |kinds: &[&ProblemKind]| kinds.iter().filter(|kind| practice.mastery(kind).is_mastered()).count();
    let next = practice.most_urgent();
    let has_tries = !practice.tries.items().is_empty();
    let (title, verb) = match practice.tries.items() {
        [] => ("Exam problems".to_owned(), "Start"),
        _ => (format!("You have mastered {} of the {} problem types.", mastered(KINDS), KINDS.len()), "Continue"),
    };
    let topic = |topic: Topic| {
        let kinds: Vec<&ProblemKind> = KINDS.iter().copied().filter(|kind| kind.topic == topic).collect();
        html! {
            <div>
                <h3>{ topic.title() }<small>{ format!("{} of {} mastered", mastered(&kinds), kinds.len()) }</small></h3>
                <ul>{ for kinds.iter().map(|kind| row(practice, kind, kind.id == next.id, dispatch)) }</ul>
            </div>
        }
    };
    html! {
        <section class="mastery" aria-label="Exam problems">
            <div class="mastery-line">
                <div>
                    <h2>{ title }</h2>
                    <p>{ "Every problem is new and comes with a worked solution. To master a type of problem, solve three in a row, each on the first try." }</p>
                </div>
                <button type="button" class="wide primary onward" title={format!("This problem takes about {} minutes.", next.minutes)}
                    onclick={on_click_send(dispatch, LessonMessage::Open(next.link()))}>{ format!("{verb}: {}", next.title) }</button>
            </div>
            <div class="mastery-topics">{ for Topic::ALL.map(topic) }</div>
            <div class="mastery-line">
                <p>if has_tries { { "The circles show how you did on your first try at each of the last three problems." } }</p>
                <a href={SHEET_ADDRESS} onclick={input_for(SHEET_ADDRESS).map(|input| on_follow_send(dispatch, input))}>{ "Make a problem sheet" }</a>
                <button type="button" class="boxed" onclick={on_click_send(dispatch, LessonMessage::Open(MIX_LINK.to_owned()))}>{ "Practice a mix of problems" }</button>
            </div>
        </section>
    }
}

/// A row for each type that is about this algorithm.
pub fn rows_of(practice: &Practice, algorithm: &str, dispatch: &Callback<Input>) -> Vec<Html> {
    KINDS
        .iter()
        .filter(|kind| kind.algorithms.contains(&algorithm))
        .map(|kind| row(practice, kind, false, dispatch))
        .collect()
}

fn row(practice: &Practice, kind: &ProblemKind, is_next: bool, dispatch: &Callback<Input>) -> Html {
    let (mastery, now) = (practice.mastery(kind), practice.now_ms());
    let standing = mastery.standing(now);
    let class = match standing {
        Standing::Mastered => "is-mastered",
        Standing::Due => "is-due",
        Standing::Missed | Standing::Started | Standing::New => "",
    };
    html! {
        <li class={classes!("mastery-row", is_next.then_some("is-next"))}>
            <orrery-preview class="thumbnail-frame" of={format!("problems#{}", kind.id)} />
            <div>
                { app_link(dispatch, kind.link(), LessonMessage::Open(kind.link()), kind.title.to_owned()) }
                if matches!(standing, Standing::New) {
                    <small><orrery-preview of={format!("problems#{}/question", kind.id)} fallback={mastery.summary(now)} /></small>
                } else {
                    <small {class}>{ mastery.summary(now) }</small>
                }
            </div>
            if !matches!(standing, Standing::New) { { circles(&mastery) } }
        </li>
    }
}

/// The last three first tries.
pub(super) fn circles(mastery: &Mastery<'_>) -> Html {
    let circle = |index: usize| match mastery.recent().get(index).map(|one| one.outcome) {
        Some(Outcome::Correct) => badge("is-right", GlyphKind::IconTick, "correct"),
        Some(Outcome::Hinted) => badge("is-hinted", GlyphKind::IconTick, "correct with a hint"),
        Some(Outcome::Missed) => badge("is-wrong", GlyphKind::IconClose, "missed"),
        None => html! { <i class="exam-badge"></i> },
    };
    html! { <span class="mastery-tries">{ for (0..STREAK).map(circle) }</span> }
}
