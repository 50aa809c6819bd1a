//! The runs that come with Cristian's synchronisation.

use super::card::CARD;
use super::{Request, SERVER};
use crate::sim::prelude::*;

const MS: i64 = MILLISECOND as i64;

const READS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every client reads the time"] };
const READING_FAILS: ExpectedOutcome = ExpectedOutcome::Violates("reading within its error");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "symmetric",
            title: "Reading a server's clock",
            headline: "The answer says what the time was when it left: what does B set its clock to?",
            look: "RTT is 10 ms, and the answer took exactly half of it, so the server's time plus 5 ms is right to the \
                   microsecond. B does not know that: it says ± 4 ms, because each way might have taken as little as \
                   1 ms.",
            ..ask(by_hand(5).clock(B, -40 * MS, 0), 0, B).shows(2..4, READS)
        },
        BuiltinScenario {
            id: "asymmetric",
            title: "A question faster than its answer",
            headline: "RTT is 10 ms as before, but nearly all of it was the way back: how wrong is B now?",
            look: "B adds 5 ms where 9 would have been right, and is 4 ms behind: exactly RTT/2 − d_min, so no better bound \
                   can be given. Nothing that B can measure tells this run from the symmetric one.",
            ..delay_answer(ask(by_hand(1).clock(B, -40 * MS, 0), 0, B), 1_500, 8).shows(2..5, READS)
        },
        BuiltinScenario {
            id: "by-hand",
            title: "Try it: Cristian's algorithm",
            headline: "B is 30 ms behind and C 20 ms ahead: delay a message, and see whether B notices.",
            look: "Select a client; “ask for the time” is among its verbs. Delay the question or the answer while it is on \
                   its way: the error that the client states grows with RTT, and the reading stays within it. Whoever is \
                   ahead slows its clock, and goes back nowhere.",
            ..ask(by_hand(10).processes(3).clock(B, -30 * MS, 0).clock(C, 20 * MS, 0), 0, B)
                .shows(1..2, ExpectedOutcome::Holds { reached: &[] })
        },
        BuiltinScenario {
            id: "drift",
            title: "A clock that drifts",
            headline: "B's clock loses a hundredth of its time, C's gains as much: how often must they ask to stay within \
                       2 ms?",
            look: "Every 200 ms the clocks have gone wrong by 2 ms and are put right again, B with a step forward and C by \
                   running slower: the error is a saw. Half the period, half the teeth, twice the messages.",
            ..drifting().shows(8..60, READS)
        },
        BuiltinScenario {
            id: "wrong-server",
            title: "The server is wrong",
            headline: "The server's clock is a second behind: what do its clients make of it?",
            look: "They read it faithfully, each within its error, and are a second wrong themselves: their clocks run slow \
                   until they have lost it. To agree with a server is not to know the time; that is why NTP asks several.",
            ..by_hand(10).set("period", 100).processes(3).clock(SERVER, -1_000 * MS, 0).shows(6..30, READS)
        },
        BuiltinScenario {
            id: "late-answer",
            title: "Two questions, one answer",
            headline: "The answer to B's first question arrives 6 ms after its second: what may B make of it?",
            look: "Nothing: it would have to be counted from the first question, and that is too long ago. The number in the \
                   answer tells B so. The answer to the second question comes 4 ms later and is good.",
            ..late_answer(by_hand(5)).shows(4..8, READS)
        },
        BuiltinScenario {
            id: "bad-wifi",
            title: "Reading the time over bad Wi-Fi",
            headline: "A tenth of the messages is lost and the delays vary: do the clients ever get the time?",
            look: "Some day a round trip is quick enough, and that one reading is as good as its RTT is short: a client can \
                   tell a good reading from a bad one. Answers that come after the next question are dropped.",
            ..Plan::new(&CARD)
                .processes(4)
                .network(wifi())
                .clock(B, -25 * MS, 50)
                .clock(C, 15 * MS, -50)
                .shows(12..70, READS)
        },
        BuiltinScenario {
            id: "use-server-time",
            title: "Setting the clock to the answer",
            headline: "B sets its clock to the time that the answer says: will it be right?",
            look: "By the 5 ms that the answer was on its way, and its stated error is 4 ms. With the rule on, B adds half \
                   of RTT.",
            ..ask(by_hand(5).variant("use-server-time").clock(B, -40 * MS, 0), 0, B).shows(2..4, READING_FAILS)
        },
        BuiltinScenario {
            id: "step-back",
            title: "Correcting a clock that is ahead",
            headline: "B learns that its clock is 40 ms ahead, and sets it right at once: is that safe?",
            look: "What B does next gets an earlier time than what it did before, and a file that was written later looks \
                   older. With the rule on, B's clock runs slower for a while.",
            ..ask(by_hand(5).variant("step-back").clock(B, 40 * MS, 0), 0, B)
                .shows(2..4, ExpectedOutcome::Violates("time never goes back"))
        },
        BuiltinScenario {
            id: "accept-old-reply",
            title: "The answer to the first question",
            headline: "The answer to B's first question arrives 6 ms after its second: how long was it on its way?",
            look: "36 ms, but B counts 6, from its second question, and believes a time that is 28 ms old. Its stated error \
                   is 2 ms. With the rule on, the numbers of question and answer must be the same.",
            ..late_answer(by_hand(5).variant("accept-old-reply")).shows(4..8, READING_FAILS)
        },
    ]
}

/// Clients ask when they are told to, and every message takes `ms` milliseconds.
fn by_hand(ms: u64) -> Plan {
    let plan = Plan::new(&CARD).set("period", 0);
    let network = Network { delay: DelayDistribution::Constant { micros: ms * MILLISECOND }, ..plan.network };
    plan.network(network)
}

fn ask(plan: Plan, ms: u64, process: ProcessId) -> Plan {
    plan.at(ms * MILLISECOND).request(process, Request::Ask)
}

/// The server's first answer to B takes `by` longer.
fn delay_answer(plan: Plan, at: u64, by: u64) -> Plan {
    let message = MessageId { from: SERVER, to: B, nth: 0, copy: 0 };
    plan.then(When::At(Time(at)), Action::Fault(Fault::Delay { message, micros: by * MILLISECOND }))
}

/// Without an answer B asks anew after 30 ms; 6 ms later the old answer is there.
fn late_answer(plan: Plan) -> Plan {
    delay_answer(ask(plan, 0, B), 6 * MILLISECOND, 26)
}

fn drifting() -> Plan {
    let plan = by_hand(5).set("period", 200).set("drift-bound", 10_000).processes(3);
    plan.clock(B, 0, -10_000).clock(C, 0, 10_000)
}

fn wifi() -> Network {
    Network::preset("bad-wifi").expect("the preset is listed")
}
