//! The page *Write*: a program beside its run, which is updated after each edit that parses.

pub(crate) mod act;
pub(crate) mod bug;
pub(crate) mod change;
pub(in crate::session) mod colours;
pub(in crate::session) mod difference;
// Only the page has an editor.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod editing;
pub(in crate::session) mod examples;
pub(crate) mod first_program;
pub(in crate::session) mod follow;
#[cfg(test)]
mod for_other_tools;
pub(in crate::session) mod kept;
pub(crate) mod lines;
pub(in crate::session) mod saving;
pub(crate) mod scenarios;
pub(crate) mod unsent;
pub(crate) mod view;
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod vocabulary;
