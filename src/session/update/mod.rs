//! The way of a message through the session: what may stop it, which feature gets it, and who follows afterward.
//!
//! Only this folder and `tools.rs` know all features. The features never call back.

mod files;
mod limits;
mod panels;
mod route;
mod steps;
#[cfg(test)]
mod tests;
