//! What Percolator's transactions assume, cost and say, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "percolator",
    name: "Percolator transactions",
    purpose: "Updates rows on several servers atomically, without a dedicated coordinator, even if a client crashes \
              partway through.",
    sources: &[
        "D. Peng, F. Dabek: Large-scale Incremental Processing Using Distributed Transactions and Notifications, OSDI 2010, \
         section 2.2 (figures 4 to 6)",
        "A. Petrov: Database Internals, 2019, chapter 13",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "The oracle and the two servers stay up, but clients can crash. Each operation on a row is atomic. For \
              transfers to finish, the “Lock cleanup timeout” setting must be longer than the time that a live client \
              holds its locks.",
    roles: &[
        ("oracle", "issues strictly increasing timestamps"),
        ("row", "a server whose account is unlocked"),
        ("locked", "a server whose account is locked by a transaction"),
        ("client", "has no transaction in progress"),
        ("at work", "a client that is running a transaction"),
    ],
    costs: &[
        ("messages per transfer", "16: 4 for the two timestamps, 4 to read, 4 to prewrite, and 4 to commit"),
        ("time from request to commit", "12 message delays"),
        ("cost of reading both accounts", "6 messages and 4 message delays"),
        ("time to clean up a crashed client's lock", "the lock timeout, plus 4 message delays"),
    ],
    pseudocode: &[
        line("", "Client"),
        line(label::BEGIN, "upon TRANSFER or READ:  send GET-TIMESTAMP to the oracle"),
        line(label::READ, "upon TIMESTAMP(start):  send GET(start) to both rows"),
        line(label::VALUE, "upon VALUE(v) from r:  record v as the value of r"),
        line(label::END, "    if both rows have been read and there is nothing to write:  the transaction ends"),
        line(
            label::PREWRITE,
            "    else if both rows have been read:  send PREWRITE(start, v) to the primary, and then to the secondary",
        ),
        line(label::STAMP, "when both rows are locked:  send GET-TIMESTAMP to the oracle"),
        line(label::COMMIT, "upon TIMESTAMP(commit):  send COMMIT(start, commit) to the primary"),
        line(label::END, "    upon success:  the transaction has committed; send COMMIT to the secondary"),
        line(label::ABORT, "upon REPLY(no):  release this transaction's locks; retry"),
        line(label::WAIT, "upon LOCKED(t):  wait for t to finish"),
        line(label::CLEAR, "    upon timeout:  send RESOLVE(t) to the primary"),
        line(
            label::FINISH,
            "upon STATUS(t, commit):  at the secondary, roll t forward if it committed, else roll it back; read again",
        ),
        line("", "Oracle"),
        line(label::ISSUE, "upon GET-TIMESTAMP:  last := last + 1; send TIMESTAMP(last)"),
        line("", "Row, with the columns data, lock, and write"),
        line(label::LOCKED, "upon GET(s), lock ≤ s:  send LOCKED(lock)"),
        line(label::GET, "upon GET(s), otherwise:  send VALUE(the data of the latest write record at or before s)"),
        line(label::CONFLICT, "upon PREWRITE(s, v), if the row is locked or was written after s:  send REPLY(no)"),
        line(label::LOCK, "upon PREWRITE(s, v), otherwise:  data[s] := v; lock := s; send REPLY(yes)"),
        line(label::SHOW, "upon COMMIT(s, c), lock = s:  write[c] := s; erase the lock; send REPLY(yes)"),
        line(label::SHOW, "upon COMMIT(s, c), s already committed here:  send REPLY(yes)"),
        line(label::TOO_LATE, "upon COMMIT(s, c), otherwise:  send REPLY(no)"),
        line(
            label::RESOLVE,
            "upon RESOLVE(t), at the primary:  erase t's lock; send STATUS(t, t's commit timestamp or none)",
        ),
        line(label::UNDO, "upon ROLLBACK(t):  erase t's lock"),
    ],
    simplified: &[
        "There are two rows, and the primary is always the account that the money comes from.",
        "A client that finds a lock waits for one timeout period without rechecking and then assumes that the lock's \
         owner has crashed. In the paper, the client keeps retrying the read, and clients use a lock service to show \
         that they are alive.",
        "A client that aborts removes its own locks. The paper's pseudocode leaves those locks for other clients to \
         clean up.",
        "Snapshot isolation allows write skew, but it can't occur here because any two transfers write the same rows.",
        "The servers don't crash. In the paper, they keep their rows in a replicated file system.",
        "This version omits notifications, which the paper uses to trigger one transaction from another.",
    ],
    parameters: &[Parameter::new(
        "patience",
        "how long a client waits before cleaning up another client's lock, in ms",
        100,
        1..=100_000,
    )],
    variants: &[
        Variant {
            id: "skip-primary",
            rule: "A client that finds a stale lock checks the primary to learn whether the transaction committed.",
            instead: "A client that finds a stale secondary lock rolls it back without checking the primary.",
            breaks: "all or nothing",
        },
        Variant {
            id: "secondary-first",
            rule: "A transaction commits at the primary first.",
            instead: "A transaction commits at the secondary first.",
            breaks: "all or nothing",
        },
        Variant {
            id: "no-conflict-check",
            rule: "A transaction can't lock a row that was written after its start timestamp.",
            instead: "A transaction can lock any row that isn't already locked.",
            breaks: "no transfer is lost",
        },
    ],
    processes: ProcessRange { min: 5, default: 5, max: 9 },
};
