//! Tools: the part of the page that a first visit does not need.
//!
//! The WebAssembly module is split at [`part`]: what only that function reaches (panels, searches, the workbench and
//! its pictures, all algorithms but the first) is a separate file, loaded after the first picture. The rest of the page
//! calls it through [`Tools`]; whatever it calls directly stays in the first download. `cargo xtask build` prints both
//! sizes.

use std::cell::Cell;

use js_sys::Promise;
use wasm_bindgen::prelude::*;
#[cfg(feature = "parts")]
use wasm_split_helpers::{SplitLoaderError, wasm_split};
use yew::prelude::*;

use super::api::api;
use super::app::{App, AppMessage, SharedCanvases, SharedSession};
use super::browser::sheets;
use super::calm::{ElementRects, WatchParts};
use super::canvas::canvases::Canvases;
use super::canvas::export;
use super::challenge;
use super::watch;
use super::work;
use super::workbench;
use super::workers::jobs::ToolJobs;
use super::workers::{check_runner, jobs, sweep_runner};
use super::write;
use crate::embedded::embedded_text;
use crate::scene::draw::theme::Theme;
use crate::scene::input::time_scale::TimeAxis;
use crate::scene::simple::{Layout, Options};
use crate::session;
use crate::session::{ExportOptions, Input, Session, Shown};

/// Function that draws the view with this name, on this axis or that of the page, in a size in pixels, as SVG.
type SvgFn = fn(&Shown, Option<TimeAxis>, &str, Theme, (f32, f32)) -> Result<String, String>;

/// Functions of the tools, for the rest of the page.
pub struct Tools {
    /// Strip above the page.
    pub top_strip: fn(&App, &Callback<Input>) -> Html,
    pub workbench: fn(&App, &Context<App>, &Callback<Input>) -> Html,
    /// Presenter's controls over the pictures.
    pub presenter_overlay: fn(&App, &Callback<Input>) -> Html,
    /// Panels over everything.
    pub overlays: fn(&App, &Context<App>, &Callback<Input>) -> Html,
    /// Editor of the person's program, beside its run.
    pub program_editor: fn(&App, &Callback<Input>) -> Option<Html>,
    /// Parts of the page for a run that is watched.
    pub watch_parts: fn(&Session, &Callback<Input>) -> Option<WatchParts>,
    /// Heading over the picture, in which technical terms unfold their definitions.
    pub sentence_heading: fn(&Shown, String, &Callback<Input>) -> Html,
    /// What happened in the step that is shown.
    pub step_sentence: fn(&Shown) -> String,
    /// Sets the picture options for a watched run.
    pub set_watch_options: fn(&Shown, &mut Options),
    /// Boxes of the buttons in the picture of a watched run.
    pub watch_button_rects: fn(&Shown, &Layout, (f32, f32)) -> ElementRects,
    pub update: fn(&mut App, &Context<App>, AppMessage) -> bool,
    /// Draws a frame of the workbench's pictures. Returns the number of events by which playback must advance, and
    /// whether another frame is needed.
    pub tick: fn(&mut Canvases, &Session, f64) -> (u32, bool),
    /// Loads the user's saved work, and saves it from now on.
    pub connect_store: fn(&mut Session),
    /// Starts and stops searches and sweeps as the session wants.
    pub sync_jobs: fn(&mut ToolJobs, &SharedSession, &Callback<Input>),
    pub fill_print_sheet: fn(&Session) -> Option<()>,
    /// Pictures for scripts.
    pub svg: SvgFn,
    pub marks: fn(&SharedCanvases, &Session, &str) -> Result<JsValue, String>,
    pub png: fn(&Shown, &ExportOptions) -> Result<Promise, String>,
    /// The calm view for scripts.
    pub calm_svg: fn(&mut Session, &ExportOptions) -> String,
    pub calm_png: fn(&mut Session, &ExportOptions) -> Result<Promise, String>,
    /// In a worker: see the functions of the same names.
    pub sweep_prepare: fn(&str, u32) -> bool,
    pub sweep_run: fn(u32, u32) -> String,
    pub check_prepare: fn(&str) -> bool,
    pub check_work: fn(f64) -> String,
}

