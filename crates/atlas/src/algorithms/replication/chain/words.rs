//! The narration of chain replication’s steps.

use super::*;
use crate::algorithms::replication::client_view::reply_narration;
use crate::algorithms::replication::words::command_text;
use crate::algorithms::words::names;

pub const WRITING: &str = "Write at head";
pub const PROPAGATING: &str = "Propagate";
pub const REPLYING: &str = "Reply from tail";
pub const ACKNOWLEDGING: &str = "Acknowledge";
pub const READING: &str = "Read";
pub const RECONFIGURING: &str = "Reconfigure the chain";

type Step<'a> = StepView<'a, Chain>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, from) = (step.me, step.sender().unwrap_or(step.me));
    match (step.before, step.after) {
        _ if step.ignore_reason().is_some() => ignored(step, from),
        (Some(Chain::Server(before)), Chain::Server(after)) => server(step, from, before, after),
        (Some(Chain::Master(before)), _) => master(step, from, before),
        (Some(Chain::Client { client: before, .. }), Chain::Client { tail, .. }) => client(step, from, before, *tail),
        (_, Chain::Gone) => Some(Narration::new(
            format!("{me} restarts, but it doesn’t rejoin the system."),
            "Chain replication assumes fail-stop processes, so a process that has crashed never participates \
             again.",
        )),
        _ if matches!(step.cause, StepCause::Recovery) => None,
        _ => Some(Narration::new(
            format!("{me} starts running."),
            "The servers form a chain. Writes enter at the head, and the tail answers all requests. The master monitors the servers and repairs the chain.",
        )),
    }
}

fn server(step: &Step<'_>, from: ProcessId, before: &Server, after: &Server) -> Option<Narration> {
    let me = step.me;
    let StepCause::Message { message, .. } = step.cause else {
        return Some(Narration::routine(format!("{me} sends a periodic PING to the master.")));
    };
    Some(match message {
        Message::Request(Command { what: Request::Read, .. }) => Narration::new(
            format!(
                "{me} answers {from}’s read with a REPLY that contains the value {}.",
                after.history.value(after.history.len())
            ),
            match after.successor {
                None => format!(
                    "As far as {me} knows, it is the tail. It can answer on its own because any update \
                                 that reaches the tail is already on every server."
                ),
                Some(_) => format!(
                    "In this run, any server can answer reads, so {me} may return a value that hasn’t reached the tail."
                ),
            },
        )
        .phase(READING),
        Message::Request(command) | Message::Update { command, .. } => update(step, command, after),
        Message::Ack { seq } => Narration::new(
            match after.predecessor {
                Some(predecessor) => {
                    format!("{me} receives the ACK for update {seq} and forwards it to {predecessor}.")
                }
                None => format!("The ACK for update {seq} reaches the head, {me}."),
            },
            format!(
                "The tail has this update, so {me} removes it from its Sent list and will never have to resend it. The client doesn’t wait for these ACKs."
            ),
        ),
        Message::Predecessor { server: None, .. } => Narration::new(
            format!("{me} becomes the head and notifies the clients with a HEAD message."),
            "Writes that reached only the old head are lost. They were never acknowledged, so the clients will retry \
             them.",
        )
        .key(format!("{me} is the head"))
        .caption("new head"),
        Message::Predecessor { server: Some(predecessor), .. } => Narration::new(
            format!("{me} makes {predecessor} its predecessor and sends a LAST message to the master."),
            format!(
                "The LAST message reports the length of {me}’s history, {}, so that {predecessor} can tell which \
                 updates {me} is missing.",
                after.history.len()
            ),
        ),
        Message::Successor { server: None, .. } => {
            let reason = if step.ran_line(label::ANSWER) {
                format!(
                    "The updates in the Sent list are now on every server in the chain. {me} can’t tell whether the old tail replied, so \
                         it sends a REPLY for each update."
                )
            } else if before.acked < before.history.len() {
                format!(
                    "In this run, {me} clears its Sent list without replying to the clients, even though the old tail \
                     may never have answered them."
                )
            } else {
                format!("{me} has every update that the old tail had, so it can answer reads right away.")
            };
            Narration::new(format!("{me} becomes the tail and notifies the clients with a TAIL message."), reason)
                .phase(RECONFIGURING)
                .key(format!("{me} is the tail"))
                .caption("new tail")
        }
        Message::Successor { server: Some(next), seq, .. } => {
            let (action, reason) = match step.sent().next() {
                Some(_) => (
                    "resends each missing UPDATE",
                    format!(
                        "{me} can fill the gap left by the removed server because each update stays in the Sent list \
                         until the tail acknowledges it."
                    ),
                ),
                None if *seq < after.history.len() => (
                    "doesn’t resend any updates",
                    format!(
                        "In this run, resending is disabled, so {next} never gets the updates that were lost with the removed server."
                    ),
                ),
                None => ("has nothing to resend", format!("{next} already has every update in {me}’s history.")),
            };
            Narration::new(format!("{me} makes {next} its successor and {action}."), reason)
                .phase(RECONFIGURING)
                .key("Chain relinked")
                .caption(format!("links to {next}"))
        }
        _ => return None,
    })
}

