//! The user's saved work in the page: its list, the warning when it can't be saved, and the browser's storage.

mod lifetime;
mod list;
mod saving;
mod tab;

pub use list::{item_list, section, warning};
pub use saving::{Saving, connect, on_closing};
