//! The part of the lecture editor that adds a slide.

use std::rc::Rc;

use yew::prelude::*;

use crate::lesson::LectureItem;
use crate::question::Questions;
use crate::session::lecture::choices::{SlideChoices, slide_choices};
use crate::session::{Input, LectureMessage, Session, SpeakerMessage};
use crate::side_by_side::builtin;
use crate::ui::browser::browser;
use crate::ui::places::algorithm_options;
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::cached::cached;

/// The algorithm whose slides are offered, and the questions that are loaded.
struct Offer(String, Rc<Questions>);

impl PartialEq for Offer {
    fn eq(&self, other: &Offer) -> bool {
        self.0 == other.0 && Rc::ptr_eq(&self.1, &other.1)
    }
}

pub fn slide_menu(session: &Session, add_text: Callback<MouseEvent>, dispatch: &Callback<Input>) -> Html {
    let offer = Offer(session.workspace.lectures.offered_algorithm.clone(), session.view.questions.clone());
    html! {
        <section class="slide-menu" aria-labelledby="slide-menu-title">
            <h2 id="slide-menu-title">{ "Add a slide" }</h2>
            <p class="lesson-doors">
                <button type="button" class="boxed" onclick={add_text}>{ "Add a text slide" }</button>
                if session.has_opened_run() {
                    <button type="button" class="boxed" onclick={on_click_send(dispatch, LectureMessage::AddShown)}>{ "Add the last run you opened" }</button>
                }
                <button type="button" class="boxed" onclick={on_click_send(dispatch, LectureMessage::AddDrawing)}>{ "Add your drawing" }</button>
            </p>
            { cached(offer, dispatch, ready_made_slides) }
            <p class="hint">{ "To add anything else, such as a playground, a lab, or a run that you changed, open it and press F4. For a question of your own, first write it under Share in a run." }</p>
        </section>
    }
}

fn ready_made_slides(Offer(algorithm, questions): &Offer, dispatch: &Callback<Input>) -> Html {
    let onchange =
        dispatch.reform(|event: Event| Input::Speaker(SpeakerMessage::OfferSlidesOf(browser::field_text(&event))));
    html! {
        <>
            { choice_form(comparisons(), dispatch) }
            <div class="slide-choice">
                <label for="slide-algorithm">{ "Algorithm" }</label>
                <select id="slide-algorithm" data-now={algorithm.clone()} {onchange}>
                    <option value="" selected=true>{ "Choose one to see its experiments, questions, and scenarios" }</option>
                    { algorithm_options(|name, purpose| format!("{name}: {purpose}")) }
                </select>
            </div>
            // The key keeps a list from staying at its position when the algorithm changes.
            <div key={algorithm.clone()}>{ for slide_choices(algorithm, questions).into_iter().map(|choices| choice_form(choices, dispatch)) }</div>
        </>
    }
}

fn comparisons() -> SlideChoices {
    let slide = |builtin: &builtin::Builtin| {
        let link = format!("?compare={}", builtin.id);
        (builtin.title.clone(), LectureItem::SharedLink { title: builtin.title.clone(), link })
    };
    SlideChoices { kind: "Comparison", slides: builtin::all().iter().map(slide).collect() }
}

/// A list of slides, and the button that adds the chosen one.
fn choice_form(SlideChoices { kind, slides }: SlideChoices, dispatch: &Callback<Input>) -> Html {
    if slides.is_empty() {
        return html! {};
    }
    let id = format!("slide-{}", kind.to_lowercase());
    let (names, items): (Vec<String>, Vec<LectureItem>) = slides.into_iter().unzip();
    let list_id = id.clone();
    let add = dispatch.filter_reform(move |_: MouseEvent| {
        let list = wasm_bindgen::JsCast::dyn_into::<web_sys::HtmlSelectElement>(browser::element(&list_id)?).ok()?;
        let item = items.get(usize::try_from(list.selected_index()).ok()?)?;
        Some(Input::Speaker(SpeakerMessage::AddSlide(item.clone())))
    });
    html! {
        <div class="slide-choice">
            <label for={id.clone()}>{ kind }</label>
            <select {id}>for (index, name) in names.into_iter().enumerate() { <option selected={index == 0}>{ name }</option> }</select>
            <button type="button" class="boxed" aria-label={format!("Add the {}", kind.to_lowercase())} onclick={move |event| _ = add.emit(event)}>{ "Add" }</button>
        </div>
    }
}
