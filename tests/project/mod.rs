//! Tests of the repository itself: its layers, its manuals and their examples, its sentences.

mod architecture;
mod examples;
mod labels;
mod names;
mod readme;
mod sentences;
mod source;
mod teaching_formats;
mod tidy;
mod tutorial;
