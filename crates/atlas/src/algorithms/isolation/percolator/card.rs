//! What Percolator's transactions assume, cost and say, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "percolator",
    name: "Percolator transactions",
    purpose: "Changes rows of several servers together or not at all, although clients may crash at any moment and there is no \
              coordinator.",
    sources: &[
        "D. Peng, F. Dabek: Large-scale Incremental Processing Using Distributed Transactions and Notifications, OSDI 2010, \
         section 2.2 (figures 4 to 6)",
        "A. Petrov: Database Internals, 2019, chapter 13",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "The oracle and the two servers stay up; clients may crash. A server does one thing at a time to its row. For \
              transfers to end, the patience must be longer than a client that is up holds its locks.",
    roles: &[
        ("oracle", "gives timestamps, each greater than all before"),
        ("row", "a server with an account, which nobody has locked"),
        ("locked", "a server whose account a transaction has locked"),
        ("client", "wants nothing just now"),
        ("at work", "a client at its transaction"),
    ],
    costs: &[
        ("messages for a transfer", "16: 4 for two timestamps, 4 to read, 4 to lock, 4 to make it visible"),
        ("from the request to the commit", "12 message delays"),
        ("to read both accounts", "6 messages and 4 message delays"),
        ("for a lock that a crashed client has left", "the patience of whoever finds it, and 4 message delays"),
    ],
    pseudocode: &[
        line("", "Client"),
        line(label::BEGIN, "upon TRANSFER or READ:  send WHEN to the oracle"),
        line(label::READ, "upon TIMESTAMP(start):  send GET(start) to both rows"),
        line(label::VALUE, "upon VALUE(v) from r:  it has read v in r"),
        line(label::END, "    both read, and nothing to be written:  the transaction ends"),
        line(label::PREWRITE, "    both read:  send PREWRITE(start, v) to the primary, and then to the other row"),
        line(label::STAMP, "both are locked:  send WHEN to the oracle"),
        line(label::COMMIT, "upon TIMESTAMP(commit):  send COMMIT(start, commit) to the primary"),
        line(label::END, "    it is done:  the transaction has committed; send COMMIT to the other row"),
        line(label::ABORT, "upon REPLY(no):  undo its locks, and begin again"),
        line(label::WAIT, "upon LOCKED(t):  give t some time"),
        line(label::CLEAR, "    it is over:  send RESOLVE(t) to the primary"),
        line(label::FINISH, "upon FATE(t, commit):  commit or undo t in the other row; read again"),
        line("", "Oracle"),
        line(label::ISSUE, "upon WHEN:  last := last + 1; send TIMESTAMP(last)"),
        line("", "Row, with data, lock and write"),
        line(label::LOCKED, "upon GET(s), lock ≤ s:  send LOCKED(lock)"),
        line(label::GET, "upon GET(s), otherwise:  send VALUE(what the latest write up to s points to)"),
        line(label::CONFLICT, "upon PREWRITE(s, v), locked or written since s:  send REPLY(no)"),
        line(label::LOCK, "upon PREWRITE(s, v), otherwise:  data[s] := v; lock := s; send REPLY(yes)"),
        line(label::SHOW, "upon COMMIT(s, c), lock = s:  write[c] := s; erase the lock; send REPLY(yes)"),
        line(label::SHOW, "upon COMMIT(s, c), s has committed here already:  send REPLY(yes)"),
        line(label::TOO_LATE, "upon COMMIT(s, c), otherwise:  send REPLY(no)"),
        line(
            label::RESOLVE,
            "upon RESOLVE(t), at the primary:  erase the lock of t; send FATE(t, when it committed, if it did)",
        ),
        line(label::UNDO, "upon UNDO(t):  erase the lock of t"),
    ],
    simplified: &[
        "There are two rows, and the primary is always the account from which money is taken.",
        "A client takes another one for crashed when it has waited for its lock, and does not look again in between. In the \
         paper it reads again and again, and clients also show in a lock service that they are up.",
        "A client that aborts removes its own locks. In the paper's listing it leaves them to whoever finds them.",
        "Snapshot isolation allows write skew. Two transfers always write the same rows, so it does not show here.",
        "The servers do not crash. In the paper they keep their rows in a replicated file system.",
        "Notifications, with which the paper starts one transaction after another, are left out.",
    ],
    parameters: &[Parameter::new(
        "patience",
        "how long a client leaves the lock of another one alone, in ms",
        100,
        1..=100_000,
    )],
    variants: &[
        Variant {
            id: "skip-primary",
            rule: "Whoever finds an old lock asks the primary what became of its transaction.",
            instead: "Whoever finds an old lock in the other row undoes it.",
            breaks: "all or nothing",
        },
        Variant {
            id: "secondary-first",
            rule: "A transaction becomes visible at the primary first.",
            instead: "A transaction becomes visible at the other row first.",
            breaks: "all or nothing",
        },
        Variant {
            id: "no-conflict-check",
            rule: "A row cannot be locked if it was written after the start of the transaction.",
            instead: "A row can be locked whenever nobody else has locked it.",
            breaks: "no transfer is lost",
        },
    ],
    processes: ProcessRange { min: 5, default: 5, max: 9 },
};
