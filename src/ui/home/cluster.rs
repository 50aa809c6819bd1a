//! The live Raft cluster of the home page: its headline, its picture, and its buttons.

use crate::scene::run_view::options::Screen;
use gloo_events::EventListener;
use yew::prelude::*;

use crate::demo::{ALGORITHM, Demo};
use crate::player::message::{PlayButton, PlayMessage};
use crate::player::run_page::picture::spoken_state::spoken_state;
use crate::player::run_page::playground::pace::{speed, speed_text};
use crate::scene::draw::theme::{Theme, Tone};
use crate::session::Input;
use crate::session::address::open_message;
use crate::ui::browser::browser;
use crate::ui::canvas::animation::AnimationLoop;
use crate::ui::canvas::colours::CanvasColours;
use crate::ui::canvas::surface::Surface;
use crate::ui::run_page::footer::moves::{fault_button, request_button};
use crate::ui::run_page::footer::playback::play_button;
use crate::ui::run_page::heading::with_names;
use crate::ui::run_page::picture::sheet::NARROW_WINDOW_QUERY;
use crate::ui::run_page::picture::state::hidden_table;
use crate::ui::widgets::buttons::on_follow_send;

#[derive(PartialEq, Properties)]
pub struct Props {
    /// Sends a message to the page's own session.
    pub dispatch: Callback<Input>,
    /// Whether a dialog lies over the page. The clock waits until it closes.
    pub is_covered: bool,
}

pub enum Message {
    /// An animation frame, this many milliseconds after the last.
    Frame(f64),
    Input(Input),
    Repaint,
    OpenPlayground,
}

pub struct Cluster {
    demo: Demo,
    canvas: NodeRef,
    surface: Option<Surface>,
    palette: CanvasColours,
    /// It exists only while the clock runs.
    animation: Option<AnimationLoop>,
    _listeners: [Option<EventListener>; 2],
}

impl Component for Cluster {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let mut demo = Demo::open();
        demo.player.playback.playing &= !browser::prefers_reduced_motion();
        let repaint_on = |target: &web_sys::EventTarget, event: &'static str| {
            let link = ctx.link().clone();
            EventListener::new(target, event, move |_| link.send_message(Message::Repaint))
        };
        Cluster {
            demo,
            canvas: NodeRef::default(),
            surface: None,
            palette: CanvasColours::new(Theme::Dark),
            animation: None,
            _listeners: [
                web_sys::window().map(|window| repaint_on(&window, "resize")),
                browser::document().map(|document| repaint_on(&document.fonts(), "loadingdone")),
            ],
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Frame(elapsed_ms) => return self.advance(elapsed_ms),
            Message::Input(Input::Player(input)) => self.demo.handle(input),
            Message::Input(input) => ctx.props().dispatch.emit(input),
            Message::Repaint => self.surface.iter_mut().for_each(Surface::invalidate),
            Message::OpenPlayground => ctx.props().dispatch.emit(match self.demo.is_taken_over {
                true => open_message(self.demo.player.fragment()),
                false => PlayMessage::OpenStory(Some(ALGORITHM.to_owned()), 0).into(),
            }),
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first_render: bool) {
        if is_first_render {
            self.surface = self.canvas.cast().and_then(Surface::new);
        }
        self.palette.set_theme(Theme::Dark);
        self.paint();
        if !self.demo.player.playback.playing || ctx.props().is_covered {
            self.animation = None;
        } else if self.animation.is_none() {
            let link = ctx.link().clone();
            let animation = AnimationLoop::new(move |elapsed_ms| {
                link.send_message(Message::Frame(elapsed_ms));
                true
            });
            self.animation.insert(animation).request_frame();
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (player, act) = (&self.demo.player, &ctx.link().callback(Message::Input));
        let open = on_follow_send(&ctx.link().callback(|_| Message::OpenPlayground), PlayMessage::Continue);
        // A screen reader would never stop talking if it announced what the visitor hasn't asked for.
        let politeness = if self.demo.is_taken_over { "polite" } else { "off" };
        html! {
            <section class="cluster" data-theme="dark" aria-label="A live Raft cluster">
                <div class="cluster-head">
                    <p aria-live={politeness} aria-atomic="true">{ with_names(player, &self.demo.headline()) }</p>
                    { play_button(player.playback.playing, false, act) }
                </div>
                <canvas ref={self.canvas.clone()} role="img" aria-label="The servers and their messages" onclick={open.clone()} />
                <div class="cluster-foot">
                    { fault_button(player, PlayButton::CrashOrRestart, act) }
                    { fault_button(player, PlayButton::PartitionOrHeal, act) }
                    { request_button(player, "primary", act) }
                    <p>{ format!("{}, {}", player.card().name, speed_text(speed(player))) }</p>
                    <a class="onward" href={format!("?algorithm={ALGORITHM}&page=playground")} onclick={open}>{ "Open in the playground" }</a>
                </div>
                { hidden_table(&spoken_state(player), player.names()) }
            </section>
        }
    }
}

impl Cluster {
    /// Runs the clock, and returns whether anything but the picture has changed.
    fn advance(&mut self, elapsed_ms: f64) -> bool {
        let (event, headline) = (self.demo.player.playback.event, self.demo.headline());
        self.demo.run((1_000.0 * elapsed_ms) as u64);
        let has_changed = event != self.demo.player.playback.event || headline != self.demo.headline();
        // A render paints too. With reduced motion, nothing else does.
        if !has_changed && !browser::prefers_reduced_motion() {
            self.paint();
        }
        has_changed
    }

    fn paint(&mut self) {
        let Some(surface) = self.surface.as_mut().filter(|surface| surface.size().0 > 0.0) else { return };
        let screen = if browser::matches_media(NARROW_WINDOW_QUERY) { Screen::Phone } else { Screen::Laptop };
        let picture = self.demo.picture(screen, surface.size());
        surface.show(picture, &self.palette.colours, Tone::Canvas, browser::pixel_ratio());
    }
}
