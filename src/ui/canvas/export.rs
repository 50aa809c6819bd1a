//! Exports of the page: pictures as SVG and PNG, paper, and films. All are painted from the display list of the screen.

use std::rc::Rc;

use js_sys::Promise;
use wasm_bindgen::prelude::*;
use web_sys::{Blob, HtmlCanvasElement};
use yew::html::Scope;
use yew::prelude::*;

use super::film::Film;
use crate::paint::canvas::CanvasPainter;
use crate::paint::colours::Colours;
use crate::paint::svg::{SvgOptions, element, svg_in};
use crate::scene::draw::display_list::DisplayList;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::theme::Tone;
use crate::scene::words::sentence;
use crate::session::{Density, ExportColours, ExportOptions, Panel, PanelMessage, Session, SessionMessage, Shown};
use crate::ui::app::{App, AppMessage, SharedSession};
use crate::ui::browser::browser;
use crate::ui::draw;
use crate::ui::layout::header::text_button;
use crate::ui::panels::share;
use crate::ui::widgets::fields;
use crate::ui::widgets::icon::icon;

/// Greatest length of a printed address, in characters: nobody could type a longer one.
const MAX_PRINTED_ADDRESS: usize = 400;

/// Kind of export.
pub enum ExportCommand {
    Svg,
    Png,
    Print,
    Film,
    /// Time for the next frame of the film.
    NextFrame,
    /// The film is finished, and here it is.
    FilmFinished(Blob),
    /// The browser has given up.
    FilmFailed,
    CancelFilm,
}

pub fn export_colours(figure: &ExportOptions) -> Colours {
    match figure.ink {
        ExportColours::Theme(theme) => Colours::of(theme),
        ExportColours::Greys => Colours::greys(),
    }
}

fn background_tone(figure: &ExportOptions) -> Option<Tone> {
    (!figure.clear).then_some(Tone::Canvas)
}

/// The picture as an SVG document that stands alone.
pub fn svg(whole: &Session, figure: &ExportOptions) -> String {
    let (session, list) = (whole.visible(), whole.chosen_figure(figure));
    let title = format!("{}: {}, step {}", session.card().name, session.run.title, session.playback.event);
    let description = match whole.exports_calm_view() {
        true => whole.calm_heading().1,
        false => sentence::event(session.recording(), session.playback.event),
    };
    let options = SvgOptions {
        title: &title,
        description: &description,
        background: background_tone(figure),
        ..SvgOptions::default()
    };
    svg_in(&list, &export_colours(figure), &options)
}

/// The calm view as an SVG document, whichever view the page shows.
pub fn calm_svg(session: &mut Session, figure: &ExportOptions) -> String {
    with_calm_view(session, |session| svg(session, figure))
}

/// A promise of the calm view as a PNG.
pub fn calm_png(session: &mut Session, figure: &ExportOptions) -> Result<Promise, String> {
    with_calm_view(session, |session| png_of(&session.calm_figure(figure), figure))
}

/// Draws as if the calm view were shown and chosen, and leaves the session as it was.
fn with_calm_view<T>(session: &mut Session, draw: impl FnOnce(&Session) -> T) -> T {
    let before = (session.view.density, session.view.exports_tools);
    (session.view.density, session.view.exports_tools) = (Density::Simple, false);
    let drawn = draw(session);
    (session.view.density, session.view.exports_tools) = before;
    drawn
}

/// A canvas of its own, outside the page, and what paints on it.
pub fn offscreen_canvas(figure: &ExportOptions) -> Option<(HtmlCanvasElement, CanvasPainter)> {
    let document = browser::document()?;
    let canvas: HtmlCanvasElement = document.create_element("canvas").ok()?.dyn_into().ok()?;
    let mut painter = CanvasPainter::new(canvas.clone(), !figure.clear).ok()?;
    painter.resize(figure.width as f32, figure.height as f32, f64::from(figure.sharpness));
    Some((canvas, painter))
}

/// A promise of the picture as a PNG.
pub fn png(session: &Shown, figure: &ExportOptions) -> Result<Promise, String> {
    png_of(&session.figure(figure, session.playback.event as f32), figure)
}

