//! The narration of CRAQ’s steps.

use super::*;
use crate::algorithms::replication::client_view::reply_narration;

pub const PROPAGATING: &str = "Propagate (dirty)";
pub const COMMITTING: &str = "Commit at tail";
pub const ACKNOWLEDGING: &str = "Acknowledge (clean)";
pub const READING: &str = "Read at any server";
pub const QUERYING: &str = "Query the tail if dirty";
pub const REPLYING: &str = "Reply";

type Step<'a> = StepView<'a, Craq>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, from) = (step.me, step.sender().unwrap_or(step.me));
    match (step.before, step.after) {
        (Some(Craq::Server(_)), Craq::Server(after)) => server(step, from, after),
        (Some(Craq::Client(before)), _) => client(step, from, before),
        _ if matches!(step.cause, StepCause::Recovery) => None,
        _ => Some(Narration::new(
            format!("{me} starts running."),
            "CRAQ is chain replication with apportioned queries. Writes pass from the head to the tail, but every server can answer reads.",
        )),
    }
}

fn server(step: &Step<'_>, from: ProcessId, after: &Server) -> Option<Narration> {
    let (me, newest) = (step.me, after.newest());
    let StepCause::Message { message, .. } = step.cause else { return None };
    let reply = step.sent().find_map(|(to, message)| match message {
        Message::Reply(answer) => Some((to, answer.value)),
        _ => None,
    });
    Some(match (message, reply) {
        (Message::Update { .. }, Some((client, value))) => Narration::new(
            format!("{me}, the tail, commits the value {value} and sends a REPLY to {client}."),
            format!("Every server now has version {newest}, so the tail marks it clean. An ACK travels back up the \
                     chain to tell the other servers."),
        )
        .phase(COMMITTING)
        .key(format!("v{newest} committed"))
        .caption("committed"),
        (Message::Update { .. } | Message::Request(Command { what: Request::Write(_), .. }), None) => {
            let (value, (to, _)) = (after.versions.last()?.value, step.sent().next()?);
            let old = match after.versions.len() {
                1 => format!("In this run, {me} discards the previous version right away."),
                _ => format!("{me} keeps the last clean version too, because reads may still need it."),
            };
            Narration::new(
                format!("{me} stores the value {value} as dirty version {newest} and sends UPDATE to {to}."),
                format!("The version stays dirty until {me} learns that the tail has it. {old}"),
            )
            .caption("dirty")
        }
        (Message::Request(_), None) if step.ran_line(label::ASK_TAIL) => Narration::new(
            format!("{me} sends a VERSION-QUERY to the tail because its own newest version is dirty."),
            format!("{me} can’t tell whether version {newest} has committed, so it asks the tail before it answers {from}’s read."),
        )
        .key("Version query").caption("asks the tail"),
        (Message::Request(_), Some((_, value))) => Narration::new(
            format!("{me} answers {from}’s read locally with a REPLY that contains the value {value}."),
            match newest == after.clean {
                true => format!("{me}’s newest version is clean. Every write passes through {me} before it commits, so there can’t be a newer committed version."),
                false => format!("{me}’s newest version is dirty, but in this run, {me} skips the version query, so \
                    the value may not be the committed one."),
            },
        )
        .phase(REPLYING),
        (Message::Which(_), _) => Narration::new(
            format!("{me} answers {from}’s VERSION-QUERY by reporting that version {} is committed.", after.clean),
            "The tail sends only the number of its latest committed version, which is cheaper than sending the value.",
        ),
        (Message::Version { version, .. }, Some((client, value))) => Narration::new(
            format!("{me} receives the tail’s VERSION message and sends {client} a REPLY with the value {value}."),
            format!("Version {version} was the latest committed version when the tail answered the query, so {me} \
                     returns a value that was current at some point during the read."),
        )
        .phase(REPLYING),
        (Message::Version { command, .. } | Message::Request(command), None) => Narration::new(
            format!("{me} can’t answer {} because it has discarded the committed version.", command.client),
            format!("In this run, {me} keeps only its newest version, which is still dirty."),
        )
        .key("Version missing")
        .caption("can’t answer"),
        (Message::Ack { version }, _) => Narration::new(
            format!("{me} receives an ACK and marks version {version} as clean."),
            match newest == after.clean {
                true => format!("{me} drops any older versions and can answer reads on its own again."),
                false => format!("{me} drops any older versions, but its newest one, version {newest}, is still dirty."),
            },
        )
        .caption("clean"),
        _ => return None,
    })
}

fn client(step: &Step<'_>, from: ProcessId, before: &Client) -> Option<Narration> {
    let (me, to) = (step.me, step.sent().next().map(|(to, _)| to));
    Some(match step.cause {
        StepCause::Request(Request::Write(value)) => Narration::new(
            format!("{me} sends {} a REQUEST to write the value {value}.", to?),
            "As in chain replication, every write enters at the head and commits at the tail.",
        )
        .phase(PROPAGATING),
        StepCause::Request(Request::Read) => Narration::new(
            format!("{me} sends a read REQUEST to {}.", to?),
            "With apportioned queries, each client reads from its nearest server, which spreads the load over the whole chain.",
        )
        .phase(READING),
        StepCause::Message { .. } if step.ignore_reason().is_some() => Narration::routine(format!("{me} ignores a duplicate REPLY from {from}.")),
        StepCause::Message { message: Message::Reply(answer), .. } => {
            let (request, version) = (before.open?, format!("The value comes from version {} of the object.", answer.place));
            let reasons = ["The write has committed, even though some servers may still consider it dirty.", &version];
            reply_narration((me, from), request, answer, reasons).phase(if request == Request::Read { REPLYING } else { COMMITTING })
        }
        _ => return None,
    })
}