thread_local! {
    static LOADED: Cell<Option<&'static Tools>> = const { Cell::new(None) };
}

/// The tools, once they have arrived.
pub fn loaded() -> Option<&'static Tools> {
    LOADED.get()
}

/// The tools, for calls that cannot wait.
pub fn require() -> Result<&'static Tools, String> {
    loaded().ok_or_else(|| "this needs more of the page than has arrived: await orrery.ready first".to_owned())
}

/// Loads the tools, once. The error is a sentence for the person; after one, the next call retries.
pub async fn load() -> Result<(), String> {
    if loaded().is_none() {
        let tools = part().await;
        let tools =
            tools.map_err(|_| "Not all of the page has arrived: check the connection, then try again.".to_owned())?;
        LOADED.set(Some(tools));
    }
    Ok(())
}

/// [`load`], for scripts of the page and its workers.
#[wasm_bindgen(js_name = loadTools)]
pub async fn load_tools() -> Result<(), JsValue> {
    load().await.map_err(|error| js_sys::Error::new(&error).into())
}

/// Split point of the WebAssembly module: what only this function reaches is downloaded separately.
#[cfg(feature = "parts")]
#[wasm_split(tools, fallible)]
fn part() -> Result<&'static Tools, SplitLoaderError> {
    Ok(install())
}

/// A build that is not split has the tools from the start.
#[cfg(not(feature = "parts"))]
async fn part() -> Result<&'static Tools, std::convert::Infallible> {
    Ok(install())
}

fn install() -> &'static Tools {
    session::load_tools();
    sheets::adopt_styles(embedded_text!("static/tools.css"));
    sheets::adopt_styles(embedded_text!("static/watch.css"));
    sheets::adopt_styles(embedded_text!("static/work.css"));
    &Tools {
        top_strip: workbench::top_strip,
        workbench: workbench::page,
        presenter_overlay: workbench::presenter_overlay,
        overlays: workbench::overlays,
        program_editor: write::program_editor,
        watch_parts: challenge::watch_parts,
        sentence_heading: watch::sentence_heading,
        step_sentence: session::watch::view::step_sentence,
        set_watch_options: write::set_picture_options,
        watch_button_rects: write::button_rects,
        update: workbench::update,
        tick: Canvases::tick,
        connect_store: work::connect,
        sync_jobs: jobs::sync_tool_jobs,
        fill_print_sheet: export::fill_print_sheet,
        svg: api::picture_svg,
        marks: api::canvas_marks,
        png: export::png,
        calm_svg: export::calm_svg,
        calm_png: export::calm_png,
        sweep_prepare: sweep_runner::prepare,
        sweep_run: sweep_runner::run,
        check_prepare: check_runner::prepare,
        check_work: check_runner::advance_search,
    }
}

/// In a worker: takes the document of a sweep. Returns whether it could be read.
#[wasm_bindgen(js_name = sweepPrepare)]
pub fn sweep_prepare(document: &str, events: u32) -> bool {
    loaded().is_some_and(|tools| (tools.sweep_prepare)(document, events))
}

/// In a worker: the outcomes of `count` seeds from `first` on, as rows of numbers in JSON.
#[wasm_bindgen(js_name = sweepRun)]
pub fn sweep_run(first: u32, count: u32) -> String {
    loaded().map_or(String::new(), |tools| (tools.sweep_run)(first, count))
}

/// In a worker: takes the task of a search. Returns whether it could be read.
#[wasm_bindgen(js_name = checkPrepare)]
pub fn check_prepare(task: &str) -> bool {
    loaded().is_some_and(|tools| (tools.check_prepare)(task))
}

/// In a worker: searches for `millis` milliseconds. Returns the progress as JSON; empty if there is nothing to do.
#[wasm_bindgen(js_name = checkWork)]
pub fn check_work(millis: f64) -> String {
    loaded().map_or(String::new(), |tools| (tools.check_work)(millis))
}
