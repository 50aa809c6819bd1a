//! Tests of the session: what a person does, without a browser.

mod asked;
mod back;
mod causality;
mod challenges;
mod check_panel;
mod event_list;
mod exercises;
mod explore;
mod finding;
mod former_names;
mod lens;
mod keys;
mod labs;
mod lectures;
mod lessons;
mod own_questions;
mod points;
mod questions;
mod room;
mod settings;
mod shipped_questions;
mod story;
mod watched;
mod writing;
mod script_changes;
mod stored_keys;
