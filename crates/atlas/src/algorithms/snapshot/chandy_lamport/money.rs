//! What the processes say to one another and to the layer above: payments of the computation, markers of the snapshot.

use crate::sim::prelude::*;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    /// `number` counts the payments of the sender. Only the observer reads it.
    #[message("PAYMENT", "PAY", Payload)]
    Payment {
        #[field(last)]
        number: u32,
        amount: u32,
    },
    #[message("MARKER", "MARK", Special)]
    Marker(#[field(name = "snapshot")] u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("payment")]
    PaymentDue,
}

/// Request of the layer above.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Request)]
pub enum Request {
    #[request("snapshot")]
    Snapshot,
    #[request("pay the next bank")]
    PayNext(#[argument("amount", 1..=10_000, default = 20)] u32),
    #[request("pay the bank before")]
    PayPrevious(#[argument("amount", 1..=10_000, default = 20)] u32),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    /// The process recorded its state; with the number of payments that it had made by then.
    #[indication("recorded", Snapshot, "records its state for snapshot {snapshot}")]
    Recorded { snapshot: u32, paid: u32 },
    #[indication("received", Deliver, "receives {amount} from {from}")]
    Received { from: ProcessId, number: u32, amount: u32 },
    /// Its part of the snapshot is complete.
    #[indication(
        "snapshot",
        Learn,
        "has its part of snapshot {snapshot}: a balance of {recorded}, and {money_in_transit(channels)} on its channels",
        fields = (in_transit = money_in_transit(channels))
    )]
    Completed { snapshot: u32, recorded: u32, channels: Map<ProcessId, Vec<u32>> },
}

fn money_in_transit(channels: &Map<ProcessId, Vec<u32>>) -> u64 {
    channels.values().flatten().map(|&amount| u64::from(amount)).sum()
}
