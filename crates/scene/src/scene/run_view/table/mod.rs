//! The state table: its content, its size, and its drawing.

// In reading order. (Empty lines keep rustfmt from sorting them.)

pub mod samples;

pub mod model;

pub mod cells;

pub mod strips;

pub mod plan;

pub mod live;

pub mod beside;

pub mod blocks;

pub mod below;
