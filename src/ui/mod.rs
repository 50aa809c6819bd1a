//! Page: one component holds the session, plain functions draw it, and the canvases live outside the virtual DOM.
//!
//! * Canvases are painted in one loop of animation frames, which runs only while something moves. Each picture has one
//!   canvas and is painted anew each frame: laying it out takes about a millisecond, and there is no second state to
//!   keep in step.
//! * After every step the address holds the run. Opening another run adds an entry to the browser's history, so that
//!   Back leads to where the last one was left.
//! * The calm view, a presentation and a frame in another page (`?embed=1`) are the same component with other parts.
//! * Sweeps and searches run in workers (`static/worker.js`), which load the page's own script and its compiled module.
//!   Where there are none, the page does the work itself in slices.
//! * Values cross to JavaScript as JSON text: the reader and writer of files are in the program anyway.
//! * The content security policy forbids style attributes: components set classes, or an element's `style` property.

mod browser;
mod widgets;
mod canvas;
mod input;
mod workers;
mod layout;
mod panels;
mod api;
mod app;
mod challenge;
mod draw;
mod calm;
mod explore;
mod lab;
mod learn;
mod message;
mod audience;
mod tools;
mod watch;
mod work;
mod workbench;
mod write;

use wasm_bindgen::prelude::*;

/// Prepares the program, in the page and in its workers.
pub fn start() {
    browser::crash_page::install();
}

/// Shows the page. Anything but a first visit waits until the tools have loaded; the error says why they could not be.
#[wasm_bindgen]
pub async fn open() -> Result<(), JsValue> {
    if cfg!(feature = "editing") {
        browser::texts::fetch_embedded().await?;
    }
    if !app::is_first_visit() {
        tools::load_tools().await?;
    }
    app::render();
    Ok(())
}
