//! The runs that come with the lock with a lease.

use super::Request::Update;
use super::card::CARD;
use crate::sim::prelude::*;

const DONE: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every update is done"] };
const LOST: ExpectedOutcome = ExpectedOutcome::Violates("no update is lost");

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "in-turn",
            title: "Two clients update one file",
            headline: "C and D both want to add 1 to the same number: why does neither spoil the other's work?",
            look: "D finds the lock taken and asks again until C has given it back. So D reads the number that C has written. \
                   Without a lock both could read 0, and both write 1.",
            ..update(update(plan(), 0, C), 5, D).shows(5..25, DONE)
        },
        BuiltinScenario {
            id: "paused-client",
            title: "A client is paused while it has the lock",
            headline: "C has the lock and is paused until D has had it too. Now C goes on: what becomes of the file?",
            look: "C does not notice that time has passed, and writes as if it still had the lock. The storage has seen D's \
                   token 2 and refuses C's token 1. C begins again, and in the end both updates count.",
            ..paused(plan(), 280).shows(18..29, DONE)
        },
        BuiltinScenario {
            id: "holder-crashes",
            title: "A client crashes with the lock",
            headline: "C crashes while it has the lock, and D wants it: how long does D wait?",
            look: "Until C's lease has run out. The service cannot tell a crash from a long pause, so it waits the same time for \
                   both. A short lease frees the lock sooner, and takes it from a slow client sooner too.",
            ..update(update(plan(), 0, C).at(ms(45)).crash(C), 50, D).shows(6..23, DONE)
        },
        BuiltinScenario {
            id: "between-read-and-write",
            title: "An old write between a read and a write",
            headline: "D has read the file and not yet written it. Now C, whose lease is over, writes: does it do harm?",
            look: "No: the storage noted token 2 when D read the file, so C's token 1 is too old already. Had it noted only \
                   tokens of writes, D would have written over what C had just stored.",
            ..paused(plan(), 205).shows(13..32, DONE)
        },
        BuiltinScenario {
            id: "late-write",
            title: "The clock was right, and the message is late",
            headline: "C looks at its clock before it writes: its lease goes on. Is its write safe?",
            look: "No: the message takes so long that the lease is over when it arrives, and D has written meanwhile. A \
                   client can check its own clock, not when its message will arrive. Only the storage can check that.",
            ..late(plan()).shows(7..28, DONE)
        },
        BuiltinScenario {
            id: "clock-checked",
            title: "A client that looks at its clock",
            headline: "C was paused until its lease was over. Here it looks at its clock before it writes: what does it do?",
            look: "It writes nothing, and asks for the lock again. That saves a message that would be refused. It is no \
                   protection: “The clock was right, and the message is late” shows why.",
            ..paused(plan().set("check-clock", 1), 280).shows(17..27, DONE)
        },
        BuiltinScenario {
            id: "service-restarts",
            title: "The lock service forgets who has the lock",
            headline: "A crashes while C has the lock, and comes back without knowing it: what does it tell D?",
            look: "That the lock is taken. Nobody may have it, but somebody may, and after one lease it is certain that nobody \
                   has. Here C gives it back before that, and shows the latest token, which A has on its disk.",
            ..restart(plan()).shows(8..24, DONE)
        },
        BuiltinScenario {
            id: "no-lease",
            title: "A lock without a lease",
            headline: "C crashes with a lock that it may keep as long as it likes: when does D get it?",
            look: "Never. D asks again and again, and the service waits for a client that is gone. With the rule on, the lock \
                   is free after 150 ms.",
            ..update(update(plan().variant("no-lease").set("retry", 200), 0, C).at(ms(45)).crash(C), 50, D)
                .shows(6..41, ExpectedOutcome::Violates("every update is done"))
        },
        BuiltinScenario {
            id: "no-fencing",
            title: "A lock without fencing tokens",
            headline: "C was paused, and D has had the lock and written 1. C goes on and writes, too: what stands in the file?",
            look: "1, after two updates. C read 0 before its pause, and writes 1 over D's 1. The lock service did nothing wrong: \
                   a lease alone cannot protect the file.",
            ..paused(plan().variant("no-fencing"), 280).shows(18..22, LOST)
        },
        BuiltinScenario {
            id: "fence-writes-only",
            title: "Tokens of readers are not noted",
            headline: "D has read 0 with token 2, and the storage has noted nothing. C writes 1 with token 1: who loses?",
            look: "C. Its write is taken, because no greater token has written yet. D writes 1 over it, for D has read 0. With \
                   the rule on, D's reading alone shuts C out.",
            ..paused(plan().variant("fence-writes-only"), 205).shows(13..22, LOST)
        },
        BuiltinScenario {
            id: "forget-tokens",
            title: "Tokens begin at 1 again",
            headline: "C has written with token 1. The service restarts, and lends the lock to D with token 1: what happens?",
            look: "The storage takes D's write for a copy of C's and stores nothing, but says that it has. A fencing token must \
                   never come twice, so it has to be on disk before it is given away.",
            ..update(restart_later(plan().variant("forget-tokens")), 270, D).shows(13..22, LOST)
        },
        BuiltinScenario {
            id: "lend-after-restart",
            title: "The service lends too soon",
            headline: "A has forgotten that C has the lock. D asks: what does A say?",
            look: "That the lock is free. Now C and D both believe that they have it. Thanks to the tokens no update is lost, \
                   but one of them works in vain.",
            ..restart(plan().variant("lend-after-restart"))
                .shows(8..21, ExpectedOutcome::Violates("one lease at a time"))
        },
    ]
}

fn plan() -> Plan {
    Plan::new(&CARD)
}

fn update(plan: Plan, time: u64, client: ProcessId) -> Plan {
    plan.at(ms(time)).request(client, Update)
}

/// C is paused at its work until this time. Its lease runs out, and D asks for the lock.
fn paused(plan: Plan, until: u64) -> Plan {
    update(update(plan, 0, C).at(ms(50)).pause(C), 165, D).at(ms(until)).resume(C)
}

/// C looks at its clock, and then its WRITE takes 200 ms. D asks for the lock when C's lease is over.
fn late(plan: Plan) -> Plan {
    let write = MessageId { from: C, to: B, nth: 1, copy: 0 };
    let plan = update(plan.set("check-clock", 1).set("retry", 250), 0, C);
    update(plan.at(ms(75)).delay(write, ms(200)), 165, D)
}

/// The service crashes while C has the lock, and D asks when it is back.
fn restart(plan: Plan) -> Plan {
    update(update(plan, 0, C).at(ms(45)).crash(A).at(ms(50)).recover(A), 55, D)
}

/// The service crashes when C has given the lock back.
fn restart_later(plan: Plan) -> Plan {
    update(plan, 0, C).at(ms(110)).crash(A).at(ms(115)).recover(A)
}
