//! History of the clients of a run, for the judge of histories.
//!
//! An algorithm says which object its clients see, which of its requests is which operation, and which indication is
//! the answer. What was asked before a crash is never answered, and another client asks after it.

use crate::history::{Datum, History, HistoryBuilder, OperationKind, OperationOutcome};
use crate::model::{Map, ProcessId};
use crate::sim::{Action, ClientResponse, Effect, EventKind, flags};
use crate::trace::Recording;

/// Most events that are replayed to find the answers to clients.
const MOST_REPLAYED: u32 = 2_000;

pub(in crate::session) struct ClientHistory {
    pub history: History,
    /// The event in which each operation was called.
    pub calls: Vec<u32>,
    /// Whether later answers are left out, because the run is too long.
    pub cut: bool,
}

/// Client at a process. It does one thing at a time, so there are as many clients as the run needs.
struct Client {
    name: String,
    /// Place of the client in the history.
    place: u32,
    waits: AwaitedAnswer,
}

/// Answer that a client waits for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum AwaitedAnswer {
    No,
    /// The operation that it asked for in this event, or one of a process that has only one at a time.
    Only,
    /// The operation with this number.
    For(u64),
    /// For nothing that will ever come: its process has crashed since.
    InVain,
}

#[derive(Default)]
struct HistoryCollector {
    builder: HistoryBuilder,
    calls: Vec<u32>,
    clients: u32,
    asking: Map<ProcessId, Vec<Client>>,
    /// Values that compare-and-set has set so far, each once.
    set: Vec<i64>,
}

impl HistoryCollector {
    /// A client that has nothing to do asks for something; if there is none, another one comes.
    fn call(&mut self, process: ProcessId, (function, argument): (OperationKind, Option<i64>), event: u32) {
        let asking = self.asking.get_or_insert_with(process, Vec::new);
        let idle = asking.iter().position(|client| client.waits == AwaitedAnswer::No).unwrap_or_else(|| {
            let name = match asking.len() {
                0 => process.to_string(),
                others => format!("{process}, {}", others + 1),
            };
            asking.push(Client { name, place: self.clients, waits: AwaitedAnswer::No });
            self.clients += 1;
            asking.len() - 1
        });
        let argument = argument.map_or(Datum::Nil, Datum::Number);
        let argument = match function {
            OperationKind::Cas => Datum::List(vec![Datum::Nil, argument]),
            _ => argument,
        };
        let client = &mut asking[idle];
        if self.builder.call(&client.name, function, None, argument, None, 0).is_ok() {
            client.waits = AwaitedAnswer::Only;
            self.calls.push(event);
        }
    }

    /// The operation that was just asked for at this process has a number.
    fn number(&mut self, process: ProcessId, operation: u64) {
        let mut asking = self.asking.get_mut(&process).into_iter().flatten();
        if let Some(client) = asking.find(|client| client.waits == AwaitedAnswer::Only) {
            client.waits = AwaitedAnswer::For(operation);
        }
    }

    fn answer(&mut self, process: ProcessId, operation: Option<u64>, value: Option<i64>, event: u32) {
        let waits = operation.map_or(AwaitedAnswer::Only, AwaitedAnswer::For);
        let mut asking = self.asking.get_mut(&process).into_iter().flatten();
        let Some(client) = asking.find(|client| client.waits == waits) else { return };
        client.waits = AwaitedAnswer::No;
        let name = client.name.clone();
        let told = value.map(Datum::Number);
        // It waits, so there is something to answer.
        let Ok(pending) = self.builder.pending(&name, 0) else { return };
        let Some(value) = value.filter(|_| pending.function == OperationKind::Cas) else {
            let _ = self.builder.answer(&name, OperationOutcome::Ok(told), None, 0);
            return;
        };
        // Whoever is told that its value stands has set it, unless another one did who wanted the same.
        let own = pending.argument == Datum::List(vec![Datum::Nil, Datum::Number(value)]);
        let first = own && !self.set.contains(&value);
        let _ = self.builder.answer(
            &name,
            if first { OperationOutcome::Ok(None) } else { OperationOutcome::Fail },
            None,
            0,
        );
        if first {
            self.set.push(value);
        } else if self.builder.call(&name, OperationKind::Read, None, Datum::Nil, None, 0).is_ok() {
            self.calls.push(event);
            let _ = self.builder.answer(&name, OperationOutcome::Ok(told), None, 0);
        }
    }

    fn crash(&mut self, process: ProcessId) {
        for client in self.asking.get_mut(&process).into_iter().flatten() {
            if client.waits != AwaitedAnswer::No {
                client.waits = AwaitedAnswer::InVain;
            }
        }
    }

    /// The history, with clients in the order of their processes.
    fn finish(self) -> (History, Vec<u32>) {
        let mut history = self.builder.finish();
        let order = self.asking.values().flatten().map(|client| client.place);
        let (mut places, mut names) = (vec![0; history.clients.len()], Vec::new());
        for client in order {
            places[client as usize] = names.len() as u32;
            names.push(std::mem::take(&mut history.clients[client as usize]));
        }
        history.clients = names;
        for operation in &mut history.operations {
            operation.client = places[operation.client as usize];
        }
        (history, self.calls)
    }
}

pub(in crate::session) fn client_history(recording: &Recording) -> ClientHistory {
    let algorithm = recording.algorithm();
    let (mut collector, mut replayed) = (HistoryCollector::default(), 0);
    for (event, row) in recording.rows(recording.first(), recording.last()) {
        let asks = row.kind == EventKind::Request;
        if asks
            && !row.has(flags::IGNORED)
            && let Some(Action::Request { offer, argument, .. }) = recording.act(event)
            && let Some(call) = algorithm.call(*offer, *argument)
        {
            collector.call(row.process, call, event);
        }
        if row.mark.is_some() {
            replayed += 1;
            if replayed > MOST_REPLAYED {
                break;
            }
            let again = recording.replayed(event);
            // A crash in the middle keeps the rest from being told.
            for entry in again.step.effects.list.iter().take(again.step.done) {
                let Effect::Indicate { indication, .. } = &entry.effect else { continue };
                let operation = algorithm.operation(&**indication);
                match algorithm.answer(&**indication) {
                    Some(ClientResponse::Ends(value)) => collector.answer(row.process, operation, value, event),
                    Some(ClientResponse::Does(function)) => {
                        collector.call(row.process, (function, None), event);
                        collector.answer(row.process, None, None, event);
                    }
                    None => {}
                }
                if let Some(operation) = operation.filter(|_| asks) {
                    collector.number(row.process, operation);
                }
            }
        }
        if row.kind == EventKind::Crash || row.has(flags::CRASHED) {
            collector.crash(row.process);
        }
    }
    let (history, calls) = collector.finish();
    ClientHistory { history, calls, cut: replayed > MOST_REPLAYED }
}
