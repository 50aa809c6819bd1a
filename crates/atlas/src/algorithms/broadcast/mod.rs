//! Broadcast: one speaks to all, and all who stay up come to hear the same.

pub mod bracha;
pub mod causal;
pub mod isis;
mod parts;
pub mod reliable;
pub mod sequencer;
pub mod uniform;
pub(super) mod values;
mod words;
