//! The picture: what the Timeline and the Network show, and how the user arranges them.

pub(crate) mod arena;
pub(crate) mod figure;
pub(in crate::session) mod lanes;
pub(crate) mod lens;
pub(crate) mod measures;
pub(crate) mod options;
pub(crate) mod outline;
pub(in crate::session) mod pins;
pub(in crate::session) mod scene;
pub(crate) mod side_chart;
pub(crate) mod timeline;
pub(in crate::session) mod zoom;
