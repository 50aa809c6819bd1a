//! Tests of pictures: what is drawn, where, and that it can be read.

mod absurd;
mod arrows;
mod axes;
mod causal_pictures;
mod charts;
mod diagram;
mod elsewhere;
mod layouts;
mod legend;
mod levels;
mod live_timeline;
mod marks;
mod network;
mod pictures;
mod positions;
mod presented_forks;
mod readable;
mod released;
mod run_charts;
mod simple;
mod watched;
mod watched_beyond;
mod watched_held;
mod moves;
mod hidden_lanes;
mod fault_sentences;
