//! The card of the heartbeat failure detector.

use super::label;
use crate::sim::prelude::*;

pub const STYLE: Parameter =
    Parameter::new("detector", "how processes are monitored (0: pull, with pings; 1: push, with heartbeats)", 0, 0..=1);

pub const CLASS: Parameter = Parameter::new(
    "class",
    "0: perfect, P (fixed timeout); 1: eventually perfect, ◇P (each false suspicion increases the \
     timeout)",
    0,
    0..=1,
);

pub const TIMEOUT: Parameter = Parameter::new(
    "timeout",
    "how long to wait for an ACK or a heartbeat, in ms; in pull mode, this is also the time T between pings",
    50,
    1..=100_000,
);

pub const PERIOD: Parameter =
    Parameter::new("period", "h, the time between heartbeats in push mode, in ms", 30, 1..=100_000);

pub const STEP: Parameter =
    Parameter::new("step", "δ, how much ◇P increases the timeout after a false suspicion, in ms", 10, 1..=10_000);

pub const CARD: Card = Card {
    id: "heartbeat-fd",
    name: "Heartbeat failure detector",
    purpose: "Lets each process detect which other processes have crashed, either by pinging them (pull) or by \
              listening for their heartbeats (push).",
    sources: &[
        "T. D. Chandra, S. Toueg: Unreliable Failure Detectors for Reliable Distributed Systems, Journal of the ACM \
         43(2), 1996 (the classes P and ◇P; ◇P by growing timeouts under partial synchrony)",
        "C. Cachin, R. Guerraoui, L. Rodrigues: Introduction to Reliable and Secure Distributed Programming, 2nd \
         edition, 2011, sections 2.6.2 “exclude on timeout” and 2.6.4 “increasing timeout” (pull)",
        "W. Chen, S. Toueg, M. K. Aguilera: On the Quality of Service of Failure Detectors, IEEE Transactions on \
         Computers 51(5), 2002 (the common push detector: detection within the longest delay plus the timeout)",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "Any number of processes may crash. P needs a synchronous system and a long enough timeout: T \
              > 2Δ for pull, or timeout > h + Δ for push, where Δ is the maximum delay. ◇P only requires delays to \
              be eventually bounded. Messages may be reordered.",
    roles: &[("monitor", "monitors every other process")],
    costs: &[
        ("messages per period in pull mode", "2N(N−1): a PING from every process to every other, and an ACK for each"),
        ("messages per period in push mode", "N(N−1)"),
        ("time to detect a crash in pull mode", "at most 2T"),
        ("time to detect a crash in push mode", "at most Δ + timeout, which is at most h + timeout if Δ ≤ h"),
    ],
    pseudocode: &[
        line("", "pull, every T:  seq := seq + 1;  ∀ q ≠ self:"),
        line(label::SUSPECT, "    if q ∉ alive and q ∉ suspected:  suspected := suspected ∪ {q};  SUSPECT q"),
        line(label::RESTORE, "    else if q ∈ alive ∩ suspected (only ◇P):"),
        line(label::RESTORE, "        suspected := suspected ∖ {q};  RESTORE q;  T := T + δ (at most once per period)"),
        line(label::PING, "    send PING(seq) to q;  after the last q, alive := ∅"),
        line(label::ANSWER, "upon PING(s) from q:  send ACK(s) to q"),
        line(label::ALIVE, "upon ACK(s) from q, s = seq:  alive := alive ∪ {q}"),
        line(label::LATE, "upon ACK(s) from q, s < seq, q ∈ suspected (only ◇P):  alive := alive ∪ {q}"),
        line("", ""),
        line(label::BEAT, "push, every h:  seq := seq + 1;  send HEARTBEAT(seq) to all others"),
        line(label::HEARD, "upon HEARTBEAT(s) from q, s > last[q]:  last[q] := s"),
        line(label::MISTAKEN, "    if q ∈ suspected (only ◇P):  suspected := suspected ∖ {q};  RESTORE q"),
        line(label::MISTAKEN, "        timeout[q] := timeout[q] + δ"),
        line(label::HEARD, "    deadline(q) := now + timeout[q]"),
        line(label::SILENCE, "upon deadline(q):  suspected := suspected ∪ {q};  SUSPECT q"),
    ],
    simplified: &[
        "The first pings are sent at the start of the run, not one period later.",
        "Cachin et al. count any reply that arrives during the period. In Orrery, an ACK identifies its PING and \
         counts only for that period, so a duplicate of an old ACK can’t make a crashed process look alive. ◇P also \
         accepts a late ACK from a suspected process, because it shows that the suspicion was false.",
        "The timeout must be strictly longer than the round trip. If a timer and a message are due at \
         the same instant, the timer fires first because it was set earlier.",
        "The model doesn’t cover recovery. A process that recovers starts over with higher sequence numbers. ◇P \
         trusts the recovered process again, but P doesn’t.",
    ],
    parameters: &[STYLE, CLASS, TIMEOUT, PERIOD, STEP],
    variants: &[
        Variant {
            id: "fixed-timeout",
            rule: "In ◇P, each false suspicion increases the timeout.",
            instead: "The timeout never changes, so the same false suspicion keeps recurring.",
            breaks: "eventual strong accuracy",
        },
        Variant {
            id: "no-restore",
            rule: "In ◇P, a suspected process is trusted again when a message from it arrives.",
            instead: "A suspicion is permanent, as it is with the perfect detector P.",
            breaks: "eventual strong accuracy",
        },
        Variant {
            id: "any-answer",
            rule: "An ACK counts only for the period in which its PING was sent.",
            instead: "Any ACK counts as a sign of life, even a duplicate of an old one.",
            breaks: "strong completeness",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 16 },
};
