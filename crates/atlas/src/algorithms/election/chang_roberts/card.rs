//! What Chang and Roberts' election assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "chang-roberts",
    name: "Chang–Roberts ring election",
    purpose: "Elects the process with the highest ID on a unidirectional ring.",
    sources: &[
        "E. Chang, R. Roberts: An Improved Algorithm for Decentralized Extrema-Finding in Circular Configurations of \
         Processes, Communications of the ACM 22(5), 1979",
        "G. Le Lann: Distributed Systems – Towards a Formal Approach, IFIP Congress, 1977",
        "N. Lynch: Distributed Algorithms, 1996, section 3.3 (the synchronous form, LCR)",
        "G. Coulouris, J. Dollimore, T. Kindberg, G. Blair: Distributed Systems, 5th edition, 2012, section 15.3",
        "A. Petrov: Database Internals, 2019, chapter 10",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::PerfectFifo,
    assumes: "Every process has a unique ID and knows its successor, but it doesn’t need to know the size of the ring. \
              Every process must stay up, because a single crash breaks the ring. Without FIFO channels, the right \
              leader is still elected, but leftover messages may start another election.",
    roles: &[
        ("idle", "isn’t participating, but may start an election"),
        ("participant", "has sent an ID around the ring and is waiting for the result"),
        ("follower", "knows the elected leader"),
        ("leader", "has received its own ID back, so that ID is the highest"),
    ],
    costs: &[
        (
            "ELECTION messages in the worst case with one initiator",
            "2N−1, when the initiator’s predecessor has the highest ID",
        ),
        (
            "ELECTION messages in the best case if every process initiates",
            "2N−1, when IDs increase in the direction of travel",
        ),
        ("ELECTION messages on average if every process initiates", "N·(1 + 1/2 + … + 1/N)"),
        (
            "ELECTION messages in the worst case if every process initiates",
            "N(N+1)/2, when IDs decrease in the direction of travel",
        ),
        ("ELECTED messages", "N"),
        ("time until the leader knows that it has won, if all processes start together", "N message delays"),
        ("worst-case time until the last message arrives, with one initiator", "3N−1 message delays"),
    ],
    pseudocode: &[
        line("", "upon start:  participant := false; leader := ⊥"),
        line(label::START, "upon START, not participant:"),
        line(label::START, "    participant := true; send ELECTION(id) to next"),
        line(label::ELECTION, "upon ELECTION(j):"),
        line(label::FORWARD, "    if j > id:  participant := true; send ELECTION(j) to next"),
        line(label::REPLACE, "    else if j < id and not participant:"),
        line(label::REPLACE, "        participant := true; send ELECTION(id) to next"),
        line(label::SWALLOW, "    else if j < id:  discard the message, because j can’t win"),
        line(label::WIN, "    else (j = id):  leader := id; indicate LEADER(id)"),
        line(label::WIN, "        send ELECTED(id) to next"),
        line(label::ELECTED, "upon ELECTED(j):  participant := false"),
        line(label::LEARN, "    if j ≠ id:  leader := j; indicate LEADER(j)"),
        line(label::LEARN, "        send ELECTED(j) to next"),
        line(label::DONE, "    else:  the election ends, because every process knows the leader"),
    ],
    simplified: &[
        "The paper’s algorithm ends when the highest process knows that it has won, so its message counts include only \
         ELECTION. Textbooks add a second trip around the ring, in which ELECTED messages announce the winner.",
        "LCR is the same algorithm in synchronous rounds. To see LCR, start all processes together and give every link \
         the same delay.",
        "There is no failure detector, so an election starts only when you request one. Messages to a \
         crashed process aren’t retransmitted, and a crashed successor isn’t skipped.",
    ],
    parameters: &[Parameter::new(
        "placement",
        "the order of IDs around the ring (0: increasing; 1: decreasing; 2: shuffled by the seed; 3: as in the example \
         by Coulouris et al.)",
        2,
        0..=3,
    )],
    variants: &[
        Variant {
            id: "no-swallow",
            rule: "A participant discards any ID that is lower than its own.",
            instead: "Lower IDs are forwarded too, so every candidate gets its own ID back and believes that it \
                      has won.",
            breaks: "one leader",
        },
        Variant {
            id: "duplicate-ids",
            rule: "Every process has a unique ID.",
            instead: "The processes in the second half of the ring reuse the IDs of those in the first half.",
            breaks: "one leader",
        },
        Variant {
            id: "forget-participant",
            rule: "A process sends its own ID at most once per election.",
            instead: "A process forgets that it is a participant and resends its ID whenever a lower one arrives.",
            breaks: "few messages",
        },
    ],
    processes: ProcessRange { min: 2, default: 5, max: 64 },
};
