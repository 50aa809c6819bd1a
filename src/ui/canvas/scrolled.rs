//! Canvas of a panel, which scrolls if its picture is larger than the available space.

use std::rc::Rc;

use web_sys::{HtmlElement, PointerEvent};
use yew::{Callback, NodeRef};

use crate::paint::canvas::CanvasPainter;
use crate::paint::colours::Colours;
use crate::scene::draw::display_list::{DisplayList, HitTarget, MIN_HIT_SIZE, MIN_TOUCH_HIT_SIZE};
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::theme::Tone;
use crate::ui::browser::browser;
use crate::ui::input::listeners::Listener;

/// Three nested elements and the picture on the innermost. Sizes and points are in pixels of the picture.
pub struct ScrolledCanvas {
    /// Element that scrolls.
    pub viewport: NodeRef,
    /// Element of the size of the whole picture.
    pub content: NodeRef,
    pub canvas: NodeRef,
    /// Picture that was painted last.
    pub list: DisplayList,
    /// Number of page pixels in a pixel of the picture.
    pub scale: f32,
    painter: Option<CanvasPainter>,
    _resize_listener: Option<Listener>,
}

impl ScrolledCanvas {
    /// `repaint` is called when the window has another size.
    pub fn new(repaint: Callback<()>) -> ScrolledCanvas {
        ScrolledCanvas {
            viewport: NodeRef::default(),
            content: NodeRef::default(),
            canvas: NodeRef::default(),
            list: DisplayList::new(0.0, 0.0),
            scale: 1.0,
            painter: None,
            _resize_listener: web_sys::window()
                .map(|window| browser::listen(&window, "resize", move |_| repaint.emit(()))),
        }
    }

    pub fn viewport_size(&self) -> Option<(f32, f32)> {
        let viewport = self.viewport.cast::<HtmlElement>()?;
        Some((viewport.client_width() as f32 / self.scale, viewport.client_height() as f32 / self.scale))
    }

    /// Sets the size of the content or of the canvas.
    pub fn set_size(&self, element: &NodeRef, (width, height): (f32, f32)) -> Option<()> {
        let style = element.cast::<HtmlElement>()?.style();
        style.set_property("width", &format!("{}px", width * self.scale)).ok()?;
        style.set_property("height", &format!("{}px", height * self.scale)).ok()
    }

    pub fn paint(&mut self, list: DisplayList, (width, height): (f32, f32), colours: &Rc<Colours>) -> Option<()> {
        self.list = list;
        let painter = match &mut self.painter {
            Some(painter) => painter,
            none => none.insert(CanvasPainter::new(self.canvas.cast()?, true).ok()?),
        };
        painter.resize(width, height, browser::pixel_ratio() * f64::from(self.scale));
        painter.paint(&self.list, colours, Some(Tone::Canvas)).ok()
    }

    /// Position of the pointer on the canvas.
    pub fn pointer_position(&self, event: &PointerEvent) -> Point {
        pt(event.offset_x() as f32 / self.scale, event.offset_y() as f32 / self.scale)
    }

    /// Mark under the pointer. A touch has a larger hit area.
    pub fn hit_test(&self, event: &PointerEvent) -> Option<HitTarget> {
        let hit_size = if event.pointer_type() == "touch" { MIN_TOUCH_HIT_SIZE } else { MIN_HIT_SIZE };
        self.list.hit_at(self.pointer_position(event), hit_size).map(|hit| hit.id)
    }
}
