//! What Zab assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "zab",
    name: "Zab: ZooKeeper atomic broadcast",
    purpose: "Delivers transactions to every process in the order in which the leaders created them, so that each \
              transaction can depend on earlier ones.",
    sources: &[
        "F. P. Junqueira, B. C. Reed, M. Serafini: Zab: High-performance Broadcast for Primary-backup Systems, DSN 2011, section IV",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::PerfectFifo,
    assumes: "A majority of the processes are up or eventually recover. Progress requires a leader that \
              stays in place for long enough.",
    roles: &[
        ("looking", "has no leader"),
        ("following", "is adopting the leader’s history"),
        ("in step", "has the leader’s history and stores new proposals"),
        ("discovering", "is a prospective leader that is collecting epochs and histories"),
        ("leading", "is synchronizing a majority with its history"),
        ("leader", "orders transactions"),
    ],
    costs: &[
        ("messages per transaction submitted at the leader", "3(N−1): PROPOSE, ACK, COMMIT"),
        ("time until the transaction is delivered", "2 message delays at the leader, and 3 at the followers"),
    ],
    pseudocode: &[
        line(label::ASK, "client, upon READ or WRITE:  send REQUEST(c) to the leader; retry until c is delivered"),
        line(label::INVITE, "upon leader timeout:  become a prospective leader; send INVITE to all"),
        line(
            label::JOIN,
            "upon INVITE from l, if this process has no leader:  follow l; send CEPOCH(accepted epoch) to l",
        ),
        line("", "Discovery"),
        line(label::COUNT_EPOCHS, "l, upon CEPOCH(e) from a majority:  e' := max(e) + 1; send NEWEPOCH(e') to them"),
        line(
            label::AGREE,
            "upon NEWEPOCH(e') from l, e' above the accepted epoch:  accept it; send ACK-E(current epoch, history)",
        ),
        line(
            label::COUNT_HISTORIES,
            "l, upon ACK-E from a majority:  adopt the longest of the histories with the highest current epoch",
        ),
        line("", "Synchronization"),
        line(label::SYNCHRONISE, "    current epoch := e'; send NEWLEADER(e', history) to that majority"),
        line(
            label::TAKE_OVER,
            "upon NEWLEADER(e', h):  current epoch := e' and history := h, in one write; send ACK-LD",
        ),
        line(
            label::ESTABLISH,
            "l, upon ACK-LD from a majority:  become the leader of epoch e'; commit the whole history",
        ),
        line("", "Broadcast"),
        line(label::PROPOSE, "l, upon REQUEST(c), c new:  append (e', next number, c) to the history; send PROPOSE"),
        line(label::STORE, "upon PROPOSE with the next transaction in order:  append it; send ACK"),
        line(label::ACK, "l, upon ACK-LD or ACK:  record how much of the history that follower has"),
        line(label::COMMIT, "    if a majority now has uncommitted transactions, up to position n:  send COMMIT(n)"),
        line(label::DELIVER, "upon sending or receiving COMMIT(n):  deliver the history up to n"),
        line("", "Recovering from broken links"),
        line(label::PING, "l, periodically:  send PING(e', length, committed)"),
        line(label::HEARD, "upon PING from the leader, with no gap:  send ACK; reset the timeout"),
        line(
            label::HAS_MAJORITY,
            "l, at intervals of the maximum leader timeout:  if a majority has sent ACK since the last check, keep \
             leading",
        ),
        line(label::GIVE_UP, "    otherwise:  step down"),
        line(
            label::REJOIN,
            "upon PING or PROPOSE from l that reveals a gap, or PING while not synchronized with l:  follow l; send \
             CEPOCH to l",
        ),
        line(
            label::LATE_FOLLOWER,
            "l, upon a late CEPOCH:  send NEWEPOCH(e'), then NEWLEADER, and then every new PROPOSE",
        ),
        line(label::NEWER_EPOCH, "upon PING with an epoch below the accepted one:  send CEPOCH(accepted epoch)"),
        line(label::STEP_DOWN, "l, upon CEPOCH(e) with e above its own epoch:  step down"),
        line(label::RECOVER, "upon recovery:  read the epochs and history from disk"),
    ],
    simplified: &[
        "The first process to time out tries to become the leader, and ties are broken alphabetically. \
         ZooKeeper elects the server with the newest history, so its leader doesn’t have to fetch \
         one.",
        "The leader sends its whole history to a follower. ZooKeeper sends only the part of the history that the \
         follower is missing.",
        "In the paper, a broken connection ends the session on both sides. In Orrery, a follower detects lost messages \
         by noticing a gap in its history.",
        "The commands read and write a single variable. In ZooKeeper, any replica can serve reads, so \
         a read may be stale, although a client never sees the state go backward.",
    ],
    parameters: &[
        Parameter::new(
            "timeout",
            "how long a process waits without hearing from a leader before it tries to become one, in ms",
            250,
            10..=100_000,
        ),
        Parameter::new("spread", "the maximum random time added to the timeout, in ms", 250, 0..=100_000),
        Parameter::new("heartbeat", "the time between the leader’s heartbeats, in ms", 80, 1..=100_000),
    ],
    variants: &[
        Variant {
            id: "choose-by-length",
            rule: "A new leader collects histories from a majority and adopts the one with the latest epoch.",
            instead: "A new leader adopts the longest history.",
            breaks: "uniform total order",
        },
        Variant {
            id: "skip-gap",
            rule: "A follower that misses a transaction synchronizes with the leader again.",
            instead: "The follower appends the next transaction as if nothing were missing.",
            breaks: "uniform total order",
        },
        Variant {
            id: "epoch-first",
            rule: "A follower writes the new epoch and the history to disk atomically.",
            instead: "A follower writes the epoch first and then the history.",
            breaks: "uniform total order",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 7 },
};
