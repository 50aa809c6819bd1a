//! Programming assignments: the one that is open, the saved solutions, and the checks that are under way.

pub(crate) mod check;
pub(crate) mod desk;
pub(crate) mod folding;
pub(crate) mod steps;
pub(crate) mod variables;
pub(crate) mod view;
