//! Canvases: painting, animation and export of pictures.

pub mod animation;
pub mod colours;
pub mod export;
pub mod film;
pub mod motion;
pub mod scrolled;
pub mod surface;
