//! What PBFT assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "pbft",
    name: "PBFT",
    purpose: "Executes requests in the same order at all correct replicas, although fewer than a third of them lie.",
    sources: &[
        "M. Castro, B. Liskov: Practical Byzantine Fault Tolerance, OSDI 1999, sections 4.1 to 4.5",
        "M. Castro, B. Liskov: Practical Byzantine Fault Tolerance and Proactive Recovery, ACM Transactions on Computer Systems \
         20(4), 2002",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::Byzantine,
    links: LinkGuarantee::Perfect,
    assumes: "At most f of 3f + 1 replicas lie or crash. Nobody can speak in another's name. Clients do not lie.",
    roles: &[
        ("primary", "gives requests their numbers"),
        ("backup", "checks the primary, and executes"),
        ("changing view", "has left the primary, and waits for the next one"),
        ("client", "wants nothing just now"),
        ("asking", "a client that waits for answers"),
        ("gone", "has crashed and come back, and takes no part any more"),
    ],
    costs: &[
        ("messages between N replicas for a request", "(N−1) + (N−1)² + N(N−1): 24 for N = 4"),
        ("until a client has its answer", "5 message delays"),
        (
            "to go on to the next view",
            "a VIEW-CHANGE and a MISSING from each to each, what is missing, and N−1 NEW-VIEW",
        ),
    ],
    pseudocode: &[
        line("", "Client"),
        line(label::ASK, "upon READ or WRITE:  send REQUEST(c) to the primary"),
        line(label::ASK_ALL, "when there is no answer in time:  send it to all replicas"),
        line(label::COMPARE, "upon REPLY(r) from a replica:  note it"),
        line(label::BELIEVE, "    f + 1 replicas say r:  r is the answer"),
        line("", "Replica"),
        line(label::PRE_PREPARE, "primary, upon REQUEST(c), c new:  n := n + 1; send PRE-PREPARE(v, n, c) to all"),
        line(
            label::FORWARD,
            "another one, upon REQUEST(c) from a client:  send it to the primary, and watch whether it is executed",
        ),
        line(label::REPLY_AGAIN, "upon REQUEST(c), c executed:  send REPLY again"),
        line(
            label::PREPARE,
            "upon PRE-PREPARE(v, n, c) from the primary of v, once v has begun:  send PREPARE(v, n, c) to all",
        ),
        line(label::COUNT_PREPARES, "upon PREPARE(v, n, c):  note it"),
        line(
            label::PREPARED,
            "    2f backups say the same as the primary:  c is prepared; send COMMIT(v, n, c) to all",
        ),
        line(label::COUNT_COMMITS, "upon COMMIT(v, n, c):  note it"),
        line(label::COMMITTED, "    2f + 1 replicas say so, and c is prepared:  c is committed"),
        line(label::EXECUTE, "when all up to n are committed:  execute c; send REPLY to its client"),
        line("", "Checkpoints"),
        line(label::CHECKPOINT, "after every K requests:  send CHECKPOINT(n, digest of the state) to all"),
        line(label::COUNT_CHECKPOINTS, "upon CHECKPOINT(n, d):  note it"),
        line(label::STABLE, "    2f + 1 replicas say the same:  forget everything up to n"),
        line("", "Change of view"),
        line(
            label::VIEW_CHANGE,
            "when a request is not executed in time:  v := v + 1; send VIEW-CHANGE(v, all that is prepared)",
        ),
        line(label::COUNT_CHANGES, "upon VIEW-CHANGE(w, P), w later than v, or v not begun:  note it"),
        line(label::JOIN_CHANGE, "    f + 1 replicas want a later view:  do so too"),
        line(label::NEW_VIEW, "primary of v, upon 2f + 1 VIEW-CHANGEs for v:"),
        line(
            label::NEW_VIEW,
            "    O := for each number what was prepared in the latest view, else nothing; send NEW-VIEW(v, V, O)",
        ),
        line(label::REJECT, "upon NEW-VIEW(v, V, O), O not what follows from V:  go on to view v + 1"),
        line(label::ENTER, "    otherwise:  take O for the PRE-PREPAREs of v"),
        line("", "Catching up"),
        line(
            label::ASK_FOR,
            "upon a change of view, or when it lacks what others have executed:  send MISSING(next number) to all",
        ),
        line(label::TELL, "upon MISSING(n) from q:  send q everything executed from n on"),
        line(label::CATCH_UP, "upon EXECUTED(n, c) from f + 1 replicas:  execute c"),
    ],
    simplified: &[
        "A request stands for its digest, and signatures are not shown: a lying replica can order real requests differently, and hide \
         what it knows, but not invent requests or speak for others.",
        "The paper fetches the whole state where a replica lags behind. Here it gets the requests that it has missed.",
        "Replies do not come before a request is committed. The paper also sends them early, if the client can wait for 2f + 1.",
        "With other numbers than 3f + 1 replicas, as many must agree that any two groups have a correct replica in common.",
    ],
    parameters: &[
        Parameter::new("clients", "how many of the processes are clients", 1, 1..=3),
        Parameter::new(
            "timeout",
            "after how long without an answer a client asks all replicas, in ms",
            100,
            10..=100_000,
        ),
        Parameter::new("checkpoint", "K, how many requests lie between two checkpoints", 4, 1..=20),
    ],
    variants: &[
        Variant {
            id: "small-quorum",
            rule: "A request is prepared when 2f backups say the same as the primary.",
            instead: "f of them are enough.",
            breaks: "agreement",
        },
        Variant {
            id: "execute-prepared",
            rule: "A request is executed when 2f + 1 replicas have it prepared.",
            instead: "A replica executes what it has prepared itself.",
            breaks: "agreement",
        },
        Variant {
            id: "forget-prepared",
            rule: "A VIEW-CHANGE says what its sender has prepared.",
            instead: "It says nothing of that.",
            breaks: "agreement",
        },
        Variant {
            id: "first-reply",
            rule: "A client believes what f + 1 replicas say.",
            instead: "It believes the first answer.",
            breaks: "true answers",
        },
    ],
    processes: ProcessRange { min: 5, default: 5, max: 12 },
};
