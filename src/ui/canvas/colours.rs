//! Colours of the canvases: the chosen theme's, unless the person's system asks for more contrast or for its own.

use std::rc::Rc;

use wasm_bindgen::JsCast;

use crate::paint::colours::Colours;
use crate::scene::draw::theme::Theme;
use crate::ui::browser::browser;

/// Media queries that change the colours.
pub const MEDIA_QUERIES: [&str; 2] = ["(forced-colors: active)", "(prefers-contrast: more)"];

/// The colours in force, and what they were made for.
pub struct CanvasColours {
    /// The theme, whether colours are forced, and whether more contrast is asked for.
    cache_key: (Theme, bool, bool),
    pub colours: Rc<Colours>,
}

impl CanvasColours {
    pub fn new(theme: Theme) -> CanvasColours {
        CanvasColours { cache_key: (theme, false, false), colours: Rc::new(Colours::of(theme)) }
    }

    /// Sets the theme and evaluates the media queries again. The `Rc` stays the same while nothing has changed, so that
    /// painters keep their caches.
    pub fn set_theme(&mut self, theme: Theme) {
        let [forced, more_contrast] = MEDIA_QUERIES.map(browser::matches_media);
        // Forced colours are always read again: the system may have changed them.
        if self.cache_key == (theme, forced, more_contrast) && !forced {
            return;
        }
        let colours = match (forced, more_contrast) {
            (true, _) => {
                let [ink, background, accent] = ["CanvasText", "Canvas", "Highlight"].map(system_colour);
                Colours::system(&ink, &background, &accent)
            }
            (_, true) => Colours::stronger(theme),
            _ => Colours::of(theme),
        };
        if colours != *self.colours {
            self.colours = Rc::new(colours);
        }
        self.cache_key = (theme, forced, more_contrast);
    }
}

/// A colour of the system by its keyword, as the browser works it out for an element of this page.
fn system_colour(keyword: &str) -> String {
    let computed_colour = || {
        let window = web_sys::window()?;
        let document = window.document()?;
        let probe: web_sys::HtmlElement = document.create_element("span").ok()?.dyn_into().ok()?;
        probe.style().set_property("color", keyword).ok()?;
        probe.style().set_property("forced-color-adjust", "none").ok()?;
        document.body()?.append_child(&probe).ok()?;
        let colour = window.get_computed_style(&probe).ok()??.get_property_value("color").ok();
        probe.remove();
        colour.filter(|colour| !colour.is_empty())
    };
    computed_colour().unwrap_or_else(|| keyword.to_owned())
}
