//! What replicated services have in common: the roles of the processes, clients that read and write one variable, and
//! the log of their commands.

use crate::model::Unhashed;
use crate::sim::prelude::*;

/// Roles of the processes: servers come first, then the process that watches them, and clients last.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Roles {
    server_count: u16,
    process_count: u16,
}

impl Roles {
    /// Roles under these settings. There are at least two servers, however many clients the plan wants.
    pub fn of(settings: &PlanSettings<'_>) -> Roles {
        let process_count = settings.processes();
        let client_count = u16::try_from(settings.number("clients")).unwrap_or(1);
        Roles { server_count: process_count.saturating_sub(client_count + 1).max(2), process_count }
    }

    pub fn servers(self) -> impl DoubleEndedIterator<Item = ProcessId> + Clone {
        ProcessId::all(self.server_count)
    }

    /// The process that monitors the servers: the master, or the view service.
    pub fn watcher(self) -> ProcessId {
        ProcessId(self.server_count)
    }

    pub fn clients(self) -> impl DoubleEndedIterator<Item = ProcessId> + Clone {
        ProcessId::all(self.process_count).filter(move |process| process.0 > self.server_count)
    }
}

/// Request of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Request)]
pub enum Request {
    #[request("read", call = Read)]
    Read,
    #[request("write", call = Write)]
    Write(#[argument("value", 1..=99, default = 7)] u32),
}

/// A request with its client and its number, by which it is known when it comes again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Command {
    pub client: ProcessId,
    pub number: u32,
    /// The read or write that the client has requested.
    pub what: Request,
}

/// The answer to a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Answer {
    /// The number of the command.
    pub number: u32,
    /// Value that was read or written.
    pub value: u32,
    /// Number of commands of the log that this answer reflects.
    pub place: u32,
}

/// Implements the trait `Indication` for a service's enum that has the variants `Begins(Request)`, `Returns(Answer)`
/// and `Written(Answer)`, so that all services report their clients alike. Each other variant is given as
/// `pattern => (name, kind, sentence, field = value, …)`.
macro_rules! impl_service_indication {
    ($indication:ident {
        $($variant:pat => ($name:literal, $kind:expr, $sentence:expr, $($field:ident = $value:expr),+),)*
    }) => {
        #[allow(unused_variables)] // A pattern binds what any of its expressions needs.
        impl $crate::sim::Indication for $indication {
            const SIGNATURES: &'static [&'static str] =
                &["begin(write)", "return(value)", "written(value)", $(concat!($name, stringify!(($($field),+)))),*];

            fn name(&self) -> &'static str {
                match self {
                    Self::Begins(_) => "begin",
                    Self::Returns(_) => "return",
                    Self::Written(_) => "written",
                    $($variant => $name,)*
                }
            }

            fn mark(&self) -> IndicationKind {
                use IndicationKind::*;
                match self {
                    Self::Begins(_) => Note,
                    Self::Returns(_) | Self::Written(_) => Deliver,
                    $($variant => $kind,)*
                }
            }

            fn named_values(&self) -> Vec<(&'static str, Value)> {
                match self {
                    Self::Begins(request) => vec![("write", request.written().to_value())],
                    Self::Returns(answer) | Self::Written(answer) => vec![("value", answer.value.to_value())],
                    $($variant => vec![$((stringify!($field), $value.to_value())),+],)*
                }
            }

            fn sentence(&self) -> String {
                match self {
                    Self::Begins(request) => format!("begins to {}", request.text()),
                    Self::Returns(answer) => format!("has read {}", answer.value),
                    Self::Written(answer) => format!("has written {}", answer.value),
                    $($variant => $sentence,)*
                }
            }

            fn answer(&self) -> Option<ClientResponse> {
                match self {
                    Self::Returns(answer) => Some(ClientResponse::Ends(Some(answer.value.into()))),
                    Self::Written(_) => Some(ClientResponse::Ends(None)),
                    _ => None,
                }
            }
        }
    };
}
pub(crate) use impl_service_indication;

/// A client, which does one thing at a time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Client {
    /// The number of its latest command.
    pub number: u32,
    /// The request that has not been answered yet.
    pub open: Option<Request>,
    /// The last request that was answered, with its value, which only the picture reads.
    pub last: Unhashed<Option<(Request, u32)>>,
}

/// Why a client refuses a request while another is open.
pub const BUSY: &str = "its previous operation is still in progress";

impl Client {
    /// A client that has restarted, and remembers only the number of its latest command.
    pub fn restarted(number: u32) -> Client {
        Client { number, ..Client::default() }
    }

    pub fn begin(&mut self, request: Request) {
        self.number += 1;
        self.open = Some(request);
    }

    /// The command that has not been answered.
    pub fn command(&self, me: ProcessId) -> Option<Command> {
        self.open.map(|request| Command { client: me, number: self.number, what: request })
    }

