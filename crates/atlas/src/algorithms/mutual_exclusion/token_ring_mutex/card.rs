//! What mutual exclusion by a token in a ring assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "token-ring-mutex",
    name: "Token ring mutual exclusion",
    purpose: "Provides mutual exclusion with a single token that circulates around a ring. Only the token's holder may \
              enter the critical section.",
    sources: &[
        "G. Le Lann: Distributed Systems – Towards a Formal Approach, IFIP Congress, 1977",
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 15.2 (the \
         ring-based algorithm)",
        "A. S. Tanenbaum, M. van Steen: Distributed Systems, 3rd edition, 2017, section 6.3 (a token-ring algorithm)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "No process crashes and no message is lost. Losing the only token would lock every process out. Every \
              process eventually leaves the critical section.",
    roles: &[
        ("released", "doesn't need the critical section, so it forwards the token immediately"),
        ("wanted", "is waiting for the token"),
        ("held", "has the token and is in the critical section"),
    ],
    costs: &[
        (
            "messages per entry",
            "1 if every process keeps requesting, and N if only one does; the token keeps circulating even when no \
             process wants it",
        ),
        ("time from request to entry, without contention", "0 to N message delays (N if the token has just left)"),
        (
            "time from one process's exit to the next entry",
            "1 to N−1 message delays, depending on the distance around the ring",
        ),
    ],
    pseudocode: &[
        line("", "upon start:  state := RELEASED; A acts as if it had received TOKEN"),
        line(label::WANT, "upon WANT, state = RELEASED:  state := WANTED"),
        line(label::PASS, "upon TOKEN, state = RELEASED:  send TOKEN to the next process"),
        line(label::ENTER, "upon TOKEN, state = WANTED:"),
        line(label::ENTER, "    state := HELD; enter the critical section"),
        line(label::LEAVE, "upon DONE, state = HELD:"),
        line(label::LEAVE, "    leave the critical section; state := RELEASED"),
        line(label::LEAVE, "    send TOKEN to the next process"),
    ],
    simplified: &[
        "A process stays in the critical section for as long as the “Critical section” setting specifies, unless you \
         make it leave earlier.",
        "Le Lann also shows how to detect a lost token and elect a process to regenerate it. Orrery omits token \
         recovery, but you can disable the “Single token” rule to see what goes wrong when one process regenerates the \
         token on its own.",
        "Crashes aren't handled. A process that recovers starts from scratch without the token.",
    ],
    parameters: &[
        Parameter::new("section", "how long the critical section lasts, in ms", 30, 1..=10_000),
        Parameter::new(
            "patience",
            "how long A waits for the token before creating a new one, in ms (only if the “Single token” rule is \
             disabled)",
            100,
            1..=60_000,
        ),
    ],
    variants: &[
        Variant {
            id: "pass-while-inside",
            rule: "A process keeps the token until it leaves the critical section.",
            instead: "A process forwards the token as soon as it enters the critical section.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "second-token",
            rule: "There is only one token, and no process creates another.",
            instead: "If the token doesn't return before a timeout, A assumes that the token is lost and \
                      creates a new one.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "keep-while-idle",
            rule: "A process that doesn't need the critical section forwards the token.",
            instead: "An idle process keeps the token until it needs the critical section.",
            breaks: "every request enters",
        },
    ],
    processes: ProcessRange { min: 2, default: 5, max: 12 },
};
