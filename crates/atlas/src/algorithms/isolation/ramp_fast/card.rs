//! What RAMP-Fast assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "ramp-fast",
    name: "RAMP-Fast transactions",
    purpose: "Ensures that a reader sees either all of a transaction's writes or none of them, across partitions and \
              without locks.",
    sources: &[
        "P. Bailis, A. Fekete, A. Ghodsi, J. M. Hellerstein, I. Stoica: Scalable Atomic Visibility with RAMP Transactions, \
         SIGMOD 2014",
        "The authors' implementation: github.com/pbailis/ramp-sigmod2014-code, py-impl",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "A transaction sends all of its read requests in parallel. Clients can crash at any moment. A partition \
              that is down blocks only the transactions that need it. Transactions aren't serializable, so updates \
              can be lost.",
    roles: &[
        ("partition", "stores the versions of one item"),
        ("client", "reads or writes several items in one transaction"),
    ],
    costs: &[
        ("a write", "4 messages per item, and 2 round trips"),
        ("a read", "2 messages per item, and 1 round trip"),
        ("a read that races with a write", "2 more messages per missed item, and 2 round trips in total"),
        ("metadata per version", "the names of the other items that its transaction wrote"),
    ],
    pseudocode: &[
        line("", "Partition"),
        line(label::PREPARE, "upon PREPARE(v):  add v to versions; reply with PREPARED"),
        line(label::COMMIT, "upon COMMIT(ts):  latestCommit := max(latestCommit, ts); reply with COMMITTED"),
        line(label::GET_LATEST, "upon GET(⊥):  reply with the version at latestCommit"),
        line(label::GET_EXACT, "upon GET(ts):  reply with the version at ts, even if it isn't committed yet"),
        line("", "Client"),
        line(label::PUT_ALL, "to write the items W:  ts := a new timestamp"),
        line(label::PUT_ALL, "    for each i in W:  send PREPARE(i, value, ts, siblings: W without i)"),
        line(label::PREPARED, "upon PREPARED:  if every partition in W has replied, send them COMMIT(ts)"),
        line(label::COMMITTED, "upon COMMITTED:  if every partition in W has replied, the write is complete"),
        line(label::GET_ALL, "to read the items R:  for each i in R, send GET(⊥)"),
        line(label::VERSION, "upon VERSION(v) of i:  read[i] := v"),
        line(label::REPAIR, "after the first round, for each i in R:"),
        line(label::REPAIR, "    ts := the highest timestamp of any version read that lists i as a sibling"),
        line(label::REPAIR, "    if ts > timestamp of read[i]:  send GET(ts)"),
        line(label::RETURN, "when all replies have arrived:  return read"),
    ],
    simplified: &[
        "Each partition stores one item, which is initially 0 and isn't replicated. Every read transaction reads all \
         the items.",
        "A timestamp consists of a counter and the client's name, rather than a clock reading. A new write can \
         therefore lose to an earlier one if the new write's client hasn't read the earlier value.",
        "Each remote call is a pair of messages. GET and VERSION carry a round number, which matches a reply to its \
         request.",
        "Old versions are kept forever. The paper discards old versions after a timeout and restarts any read that \
         outlasts the timeout.",
        "A crashed client's write is never finished. In the paper, the partitions finish such a write with a \
         cooperative termination protocol and can commit a version as soon as a reader requests it.",
        "This version omits RAMP-Small and RAMP-Hybrid, which use less metadata but need more round trips.",
    ],
    parameters: &[Parameter::new(
        "partitions",
        "the number of partitions, capped so that at least two processes are left as clients",
        2,
        2..=4,
    )],
    variants: &[
        Variant {
            id: "no-metadata",
            rule: "Every version lists the other items that its transaction wrote.",
            instead: "A version stores only its value and its timestamp.",
            breaks: "read atomicity",
        },
        Variant {
            id: "commit-at-once",
            rule: "A version becomes visible only after all of its transaction's writes are prepared.",
            instead: "A partition makes a version visible as soon as it arrives.",
            breaks: "read atomicity",
        },
        Variant {
            id: "discard-overwritten",
            rule: "A partition keeps versions that have been overwritten.",
            instead: "A partition discards overwritten versions and returns the latest version instead of the one \
                      requested.",
            breaks: "read atomicity",
        },
    ],
    processes: ProcessRange { min: 4, default: 4, max: 9 },
};
