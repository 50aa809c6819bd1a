//! The texts that only finding and explaining need, fetched when one of both is wanted for the first time.

use std::cell::Cell;

use yew::Callback;

use crate::explore::Glossary;
use crate::session::{ExploreMessage, SessionMessage};
use crate::ui::browser::texts;

thread_local! {
    /// Whether the texts are being fetched.
    static FETCHING: Cell<bool> = const { Cell::new(false) };
}

/// Fetches the texts and hands them to the session. Without them there is still everything but the concepts.
pub fn fetch(dispatch: Callback<SessionMessage>) {
    if FETCHING.replace(true) {
        return;
    }
    wasm_bindgen_futures::spawn_local(async move {
        let concepts = texts::load_text("explore/concepts.txt").await;
        let former_titles = texts::load_text("explore/former-titles.txt").await;
        FETCHING.set(false);
        if let Some(concepts) = concepts {
            // They are kept as long as the page.
            let glossary = Glossary::new(concepts.leak(), former_titles.unwrap_or_default().leak());
            dispatch.emit(ExploreMessage::Learn(glossary).into());
        }
    });
}
