//! What Ben-Or's consensus assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "ben-or",
    name: "Ben-Or's randomized consensus",
    purpose: "Lets processes agree on 0 or 1 in an asynchronous system by flipping coins to break ties.",
    sources: &[
        "M. Ben-Or: Another Advantage of Free Choice: Completely Asynchronous Agreement Protocols, PODC 1983",
        "M. J. Fischer, N. A. Lynch, M. S. Paterson: Impossibility of Distributed Consensus with One \
         Faulty Process, Journal of the ACM 32(2), 1985 (why randomness is needed)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "Fewer than half of the processes crash, and the adversary that schedules the messages can’t \
              predict the coin flips.",
    roles: &[
        ("reporting", "is waiting for REPORT messages"),
        ("proposing", "is waiting for PROPOSAL messages"),
        ("decided", "has decided and is helping the others for one more round"),
        ("halted", "has stopped participating"),
    ],
    costs: &[
        ("messages per round", "2N(N−1)"),
        ("time to decide, if all inputs are equal", "2 message delays"),
        ("time to decide otherwise", "the expected number of rounds grows with N, exponentially in the worst case"),
    ],
    pseudocode: &[
        line(label::REPORT, "round k:  send REPORT(k, x) to all"),
        line(label::HEAR, "wait for N − f REPORTs, including its own"),
        line(
            label::PROPOSE,
            "    send PROPOSAL(k, v) to all if more than N/2 report the same v, or PROPOSAL(k, none) if not",
        ),
        line(label::HEAR, "wait for N − f PROPOSALs, including its own"),
        line(label::DECIDE, "    if more than f propose v:  x := v; DECIDE v"),
        line(label::ADOPT, "    else if at least one proposes v:  x := v"),
        line(label::TOSS, "    else:  x := 0 or 1, at random"),
        line(label::KEEP, "        if coin flips are disabled:  keep x instead"),
        line(
            label::HALT,
            "one round after deciding:  halt (the last process to decide may wait in that round forever)",
        ),
    ],
    simplified: &[
        "This is the version for crash failures. The version for Byzantine faults uses higher \
         thresholds and needs more than 5f processes.",
        "Disabling coin flips makes the algorithm deterministic. An unlucky message order can then keep the processes \
         from ever deciding.",
    ],
    parameters: &[
        Parameter::new(
            "ones",
            "the number of processes whose input is 1 (A first, then B, and so on); the rest have input 0",
            2,
            0..=7,
        ),
        Parameter::new(
            "failures",
            "f, the number of crashes to tolerate; capped so that a majority survives",
            3,
            0..=3,
        ),
        Parameter::new(
            "coin",
            "what a process does when no value is proposed (0: keep its estimate; 1: flip a coin)",
            1,
            0..=1,
        ),
    ],
    variants: &[
        Variant {
            id: "no-adopt",
            rule: "A process that receives even one proposal for a value adopts that value.",
            instead: "A process flips a coin unless it has enough proposals to decide.",
            breaks: "agreement",
        },
        Variant {
            id: "decide-at-one",
            rule: "A process decides a value only when more than f processes propose it.",
            instead: "A single proposal is enough for a process to decide.",
            breaks: "agreement",
        },
        Variant {
            id: "half-of-heard",
            rule: "A process proposes a value only if a majority of all processes reported it.",
            instead: "A process proposes a value if it appears in a majority of the reports received.",
            breaks: "one proposal a round",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 7 },
};
