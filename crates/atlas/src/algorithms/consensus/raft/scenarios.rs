//! The runs that come with Raft.

mod extensions;

use super::Raft;
use crate::algorithms::script::nth_message;
use crate::sim::prelude::*;

/// A script in milliseconds.
struct Script(Plan);

impl Script {
    /// Elections happen when the script says so, and heartbeats are rare, so that little distracts.
    fn quiet(processes: u16) -> Script {
        let plan = Plan::new(&Raft::CARD).processes(processes);
        Script(plan.set("election-timeout", 1_000).set("election-spread", 500).set("heartbeat", 200))
    }

    fn with(self, change: impl FnOnce(Plan) -> Plan) -> Script {
        Script(change(self.0))
    }

    fn at(self, ms: u64, act: Action) -> Script {
        Script(self.0.then(When::At(Time(ms * MILLISECOND)), act))
    }

    fn election(self, ms: u64, process: ProcessId) -> Script {
        self.at(ms, Action::Fire { process, timer: 0 })
    }

    fn write(self, ms: u64, process: ProcessId, x: u32) -> Script {
        self.at(ms, Action::Request { process, offer: 0, argument: x })
    }

    /// Writes these one after the other, a millisecond apart.
    fn writes(self, ms: u64, process: ProcessId, values: &[u32]) -> Script {
        (ms..).zip(values).fold(self, |script, (ms, x)| script.write(ms, process, *x))
    }

    fn read(self, ms: u64, process: ProcessId) -> Script {
        self.at(ms, Action::Request { process, offer: 1, argument: 0 })
    }

    fn fault(self, ms: u64, fault: Fault) -> Script {
        self.at(ms, Action::Fault(fault))
    }

    fn crash(self, ms: u64, process: ProcessId) -> Script {
        self.fault(ms, Fault::Crash { process })
    }

    fn recover(self, ms: u64, process: ProcessId) -> Script {
        self.fault(ms, Fault::Recover { process })
    }

    fn isolate(self, ms: u64, group: &[ProcessId]) -> Script {
        self.fault(ms, Fault::Isolate { group: group.to_vec() })
    }

    fn cut(self, ms: u64, from: ProcessId, to: ProcessId) -> Script {
        self.fault(ms, Fault::Cut { from, to, both: true })
    }

    fn heal(self, ms: u64) -> Script {
        self.fault(ms, Fault::HealAll)
    }
}

fn data_centre(plan: Plan) -> Plan {
    Network::preset("data-centre").map_or(plan.clone(), |network| plan.network(network))
}

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        two_leaders(),
        cold_start(),
        leader_crashes(),
        split_vote(),
        deposed_leader(),
        lagging_follower(),
        figure_7(),
        figure_8(),
        figure_8_counting(),
        vote_forgotten(),
        short_log(),
        gap(),
        late_message(),
        half_majority(),
        fixed_timeouts(),
        two_answers(),
        stale_read(),
        returning_server(),
    ]
    .into_iter()
    .chain(extensions::scenarios())
    .chain([new_disk()])
    .collect()
}

fn two_leaders() -> BuiltinScenario {
    let script = Script::quiet(5)
        .with(|plan| data_centre(plan).seed(1072).set("heartbeat", 60))
        .election(10, A)
        .write(45, A, 1)
        .isolate(90, &[A, B])
        .election(95, D)
        .write(130, A, 2)
        .write(140, D, 3)
        .heal(230);
    BuiltinScenario {
        id: "two-crowns",
        title: "Two leaders at once",
        headline: "Two leaders at once. Is that a bug?",
        look: "A was cut off and still believes that it leads; the others have elected D in a newer term. Count whom \
               each of them reaches: how many copies does each leader's write have, and how many does it need? Step \
               on, and only one of the two writes is committed.",
        ..script.0.shows(46..72, ExpectedOutcome::Holds { reached: &["a leader exists", "applied everywhere"] })
    }
}

