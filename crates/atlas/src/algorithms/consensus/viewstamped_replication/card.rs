//! What Viewstamped Replication assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "viewstamped-replication",
    name: "Viewstamped Replication",
    purpose: "Keeps one log on several replicas without any disk, although some crash and forget everything.",
    sources: &[
        "B. Liskov, J. Cowling: Viewstamped Replication Revisited, MIT-CSAIL-TR-2012-021, 2012, sections 4 and 5.2",
        "B. Oki, B. Liskov: Viewstamped Replication: A New Primary Copy Method to Support Highly-Available Distributed Systems, \
         PODC 1988",
        "E. Michael, D. Ports, N. Sharma, A. Szekeres: Recovering Shared Objects Without Stable Storage, DISC 2017",
        "J. Vanlightly: VR Revisited: An Analysis with TLA+, 2022",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "At every moment more than half of the replicas are up and not recovering; otherwise the service may stop for good. For \
              progress, messages arrive in time some day.",
    roles: &[
        ("primary", "orders the operations of its view: A in view 0, B in view 1, and so on in turn"),
        ("backup", "copies the primary's log"),
        ("view change", "has left its view, and waits for the next to start"),
        ("recovering", "has lost its memory, and takes no part"),
        ("client", "may read or write"),
        ("asking", "is a client that waits for an answer"),
    ],
    costs: &[
        ("an operation, with N replicas", "2(N−1) messages besides REQUEST and REPLY; 4 message delays for the client"),
        (
            "a view change after the primary's crash",
            "(N−1)² STARTVIEWCHANGE, N−2 DOVIEWCHANGE, N−1 STARTVIEW; 3 message delays",
        ),
        ("the recovery of a backup", "2(N−1) messages; 2 message delays"),
        ("writes to a replica's disk", "none"),
    ],
    pseudocode: &[
        line(label::ASK, "client:  number := number + 1; send REQUEST(operation, number) to the primary"),
        line(label::ASK_AGAIN, "    without a REPLY for too long:  send it to all replicas"),
        line(label::END, "    upon REPLY(v, number, result):  note v; return the result"),
        line(
            label::PREPARE,
            "upon a new REQUEST m, at the primary:  append m; send PREPARE(view, m, |log|, commit) to all",
        ),
        line(label::REPLY_AGAIN, "upon a REQUEST that is in the client table:  send its REPLY again"),
        line(
            label::APPEND,
            "upon PREPARE(view, m, n, k), in order:  append m; send PREPAREOK(view, n); execute up to k",
        ),
        line(label::COUNT, "upon PREPAREOK(view, n):  note that the sender has the log up to n"),
        line(label::COMMIT, "when a majority has n:  execute up to n; update the client table; send REPLY"),
        line(label::HEARTBEAT, "when the primary is idle:  send COMMIT(view, commit), or an uncommitted PREPARE again"),
        line(label::LEARN, "upon COMMIT(view, k):  execute up to k"),
        line(label::LEAVE_VIEW, "upon a timeout (v = view + 1), or STARTVIEWCHANGE or DOVIEWCHANGE with v > view:"),
        line(label::LEAVE_VIEW, "    view := v; status := view change; send STARTVIEWCHANGE(v, crashes) to all"),
        line(label::HEAR, "upon STARTVIEWCHANGE or RECOVERYRESPONSE:  merge its crashes; count the sender,"),
        line(label::HEAR, "    but nobody whose message lacks a known crash of its own"),
        line(
            label::SEND_LOG,
            "when a majority wants v:  send DOVIEWCHANGE(v, log, last normal, commit) to its primary",
        ),
        line(label::COLLECT, "upon DOVIEWCHANGE:  keep it"),
        line(label::START_VIEW, "with those of a majority:  log := the one with the greatest (last normal, length);"),
        line(
            label::START_VIEW,
            "    k := the greatest commit; status := normal; send STARTVIEW(v, log, k); execute up to k",
        ),
        line(
            label::JOIN_VIEW,
            "upon STARTVIEW:  take view and log; status := normal; execute up to k; PREPAREOK for the rest",
        ),
        line(
            label::GET_STATE,
            "upon PREPARE or COMMIT after a gap:  send GETSTATE(v, |log|); of a new view: GETSTATE(v, commit)",
        ),
        line(label::SEND_STATE, "upon GETSTATE(view, n):  send NEWSTATE(view, the log after n, commit)"),
        line(label::CATCH_UP, "upon NEWSTATE:  only now replace the log after n; go on as upon STARTVIEW"),
        line(
            label::RESTART,
            "after a crash:  status := recovering; add a new nonce x to crashes; send RECOVERY(x, crashes)",
        ),
        line(label::RESPOND, "upon RECOVERY, if normal:  merge its crashes; send RECOVERYRESPONSE(view, x, crashes),"),
        line(label::RESPOND, "    as the primary with log and commit"),
        line(
            label::RECOVER,
            "when a majority has responded, with the primary of their latest view:  go on as upon STARTVIEW",
        ),
    ],
    simplified: &[
        "State transfer keeps the log until the new one is there. The paper cuts it first, which can lose a committed operation \
         (Vanlightly). It is always the primary that is asked.",
        "View change and recovery carry crash vectors, here sets of random nonces that only grow. The paper has none, which can lose \
         a committed operation (Michael and others). They mend it with a virtual disk that is built on crash vectors; to put the \
         vectors into STARTVIEWCHANGE is an adaptation, which their proof does not cover.",
        "The client table holds executed requests only; the others are looked up in the log. A client keeps its request number on \
         disk, where the paper has it ask the replicas.",
        "Messages of a view change are not repeated: view v has v times the timeout to start. The new primary counts its own log as \
         soon as another one arrives.",
        "The service is one variable. Checkpoints, witnesses, batching, fast reads and reconfiguration are left out.",
    ],
    parameters: &[
        Parameter::new("clients", "how many of the processes are clients; at least three are replicas", 1, 1..=4),
        Parameter::new("heartbeat", "after how long an idle primary sends COMMIT, in ms", 80, 1..=10_000),
        Parameter::new("timeout", "after how long without the primary a view change begins, in ms", 200, 1..=100_000),
        Parameter::new("retry", "after how long REQUEST or RECOVERY is sent again, in ms", 280, 1..=100_000),
    ],
    variants: &[
        Variant {
            id: "skip-recovery",
            rule: "After a crash a replica takes no part until it has recovered.",
            instead: "After a crash a replica takes part at once, with an empty log.",
            breaks: "commits survive",
        },
        Variant {
            id: "pick-longest-log",
            rule: "The new primary takes a log of the latest view, and of those the longest.",
            instead: "The new primary takes the longest log, of whichever view.",
            breaks: "commits survive",
        },
        Variant {
            id: "truncate-first",
            rule: "A replica that has missed a view change keeps its log until the new one is there.",
            instead: "As in the paper, it first drops all that it does not know to be committed.",
            breaks: "commits survive",
        },
        Variant {
            id: "no-crash-vectors",
            rule: "A call for a new view no longer counts once its sender is known to have crashed.",
            instead: "As in the paper, it counts although its sender has forgotten it.",
            breaks: "commits survive",
        },
    ],
    processes: ProcessRange { min: 4, default: 4, max: 12 },
};
