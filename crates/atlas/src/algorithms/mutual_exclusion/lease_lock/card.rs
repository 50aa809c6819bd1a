//! What a lock with a lease assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "lease-lock",
    name: "Lock with a lease",
    purpose: "Lets clients take turns updating a file, even if a client crashes or pauses while it holds the lock.",
    sources: &[
        "C. Gray, D. Cheriton: Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency, SOSP \
         1989, sections 2 and 5",
        "M. Kleppmann: How to do distributed locking, 2016 (fencing tokens)",
        "M. Burrows: The Chubby Lock Service for Loosely-Coupled Distributed Systems, OSDI 2006, section 2.4 (sequencers)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "The file and the latest fencing tokens are on stable storage. Clock drift, process pauses, and late \
              messages can delay updates but can't corrupt the file. Updates complete as long as a lease is longer \
              than the client's working time plus four message delays.",
    roles: &[
        ("lock service", "leases the lock to one client at a time"),
        ("storage", "stores the file and the highest fencing token that it has seen"),
        ("idle", "a client that doesn't need the lock"),
        ("asking", "a client that is waiting for the lock"),
        ("reading", "a client that holds the lock and is waiting for the file's contents"),
        ("working", "a client that is computing the new contents"),
        ("writing", "a client that is waiting for the storage service to confirm its write"),
    ],
    costs: &[
        ("messages per update, without contention", "7: ACQUIRE, GRANT, READ, VALUE, WRITE, REPLY, RELEASE"),
        ("time to complete an update", "6 message delays plus the time for the work"),
        ("how long a crashed client keeps the lock", "at most one lease duration"),
        ("overhead of fencing", "no extra messages, because READ and WRITE carry the token"),
    ],
    pseudocode: &[
        line("", "Client"),
        line(label::ASK, "upon UPDATE, if idle:  send ACQUIRE to the lock service"),
        line(
            label::OPEN,
            "upon GRANT(t), if asking and t > its last token:  store t; send READ(t) to the storage service",
        ),
        line(label::OPEN, "upon GRANT(t), if not asking and t > its last token:  store t; if idle, send RELEASE(t)"),
        line(label::WAIT, "upon BUSY, if asking:  retry after a delay"),
        line(label::WORK, "upon VALUE(t, v), if reading with token t:  work on v"),
        line(
            label::TOO_LATE,
            "when the work is done, if “Clock check before writing” is on and the lease has expired by the local \
             clock:  send ACQUIRE",
        ),
        line(label::SAVE, "when the work is done, otherwise:  send WRITE(t, v + 1)"),
        line(label::DONE, "upon REPLY(t, stored):  the update is done; send RELEASE(its last token)"),
        line(label::START_OVER, "upon REPLY(t, refused):  send ACQUIRE"),
        line(label::AGAIN, "while waiting for a reply, periodically:  resend the last message"),
        line("", "Lock service"),
        line(label::LEND, "upon ACQUIRE from c, if no other client holds a lease:"),
        line(label::LEND, "    token := token + 1; give c a lease of duration L; send GRANT(token) to c"),
        line(label::BUSY, "upon ACQUIRE from c, otherwise:  send BUSY to c"),
        line(label::RELEASE, "upon RELEASE(token):  the lock is free"),
        line(label::EXPIRE, "when the lease expires:  the lock is free"),
        line(label::RECOVER, "upon recovery:  load token from disk; treat the lock as held for a duration L"),
        line("", "Storage"),
        line(
            label::REFUSE,
            "upon READ(t) or WRITE(t, v), if a higher token has been seen and no write with t is stored:  send \
             REPLY(t, refused)",
        ),
        line(label::READ, "upon READ(t), otherwise:  record t; send VALUE(t, file)"),
        line(
            label::WRITE,
            "upon WRITE(t, v), unless refused or already stored:  record t; file := v; send REPLY(t, stored)",
        ),
        line(label::REPEAT, "upon WRITE(t, v), if already stored:  send REPLY(t, stored)"),
    ],
    simplified: &[
        "The 1989 paper uses leases for cached files, where many clients can hold read leases and a write waits for \
         those leases to end. Orrery has a single, exclusive lease.",
        "Leases can't be renewed. The work queue algorithm shows how renewal works.",
        "In Kleppmann's version, the storage service checks only the tokens of writes. Orrery's storage service also \
         records the tokens of reads. Otherwise, an earlier lock holder could write between the current holder's read \
         and write, and the earlier holder's update would be lost.",
        "If a client checks its clock before writing, it measures the lease from its last ACQUIRE and leaves no margin \
         for drift. The paper shortens the lease by the maximum clock skew, but in Orrery only the tokens protect the \
         file.",
        "A client that finds the lock taken retries after a delay. Some lock services queue the waiting clients \
         instead.",
        "The lock service is a single process with a disk. Production lock services are replicated so that they \
         survive the loss of a machine.",
        "The storage service remembers the token of every write. A real system would eventually discard old tokens.",
    ],
    parameters: &[
        Parameter::new("work", "how long a client takes to compute the file's new contents, in ms", 30, 1..=10_000),
        Parameter::new("lease", "how long a lease lasts, in ms", 150, 1..=100_000),
        Parameter::new("retry", "how long a client waits before it retries, in ms", 60, 1..=100_000),
        Parameter::new(
            "check-clock",
            "1: a client checks its clock and writes only if its lease is still valid; 0: it doesn't check",
            0,
            0..=1,
        ),
    ],
    variants: &[
        Variant {
            id: "no-lease",
            rule: "The lock service frees the lock when the lease expires.",
            instead: "A client keeps the lock until it releases it.",
            breaks: "every update is done",
        },
        Variant {
            id: "no-fencing",
            rule: "The storage service rejects a request whose token is lower than one that it has already seen.",
            instead: "The storage service doesn't check fencing tokens.",
            breaks: "no update is lost",
        },
        Variant {
            id: "fence-writes-only",
            rule: "The storage service records the tokens of both reads and writes.",
            instead: "The storage service records only the tokens of writes.",
            breaks: "no update is lost",
        },
        Variant {
            id: "forget-tokens",
            rule: "The lock service saves each token to disk before issuing it.",
            instead: "After a crash, the lock service restarts its token counter at 1.",
            breaks: "no update is lost",
        },
        Variant {
            id: "lend-after-restart",
            rule: "After a crash, the lock service waits long enough for any earlier lease to expire.",
            instead: "After a crash, the lock service grants the lock immediately.",
            breaks: "one lease at a time",
        },
    ],
    processes: ProcessRange { min: 4, default: 4, max: 12 },
};
