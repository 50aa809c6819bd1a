//! Tests of histories of client operations and their consistency.

mod histories;
mod notes;
