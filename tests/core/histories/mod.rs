//! Tests of the readers of histories and of the consistency checker.

mod consistency;
mod fuzz_histories;
