//! Small components that the whole page uses.

pub mod buttons;
pub mod cached;
pub mod disclosure;
pub mod explored;
pub mod field_label;
pub mod fields;
pub mod icon;
pub mod menu;
pub mod number_field;
pub mod notice;
pub mod process_list;
pub mod text_field;
pub mod tooltip;
