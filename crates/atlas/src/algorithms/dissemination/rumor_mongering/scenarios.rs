//! The runs that come with rumour mongering.

use super::card::CARD;
use crate::algorithms::script::at;
use crate::sim::prelude::*;

const LEARN: u8 = 0;
const DELETE: u8 = 1;

const PUSH: i64 = 0;
const PULL: i64 = 1;
const PUSH_PULL: i64 = 2;

fn request(process: u16, offer: u8, rumor: u32) -> Action {
    Action::Request { process: ProcessId(process), offer, argument: rumor }
}

/// `count` processes, and A learns rumour 1 at once.
fn rumor(count: u16, seed: u64, mode: i64) -> Plan {
    let network =
        Network { delay: DelayDistribution::Uniform { min: 8 * MILLISECOND, max: 20 * MILLISECOND }, ..quiet() };
    Plan::new(&CARD).processes(count).seed(seed).network(network).set("mode", mode).then(at(0), request(0, LEARN, 1))
}

fn quiet() -> Network {
    Network { fifo: false, ..Network::reliable(DelayDistribution::Constant { micros: 10 * MILLISECOND }) }
}

fn lossy(thousandths: u16) -> Network {
    Network {
        delay: DelayDistribution::Exponential { min: 4 * MILLISECOND, mean: 8 * MILLISECOND },
        loss: thousandths,
        ..quiet()
    }
}

/// Every fifth process but A crashes, one after the other from 100 ms on.
fn with_crashes(mut plan: Plan) -> Plan {
    for (order, process) in (4..plan.processes).step_by(5).enumerate() {
        let crash = Fault::Crash { process: ProcessId(process) };
        plan = plan.then(at(100 + 10 * order as u64), Action::Fault(crash));
    }
    plan
}

pub fn scenarios() -> Vec<BuiltinScenario> {
    const ALL_KNOW: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["everyone knows"] };
    vec![
        BuiltinScenario {
            id: "one-rumour",
            title: "One rumour, eight processes",
            headline: "A tells one random process a round; how many rounds until all eight know?",
            look: "The infective ring spreads from A. The answer STALE tells a process that its partner knew already; \
                   after two of them in a row it loses interest, and its ring is dotted.",
            ..rumor(8, 6, PUSH).shows(14..2_000, ALL_KNOW)
        },
        BuiltinScenario {
            id: "fan-out",
            title: "Gossip with three partners a round",
            headline: "Three partners a round: is it three times as fast?",
            look: "Every round sends three rays at once. Set the fan-out to 1 and to 2 and compare the number of rounds, \
                   and of messages that told nobody anything.",
            ..rumor(24, 6, PUSH).set("fan-out", 3).shows(12..4_000, ALL_KNOW)
        },
        BuiltinScenario {
            id: "push-tail",
            title: "Push gossip",
            headline: "Whoever knows the rumour tells one random process a round: what takes longer, the first half or \
                       the last few?",
            look: "The number of those who know doubles at first. At the end nearly every push meets somebody who \
                   knows: each round a susceptible process is missed with probability 1/e.",
            ..rumor(32, 1, PUSH).set("phase", 0).set("k", 8).shows(40..8_000, ALL_KNOW)
        },
        BuiltinScenario {
            id: "pull-tail",
            title: "Pull gossip",
            headline: "Each round everybody asks one random process, and only one knows the rumour: when does it \
                       spread fastest?",
            look: "At first nearly every request meets somebody who knows nothing either. Once half know, the \
                   susceptible share is squared with every round.",
            ..rumor(32, 2, PULL).set("phase", 0).set("rounds", 16).shows(70..8_000, ALL_KNOW)
        },
        BuiltinScenario {
            id: "loss-and-crashes",
            title: "Gossip under loss and crashes",
            headline: "Thirty per cent loss and thirteen crashes: does every living process hear it?",
            look: "Nothing is repeated and nobody is waited for; the rumour simply takes another way. Compare the \
                   number of rounds with a run without faults.",
            ..with_crashes(rumor(64, 1, PUSH_PULL).network(lossy(300)).set("k", 6)).shows(300..20_000, ALL_KNOW)
        },
        BuiltinScenario {
            id: "two-hundred",
            title: "Gossip among two hundred",
            headline: "Twenty-five times as many processes as in the first picture: how many more rounds?",
            look: "Push starts the epidemic and pull ends it. The number of rounds grows with the logarithm of the \
                   number of processes, the number of messages hardly faster than that number.",
            ..rumor(200, 1, PUSH_PULL).set("rounds", 6).set("k", 4).shows(900..30_000, ALL_KNOW)
        },
        BuiltinScenario {
            id: "residue",
            title: "When gossip stops",
            headline: "Each process stops telling as soon as it meets one that knew already: will everybody hear the \
                       rumour?",
            look: "The rumour dies out while some rings are still empty: with k = 1 about one in five. Raise k to 2 and \
                   to 3, and watch the residue against the number of messages.",
            ..rumor(64, 6, PUSH).set("k", 1).shows(150..8_000, ExpectedOutcome::Blocks("everyone knows"))
        },
        BuiltinScenario {
            id: "blind",
            title: "Gossip without feedback",
            headline: "No STALE comes back: each process just tells it four times and stops. Does everybody hear it?",
            look: "Nobody learns whether a push was news, so everybody loses interest after k rounds, needed or not. Set \
                   feedback to 1 and compare the number of messages, and of those who never hear it.",
            ..rumor(16, 1, PUSH).set("feedback", 0).set("k", 4).shows(14..1_000, ALL_KNOW)
        },
        BuiltinScenario {
            id: "death-certificate",
            title: "Deleting a rumour",
            headline: "A deletes the rumour while the others still spread it. Does it come back?",
            look: "The certificate †r1 spreads as a rumour does, and outranks every old copy that it meets.",
            ..deletion().shows(30..4_000, ALL_KNOW)
        },
        BuiltinScenario {
            id: "fixed-peer",
            title: "Gossip with fixed partners",
            headline: "Every process keeps the partner of its first round: will everybody hear the rumour?",
            look: "The partners form a few fixed paths. A process that is nobody's partner is never called on, however \
                   long the others go on.",
            ..rumor(12, 1, PUSH)
                .set("k", 6)
                .variant("fixed-peer")
                .shows(20..4_000, ExpectedOutcome::Violates("everyone knows"))
        },
        BuiltinScenario {
            id: "too-early",
            title: "Telling only one partner",
            headline: "Everybody tells it once and turns away. How far does the rumour get?",
            look: "Each infective process brings forth at most one other, and a process that calls on one who knows \
                   brings forth none: the chain breaks soon.",
            ..rumor(24, 3, PUSH)
                .set("k", 6)
                .variant("too-early")
                .shows(10..4_000, ExpectedOutcome::Violates("everyone knows"))
        },
        BuiltinScenario {
            id: "resurrect",
            title: "Deleting without a trace",
            headline: "A deletes the rumour and keeps nothing. What does the next push to A bring?",
            look: "To A the old copy is news: it delivers the rumour again and spreads it.",
            ..deletion().variant("resurrect").shows(30..4_000, ExpectedOutcome::Violates("no resurrection"))
        },
    ]
}

/// A learns a rumour, and deletes it when some have heard it.
fn deletion() -> Plan {
    rumor(9, 7, PUSH).set("k", 4).then(at(170), request(0, DELETE, 1))
}
