//! Prints a run's key events as slides, which the browser can save as one PDF.

use super::export::{remove_print_sheet, svg_node};
use crate::paint::colours::Colours;
use crate::paint::svg::SvgOptions;
use crate::scene::draw::theme::Tone;
use crate::session::combined::export::screen_for;
use crate::session::combined::slides::slides;
use crate::session::{ExportColours, ExportOptions, Session};
use crate::ui::browser::browser;

/// Id of the print sheet that holds the slides. While it is in the page, printing shows it instead of the current step.
pub const SLIDES_ID: &str = "slides";

/// Adds the slides to the page, where only a printout shows them. The end of the printing takes them away again.
pub fn fill_sheet(session: &Session) -> Option<()> {
    let (document, ink) = (browser::document()?, session.view.picture.ink);
    remove_print_sheet();
    let sheet = document.create_element("div").ok()?;
    sheet.set_id(SLIDES_ID);
    sheet.set_class_name("paper");
    let colours = match ink {
        ExportColours::Theme(theme) => Colours::of(theme),
        ExportColours::Greys => Colours::greys(),
    };
    for slide in slides(session.calm_run(), screen_for(&ExportOptions { ink, ..ExportOptions::default() })) {
        let options = SvgOptions { title: &slide.headline, background: Some(Tone::Canvas), ..SvgOptions::default() };
        sheet.append_child(&svg_node(&slide.list, &colours, &options)?).ok()?;
    }
    document.body()?.append_child(&sheet).ok().map(drop)
}
