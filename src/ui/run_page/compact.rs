//! The compact player: the run page's heading, picture, and bar in a box, with a session of its own.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::footer::{HostButtons, bar};
use super::heading::heading_under;
use super::overlay::chips::chip_bar;
use super::overlay::side_pane;
use super::stage::Stage;
use super::{WatchParts, key_message, player, playground};
use crate::player::message::{BranchMessage, Tool};
use crate::player::run_page::heading::lines::Heading;
use crate::player::{Player, PlayerInput};
use crate::scene::draw::theme::Theme;
use crate::session::{Input, Keymap, Session};
use crate::ui::app::SharedSession;
use crate::ui::browser::{address, browser};
use crate::ui::input::pointer::PointerMessage;
use crate::ui::widgets::notice::notice;
use crate::ui::{parts, tools};

/// The session of a compact player, with the user's own keys.
pub fn session_of(player: Player) -> SharedSession {
    let mut session = Session::from(player);
    session.workspace.keymap = Keymap::read(&browser::stored_keymap());
    session.view.reduces_motion = browser::prefers_reduced_motion();
    SharedSession::new(session.into())
}

#[derive(Clone, Properties)]
pub struct Props {
    /// It stays the same for as long as the player exists.
    pub session: SharedSession,
    /// Its name for screen readers.
    pub name: AttrValue,
    /// The upper line of its heading.
    pub title: AttrValue,
    /// Without one, it follows the page.
    pub theme: Option<Theme>,
    /// Whether its clock waits, because the user can't see it.
    pub is_suspended: bool,
    /// The name of the process or the messages that the picture highlights, or nothing.
    #[prop_or_default]
    pub pointed_name: AttrValue,
    /// The address of the app, without a query.
    pub app_address: AttrValue,
}

/// Its owner renders it again when something around it has changed, such as the theme.
impl PartialEq for Props {
    fn eq(&self, _: &Props) -> bool {
        false
    }
}

pub enum Message {
    Input(Input),
    Pointer(PointerMessage),
    /// The pointer or the focus has entered the player.
    Approach,
    ToolsLoaded(Result<(), &'static str>),
    Render,
    Repaint,
}

pub struct CompactPlayer {
    stage: Stage,
    /// The latest message that needs the tools, until they have arrived.
    waiting: Option<Input>,
    is_loading: bool,
    /// A screen reader would never stop talking if it announced a run that the user hasn't touched.
    is_touched: bool,
    section: NodeRef,
    /// Whether the focus was in the player at the latest message, which may remove the button that had it.
    had_focus: bool,
    _font_listener: Option<EventListener>,
}

impl Component for CompactPlayer {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        playground::adopt_styles();
        let link = ctx.link().clone();
        let fonts = browser::document().map(|document| document.fonts());
        CompactPlayer {
            stage: Stage::new(ctx.props().session.clone(), link.callback(Message::Input), false),
            waiting: None,
            is_loading: false,
            is_touched: false,
            section: NodeRef::default(),
            had_focus: false,
            _font_listener: fonts
                .map(|fonts| EventListener::new(&fonts, "loadingdone", move |_| link.send_message(Message::Repaint))),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        browser::look_near(&self.stage.canvas);
        match message {
            Message::Input(input) => self.perform(ctx, input),
            Message::Pointer(message) => {
                self.stage.follow_pointer(message);
                return false;
            }
            Message::Approach => {
                self.load_tools(ctx);
                return false;
            }
            Message::ToolsLoaded(result) => {
                self.is_loading = false;
                match (result, self.waiting.take()) {
                    (Ok(()), Some(input)) => self.perform(ctx, input),
                    (Err(error), Some(_)) => self.stage.session.borrow_mut().refuse(error.to_owned()),
                    (_, None) => {}
                }
            }
            Message::Repaint => self.stage.invalidate(),
            Message::Render => {}
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first_render: bool) {
        browser::look_near(&self.stage.canvas);
        let render = ctx.link().callback(|()| Message::Render);
        if is_first_render {
            self.stage.attach_canvas(render.clone());
        }
        if ctx.props().is_suspended {
            self.stage.animation = None;
        } else if self.stage.animation.is_none() {
            self.stage.start_animation(render);
        }
        self.keep_focus();
        browser::sync_selects();
        self.stage.refresh(ctx.props().theme.unwrap_or_else(browser::theme));
        if let Some(picture) = self.stage.picture.borrow_mut().as_mut() {
            picture.pointed_name = ctx.props().pointed_name.to_string();
            picture.paint_after_render(&self.stage.session.borrow());
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, link) = (ctx.props(), ctx.link());
        let (session, dispatch) = (&*self.stage.session.borrow(), &self.stage.visible_dispatch());
        let text = match session.is_live() {
            true => Heading::of_playground(session),
            false => session.watch_view().map(|view| Heading::of_run(session, &view)).unwrap_or_default(),
        };
        // A guide can put a link into the slot.
        let title = html! { <p class="title-line">{ props.title.clone() }<slot /></p> };
        let buttons = HostButtons { last: playground_link(props), ..HostButtons::default() };
        let parts = WatchParts {
            heading: heading_under(title, session, &text, dispatch),
            chips: chip_bar(session, dispatch),
            overlay: side_pane(session, &text, dispatch),
            footer: bar(session, buttons, dispatch),
            announcement: playground::announcement(session, &text),
            ..WatchParts::default()
        };
        let (player, announcement) = player(&self.stage, parts, None, &link.callback(Message::Pointer), dispatch);

        let tool_classes = tools::drawer().map(|drawer| (drawer.page_classes)(session.calm_run()));

        // The key has to be claimed during its event, before the page around the player sees it.
        let shared = self.stage.session.clone();
        let onkeydown = link.batch_callback(move |event: KeyboardEvent| {
            let input = input_of_key(&shared.borrow(), &event)?;
            event.prevent_default();
            Some(Message::Input(input))
        });
        html! {
            <section ref={self.section.clone()} class={classes!("main", "is-simple", "is-compact", tool_classes)} data-theme={props.theme.map(Theme::name)} aria-label={props.name.clone()} tabindex="-1"
                {onkeydown} onpointerenter={link.callback(|_| Message::Approach)} onpointerdown={link.callback(|_| Message::Approach)}
                onfocusin={link.callback(|_| Message::Approach)}>
                <div class="under">{ player }</div>
                <div class="unseen" role="status">{ if self.is_touched { announcement } else { String::new() } }</div>
                { notice(session, dispatch) }
            </section>
        }
    }
}

impl CompactPlayer {
    fn perform(&mut self, ctx: &Context<Self>, input: Input) {
        if let Some(tool) = wanted_tool(&input) {
            browser::follow_link(&playground_address(ctx.props(), Some(tool)));
            return;
        }
        let handling = input.handling();
        if handling.needs_tools && tools::loaded().is_none() {
            self.waiting = Some(input);
            return self.load_tools(ctx);
        }

        self.had_focus =
            self.section.cast::<Element>().is_some_and(|section| section.matches(":focus-within") == Ok(true));
        self.is_touched |= handling.changes_address;
        let mut session = self.stage.session.borrow_mut();
        session.view.reduces_motion = browser::prefers_reduced_motion();
        session.handle(input);
        // A cut or a comparison opens its tool, for which there is no room.
        session.close_drawer();
        drop(session);
        if !handling.keeps_tooltip {
            self.stage.clear_hover();
        }
    }

