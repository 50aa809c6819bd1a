//! The runs that come with the bully algorithm.

use super::Request::Start;
use super::card::CARD;
use crate::sim::prelude::*;

const FOLLOWS: &str = "everybody follows the highest";
const ELECTS: ExpectedOutcome = ExpectedOutcome::Holds { reached: &[FOLLOWS] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "figure",
            title: "The bully algorithm of the textbooks",
            headline: "F led the six and is down. C has noticed and asks D, E and F: who will lead?",
            look: "D and E answer, so C is out of the race, and each of them asks those above itself. E hears nothing from \
                   F, leads, and tells everybody below: 13 messages in all, 3 of them to a process that is down.",
            ..notice(led_by_nobody(6), 5, C).shows(2..17, ELECTS)
        },
        BuiltinScenario {
            id: "leader-crashes",
            title: "The leader crashes",
            headline: "D leads four processes and crashes. B is the first to notice: who will lead?",
            look: "C. B asks those above itself, and C answers: so B only waits. C asks D, hears nothing, and leads.",
            ..notice(Plan::new(&CARD).processes(4).at(ms(10)).crash(D), 20, B).shows(0..10, ELECTS)
        },
        BuiltinScenario {
            id: "next-in-line",
            title: "The next in line notices",
            headline: "E is down, and D is the first to notice: how many messages until everybody knows the new leader?",
            look: "One ELECTION, which nobody answers, and three COORDINATORs. Had A noticed first, it would be 19: every \
                   process would have asked all those above itself.",
            ..notice(led_by_nobody(5), 5, D).shows(2..8, ELECTS)
        },
        BuiltinScenario {
            id: "leader-returns",
            title: "A former leader recovers",
            headline: "D leads because E was down. Now E comes back: who will lead?",
            look: "E has nobody above itself to ask, so it leads at once and tells the others. That D did well does not \
                   matter. For one message delay both take themselves for the leader.",
            ..notice(led_by_nobody(5), 5, D).at(ms(60)).recover(E).shows(7..13, ELECTS)
        },
        BuiltinScenario {
            id: "winner-crashes",
            title: "The process that took over crashes",
            headline: "D has told A, B and C that it takes the election over, and crashes: how does it go on?",
            look: "The others wait for D's announcement until the timeout T′ is over, and start again. Now nobody above C \
                   answers.",
            ..notice(led_by_nobody(5), 5, A).at(ms(27)).crash(D).shows(16..60, ELECTS)
        },
        BuiltinScenario {
            id: "short-timeout",
            title: "An election with a short timeout",
            headline: "An answer takes 20 ms, and A waits for 15: what will it conclude?",
            look: "That everybody above is down. A leads, and soon B and C do too, although only D has crashed: the answers \
                   are still on their way. To take silence for a crash is right only if T is long enough.",
            ..notice(led_by_nobody(4).set("answer-timeout", 15), 5, A)
                .shows(4..18, ExpectedOutcome::Unpromised("one leader"))
        },
        BuiltinScenario {
            id: "divided",
            title: "An election in a divided network",
            headline: "A, B and C can no longer reach D, E and F, which leads. C asks them and hears nothing: what now?",
            look: "C leads its half, F the other. To C a link that is cut looks like a crash. Only a rule that needs more \
                   than half of all processes would keep C from leading.",
            ..notice(Plan::new(&CARD).processes(6).at(0).partition(&[&[A, B, C], &[D, E, F]]), 5, C)
                .shows(2..6, ExpectedOutcome::Unpromised("one leader"))
        },
        BuiltinScenario {
            id: "crossing",
            title: "Two announcements cross",
            headline: "D recovers and announces itself. C, which has not heard of that, does the same: whom will A follow?",
            look: "The one whose message comes last, here C, although C itself follows D by now. The textbooks' form \
                   assumes that nobody recovers during an election; in the paper the winner halts the others first.",
            ..notice(led_by_nobody(4), 5, C).at(ms(25)).recover(D).shows(5..11, ExpectedOutcome::Unpromised(FOLLOWS))
        },
        BuiltinScenario {
            id: "no-wait",
            title: "Leading without waiting for answers",
            headline: "B asks C, D and E whether they are up, and does not wait: who leads?",
            look: "B, and a moment later C and D, which were up all the time. With the rule on, B waits, gets two answers, \
                   and only D leads.",
            ..notice(led_by_nobody(5).variant("no-wait"), 5, B).shows(2..22, ExpectedOutcome::Violates("one leader"))
        },
        BuiltinScenario {
            id: "no-takeover",
            title: "Answering and doing nothing",
            headline: "C and D tell B that they are up, and leave it at that: when will there be a leader?",
            look: "Never: B waits for one of them, asks again, and gets the same answers. With the rule on, whoever \
                   answers takes the election over.",
            ..notice(led_by_nobody(5).variant("no-takeover"), 5, B).shows(7..20, ExpectedOutcome::Violates(FOLLOWS))
        },
        BuiltinScenario {
            id: "no-second-try",
            title: "Waiting for a process that has crashed",
            headline: "D has answered B and C, and crashes before it leads: what are they waiting for?",
            look: "For an announcement that will never come. With the rule on, they start again after the timeout T′, and C \
                   leads.",
            ..notice(led_by_nobody(5).variant("no-second-try"), 5, B)
                .at(ms(27))
                .crash(D)
                .shows(11..13, ExpectedOutcome::Violates(FOLLOWS))
        },
        BuiltinScenario {
            id: "no-recovery-election",
            title: "Coming back in silence",
            headline: "E comes back after a crash and waits to hear of a leader: who will tell it?",
            look: "Nobody: D leads and announced itself long ago, and only to the processes below. With the rule on, E \
                   starts an election and wins it.",
            ..notice(led_by_nobody(5).variant("no-recovery-election"), 5, D)
                .at(ms(60))
                .recover(E)
                .shows(7..9, ExpectedOutcome::Violates(FOLLOWS))
        },
    ]
}

/// The highest process, which leads at first, crashes at once.
fn led_by_nobody(processes: u16) -> Plan {
    Plan::new(&CARD).processes(processes).at(0).crash(ProcessId(processes - 1))
}

fn notice(plan: Plan, time: u64, process: ProcessId) -> Plan {
    plan.at(ms(time)).request(process, Start)
}
