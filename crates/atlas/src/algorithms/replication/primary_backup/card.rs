//! What primary-backup replication assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "primary-backup",
    name: "Primary-backup replication",
    purpose: "Keeps an object available although its server crashes: a backup that has the same state takes over.",
    sources: &[
        "P. A. Alsberg, J. D. Day: A Principle for Resilient Sharing of Distributed Resources, ICSE 1976",
        "N. Budhiraja, K. Marzullo, F. B. Schneider, S. Toueg: The Primary-Backup Approach, in S. Mullender (ed.): \
         Distributed Systems, 2nd edition, 1993",
        "MIT 6.824 Distributed Systems, 2012 to 2015, lab 2 (the view service)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::PerfectFifo,
    assumes: "The view service never fails for good. One server that has the whole state is always up. A server is \
              taken for crashed when it is silent for the time `timeout`; if it is not crashed, that costs time, not safety.",
    roles: &[
        ("primary", "puts commands in order and answers clients"),
        ("backup", "has the primary's log, and takes over if it must"),
        ("empty", "a server that has no state yet"),
        ("view service", "says who is the primary"),
        ("client", "wants nothing just now"),
        ("asking", "a client that waits for an answer"),
    ],
    costs: &[
        ("messages for a command, with N servers", "2N: REQUEST, N−1 UPDATEs, N−1 ACKs, REPLY"),
        ("how long a client waits", "4 message delays; 2 if the primary does not wait for its backups"),
        (
            "from noticing that the primary is silent to an answer",
            "4 message delays if the new one has the command, else 6",
        ),
        (
            "from noticing that a backup is silent to an answer",
            "4 message delays: VIEW, UPDATE, ACK, REPLY. Until then nobody is answered, reads included",
        ),
    ],
    pseudocode: &[
        line("", "Client"),
        line(
            label::ASK,
            "upon READ or WRITE:  n := n + 1; send REQUEST(n, command) to the primary, if known, else to all",
        ),
        line(
            label::ASK_AGAIN,
            "upon VIEW(v), v newer than the view it knows:  send the open REQUEST to the primary of v",
        ),
        line(label::END, "upon REPLY(n, value):  the operation ends"),
        line("", "Primary"),
        line(label::REQUEST, "upon REQUEST(n, command):  append it to the log, unless it is there"),
        line(label::REQUEST, "    send UPDATE(view, log) to all backups"),
        line(label::ACK, "upon ACK(view, length) from b, view current:  acked[b] := length"),
        line(label::REPLY, "when all backups have a command that a client waits for:  send REPLY(n, value)"),
        line(
            label::ACKNOWLEDGE_VIEW,
            "when all backups have answered in this view:  send PING(view) to the view service",
        ),
        line("", "Backup"),
        line(label::UPDATE, "upon UPDATE(v, l), v not older than view:  view := v; log := l; send ACK(v, length of l)"),
        line(label::REFUSE, "upon UPDATE(v, l), v older than view:  do nothing"),
        line("", "Any server"),
        line(
            label::JOIN,
            "upon start without a view, and upon recovery:  log := ⟨⟩; until it is in a view, send JOIN every so often",
        ),
        line(label::PING, "in a view, every so often:  send PING(latest view in which it has the whole state)"),
        line(label::VIEW, "upon VIEW(v), v newer than view:  view := v, unless it would lead and has no state"),
        line(label::LEAD, "    if it is the primary of v:  send VIEW(v) to all clients, UPDATE(v, log) to all backups"),
        line("", "View service"),
        line(label::JOINED, "upon JOIN from s:  s is up, and has no state"),
        line(label::HEARD, "upon PING(v) from s:  s is up"),
        line(
            label::ACKNOWLEDGED,
            "    if s is the primary and v the current view:  all servers of the view are complete",
        ),
        line(label::SILENT, "when s has been silent for too long:  s is not up"),
        line(label::CHANGE_VIEW, "when other servers are up than are in the view, or one has lost its state:"),
        line(label::CHANGE_VIEW, "    the primary stays, or the first backup that is up and complete takes over"),
        line(label::CHANGE_VIEW, "    all others that are up are backups; send VIEW(view + 1) to all of them"),
    ],
    simplified: &[
        "The object is one variable. Its log is kept as a whole, and an UPDATE carries all of it, where real systems send \
         what is new.",
        "Reads go the same way as writes. Real systems give the primary a lease to answer them alone.",
        "The view service is one process with a stable storage. Real ones are replicated themselves, by consensus.",
        "In the lab a view has one backup, and other servers wait. Here all that are up are backups.",
        "In the lab every change of views waits until the primary has acknowledged the last one. Here servers leave and join \
         at once, and whoever has been in all views since the last acknowledged one may lead.",
        "In the lab, clients ask the view service who is the primary. Here a new primary tells them.",
    ],
    parameters: &[
        Parameter::new(
            "asynchronous",
            "1: the primary answers before its backups have the command; 0: after that",
            0,
            0..=1,
        ),
        Parameter::new("clients", "how many of the processes are clients", 1, 1..=4),
        Parameter::new("period", "after how long a server sends its next PING, in ms", 100, 1..=10_000),
        Parameter::new(
            "timeout",
            "after how long without a PING a server is taken for crashed, in ms",
            250,
            1..=100_000,
        ),
        Parameter::new(
            "form-views",
            "1: servers start without a view and join one by one; 0: all are in view 1",
            0,
            0..=1,
        ),
    ],
    variants: &[
        Variant {
            id: "no-fencing",
            rule: "A server that knows a later view refuses what comes from an earlier one.",
            instead: "A server takes every UPDATE, also that of a primary that was replaced.",
            breaks: "atomicity",
        },
        Variant {
            id: "local-reads",
            rule: "The primary has its backups confirm a read before it answers.",
            instead: "The primary answers reads alone, from its own log.",
            breaks: "atomicity",
        },
        Variant {
            id: "promote-unsynced",
            rule: "A backup takes over only if it certainly has the whole state.",
            instead: "A backup takes over at once, whether it has the whole state or not.",
            breaks: "atomicity",
        },
        Variant {
            id: "only-primary-watched",
            rule: "A backup that is silent is left out of the next view.",
            instead: "Only a silent primary leads to a new view.",
            breaks: "every operation ends",
        },
    ],
    processes: ProcessRange { min: 4, default: 5, max: 12 },
};