    /// The player only gets keys while it has the focus, which falls to the page if a button disappears.
    fn keep_focus(&mut self) -> Option<()> {
        let is_lost =
            std::mem::take(&mut self.had_focus) && browser::document()?.active_element()?.tag_name() == "BODY";
        self.section.cast::<HtmlElement>().filter(|_| is_lost)?.focus().ok()
    }

    /// The cards, *Split…*, and the clocks' switch come with the tools.
    fn load_tools(&mut self, ctx: &Context<Self>) {
        if tools::loaded().is_none() && !std::mem::replace(&mut self.is_loading, true) {
            ctx.link().send_future(async { Message::ToolsLoaded(parts::load_for_moves().await) });
        }
    }
}

/// The tool that this message asks for. Only the playground has room for one.
fn wanted_tool(input: &Input) -> Option<Tool> {
    match input {
        Input::Player(PlayerInput::Tool(tool)) => Some(*tool),
        Input::Player(PlayerInput::ShowWhy(_)) => Some(Tool::Check),
        _ => None,
    }
}

/// The run page's keys for playback and for moves. The other keys are left to the page.
fn input_of_key(session: &Session, event: &KeyboardEvent) -> Option<Input> {
    let key = event.key();
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let has_command_key = event.ctrl_key() || event.meta_key();
    let is_turned_off = key.chars().count() == 1 && key != " " && !has_command_key && !browser::uses_single_keys();
    // The player is part of a longer page, which has to stay scrollable.
    let scrolls = match key.as_str() {
        "ArrowUp" | "ArrowDown" => !session.has_card(),
        other => ["PageUp", "PageDown", "Home", "End"].contains(&other),
    };
    if event.alt_key() || scrolls || is_turned_off || key != "Escape" && browser::consumes_key(target, &key) {
        return None;
    }
    let key = if has_command_key { format!("Ctrl+{}", key.to_ascii_lowercase()) } else { key };
    key_message(session, &key, event.shift_key()).filter(|input| match input {
        Input::Player(message) => matches!(
            message,
            PlayerInput::Playback(_)
                | PlayerInput::Select(_)
                | PlayerInput::Act(_)
                | PlayerInput::Split(_)
                | PlayerInput::Pin(_)
                | PlayerInput::Lens(_)
                | PlayerInput::Branch(BranchMessage::Undo | BranchMessage::Redo)
        ),
        other => *other == Input::Close,
    })
}

/// The address at which the playground has this run, with its moment, its moves, its picture, and its clocks.
fn playground_address(props: &Props, tool: Option<Tool>) -> String {
    let session = props.session.borrow();
    address::with_view(&format!("{}{}", props.app_address, session.fragment()), session.pins.picture, tool)
}

fn playground_link(props: &Props) -> Html {
    // The run moves on with every frame, so the link gets its fragment only when it's about to be used.
    let (anchor, own) = (NodeRef::default(), props.clone());
    let link = anchor.clone();
    let update = Callback::from(move |()| {
        // Every element can have this attribute.
        _ = link.cast::<Element>().map(|link| link.set_attribute("href", &playground_address(&own, None)));
    });
    let href = format!("{}?algorithm={}&page=playground", props.app_address, props.session.borrow().card().id);
    html! {
        <a ref={anchor} class="onward" {href} onclick={update.reform(|_| ())} onpointerdown={update.reform(|_| ())} onfocus={update.reform(|_| ())}>{ "Open in the playground" }</a>
    }
}
