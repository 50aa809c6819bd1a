//! What Viewstamped Replication assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "viewstamped-replication",
    name: "Viewstamped Replication",
    purpose: "Replicates a log without using disks, even though a replica that crashes loses all of its state.",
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
    assumes: "At all times, a majority of the replicas are up and not recovering. Otherwise, the service \
              may stop permanently. Progress requires that messages eventually arrive on time.",
    roles: &[
        ("primary", "orders the operations in its view; the role rotates, with A in view 0, B in view 1, and so on"),
        ("backup", "copies the primary's log"),
        ("view change", "has left its view and is waiting for the next one to start"),
        ("recovering", "has lost its state and doesn’t participate yet"),
        ("client", "may read or write"),
        ("asking", "a client that is waiting for a reply"),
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
        line(label::ASK_AGAIN, "    upon timeout:  send the request to all replicas"),
        line(label::END, "    upon REPLY(v, number, result):  record v; return the result"),
        line(
            label::PREPARE,
            "upon a new REQUEST m, at the primary:  append m; send PREPARE(view, m, |log|, commit) to all",
        ),
        line(label::REPLY_AGAIN, "upon a REQUEST that is in the client table:  send its REPLY again"),
        line(
            label::APPEND,
            "upon PREPARE(view, m, n, k), in order:  append m; send PREPAREOK(view, n); execute up to k",
        ),
        line(label::COUNT, "upon PREPAREOK(view, n):  record that the sender has the log up to n"),
        line(
            label::COMMIT,
            "when a majority has the log up to n:  execute up to n; update the client table; send REPLY",
        ),
        line(
            label::HEARTBEAT,
            "when the primary is idle:  resend the last PREPARE if it is uncommitted, else send COMMIT(view, commit)",
        ),
        line(label::LEARN, "upon COMMIT(view, k):  execute up to k"),
        line(label::LEAVE_VIEW, "upon a timeout (v = view + 1), or STARTVIEWCHANGE or DOVIEWCHANGE with v > view:"),
        line(label::LEAVE_VIEW, "    view := v; status := view change; send STARTVIEWCHANGE(v, crashes) to all"),
        line(
            label::HEAR,
            "upon STARTVIEWCHANGE or RECOVERYRESPONSE:  merge its crashes; count the sender toward a majority,",
        ),
        line(label::HEAR, "    unless the sender is known to have had a crash that the message doesn’t list"),
        line(
            label::SEND_LOG,
            "with STARTVIEWCHANGE from a majority:  send DOVIEWCHANGE(v, log, last normal, commit) to v’s primary",
        ),
        line(label::COLLECT, "upon DOVIEWCHANGE:  keep it"),
        line(
            label::START_VIEW,
            "with DOVIEWCHANGE from a majority:  log := the one with the highest (last normal, length);",
        ),
        line(
            label::START_VIEW,
            "    k := the highest commit; status := normal; send STARTVIEW(v, log, k); execute up to k",
        ),
        line(
            label::JOIN_VIEW,
            "upon STARTVIEW:  adopt its view and log; status := normal; execute up to k; send PREPAREOK for the \
             entries after k",
        ),
        line(
            label::GET_STATE,
            "upon PREPARE or COMMIT after a gap:  send GETSTATE(v, |log|), or GETSTATE(v, commit) if v is new",
        ),
        line(label::SEND_STATE, "upon GETSTATE(view, n):  send NEWSTATE(view, the log after n, commit)"),
        line(
            label::CATCH_UP,
            "upon NEWSTATE (and not before):  replace the log entries after n; continue as for STARTVIEW",
        ),
        line(
            label::RESTART,
            "after a crash:  status := recovering; add a new nonce x to crashes; send RECOVERY(x, crashes)",
        ),
        line(
            label::RESPOND,
            "upon RECOVERY, if status = normal:  merge its crashes; send RECOVERYRESPONSE(view, x, crashes),",
        ),
        line(label::RESPOND, "    and include log and commit if this is the primary"),
        line(
            label::RECOVER,
            "when a majority has responded, including the primary of the latest view reported:  continue as for \
             STARTVIEW",
        ),
    ],
    simplified: &[
        "During state transfer, a replica keeps its log until the new one arrives. The paper truncates the log first, \
         which Vanlightly showed can lose a committed operation. State is always requested from the primary.",
        "View change and recovery messages carry crash vectors, which in Orrery are growing sets of random nonces. \
         Michael et al. show that without them, the paper’s protocol can lose a committed operation. Their fix uses \
         crash vectors to build virtual stable storage. Putting the vectors in STARTVIEWCHANGE is our adaptation, and \
         their proof doesn’t cover it.",
        "The client table holds only executed requests, and pending ones are looked up in the log. A \
         client keeps its request number on disk, whereas in the paper it gets the number from the \
         replicas.",
        "View change messages aren’t retransmitted. Instead, replicas give up on view v if it hasn’t started after v \
         timeout periods. The new primary counts its own log toward the quorum as soon as it receives a log from \
         another replica.",
        "The service is a single variable. Checkpoints, witnesses, batching, fast reads, and \
         reconfiguration are omitted.",
    ],
    parameters: &[
        Parameter::new(
            "clients",
            "the number of processes that are clients; at least three processes must be replicas",
            1,
            1..=4,
        ),
        Parameter::new("heartbeat", "how long an idle primary waits before it sends COMMIT, in ms", 80, 1..=10_000),
        Parameter::new(
            "timeout",
            "how long a backup waits for the primary before it starts a view change, in ms",
            200,
            1..=100_000,
        ),
        Parameter::new(
            "retry",
            "how long a process waits before it resends REQUEST or RECOVERY, in ms",
            280,
            1..=100_000,
        ),
    ],
    variants: &[
        Variant {
            id: "skip-recovery",
            rule: "After a crash, a replica doesn’t participate until it has completed recovery.",
            instead: "A restarted replica participates immediately, with an empty log.",
            breaks: "commits survive",
        },
        Variant {
            id: "pick-longest-log",
            rule: "The new primary adopts the longest log among those from the latest normal view.",
            instead: "The new primary adopts the longest log, regardless of its view.",
            breaks: "commits survive",
        },
        Variant {
            id: "truncate-first",
            rule: "A replica that missed a view change keeps its log until the new view’s log arrives.",
            instead: "As in the paper, the replica first discards every entry that it doesn’t know to be committed.",
            breaks: "commits survive",
        },
        Variant {
            id: "no-crash-vectors",
            rule: "A STARTVIEWCHANGE message no longer counts once its sender is known to have crashed.",
            instead: "As in the paper, the message still counts, even though its sender has forgotten sending it.",
            breaks: "commits survive",
        },
    ],
    processes: ProcessRange { min: 4, default: 4, max: 12 },
};
