//! Timers of servers that send a PING now and then, and of whoever listens to them.

use crate::model::ProcessId;
use crate::sim;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// A server: the next PING is due.
    PingDue,
    /// At the watcher: this server has been silent for too long.
    Silent(ProcessId),
}

/// Not derived, because there is one timer for each server.
impl sim::Timer for Timer {
    fn key(self) -> u32 {
        match self {
            Timer::PingDue => 0,
            Timer::Silent(server) => u32::from(server.0) + 1,
        }
    }

    fn from_key(key: u32) -> Option<Self> {
        match key.checked_sub(1) {
            None => Some(Timer::PingDue),
            Some(server) => u16::try_from(server).ok().map(|server| Timer::Silent(ProcessId(server))),
        }
    }

    fn name(self) -> &'static str {
        match self {
            Timer::PingDue => "ping",
            Timer::Silent(_) => "silence",
        }
    }
}
