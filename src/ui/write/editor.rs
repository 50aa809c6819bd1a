//! Editor of a program: a transparent text area over layers of the same size, which show highlighted lines, values,
//! syntax colours and wavy underlines.

use std::ops::Range;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlTextAreaElement, KeyboardEvent, ResizeObserver};
use yew::prelude::*;

use crate::embedded::embedded_text;
use crate::session::write::indent::{INDENT, Shift, shift_lines};
use crate::session::write::view::EditorView;
use crate::session::{HighlightKind, LineMapping, LineTone, LineView, ProgramErrorView};
use crate::ui::browser::{browser, sheets};
use crate::ui::input::listeners::SizeObserver;
use crate::ui::work;

/// On a page that scrolls, the playback buttons cover this many pixels at the bottom of the window.
const FOOTER_HEIGHT: f64 = 64.0;

/// Id of the editor's text area.
pub const EDITOR_ID: &str = "program";
/// Time from the last keystroke until the text is sent to the session, ms.
const SUBMIT_DELAY_MS: u32 = 400;
/// The same delay while the page is closing, ms. It only runs out if the user stays after all.
const CLOSING_DELAY_MS: u32 = 10_000;

/// What the user has done in the editor.
pub enum EditAction {
    SetText(String),
    /// The page is about to close with this text in the editor.
    Close(String),
    /// The user has gone to another page before this text was sent.
    Remove(String),
    SelectLine(u16),
    Leave,
    ApplyCorrection,
}

#[derive(Properties)]
pub struct Props {
    pub view: EditorView,
    pub is_read_only: bool,
    pub on_action: Callback<EditAction>,
}

/// Ignores `on_action`, which is new on each render but does the same.
impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.view == other.view && self.is_read_only == other.is_read_only
    }
}

pub struct Editor {
    viewport: NodeRef,
    text_area: NodeRef,
    /// The text as it stands in the field.
    text: String,
    /// Debounce timer; `Some` while typed text has not been sent to the session.
    submit_timer: Option<Timeout>,
    /// The lines that were brought into sight last.
    revealed_lines: Vec<u16>,
    size_observer: Option<SizeObserver>,
    _closing_listeners: Vec<EventListener>,
}

pub enum Message {
    Typed,
    Key(KeyboardEvent),
    /// Sends the typed text to the session now.
    Submit,
    /// The page is about to close or reload.
    Closing,
    /// The editor has a new size, for example because its tab was opened.
    Resized,
}

