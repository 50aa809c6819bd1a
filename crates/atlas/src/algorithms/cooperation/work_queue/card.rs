//! What the work queue assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "work-queue",
    name: "Work queue with leases",
    purpose: "Shares tasks among workers, any of which may crash or be slow, so that each task is done.",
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
    assumes: "The queue and the outputs are on stable storage. Tasks get done while the supervisor, the storage and one \
              worker are up. A task can be done twice without harm, but for one payment, which the storage makes. Outputs that \
              stay with the workers need messages that take less than a third of a lease.",
    roles: &[
        ("supervisor", "has the queue, and lends tasks to workers"),
        ("storage", "keeps the output of each task"),
        ("idle", "a worker that waits for a task"),
        ("working", "a worker at its task"),
        ("storing", "a worker that has an output and waits until it is stored"),
        ("reporting", "a worker that has told the supervisor, and waits for its answer"),
    ],
    costs: &[
        (
            "messages for a task, as long as nothing fails",
            "6: PULL, TASK, PUT, REPLY, DONE, ACK; 4 without the storage",
        ),
        ("and for a long task", "an EXTEND for each third of a lease"),
        ("from a PULL to the end of its task", "5 message delays and the work itself; 3 without the storage"),
        ("how long the crash of a worker holds its task up", "up to a lease, and 1 message delay"),
    ],
    pseudocode: &[
        line("", "Supervisor"),
        line(label::SUBMIT, "upon SUBMIT:  a new task t is ready; token[t] := 0"),
        line(label::PULL, "upon PULL from w:  w is idle"),
        line(label::LEND, "when a task t is ready and a worker w is idle:"),
        line(label::LEND, "    token[t] := token[t] + 1; lease t to w for a time L"),
        line(label::LEND, "    send TASK(t, token[t]) to w"),
        line(label::AGAIN, "upon PULL from w, t leased to w:  send TASK(t, token[t]) again"),
        line(label::RENEW, "upon EXTEND(t, k) from w, t leased to w with token k:  the lease lasts L from now on"),
        line(label::EXPIRE, "when the lease of t runs out:  t is ready again"),
        line(label::DONE, "upon DONE(t, k) from w, t not done:  t is done; its lease ends, unless the output is at w"),
        line(label::ACK, "upon DONE(t, k) from w, in any case:  send ACK(t, k) to w"),
        line(label::RECOVER, "upon recovery:  tasks are as stored, and all leases last L from now on"),
        line("", "Worker"),
        line(label::IDLE, "upon start, and whenever it has no task:  send PULL"),
        line(label::WORK, "upon TASK(t, k), idle:  work on t"),
        line(label::EXTEND, "every L/3, while it has t or the output of t:  send EXTEND(t, k)"),
        line(label::PUT, "when t is finished:  send PUT(t, k, output) to the storage"),
        line(
            label::REPORT,
            "upon REPLY(t, k, stored), or when t is finished and its output stays here:  send DONE(t, k)",
        ),
        line(label::GIVE_UP, "upon REPLY(t, k, refused):  it has no task"),
        line(label::RESEND, "while an answer is missing, every so often:  send the last message again"),
        line("", "Storage"),
        line(label::REFUSE, "upon PUT(t, k, o) from w, output[t] has a greater token:  send REPLY(t, k, refused)"),
        line(label::PAY, "upon PUT(t, k, o) from w, no output[t] yet:  make the payment of t"),
        line(label::STORE, "upon PUT(t, k, o) from w, not refused:  output[t] := (o, k); send REPLY(t, k, stored)"),
    ],
    simplified: &[
        "All tasks take the same time, which is a parameter, and can be done in any order.",
        "In MapReduce the supervisor, there called master, asks each worker whether it is up. Here a worker extends its \
         lease.",
        "When a MapReduce job is nearly done, all tasks that remain are given to a second worker too. Here only a lease that \
         ran out leads to that.",
        "MapReduce has no tokens, and gives up if the master fails. Here the supervisor's disk survives a crash; a worker's \
         does not.",
        "A task that makes every worker crash is handed out for ever, where real queues put it aside after some attempts.",
        "The supervisor names the worker whose result came first, and the storage has the output of the newest lease. After a \
         late worker these can be two, which have done the same.",
        "Storing an output and making the payment is one step. Between two systems that would need an atomic commitment, \
         or a payment service that knows the task's number.",
    ],
    parameters: &[
        Parameter::new("work", "how long a worker is at a task, in ms", 30, 1..=10_000),
        Parameter::new("lease", "how long a lease lasts unless it is extended, in ms", 240, 3..=100_000),
        Parameter::new("resend", "after how long a message without an answer is sent again, in ms", 200, 1..=100_000),
        Parameter::new(
            "local-output",
            "1: an output stays on the disk of its worker, as that of a map task; 0: in the storage, as that of a reduce task",
            0,
            0..=1,
        ),
    ],
    variants: &[
        Variant {
            id: "no-lease",
            rule: "A task whose lease has run out is handed out again.",
            instead: "A task stays with the worker that has it, for as long as it takes.",
            breaks: "every task is done",
        },
        Variant {
            id: "overwrite-done",
            rule: "The first result of a task counts, and later ones are only acknowledged.",
            instead: "Each result replaces the one before.",
            breaks: "one result",
        },
        Variant {
            id: "no-fencing",
            rule: "The storage refuses an output whose token is smaller than that of the output it has.",
            instead: "The storage takes every output.",
            breaks: "no stale output",
        },
        Variant {
            id: "no-idempotency-key",
            rule: "The storage makes the payment of a task once, however often the task is done.",
            instead: "The storage makes the payment each time that it takes an output.",
            breaks: "one payment",
        },
    ],
    processes: ProcessRange { min: 3, default: 4, max: 12 },
};
