//! What a remote procedure call assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "remote-call",
    name: "Remote procedure call",
    purpose: "Lets a client run a procedure on a server exactly once, despite lost messages and server crashes.",
    sources: &[
        "A. D. Birrell, B. J. Nelson: Implementing Remote Procedure Calls, ACM Transactions on Computer Systems 2(1), 1984",
        "J. H. Saltzer, D. P. Reed, D. D. Clark: End-to-End Arguments in System Design, ACM \
         Transactions on Computer Systems 2(4), 1984 (why reliable links aren’t enough)",
        "D. Ongaro: Consensus: Bridging Theory and Practice, dissertation, 2014, section 6.3 (durable \
         duplicate detection)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "The server recovers from a crash with its disk intact. Each client makes one call at a time. \
              If a client crashes, its last call may or may not have been executed.",
    roles: &[
        ("client", "calls the server and retries until it gets a result"),
        ("server", "process A, which executes calls and remembers each client’s last result"),
    ],
    costs: &[
        ("messages per call, when nothing is lost", "2: the CALL and the RESULT"),
        ("time from the call to the result", "2 message delays"),
        ("memory at the server", "one call number and one result per client"),
    ],
    pseudocode: &[
        line(label::CALL, "client, upon CHARGE(x), no call pending:"),
        line(label::CALL, "    n := n + 1; store n"),
        line(label::CALL, "    send CALL(n, x) to the server; set the timer"),
        line(label::AGAIN, "client, upon timeout:  resend CALL(n, x); set the timer"),
        line(label::EXECUTE, "server, upon CALL(n, x) from c, n > last[c].n:"),
        line(label::EXECUTE, "    total := total + x; last[c] := (n, total); store both"),
        line(label::EXECUTE, "    send RESULT(n, total) to c"),
        line(label::REMEMBERED, "server, upon CALL(n, x) from c, n = last[c].n:"),
        line(label::REMEMBERED, "    send RESULT(n, last[c].result) to c"),
        line("", "server, upon CALL(n, x) from c, n < last[c].n:  ignore this old duplicate"),
        line(label::RESULT, "client, upon RESULT(n, r), call n pending:"),
        line(label::RESULT, "    return r; cancel the timer"),
        line(label::RECOVER, "upon recovery:  read n, total, and last from disk; no call is pending"),
    ],
    simplified: &[
        "In the paper, a server that crashes forgets its clients, and their calls fail with an error. In Orrery, the \
         server keeps its saved results on disk, so they survive a crash.",
        "Arguments and results fit in one message, and there are no acknowledgments to distinguish a \
         slow server from a crashed one.",
        "The client retries at a fixed interval, without backoff.",
    ],
    parameters: &[Parameter::new(
        "patience",
        "how long a client waits for a result before it retries, in ms",
        50,
        1..=100_000,
    )],
    variants: &[
        Variant {
            id: "no-memory",
            rule: "The server replies to a duplicate call with the saved result.",
            instead: "The server executes every call that arrives.",
            breaks: "executed at most once",
        },
        Variant {
            id: "volatile-memory",
            rule: "The server writes a call’s result to disk together with its effects.",
            instead: "The server writes a call’s effects to disk but keeps the result only in memory.",
            breaks: "executed at most once",
        },
        Variant {
            id: "forgotten-number",
            rule: "A client writes each call number to disk before it sends the call.",
            instead: "After a crash, a client numbers its calls from 1 again.",
            breaks: "the answer is to this call",
        },
        Variant {
            id: "several-calls",
            rule: "A client waits for the result of one call before it makes the next.",
            instead: "A client can have several calls in progress.",
            breaks: "every call is answered",
        },
    ],
    processes: ProcessRange { min: 2, default: 2, max: 12 },
};
