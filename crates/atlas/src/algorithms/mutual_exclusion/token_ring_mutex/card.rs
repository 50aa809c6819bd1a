//! What mutual exclusion by a token in a ring assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "token-ring-mutex",
    name: "Token ring mutual exclusion",
    purpose: "Lets at most one process at a time into the critical section: whoever has the token that goes round the ring.",
    sources: &[
        "G. Le Lann: Distributed Systems – Towards a Formal Approach, IFIP Congress, 1977",
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 15.2 (the \
         ring-based algorithm)",
        "A. S. Tanenbaum, M. van Steen: Distributed Systems, 3rd edition, 2017, section 6.3 (a token-ring algorithm)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "Nobody crashes and no link loses a message: there is one token, and without it nobody enters. \
              Whoever is inside leaves some day.",
    roles: &[
        ("released", "wants nothing, and passes the token on at once"),
        ("wanted", "waits until the token comes by"),
        ("held", "has the token and is in the critical section"),
    ],
    costs: &[
        (
            "messages for one entry",
            "1 while everybody keeps asking, N if nobody else does; one for each delay while nobody asks",
        ),
        ("from asking to entering, when nobody else asks", "0 to N message delays: N if the token has just left"),
        ("from one process leaving to the next entering", "1 to N−1 message delays, as far as it is round the ring"),
    ],
    pseudocode: &[
        line("", "upon start:  state := RELEASED; the token is at A, which acts as upon TOKEN"),
        line(label::WANT, "upon WANT, state = RELEASED:  state := WANTED"),
        line(label::PASS, "upon TOKEN, state = RELEASED:  send TOKEN to the next process"),
        line(label::ENTER, "upon TOKEN, state = WANTED:"),
        line(label::ENTER, "    state := HELD; enter the critical section"),
        line(label::LEAVE, "upon DONE, state = HELD:"),
        line(label::LEAVE, "    leave the critical section; state := RELEASED"),
        line(label::LEAVE, "    send TOKEN to the next process"),
    ],
    simplified: &[
        "The critical section lasts as long as the parameter says; it can also be left earlier by hand.",
        "Le Lann also shows how processes notice that the token is lost, and how they elect the one that makes a new token. That is \
         left out; a variant shows what goes wrong if one process makes it alone.",
        "Nothing is done about crashes: a process that recovers begins anew, without the token.",
    ],
    parameters: &[
        Parameter::new("section", "how long the critical section lasts, in ms", 30, 1..=10_000),
        Parameter::new(
            "patience",
            "with the variant second-token: how long A waits for the token before it makes a new one, in ms",
            100,
            1..=60_000,
        ),
    ],
    variants: &[
        Variant {
            id: "pass-while-inside",
            rule: "Whoever is inside keeps the token until it leaves.",
            instead: "Whoever enters passes the token on at once.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "second-token",
            rule: "There is the one token of the start, and nobody makes another.",
            instead: "If the token stays away for longer than A's patience, A takes it for lost and makes a new one.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "keep-while-idle",
            rule: "Whoever does not want to enter passes the token on.",
            instead: "Whoever does not want to enter keeps the token until it does.",
            breaks: "every request enters",
        },
    ],
    processes: ProcessRange { min: 2, default: 5, max: 12 },
};
