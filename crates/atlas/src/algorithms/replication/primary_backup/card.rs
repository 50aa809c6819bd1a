//! What primary-backup replication assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "primary-backup",
    name: "Primary-backup replication",
    purpose: "Keeps an object available when its server crashes, by failing over to a backup that has the same state.",
    sources: &[
        "P. A. Alsberg, J. D. Day: A Principle for Resilient Sharing of Distributed Resources, ICSE 1976",
        "N. Budhiraja, K. Marzullo, F. B. Schneider, S. Toueg: The Primary-Backup Approach, in S. Mullender (ed.): \
         Distributed Systems, 2nd edition, 1993",
        "MIT 6.824 Distributed Systems, 2012 to 2015, lab 2 (the view service)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::PerfectFifo,
    assumes: "The view service always recovers from a crash, and at least one server with the full state is always up. \
              A server that stays silent for longer than the “Failure timeout” setting is suspected of having \
              crashed. A false suspicion doesn't affect safety, but the system has one fewer copy until that server \
              has caught up.",
    roles: &[
        ("primary", "orders commands and replies to clients"),
        ("backup", "keeps a copy of the primary's log and takes over if the primary fails"),
        ("empty", "a server that has no state yet"),
        ("view service", "decides which server is the primary"),
        ("client", "has no request in progress"),
        ("asking", "a client that is waiting for a reply"),
    ],
    costs: &[
        ("messages per command, with N servers", "2N: REQUEST, N−1 UPDATEs, N−1 ACKs, REPLY"),
        ("client latency", "4 message delays, or 2 if the primary doesn't wait for its backups"),
        (
            "time to reply after a failed primary is detected",
            "4 message delays if the new primary has the command, and 6 otherwise",
        ),
        (
            "time to reply after a failed backup is detected",
            "4 message delays: VIEW, UPDATE, ACK, REPLY. Until then, all reads and writes wait.",
        ),
    ],
    pseudocode: &[
        line("", "Client"),
        line(
            label::ASK,
            "upon READ or WRITE:  n := n + 1; send REQUEST(n, command) to the primary, or to all servers if no primary \
             is known",
        ),
        line(
            label::ASK_AGAIN,
            "upon VIEW(v), v newer than the known view:  resend the pending REQUEST to the primary of v",
        ),
        line(label::END, "upon REPLY(n, value):  the operation completes"),
        line("", "Primary"),
        line(label::REQUEST, "upon REQUEST(n, command):  append it to the log, unless it is a duplicate"),
        line(label::REQUEST, "    send UPDATE(view, log) to all backups"),
        line(label::ACK, "upon ACK(view, length) from b, view current:  acked[b] := length"),
        line(label::REPLY, "when all backups have acknowledged a pending command:  send REPLY(n, value)"),
        line(
            label::ACKNOWLEDGE_VIEW,
            "when all backups have replied in this view:  send PING(view) to the view service",
        ),
        line("", "Backup"),
        line(label::UPDATE, "upon UPDATE(v, l), v ≥ view:  view := v; log := l; send ACK(v, length of l)"),
        line(label::REFUSE, "upon UPDATE(v, l), v < view:  ignore it"),
        line("", "Any server"),
        line(
            label::JOIN,
            "upon start without a view, or recovery:  log := ⟨⟩; send JOIN periodically until added to a view",
        ),
        line(
            label::PING,
            "periodically, while in a view:  send PING(latest view in which this server had the full state)",
        ),
        line(
            label::VIEW,
            "upon VIEW(v), v > view:  view := v, unless this server is the primary of v and has no state",
        ),
        line(
            label::LEAD,
            "    if this server is now the primary:  send VIEW(v) to all clients and UPDATE(v, log) to all backups",
        ),
        line("", "View service"),
        line(label::JOINED, "upon JOIN from s:  mark s as up, with no state"),
        line(label::HEARD, "upon PING(v) from s:  mark s as up"),
        line(
            label::ACKNOWLEDGED,
            "    if s is the primary and v is the current view:  mark v's servers as complete (having the full state)",
        ),
        line(label::SILENT, "when s times out:  mark s as down"),
        line(label::CHANGE_VIEW, "when the set of live servers differs from the view, or a server has lost its state:"),
        line(
            label::CHANGE_VIEW,
            "    keep the primary if possible; otherwise promote the first live backup that has the full state",
        ),
        line(label::CHANGE_VIEW, "    make the other live servers backups; send VIEW(view + 1) to all live servers"),
    ],
    simplified: &[
        "The object is a single variable. In the pseudocode, every UPDATE carries the entire log, whereas a real \
         system sends only the new entries. If “Incremental updates” is on, an UPDATE starts at the last entry \
         that all backups have acknowledged.",
        "Reads follow the same path as writes. A real system can give the primary a lease so that it can serve reads \
         on its own.",
        "The view service is a single process with stable storage. A real view service would be replicated with a \
         consensus algorithm.",
        "In the MIT lab, a view has one backup and the other servers are idle. Here, every live server other than the \
         primary is a backup.",
        "In the MIT lab, the view can't change until the primary has acknowledged the current one. Here, servers \
         leave and join immediately, and a server can become the primary if it has belonged to every view since the \
         last acknowledged view.",
        "In the MIT lab, clients ask the view service which server is the primary. Here, a new primary notifies the \
         clients.",
    ],
    parameters: &[
        Parameter::new(
            "asynchronous",
            "1: the primary replies without waiting for its backups; 0: it waits for their ACKs",
            0,
            0..=1,
        ),
        Parameter::new("clients", "number of processes that are clients", 1, 1..=4),
        Parameter::new("period", "interval between a server's PINGs, in ms", 100, 1..=10_000),
        Parameter::new(
            "timeout",
            "how long the view service waits for a PING before suspecting a server, in ms",
            250,
            1..=100_000,
        ),
        Parameter::new(
            "form-views",
            "1: servers start without a view and join one by one; 0: all servers start in view 1",
            0,
            0..=1,
        ),
        Parameter::new(
            "incremental",
            "1: an UPDATE starts at the last entry that all backups have acknowledged; 0: it carries the whole log",
            0,
            0..=1,
        ),
    ],
    variants: &[
        Variant {
            id: "no-fencing",
            rule: "A server rejects any UPDATE from an older view.",
            instead: "A server accepts every UPDATE, even from a primary that has been replaced.",
            breaks: "atomicity",
        },
        Variant {
            id: "local-reads",
            rule: "The primary confirms each read with its backups before it replies.",
            instead: "The primary serves reads from its own log without contacting the backups.",
            breaks: "atomicity",
        },
        Variant {
            id: "promote-unsynced",
            rule: "A backup takes over only if it is known to have the full state.",
            instead: "A backup takes over immediately, even if it doesn't have the full state.",
            breaks: "atomicity",
        },
        Variant {
            id: "only-primary-watched",
            rule: "A backup that times out is removed from the next view.",
            instead: "The view changes only when the primary times out.",
            breaks: "every operation ends",
        },
    ],
    processes: ProcessRange { min: 4, default: 5, max: 12 },
};
