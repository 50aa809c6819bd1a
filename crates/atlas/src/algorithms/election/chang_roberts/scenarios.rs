//! The runs that come with Chang and Roberts' election.

use super::Request;
use super::card::CARD;
use crate::algorithms::script::with_fault;
use crate::sim::prelude::*;

/// Values of the parameter `placement`.
const RISING: i64 = 0;
const FALLING: i64 = 1;
const SHUFFLED: i64 = 2;
const FIGURE: i64 = 3;

const ELECTS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["everyone knows the leader"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "figure",
            title: "Election on a ring",
            headline: "Process 17 has started an election, and the greatest identifier met so far is 24: what will 28 do \
                       with it?",
            look: "B, which is 24, has put its own identifier in the place of 17, and C, which is 1, has passed it on. D, \
                   which is 28, will do what B did. Then 28 travels once around the ring: only when it comes home does D \
                   know that nobody is greater, and the second lap tells the others.",
            ..start(ring(8, FIGURE), 0, A).shows(3..21, ELECTS)
        },
        BuiltinScenario {
            id: "furthest-start",
            title: "Ring election with one starter",
            headline: "B starts, and the greatest identifier is right behind it: how many messages until the ring is \
                       still?",
            look: "Four hops until B's identifier reaches A, which is greater; five until A's own is back; five more to \
                   tell everybody. 3N−1 is the most that a single starter can cost.",
            ..start(ring(5, FALLING), 0, B).shows(5..16, ELECTS)
        },
        BuiltinScenario {
            id: "best-case",
            title: "All start, identifiers rise",
            headline: "All six start at once and every identifier meets a greater one at its first hop: how many messages \
                       are left after one delay?",
            look: "One. Everybody is a participant, so five identifiers are swallowed where they arrive and only F's \
                   travels on: 2N−1 ELECTION messages. With all starting in lock step this is LCR, and F knows that it \
                   leads after N rounds.",
            ..all_start(ring(6, RISING)).shows(6..24, ELECTS)
        },
        BuiltinScenario {
            id: "worst-case",
            title: "All start, identifiers fall",
            headline: "The same six, placed the other way round: which identifier travels how far?",
            look: "Each meets only smaller processes until it reaches A, the greatest: F's goes one hop, E's two, A's all \
                   six. That makes N(N+1)/2 ELECTION messages instead of 2N−1, after the same number of delays.",
            ..all_start(ring(6, FALLING)).shows(9..34, ELECTS)
        },
        BuiltinScenario {
            id: "three-starters",
            title: "Three elections at once",
            headline: "A, D and G start at different times on a shuffled ring: can they elect different leaders?",
            look: "Follow one identifier: it ends at the first process that is greater, which has sent its own or does so \
                   now. So all that remains of three elections is one identifier on its way, and the swallowed ones are \
                   marked where they fell.",
            ..[(0, 0), (5, 3), (18, 6)]
                .into_iter()
                .fold(ring(9, SHUFFLED), |plan, (ms, process)| start(plan, ms, ProcessId(process)))
                .shows(9..31, ELECTS)
        },
        BuiltinScenario {
            id: "open-ring",
            title: "A crash during a ring election",
            headline: "The only message is on its way to D when D crashes: who will lead?",
            look: "Nobody. The identifier is gone, and A, B and C stay participants and wait for ever: none of them can tell \
                   a lost message from a slow one. Starting anew needs a timeout, and skipping D a way to know that it is \
                   down.",
            ..with_fault(start(ring(6, RISING), 0, A), 25, Fault::Crash { process: D })
                .shows(5..6, ExpectedOutcome::Blocks("everyone knows the leader"))
        },
        BuiltinScenario {
            id: "no-swallow",
            title: "Passing on every identifier",
            headline: "Every identifier is passed on, however small: what does its owner conclude when it comes home?",
            look: "Each process sees its own identifier again and takes itself for elected. With the rule on, only the \
                   greatest can come home, because every other one meets a greater process on its way.",
            ..all_start(ring(4, RISING).variant("no-swallow")).shows(9..30, ExpectedOutcome::Violates("one leader"))
        },
        BuiltinScenario {
            id: "duplicate-ids",
            title: "Two equal identifiers",
            headline: "C has the same identifier as A: what does it conclude when A's message arrives?",
            look: "C reads its own identifier, takes it for the one that it sent, and leads; the same happens to A. Neither \
                   can know better. Among processes that are all alike no deterministic algorithm elects one; that \
                   takes coins.",
            ..all_start(ring(4, FALLING).variant("duplicate-ids")).shows(8..18, ExpectedOutcome::Violates("one leader"))
        },
        BuiltinScenario {
            id: "forget-participant",
            title: "Joining an election twice",
            headline: "A puts its identifier on the ring again for every smaller one that arrives: is that dangerous?",
            look: "Not for the outcome: A leads, and only A. But it takes the lead five times, and each of the smaller \
                   identifiers costs another lap of its own. With the rule on they are swallowed.",
            ..all_start(ring(5, FALLING).variant("forget-participant"))
                .shows(10..66, ExpectedOutcome::Violates("few messages"))
        },
    ]
}

fn ring(processes: u16, placement: i64) -> Plan {
    Plan::new(&CARD).processes(processes).set("placement", placement)
}

fn start(plan: Plan, ms: u64, process: ProcessId) -> Plan {
    plan.at(ms * MILLISECOND).request(process, Request::Start)
}

fn all_start(plan: Plan) -> Plan {
    ProcessId::all(plan.processes).fold(plan, |plan, process| start(plan, 0, process))
}
