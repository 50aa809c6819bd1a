//! A canvas of the page and what is painted on it.

use std::rc::Rc;

use web_sys::HtmlCanvasElement;

use crate::paint::canvas::CanvasPainter;
use crate::paint::colours::Colours;
use crate::scene::draw::display_list::DisplayList;
use crate::scene::draw::theme::Tone;

/// A canvas with its painter.
pub struct Surface {
    canvas: HtmlCanvasElement,
    painter: CanvasPainter,
    pub list: DisplayList,
    /// Colours and pixel ratio of the picture on the canvas. `None`: nothing is painted yet, or no longer.
    painted_with: Option<(Rc<Colours>, f64)>,
}

impl Surface {
    pub fn new(canvas: HtmlCanvasElement) -> Option<Surface> {
        let painter = CanvasPainter::new(canvas.clone(), true).ok()?;
        Some(Surface { canvas, painter, list: DisplayList::new(0.0, 0.0), painted_with: None })
    }

    /// Width and height, in pixels of the page.
    pub fn size(&self) -> (f32, f32) {
        (self.canvas.client_width() as f32, self.canvas.client_height() as f32)
    }

    /// Position of the top left corner in the window, px.
    pub fn top_left(&self) -> (f32, f32) {
        let area = self.canvas.get_bounding_client_rect();
        (area.left() as f32, area.top() as f32)
    }

    /// Forgets what was painted and cached, after the browser has lost and restored the canvas context.
    pub fn invalidate(&mut self) {
        self.painter.clear_caches();
        self.painted_with = None;
    }

    /// Paints the list, unless the canvas shows it already: comparing is many times cheaper than painting.
    pub fn show(&mut self, list: DisplayList, colours: &Rc<Colours>, background: Tone, pixel_ratio: f64) {
        let has_same_settings = |(old_colours, old_ratio): &(Rc<Colours>, f64)| {
            Rc::ptr_eq(old_colours, colours) && *old_ratio == pixel_ratio
        };
        let size = |list: &DisplayList| (list.width, list.height);
        let is_unchanged = self.painted_with.as_ref().is_some_and(has_same_settings)
            && size(&self.list) == size(&list)
            && self.list.items == list.items;
        if !is_unchanged {
            self.painter.resize(list.width, list.height, pixel_ratio);
            let painted = self.painter.paint(&list, colours, Some(background));
            self.painted_with = painted.is_ok().then(|| (colours.clone(), pixel_ratio));
            if let Err(error) = painted {
                web_sys::console::error_1(&error.to_string().into());
            }
        }
        self.list = list;
    }
}