fn cold_start() -> BuiltinScenario {
    // With this seed it is B that loses patience first.
    let script = Script(data_centre(Plan::new(&Raft::CARD)).seed(1)).write(240, B, 7);
    BuiltinScenario {
        id: "cold-start",
        title: "The first election",
        headline: "Five servers wake up. Who will lead?",
        look: "Every server waits a random time for a leader. The first to lose patience asks for votes in term 1, and \
               a majority makes it the leader before the others lose theirs. Its heartbeats then keep them quiet.",
        ..script.0.shows(0..60, ExpectedOutcome::Holds { reached: &["a leader exists", "applied everywhere"] })
    }
}

fn leader_crashes() -> BuiltinScenario {
    // With this seed it is B that loses patience first.
    let script = Script(data_centre(Plan::new(&Raft::CARD).processes(3)).seed(5))
        .election(10, A)
        .write(45, A, 1)
        .crash(75, A)
        .write(260, B, 2);
    BuiltinScenario {
        id: "leader-crashes",
        title: "The leader crashes",
        headline: "A leads three servers and has committed x=1. Now it crashes: who leads, and is x=1 lost?",
        look: "B and C hear no heartbeat any more, and whoever loses patience first asks for votes. Two of three are a majority, and \
               only a log with x=1 can win: so the next leader has every committed write.",
        ..script.0.shows(14..32, ExpectedOutcome::Holds { reached: &["a leader exists", "applied everywhere"] })
    }
}

fn split_vote() -> BuiltinScenario {
    let script = Script::quiet(4)
        .with(|plan| {
            data_centre(plan).seed(123).set("election-timeout", 60).set("election-spread", 60).set("heartbeat", 30)
        })
        .election(10, A)
        .election(10, B);
    BuiltinScenario {
        id: "split-vote",
        title: "Split vote",
        headline: "Two candidates, two votes each. What now?",
        look: "A and B lose patience at the same moment, and each gets one vote besides its own: of four servers, \
               that is no majority. Nobody leads term 1. The next term is not split, because the waiting times are \
               random.",
        ..script.0.shows(6..40, ExpectedOutcome::Holds { reached: &["a leader exists"] })
    }
}

fn fixed_timeouts() -> BuiltinScenario {
    BuiltinScenario {
        id: "fixed-timeouts",
        title: "Equal election timeouts",
        headline: "All servers wait equally long. Will there ever be a leader?",
        look: "All four lose patience at the same moment, vote for themselves and refuse the others, term after term. No \
               rule of safety is broken, and nothing ever gets done. Random timeouts are all that Raft does against it.",
        ..Plan::new(&Raft::CARD)
            .processes(4)
            .variant("fixed-timeouts")
            .shows(8..720, ExpectedOutcome::Violates("a leader exists"))
    }
}

fn deposed_leader() -> BuiltinScenario {
    let script = Script::quiet(5)
        .election(10, A)
        .write(45, A, 1)
        .isolate(80, &[A])
        .write(90, A, 2)
        .write(100, A, 3)
        .election(110, B)
        .write(150, B, 4)
        .heal(180);
    BuiltinScenario {
        id: "deposed-leader",
        title: "Writes in a minority",
        headline: "A leader took two writes alone. What becomes of them?",
        look: "A is cut off and goes on taking writes, but no copy gets out and none is committed. B is elected \
               meanwhile. When the links are back, the first answer from the newer term deposes A, and B's log \
               replaces what A wrote alone.",
        ..script.0.shows(36..87, ExpectedOutcome::Holds { reached: &["a leader exists", "applied everywhere"] })
    }
}

fn lagging_follower() -> BuiltinScenario {
    let script = Script::quiet(3)
        .election(10, A)
        .isolate(45, &[C])
        .write(50, A, 1)
        .write(80, A, 2)
        .write(110, A, 3)
        .crash(140, A)
        .heal(145)
        .election(150, B)
        .write(260, B, 4)
        .recover(280, A);
    BuiltinScenario {
        id: "lagging-follower",
        title: "A follower that missed entries",
        headline: "C missed everything. How does the leader find out how much?",
        look: "B leads with three entries and supposes that C has them too. C says no, and B tries one entry earlier \
               each time until the logs fit; then C gets all that it lacks in one message.",
        ..script.0.shows(24..59, ExpectedOutcome::Holds { reached: &["a leader exists", "applied everywhere"] })
    }
}

