//! Colors for an SVG element inside a page, which follow that page's theme.

use super::colours::Colours;

/// Each tone as the custom property that `static/tokens.css` defines for it.
pub fn css_variable_colors() -> Colours {
    Colours::new(1.0, &|tone| format!("var({})", tone.property()))
}
