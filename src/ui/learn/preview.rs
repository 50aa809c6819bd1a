//! The dialog that shows the pages of a lecture or a run, and saves them as a PDF.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::lectures::file_name;
use super::slide_pictures::{Cancellation, SLICE_MS, SameSession, draw_slide, page_picture};
use crate::deck::Deck;
use crate::deck::slide::Extent;
use crate::history::counted;
use crate::paint::colours::Colours;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::theme::Theme;
use crate::session::route::Route;
use crate::session::{DeckSource, Input, SpeakerMessage};
use crate::ui::app::SharedSession;
use crate::ui::browser::browser;
use crate::ui::widgets::icon::icon;

const COLOR_CHOICES: [&str; 3] = ["Projector", "Dark", "Grayscale"];

fn chosen_colors(choice: usize) -> Colours {
    match choice {
        0 => Colours::of(Theme::Projector),
        1 => Colours::of(Theme::Dark),
        _ => Colours::greys(),
    }
}

/// The dialog, while the session wants it.
pub fn preview(shared: &SharedSession, dispatch: &Callback<Input>) -> Html {
    let session = shared.borrow();
    let Some(source) = session.workspace.lectures.previewed else { return html! {} };
    let lecture = session.workspace.lectures.selected_lecture(&session.workspace.learning);
    let is_ready = source == DeckSource::Run
        || lecture.iter().flat_map(|lecture| &lecture.steps).all(|step| !session.awaits_files_of(&step.show));
    let on_close = dispatch.reform(|()| Input::Speaker(SpeakerMessage::Preview(None)));
    let place = (session.current_route(), (source == DeckSource::Run).then_some(session.run.opened));
    html! { <Preview session={SameSession(shared.clone())} {source} {place} {is_ready} {on_close} /> }
}

#[derive(Properties, PartialEq)]
struct Props {
    session: SameSession,
    source: DeckSource,
    /// The page under the dialog, and the serial number of its run if that is what the dialog shows.
    place: (Route, Option<u32>),
    /// Whether the files that the slides need have arrived.
    is_ready: bool,
    on_close: Callback<()>,
}

enum Message {
    Progress(String),
    Drawn(Deck),
    /// The pictures of some pages, each with the index of its page.
    Pictures(Vec<(usize, Html)>),
    SetColors(usize),
    Save,
}

#[derive(Default)]
struct Preview {
    dialog: NodeRef,
    task: Option<Cancellation>,
    status: String,
    deck: Option<Rc<Deck>>,
    colors: usize,
    /// The pages in those colors, as far as they are drawn.
    pictures: Vec<Html>,
}

async fn draw_deck(
    session: &SharedSession,
    source: DeckSource,
    task: &Cancellation,
    send: &Callback<Message>,
) -> Option<Deck> {
    task.pause().await?;
    if source == DeckSource::Run {
        return Some(Deck::of_run(session.borrow().calm_run()));
    }
    let lecture = {
        let workspace = &session.borrow().workspace;
        workspace.lectures.selected_lecture(&workspace.learning)?
    };
    let mut slides = Vec::new();
    for step in &lecture.steps {
        send.emit(Message::Progress(format!("Drawing slide {} of {} …", slides.len() + 1, lecture.steps.len())));
        slides.push(draw_slide(step, session, Extent::Whole, task).await?);
    }
    Some(Deck::of_lecture(&lecture, slides))
}

fn save(deck: &Deck, colors: &Colours) -> Option<String> {
    let options = web_sys::BlobPropertyBag::new();
    options.set_type("application/pdf");
    let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(deck.pdf(colors).as_slice()));
    let blob = web_sys::Blob::new_with_u8_array_sequence_and_options(&parts, &options).ok()?;
    let name = format!("{}.pdf", file_name(&deck.title));
    browser::download_blob(&name, &blob).map(|()| name)
}

/// Sends the pictures of the pages a few at a time, so that a long lecture doesn't hold up the page.
async fn draw_pictures(deck: &Deck, colors: &Colours, task: &Cancellation, send: &Callback<Message>) -> Option<()> {
    let mut pages = deck.pages.iter().enumerate().peekable();
    while pages.peek().is_some() {
        task.pause().await?;
        let deadline = browser::now_ms() + SLICE_MS;
        let mut batch = Vec::new();
        while let Some((index, page)) = pages.next_if(|_| batch.is_empty() || browser::now_ms() < deadline) {
            batch.push((index, page_picture(page, colors)));
        }
        send.emit(Message::Pictures(batch));
    }
    Some(())
}

