//! The runs that come with the work queue.

use super::Request::Submit;
use super::card::CARD;
use crate::algorithms::script::nth_message;
use crate::sim::prelude::*;

const DONE: ExpectedOutcome = ExpectedOutcome::Holds { reached: &["every task is done"] };

pub fn scenarios() -> Vec<BuiltinScenario> {
    vec![
        BuiltinScenario {
            id: "three-tasks",
            title: "Three tasks for two workers",
            headline: "A has three tasks, and C and D do one at a time: who gets the third?",
            look: "Whoever asks first when it has finished. Workers ask for work instead of being given it, so a fast one \
                   does more than a slow one, and nobody has to plan that.",
            ..submit(submit(submit(plan(), 0), 0), 0).shows(5..27, DONE)
        },
        BuiltinScenario {
            id: "worker-crashes",
            title: "A worker crashes at its task",
            headline: "C crashes at task 1, and nobody tells A: when will D get the task?",
            look: "When the lease has run out. Until then A cannot know whether C has crashed or is only slow. D gets the \
                   task with token 2, so that what comes of it is newer than anything that C may have left.",
            ..submit(plan(), 0).at(ms(35)).crash(C).shows(5..16, DONE)
        },
        BuiltinScenario {
            id: "long-task",
            title: "A task longer than its lease",
            headline: "The lease lasts 240 ms and the task 300 ms: how does C keep it?",
            look: "It extends the lease at each third of it, so if one EXTEND is lost, the next still comes in time. A short \
                   lease notices a crash soon, and costs more messages.",
            ..submit(plan().set("work", 300), 0).shows(4..21, DONE)
        },
        BuiltinScenario {
            id: "late-worker",
            title: "A worker comes back late",
            headline: "C was paused for so long that D has done its task, and now goes on: what becomes of C's output?",
            look: "The storage refuses it. C could look at its clock first, but it may also be paused between that and the \
                   PUT. Its token is 1, and the output that is there has token 2.",
            ..late_worker(plan()).shows(16..23, DONE)
        },
        BuiltinScenario {
            id: "paid-and-crashed",
            title: "A crash after the payment",
            headline: "C's output is stored and the payment is made, but C crashes before it can say so: what will D do?",
            look: "All of task 1 again, because A has heard nothing of it. D's token is newer, so its output replaces C's. \
                   The payment cannot be replaced, so the storage knows tasks by their number and pays once for each.",
            ..paid_and_crashed(plan()).shows(7..19, DONE)
        },
        BuiltinScenario {
            id: "done-twice",
            title: "Two results of one task",
            headline: "C's DONE is so late that D has done the task as well: which result will A keep?",
            look: "The first that arrived, here D's. Each DONE is acknowledged, so that its worker can go on, but only the \
                   first changes anything.",
            ..done_twice(plan()).shows(19..22, DONE)
        },
        BuiltinScenario {
            id: "output-on-disk",
            title: "An output on a worker's disk",
            headline: "C has done task 1 and keeps its output, as a map task does: what if C crashes now?",
            look: "The task has to be done again, although it was done: its output is gone. The output of a reduce task is in \
                   a storage that all can reach, so there only tasks in progress are done again.",
            ..submit(plan().set("local-output", 1), 0).at(ms(90)).crash(C).shows(9..18, DONE)
        },
        BuiltinScenario {
            id: "supervisor-crashes",
            title: "The supervisor crashes",
            headline: "A is down while C finishes task 1: will the task be done again?",
            look: "No: C says DONE until it has an answer, and A finds on its disk that C has the task. All leases begin anew, \
                   because no worker could extend its lease while A was away.",
            ..submit(plan(), 0).at(ms(35)).crash(A).at(ms(120)).recover(A).shows(8..23, DONE)
        },
        BuiltinScenario {
            id: "task-lost",
            title: "A task is lost on its way",
            headline: "The network loses the message with C's task: how long does C wait?",
            look: "Until it asks again. A finds that C has a task already, and sends the same one with the same token.",
            ..submit(plan(), 0).at(ms(11)).drop(nth_message(A, C, 0)).shows(4..16, DONE)
        },
        BuiltinScenario {
            id: "no-worker",
            title: "A task that crashes its workers",
            headline: "Task 1 makes C crash, and then D: who will do it?",
            look: "Nobody, until a worker is there again. The queue loses no task, but it would give this one to every worker \
                   that comes. Real queues put such a task aside after some attempts.",
            ..submit(plan(), 0)
                .at(ms(35))
                .crash(C)
                .at(ms(275))
                .crash(D)
                .shows(5..12, ExpectedOutcome::Blocks("every task is done"))
        },
        BuiltinScenario {
            id: "no-lease",
            title: "A task without a lease",
            headline: "C crashes at a task that it may keep for as long as it likes: what does D do?",
            look: "It asks for work again and again, and there is none. With the rule on, A takes the task back when the \
                   lease runs out.",
            ..submit(plan().set("lease", 60).variant("no-lease"), 0)
                .at(ms(35))
                .crash(C)
                .shows(5..16, ExpectedOutcome::Violates("every task is done"))
        },
        BuiltinScenario {
            id: "overwrite-done",
            title: "The last result counts",
            headline: "A has D's result, and here comes C's, which is late: what will A keep?",
            look: "C's. Whoever has read the first result has another one than whoever asks now. With the rule on, A acknowledges \
                   the late one and keeps the first.",
            ..done_twice(plan().variant("overwrite-done")).shows(19..22, ExpectedOutcome::Violates("one result"))
        },
        BuiltinScenario {
            id: "no-fencing",
            title: "A storage that takes every output",
            headline: "C, whose lease ran out long ago, stores its output after D: which one stays?",
            look: "C's, the older one. A lease alone protects nothing: who has lost it may not know. With the rule on, the \
                   storage compares the tokens.",
            ..late_worker(plan().variant("no-fencing")).shows(16..25, ExpectedOutcome::Violates("no stale output"))
        },
        BuiltinScenario {
            id: "no-idempotency-key",
            title: "Fencing and a payment",
            headline: "C has paid and crashed, and D does the task again with a newer token: what will the storage do?",
            look: "Pay again. The fence stops what is older, and D is newer. With the rule on, the storage knows that this \
                   task is paid.",
            ..paid_and_crashed(plan().variant("no-idempotency-key"))
                .shows(7..19, ExpectedOutcome::Violates("one payment"))
        },
    ]
}

fn plan() -> Plan {
    Plan::new(&CARD)
}

fn submit(plan: Plan, time: u64) -> Plan {
    plan.at(ms(time)).request(A, Submit)
}

/// C is paused at its task until D has done it.
fn late_worker(plan: Plan) -> Plan {
    submit(plan, 0).at(ms(35)).pause(C).at(ms(335)).resume(C)
}

/// C has its output stored, and crashes before it hears of that.
fn paid_and_crashed(plan: Plan) -> Plan {
    submit(plan, 0).at(ms(65)).crash(C)
}

/// C says that the task is done and crashes. D does it as well before A hears of that.
fn done_twice(plan: Plan) -> Plan {
    submit(plan, 0).at(ms(71)).delay(nth_message(C, A, 1), ms(300)).at(ms(75)).crash(C)
}
