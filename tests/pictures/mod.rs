//! Tests of pictures: what is drawn, where, and that it can be read.

mod absurd;
mod arrows;
mod axes;
mod causal_pictures;
mod changes;
mod charts;
mod diagram;
mod elsewhere;
mod layouts;
mod legend;
mod levels;
mod marks;
mod network;
mod overlaps;
mod pictures;
mod positions;
mod presented_forks;
mod readable;
mod same_names;
mod simple;
mod watched;
mod watched_beyond;
mod watched_held;
mod moves;
mod hidden_lanes;
mod fault_sentences;
