//! Tests of histories of client operations and their consistency.

mod consistency;
mod fuzz_histories;
mod histories;
mod notes;
