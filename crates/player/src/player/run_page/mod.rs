//! The page of a run, with one folder for each of its parts. The folder of the same name in `ui/run_page` draws it.
//!
//! A view that also reads a feature is in the folder `combined` of `orrery-session`.

pub mod drawer;
pub mod footer;
pub mod heading;
pub mod menus;
pub mod overlay;
pub mod panels;
pub mod picture;
pub mod playground;
pub mod story;