/// The paper's Figure 7: its leader is A, its followers (a) to (f) are B to G. What a value begins with is its term.
fn figure_7() -> BuiltinScenario {
    let script = Script::quiet(7)
        .election(10, A)
        .writes(40, A, &[11, 12, 13])
        // Terms 2 and 3: G leads, takes writes alone and crashes, twice.
        .election(80, G)
        .isolate(101, &[G])
        .writes(102, G, &[21, 22, 23])
        .crash(106, G)
        .heal(107)
        .recover(108, G)
        .election(110, G)
        .isolate(131, &[G])
        .writes(132, G, &[31, 32, 33, 34, 35])
        .crash(138, G)
        .heal(139)
        // Term 4: F leads. C gets the first entry, the others two, and F keeps two more to itself.
        .election(140, F)
        .write(175, F, 41)
        .crash(200, C)
        .write(201, F, 42)
        .isolate(225, &[F])
        .writes(226, F, &[43, 44])
        .crash(229, F)
        .heal(230)
        // Term 5: A leads, and everybody who is up gets both entries.
        .election(235, A)
        .writes(270, A, &[51, 52])
        // Term 6: D leads. B gets two entries, A and E three, and D keeps a fourth.
        .election(300, D)
        .writes(335, D, &[61, 62])
        .crash(365, B)
        .write(366, D, 63)
        .isolate(380, &[D])
        .write(381, D, 64)
        .crash(383, D)
        .heal(384)
        // Term 7: E leads and takes two writes alone.
        .recover(385, B)
        .recover(386, C)
        .election(390, E)
        .isolate(411, &[E])
        .writes(412, E, &[71, 72])
        .crash(415, E)
        .heal(416)
        // Term 8: A leads, and everybody is up again.
        .recover(417, F)
        .election(420, A)
        .recover(421, D)
        .recover(422, E)
        .recover(423, G)
        .write(445, A, 81);
    BuiltinScenario {
        id: "figure-7",
        title: "Six followers, six different logs",
        headline: "Six followers, six logs, none like the leader's. Which of them can the new leader repair?",
        look: "All of them. B and C lack entries, D and E have some that nobody else has, F and G both. Seven terms of \
               crashes have led here, and each log is one that the rules allow. A sends what it holds and goes back, for \
               each follower, until the logs fit; what follows there gives way to A's.",
        ..script.0.shows(280..400, ExpectedOutcome::Holds { reached: &["a leader exists", "applied everywhere"] })
    }
}

/// The paper's Figure 8. Its servers S1 to S5 are A to E, its terms 2, 3, 4 are 1, 2, 3, and the run goes on to (d).
fn figure_8_script() -> Script {
    Script::quiet(5)
        // (a) A leads term 1; entry 2 reaches only B.
        .election(10, A)
        .write(45, A, 1)
        .isolate(70, &[A, B])
        .write(75, A, 2)
        .crash(100, A)
        .heal(101)
        // (b) E leads term 2 with the votes of C and D, and takes another entry 2, which reaches nobody.
        .election(110, E)
        .recover(115, A)
        .isolate(135, &[E])
        .write(136, E, 3)
        .crash(140, E)
        .heal(141)
        // (c) A leads term 3 and copies its old entry 2 to C as well: now a majority holds it.
        .cut(145, A, D)
        .election(150, A)
        .recover(155, E)
        .cut(165, A, E)
        // (d) E leads term 4 with the votes of B, C and D, and its entry 2 replaces A's.
        .crash(215, A)
        .heal(216)
        .election(220, E)
        .write(290, E, 4)
        .recover(300, A)
}

