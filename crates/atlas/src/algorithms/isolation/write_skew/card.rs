//! What the doctors' rota assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "write-skew",
    name: "Write skew",
    purpose: "Shows an anomaly that snapshot isolation allows. Read validation prevents it by making transactions \
              serializable.",
    sources: &[
        "H. Berenson, P. Bernstein, J. Gray, J. Melton, E. O'Neil, P. O'Neil: A Critique of ANSI SQL Isolation Levels, \
         SIGMOD 1995, section 4.2 (A5B)",
        "H. T. Kung, J. T. Robinson: On Optimistic Methods for Concurrency Control, ACM Transactions on Database Systems 6(2), \
         1981 (serial validation)",
        "M. J. Cahill, U. Röhm, A. D. Fekete: Serializable Isolation for Snapshot Databases, SIGMOD 2008 (doctors on call)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "The database handles one request at a time. Doctors hold no locks, so they can safely crash at any \
              moment. The on-call schedule can't change while the database is down.",
    roles: &[
        ("database", "stores the on-call schedule and decides which transactions commit"),
        ("on call", "a doctor who believes that they are on call"),
        ("off call", "a doctor who has signed off"),
    ],
    costs: &[
        ("messages per change", "4: READ, ROWS, COMMIT, REPLY"),
        ("time from request to reply", "4 message delays, plus the doctor's thinking time"),
        ("extra cost of each abort", "another attempt, with the same number of messages and delays"),
    ],
    pseudocode: &[
        line("", "Doctor"),
        line(label::BEGIN, "upon SIGN OFF or SIGN ON:  send READ to the database"),
        line(label::STAY, "upon ROWS(s, on call), if signing off and no other doctor is on call:  stay on call"),
        line(label::DECIDE, "upon ROWS(s, on call), otherwise:  think for a while"),
        line(label::WRITE, "after thinking:  send COMMIT(s, own row)"),
        line(label::DONE, "upon REPLY(committed):  the change is complete"),
        line(label::AGAIN, "upon REPLY(aborted):  retry with a new READ"),
        line("", "Database"),
        line(label::READ, "upon READ from d:  s := number of the last commit; send ROWS(s, doctors on call) to d"),
        line(label::ABORT, "upon COMMIT(s, row) from d, if a row that d read was written after s:"),
        line(label::ABORT, "    send REPLY(aborted) to d"),
        line(label::COMMIT, "upon COMMIT(s, row) from d, otherwise:"),
        line(label::COMMIT, "    write d's row; send REPLY(committed) to d"),
    ],
    simplified: &[
        "Every transaction reads the whole schedule and writes only its own row. As a result, the \
         first-committer-wins rule of snapshot isolation never aborts a transaction here.",
        "There are several ways to provide serializability. This database validates the read set at commit time, as in \
         optimistic concurrency control. Some databases lock the rows that they read instead. Others, such as \
         PostgreSQL, look for two consecutive read-write conflicts.",
        "The database aborts more transactions than necessary. For example, it aborts one doctor's sign-off if \
         another doctor signs on at the same time.",
        "There is only one database. See two-phase commit to learn how several databases commit together.",
    ],
    parameters: &[Parameter::new(
        "think",
        "how long a doctor thinks after reading the schedule, in ms",
        20,
        1..=10_000,
    )],
    variants: &[
        Variant {
            id: "snapshot-isolation",
            rule: "A transaction commits only if no other transaction has changed the rows that it read.",
            instead: "A transaction commits if no other transaction has changed the rows that it writes. This is \
                      snapshot isolation.",
            breaks: "somebody is on call",
        },
        Variant {
            id: "keep-snapshot",
            rule: "An aborted transaction retries with a new snapshot.",
            instead: "An aborted transaction tries to commit again with its old snapshot.",
            breaks: "every request is decided",
        },
    ],
    processes: ProcessRange { min: 3, default: 3, max: 9 },
};
