//! Downloads the parts of the program that a first visit doesn't need.
//!
//! The published program is cut at the functions that are marked `wasm_split`: whatever only such a function reaches
//! goes into a file of its own. Each algorithm has one too, in `crates/atlas/src/catalog`. A link to a run waits only
//! for [`load_for_link`]. After the first picture, [`load_all`] always fetches the rest.
//!
//! A page that is being edited isn't cut, so there these functions only install the tables of [`tools`].

use std::cell::Cell;

use wasm_bindgen::prelude::*;

use super::browser::{address, browser};
use super::embed::Embed;
use super::tools;
use crate::player::PlayerInput;
use crate::player::message::{OpenMessage, RunMessage};
use crate::question::QuestionRef;
use crate::session::{Input, has_algorithm};

const NOT_LOADED: &str = "Part of Orrery couldn't be loaded. Check your connection and try again, or reload the page.";

thread_local! {
    static IS_COMPLETE: Cell<bool> = const { Cell::new(false) };
}

/// Whether all tools and all algorithms have arrived.
pub fn is_complete() -> bool {
    IS_COMPLETE.get()
}

/// Whether the address asks for no more than the first question, for which the tools are not needed.
pub fn is_first_visit() -> bool {
    let run = browser::run_in_address();
    let is_loaded = |question: QuestionRef| question.algorithm.is_none_or(|algorithm| has_algorithm(&algorithm));
    let opens_question =
        run.is_empty() && address::named_algorithm().is_none() || address::parse_question(&run).is_some_and(is_loaded);
    opens_question
        && address::named_route().is_none()
        && address::named_tool().is_none()
        && !browser::is_embedded()
        && !browser::is_presenting()
}

/// Whether this message has to wait for parts that haven't arrived.
pub fn must_wait(input: &Input) -> bool {
    // The link that the page started with is replayed in slices, and its parts are here already.
    let continues_opening =
        matches!(input, Input::Player(PlayerInput::Run(RunMessage::Opening(OpenMessage::Go(_) | OpenMessage::Stop))));
    let has_its_parts = match input {
        Input::Player(PlayerInput::Tool(_)) => tools::drawer().is_some(),
        _ => continues_opening && tools::watching().is_some(),
    };
    input.handling().needs_tools && !is_complete() && !has_its_parts
}

/// Loads what it takes to step through the run in the address. Returns `None` if that fails or isn't enough.
pub async fn load_for_link(algorithm: String) -> Option<()> {
    let load_algorithm = split::watch().await.ok()?;
    load_algorithm(algorithm).await.ok()?;
    let fragment = browser::fragment();
    let is_named = address::parse_question(&fragment).is_some() || fragment.len() < 2 && address::names_playground();
    if !is_named && !address::names_home() && !(tools::watching()?.is_plain_link)(&fragment) {
        return None;
    }
    if Embed::from_address().is_some_and(|embed| embed.views.is_some()) {
        split::tools().await.ok()?;
    } else if address::named_tool().is_some() {
        split::drawer().await.ok()?;
    }
    Some(())
}

/// Loads what it takes to play a guide's figures of this algorithm.
pub async fn load_for_figures(algorithm: String, needs_everything: bool) -> Result<(), &'static str> {
    let load_algorithm = split::figures().await.map_err(|_| NOT_LOADED)?;
    if is_complete() || !needs_everything && load_algorithm(algorithm).await.is_ok() {
        return Ok(());
    }
    // The copy that is stored for offline use has the algorithms only in one file.
    load_all().await.map_err(|_| NOT_LOADED)
}

/// Loads what a compact player needs besides its run: the cards, *Split…*, and the clocks' switch.
pub async fn load_for_moves() -> Result<(), &'static str> {
    split::tools().await.map_err(|_| NOT_LOADED)
}

/// Loads all parts, once. The error is a message for the user, and the next call tries again.
pub async fn load_all() -> Result<(), String> {
    if !is_complete() {
        fetch_all().await.ok_or_else(|| NOT_LOADED.to_owned())?;
        IS_COMPLETE.set(true);
    }
    Ok(())
}

async fn fetch_all() -> Option<()> {
    // This one comes first because it downloads the files of all the others at once.
    let load_algorithms = split::everything().await.ok()?;
    load_algorithms().await.ok()?;
    split::tools().await.ok()
}

/// [`load_all`], for the scripts of the page and of its workers.
#[wasm_bindgen(js_name = loadTools)]
pub async fn load_tools() -> Result<(), JsValue> {
    load_all().await.map_err(|error| js_sys::Error::new(&error).into())
}

/// The split points. `xtask/site/parts.js` knows their names.
mod split {
    use std::pin::Pin;

    #[cfg(feature = "parts")]
    use crate::catalog::parts::{enable_unlisted, load_algorithm, load_every_algorithm};
    #[cfg(feature = "parts")]
    use wasm_split_helpers::{SplitLoaderError, wasm_split};

    #[cfg(not(feature = "parts"))]
    type SplitLoaderError = std::convert::Infallible;

    type Loading = Pin<Box<dyn Future<Output = Result<(), SplitLoaderError>>>>;

    /// Returns the function that loads one algorithm. It grows with the atlas, so it isn't in the first download.
    #[cfg(feature = "parts")]
    #[wasm_split(watch, fallible)]
    pub fn watch() -> Result<fn(String) -> Loading, SplitLoaderError> {
        crate::ui::tools::install_watching();
        Ok(|id| Box::pin(async move { load_algorithm(&id).await }))
    }

    /// Like `watch`, but for a guide, which also needs the styles that the app's page links to.
    #[cfg(feature = "parts")]
    #[wasm_split(figures, fallible)]
    pub fn figures() -> Result<fn(String) -> Loading, SplitLoaderError> {
        crate::ui::figures::install();
        Ok(|id| Box::pin(async move { load_algorithm(&id).await }))
    }

    #[cfg(feature = "parts")]
    #[wasm_split(drawer, fallible)]
    pub fn drawer() -> Result<(), SplitLoaderError> {
        crate::ui::tools::install_drawer();
        Ok(())
    }

    #[cfg(feature = "parts")]
    #[wasm_split(tools, fallible)]
    pub fn tools() -> Result<(), SplitLoaderError> {
        crate::ui::tools::install_tools();
        Ok(())
    }

    /// Returns the function that loads all algorithms.
    #[cfg(feature = "parts")]
    #[wasm_split(everything, fallible)]
    pub fn everything() -> Result<fn() -> Loading, SplitLoaderError> {
        enable_unlisted();
        Ok(|| Box::pin(load_every_algorithm()))
    }

    #[cfg(not(feature = "parts"))]
    pub async fn watch() -> Result<fn(String) -> Loading, SplitLoaderError> {
        crate::ui::tools::install_watching();
        Ok(|_| Box::pin(async { Ok(()) }))
    }

    #[cfg(not(feature = "parts"))]
    pub async fn figures() -> Result<fn(String) -> Loading, SplitLoaderError> {
        crate::ui::figures::install();
        Ok(|_| Box::pin(async { Ok(()) }))
    }

    #[cfg(not(feature = "parts"))]
    pub async fn drawer() -> Result<(), SplitLoaderError> {
        crate::ui::tools::install_drawer();
        Ok(())
    }

    #[cfg(not(feature = "parts"))]
    pub async fn tools() -> Result<(), SplitLoaderError> {
        crate::ui::tools::install_tools();
        Ok(())
    }

    #[cfg(not(feature = "parts"))]
    pub async fn everything() -> Result<fn() -> Loading, SplitLoaderError> {
        Ok(|| Box::pin(async { Ok(()) }))
    }
}