fn figure_8() -> BuiltinScenario {
    BuiltinScenario {
        id: "figure-8",
        title: "An old entry on a majority",
        headline: "A majority of the servers holds the leader's old entry: is it committed now?",
        look: "A leads again and has copied its old write x=2 to B and C, a majority of five. But the entry is of term \
               1, and E has a newer one: E can still win an election and replace it. So A must wait until an entry of \
               its own term has a majority; E replaces x=2, and no harm is done.",
        ..figure_8_script()
            .0
            .shows(60..106, ExpectedOutcome::Holds { reached: &["a leader exists", "applied everywhere"] })
    }
}

fn figure_8_counting() -> BuiltinScenario {
    BuiltinScenario {
        id: "figure-8-counting",
        title: "Committing an old entry",
        headline: "This leader commits an old entry as soon as a majority holds it: will the entry last?",
        look: "The same run, but leaders commit whatever a majority holds, of whatever term. A commits and applies x=2 \
               at index 2. Then E is elected without that entry, and everyone else applies x=3 at index 2.",
        ..figure_8_script().0.variant("fig8").shows(60..106, ExpectedOutcome::Violates("state machine safety"))
    }
}

fn vote_forgotten() -> BuiltinScenario {
    let script = Script::quiet(3)
        .with(|plan| plan.variant("volatile-vote"))
        .election(10, A)
        .election(15, B)
        .crash(21, C)
        .recover(23, C)
        .with(|plan| plan.set("heartbeat", 60));
    BuiltinScenario {
        id: "vote-forgotten",
        title: "A vote that is not on disk",
        headline: "C votes, crashes, comes back, and is asked again.",
        look: "C gives A its vote for term 1 and crashes. It comes back with its term but without its vote, and gives \
               B a vote for the same term. Now two leaders rule term 1: which server should have remembered what?",
        ..script.0.shows(6..40, ExpectedOutcome::Violates("election safety"))
    }
}

fn new_disk() -> BuiltinScenario {
    let script = Script::quiet(3)
        .election(10, A)
        .cut(55, A, C)
        .write(56, A, 1)
        .crash(80, B)
        .fault(85, Fault::NewDisk { process: B })
        .election(90, C);
    BuiltinScenario {
        id: "new-disk",
        title: "A server returns with a new disk",
        headline: "A and B have committed a write. Then B's disk is replaced.",
        look: "Every majority has a server that knows the write, as long as servers keep what they have stored. B comes \
               back empty and votes for C, which never had it. A server without its disk has to join as a new member.",
        ..script.0.shows(16..30, ExpectedOutcome::Unpromised("leader completeness"))
    }
}

fn short_log() -> BuiltinScenario {
    let script = Script::quiet(3)
        .with(|plan| plan.variant("no-log-check"))
        .election(10, A)
        .isolate(45, &[C])
        .write(50, A, 1)
        .heal(80)
        .election(85, C)
        .write(110, C, 2);
    BuiltinScenario {
        id: "short-log",
        title: "A candidate with an empty log",
        headline: "C has an empty log and asks for votes. Should it get them?",
        look: "A and B have committed x=1, which C has not seen. Voters here do not compare logs, so they elect C, and \
               C replaces what was committed by what it holds.",
        ..script.0.shows(14..60, ExpectedOutcome::Violates("leader completeness"))
    }
}

fn gap() -> BuiltinScenario {
    let script = Script::quiet(3)
        .with(|plan| plan.variant("no-prev-check"))
        .election(10, A)
        .isolate(45, &[C])
        .write(50, A, 1)
        .crash(80, A)
        .heal(81)
        .election(85, B)
        .write(106, B, 2)
        .write(150, B, 3);
    BuiltinScenario {
        id: "gap",
        title: "A missing entry",
        headline: "C lacks the first entry and is sent the second.",
        look: "Followers here take entries without asking whether the one before them is there. C puts the second entry \
               where the first should be, says that all is well, and is counted.",
        ..script.0.shows(22..50, ExpectedOutcome::Violates("log matching"))
    }
}

