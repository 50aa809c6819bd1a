//! Workers that run sweeps and searches beside the page.

pub mod chart_runner;
pub mod check_runner;
pub mod jobs;
pub mod stage_runner;
pub mod sweep_runner;
pub mod task;
pub mod web_worker;
