//! Tests of the player alone.

#[path = "../../../tests/support/allocator.rs"]
mod allocator;
mod support;

mod cards;
mod clocks;
mod cones;
mod fault_sentences;
mod fuzz_documents;
mod restarting;
mod scripts;
mod stories;
mod story_pictures;
mod twin_worlds;
mod what_ifs;
