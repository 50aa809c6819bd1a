//! Causality in the inspector, and the panel of explanations.

use yew::prelude::*;

use crate::session::{CausalityMessage, Panel, PanelMessage, PlaybackMessage, SessionMessage, Shown};
use crate::ui::layout::header::{emit, text_button};

/// Folded in the inspector: stamps, causes and effects of the event that is looked at, the pair, the cut.
pub fn fold(session: &Shown, act: &Callback<SessionMessage>) -> Html {
    let open = session.causality.pinned.is_some()
        || session.causality.cut.is_some()
        || session.causality.slide.is_some()
        || session.view.looks.causality;
    let unfolded = act.clone();
    let ontoggle = Callback::from(move |event: Event| {
        if let Some(details) = event.target_dyn_into::<web_sys::Element>() {
            unfolded.emit(SessionMessage::Causality(CausalityMessage::Show(details.has_attribute("open"))));
        }
    });
    html! {
        <details class="links causality" {open} {ontoggle}>
            <summary>{ "Causality" }</summary>
            if open { { inside(session, act) } }
        </details>
    }
}

fn inside(session: &Shown, act: &Callback<SessionMessage>) -> Html {
    let (view, cone) = (&session.causality(), session.view.looks.cone);
    let ask =
        |name: &'static str, message| text_button(act, SessionMessage::Causality(message), "boxed", html! { name });
    let keyed = |name: String, key: &'static str, message| {
        text_button(
            act,
            SessionMessage::Causality(message),
            "boxed",
            html! { <>{ name }<kbd class="kbd">{ key }</kbd></> },
        )
    };
    let pin = match view.pinned {
        Some(event) if event == view.event => "Unpin",
        Some(_) => "Pin this one instead",
        None => "Pin, to compare",
    };
    html! {
        <>
            <p>{ view.sentence.clone() }</p>
            <table class="state"><tbody>
                for (name, stamp) in view.stamps.iter() { <tr><th scope="row">{ *name }</th><td>{ stamp.clone() }</td></tr> }
            </tbody></table>
            { steps("Caused by", &view.causes, act) }
            { steps("May influence", &view.effects, act) }
            if let Some(pair) = &view.pair {
                <p><b>{ pair.sign }</b>{ " " }{ pair.sentence.clone() }</p>
                { steps("A shortest causal path", &pair.path, act) }
            }
            if let Some(cut) = &view.cut {
                <p><b>{ format!("Cut {}", cut.frontier) }</b></p>
                <p>{ cut.sentence.clone() }</p>
                { steps("The message", &cut.torn, act) }
                { steps("In the channels", &cut.channels, act) }
            }
            if let Some(slide) = &view.slide { <p>{ slide.clone() }</p> }
            <div class="verbs" role="group" aria-label="Ask about causality">
                { ask(if cone { "Show past and future under the pointer only" } else { "Show past and future" }, CausalityMessage::Cone) }
                { ask(pin, CausalityMessage::Pin) }
                if session.lens.process.is_none() { { ask("Cut here", CausalityMessage::CutHere) } }
                if let Some(cut) = &view.cut {
                    if !cut.consistent {
                        { ask("Widen it", CausalityMessage::Widen) }
                        { ask("Narrow it", CausalityMessage::Narrow) }
                    }
                    { keyed(format!("Cut {} earlier", cut.handled), "<", CausalityMessage::Handle(-1)) }
                    { keyed(format!("Cut {} later", cut.handled), ">", CausalityMessage::Handle(1)) }
                    { ask("Remove the cut", CausalityMessage::NoCut) }
                }
                // Cuts and slides are of the whole run.
                if session.lens.process.is_none() {
                { keyed("Slide earlier".to_owned(), "(", CausalityMessage::Slide(-1)) }
                { keyed("Slide later".to_owned(), ")", CausalityMessage::Slide(1)) }
                if view.slide.is_some() { { ask("Put it back", CausalityMessage::NoSlide) } }
                { text_button(act, SessionMessage::Panel(PanelMessage::Show(Panel::States)), "boxed", html! { "Global states" }) }
                }
            </div>
        </>
    }
}

fn steps(name: &str, steps: &[(u32, String)], act: &Callback<SessionMessage>) -> Html {
    if steps.is_empty() {
        return html! {};
    }
    html! {
        <>
            <span class="label">{ name.to_owned() }</span>
            <ul class="changed">
                for (event, sentence) in steps.iter() {
                    <li><button type="button" onclick={emit(act, PlaybackMessage::Seek(*event))}>{ format!("{event}. {sentence}") }</button></li>
                }
            </ul>
        </>
    }
}

/// For each violated property the events that brought it about.
pub fn why(session: &Shown, act: &Callback<SessionMessage>) -> Html {
    let all = session.violation_causes();
    html! {
        <>
            if all.is_empty() { <p>{ "No safety property is violated up to here." }</p> }
            for why in all.iter() {
                <h3>{ why.property.clone() }</h3>
                <p>{ why.sentence.clone() }</p>
                { steps("How it came about", &why.events, act) }
            }
        </>
    }
}
