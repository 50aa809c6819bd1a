//! Parts of the narration that the protocols for a replicated log have in common.

use crate::algorithms::replication::client::Command;
use crate::sim;
use crate::sim::prelude::*;

/// The name of a message's kind.
pub fn message_name<M: sim::Message>(message: &M) -> &'static str {
    M::KINDS[usize::from(message.kind())].name
}

/// Narrates an event that was ignored, with a reason that can follow the word "because".
pub fn ignored<A: Algorithm>(step: &StepView<'_, A>) -> Option<Narration> {
    let (me, reason) = (step.me, step.ignore_reason()?);
    Some(match step.cause {
        StepCause::Message { from, message } => {
            Narration::routine(format!("{me} ignores {from}’s {} because {reason}.", message_name(message)))
        }
        StepCause::Request(_) => Narration::new(format!("{me} rejects the request because {reason}."), ""),
        _ => Narration::routine(format!("{me} does nothing because {reason}.")),
    })
}

/// A log entry as "write 5" or "read". An entry without a command is a no-op.
pub fn entry_text(command: Option<Command>) -> String {
    command.map_or("no-op".to_owned(), |command| command.what.text())
}

/// A log entry within a sentence, as "E’s write of 5" or "a no-op".
pub fn entry_phrase(command: Option<Command>) -> String {
    command.as_ref().map_or("a no-op".to_owned(), crate::algorithms::replication::words::command_text)
}

/// The commands of a log, as the field of a message.
pub fn entries_value(commands: impl IntoIterator<Item = Option<Command>>) -> Value {
    Value::List(commands.into_iter().map(|command| Value::text(entry_text(command))).collect())
}

/// The fields of a message, with another value for one of them.
pub fn fields_with(message: &impl sim::Message, name: &str, value: Value) -> Vec<(&'static str, Value)> {
    let replace = |(field, old): (&'static str, Value)| (field, if field == name { value.clone() } else { old });
    message.fields().into_iter().map(replace).collect()
}
