//! The playground: a run that goes on in simulated time while the user acts on it.
//!
//! It records no further than it has shown. The end of its recording is therefore the live edge, where an action just
//! extends the run, and an action anywhere before it makes a fork.

pub mod assumptions;
pub mod buttons;
pub mod clock;
pub mod experiment;
pub mod headline;
pub(crate) mod open;
pub mod pace;
pub mod scrubber;
#[cfg(test)]
mod tests;
pub(crate) mod update;
