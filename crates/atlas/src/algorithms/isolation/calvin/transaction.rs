//! Transactions on accounts: their read and write sets, which are known before they run, and their deterministic logic.

use super::Partition;
use crate::sim::prelude::*;

/// What a client asks of a node, about that node's account and the account of the next partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Request)]
pub enum Request {
    /// Moves the amount to the next account, or aborts if there is too little.
    #[request("transfer")]
    Transfer(#[argument("amount", 1..=99, default = 7)] u32),
    #[request("deposit")]
    Deposit(#[argument("amount", 1..=99, default = 5)] u32),
    /// Sets the account to the balance of the next one, whose partition is a passive participant.
    #[request("copy next balance")]
    CopyNext,
}

/// A request with its identity: A2 is the second request that sequencer A has received.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Transaction {
    /// Partition whose sequencer took it.
    pub(super) home: Partition,
    pub(super) number: u32,
    /// Partition of the second account: the one after `home`.
    pub(super) next_partition: Partition,
    pub(super) request: Request,
}

impl Transaction {
    pub(super) fn reads(self, partition: Partition) -> bool {
        partition == self.home || (partition == self.next_partition && !matches!(self.request, Request::Deposit(_)))
    }

    pub(super) fn writes(self, partition: Partition) -> bool {
        partition == self.home || (partition == self.next_partition && matches!(self.request, Request::Transfer(_)))
    }

    /// The other participant, if there are two.
    pub(super) fn other_participant(self, partition: Partition) -> Option<Partition> {
        Some(if partition == self.home { self.next_partition } else { self.home }).filter(|&other| self.reads(other))
    }

    /// New balance at a partition that is written; none if the logic aborts.
    pub(super) fn balance_after(self, partition: Partition, local_balance: u32, remote_balance: u32) -> Option<u32> {
        match self.request {
            Request::Transfer(amount) if partition == self.home => local_balance.checked_sub(amount),
            Request::Transfer(amount) => (remote_balance >= amount).then_some(local_balance.saturating_add(amount)),
            Request::Deposit(amount) => Some(local_balance.saturating_add(amount)),
            Request::CopyNext => Some(remote_balance),
        }
    }
}

impl std::fmt::Display for Transaction {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(out, "{}{}", ProcessId(self.home), self.number)
    }
}

/// Name of the account of a partition.
pub fn account_name(partition: Partition) -> &'static str {
    ["x", "y", "z", "w"][usize::from(partition) % 4]
}