    /// Ends the open request and returns it; `None` if the answer is to another one.
    pub fn end(&mut self, answer: Answer) -> Option<Request> {
        let request = self.open.take_if(|_| answer.number == self.number)?;
        self.last.0 = Some((request, answer.value));
        Some(request)
    }
}

/// The commands that a server has, the oldest first. They are its whole state: the variable has the value that was
/// written last.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct CommandLog(pub Vec<Command>);

impl CommandLog {
    pub fn len(&self) -> u32 {
        self.0.len() as u32
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Sequence number of this command, from 1, if it is in the log.
    pub fn find(&self, command: &Command) -> Option<u32> {
        self.0.iter().position(|known| known == command).map(|index| index as u32 + 1)
    }

    /// Value of the variable after the first `count` commands.
    pub fn value(&self, count: u32) -> u32 {
        let written = |command: &Command| match command.what {
            Request::Write(value) => Some(value),
            Request::Read => None,
        };
        self.0.iter().take(count as usize).rev().find_map(written).unwrap_or(0)
    }

    /// The answer to the command with this sequence number, from 1, with its client.
    pub fn answer(&self, seq: u32) -> Option<(ProcessId, Answer)> {
        let command = self.0.get(seq.checked_sub(1)? as usize)?;
        Some((command.client, Answer { number: command.number, value: self.value(seq), place: seq }))
    }

    pub fn is_prefix_of(&self, other: &CommandLog) -> bool {
        other.0.starts_with(&self.0)
    }

    /// One cell for each command; the first `settled` cells are shown as settled.
    pub fn cells(&self, settled: u32) -> Vec<LogCell> {
        let cell = |(command, seq): (&Command, u32)| LogCell {
            text: command.short(),
            tint: u32::from(command.client.0) + 1,
            settled: seq <= settled,
        };
        self.0.iter().zip(1..).map(cell).collect()
    }
}

impl ToValue for CommandLog {
    fn to_value(&self) -> Value {
        Value::List(self.0.iter().map(|command| Value::text(command.short())).collect())
    }
}

impl Command {
    /// Short label of the command: “E=5” if E writes 5, “E?” if E reads.
    pub fn short(&self) -> String {
        match self.what {
            Request::Read => format!("{}?", self.client),
            Request::Write(value) => format!("{}={value}", self.client),
        }
    }

    /// Fields of the command, as a message shows them.
    pub fn parts(&self) -> [(&'static str, Value); 2] {
        [("number", self.number.to_value()), ("command", Value::text(self.what.text()))]
    }
}

impl Request {
    pub(crate) fn written(self) -> Option<u32> {
        if let Request::Write(value) = self { Some(value) } else { None }
    }

    pub fn text(&self) -> String {
        match self {
            Request::Read => "read".to_owned(),
            Request::Write(value) => format!("write {value}"),
        }
    }
}

impl Answer {
    /// Fields of the answer, as a message shows them.
    pub fn parts(&self) -> [(&'static str, Value); 2] {
        [("number", self.number.to_value()), ("value", self.value.to_value())]
    }
}

/// What the observer remembers of operations, to judge whether they could have happened one after the other.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct AtomicityMonitor {
    /// For each client's pending operation: `greatest_seq` when it began.
    seq_at_begin: Map<ProcessId, u32>,
    /// Greatest sequence number in the answer to an operation that has ended.
    greatest_seq: u32,
    /// The value that clients were told for each sequence number.
    values: Map<u32, u32>,
    /// The first answer that fits no order, with the greatest sequence number that had ended before and the value told
    /// before.
    wrong_answer: Option<(ProcessId, Answer, u32, u32)>,
}

impl AtomicityMonitor {
    pub fn begin(&mut self, client: ProcessId) {
        self.seq_at_begin.insert(client, self.greatest_seq);
    }

    /// Records the end of an operation, and checks that a write is ordered after all operations that had ended before
    /// it began, and that a read misses none of them.
    pub fn end(&mut self, client: ProcessId, answer: Answer, is_write: bool) {
        let prior_seq = self.seq_at_begin.remove(&client).unwrap_or(0);
        let known_value = *self.values.get_or_insert_with(answer.place, || answer.value);
        if answer.place < prior_seq + u32::from(is_write) || known_value != answer.value {
            self.wrong_answer.get_or_insert((client, answer, prior_seq, known_value));
        }
        self.greatest_seq = self.greatest_seq.max(answer.place);
    }

    pub fn violation(&self) -> Option<Violation> {
        let (client, Answer { value, place, .. }, prior_seq, known_value) = self.wrong_answer?;
        let sentence = if known_value == value {
            format!(
                "{client} got {value} at log position {place}, but an earlier reply had reached position {prior_seq}"
            )
        } else {
            format!("{client} got {value} at log position {place}, but an earlier reply had {known_value} there")
        };
        Some(Violation { process: Some(client), variable: "operation", sentence })
    }
}