impl Preview {
    /// Begins to draw the pages in the chosen colors. The old pictures stay until they are replaced.
    fn start_pictures(&mut self, ctx: &Context<Self>) {
        let Some(deck) = self.deck.clone() else { return };
        self.task.iter().for_each(Cancellation::cancel);
        let task = self.task.insert(Cancellation::default()).clone();
        let colors = chosen_colors(self.colors);
        let send = ctx.link().callback(|message| message);
        spawn_local(async move { _ = draw_pictures(&deck, &colors, &task, &send).await });
    }
}

impl Component for Preview {
    type Message = Message;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Preview { status: "Drawing the pages …".to_owned(), ..Preview::default() }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Progress(text) => self.status = text,
            Message::Drawn(deck) => {
                self.status = counted(deck.pages.len(), "page", "pages");
                self.pictures = vec![Html::default(); deck.pages.len()];
                self.deck = Some(Rc::new(deck));
                self.start_pictures(ctx);
            }
            Message::Pictures(batch) => batch.into_iter().for_each(|(index, picture)| self.pictures[index] = picture),
            Message::SetColors(choice) => {
                self.colors = choice;
                self.start_pictures(ctx);
            }
            Message::Save => {
                let Some(deck) = &self.deck else { return false };
                self.status = match save(deck, &chosen_colors(self.colors)) {
                    Some(name) => format!("Saved {} as {name}.", counted(deck.pages.len(), "page", "pages")),
                    None => "The browser didn't allow the file to be saved.".to_owned(),
                };
            }
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        // The browser's Back button works even while the dialog is open.
        if ctx.props().place != old.place {
            self.dialog.cast::<HtmlDialogElement>().iter().for_each(HtmlDialogElement::close);
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let remarks = self.deck.as_ref().map(|deck| deck.remarks.as_slice()).unwrap_or_default();
        let on_colors = link.callback(|event: Event| Message::SetColors(browser::field_number(&event).unwrap_or(0)));
        // Closing the element itself returns the focus to the button that opened it.
        let dialog = self.dialog.clone();
        let close = move |_: MouseEvent| dialog.cast::<HtmlDialogElement>().iter().for_each(HtmlDialogElement::close);
        html! {
            <dialog ref={self.dialog.clone()} class="deck" aria-labelledby="deck-title" onclose={ctx.props().on_close.reform(|_| ())}
                onkeydown={|event: KeyboardEvent| event.stop_propagation()}>
                <div class="deck-head">
                    <h2 id="deck-title">{ "PDF preview" }</h2>
                    <p role="status">{ self.status.clone() }</p>
                    <button type="button" class="primary" aria-disabled={self.deck.is_none().then_some("true")} onclick={link.callback(|_| Message::Save)}>
                        { icon(GlyphKind::IconSave) }{ "Save the PDF" }
                    </button>
                    <select aria-label="Colors" data-now={self.colors.to_string()} onchange={on_colors}>
                        for (index, name) in COLOR_CHOICES.into_iter().enumerate() {
                            <option value={index.to_string()} selected={index == self.colors}>{ name }</option>
                        }
                    </select>
                    <button type="button" aria-label="Close" title="Close (Escape)" onclick={close}>{ icon(GlyphKind::IconClose) }</button>
                </div>
                <div class="deck-body" tabindex="0" role="group" aria-label="Pages">
                    <div role="alert">
                        if !remarks.is_empty() { <ul class="deck-remarks">for remark in remarks { <li>{ remark.clone() }</li> }</ul> }
                    </div>
                    <ol class="deck-pages" translate="no">for picture in &self.pictures { <li>{ picture.clone() }</li> }</ol>
                </div>
            </dialog>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first_render: bool) {
        if is_first_render && let Some(dialog) = self.dialog.cast::<HtmlDialogElement>() {
            // This fails only if the dialog is no longer on the page.
            _ = dialog.show_modal();
        }
        if self.task.is_some() || !ctx.props().is_ready {
            return;
        }
        let task = self.task.insert(Cancellation::default()).clone();
        let session = ctx.props().session.0.clone();
        let source = ctx.props().source;
        let send = ctx.link().callback(|message| message);
        spawn_local(async move {
            if let Some(deck) = draw_deck(&session, source, &task, &send).await {
                send.emit(Message::Drawn(deck));
            }
        });
    }

    fn destroy(&mut self, _: &Context<Self>) {
        self.task.iter().for_each(Cancellation::cancel);
    }
}
