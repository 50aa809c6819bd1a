//! One process asks another for something, over links that lose messages.

pub mod remote_call;
