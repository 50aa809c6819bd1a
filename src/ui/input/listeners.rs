//! Event listeners of the page, and the start of its canvases.

use gloo_events::{EventListener, EventListenerPhase};
use wasm_bindgen::prelude::*;
use web_sys::HtmlCanvasElement;
use yew::html::Scope;
use yew::prelude::*;

use crate::recorded::MAX_RECORD_BYTES;
use crate::session::{PanelMessage, PlaybackMessage, QuestionMessage, ReadMessage, RunMessage, SessionMessage};
use crate::ui::app::{App, AppMessage, SharedSession};
use crate::ui::browser::browser;
use crate::ui::browser::browser::{listen, listen_in_phase};
use crate::ui::calm::CalmPicture;
use crate::ui::canvas::animation::AnimationLoop;
use crate::ui::canvas::canvases::Canvases;
use crate::ui::canvas::motion::is_playing_to_question;
use crate::ui::canvas::{colours, export};
use crate::ui::tools;

/// Listener to events of the browser, until it is dropped.
pub type Listener = EventListener;

/// Listeners on the document, the window and the system's preferences. They are dropped with the component, never before.
pub fn add_listeners(link: &Scope<App>, session: &SharedSession) -> Vec<Listener> {
    let mut listeners = Vec::new();
    if let Some(document) = browser::document() {
        let keys = link.clone();
        listeners.push(listen(&document, "keydown", move |event| {
            keys.send_message(AppMessage::Key(event.unchecked_into()));
        }));
        // A file may be dropped anywhere on the page; without this the browser would go to it.
        listeners
            .push(listen(&document, "dragover", |event| event.unchecked_ref::<web_sys::Event>().prevent_default()));
        let dropped = link.clone();
        listeners.push(listen(&document, "drop", move |event| {
            let event: web_sys::DragEvent = event.unchecked_into();
            event.prevent_default();
            let files = event.data_transfer().and_then(|data| data.files());
            let files: Vec<_> = files
                .map(|files| (0..files.length()).filter_map(|index| files.get(index)).collect())
                .unwrap_or_default();
            if !files.is_empty() {
                dropped.send_message(AppMessage::OpenFiles(files));
            }
        }));
        let screen = link.clone();
        listeners
            .push(listen(&document, "fullscreenchange", move |_| screen.send_message(AppMessage::FullScreenChanged)));
        // This event does not bubble, so it is caught in the capture phase.
        let restored = link.clone();
        listeners.push(listen_in_phase(EventListenerPhase::Capture, &document, "contextrestored", move |_| {
            restored.send_message(AppMessage::RepaintAll);
        }));
    }
    if let Some(window) = web_sys::window() {
        let opened = link.clone();
        // Back, Forward, and another fragment in the address.
        listeners.push(listen(&window, "popstate", move |_| opened.send_message(AppMessage::Navigated)));
        let left = link.clone();
        listeners.push(listen(&window, "beforeunload", move |_| left.send_message(AppMessage::LeavePage)));
        let printed = session.clone();
        listeners.push(listen(&window, "beforeprint", move |_| {
            // Without paper the page is printed as it is.
            let _ = tools::loaded().and_then(|tools| (tools.fill_print_sheet)(&printed.borrow()));
        }));
        listeners.push(listen(&window, "afterprint", |_| export::remove_print_sheet()));
    }
    for query in colours::MEDIA_QUERIES {
        let Some(media) = browser::media_query(query) else { continue };
        let changed = link.clone();
        listeners.push(listen(&media, "change", move |_| changed.send_message(AppMessage::Resize)));
    }
    if let Some(media) = browser::media_query("(prefers-color-scheme: dark)") {
        let changed = link.clone();
        listeners.push(listen(&media, "change", move |_| changed.send_message(AppMessage::ColourSchemeChanged)));
    }
    listeners
}

/// Hears when a pixel of the page has another size on the screen: after a zoom, or a move to another screen.
pub fn on_pixel_ratio_change(link: &Scope<App>) -> Option<Listener> {
    let media = browser::media_query(&format!("(resolution: {}dppx)", browser::pixel_ratio()))?;
    let link = link.clone();
    Some(listen(&media, "change", move |_| link.send_message(AppMessage::PixelRatioChanged)))
}

/// Observer of the canvases' sizes, and the function that it calls.
pub type SizeObserver = (web_sys::ResizeObserver, Closure<dyn FnMut(JsValue)>);

