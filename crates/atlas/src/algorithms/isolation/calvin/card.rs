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
    assumes: "Transactions are deterministic and declare their read and write sets in advance. No new epoch can run \
              while a master is down. If any other node is down, only that node's replica stalls.",
    roles: &[
        ("master", "stores one partition of the master replica and accepts transactions"),
        ("copy", "stores one partition of a non-master replica and executes the same transactions"),
        ("spare", "isn't part of a complete replica, so it does nothing"),
    ],
    costs: &[
        ("messages per epoch, with P partitions and R replicas", "P(R − 1) REPLICATE and RP(P − 1) BATCH messages"),
        (
            "messages per transaction, in each replica",
            "one READS message from each participant to every other participant that writes",
        ),
        ("messages to commit", "none"),
        (
            "time from the end of the epoch until an uncontended transfer finishes",
            "3 message delays in the master replica, and 4 in the others",
        ),
    ],
    pseudocode: &[
        line("", "Sequencer"),
        line(label::COLLECT, "upon a transaction, at a master:  add it to the batch of this epoch"),
        line(label::CLOSE, "at a master, when its epoch ends or it learns that another master's has ended:"),
        line(label::CLOSE, "    publish the batch; send REPLICATE(batch) to the other replicas of this partition"),
        line(label::REPLICATE, "upon REPLICATE(batch):  publish it"),
        line(
            "",
            "to publish:  log the batch; send each scheduler in this replica BATCH(that scheduler's transactions)",
        ),
        line("", "Scheduler"),
        line(label::BATCH, "upon BATCH:  buffer it"),
        line(label::SCHEDULE, "when every sequencer's batch for the next epoch has arrived:"),
        line(label::SCHEDULE, "    request the locks, ordered by sequencer and then by position in the batch"),
        line(
            label::SERVE,
            "when transaction T gets its lock:  read the local value; send READS(T, value) to the other participants \
             that write",
        ),
        line(label::SERVE, "    if T writes nothing here:  release the lock"),
        line(label::READS, "upon READS(T, value):  buffer it"),
        line(
            label::EXECUTE,
            "when T has its lock and all of its READS have arrived:  run T; apply local writes; release the lock",
        ),
        line("", "Recovery"),
        line(label::RECOVER, "upon recovery:  send RECOVER; replay the log, and resend the logged batches"),
        line(label::RESEND, "upon RECOVER from p:  resend every message that was sent to p"),
    ],
    simplified: &[
        "Input is replicated asynchronously from a master replica. The paper's Paxos mode, master failover, and \
         forwarding of requests to the master are omitted.",
        "In the paper, every sequencer ends an epoch every 10 ms. Here, an epoch starts when a transaction arrives, \
         and the other masters end that epoch as soon as they learn about it. This keeps an idle system quiet but can \
         add one message delay.",
        "Each partition has one account, with an initial balance of 10, and one exclusive lock. With more records and \
         shared locks, transactions that don't conflict could also run concurrently within a partition.",
        "There are no checkpoints, so a recovering node replays its log from the beginning and reports its commits \
         again. Orrery adds the RECOVER message so that the node can ask the other nodes to resend their batches \
         and reads. A crash loses \
         any transactions that haven't been logged yet.",
        "This version omits disk prefetching. It also omits reconnaissance queries, which find a transaction's keys \
         when they depend on the data.",
    ],
    parameters: &[
        Parameter::new(
            "partitions",
            "the number of partitions; each one holds one account and has one node in every replica",
            2,
            2..=4,
        ),
        Parameter::new("epoch", "how long a sequencer collects transactions for each batch, in ms", 10, 1..=1_000),
    ],
    variants: &[
        Variant {
            id: "lock-by-arrival",
            rule: "Locks are granted in log order.",
            instead: "Locks are granted in the order in which batches arrive.",
            breaks: "every transaction ends",
        },
        Variant {
            id: "skip-late-batch",
            rule: "A scheduler waits for a batch from every sequencer.",
            instead: "If a batch is three epochs late, the scheduler treats it as empty.",
            breaks: "replicas agree",
        },
        Variant {
            id: "random-fee",
            rule: "A transaction depends only on its input and the values that it reads.",
            instead: "A transaction charges a random fee of 0 to 2, which each node chooses independently.",
            breaks: "replicas agree",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 12 },
};
