//! What RAMP-Fast assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "ramp-fast",
    name: "RAMP-Fast transactions",
    purpose: "Lets readers see all writes of a transaction or none, across partitions and without locks.",
    sources: &[
        "P. Bailis, A. Fekete, A. Ghodsi, J. M. Hellerstein, I. Stoica: Scalable Atomic Visibility with RAMP Transactions, \
         SIGMOD 2014",
        "The authors' implementation: github.com/pbailis/ramp-sigmod2014-code, py-impl",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "A transaction names all that it reads at once. Clients may crash at any moment. A partition that is down stops \
              only the transactions that need it. Serializability is not promised: updates can be lost.",
    roles: &[("partition", "keeps the versions of one item"), ("client", "reads and writes several items together")],
    costs: &[
        ("a write", "4 messages for each item, and 2 round trips"),
        ("a read", "2 messages for each item, and 1 round trip"),
        ("a read that races with a write", "2 more messages for each item that it missed, and 2 round trips in all"),
        ("metadata of a version", "the names of the other items of its write"),
    ],
    pseudocode: &[
        line("", "Partition"),
        line(label::PREPARE, "upon PREPARE(v):  add v to versions; answer PREPARED"),
        line(label::COMMIT, "upon COMMIT(ts):  latestCommit := max(latestCommit, ts); answer COMMITTED"),
        line(label::GET_LATEST, "upon GET(⊥):  answer with the version of latestCommit"),
        line(label::GET_EXACT, "upon GET(ts):  answer with the version of ts, committed or not"),
        line("", "Client"),
        line(label::PUT_ALL, "to write the items W:  ts := a new timestamp"),
        line(label::PUT_ALL, "    for each i in W:  send PREPARE(i, value, ts, siblings: W without i)"),
        line(label::PREPARED, "upon PREPARED:  if all have answered, send them COMMIT(ts)"),
        line(label::COMMITTED, "upon COMMITTED:  if all have answered, the write is done"),
        line(label::GET_ALL, "to read the items R:  for each i in R, send GET(⊥)"),
        line(label::VERSION, "upon VERSION(v) of i:  read[i] := v"),
        line(label::REPAIR, "after the first round, for each i in R:"),
        line(label::REPAIR, "    ts := highest timestamp of a version read that has i as a sibling"),
        line(label::REPAIR, "    if ts > timestamp of read[i]:  send GET(ts)"),
        line(label::RETURN, "when no answer is missing:  return read"),
    ],
    simplified: &[
        "Each partition has one item, which begins with 0, and is not replicated. Every read is of all items.",
        "Timestamps come from a counter and the name of the client, not from a clock. So a write can lose against an \
         earlier one that its client has not read.",
        "Calls are pairs of messages here. GET and VERSION carry the number of the round, which pairs them.",
        "Old versions stay for ever. The paper collects them after a time, and restarts reads that take longer.",
        "Nobody finishes the write of a crashed client. In the paper partitions do so by cooperative termination, and may \
         commit a version as soon as a reader asks for it.",
        "RAMP-Small and RAMP-Hybrid, which trade metadata for round trips, are left out.",
    ],
    parameters: &[Parameter::new("partitions", "number of partitions; at least two processes stay clients", 2, 2..=4)],
    variants: &[
        Variant {
            id: "no-metadata",
            rule: "Every version names the other items of its write.",
            instead: "A version has only its value and its timestamp.",
            breaks: "read atomicity",
        },
        Variant {
            id: "commit-at-once",
            rule: "A version is shown only when all parts of its write are prepared.",
            instead: "A partition shows a version as soon as it has it.",
            breaks: "read atomicity",
        },
        Variant {
            id: "discard-overwritten",
            rule: "A partition keeps versions that are overwritten.",
            instead: "A partition discards overwritten versions, and answers with the latest one.",
            breaks: "read atomicity",
        },
    ],
    processes: ProcessRange { min: 4, default: 4, max: 9 },
};