fn late_message() -> BuiltinScenario {
    let unordered = |plan: Plan| {
        let network = Network { fifo: false, ..plan.network };
        plan.network(network).variant("blind-truncate")
    };
    // On the link from A to B: the request for a vote, the first heartbeat, x=1, then x=1 and x=2.
    let late = nth_message(A, B, 2);
    let script = Script::quiet(3)
        .with(unordered)
        .election(10, A)
        .isolate(45, &[C])
        .write(50, A, 1)
        .fault(51, Fault::Hold { message: late })
        .write(55, A, 2)
        .fault(90, Fault::Release { message: late })
        .crash(110, A)
        .heal(111)
        .election(115, B)
        .write(150, B, 3);
    BuiltinScenario {
        id: "late-message",
        title: "An old message arrives",
        headline: "An old message arrives late. What may it erase?",
        look: "B has acknowledged x=1 and x=2, and A has committed both. Then A's first message, with x=1 alone, \
               arrives late. Followers here delete everything after the previous index before they append, and so B \
               erases an entry that it has vouched for.",
        ..script.0.shows(15..50, ExpectedOutcome::Violates("leader completeness"))
    }
}

fn half_majority() -> BuiltinScenario {
    let script = Script::quiet(4)
        .with(|plan| plan.variant("half-majority"))
        .isolate(5, &[A, B])
        .election(10, A)
        .election(12, C)
        .write(45, A, 1)
        .write(50, C, 2)
        .heal(100);
    BuiltinScenario {
        id: "half-majority",
        title: "Four servers split in half",
        headline: "Four servers, cut in two halves. May two servers decide?",
        look: "Two of four are enough here. The two halves have no server in common, so each elects a leader of the \
               same term, and each commits a write of its own.",
        ..script.0.shows(1..60, ExpectedOutcome::Violates("election safety"))
    }
}

/// A has lost its office and does not know: who asks it for x?
fn asked_twice() -> Script {
    Script::quiet(5)
        .election(10, A)
        .write(45, A, 1)
        .isolate(80, &[A])
        .election(85, D)
        .write(110, D, 2)
        .read(140, A)
        .read(141, D)
        .heal(180)
}

fn two_answers() -> BuiltinScenario {
    BuiltinScenario {
        id: "two-leaders-asked",
        title: "Reading from two leaders",
        headline: "A and D both believe that they lead, and a client asks each for x. What are they told?",
        look: "A still holds x=1, but D has committed x=2 meanwhile. Before a leader answers it makes sure that a majority \
               still follows it. D hears from its followers and answers. A hears from nobody, and its client is never \
               answered: no answer is better than an old one.",
        ..asked_twice().0.shows(45..90, ExpectedOutcome::Holds { reached: &["a leader exists", "applied everywhere"] })
    }
}

fn stale_read() -> BuiltinScenario {
    BuiltinScenario {
        id: "stale-read",
        title: "A leader that answers at once",
        headline: "Two servers believe that they lead, and each answers a read at once, from its own copy: who is told \
                   what?",
        look: "A answers x=1 from what it has applied, although another client was told before that x=2 is written. The \
               history of the clients shows it: no order of the three operations explains both answers.",
        ..asked_twice().0.variant("local-read").shows(45..90, ExpectedOutcome::Violates("reads are current"))
    }
}

fn returning_server() -> BuiltinScenario {
    let script = Script::quiet(5)
        .with(|plan| {
            plan.set("pre-vote", 1).set("election-timeout", 150).set("election-spread", 50).set("heartbeat", 60)
        })
        .election(10, A)
        .write(60, A, 1)
        .isolate(90, &[E])
        .write(300, A, 2)
        .heal(500);
    BuiltinScenario {
        id: "returning-server",
        title: "A server that was cut off returns",
        headline: "E was cut off and has tried to be elected all the while: what happens when it is back?",
        look: "Nothing, because here servers ask first whether they would be elected (pre-vote). E never heard from a \
               majority, so it is still in term 1, and A goes on leading. Set “pre-vote” to 0: E comes back with a higher \
               term, and A has to step down for a server that cannot even win.",
        ..script.0.shows(103..270, ExpectedOutcome::Holds { reached: &["a leader exists", "applied everywhere"] })
    }
}
