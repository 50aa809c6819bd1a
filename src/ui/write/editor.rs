//! Editor of a program: a text field without a fill, with layers of the same measures behind it: yellow lines, values, colours, waves.

use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlTextAreaElement, KeyboardEvent};
use yew::prelude::*;

use crate::session::{HighlightKind, LineShift, LineTone, LineView, SessionMessage, WriteMessage, WriteView};
use crate::ui::browser::browser;
use crate::ui::layout::header::emit;

/// Characters of a line and its value that are surely in sight. A value that needs more stands behind its line, not over it.
const VISIBLE_COLUMNS: usize = 60;

/// The text field.
pub const PROGRAM_ID: &str = "program";
/// Time from the last keystroke until the text is read, ms.
const READ_AFTER_MS: u32 = 400;
/// Spaces of one level.
const INDENT: &str = "    ";

#[derive(Properties)]
pub struct Props {
    pub view: WriteView,
    pub act: Callback<SessionMessage>,
}

/// The callback is a new one each time that does the same.
impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.view == other.view
    }
}

pub struct Editor {
    viewport: NodeRef,
    area: NodeRef,
    /// The text as it stands in the field.
    text: String,
    /// What was typed waits to be read.
    read_timer: Option<Timeout>,
    /// Line that was brought into sight last.
    shown: Option<u16>,
}

pub enum Message {
    Typed,
    Key(KeyboardEvent),
    /// The text is read now.
    Read,
}

impl Component for Editor {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let text = ctx.props().view.text.clone();
        Editor { viewport: NodeRef::default(), area: NodeRef::default(), text, read_timer: None, shown: None }
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        let text = &ctx.props().view.text;
        // What somebody types right now is newer.
        if self.read_timer.is_none() && *text != before.view.text {
            self.text.clone_from(text);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Typed => {
                if let Some(area) = self.area.cast::<HtmlTextAreaElement>() {
                    self.text = area.value();
                }
                let link = ctx.link().clone();
                self.read_timer = Some(Timeout::new(READ_AFTER_MS, move || link.send_message(Message::Read)));
                true
            }
            Message::Read => {
                if self.read_timer.take().is_some() {
                    ctx.props().act.emit(WriteMessage::Type(self.text.clone()).into());
                }
                false
            }
            Message::Key(event) => {
                self.key(ctx, &event);
                false
            }
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let first = ctx.props().view.lines.iter().find(|view| view.tone == LineTone::Highlighted).map(|view| view.line);
        let Some(viewport) = self.viewport.cast::<Element>().filter(|_| first != self.shown && !self.has_caret())
        else {
            return;
        };
        self.shown = first;
        browser::reveal_lit_line(&viewport, 0.5);
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (link, view) = (ctx.link(), &ctx.props().view);
        let shift = LineShift::between(&view.text, &self.text);
        let marked = |line: u16| shift.to_old(line).and_then(|old| view.lines.iter().find(|mark| mark.line == old));
        // An empty line at the end can be written into, too.
        let lines =
            self.text.split('\n').zip(1..).map(|(text, line)| self.line(ctx, (line, text), marked(line), &shift));
        let label = format!("Program, {} lines. Escape leaves it.", self.text.lines().count());
        html! {
            <div class="script-room" ref={self.viewport.clone()}>
                <div class="script-page">
                    <ol>{ for lines }</ol>
                    <textarea id={PROGRAM_ID} ref={self.area.clone()} aria-label={label} spellcheck="false" autocomplete="off"
                        autocapitalize="off" wrap="off" value={self.text.clone()} oninput={link.callback(|_: InputEvent| Message::Typed)}
                        onkeydown={link.callback(Message::Key)} onblur={link.callback(|_: FocusEvent| Message::Read)} />
                </div>
            </div>
        }
    }
}

