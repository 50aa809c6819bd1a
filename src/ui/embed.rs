//! The page inside another page: what `?embed=1` and its `view` ask for.

use yew::prelude::*;

use super::browser::browser;

/// Options of an embedded page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Embed {
    /// The class that hides the picture which was not asked for.
    class: &'static str,
    /// Whether it shows the calm view (`view=watch`).
    pub is_calm: bool,
    /// Refusal of an unknown view in the address.
    pub view_error: Option<&'static str>,
}

impl Embed {
    /// Reads the options from the address; `None` if the page is not embedded.
    pub fn from_address() -> Option<Embed> {
        if !browser::is_embedded() {
            return None;
        }
        let view = browser::query_parameter("view");
        let (class, view_error) = match view.as_deref() {
            Some("watch") => ("is-watched", None),
            None | Some("" | "both") => ("", None),
            Some("diagram" | "space-time") => ("only-diagram", None),
            Some("arena") => ("only-arena", None),
            Some(_) => ("", Some("The URL specifies an unknown view. Use watch, diagram, arena, or both.")),
        };
        Some(Embed { class, is_calm: view.as_deref() == Some("watch"), view_error })
    }

    pub fn class(self) -> Classes {
        classes!("is-embedded", self.class)
    }
}
