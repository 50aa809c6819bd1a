//! The speaker's notes in a window of their own, for a second screen that the audience doesn't see.

use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Interval;
use wasm_bindgen::JsCast;
use web_sys::{Document, HtmlElement, KeyboardEvent, Window};
use yew::Callback;

use crate::session::{Input, SpeakerMessage, SpeakerNotes};
use crate::ui::app::SharedSession;

/// Name of the window. A page that was reloaded finds its window again by this name.
const WINDOW_NAME: &str = "orrery-notes";
const WINDOW_FEATURES: &str = "popup,width=720,height=640";
const CLOCK_INTERVAL_MS: u32 = 1_000;

/// The notes window, while it is open.
#[derive(Default)]
pub struct NotesWindow(Option<OpenWindow>);

struct OpenWindow {
    window: Window,
    written: Option<SpeakerNotes>,
    _listeners: [EventListener; 2],
    _clock: Interval,
}

impl NotesWindow {
    /// Opens, fills, and closes the window, as the session wants.
    pub fn sync(&mut self, session: &SharedSession, dispatch: &Callback<Input>) {
        if !session.borrow().workspace.lectures.wants_notes_window(&session.borrow()) {
            if let Some(open) = self.0.take() {
                // This fails only if the window is closed already.
                _ = open.window.close();
            }
            return;
        }
        if self.0.is_none() {
            self.0 = OpenWindow::new(session, dispatch);
        }
        let Some(open) = &mut self.0 else {
            return dispatch.emit(Input::Speaker(SpeakerMessage::NotesClosed { was_blocked: true }));
        };
        let notes = SpeakerNotes::of(&session.borrow());
        // This is called many times a second while a run plays, so write only what has changed.
        if open.written.as_ref() != Some(&notes) {
            open.written = open.window.document().and_then(|page| write_notes(&page, &notes)).map(|()| notes);
        }
    }
}

impl OpenWindow {
    fn new(session: &SharedSession, dispatch: &Callback<Input>) -> Option<OpenWindow> {
        let window =
            web_sys::window()?.open_with_url_and_target_and_features("", WINDOW_NAME, WINDOW_FEATURES).ok()??;
        let (session, key_dispatch, close_dispatch) = (session.clone(), dispatch.clone(), dispatch.clone());
        let options = EventListenerOptions::enable_prevent_default();
        let on_key = EventListener::new_with_options(&window, "keydown", options, move |event| {
            let event: &KeyboardEvent = event.unchecked_ref();
            if event.ctrl_key() || event.meta_key() || event.alt_key() {
                return;
            }
            let message = SpeakerNotes::key_message(&session.borrow(), &event.key(), event.shift_key());
            if let Some(message) = message {
                event.prevent_default();
                key_dispatch.emit(message);
            }
        });
        let on_close = EventListener::new(&window, "pagehide", move |_| {
            close_dispatch.emit(Input::Speaker(SpeakerMessage::NotesClosed { was_blocked: false }));
        });
        let notes_window = window.clone();
        let clock = Interval::new(CLOCK_INTERVAL_MS, move || _ = notes_window.document().as_ref().and_then(write_time));
        Some(OpenWindow { window, written: None, _listeners: [on_key, on_close], _clock: clock })
    }
}

fn write_notes(page: &Document, notes: &SpeakerNotes) -> Option<()> {
    page.set_title("Speaker notes");
    page.document_element()?.set_attribute("lang", "en").ok()?;
    let body = page.body()?;
    body.set_text_content(None);
    set_style(&body, &[("font", "22px/1.35 system-ui, sans-serif"), ("margin", "24px")]);
    let append = |parent: &HtmlElement, tag: &str, text: &str, style: &[(&str, &str)]| -> Option<HtmlElement> {
        // A checked cast would fail, because the other window has its own `HTMLElement` class.
        let element: HtmlElement = page.create_element(tag).ok()?.unchecked_into();
        element.set_text_content(Some(text));
        set_style(&element, style);
        parent.append_child(&element).ok()?;
        Some(element)
    };
    set_style(page.document_element()?.unchecked_ref(), &[("color-scheme", "light dark")]);
    let main = append(&body, "main", "", &[("overflow-wrap", "anywhere")])?;
    append(&main, "time", "", &[("float", "right"), ("font-weight", "600"), ("margin-left", "16px")])?;
    let label_style = [("font-size", "16px"), ("font-weight", "600"), ("opacity", "0.75")];
    set_style(&append(&main, "p", &notes.progress, &label_style)?, &[("margin", "0")]);
    append(&main, "h1", &notes.title, &[("font-size", "26px"), ("margin", "0")])?;
    for (label, text) in &notes.sections {
        set_style(&append(&main, "h2", label, &label_style)?, &[("margin", "16px 0 0")]);
        append(&main, "p", text, &[("margin", "0"), ("white-space", "pre-wrap")])?;
    }
    write_time(page)
}

fn write_time(page: &Document) -> Option<()> {
    let now = js_sys::Date::new_0();
    let time = format!("{:02}:{:02}", now.get_hours(), now.get_minutes());
    page.query_selector("time").ok()??.set_text_content(Some(&time));
    Some(())
}

/// Sets styles one by one, because the page's security policy forbids inline style sheets in this window too.
fn set_style(element: &HtmlElement, properties: &[(&str, &str)]) {
    // A failure only leaves the text unstyled.
    properties.iter().for_each(|(name, value)| _ = element.style().set_property(name, value));
}