impl Component for Editor {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        sheets::adopt_styles(embedded_text!("static/write.css"));
        let text = ctx.props().view.text.clone();
        Editor {
            viewport: NodeRef::default(),
            text_area: NodeRef::default(),
            text,
            submit_timer: None,
            revealed_lines: Vec::new(),
            size_observer: None,
            _closing_listeners: work::on_closing(ctx.link().callback(|()| Message::Closing)),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, old_props: &Props) -> bool {
        let text = &ctx.props().view.text;
        // Text that is typed but not yet submitted is newer than the session's.
        if self.submit_timer.is_none() && *text != old_props.view.text {
            self.text.clone_from(text);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Typed => {
                if let Some(area) = self.text_area.cast::<HtmlTextAreaElement>() {
                    self.text = area.value();
                }
                let link = ctx.link().clone();
                self.submit_timer = Some(Timeout::new(SUBMIT_DELAY_MS, move || link.send_message(Message::Submit)));
                true
            }
            Message::Submit => {
                if self.submit_timer.take().is_some() {
                    ctx.props().on_action.emit(EditAction::SetText(self.text.clone()));
                }
                false
            }
            Message::Closing => {
                if self.submit_timer.is_some() {
                    let link = ctx.link().clone();
                    self.submit_timer =
                        Some(Timeout::new(CLOSING_DELAY_MS, move || link.send_message(Message::Submit)));
                    ctx.props().on_action.emit(EditAction::Close(self.text.clone()));
                }
                false
            }
            Message::Resized => {
                self.reveal_highlighted_lines(ctx);
                false
            }
            Message::Key(event) => {
                self.handle_key(ctx, &event);
                false
            }
        }
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        if let Some((observer, _)) = &self.size_observer {
            observer.disconnect();
        }
        if self.submit_timer.is_some() {
            ctx.props().on_action.emit(EditAction::Remove(self.text.clone()));
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first && let Some(viewport) = self.viewport.cast::<Element>() {
            let link = ctx.link().clone();
            let on_resize = Closure::<dyn FnMut(JsValue)>::new(move |_| link.send_message(Message::Resized));
            if let Ok(observer) = ResizeObserver::new(on_resize.as_ref().unchecked_ref()) {
                observer.observe(&viewport);
                self.size_observer = Some((observer, on_resize));
            }
        }
        self.reveal_highlighted_lines(ctx);
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (link, view) = (ctx.link(), &ctx.props().view);
        let shift = LineMapping::between(&view.text, &self.text);
        let line_view_of =
            |line: u16| shift.to_old(line).and_then(|old| view.lines.iter().find(|line_view| line_view.line == old));
        // An empty line at the end can be written into, too.
        let lines = self
            .text
            .split('\n')
            .zip(1..)
            .map(|(text, line)| self.draw_line(ctx, (line, text), line_view_of(line), &shift));
        let label = format!("Program editor, {} lines. Press Escape to leave it.", self.text.lines().count());
        html! {
            <>
                <div class="script-room" ref={self.viewport.clone()}>
                    <div class="script-page" translate="no">
                        <ol>{ for lines }</ol>
                        <textarea id={EDITOR_ID} ref={self.text_area.clone()} aria-label={label} spellcheck="false" autocomplete="off" readonly={ctx.props().is_read_only}
                            autocapitalize="off" wrap="off" value={self.text.clone()} oninput={link.callback(|_: InputEvent| Message::Typed)}
                            onkeydown={link.callback(Message::Key)} onblur={link.callback(|_: FocusEvent| Message::Submit)} />
                    </div>
                </div>
                <div class="script-strip" aria-live="polite">{ view.first_error.as_ref().map(|error| error_strip(error, &ctx.props().on_action)) }</div>
            </>
        }
    }
}

/// How far to scroll to center the highlighted lines, or to put the first one at the top if they don't all fit.
/// Returns `None` if they are in sight.
fn distance_to_highlighted_lines(viewport: &Element) -> Option<f64> {
    let lines = viewport.query_selector_all(".is-lit").ok()?;
    let area = |index: u32| Some(lines.get(index)?.dyn_ref::<Element>()?.get_bounding_client_rect());
    let top = area(0)?.top();
    let bottom = area(lines.length() - 1)?.bottom();

    // On a phone, the editor reaches below the window.
    let view = viewport.get_bounding_client_rect();
    let window_height = web_sys::window()?.inner_height().ok()?.as_f64()?;
    let view_bottom = view.bottom().min(window_height - FOOTER_HEIGHT);

    let spare = (view_bottom - view.top() - (bottom - top)).max(0.0);
    (top < view.top() || bottom > view_bottom).then_some(top - view.top() - 0.5 * spare)
}

impl Editor {
    /// A line behind the text area: its number, which leads to its events, its coloured text, and the value that it
    /// computed.
    fn draw_line(
        &self,
        ctx: &Context<Self>,
        (line, text): (u16, &str),
        line_view: Option<&LineView>,
        shift: &LineMapping,
    ) -> Html {
        let Props { view, on_action, .. } = ctx.props();
        let error_location = view.error_locations.iter().find(|location| shift.to_old(line) == Some(location.line));
        let class = match (error_location, line_view.map(|line_view| line_view.tone)) {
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
        let underline = error_location.map(|location| {
            let chars_before = usize::from(location.column).saturating_sub(1);
            let letters = text.chars().skip(chars_before).take(usize::from(location.length.max(1)));
            let blanks =
                text.chars().chain(std::iter::repeat(' ')).map(|letter| if letter == '\t' { letter } else { ' ' });
            let (indent, word) = (blanks.take(chars_before).collect::<String>(), letters.collect::<String>());
            html! { <s>{ indent }<u>{ word }</u></s> }
        });
        let value = line_view.map(|line_view| {
            html! {
                <output title={line_view.value.clone()}>
                    <span>{ line_view.value.clone() }</span>
                    for letter in line_view.event_numbers.iter().filter_map(|number| ('a'..='z').nth(usize::from(*number).checked_sub(1)?)) { <em>{ letter }</em> }
                </output>
            }
        });
        html! {
            <li {class}>
                <button type="button" tabindex="-1" aria-label={format!("Events for line {line}")} title="Show the events that ran this line"
                    onclick={on_action.reform(move |_| EditAction::SelectLine(line))}>{ line.to_string() }</button>
                <code aria-hidden="true">{ for view.coloured_names.highlight_line(text).into_iter().map(piece) }{ underline }</code>
                if let Some(value) = value { <span class="line-rest">{ value }</span> }
            </li>
        }
    }

    /// Scrolls to newly highlighted lines, but not while the user is typing or the editor is hidden.
    fn reveal_highlighted_lines(&mut self, ctx: &Context<Self>) {
        let highlighted = ctx.props().view.lines.iter().filter(|view| view.tone == LineTone::Highlighted);
        let lines: Vec<u16> = highlighted.map(|view| view.line).collect();
        // An edit inside the highlighted handler must not make the editor jump once it loses the focus.
        if self.has_focus() && lines.first() == self.revealed_lines.first() {
            self.revealed_lines = lines;
        } else if lines != self.revealed_lines
            && !self.has_focus()
            && let Some(viewport) = self.viewport.cast::<Element>().filter(|viewport| viewport.client_height() > 0)
        {
            self.revealed_lines = lines;
            if let Some(distance) = distance_to_highlighted_lines(&viewport) {
                viewport.set_scroll_top(viewport.scroll_top() + distance as i32);
            }
        }
    }

    fn has_focus(&self) -> bool {
        browser::focused_element().is_some_and(|element| element.id() == EDITOR_ID)
    }

    fn handle_key(&mut self, ctx: &Context<Self>, event: &KeyboardEvent) {
        let Some(area) = self.text_area.cast::<HtmlTextAreaElement>() else { return };
        let has_command_key = event.ctrl_key() || event.meta_key();
        let offset = |offset: Result<Option<u32>, _>| offset.ok().flatten().unwrap_or_default();
        let (from, to) = (offset(area.selection_start()), offset(area.selection_end()));
        let text = area.value();
        let before_caret = utf16_prefix(&text, from);
        let line_prefix = before_caret.rsplit('\n').next().unwrap_or_default();
        let send = |action: EditAction| ctx.props().on_action.emit(action);
        match event.key().as_str() {
            "Escape" => {
                // Cannot fail for an element that is on the page.
                let _ = area.blur();
                send(EditAction::Leave);
            }
            _ if ctx.props().is_read_only => return,
            "Enter" if has_command_key => {
                let line_number = before_caret.matches('\n').count() + 1;
                send(EditAction::SelectLine(u16::try_from(line_number).unwrap_or(u16::MAX)));
            }
            "." if has_command_key => {
                Component::update(self, ctx, Message::Submit);
                send(EditAction::ApplyCorrection);
            }
            "Enter" if !event.shift_key() => {
                let indent: String = line_prefix.chars().take_while(|letter| matches!(letter, ' ' | '\t')).collect();
                let extra_indent = if line_prefix.trim_end().ends_with(':') { INDENT } else { "" };
                replace_selection(&area, &format!("\n{indent}{extra_indent}"));
            }
            "Tab" if event.shift_key() => shift_selection(&area, from..to, Shift::Unindent),
            "Tab" if from != to => shift_selection(&area, from..to, Shift::Indent),
            "Tab" => replace_selection(&area, INDENT),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    }
}

/// The first error, under the program, with a button that applies the correction if one is known.
fn error_strip(error: &ProgramErrorView, on_action: &Callback<EditAction>) -> Html {
    html! {
        <p>
            <b>{ format!("Line {}", error.line) }</b><span>{ error.sentence.clone() }</span>
            if let Some(correction) = &error.correction {
                <button type="button" class="boxed" title="Ctrl ." onclick={on_action.reform(|_| EditAction::ApplyCorrection)}>{ format!("Change to “{correction}”") }</button>
            }
        </p>
    }
}

/// The first `units` UTF-16 code units of a text; the browser counts selections in these.
fn utf16_prefix(text: &str, units: u32) -> &str {
    let mut units_left = units as usize;
    let end = text.char_indices().find(|(_, letter)| {
        let is_end = units_left == 0;
        units_left = units_left.saturating_sub(letter.len_utf16());
        is_end
    });
    &text[..end.map_or(text.len(), |(end, _)| end)]
}

/// Indents or unindents the selected lines, and keeps them selected.
fn shift_selection(area: &HtmlTextAreaElement, selection: Range<u32>, shift: Shift) {
    let Some(change) = shift_lines(&area.value(), selection, shift) else { return };
    let direction = area.selection_direction().ok().flatten().unwrap_or_default();
    if area.set_selection_range(change.range.start, change.range.end).is_ok() {
        replace_selection(area, &change.text);
        // If this fails, the caret stays at the end of the last line.
        let _ = area.set_selection_range_with_direction(change.selection.start, change.selection.end, &direction);
    }
}

/// Replaces the selection with `text`, so that the browser can undo it.
fn replace_selection(area: &HtmlTextAreaElement, text: &str) {
    let page = area.owner_document();
    let command = if text.is_empty() { "delete" } else { "insertText" };
    let result = page.and_then(|page| {
        browser::call_method(&page, "execCommand", &[&command.into(), &false.into(), &text.into()]).ok()
    });
    if result.and_then(|result| result.as_bool()) != Some(true) {
        // Without `execCommand`, set the text directly and fire the `input` event by hand.
        let _ = area.set_range_text(text);
        if let Ok(event) = web_sys::Event::new("input") {
            let target: &web_sys::EventTarget = area.unchecked_ref();
            let _ = target.dispatch_event(&event);
        }
    }
}
