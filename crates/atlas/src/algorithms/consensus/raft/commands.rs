//! What the entries of the log do, and the state that follows from them.

use super::Raft;
use super::membership::Group;
use crate::sim::prelude::*;

/// Command of a log entry. The log holds it as a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// `x := N`.
    Write(u32),
    /// The same write once more, from a client that had no answer (section 8).
    Repeat(u32),
    /// Membership from this entry on.
    Members { old: Group, new: Group },
}

const REPEAT_FLAG: u32 = 1 << 30;
const MEMBERS_FLAG: u32 = 1 << 31;

impl Command {
    pub fn decode(entry: LogEntry) -> Command {
        let number = entry.command;
        if number & MEMBERS_FLAG != 0 {
            let group = |bits: u32| Group((bits & 0x7FFF) as u16);
            Command::Members { old: group(number >> 15), new: group(number) }
        } else if number & REPEAT_FLAG != 0 {
            Command::Repeat(number & !REPEAT_FLAG)
        } else {
            Command::Write(number)
        }
    }

    pub fn encode(self) -> u32 {
        match self {
            Command::Write(x) => x,
            Command::Repeat(x) => REPEAT_FLAG | x,
            Command::Members { old, new } => MEMBERS_FLAG | u32::from(old.0) << 15 | u32::from(new.0),
        }
    }

    /// Questions look for `x=2` in the variable `log`, so the form of a write must never change.
    pub fn text(self) -> String {
        let server_names = |group: Group| group.servers().map(|server| server.to_string()).collect::<String>();
        match self {
            Command::Write(x) => format!("x={x}"),
            Command::Repeat(x) => format!("x={x} again"),
            Command::Members { old: Group::NONE, new } => format!("servers {}", server_names(new)),
            Command::Members { old, new } => format!("servers {} and {}", server_names(old), server_names(new)),
        }
    }

    /// Text for a narrow cell.
    pub fn short_text(self) -> String {
        match self {
            Command::Members { old: Group::NONE, new } => format!("n={}", new.size()),
            Command::Members { old, new } => format!("{}→{}", old.size(), new.size()),
            Command::Repeat(x) => format!("x={x}²"),
            Command::Write(_) => self.text(),
        }
    }
}

impl Raft {
    /// Value of `x` after the entries up to `index`, if one of them writes it.
    pub(super) fn x_at(&self, index: u32) -> Option<u32> {
        if let Some((applied, x)) = self.misapplied
            && applied == index
        {
            return x;
        }
        (1..=index).rev().find_map(|index| match Command::decode(self.log.get(index)?) {
            Command::Write(x) => Some(x),
            Command::Repeat(x) if !self.is_duplicate(x, index) => Some(x),
            Command::Repeat(_) | Command::Members { .. } => None,
        })
    }

    /// Whether the write of `x` took effect before the entry at `index`. The log serves as the table of client
    /// sessions, because each client writes a different value.
    pub(super) fn is_duplicate(&self, x: u32, index: u32) -> bool {
        self.has_write_between(x, self.sessions_lost_up_to, index)
    }

    /// Whether an entry strictly between these two indices writes the value `x`.
    pub(super) fn has_write_between(&self, x: u32, after: u32, before: u32) -> bool {
        let is_write =
            |entry: LogEntry| matches!(Command::decode(entry), Command::Write(y) | Command::Repeat(y) if x == y);
        (after.saturating_add(1)..before).any(|index| self.log.get(index).is_some_and(is_write))
    }

    /// Notes for the properties if applying this entry makes a write take effect a second time.
    pub(super) fn note_repetition(&mut self, index: u32, entry: LogEntry) {
        if let Command::Repeat(x) = Command::decode(entry)
            && !self.is_duplicate(x, index)
            && self.has_write_between(x, 0, index)
        {
            self.executed_twice = Some(x);
        }
    }
}