/// A promise of any picture as a PNG.
pub fn png_of(list: &DisplayList, figure: &ExportOptions) -> Result<Promise, String> {
    let refused = || "The browser gave no canvas of this size; choose a smaller one.".to_owned();
    let (canvas, mut painter) = offscreen_canvas(figure).ok_or_else(refused)?;
    painter
        .paint(list, &Rc::new(export_colours(figure)), background_tone(figure))
        .map_err(|error| format!("Not painted: {error}."))?;
    Ok(png_blob(&canvas))
}

/// A promise of what is on a canvas, as a PNG.
pub fn png_blob(canvas: &HtmlCanvasElement) -> Promise {
    Promise::new(&mut |resolve, reject| {
        let done = Closure::once_into_js(move |blob: JsValue| {
            let settled = if blob.is_null() {
                reject.call1(&JsValue::NULL, &js_sys::Error::new("the browser could not write the picture"))
            } else {
                resolve.call1(&JsValue::NULL, &blob)
            };
            // To settle a promise cannot fail.
            let _ = settled;
        });
        // It fails only for a canvas that holds other people's pictures.
        let _ = canvas.to_blob(done.unchecked_ref());
    })
}

/// A picture as an element for the page. The SVG that is parsed here is what our own painter wrote.
pub fn svg_node(list: &DisplayList, colours: &Colours, options: &SvgOptions<'_>) -> Option<web_sys::Node> {
    let text = element(list, colours, options);
    let parsed = web_sys::DomParser::new().ok()?.parse_from_string(&text, web_sys::SupportedType::ImageSvgXml).ok()?;
    browser::document()?.import_node_with_deep(parsed.document_element()?.unchecked_ref(), true).ok()
}

/// Puts the picture with its words on the sheet that only a printer sees. Text from outside is set as text.
pub fn fill_print_sheet(whole: &Session) -> Option<()> {
    let document = browser::document()?;
    remove_print_sheet();
    if whole.view.panel == Panel::Draw {
        // The session that is shown while a question is open has no drawing.
        return draw::fill_print_sheet(&whole.workspace.drawing);
    }
    let session = whole.visible();
    // The calm picture holds its own words.
    let is_calm = whole.exports_calm_view();
    let figure =
        ExportOptions { width: 1120, height: 700, words: is_calm, clear: true, ..session.view.picture.clone() };
    let list = whole.chosen_figure(&figure);
    let options = SvgOptions { background: background_tone(&session.view.picture), ..SvgOptions::default() };
    let picture = svg_node(&list, &export_colours(&figure), &options)?;
    let paper = document.create_element("div").ok()?;
    paper.set_class_name("paper");
    let line = |name: &str, text: &str| -> Option<()> {
        let line = document.create_element(name).ok()?;
        line.set_text_content(Some(text));
        paper.append_child(&line).ok().map(drop)
    };
    if !is_calm {
        line("h1", &format!("{}: {}", session.card().name, session.run.title))?;
        line(
            "p",
            &format!(
                "Step {}. {}",
                session.playback.event,
                sentence::event(session.recording(), session.playback.event)
            ),
        )?;
    }
    paper.append_child(&picture).ok()?;
    let address =
        if is_calm { share::share_url(whole) } else { format!("{}{}", browser::address(), session.fragment()) };
    let printed = if address.len() <= MAX_PRINTED_ADDRESS { address } else { browser::address() };
    line("p", &printed)?;
    document.body()?.append_child(&paper).ok().map(drop)
}

/// Takes the sheet away again.
pub fn remove_print_sheet() {
    let page = browser::document();
    if let Some(paper) = page.and_then(|page| page.query_selector(".paper").ok().flatten()) {
        paper.remove();
    }
}

/// Saves the run itself. Returns why not, if not.
pub fn save_file(session: &Session) -> Option<String> {
    let saved = session.file().and_then(|(name, text)| {
        let done = browser::download(&name, "application/json", &text);
        done.ok_or_else(|| "The browser did not allow saving a file.".to_owned())
    });
    saved.err()
}

