//! What Ben-Or's consensus assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "ben-or",
    name: "Ben-Or's randomized consensus",
    purpose: "Lets processes agree on 0 or 1 in an asynchronous system, by tossing coins where they cannot agree otherwise.",
    sources: &[
        "M. Ben-Or: Another Advantage of Free Choice: Completely Asynchronous Agreement Protocols, PODC 1983",
        "M. J. Fischer, N. A. Lynch, M. S. Paterson: Impossibility of Distributed Consensus with One Faulty Process, Journal of \
         the ACM 32(2), 1985 (why chance is needed)",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::Perfect,
    assumes: "Fewer than half of the processes crash. Nobody who arranges the messages can foresee the coins.",
    roles: &[
        ("reporting", "waits for the values of others"),
        ("proposing", "waits for their proposals"),
        ("decided", "has decided, and helps the others for one more round"),
        ("halted", "takes no part any more"),
    ],
    costs: &[
        ("messages in a round", "2N(N−1)"),
        ("if all begin with the same value", "decided after 2 message delays"),
        ("otherwise", "expected rounds grow with N, exponentially where the coins must decide alone"),
    ],
    pseudocode: &[
        line(label::REPORT, "round k:  send REPORT(k, x) to all"),
        line(label::HEAR, "wait for N − f REPORTs, own one included"),
        line(label::PROPOSE, "    more than N/2 say v:  send PROPOSAL(k, v) to all; otherwise PROPOSAL(k, none)"),
        line(label::HEAR, "wait for N − f PROPOSALs, own one included"),
        line(label::DECIDE, "    more than f propose v:  x := v; DECIDE v"),
        line(label::ADOPT, "    at least one proposes v:  x := v"),
        line(label::TOSS, "    nobody proposes a value:  x := 0 or 1, by chance"),
        line(label::KEEP, "        without a coin:  x stays"),
        line(
            label::HALT,
            "after one more round than that of the decision:  stop (who decides last may wait there for ever)",
        ),
    ],
    simplified: &[
        "This is the form for crashes. Against processes that lie, more must say the same, and more than five times as many \
         processes are needed as can lie.",
        "With the parameter `coin` at 0 there is no chance in it. Then messages can arrive so that nobody ever decides.",
    ],
    parameters: &[
        Parameter::new("ones", "how many of the first processes begin with 1; the others begin with 0", 2, 0..=7),
        Parameter::new("failures", "f, how many crashes are borne; at most as many as leave more than half", 3, 0..=3),
        Parameter::new("coin", "1: who hears of no proposal tosses a coin; 0: it keeps its value", 1, 0..=1),
    ],
    variants: &[
        Variant {
            id: "no-adopt",
            rule: "Whoever hears of one proposal takes over its value.",
            instead: "Unless there are enough proposals to decide, a coin is tossed.",
            breaks: "agreement",
        },
        Variant {
            id: "decide-at-one",
            rule: "A value is decided when more than f propose it.",
            instead: "A single proposal is enough.",
            breaks: "agreement",
        },
        Variant {
            id: "half-of-heard",
            rule: "A value is proposed that more than half of all processes report.",
            instead: "More than half of those that were heard are enough.",
            breaks: "one proposal a round",
        },
    ],
    processes: ProcessRange { min: 2, default: 4, max: 7 },
};
