//! What a program's processes look like and say, in the names of the program.

use super::kept::kept;
use super::process::ProcessState;
use crate::model::{IndicationKind, ProcessSummary, Role, RoleStyle, Value, Variable};
use crate::program::{Datum, Note, Program};
use crate::sim::{ProcessStep, ProcessStepCause};

/// What a process reports.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ProgramIndication {
    Indicated(Note),
    /// End of a client's operation, with what it returns.
    Answered(Datum),
}

/// Names of a program that recorded events keep.
pub struct Names {
    variables: Vec<&'static str>,
    /// Variable whose word is the role of a process.
    role: Option<usize>,
    /// Words that variables can be, with their looks.
    words: Vec<Role>,
    /// Names of the fields, by kind of message.
    fields: Vec<Vec<&'static str>>,
    indications: Vec<(&'static str, IndicationKind)>,
}

/// Most variables that stand beside a process in a picture.
const NOTES: usize = 3;

impl Names {
    pub fn of(program: &Program) -> Names {
        let look = |word: &String| {
            let look = program.looks.iter().find(|(name, _)| name.name == *word);
            Role { name: kept(word), style: look.map_or(RoleStyle::Plain, |(_, look)| *look) }
        };
        let fields = |names: &Vec<String>| names.iter().map(|name| kept(name)).collect();
        Names {
            variables: program.variables.iter().map(|variable| kept(&variable.name.name)).collect(),
            role: program.variables.iter().position(|variable| !variable.words.is_empty()),
            words: program.words.iter().map(look).collect(),
            fields: program.messages.iter().map(|message| fields(&message.fields)).collect(),
            indications: program.indications.iter().map(|name| (kept(name), mark(name))).collect(),
        }
    }

    pub fn variable(&self, variable: u16) -> &'static str {
        self.variables.get(usize::from(variable)).copied().unwrap_or_default()
    }

    /// Mark of an indication in the pictures.
    pub fn mark(&self, kind: u16) -> IndicationKind {
        self.indications.get(usize::from(kind)).map_or(IndicationKind::Note, |(_, mark)| *mark)
    }

    /// Place of the variable whose word is the role of a process.
    pub fn role_place(&self) -> Option<usize> {
        self.role
    }

    pub fn role(&self, state: Option<&ProcessState>) -> Role {
        let word = state.zip(self.role).and_then(|(state, role)| state.variables.get(role));
        let role = match word {
            Some(Datum::Word(word)) => self.words.get(usize::from(*word)).copied(),
            _ => None,
        };
        role.unwrap_or(Role { name: "process", style: RoleStyle::Plain })
    }

    pub fn variables(&self, program: &Program, state: &ProcessState) -> Vec<Variable> {
        let known = program.variables.iter().zip(&self.variables).zip(&state.variables);
        let shown = known.map(|((known, name), value)| Variable {
            durable: known.durable,
            ..Variable::volatile(name, value.shown(&program.words))
        });
        let failed = state.failed.iter().map(|mistake| Variable::volatile("mistake", Value::text(mistake.to_string())));
        shown.chain(failed).collect()
    }

    /// Variables of a stored record.
    pub fn stored(&self, program: &Program, record: &[Datum]) -> Vec<Variable> {
        let durable = program.variables.iter().zip(&self.variables).filter(|(known, _)| known.durable);
        durable.zip(record).map(|((_, name), value)| Variable::durable(name, value.shown(&program.words))).collect()
    }

    /// Variables beside a process: those that no longer have their first value come first.
    pub fn summary(&self, program: &Program, state: &ProcessState) -> ProcessSummary {
        let is_role = |place: usize| Some(place) == self.role;
        let known = self.variables.iter().zip(&state.variables).enumerate().filter(|(place, _)| !is_role(*place));
        let notes = known.take(NOTES).map(|(_, (name, value))| (*name, value.shown(&program.words)));
        ProcessSummary { notes: notes.collect(), ..ProcessSummary::default() }
    }

    /// Fields of a message with their values.
    pub fn fields(&self, program: &Program, note: &Note) -> Vec<(&'static str, Value)> {
        let names = self.fields.get(usize::from(note.kind)).map_or(&[][..], Vec::as_slice);
        names.iter().copied().zip(note.fields.iter().map(|field| field.shown(&program.words))).collect()
    }

