//! Event listeners of the page, and the start of its canvases.

use gloo_events::{EventListener, EventListenerPhase};
use wasm_bindgen::prelude::*;
use yew::html::Scope;
use yew::prelude::*;

use crate::player::message::RunMessage;
use crate::run_formats::MAX_RECORD_BYTES;
use crate::session::{Input, ReadMessage};
use crate::ui::app::{App, AppMessage, SharedSession};
use crate::ui::browser::browser;
use crate::ui::browser::browser::{listen, listen_in_phase};
use crate::ui::canvas::{colours, export};
use crate::ui::tools;

/// The code of a key that an input method has taken. Safari gives it to the `Enter` that ends a composition.
const INPUT_METHOD_KEY_CODE: u32 = 229;

/// Listener to events of the browser, until it is dropped.
pub type Listener = EventListener;

/// Listeners on the document, the window and the system's preferences. They are dropped with the component, never
/// before.
pub fn add_listeners(link: &Scope<App>, session: &SharedSession) -> Vec<Listener> {
    let mut listeners = Vec::new();
    if let Some(document) = browser::document() {
        let key_link = link.clone();
        listeners.push(listen(&document, "keydown", move |event| {
            key_link.send_message(AppMessage::Key(event.unchecked_into()));
        }));
        // A file may be dropped anywhere on the page; without this the browser would go to it.
        listeners
            .push(listen(&document, "dragover", |event| event.unchecked_ref::<web_sys::Event>().prevent_default()));
        let drop_link = link.clone();
        listeners.push(listen(&document, "drop", move |event| {
            let event: web_sys::DragEvent = event.unchecked_into();
            event.prevent_default();
            let files = event.data_transfer().and_then(|data| data.files());
            let files: Vec<_> = files
                .map(|files| (0..files.length()).filter_map(|index| files.get(index)).collect())
                .unwrap_or_default();
            if !files.is_empty() {
                drop_link.send_message(AppMessage::OpenFiles(files));
            }
        }));
        let full_screen_link = link.clone();
        listeners.push(listen(&document, "fullscreenchange", move |_| {
            full_screen_link.send_message(AppMessage::FullScreenChanged)
        }));
        // This event does not bubble, so it is caught in the capture phase.
        let repaint_link = link.clone();
        listeners.push(listen_in_phase(EventListenerPhase::Capture, &document, "contextrestored", move |_| {
            repaint_link.send_message(AppMessage::RepaintAll);
        }));
    }
    if let Some(window) = web_sys::window() {
        // The keys with which an input method chooses and confirms its text mean nothing to the page, so no handler
        // gets to see them.
        listeners.push(listen_in_phase(EventListenerPhase::Capture, &window, "keydown", |event| {
            let key: KeyboardEvent = event.unchecked_into();
            if key.is_composing() || key.key_code() == INPUT_METHOD_KEY_CODE {
                key.stop_propagation();
            }
        }));
        let navigation_link = link.clone();
        // Back, Forward, and another fragment in the address.
        listeners.push(listen(&window, "popstate", move |_| navigation_link.send_message(AppMessage::Navigated)));
        let unload_link = link.clone();
        listeners.push(listen(&window, "beforeunload", move |_| unload_link.send_message(AppMessage::LeavePage)));
        let print_session = session.clone();
        listeners.push(listen(&window, "beforeprint", move |_| {
            // Without a print sheet the page is printed as it is.
            let _ = tools::loaded().and_then(|tools| (tools.fill_print_sheet)(&print_session.borrow()));
        }));
        listeners.push(listen(&window, "afterprint", |_| export::remove_print_sheet()));
    }
    for query in colours::MEDIA_QUERIES {
        let Some(media) = browser::media_query(query) else { continue };
        let media_link = link.clone();
        listeners.push(listen(&media, "change", move |_| media_link.send_message(AppMessage::Resize)));
    }
    if let Some(media) = browser::media_query("(prefers-color-scheme: dark)") {
        let media_link = link.clone();
        listeners.push(listen(&media, "change", move |_| media_link.send_message(AppMessage::ColourSchemeChanged)));
    }
    listeners
}

/// Listens for a change of the device pixel ratio: after a zoom, or a move to another screen.
pub fn on_pixel_ratio_change(link: &Scope<App>) -> Option<Listener> {
    let media = browser::media_query(&format!("(resolution: {}dppx)", browser::pixel_ratio()))?;
    let link = link.clone();
    Some(listen(&media, "change", move |_| link.send_message(AppMessage::PixelRatioChanged)))
}

/// Observer of the canvases' sizes, and the function that it calls.
pub type SizeObserver = (web_sys::ResizeObserver, Closure<dyn FnMut(JsValue)>);

/// Text is measured for the page's own fonts, so this paints once more when they have arrived.
pub fn repaint_with_fonts(link: &Scope<App>) {
    let link = link.clone();
    let fonts = browser::document().map(|page| page.fonts());
    if let Some(Ok(ready)) = fonts.map(|fonts| fonts.ready()) {
        wasm_bindgen_futures::spawn_local(async move {
            // Without its fonts the page is still usable, so nothing is said.
            let _ = wasm_bindgen_futures::JsFuture::from(ready).await;
            link.send_message(AppMessage::RepaintAll);
        });
    }
}

impl App {
    /// Reads a file that the person chose, unless it is too large to be one of ours.
    pub(in crate::ui) fn open_file(&mut self, ctx: &Context<Self>, file: web_sys::File) {
        if file.size() as u64 > MAX_RECORD_BYTES as u64 {
            let notice = format!(
                "The file is too large to open ({} bytes). The limit is {MAX_RECORD_BYTES} bytes.",
                file.size() as u64
            );
            return self.perform(ctx, Input::Refuse(notice));
        }
        let dispatch = ctx.link().callback(AppMessage::Session);
        let name = file.name();
        browser::read_file(&file, move |text| {
            dispatch.emit(match text {
                Ok(text) if name.ends_with(".orr") => ReadMessage::Files(vec![(name, text)]).into(),
                Ok(text) => RunMessage::Open(text).into(),
                Err(error) => Input::Refuse(format!("Couldn't open the file: {error}.")),
            });
        });
    }
}

/// Reads the files of one run that the person chose.
pub fn open_files(files: Vec<web_sys::File>, dispatch: Callback<Input>) {
    let total_bytes: f64 = files.iter().map(|file| file.size()).sum();
    if total_bytes > MAX_RECORD_BYTES as f64 {
        let notice = format!(
            "The files are too large to open ({} MB in total). The limit is {} MB.",
            (total_bytes as u64).div_ceil(1 << 20),
            MAX_RECORD_BYTES >> 20
        );
        return dispatch.emit(Input::Refuse(notice));
    }
    wasm_bindgen_futures::spawn_local(async move {
        let mut texts = Vec::new();
        for file in &files {
            match browser::read_file_text(file).await {
                Ok(text) => texts.push((file.name(), text)),
                Err(error) => {
                    return dispatch.emit(Input::Refuse(format!("Couldn't open {}: {error}.", file.name())));
                }
            }
        }
        if !texts.is_empty() {
            dispatch.emit(ReadMessage::Files(texts).into());
        }
    });
}
