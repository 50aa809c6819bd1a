//! One run on screen: its state, its messages, and every view of it.
//!
//! A key, a click, and a call from a script all become one [`PlayerInput`] for [`Player::handle`]. Every picture and
//! every sentence is made from a [`Shown`]. Nothing here knows a browser.

pub mod analysis;
pub mod cache;
pub mod control;
pub mod events;
pub mod field;
pub mod interfere;
pub mod labels;
pub mod lookup;
pub mod message;
mod player;
pub mod questions;
pub mod replay;
pub mod run;
pub mod run_page;
pub mod setup;
pub mod shown;
pub mod state;
pub mod tools;
mod update;
pub mod what_if;
mod share;

pub use message::PlayerInput;
pub use player::{Notice, Player};
pub use shown::Shown;
