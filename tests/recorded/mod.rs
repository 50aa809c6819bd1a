//! Tests of recorded runs: their forms, their order, their timestamps, and what a person changes in a drawing.

mod complete_replays;
mod diagram_command;
mod diagram_order;
mod diagram_text;
mod field_names;
mod forms;
mod labels;
mod raft_lab;
mod run;
