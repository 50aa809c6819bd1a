//! What Calvin assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "calvin",
    name: "Calvin transactions",
    purpose: "Orders transactions before they run, so that partitions and replicas agree without a commit protocol.",
    sources: &[
        "A. Thomson, T. Diamond, S.-C. Weng, K. Ren, P. Shao, D. J. Abadi: Calvin: Fast Distributed Transactions for \
         Partitioned Database Systems, SIGMOD 2012, sections 2 and 3",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::Perfect,
    assumes: "Transactions are deterministic, and say beforehand what they read and write. While a master is down no new \
              epoch can run. Any other node that is down stops only its own replica.",
    roles: &[
        ("master", "has one partition in the master replica, and takes transactions"),
        ("copy", "has one partition in another replica, and runs the same input"),
        ("spare", "is left over after the last complete replica, and does nothing"),
    ],
    costs: &[
        ("messages for an epoch, with P partitions and R replicas", "P(R − 1) REPLICATE and RP(P − 1) BATCH"),
        ("messages for a transaction, in each replica", "one READS from each participant to each other that writes"),
        ("messages to commit", "none"),
        ("from the end of the epoch to the end of a lone transfer", "3 message delays, and 4 in other replicas"),
    ],
    pseudocode: &[
        line("", "Sequencer"),
        line(label::COLLECT, "upon a transaction, at a master:  add it to the batch of this epoch"),
        line(label::CLOSE, "when the epoch ends, here or at another master:"),
        line(label::CLOSE, "    publish the batch; send REPLICATE(batch) to the copies of this partition"),
        line(label::REPLICATE, "upon REPLICATE(batch):  publish it"),
        line("", "to publish:  log the batch; send BATCH(its part) to each scheduler of this replica"),
        line("", "Scheduler"),
        line(label::BATCH, "upon BATCH:  keep it"),
        line(label::SCHEDULE, "when every sequencer's batch of the next epoch is there:"),
        line(label::SCHEDULE, "    request the locks, by sequencer and then by place in the batch"),
        line(label::SERVE, "when T has its lock:  read; send READS(T, value) to other participants that write"),
        line(label::SERVE, "    if T writes nothing here:  release the lock"),
        line(label::READS, "upon READS(T, value):  keep it"),
        line(label::EXECUTE, "when T has its lock and all reads:  run T; apply local writes; release the lock"),
        line("", "Recovery"),
        line(label::RECOVER, "upon recovery:  send RECOVER; start over, and send the logged batches again"),
        line(label::RESEND, "upon RECOVER from p:  repeat all that was sent to p"),
    ],
    simplified: &[
        "Input is replicated asynchronously from a master replica. The paper's other mode, Paxos, is left out, and so are \
         taking over from a master and forwarding requests to it.",
        "In the paper every sequencer ends an epoch every 10 ms. Here an epoch begins with a transaction, and the other \
         masters end it when they hear of it. That keeps an idle system silent, and can cost one more message delay.",
        "Each partition has one account, which begins with 10, and one exclusive lock. With more records and shared locks, \
         transactions that do not conflict would run side by side within a partition too.",
        "There are no checkpoints: a node replays from the beginning. It reports its commits again as it does. RECOVER \
         is added here, to get batches and reads again. Transactions that were not logged yet are lost in a crash.",
        "Transactions that must read to find their keys (reconnaissance) and prefetching from disk are left out.",
    ],
    parameters: &[
        Parameter::new("partitions", "nodes in each replica, each with one account", 2, 2..=4),
        Parameter::new("epoch", "how long a sequencer collects transactions, in ms", 10, 1..=1_000),
    ],
    variants: &[
        Variant {
            id: "lock-by-arrival",
            rule: "Locks are granted in the order of the log.",
            instead: "Locks are granted in the order in which batches arrive.",
            breaks: "every transaction ends",
        },
        Variant {
            id: "skip-late-batch",
            rule: "A scheduler waits for the batch of every sequencer.",
            instead: "A batch that is three epochs late is taken for empty.",
            breaks: "replicas agree",
        },
        Variant {
            id: "random-fee",
            rule: "A transaction depends on nothing but its input and what it reads.",
            instead: "A transaction takes a random fee of 0 to 2, which each node draws itself.",
            breaks: "replicas agree",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 12 },
};
