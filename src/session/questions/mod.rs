//! Questions inside the run: it stops, a person predicts, it goes on to the event that decides.

pub(in crate::session) mod asked;
pub(in crate::session) mod coming;
pub(in crate::session) mod draft;
pub(in crate::session) mod drawn_cut;
pub(in crate::session) mod exercise;
pub(in crate::session) mod future;
pub(in crate::session) mod saved;
pub(in crate::session) mod story;
pub(in crate::session) mod turn;
pub(in crate::session) mod view;