    /// Name, mark and sentence of an indication. The sentence follows the name of the process.
    pub fn indication(
        &self,
        program: &Program,
        indication: &ProgramIndication,
    ) -> (&'static str, IndicationKind, String) {
        let written =
            |fields: &[Datum]| fields.iter().map(|field| field.written(&program.words)).collect::<Vec<_>>().join(", ");
        let (name, mark, fields) = match indication {
            ProgramIndication::Answered(Datum::Nothing) => {
                return ("answer", IndicationKind::Note, "tells its client: done".to_owned());
            }
            ProgramIndication::Answered(value) => {
                let value = written(std::slice::from_ref(value));
                return ("answer", IndicationKind::Note, format!("tells its client {value}"));
            }
            ProgramIndication::Indicated(note) => {
                let known = self.indications.get(usize::from(note.kind)).copied();
                let (name, mark) = known.unwrap_or(("event", IndicationKind::Note));
                (name, mark, written(&note.fields))
            }
        };
        let does = match mark {
            IndicationKind::Enter => "enters the critical section",
            IndicationKind::Leave => "leaves the critical section",
            IndicationKind::Elected => "is elected",
            IndicationKind::Deliver => "delivers",
            IndicationKind::Decide => "decides",
            IndicationKind::Learn => "learns",
            IndicationKind::Abort => "aborts",
            _ => return (name, mark, format!("notes “{name}” {fields}").trim_end().to_owned()),
        };
        let fields = if mark == IndicationKind::Elected && !fields.is_empty() { format!("({fields})") } else { fields };
        (name, mark, format!("{does} {fields}").trim_end().to_owned())
    }

    /// Step in a sentence: what happened, and what changed because of it.
    pub fn tell(&self, program: &Program, step: &ProcessStep<'_>) -> Option<String> {
        let me = step.process;
        let cause = match step.cause {
            ProcessStepCause::Message { from, message } => {
                let note: &Note = message.as_any().downcast_ref()?;
                format!("{me} gets {} from {from}", program.messages.get(usize::from(note.kind))?.name.name)
            }
            ProcessStepCause::Timer { timer, .. } => {
                let timer = program.timers.get(usize::try_from(timer).ok()?)?;
                format!("{me} is woken by its timer “{}”", timer.name.name)
            }
            ProcessStepCause::Request { offer, .. } => {
                format!("{me} is asked to {}", program.requests.get(usize::from(offer))?.name.name)
            }
            ProcessStepCause::Start | ProcessStepCause::Recovery => return None,
        };
        let (before, after) = (ProcessState::of(step.before?)?, ProcessState::of(step.after)?);
        let changed = self.variables.iter().zip(before.variables.iter().zip(&after.variables)).enumerate();
        let mut changes: Vec<(bool, String)> = changed
            .filter(|(_, (_, (before, after)))| before != after)
            .map(|(place, (name, (before, after)))| {
                let is_role = Some(place) == self.role;
                (
                    !is_role,
                    if is_role {
                        format!("is now {}", after.written(&program.words))
                    } else {
                        change(program, name, before, after)
                    },
                )
            })
            .collect();
        // The role says most, so it comes first, and one change more is enough.
        changes.sort_by_key(|(is_detail, _)| *is_detail);
        match changes.as_slice() {
            [] => None,
            [(_, only)] => Some(format!("{cause}, and {only}.")),
            [(_, first), (_, second), ..] => Some(format!("{cause}, {first}, and {second}.")),
        }
    }
}

/// Change of a variable, in words that follow the name of the process.
fn change(program: &Program, name: &str, before: &Datum, after: &Datum) -> String {
    if let (Datum::Set(old), Datum::Set(new)) = (before, after) {
        let mut added = new.items.iter().filter(|item| !old.items.contains(*item));
        if let (Some(only), None, true) = (added.next(), added.next(), old.items.is_subset(&new.items)) {
            return format!("adds {} to “{name}”", only.written(&program.words));
        }
    }
    format!("sets “{name}” to {}", after.written(&program.words))
}

/// Mark of an indication of this name.
fn mark(name: &str) -> IndicationKind {
    match name {
        "enter" => IndicationKind::Enter,
        "leave" => IndicationKind::Leave,
        "deliver" => IndicationKind::Deliver,
        "decide" => IndicationKind::Decide,
        "learn" => IndicationKind::Learn,
        "abort" => IndicationKind::Abort,
        "elected" => IndicationKind::Elected,
        _ => IndicationKind::Note,
    }
}
