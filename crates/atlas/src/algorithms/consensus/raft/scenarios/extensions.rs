//! Runs with clients that repeat their writes, with snapshots, and with servers that join and leave.

use super::Script;
use crate::sim::prelude::*;

const ALL_WELL: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["a leader exists", "applied everywhere"] };

impl Script {
    /// A client that had no answer sends its write again.
    fn repeat(self, ms: u64, process: ProcessId, x: u32) -> Script {
        self.at(ms, Action::Request { process, offer: 2, argument: x })
    }

    /// Asks the leader to make the first `count` servers the members.
    fn members(self, ms: u64, leader: ProcessId, count: u32) -> Script {
        self.at(ms, Action::Request { process: leader, offer: 3, argument: count })
    }

    fn set(self, name: &'static str, value: i64) -> Script {
        self.with(|plan| plan.set(name, value))
    }

    fn variant(self, id: &'static str) -> Script {
        self.with(|plan| plan.variant(id))
    }
}

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "write-again",
            title: "A write without an answer",
            headline: "A took x=1 and crashed, and its client knows nothing. May it send x=1 again?",
            look: "Yes. B had x=1 already, and another client has written x=2 since. B recognises the client's write, so that it \
                   takes effect once, and x stays 2.",
            ..asked_again().0.shows(26..34, ALL_WELL)
        },
        BuiltinScenario {
            id: "no-sessions",
            title: "A write that is done twice",
            headline: "x=1 was written, and then x=2. The first client had no answer and sends x=1 again: what is x now?",
            look: "1 again, and the second client's write is gone. With the rule on, the servers know whose write it is, and that it is \
                   done.",
            ..asked_again().variant("no-sessions").0.shows(26..34, ExpectedOutcome::Violates("executed once"))
        },
        BuiltinScenario {
            id: "snapshot",
            title: "Entries that are gone",
            headline: "C lacks three entries, and A has replaced them by a snapshot: what will A send?",
            look: "The snapshot: what x is, and which entry was the last. C goes on from there, as if it had applied all of them.",
            ..forgetful(3, 3)
                .election(10, A)
                .isolate(45, &[C])
                .writes(50, A, &[1, 2, 3])
                .heal(100)
                .write(110, A, 4)
                .0
                .shows(19..29, ALL_WELL)
        },
        BuiltinScenario {
            id: "forget-clients",
            title: "A snapshot without the clients",
            headline: "B has crashed and goes on from its snapshot, which says only what x is. Now a client repeats x=1: what will B do?",
            look: "Write it again, because the snapshot does not say whose writes are done. With the rule on, it does.",
            ..forgetful(3, 2)
                .set("sessions", 1)
                .variant("forget-clients")
                .election(10, A)
                .write(45, A, 1)
                .write(70, A, 2)
                .write(95, A, 3)
                .crash(110, B)
                .recover(115, B)
                .election(130, B)
                .repeat(160, B, 1)
                .0
                .shows(31..41, ExpectedOutcome::Violates("executed once"))
        },
        BuiltinScenario {
            id: "trim-uncommitted",
            title: "A snapshot of too much",
            headline: "B has x=2 from A, and nobody else has. B makes a snapshot of its whole log: what can go wrong?",
            look: "The others elect C, and put x=4 where B has x=2. B cannot take it back, because its snapshot has it. With the rule on, \
                   B keeps x=2 out of it until it is committed.",
            ..forgetful(5, 2)
                .variant("trim-uncommitted")
                .election(10, A)
                .write(45, A, 1)
                .isolate(70, &[A, B])
                .write(75, A, 2)
                .election(100, C)
                .write(140, C, 4)
                .0
                .shows(29..45, ExpectedOutcome::Violates("state machine safety"))
        },
        BuiltinScenario {
            id: "three-to-five",
            title: "From three servers to five",
            headline: "A, B and C decide, and D and E shall join: who decides in the meantime?",
            look: "Both groups: it takes two of the three, and three of the five. Once that is committed, the leader goes on to the five \
                   alone. At no time can two groups decide without each other.",
            ..joining(3).election(10, A).write(45, A, 1).members(80, A, 5).write(160, A, 2).0.shows(26..60, ALL_WELL)
        },
        BuiltinScenario {
            id: "leader-leaves",
            title: "A leader that has to go",
            headline: "E leads, and from now on only A, B and C shall decide: how long does E go on?",
            look: "Until that is committed, by majorities without E. Then it steps down, and asks for no more votes.",
            ..joining(5)
                .election(10, E)
                .write(45, E, 1)
                .members(80, E, 3)
                .election(150, E)
                .election(160, A)
                .write(200, A, 2)
                .0
                .shows(27..80, ALL_WELL)
        },
        BuiltinScenario {
            id: "switch-at-once",
            title: "Five servers at once",
            headline: "C, D and E know that five decide now. A and B still believe that three do: how many leaders can there be?",
            look: "Two in one term: D with three of five votes, and A with two of three. With the rule on, D would also need two of A, B \
                   and C.",
            ..joining(3)
                .variant("switch-at-once")
                .election(10, C)
                .isolate(45, &[A, B])
                .members(50, C, 5)
                .election(90, D)
                .election(95, A)
                .0
                .shows(21..30, ExpectedOutcome::Violates("election safety"))
        },
        BuiltinScenario {
            id: "lease",
            title: "A read that asks nobody",
            headline: "B answered A's heartbeat 50 ms ago, and a client asks A for x: must A ask B again?",
            look: "No. B has promised to vote for nobody else for a while, and ignores C, which hears nothing of A and asks for votes. So \
                   A knows that it leads alone, and answers at once.",
            ..leased(Script::quiet(3).cut(5, A, C))
                .election(90, C)
                .read(115, A)
                .crash(130, A)
                .0
                .shows(10..36, ExpectedOutcome::Holds { reached: &["a leader exists"] })
        },
        BuiltinScenario {
            id: "disloyal",
            title: "Votes in spite of a lease",
            headline: "A is cut off and sure of its lease, and C has just been elected: what does A tell a client?",
            look: "x=1, although another client was told that x=2 is written. With the rule on, nobody votes for C before A's lease is \
                   over.",
            ..leased(Script::quiet(3))
                .variant("disloyal")
                .isolate(80, &[A])
                .election(85, C)
                .write(110, C, 2)
                .read(140, A)
                .0
                .shows(16..36, ExpectedOutcome::Violates("reads are current"))
        },
        BuiltinScenario {
            id: "check-quorum",
            title: "A leader that hears from nobody",
            headline: "A leads and has been cut off: how does it find out that it leads no more?",
            look: "It looks now and then whether a majority has answered. When none has, it steps down, and sends its clients away \
                   instead of letting them wait.",
            ..Script::quiet(3)
                .set("election-timeout", 300)
                .set("election-spread", 200)
                .set("check-quorum", 1)
                .election(10, A)
                .write(45, A, 1)
                .isolate(80, &[A])
                .heal(900)
                .0
                .shows(14..42, ExpectedOutcome::Holds { reached: &["a leader exists"] })
        },
    ]
}

/// A leads, with a lease of a second, and has written x=1.
fn leased(script: Script) -> Script {
    script.set("lease", 1).election(10, A).write(45, A, 1)
}

/// Servers that take a snapshot whenever they have applied `entries` entries.
fn forgetful(processes: u16, entries: i64) -> Script {
    Script::quiet(processes).set("snapshot-after", entries)
}

/// Five servers, of which the first `members` are members.
fn joining(members: i64) -> Script {
    Script::quiet(5).set("members", members)
}

/// x=1 gets to B and C, and its client never hears of it.
fn asked_again() -> Script {
    let script = Script::quiet(3).set("sessions", 1).election(10, A).write(45, A, 1).crash(60, A);
    script.election(70, B).write(100, B, 2).repeat(130, B, 1)
}
