//! The run that failed a stage, beside the student's code.

use crate::scene::run_view::options::{RunOptions, Screen};
use crate::scene::run_view::run_view;
use gloo_events::EventListener;
use yew::prelude::*;

use crate::grading::run::StageRun;
use crate::model::Map;
use crate::player::message::PlaybackMessage;
use crate::player::run_page::picture::outline::outline;
use crate::player::run_page::picture::spoken_state::spoken_state;
use crate::scene::draw::display_list::HitTarget;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::Selection;
use crate::session::assignment::desk::Desk;
use crate::session::assignment::folding::folded_messages;
use crate::session::assignment::steps::step_sentence;
use crate::session::assignment::variables::{TracedValue, VariableRow, VariableTable, variable_table};
use crate::session::route::Page;
use crate::session::{Input, Session};
use crate::ui::app::SharedSession;
use crate::ui::browser::browser;
use crate::ui::own_page::Canvases;
use crate::ui::run_page::footer::playback::playback_button;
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
            <Picture session={shared.clone()} captions={desk.captions.clone()} dispatch={dispatch.clone()} />
            <ul class="run-accounts" tabindex="0" aria-label="What each process did in the whole run">
                for account in &desk.accounts { <li>{ with_names(session, account) }</li> }
            </ul>
        </section>
    }
}

/// Every variable of every process. A value is a button that goes to the step that last changed it.
fn variables(table: &VariableTable, event: u32, dispatch: &Callback<Input>) -> Html {
    let value = |TracedValue { text, since }: &TracedValue| {
        let is_new = event > 0 && *since == event;
        let title = if *since == 0 { "Go to the start" } else { "Go to the step that set this value" };
        html! {
            <button type="button" class={is_new.then_some("is-new")} aria-current={is_new.then_some("step")} {title}
                onclick={on_click_send(dispatch, PlaybackMessage::Seek(*since))}>
                <code>{ text.clone() }</code>
                if *since > 0 { <small>{ format!("step {since}") }</small> }
            </button>
        }
    };
    let row = |row: &VariableRow| {
        html! {
            <tr>
                <th scope="row"><code>{ row.name }</code></th>
                for cell in &row.values { <td>{ cell.as_ref().map(value) }</td> }
            </tr>
        }
    };
    html! {
        <div class="run-values">
            if table.rows.is_empty() {
                <p class="run-note">{ "Your program has no variables." }</p>
            } else {
                <table aria-label="Variables">
                    <thead><tr>
                        <th scope="col">{ "Variable" }</th>
                        for (name, is_down) in &table.processes {
                            <th scope="col"><span translate="no">{ name.clone() }</span>if *is_down { { " (down)" } }</th>
                        }
                    </tr></thead>
                    <tbody>{ for table.rows.iter().map(row) }</tbody>
                </table>
            }
        </div>
    }
}

#[derive(Properties)]
struct Props {
    session: SharedSession,
    captions: Map<u32, String>,
    dispatch: Callback<Input>,
}

/// The session changes behind the same pointer.
impl PartialEq for Props {
    fn eq(&self, _: &Props) -> bool {
        false
    }
}

struct Picture {
    canvases: Canvases,
    shows_variables: bool,
    _resize_listener: Option<EventListener>,
}

enum Message {
    Resized,
    ToggleVariables,
    Clicked(MouseEvent),
}

/// The step of an event, or the one at which a message arrived. A message that is still in flight has only its sending.
fn step_of(session: &Session, hit: HitTarget) -> Option<u32> {
    match hit {
        HitTarget::Event(event) => Some(event),
        HitTarget::Message(serial) => {
            let message = session.recording().message(serial)?;
            Some(if (message.sent..=session.playback.event).contains(&message.ended) {
                message.ended
            } else {
                message.sent
            })
        }
        _ => None,
    }
}

impl Component for Picture {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Picture {
        let link = ctx.link().clone();
        let listener = web_sys::window()
            .map(|window| EventListener::new(&window, "resize", move |_| link.send_message(Message::Resized)));
        Picture { canvases: Canvases::new(1), shows_variables: false, _resize_listener: listener }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Resized => {}
            Message::ToggleVariables => self.shows_variables = !self.shows_variables,
            Message::Clicked(click) => {
                let step =
                    self.canvases.hit_test(0, &click).and_then(|hit| step_of(&ctx.props().session.borrow(), hit));
                if let Some(step) = step {
                    ctx.props().dispatch.emit(PlaybackMessage::Seek(step).into());
                }
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let session = &*ctx.props().session.borrow();
        let onchange = ctx.link().callback(|_| Message::ToggleVariables);
        html! {
            <div class="run-room">
                <label class="run-variables"><input type="checkbox" checked={self.shows_variables} {onchange} />{ "Variables" }</label>
                <div class="run-diagram">
                    <canvas ref={self.canvases.nodes[0].clone()} role="img" aria-label="The run up to the current step"
                        title="Click an event or a message to go to its step" onclick={ctx.link().callback(Message::Clicked)} />
                </div>
                if folded_messages(session).is_some() {
                    <p class="run-note">{ "Self-messages and messages that change nothing appear only when sent or received." }</p>
                }
                if self.shows_variables {
                    { variables(&variable_table(session), session.playback.event, &ctx.props().dispatch) }
                } else {
                    { hidden_table(&spoken_state(session), session.names()) }
                }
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
            hides_table: true,
            hidden_messages: folded_messages(session).unwrap_or_default(),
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
