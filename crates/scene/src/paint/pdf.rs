//! A picture as a PDF file of one page: outlines that stay sharp in print, and text that can be searched and copied.

use super::colours::Colours;
use super::pdf_pages::PdfPages;
use crate::scene::draw::display_list::DisplayList;
use crate::scene::draw::theme::Tone;

/// Bytes of a PDF file with the picture, which has this title. Without a background it is transparent.
pub fn pdf(list: &DisplayList, colours: &Colours, background: Option<Tone>, title: &str) -> Vec<u8> {
    let mut pages = PdfPages::default();
    pages.add(list, colours, background);
    pages.finish(title)
}
