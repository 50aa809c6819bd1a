//! What the work queue assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "work-queue",
    name: "Work queue with leases",
    purpose: "Distributes tasks among workers so that every task is completed, even if workers crash or run slowly.",
    sources: &[
        "J. Dean, S. Ghemawat: MapReduce: Simplified Data Processing on Large Clusters, OSDI 2004, sections 3.1, 3.3 and \
         3.6",
        "C. Gray, D. Cheriton: Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency, SOSP \
         1989",
        "M. Kleppmann: Designing Data-Intensive Applications, 2017, chapter 8 (fencing tokens)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "The queue and the outputs are on stable storage. Tasks make progress while the supervisor, the storage \
              service, and at least one worker are up. Running a task twice is harmless, but each task also triggers a \
              payment, which the storage service must make only once. If outputs are stored on the workers' disks, \
              messages must take less than a third of the lease period.",
    roles: &[
        ("supervisor", "keeps the queue and leases tasks to workers"),
        ("storage", "stores the output of each task"),
        ("idle", "a worker that is waiting for a task"),
        ("working", "a worker that is running a task"),
        ("storing", "a worker that is waiting for its output to be stored"),
        ("reporting", "a worker that has sent DONE and is waiting for the supervisor's ACK"),
    ],
    costs: &[
        ("messages per task, if nothing fails", "6: PULL, TASK, PUT, REPLY, DONE, ACK; 4 without the storage service"),
        ("extra messages for a long task", "three EXTEND messages per lease period"),
        (
            "time from a PULL until the task is done",
            "5 message delays plus the work itself; 3 without the storage \
                                                     service",
        ),
        ("delay caused by a worker's crash", "up to one lease period, plus 1 message delay"),
    ],
    pseudocode: &[
        line("", "Supervisor"),
        line(label::SUBMIT, "upon SUBMIT:  create a task t; mark t as ready; token[t] := 0"),
        line(label::PULL, "upon PULL from w:  mark w as idle"),
        line(label::LEND, "when a task t is ready and a worker w is idle:"),
        line(label::LEND, "    token[t] := token[t] + 1; lease t to w for a time L"),
        line(label::LEND, "    send TASK(t, token[t]) to w"),
        line(label::AGAIN, "upon PULL from w, t leased to w:  send TASK(t, token[t]) again"),
        line(label::RENEW, "upon EXTEND(t, k) from w, t leased to w with token k:  renew the lease for a time L"),
        line(label::EXPIRE, "when the lease on t expires:  mark t as ready again"),
        line(
            label::DONE,
            "upon DONE(t, k) from w, t not done:  mark t as done; end its lease, unless w keeps the output",
        ),
        line(label::ACK, "upon every DONE(t, k) from w:  send ACK(t, k) to w"),
        line(label::RECOVER, "upon recovery:  restore the tasks from stable storage; renew all leases for a time L"),
        line("", "Worker"),
        line(label::IDLE, "upon start, and whenever it has no task:  send PULL"),
        line(label::WORK, "upon TASK(t, k), if idle:  work on t"),
        line(label::EXTEND, "every L/3, while it holds t or the output of t:  send EXTEND(t, k)"),
        line(label::PUT, "when t is finished:  send PUT(t, k, output) to the storage service"),
        line(
            label::REPORT,
            "upon REPLY(t, k, stored), or when t is finished and its output is kept locally:  send DONE(t, k)",
        ),
        line(label::GIVE_UP, "upon REPLY(t, k, refused):  abandon the task"),
        line(label::RESEND, "periodically, while waiting for a reply:  resend the last message"),
        line("", "Storage"),
        line(
            label::REFUSE,
            "upon PUT(t, k, o) from w, if output[t] has a token higher than k:  send REPLY(t, k, refused)",
        ),
        line(label::PAY, "upon PUT(t, k, o) from w, if there is no output[t] yet:  make the payment for t"),
        line(label::STORE, "upon PUT(t, k, o) from w, unless refused:  output[t] := (o, k); send REPLY(t, k, stored)"),
    ],
    simplified: &[
        "All tasks take the same amount of time, which you can set, and they can run in any order.",
        "In MapReduce, the supervisor is called the master, and it pings each worker. Here, workers renew their \
         leases instead.",
        "Near the end of a job, MapReduce starts backup copies of the remaining tasks. Here, a task is reassigned \
         only when its lease expires.",
        "MapReduce has no fencing tokens and aborts the job if the master fails. Here, the supervisor's disk \
         survives a crash, but a worker's disk doesn't.",
        "A task that crashes every worker is retried forever. Real queues set such a task aside after a few attempts.",
        "The supervisor records the worker whose result arrived first, but the storage service keeps the output from \
         the newest lease. If a worker finishes late, the two records can name different workers, although both did \
         the same work.",
        "The storage service saves an output and makes the payment in one atomic step. If storage and payments were \
         separate systems, this would require an atomic commit protocol or a payment service that deduplicates by task \
         number.",
    ],
    parameters: &[
        Parameter::new("work", "how long a worker takes to run a task, in ms", 30, 1..=10_000),
        Parameter::new("lease", "how long a lease lasts without renewal, in ms", 240, 3..=100_000),
        Parameter::new("resend", "time before an unanswered message is retransmitted, in ms", 200, 1..=100_000),
        Parameter::new(
            "local-output",
            "1: outputs stay on the worker's disk, as for a map task; 0: outputs go to the storage service, as for a \
             reduce task",
            0,
            0..=1,
        ),
    ],
    variants: &[
        Variant {
            id: "no-lease",
            rule: "A task is reassigned when its lease expires.",
            instead: "A task stays with its worker indefinitely.",
            breaks: "every task is done",
        },
        Variant {
            id: "overwrite-done",
            rule: "The supervisor keeps the first result of a task and acknowledges later results without keeping \
                   them.",
            instead: "Each result replaces the previous one.",
            breaks: "one result",
        },
        Variant {
            id: "no-fencing",
            rule: "The storage service rejects an output whose token is lower than that of the stored output.",
            instead: "The storage service accepts every output.",
            breaks: "no stale output",
        },
        Variant {
            id: "no-idempotency-key",
            rule: "The storage service makes a task's payment only once, no matter how often the task runs.",
            instead: "The storage service makes the payment every time it accepts an output.",
            breaks: "one payment",
        },
    ],
    processes: ProcessRange { min: 3, default: 4, max: 12 },
};
