//! What Suzuki and Kasami's algorithm assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "suzuki-kasami",
    name: "Suzuki–Kasami mutual exclusion",
    purpose: "Provides mutual exclusion with a single token, which a process obtains by broadcasting a request.",
    sources: &[
        "I. Suzuki, T. Kasami: A Distributed Mutual Exclusion Algorithm, ACM Transactions on Computer Systems 3(4), 1985",
        "G. Ricart, A. K. Agrawala: author's response to “On Mutual Exclusion in Computer Networks”, Communications of \
         the ACM 26(2), 1983 (the same idea with a token that is passed around)",
        "M. Singhal, N. Shivaratri: Advanced Concepts in Operating Systems, 1994, section 6.12",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::Perfect,
    assumes: "No process crashes. If the token holder crashed, the token would be lost. Messages may be reordered but \
              must not be duplicated, because a second token would let two processes in. Every process eventually \
              leaves the critical section.",
    roles: &[
        ("released", "doesn't need the critical section and doesn't have the token"),
        ("wanted", "has broadcast REQUEST and is waiting for the token"),
        ("held", "has the token and is in the critical section"),
        ("token", "has the token but isn't using it, and sends it on request"),
    ],
    costs: &[
        (
            "messages per entry",
            "N (a REQUEST to each of the others, plus the TOKEN), or 0 if the process already has the token",
        ),
        (
            "time from request to entry, without contention",
            "2 message delays, or 0 if the process already has the token",
        ),
        ("time from one process's exit to the next entry", "1 message delay"),
    ],
    pseudocode: &[
        line("", "upon start:  state := RELEASED; RN := [0, …, 0]; A holds the token, with LN = [0, …, 0] and Q = ⟨⟩"),
        line(
            label::RE_ENTER,
            "upon WANT, state = RELEASED, holding the token:  state := HELD; enter the critical section",
        ),
        line(label::WANT, "upon WANT, state = RELEASED, not holding the token:"),
        line(label::WANT, "    state := WANTED; RN[self] := RN[self] + 1"),
        line(label::WANT, "    send REQUEST(RN[self]) to all others"),
        line(label::REQUEST, "upon REQUEST(n) from j:  RN[j] := max(RN[j], n)"),
        line(label::PASS, "    if holding the token, state = RELEASED, and RN[j] = LN[j] + 1:"),
        line(label::PASS, "        give up the token; send TOKEN(LN, Q) to j"),
        line(label::TOKEN, "upon TOKEN(LN, Q):  hold the token"),
        line(label::ENTER, "    state := HELD; enter the critical section"),
        line(label::LEAVE, "upon DONE, state = HELD:"),
        line(label::LEAVE, "    leave the critical section; state := RELEASED; LN[self] := RN[self]"),
        line(label::ENQUEUE, "    append to Q every j not in Q with RN[j] = LN[j] + 1"),
        line(label::HAND_ON, "    if Q ≠ ⟨⟩:  j := dequeue(Q)"),
        line(label::HAND_ON, "        give up the token; send TOKEN(LN, Q) to j"),
    ],
    simplified: &[
        "A process stays in the critical section for as long as the “Critical section” setting specifies, unless you \
         make it leave earlier.",
        "In the paper, a process blocks inside a procedure until the token arrives. In Orrery, the token's arrival is \
         an event. The receiver always enters the critical section, because the token is sent only to a process that \
         requested it.",
        "Crashes aren't handled. A process that recovers starts from scratch without the token.",
        "Request numbers grow without limit. The paper also shows how to keep the request numbers bounded.",
    ],
    parameters: &[Parameter::new("section", "how long the critical section lasts, in ms", 30, 1..=10_000)],
    variants: &[
        Variant {
            id: "keep-token",
            rule: "A process gives up the token when it sends it.",
            instead: "A process sends a copy of the token and keeps the original.",
            breaks: "mutual exclusion",
        },
        Variant {
            id: "no-outdated-check",
            rule: "An idle holder sends the token only for an outstanding request, where RN[j] = LN[j] + 1.",
            instead: "An idle holder sends the token for any request, even an outdated one.",
            breaks: "nobody enters unasked",
        },
        Variant {
            id: "not-noted",
            rule: "On leaving the critical section, a process records in the token that its request has been served.",
            instead: "The token's array LN is never updated, so requests that have been served still look outstanding.",
            breaks: "nobody enters unasked",
        },
        Variant {
            id: "latest-arrived",
            rule: "RN[j] keeps the highest request number received from j.",
            instead: "RN[j] keeps the number that arrived last, even if it belongs to an older request.",
            breaks: "every request enters",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 12 },
};