fn update(step: &Step<'_>, command: &Command, after: &Server) -> Narration {
    let (me, text) = (step.me, command_text(command));
    let Some(successor) = after.successor else {
        let narration = Narration::new(
            format!("{me}, the tail, applies {text} and sends REPLY to {}.", command.client),
            "An update commits when it reaches the tail, because it has then passed through every server in the chain.",
        );
        return narration.phase(REPLYING).caption("committed");
    };
    let headline = format!("{me} applies {text} and sends UPDATE to {successor}.");
    match step.ran_line(label::HEAD) {
        true => Narration::new(
            headline,
            format!(
                "The head orders all writes. It gives this write the sequence number {} and keeps it in its Sent list \
                                                  until the tail acknowledges it.",
                after.history.len()
            ),
        )
        .phase(WRITING),
        false => Narration::new(
            headline,
            "Each server applies updates in the order they arrive and forwards them to its successor over a FIFO channel.",
        ),
    }
}

fn master(step: &Step<'_>, from: ProcessId, before: &Master) -> Option<Narration> {
    let me = step.me;
    Some(match step.cause {
        StepCause::Timer { timer: Timer::Silent(silent), .. } => {
            let (to, message) = step.sent().next()?;
            let name = if matches!(message, Message::Successor { .. }) { "SUCCESSOR" } else { "PREDECESSOR" };
            let repair = match message {
                _ if before.chain.first() == Some(&silent) => format!("Its successor, {to}, becomes the head."),
                Message::Predecessor { server: Some(previous), .. } => {
                    format!("The master will link {previous} directly to {to}.")
                }
                _ => format!("Its predecessor, {to}, becomes the tail."),
            };
            let reason =
                format!("{silent}’s PINGs have stopped, so the master assumes that {silent} has crashed. {repair}");
            Narration::new(format!("{me} removes {silent} from the chain and sends {name} to {to}."), reason)
                .key(format!("{silent} removed"))
                .caption(format!("removes {silent}"))
        }
        _ if step.ran_line(label::MEND) => {
            let (to, _) = step.sent().next()?;
            Narration::new(
                format!("{me} receives {from}’s LAST message and sends a SUCCESSOR message to {to}."),
                format!(
                    "The SUCCESSOR message tells {to} that {from} is its new successor and reports how many updates \
                     {from} already has."
                ),
            )
        }
        _ => Narration::routine(format!("{me} receives {from}’s PING and restarts its timer for {from}.")),
    })
}

fn client(step: &Step<'_>, from: ProcessId, before: &Client, tail: End) -> Option<Narration> {
    let (me, to) = (step.me, names(step.sent().map(|(to, _)| to)));
    Some(match step.cause {
        StepCause::Request(Request::Write(value)) => Narration::new(
            format!("{me} sends {to} a REQUEST to write the value {value}."),
            "Clients send every write to the head of the chain, but the reply comes from the tail.",
        )
        .phase(WRITING),
        StepCause::Request(Request::Read) => Narration::new(
            format!("{me} sends a read REQUEST to {to}."),
            match step.sent().any(|(to, _)| to == tail.server) {
                true => format!("As far as {me} knows, {to} is the tail, and every update at the tail is committed."),
                false => "In this run, each client reads from its nearest server instead of from the tail.".to_owned(),
            },
        )
        .phase(READING),
        StepCause::Message { message: Message::Reply(answer), .. } => {
            let request = before.open?;
            let reasons = [
                "The reply comes from the tail, so every server in the chain has the write.",
                "The server returned its own latest value without checking with any other server.",
            ];
            reply_narration((me, from), request, answer, reasons).phase(if request == Request::Read {
                READING
            } else {
                REPLYING
            })
        }
        StepCause::Message { message, .. } => {
            let (name, end) = if matches!(message, Message::Head { .. }) { ("HEAD", "head") } else { ("TAIL", "tail") };
            match to.is_empty() {
                true => Narration::routine(format!("{me} learns from a {name} message that {from} is the new {end}.")),
                false => Narration::new(
                    format!("{me} receives a {name} message from {from} and resends its REQUEST to {from}."),
                    format!(
                        "The request may have been lost with the old {end}, so the client retries with the same request number."
                    ),
                ),
            }
        }
        _ => return None,
    })
}

fn ignored(step: &Step<'_>, from: ProcessId) -> Option<Narration> {
    let me = step.me;
    Some(Narration::routine(match step.ignore_reason()? {
        reason::NO_SERVER_LEFT => {
            return Some(Narration::new(
                format!("{me} removes the last server from the chain."),
                "With N servers, the chain tolerates N − 1 failures. All N have now been removed, so no server is \
                 left to answer requests.",
            ));
        }
        reason::DUPLICATE_UPDATE => format!(
            "{me} ignores {from}’s write because that write is already in its \
                                             history."
        ),
        reason::NOT_HEAD => format!("{me} isn’t the head, so it ignores {from}’s write REQUEST."),
        reason::NOT_TAIL => format!("{me} isn’t the tail, so it ignores {from}’s read REQUEST."),
        reason::ALREADY_KNOWN => format!("{me} ignores a duplicate ACK from {from}."),
        reason::NOT_IN_CHAIN => {
            format!("{me} ignores a PING from {}, which is no longer in the chain.", step.sender()?)
        }
        reason::DUPLICATE_ANSWER => format!("{me} ignores a duplicate REPLY from {from}."),
        reason::KNOWS_LATER => format!(
            "{me} ignores {from}’s announcement because it already knows of a newer \
                                        configuration."
        ),
        reason::NO_PREDECESSOR => {
            format!("{me} ignores {from}’s LAST message because {from} no longer has a predecessor.")
        }
        _ => return None,
    }))
}
