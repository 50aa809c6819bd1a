//! View of the run: contents and style of the page.

pub(in crate::session) mod arena;
pub(in crate::session) mod calm_export;
pub(in crate::session) mod charts;
pub(in crate::session) mod code;
pub(in crate::session) mod event_filter;
pub(in crate::session) mod export;
pub(in crate::session) mod inspector;
pub(in crate::session) mod lanes;
pub(in crate::session) mod legend;
pub(in crate::session) mod lens;
pub(in crate::session) mod options;
pub(in crate::session) mod panel;
pub(in crate::session) mod presentation;
pub(in crate::session) mod term;
pub(in crate::session) mod timestamps;
pub(in crate::session) mod zoom;
