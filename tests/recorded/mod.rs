//! Tests of recorded runs: their forms, their order, their timestamps, and what a person changes in a drawing.

mod complete_replays;
mod edge_cases;
mod diagrams;
mod diagram_command;
mod diagram_order;
mod diagram_text;
mod edit;
mod field_names;
mod forms;
mod labels;
mod logs;
mod other_tools;
mod programs;
mod published;
mod random;
mod run;
mod stamps;
mod text;
mod traces;
