//! What a lock with a lease assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "lease-lock",
    name: "Lock with a lease",
    purpose: "Lets clients change one file in turn, although a client may crash or be paused while it has the lock.",
    sources: &[
        "C. Gray, D. Cheriton: Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency, SOSP \
         1989, sections 2 and 5",
        "M. Kleppmann: How to do distributed locking, 2016 (fencing tokens)",
        "M. Burrows: The Chubby Lock Service for Loosely-Coupled Distributed Systems, OSDI 2006, section 2.4 (sequencers)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "The latest tokens and the file are on stable storage. Clocks, pauses and late messages can do no harm to the file, \
              but they can cost time: updates get done where a lease is longer than the work and four messages.",
    roles: &[
        ("lock service", "lends the lock to one client at a time"),
        ("storage", "has the file, and the greatest token that it was shown"),
        ("idle", "a client that wants nothing"),
        ("asking", "a client that wants the lock"),
        ("reading", "a client that has the lock and waits for the content of the file"),
        ("working", "a client that makes the new content"),
        ("writing", "a client that waits until its new content is stored"),
    ],
    costs: &[
        (
            "messages for an update, when nobody else has the lock",
            "7: ACQUIRE, GRANT, READ, VALUE, WRITE, REPLY, RELEASE",
        ),
        ("from asking to the end of the update", "6 message delays and the work itself"),
        ("how long a crashed client keeps the lock", "up to a lease"),
        ("what fencing adds", "no message: the token goes with READ and WRITE"),
    ],
    pseudocode: &[
        line("", "Client"),
        line(label::ASK, "upon UPDATE, idle:  send ACQUIRE to the lock service"),
        line(label::OPEN, "upon GRANT(t), asking, t newer than its last token:  store t; send READ(t) to the storage"),
        line(label::OPEN, "upon GRANT(t), not asking, t newer than its last token:  store t; if idle, send RELEASE(t)"),
        line(label::WAIT, "upon BUSY, asking:  ask again after a while"),
        line(label::WORK, "upon VALUE(t, v), reading with t:  work on v"),
        line(label::TOO_LATE, "when the work is done, and the own clock says that the lease is over:  send ACQUIRE"),
        line(label::SAVE, "when the work is done, otherwise:  send WRITE(t, v + 1)"),
        line(label::DONE, "upon REPLY(t, stored):  the update is done; send RELEASE(its last token)"),
        line(label::START_OVER, "upon REPLY(t, refused):  send ACQUIRE"),
        line(label::AGAIN, "while an answer is missing, every so often:  send the last message again"),
        line("", "Lock service"),
        line(label::LEND, "upon ACQUIRE from c, nobody else has a lease:"),
        line(label::LEND, "    token := token + 1; c has a lease for a time L; send GRANT(token) to c"),
        line(label::BUSY, "upon ACQUIRE from c, otherwise:  send BUSY to c"),
        line(label::RELEASE, "upon RELEASE(token):  nobody has a lease"),
        line(label::EXPIRE, "when the lease runs out:  nobody has a lease"),
        line(
            label::RECOVER,
            "upon recovery:  token is as stored, and somebody may have a lease for a time L from now on",
        ),
        line("", "Storage"),
        line(
            label::REFUSE,
            "upon READ(t) or WRITE(t, v), t has not written, and a greater token was shown:  send REPLY(t, refused)",
        ),
        line(label::READ, "upon READ(t), otherwise:  note t; send VALUE(t, file)"),
        line(label::WRITE, "upon WRITE(t, v), otherwise:  note t; file := v; send REPLY(t, stored)"),
        line(label::REPEAT, "upon WRITE(t, v), stored before:  send REPLY(t, stored)"),
    ],
    simplified: &[
        "In the paper of 1989 leases are for cached files: many clients may read with a lease, and a write waits for them. Here \
         there is one lease, to write.",
        "A lease is not extended. The work queue shows how that is done.",
        "Kleppmann's storage compares the tokens of writes. Here it notes those of reads too, because an update is a \
         read and a write, and an older write between the two would be lost.",
        "A client that looks at its clock counts the lease from its last ACQUIRE, and allows nothing for drift. In the paper \
         it shortens the lease by what clocks may differ; here only the tokens protect the file.",
        "A client that finds the lock taken asks again after a while. Other lock services keep a queue.",
        "The lock service is one process with a disk. Real ones are replicated, so that they survive the loss of a machine.",
        "The storage remembers every token with which it was written. Real ones forget them after a time.",
    ],
    parameters: &[
        Parameter::new("work", "how long a client works on the new content, in ms", 30, 1..=10_000),
        Parameter::new("lease", "how long a lease lasts, in ms", 150, 1..=100_000),
        Parameter::new(
            "retry",
            "after how long a client without an answer, or without the lock, asks again, in ms",
            60,
            1..=100_000,
        ),
        Parameter::new(
            "check-clock",
            "1: a client writes only if its own clock says that its lease goes on; 0: it does not look",
            0,
            0..=1,
        ),
    ],
    variants: &[
        Variant {
            id: "no-lease",
            rule: "The service takes the lock back when its lease has run out.",
            instead: "Whoever has the lock keeps it until it gives it back.",
            breaks: "every update is done",
        },
        Variant {
            id: "no-fencing",
            rule: "The storage refuses whoever comes with a smaller token than somebody before.",
            instead: "The storage does not compare tokens.",
            breaks: "no update is lost",
        },
        Variant {
            id: "fence-writes-only",
            rule: "The storage notes the token of a READ as well as that of a WRITE.",
            instead: "The storage notes only the tokens of writes.",
            breaks: "no update is lost",
        },
        Variant {
            id: "forget-tokens",
            rule: "The latest token is on the service's disk before anybody gets it.",
            instead: "After a crash the service counts from 1 again.",
            breaks: "no update is lost",
        },
        Variant {
            id: "lend-after-restart",
            rule: "After a crash the service lends the lock only when every earlier lease has run out.",
            instead: "After a crash the service lends the lock at once.",
            breaks: "one lease at a time",
        },
    ],
    processes: ProcessRange { min: 4, default: 4, max: 12 },
};
