//! The footer of a question and of a scenario. A playground has its own.

pub mod question;
pub mod scenario;
