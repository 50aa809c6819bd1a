//! What a remote procedure call assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "remote-call",
    name: "Remote procedure call",
    purpose: "Lets a client have something done by a server exactly once, although messages are lost and the server crashes.",
    sources: &[
        "A. D. Birrell, B. J. Nelson: Implementing Remote Procedure Calls, ACM Transactions on Computer Systems 2(1), 1984",
        "J. H. Saltzer, D. P. Reed, D. D. Clark: End-to-End Arguments in System Design, ACM Transactions on Computer Systems \
         2(4), 1984 (why the links cannot do this alone)",
        "D. Ongaro: Consensus: Bridging Theory and Practice, dissertation, 2014, section 6.3 (the same memory, stored)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashRecovery,
    links: LinkGuarantee::FairLoss,
    assumes: "The server comes back after a crash, with its disk. A client has one call at a time. What a client asked for before \
              it crashed may have been done or not.",
    roles: &[
        ("client", "calls the server, and asks again until it has an answer"),
        ("server", "A: does what a call asks for, and remembers each client's last answer"),
    ],
    costs: &[
        ("messages for one call, when nothing is lost", "2: the CALL and the RESULT"),
        ("from calling to having the answer", "2 message delays"),
        ("memory of the server", "one number and one result for each client"),
    ],
    pseudocode: &[
        line(label::CALL, "client, upon CHARGE(x), no call waiting:"),
        line(label::CALL, "    n := n + 1; store n"),
        line(label::CALL, "    send CALL(n, x) to the server; set the timer"),
        line(label::AGAIN, "client, upon the timer:  send CALL(n, x) again; set the timer"),
        line(label::EXECUTE, "server, upon CALL(n, x) from c, n > last[c].n:"),
        line(label::EXECUTE, "    total := total + x; last[c] := (n, total); store both"),
        line(label::EXECUTE, "    send RESULT(n, total) to c"),
        line(label::REMEMBERED, "server, upon CALL(n, x) from c, n = last[c].n:"),
        line(label::REMEMBERED, "    send RESULT(n, last[c].result) to c"),
        line("", "server, upon CALL(n, x) from c, n < last[c].n:  ignore it, it is an old copy"),
        line(label::RESULT, "client, upon RESULT(n, r), call n waiting:"),
        line(label::RESULT, "    return r; cancel the timer"),
        line(label::RECOVER, "upon recovery:  read n, total and last; no call is waiting"),
    ],
    simplified: &[
        "In the paper a server that crashed forgets its clients, and they are told that the call failed. Here it stores what it \
         remembers, as a replicated log does.",
        "Arguments and results fit into one message, and there are no acknowledgements to tell a slow server from a dead one.",
        "The client repeats its call after the same time always.",
    ],
    parameters: &[Parameter::new(
        "patience",
        "after how long a call without an answer is sent again, in ms",
        50,
        1..=100_000,
    )],
    variants: &[
        Variant {
            id: "no-memory",
            rule: "The server answers a repeated call with the result that it remembers.",
            instead: "The server executes every call that arrives.",
            breaks: "executed at most once",
        },
        Variant {
            id: "volatile-memory",
            rule: "The server stores a result together with what the call changed.",
            instead: "The server stores what the call changed, and keeps the result in memory only.",
            breaks: "executed at most once",
        },
        Variant {
            id: "forgotten-number",
            rule: "A client stores the number of a call before it sends it.",
            instead: "A client that crashed counts from the beginning again.",
            breaks: "the answer is to this call",
        },
        Variant {
            id: "several-calls",
            rule: "A client calls again only when it has the answer to its last call.",
            instead: "A client calls whenever it likes.",
            breaks: "every call is answered",
        },
    ],
    processes: ProcessRange { min: 2, default: 2, max: 12 },
};