/// Carries out an export. Returns the text of a notice, if there is one.
pub fn perform(
    command: ExportCommand,
    session: &SharedSession,
    film: &mut Option<Film>,
    link: &Scope<App>,
) -> Option<String> {
    let refused = "The browser did not allow saving a file.";
    let whole = session.borrow();
    let session = whole.visible();
    let figure = &session.view.picture;
    let name = |ending: &str| format!("{}.{ending}", session.figure_name(figure));
    match command {
        ExportCommand::Svg => {
            let text = svg(&whole, figure);
            browser::download(&name("svg"), "image/svg+xml", &text).is_none().then(|| refused.to_owned())
        }
        ExportCommand::Png => match png_of(&whole.chosen_figure(figure), figure) {
            Ok(promise) => {
                let (name, link) = (name("png"), link.clone());
                wasm_bindgen_futures::spawn_local(async move {
                    let blob = wasm_bindgen_futures::JsFuture::from(promise).await.ok();
                    let saved = blob.and_then(|blob| browser::download_blob(&name, blob.unchecked_ref()));
                    if saved.is_none() {
                        link.send_message(AppMessage::Session(SessionMessage::Panel(PanelMessage::Say(
                            refused.to_owned(),
                        ))));
                    }
                });
                None
            }
            Err(why) => Some(why),
        },
        ExportCommand::Print => {
            // The page hears of it before the browser draws, and fills the paper then.
            let printed = web_sys::window().and_then(|window| window.print().ok());
            printed.is_none().then(|| "The browser did not open its print window.".to_owned())
        }
        ExportCommand::Film => match Film::start(session, link) {
            Ok(begun) => {
                *film = Some(begun);
                None
            }
            Err(why) => Some(why),
        },
        ExportCommand::NextFrame => {
            if let Some(film) = film {
                film.record_frame(session, link);
            }
            None
        }
        ExportCommand::FilmFinished(blob) => {
            let name = film.take()?.name.clone();
            browser::download_blob(&name, &blob).is_none().then(|| refused.to_owned())
        }
        ExportCommand::FilmFailed => {
            *film = None;
            Some("The browser could not make this film. Choose a smaller picture, or fewer steps.".to_owned())
        }
        ExportCommand::CancelFilm => {
            *film = None;
            Some("The film was given up; nothing is saved.".to_owned())
        }
    }
}

/// The panel in which pictures are chosen and saved.
pub fn panel(session: &Shown, link: &Scope<App>, film_progress: Option<f64>) -> Html {
    let dispatch = link.callback(AppMessage::Session);
    let button = |command: fn() -> ExportCommand, name: &'static str, glyph: GlyphKind| {
        let onclick = link.callback(move |_: MouseEvent| AppMessage::Export(command()));
        html! { <button type="button" class="boxed" disabled={film_progress.is_some()} {onclick}>{ icon(glyph) }{ name }</button> }
    };
    html! {
        <div class="output">
            { fields::fields(&session.figure_fields(), &dispatch) }
            <div class="verbs">
                { button(|| ExportCommand::Svg, "Save as SVG", GlyphKind::IconSave) }
                { button(|| ExportCommand::Png, "Save as PNG", GlyphKind::IconPicture) }
                { button(|| ExportCommand::Print, "Print, or save as PDF", GlyphKind::IconList) }
            </div>
            <p class="hint">{ "An SVG names its fonts and does not carry them: without Inter and JetBrains Mono it is shown in the fonts of the reader. PNG, print and film look everywhere as they do here." }</p>
            <h3>{ "Film" }</h3>
            { fields::fields(&session.film_fields(), &dispatch) }
            <p class="hint">{ format!("It will be {}.{} s long.", session.film_length() / 1000, session.film_length() % 1000 / 100) }</p>
            if let Some(shown) = film_progress {
                <label class="film"><span>{ "Recording; it is quickest while this page is in front" }</span>
                    <progress max="1" value={shown.to_string()}></progress>
                </label>
                <button type="button" class="boxed" onclick={link.callback(|_: MouseEvent| AppMessage::Export(ExportCommand::CancelFilm))}>{ icon(GlyphKind::IconClose) }{ "Cancel" }</button>
            } else {
                { button(|| ExportCommand::Film, "Record a film (WebM)", GlyphKind::IconPlay) }
            }
        </div>
    }
}

/// Button that opens this panel, for other panels.
pub fn panel_button(dispatch: &Callback<SessionMessage>) -> Html {
    text_button(
        dispatch,
        SessionMessage::Panel(PanelMessage::Show(Panel::Picture)),
        "boxed",
        html! { <>{ icon(GlyphKind::IconPicture) }{ "Pictures, print, film" }</> },
    )
}
