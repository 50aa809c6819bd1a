//! Deprecated names of methods of the painter for a canvas.

use orrery_core::renamed;

use crate::paint::canvas::CanvasPainter;

impl CanvasPainter {
    renamed!(forget => clear_caches(self: &mut Self));
}
