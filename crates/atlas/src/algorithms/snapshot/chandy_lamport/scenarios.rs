//! The runs that come with Chandy and Lamport's snapshot.

use super::card::CARD;
use crate::sim::prelude::*;

/// The places among the requests on offer.
const SNAPSHOT: u8 = 0;
const PAY_NEXT: u8 = 1;

const COMPLETES: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every snapshot completes"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "two-banks",
            title: "A snapshot while money moves",
            headline: "A pays 50 to B; B records its balance of 100 before they arrive: where in the snapshot are the 50?",
            look: "On the channel. A recorded 50, having paid. B recorded 100 and then received 50 before A's marker came: \
                   that payment was on its way when the snapshot was taken, so B writes it down as the state of the channel \
                   from A. 50 and 100 and 50 make 200.",
            ..snapshot(pay(by_hand(2), 0, A, 50), 5, B).shows(4..6, COMPLETES)
        },
        BuiltinScenario {
            id: "one-token",
            title: "A snapshot of one token",
            headline: "A records that it holds the only token, and passes it on a moment later: can B record it as well?",
            look: "The marker is ahead of the token on the same channel, and channels keep order. So B records “no token” \
                   before the token arrives, and the channel as empty, because its marker has come. This is the paper's first \
                   example; without the marker the token would be there twice, or not at all.",
            ..pay(snapshot(by_hand(2).set("money", 1).set("holders", 1), 0, A), 1, A, 1).shows(3..6, COMPLETES)
        },
        BuiltinScenario {
            id: "never-was",
            title: "Did the recorded state ever exist?",
            headline: "A records 100, B records 80, and 20 are on their way from B to A: at which moment of this run was \
                       that so?",
            look: "At none. When B paid its 20, A had already paid 30. But A's payment and B's are concurrent: nobody could \
                   tell had B paid first, and then the recorded state would have been passed through. That is all that a \
                   snapshot promises, and it is enough for whatever stays true once it is true.",
            ..pay(pay(snapshot(by_hand(2), 0, A), 1, A, 30), 5, B, 20).shows(4..8, COMPLETES)
        },
        BuiltinScenario {
            id: "two-start",
            title: "Two processes start a snapshot",
            headline: "A and C start a snapshot at the same time while all four pay one another: is it one snapshot or two?",
            look: "One. Whoever has recorded already only closes the channel on which a marker comes. The lanes change their \
                   tint where they record, and every payment that crosses from the old tint to the new is in a channel's \
                   state. Twelve markers, one for each channel, and the sum is 400.",
            ..snapshot(snapshot(Plan::new(&CARD).processes(4), 25, A), 25, C).shows(12..39, COMPLETES)
        },
        BuiltinScenario {
            id: "token-ring",
            title: "A snapshot on a ring",
            headline: "One token goes around a ring while C takes a snapshot: what must the recorded states and channels \
                       contain?",
            look: "Exactly one token, in a state or on a channel. The marker follows the token around the ring or is \
                   followed by it, and never overtakes. Five channels, five markers, and C is done when its own comes home.",
            ..token_ring().shows(9..21, COMPLETES)
        },
        BuiltinScenario {
            id: "is-it-over",
            title: "Detecting the end with snapshots",
            headline: "A takes two snapshots to find out whether all payments have arrived: what do they say?",
            look: "The first finds 80 on channels: not yet. The second finds every channel empty, and nobody pays by itself any \
                   more. That has come to stay, so it is still so when A learns of it. A single look at all balances \
                   could not have told, for it does not see the channels.",
            ..snapshot(snapshot(Plan::new(&CARD).set("payments", 2), 14, A), 70, A).shows(8..27, COMPLETES)
        },
        BuiltinScenario {
            id: "overtaking",
            title: "A snapshot without FIFO links",
            headline: "Nothing is broken but the order on the links: what does a marker that overtakes a payment do to \
                       the sum?",
            look: "A marker that overtakes a payment closes the channel too early, and the payment is missing. A payment that \
                   overtakes a marker is received before the cut although it was made after it, and counts twice. The \
                   algorithm is right; its assumption is not met.",
            ..overtaking().shows(14..38, ExpectedOutcome::Unpromised("money is conserved"))
        },
        BuiltinScenario {
            id: "marker-late",
            title: "A payment ahead of the marker",
            headline: "A records 100 and pays 1 before it sends the marker: who counts that coin?",
            look: "Both. A recorded it, and B received it before the marker and so before it recorded. The cut contains a \
                   receipt without its payment: no order of events leads to such a state.",
            ..snapshot(by_hand(2).variant("marker-late"), 0, A).shows(2..6, ExpectedOutcome::Violates("consistent cut"))
        },
        BuiltinScenario {
            id: "no-channel-recording",
            title: "A snapshot of balances only",
            headline: "Two banks hold 200 together, and each records its own balance: what do the two records add up \
                       to?",
            look: "150 of 200. Every process recorded its own state correctly and the cut is consistent; what was on its way \
                   belongs to the state of the whole as well.",
            ..snapshot(pay(by_hand(2).variant("no-channel-recording"), 0, A, 50), 5, B)
                .shows(3..6, ExpectedOutcome::Violates("channel states"))
        },
        BuiltinScenario {
            id: "late-recording",
            title: "When to record the balance",
            headline: "B hears of the snapshot from A and pays C 40 before C's marker has come: which balance does it record?",
            look: "100 would be right, for that is what it had when A's marker came. It records 60, and C, whose marker from B \
                   came before the money, does not record the 40 on the channel.",
            ..pay(snapshot(by_hand(3).variant("late-recording"), 0, A), 15, B, 40)
                .shows(6..10, ExpectedOutcome::Violates("money is conserved"))
        },
    ]
}

/// Nobody pays but when asked to.
fn by_hand(processes: u16) -> Plan {
    Plan::new(&CARD).processes(processes).set("payments", 0)
}

fn request(plan: Plan, ms: u64, process: ProcessId, offer: u8, argument: u32) -> Plan {
    plan.then(When::At(Time(ms * MILLISECOND)), Action::Request { process, offer, argument })
}

fn snapshot(plan: Plan, ms: u64, process: ProcessId) -> Plan {
    request(plan, ms, process, SNAPSHOT, 0)
}

fn pay(plan: Plan, ms: u64, process: ProcessId, amount: u32) -> Plan {
    request(plan, ms, process, PAY_NEXT, amount)
}

/// Whoever has the token passes it on after 5 ms; C starts in between.
fn token_ring() -> Plan {
    let plan = by_hand(5).set("ring", 1).set("money", 1).set("holders", 1);
    let pass = |plan, (ms, process)| pay(plan, ms, ProcessId(process), 1);
    let plan = snapshot([(0, 0), (15, 1), (30, 2)].into_iter().fold(plan, pass), 38, C);
    [(45, 3), (60, 4), (75, 0), (90, 1)].into_iter().fold(plan, pass)
}

fn overtaking() -> Plan {
    let reordering = Network::preset("reordering").expect("the preset is listed");
    snapshot(Plan::new(&CARD).network(reordering).set("pace", 5).set("payments", 5), 12, A)
}
