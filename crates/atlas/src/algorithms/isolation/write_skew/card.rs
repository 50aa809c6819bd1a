//! What the doctors' rota assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "write-skew",
    name: "Write skew",
    purpose: "Lets transactions run at the same time, and come to what they could have come to one after the other.",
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
    assumes: "The database does one thing at a time. Doctors may crash at any moment, because nobody has locked anything. While \
              the database is down nobody can change the rota.",
    roles: &[
        ("database", "has the rota, and decides which transactions commit"),
        ("on call", "a doctor who is on call, as far as the doctor knows"),
        ("off call", "a doctor who has signed off"),
    ],
    costs: &[
        ("messages for a change", "4: READ, ROWS, COMMIT, REPLY"),
        ("from wanting it to the answer", "4 message delays and the time to decide"),
        ("for each time that a transaction is aborted", "the same once more"),
    ],
    pseudocode: &[
        line("", "Doctor"),
        line(label::BEGIN, "upon SIGN OFF or SIGN ON:  send READ to the database"),
        line(label::STAY, "upon ROWS(s, on call), to sign off, and nobody else is on call:  stay"),
        line(label::DECIDE, "upon ROWS(s, on call), otherwise:  take the time to decide"),
        line(label::WRITE, "when it is decided:  send COMMIT(s, own row)"),
        line(label::DONE, "upon REPLY(committed):  the rota is changed"),
        line(label::AGAIN, "upon REPLY(aborted):  begin again, with another READ"),
        line("", "Database"),
        line(label::READ, "upon READ from d:  s := number of the last commit; send ROWS(s, who is on call) to d"),
        line(label::ABORT, "upon COMMIT(s, row) from d, a row that d has read was written after s:"),
        line(label::ABORT, "    send REPLY(aborted) to d"),
        line(label::COMMIT, "upon COMMIT(s, row) from d, otherwise:"),
        line(label::COMMIT, "    write the row of d; send REPLY(committed) to d"),
    ],
    simplified: &[
        "Every transaction reads the whole rota, and writes a row of its own. So the one check of snapshot isolation, that of \
         two writers of a row the first to commit wins, never aborts anybody here.",
        "A database can be serializable in several ways. This one compares at the end what was read, as optimistic methods do. \
         Others lock what is read, or look for two dangerous dependencies in a row, as PostgreSQL does.",
        "It aborts more than it must: also a doctor who signs off while another one signs on.",
        "There is one database. How several commit together is the matter of two-phase commit.",
    ],
    parameters: &[Parameter::new("think", "how long a doctor decides after reading the rota, in ms", 20, 1..=10_000)],
    variants: &[
        Variant {
            id: "snapshot-isolation",
            rule: "A transaction commits only if nobody has changed what it has read.",
            instead: "A transaction commits if nobody has changed what it writes: snapshot isolation.",
            breaks: "somebody is on call",
        },
        Variant {
            id: "keep-snapshot",
            rule: "A transaction that was aborted reads anew.",
            instead: "A transaction that was aborted tries to commit again with what it had read.",
            breaks: "every request is decided",
        },
    ],
    processes: ProcessRange { min: 3, default: 3, max: 9 },
};
