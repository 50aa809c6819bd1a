//! Workbench: all tools round the pictures of a run, and what a pointer does there.

use yew::prelude::*;

use super::app::{App, AppMessage};
use super::browser::browser;
use super::canvas::canvases::CanvasId;
use super::canvas::export::{self, ExportCommand};
use super::canvas::film::Film;
use super::input::gesture;
use super::layout::opening::opening;
use super::layout::{branches, coming, compare, dock, embed, header, legend, presentation, question};
use super::layout::{side, split, touch_bar, tracks};
use super::learn;
use super::panels::panels;
use super::room;
use super::widgets::memo;
use crate::scene::draw::hit::HitTarget;
use crate::scene::input::scene_input::Selection;
use crate::session::{ActMessage, PanelMessage, SelectionMessage, SessionMessage, Shown};

/// Time between two updates of a film's progress bar, ms.
const PROGRESS_MS: f64 = 200.0;

/// Strip above the page: an open lesson, or a question among all tools.
pub fn above(app: &App, act: &Callback<SessionMessage>) -> Html {
    let whole = app.session.borrow();
    if whole.view.presenting.is_some() || app.embed.is_some() {
        return html! {};
    }
    html! { <>{ learn::strip(&whole, act) }{ question::strip(&whole, act) }</> }
}

/// Pictures and tools, in the order in which the keyboard comes to them; or what stands there until their run is here.
pub fn page(app: &App, ctx: &Context<App>, act: &Callback<SessionMessage>) -> Html {
    let whole = app.session.borrow();
    if let Some(view) = whole.loading_view() {
        return coming::coming(&whole, &view, app.embed.is_none(), act);
    }
    let (session, link) = (whole.visible(), ctx.link());
    let pane = |pane: CanvasId, canvas: &NodeRef, class: &'static str, label: String| {
        let moved = link.callback(move |event| AppMessage::PointerMove(pane, event));
        let pressed = link.callback(move |event| AppMessage::Press(pane, event));
        let twice = link.callback(move |event| AppMessage::DoubleClick(pane, event));
        html! {
            <canvas
                ref={canvas.clone()} class={class} role="img" aria-label={label}
                onpointermove={moved} onpointerdown={pressed} ondblclick={twice}
                onpointerup={link.callback(AppMessage::Release)}
                onpointercancel={link.callback(AppMessage::Release)}
                onpointerleave={link.callback(|_| AppMessage::PointerLeave)}
            />
        }
    };
    let part = |draw| memo::memo(&app.session, act, app.words_version, draw);
    let diagram_label = compare::diagram_label(session);
    let presenting = session.view.presenting.is_some();
    // How far a talk has come tells nothing of what comes next.
    let measured: &Shown =
        if whole.lens.process.is_none() && whole.question_view().is_none() { &whole } else { session };
    let alone = presenting || app.embed.is_some();
    html! {
        <>
            if !alone {
                { part(header::header) }
                { part(header::properties) }
            }
            <main class={compare::stage_class(session)} onwheel={link.callback(AppMessage::Wheel)}>
                <h1 class="unseen">{ format!("{}: {}", session.card().name, session.run.title) }</h1>
                { pane(CanvasId::Arena, &app.arena, "arena", session.arena_label()) }
                { pane(CanvasId::Diagram, &app.diagram, "diagram", diagram_label) }
                if !alone {
                    { part(split::split) }
                }
                <div class="tooltip" ref={app.tooltip.clone()} aria-hidden="true"></div>
            </main>
            if !alone {
                { part(side::side) }
                { part(tracks::tracks) }
            }
            <footer class="dock">
                <div class={branches::rows(session)}>
                    <canvas ref={app.strip.clone()} class="strip-canvas" aria-hidden="true"></canvas>
                    if !alone {
                        { dock::scrubber(session, act) }
                        { dock::minimap(session, act) }
                        { branches::names(session, act) }
                    }
                </div>
                if !alone {
                    { dock::transport(session, act) }
                    { legend::legend(session, act) }
                }
            </footer>
            if app.embed.is_some() {
                { embed::row(session, act, &browser::fragment()) }
            } else if presenting {
                { presentation::band(measured, act) }
            } else {
                { touch_bar::bar(session, act) }
            }
        </>
    }
}

