//! View of the run: contents and style of the page.

pub(crate) mod arena;
pub(crate) mod charts;
pub(crate) mod code;
pub(in crate::session) mod drawer;
pub(crate) mod export;
pub(crate) mod inspector;
pub(in crate::session) mod lanes;
pub(crate) mod lens;
pub(crate) mod options;
pub(in crate::session) mod pins;
pub(in crate::session) mod scene;
pub(crate) mod term;
pub(in crate::session) mod zoom;
