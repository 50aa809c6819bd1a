//! The sentence over the picture. Terms of the field are dotted, and a press says what they mean.

use yew::prelude::*;

use crate::explore::{Concept, Glossary, Piece};
use crate::session::{SessionMessage, Shown};
use crate::ui::explore::fetch_glossary;

pub fn sentence(session: &Shown, text: String, act: &Callback<SessionMessage>) -> Html {
    if session.view.presenting.is_some() {
        return html! { <h1>{ text }</h1> };
    }
    html! { <Sentence {text} glossary={session.view.glossary} act={act.clone()} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    text: String,
    glossary: Glossary,
    act: Callback<SessionMessage>,
}

struct Sentence {
    explained: Option<Concept>,
}

impl Component for Sentence {
    type Message = Option<Concept>;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        if ctx.props().glossary.concepts().next().is_none() {
            fetch_glossary(ctx.props().act.clone());
        }
        Sentence { explained: None }
    }

    fn update(&mut self, _: &Context<Self>, concept: Option<Concept>) -> bool {
        self.explained = concept.filter(|_| concept != self.explained);
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        let is_new = ctx.props().text != before.text;
        self.explained.take_if(|_| is_new);
        is_new || ctx.props().glossary != before.glossary
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (Props { text, glossary, .. }, link) = (ctx.props(), ctx.link());
        let piece = |(words, concept): Piece<'_>| match concept {
            Some(_) => html! {
                <button type="button" class="card-link" aria-expanded={(concept == self.explained).to_string()}
                    onclick={link.callback(move |_| concept)} onblur={link.callback(|_| None)}
                    onkeydown={link.batch_callback(|event: KeyboardEvent| (event.key() == "Escape").then_some(None))}>{ words.to_owned() }</button>
            },
            None => html! { { words.to_owned() } },
        };
        html! {
            <>
                <h1>{ for glossary.terms(text).into_iter().map(piece) }</h1>
                if let Some(concept) = self.explained {
                    <div class="meaning" role="alert"><b>{ concept.name }</b>{ concept.meaning }</div>
                }
            </>
        }
    }
}
