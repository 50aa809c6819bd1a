//! The run that failed a stage, beside the student's code.

use gloo_events::EventListener;
use orrery_scene::internal::{RunOptions, Screen, run_view};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::assignment::StageRun;
use crate::model::Map;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::Selection;
use crate::session::assignment::desk::Desk;
use crate::session::assignment::steps::step_sentence;
use crate::session::combined::spoken_state::spoken_state;
use crate::session::route::Page;
use crate::session::run_page::picture::outline::outline;
use crate::session::{Input, PlaybackMessage};
use crate::ui::app::SharedSession;
use crate::ui::browser::browser;
use crate::ui::own_page::Canvases;
use crate::ui::run_page::footer::question::playback_button;
use crate::ui::run_page::heading::with_names;
use crate::ui::run_page::picture::sheet::NARROW_WINDOW_QUERY;
use crate::ui::run_page::picture::state::hidden_table;
use crate::ui::widgets::buttons::on_click_send;

pub fn pane(shared: &SharedSession, desk: &Desk, run: &StageRun, dispatch: &Callback<Input>) -> Html {
    let session = &*shared.borrow();
    let (event, last) = (session.playback.event, run.events);
    let (previous, next) = (event.saturating_sub(1), last.min(event + 1));
    // They are never disabled, because a disabled button would lose the focus.
    let button = |to, label, glyph| playback_button(dispatch, PlaybackMessage::Seek(to), "go", label, false, glyph);
    let send = dispatch.clone();
    let onkeydown = move |key: KeyboardEvent| {
        let to = match key.key().as_str() {
            _ if key.alt_key() || key.meta_key() => return,
            "ArrowLeft" => previous,
            "ArrowRight" => next,
            "Home" => 0,
            "End" => last,
            _ => return,
        };
        key.prevent_default();
        key.stop_propagation();
        send.emit(PlaybackMessage::Seek(to).into());
    };
    html! {
        <section class="assignment-run" aria-label="Counterexample" tabindex="-1" {onkeydown}>
            <div class="pane-bar">
                <h2>{ if desk.replay.is_some() { "Replay" } else { "Counterexample" } }</h2>
                { button(0, "Go to the start", GlyphKind::IconStart) }
                { button(previous, "Back one step", GlyphKind::IconPrev) }
                <span>{ format!("Step {event} of {last}") }</span>
                { button(next, "Forward one step", GlyphKind::IconNext) }
                <button type="button" class="pane-note" onclick={on_click_send(dispatch, Input::Go(Page::Run.into()))}>{ "Open in the full view" }</button>
            </div>
            <p class="run-step" aria-live="polite">{ with_names(session, &step_sentence(session, run)) }</p>
            <Picture session={shared.clone()} captions={desk.captions.clone()} />
            { hidden_table(&spoken_state(session)) }
            <ul class="run-accounts" tabindex="0" aria-label="What each process did in the whole run">
                for account in &desk.accounts { <li>{ with_names(session, account) }</li> }
            </ul>
        </section>
    }
}

#[derive(Properties)]
struct Props {
    session: SharedSession,
    captions: Map<u32, String>,
}

/// The session changes behind the same pointer.
impl PartialEq for Props {
    fn eq(&self, _: &Props) -> bool {
        false
    }
}

struct Picture {
    canvases: Canvases,
    /// The checkbox that shows the state table, which leaves little room for the diagram.
    table_switch: NodeRef,
    _resize_listener: Option<EventListener>,
}

impl Component for Picture {
    /// The picture has to be drawn again.
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Picture {
        let link = ctx.link().clone();
        let listener =
            web_sys::window().map(|window| EventListener::new(&window, "resize", move |_| link.send_message(())));
        Picture { canvases: Canvases::new(1), table_switch: NodeRef::default(), _resize_listener: listener }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        html! {
            <div class="run-room">
                <label class="run-variables"><input ref={self.table_switch.clone()} type="checkbox" onchange={ctx.link().callback(|_| ())} />{ "Variables" }</label>
                <canvas ref={self.canvases.nodes[0].clone()} role="img" aria-label="The run up to the current step" />
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let session = &*ctx.props().session.borrow();
        // The page sets its theme only after its parts have rendered, and the colors are read from it.
        browser::set_theme(session.view.looks.theme);
        self.canvases.prepare(session.view.looks.theme);
        let Some(size) = self.canvases.size(0) else { return };
        let screen = if browser::matches_media(NARROW_WINDOW_QUERY) { Screen::Phone } else { Screen::Laptop };
        let options = RunOptions {
            notes: ctx.props().captions.clone(),
            hides_table: !self.table_switch.cast::<HtmlInputElement>().is_some_and(|switch| switch.checked()),
            screen,
            hides_legend: true,
            has_tight_lanes: true,
            is_exported: true,
            ..RunOptions::default()
        };
        let mut input = session.scene_input(session.playback.event as f32, None, 1.0);
        input.selection = Selection::Nothing;
        self.canvases.show(0, run_view(&input, &outline(session), &options, size).list, Tone::Canvas);
    }
}