/// Presenter's controls over the pictures.
pub fn room(app: &App, act: &Callback<SessionMessage>) -> Html {
    let whole = app.session.borrow();
    let session = whole.visible();
    if session.view.presenting.is_none() {
        return html! {};
    }
    html! {
        <>
            if app.is_simple() { { room::over(&whole, act) } } else { { room::over_tools(&whole) } }
            { presentation::curtain(session, act) }
            { presentation::pointer(session, &app.pointer_marks) }
        </>
    }
}

/// Overlays of the page: panels, and the run that is being opened.
pub fn over(app: &App, ctx: &Context<App>, act: &Callback<SessionMessage>) -> Html {
    let whole = app.session.borrow();
    let (keys, painted) = ((app.single_keys, app.all_keys), (&app.session, &app.palette.colours));
    html! {
        <>
            { opening(&whole, act) }
            { panels::panel(&whole, ctx.link(), act, keys, app.film.as_ref().map(Film::progress), painted) }
        </>
    }
}

/// Does what only the workbench and its panels send. Returns whether the page is to be drawn anew.
pub fn update(app: &mut App, ctx: &Context<App>, message: AppMessage) -> bool {
    match message {
        AppMessage::PointerMove(pane, event) => {
            app.move_pointer(ctx, pane, &event);
            false
        }
        AppMessage::Press(pane, event) => {
            app.press(ctx, pane, &event);
            true
        }
        AppMessage::Release(event) => {
            (app.is_scrubbing, app.handle_drag, app.process_drag, app.split_start) = (false, None, None, None);
            let click = app.gesture.release(event.pointer_id());
            if click {
                app.perform(ctx, SessionMessage::Select(SelectionMessage::Select(Selection::Nothing)));
            }
            click
        }
        AppMessage::DoubleClick(pane, event) => {
            let hit = app.hit(pane, f64::from(event.offset_x()), f64::from(event.offset_y()), false);
            if let Some((HitTarget::Message(_) | HitTarget::Process(_), _)) = hit {
                app.perform(ctx, SessionMessage::Act(ActMessage::Primary));
            }
            true
        }
        AppMessage::Wheel(event) => {
            event.prevent_default();
            let place = |at| app.canvases.borrow().as_ref().map(|canvases| canvases.along(at).1);
            let message = gesture::wheel(&event, app.diagram.cast::<web_sys::Element>().as_ref(), place);
            app.perform(ctx, message);
            true
        }
        AppMessage::AllKeys(on) => {
            app.all_keys = on;
            true
        }
        AppMessage::Export(output) => {
            // The bar that says how far a film is need not follow each picture.
            let shown = !matches!(output, ExportCommand::Frame) || browser::now() - app.rendered_at > PROGRESS_MS;
            let said = export::perform(output, &app.session, &mut app.film, ctx.link());
            if let Some(said) = said {
                app.perform(ctx, SessionMessage::Panel(PanelMessage::Say(said)));
            }
            shown
        }
        AppMessage::SingleKeys(on) => {
            app.single_keys = on;
            browser::set_single_keys(on);
            true
        }
        AppMessage::Copy(text) => {
            let link = ctx.link().clone();
            browser::copy(&text, move |done| {
                let said =
                    if done { "Copied." } else { "The browser did not allow copying; select the text and copy it." };
                link.send_message(AppMessage::Do(SessionMessage::Panel(PanelMessage::Say(said.to_owned()))));
            });
            false
        }
        AppMessage::File(file) => {
            if let Some(file) = file {
                app.open_file(ctx, file);
            }
            true
        }
        AppMessage::Files(files) => {
            app.open_files(ctx, files);
            false
        }
        AppMessage::Save => {
            let said = export::save_file(&app.session.borrow());
            if let Some(said) = said {
                app.perform(ctx, SessionMessage::Panel(PanelMessage::Say(said)));
            }
            true
        }
        _ => false,
    }
}
