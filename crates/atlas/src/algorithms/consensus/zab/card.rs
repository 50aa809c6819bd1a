//! What Zab assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "zab",
    name: "Zab: ZooKeeper atomic broadcast",
    purpose: "Delivers changes everywhere in the order in which leaders made them, so that each may depend on those before it.",
    sources: &[
        "F. P. Junqueira, B. C. Reed, M. Serafini: Zab: High-performance Broadcast for Primary-backup Systems, DSN 2011, section IV",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::PerfectFifo,
    assumes: "More than half of the processes are up, or come back. For progress, one leader must last for some time.",
    roles: &[
        ("looking", "has no leader"),
        ("following", "takes over the leader's history"),
        ("in step", "has the leader's history, and stores what follows"),
        ("discovering", "wants to lead, and asks what others have"),
        ("leading", "brings a majority to its history"),
        ("leader", "puts changes in order"),
    ],
    costs: &[
        ("messages for a change at the leader", "3(N−1): PROPOSE, ACK, COMMIT"),
        ("until it is delivered", "2 message delays at the leader, 3 at the others"),
    ],
    pseudocode: &[
        line(label::ASK, "client, upon READ or WRITE:  send REQUEST(c) to the leader, and again until c is delivered"),
        line(label::INVITE, "upon no word from a leader:  want to lead; send INVITE to all"),
        line(label::JOIN, "upon INVITE from l, without a leader:  follow l; send CEPOCH(accepted epoch) to l"),
        line("", "Discovery"),
        line(
            label::COUNT_EPOCHS,
            "l, upon CEPOCH(e) from a majority:  e' := greatest e + 1; send NEWEPOCH(e') to them",
        ),
        line(
            label::AGREE,
            "upon NEWEPOCH(e') from l, e' above the accepted epoch:  accept it; send ACK-E(current epoch, history)",
        ),
        line(
            label::COUNT_HISTORIES,
            "l, upon ACK-E from a majority:  take the history with the greatest epoch, of these the longest",
        ),
        line("", "Synchronisation"),
        line(label::SYNCHRONISE, "    current epoch := e'; send NEWLEADER(e', history) to them"),
        line(
            label::TAKE_OVER,
            "upon NEWLEADER(e', h):  current epoch := e' and history := h, in one write; send ACK-LD",
        ),
        line(label::ESTABLISH, "l, upon ACK-LD from a majority:  lead epoch e'; all of the history is committed"),
        line("", "Broadcast"),
        line(label::PROPOSE, "l, upon REQUEST(c), c new:  append (e', next number, c) to the history; send PROPOSE"),
        line(label::STORE, "upon PROPOSE that follows the history:  append it; send ACK"),
        line(label::ACK, "l, upon ACK-LD or ACK:  note how much that follower has"),
        line(label::COMMIT, "    a majority has more than before:  send COMMIT(length)"),
        line(label::DELIVER, "l, and upon COMMIT(n):  deliver the history up to n"),
        line("", "When a link was broken"),
        line(label::PING, "l, every so often:  send PING(e', length, committed)"),
        line(label::HEARD, "upon PING from the leader, nothing missing:  send ACK; wait for the next one"),
        line(
            label::HAS_MAJORITY,
            "l, after the longest time that a follower waits:  go on if a majority has sent ACK since",
        ),
        line(label::GIVE_UP, "    otherwise:  lead no more"),
        line(label::REJOIN, "upon PING or PROPOSE, something missing, or no leader:  follow l; send CEPOCH to l"),
        line(
            label::LATE_FOLLOWER,
            "l, upon CEPOCH later:  send NEWEPOCH(e'), then NEWLEADER, and from then on every PROPOSE",
        ),
        line(label::NEWER_EPOCH, "upon PING of an epoch below the accepted one:  send CEPOCH(accepted epoch)"),
        line(label::STEP_DOWN, "l, upon CEPOCH(e) above its own epoch:  lead no more"),
        line(label::RECOVER, "upon recovery:  epochs and history are as stored"),
    ],
    simplified: &[
        "Whoever first loses patience wants to lead, and of several the first by name. ZooKeeper elects the one with the newest history, so \
         that it need not fetch it.",
        "The whole history is sent to a follower. ZooKeeper sends what it lacks.",
        "In the paper a broken connection ends the session on both sides. Here a follower notices that something is missing.",
        "The commands read and write one variable. In ZooKeeper any replica answers reads: a client never sees \
         an older state than before, but it may be an old one.",
    ],
    parameters: &[
        Parameter::new(
            "timeout",
            "after how long without word from a leader a process wants to lead, in ms",
            250,
            10..=100_000,
        ),
        Parameter::new("spread", "how much longer it waits at most, by chance, in ms", 250, 0..=100_000),
        Parameter::new("heartbeat", "how often the leader says that it is there, in ms", 80, 1..=100_000),
    ],
    variants: &[
        Variant {
            id: "choose-by-length",
            rule: "Of the histories of a majority, that of the latest epoch is taken over.",
            instead: "The longest one is taken over.",
            breaks: "uniform total order",
        },
        Variant {
            id: "skip-gap",
            rule: "A follower that misses a change takes over the leader's history anew.",
            instead: "It stores what comes next as if nothing were missing.",
            breaks: "uniform total order",
        },
        Variant {
            id: "epoch-first",
            rule: "A follower writes the new epoch and the history to its disk in one step.",
            instead: "It writes the epoch first, and then the history.",
            breaks: "uniform total order",
        },
    ],
    processes: ProcessRange { min: 2, default: 3, max: 7 },
};