impl App {
    /// The loop of frames, which paints whatever pictures the page has.
    pub(in crate::ui) fn start_animation(&mut self, ctx: &Context<Self>) {
        let (canvases, sheet, session) = (self.canvases.clone(), self.calm_picture.clone(), self.session.clone());
        let dispatch = ctx.link().callback(AppMessage::Session);
        self.animation = Some(AnimationLoop::new(move |elapsed| {
            let session = session.borrow();
            let mut canvases = canvases.borrow_mut();
            let tools = tools::loaded().zip(canvases.as_mut());
            let tools = tools.map(|(tools, canvases)| (tools.tick)(canvases, &session, elapsed));
            let simple = sheet.borrow_mut().as_mut().map(|sheet| sheet.tick(&session, elapsed));
            let skips_to_question = browser::prefers_reduced_motion() && is_playing_to_question(&session);
            drop(session);
            let (events, more) = tools.or(simple).unwrap_or_default();
            if skips_to_question {
                dispatch.emit(QuestionMessage::Arrive.into());
            } else if events > 0 {
                dispatch.emit(SessionMessage::Playback(PlaybackMessage::Tick(events)));
            }
            more
        }));
        // Text is measured for the page's own fonts; paint once more when they have arrived.
        let link = ctx.link().clone();
        let fonts = browser::document().map(|page| page.fonts());
        if let Some(Ok(ready)) = fonts.map(|fonts| fonts.ready()) {
            wasm_bindgen_futures::spawn_local(async move {
                // Without its fonts the page is still usable, so nothing is said.
                let _ = wasm_bindgen_futures::JsFuture::from(ready).await;
                link.send_message(AppMessage::RepaintAll);
            });
        }
    }

    /// Attaches painters and a size observer to the canvases that the page has: those of the workbench, or that of the calm view.
    pub(in crate::ui) fn attach_canvases(&mut self, ctx: &Context<Self>) {
        if let Some((observer, _)) = self.size_observer.take() {
            // What it calls is dropped with it.
            observer.disconnect();
        }
        let simple = self.is_simple();
        let nodes = if simple { vec![&self.calm_canvas] } else { vec![&self.arena, &self.diagram, &self.scrubber] };
        let canvases: Vec<HtmlCanvasElement> = nodes.into_iter().filter_map(NodeRef::cast).collect();
        let link = ctx.link().clone();
        let resized = Closure::<dyn FnMut(JsValue)>::new(move |_| link.send_message(AppMessage::Resize));
        if let Ok(observer) = web_sys::ResizeObserver::new(resized.as_ref().unchecked_ref()) {
            // In pixels of the screen: on another one there may be more of them to a picture of the same size.
            let options = browser::js_object(&[("box", "device-pixel-content-box".into())]);
            for element in &canvases {
                if browser::call_method(&observer, "observe", &[element, &options]).is_err() {
                    observer.observe(element);
                }
            }
            self.size_observer = Some((observer, resized));
        }
        let mut canvases = canvases.into_iter();
        let mut next = || canvases.next();
        *self.calm_picture.borrow_mut() = if simple { next().and_then(CalmPicture::new) } else { None };
        *self.canvases.borrow_mut() = match (next(), next(), next()) {
            (Some(arena), Some(diagram), Some(strip)) => Canvases::new(arena, diagram, strip),
            _ => None,
        };
    }

    /// Reads the files of one run that the person chose.
    pub(in crate::ui) fn open_files(&mut self, ctx: &Context<Self>, files: Vec<web_sys::File>) {
        let size: f64 = files.iter().map(|file| file.size()).sum();
        if size > MAX_RECORD_BYTES as f64 {
            let notice = format!(
                "Not opened: {} MB are more than the limit of {} MB.",
                size as u64 >> 20,
                MAX_RECORD_BYTES >> 20
            );
            return self.perform(ctx, SessionMessage::Panel(PanelMessage::Say(notice)));
        }
        let dispatch = ctx.link().callback(AppMessage::Session);
        wasm_bindgen_futures::spawn_local(async move {
            let mut texts = Vec::new();
            for file in &files {
                match browser::read_file_text(file).await {
                    Ok(text) => texts.push((file.name(), text)),
                    Err(why) => {
                        return dispatch.emit(PanelMessage::Say(format!("Not opened: {}: {why}.", file.name())).into());
                    }
                }
            }
            if !texts.is_empty() {
                dispatch.emit(ReadMessage::Files(texts).into());
            }
        });
    }

    /// Reads a file that the person chose, unless it is too large to be one of ours.
    pub(in crate::ui) fn open_file(&mut self, ctx: &Context<Self>, file: web_sys::File) {
        if file.size() as u64 > MAX_RECORD_BYTES as u64 {
            let notice = format!(
                "Not opened: a file of {} bytes is larger than the limit of {MAX_RECORD_BYTES}.",
                file.size() as u64
            );
            return self.perform(ctx, SessionMessage::Panel(PanelMessage::Say(notice)));
        }
        let dispatch = ctx.link().callback(AppMessage::Session);
        browser::read_file(&file, move |text| {
            dispatch.emit(text.map_or_else(
                |why| SessionMessage::Panel(PanelMessage::Say(format!("Not opened: {why}."))),
                |text| SessionMessage::Run(RunMessage::Open(text)),
            ));
        });
    }
}