impl Editor {
    /// A line behind the text field: its number, which leads to its events, its words in colour, and what it left.
    fn line(&self, ctx: &Context<Self>, (line, text): (u16, &str), mark: Option<&LineView>, shift: &LineShift) -> Html {
        let (view, act) = (&ctx.props().view, &ctx.props().act);
        let wrong = view.mistake_locations.iter().find(|place| shift.to_old(line) == Some(place.line));
        let class = match (wrong, mark.map(|mark| mark.tone)) {
            (Some(_), _) => "is-wrong",
            (None, Some(LineTone::Highlighted)) => "is-lit",
            (None, Some(LineTone::Violated)) => "is-broken",
            (None, Some(LineTone::Unused)) => "is-unused",
            (None, None) => "",
        };
        let piece = |(kind, piece): (HighlightKind, &str)| {
            let piece = piece.to_owned();
            match kind {
                HighlightKind::Plain => Html::from(piece),
                HighlightKind::Keyword => html! { <b>{ piece }</b> },
                HighlightKind::StringOrComment => html! { <i>{ piece }</i> },
                HighlightKind::Message => html! { <span class="is-message">{ piece }</span> },
                HighlightKind::Phase => html! { <span class="is-phase">{ piece }</span> },
            }
        };
        let wave = wrong.map(|place| {
            let before = usize::from(place.column).saturating_sub(1);
            let letters = text.chars().skip(before).take(usize::from(place.length.max(1)));
            let (indent, word) = (" ".repeat(before), letters.collect::<String>());
            html! { <s>{ indent }<u>{ word }</u></s> }
        });
        let value = mark.map(|mark| {
            html! {
                <output class={(text.chars().count() + mark.value.chars().count() > VISIBLE_COLUMNS).then_some("is-behind")} title={mark.value.clone()}>
                    <span>{ mark.value.clone() }</span>
                    for number in mark.numbers.iter() { <em>{ number.to_string() }</em> }
                </output>
            }
        });
        html! {
            <li {class}>
                <button type="button" tabindex="-1" aria-label={format!("Events of line {line}")} title="The events that went through this line"
                    onclick={emit(act, WriteMessage::SelectLine(line))}>{ line.to_string() }</button>
                <code aria-hidden="true">{ for view.coloured_words.pieces(text).into_iter().map(piece) }{ wave }</code>
                { value }
            </li>
        }
    }

    fn has_caret(&self) -> bool {
        browser::focused().is_some_and(|element| element.id() == PROGRAM_ID)
    }

    fn key(&mut self, ctx: &Context<Self>, event: &KeyboardEvent) {
        let Some(area) = self.area.cast::<HtmlTextAreaElement>() else { return };
        let held = event.ctrl_key() || event.meta_key();
        let place = |place: Result<Option<u32>, _>| place.ok().flatten().unwrap_or_default();
        let (from, to) = (place(area.selection_start()), place(area.selection_end()));
        let text = area.value();
        let before = beginning(&text, from);
        let line = before.rsplit('\n').next().unwrap_or_default();
        let tell = |message: WriteMessage| ctx.props().act.emit(message.into());
        match event.key().as_str() {
            "Escape" => {
                // Fails for no element that is on the page.
                let _ = area.blur();
                tell(WriteMessage::DeselectLine);
            }
            "Enter" if held => {
                let number = before.matches('\n').count() + 1;
                tell(WriteMessage::SelectLine(u16::try_from(number).unwrap_or(u16::MAX)));
            }
            "." if held => {
                Component::update(self, ctx, Message::Read);
                tell(WriteMessage::ApplyCorrection);
            }
            "Enter" if !event.shift_key() => {
                let indent: String = line.chars().take_while(|letter| *letter == ' ').collect();
                let inner = if line.trim_end().ends_with(':') { INDENT } else { "" };
                insert(&area, &format!("\n{indent}{inner}"));
            }
            "Tab" if event.shift_key() => {
                let spaces = line.chars().take_while(|letter| *letter == ' ').count().min(INDENT.len()) as u32;
                let start = from - line.encode_utf16().count() as u32;
                if spaces > 0 && area.set_selection_range(start, start + spaces).is_ok() {
                    insert(&area, "");
                    let back = |place: u32| place.saturating_sub(spaces).max(start);
                    let _ = area.set_selection_range(back(from), back(to));
                }
            }
            "Tab" => insert(&area, INDENT),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    }
}

/// First letters of a text, as many as a browser counts.
fn beginning(text: &str, units: u32) -> &str {
    let mut left = units as usize;
    let end = text.char_indices().find(|(_, letter)| {
        let is_end = left == 0;
        left = left.saturating_sub(letter.len_utf16());
        is_end
    });
    &text[..end.map_or(text.len(), |(end, _)| end)]
}

/// Writes in the place of what is selected, in a way that the browser can undo.
fn insert(area: &HtmlTextAreaElement, text: &str) {
    let page = area.owner_document();
    let command = if text.is_empty() { "delete" } else { "insertText" };
    let done =
        page.and_then(|page| browser::call(&page, "execCommand", &[&command.into(), &false.into(), &text.into()]).ok());
    if done.and_then(|done| done.as_bool()) != Some(true) {
        // Without that command the text changes all the same, and the field tells so itself.
        let _ = area.set_range_text(text);
        if let Ok(event) = web_sys::Event::new("input") {
            let target: &web_sys::EventTarget = area.unchecked_ref();
            let _ = target.dispatch_event(&event);
        }
    }
}
