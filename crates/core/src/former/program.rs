//! The released form of a parsed program, and its conversion to and from a [`Definition`].
//!
//! A [`Program`] has no room for roles, records, or the other later additions. It keeps the text, though, so converting
//! it back parses that text again.

use std::ops::RangeInclusive;

use crate::model::argument::Argument;
use crate::program::datum::{RecordField, RecordShape};
use crate::program::definition::FunctionDeclaration;
use crate::program::definition::{
    Definition, Event, EventHandler, MessageSignature, ProcessVariable, RequestSignature,
};
use crate::program::keywords::{ObjectKind, RoleAppearance};
use crate::program::resolve::parse_definition;
use crate::program::syntax::{Assumptions, Name};
use crate::program::{
    ClientObjectKind, Handler, ParameterDeclaration, ProgramError, ProgramText, PropertyDeclaration, SourceLocation,
    VariableDeclaration,
};

/// A parsed program. Where an event has several handlers, it lists the first.
#[derive(Clone, Debug, Default)]
pub struct Program {
    pub text: String,
    pub name: String,
    /// The purpose in one sentence, or an empty string.
    pub purpose: String,
    /// The default number of processes, or 0 if the program doesn't say.
    pub process_count: u16,
    pub assumptions: Assumptions,
    pub parameters: Vec<ParameterDeclaration>,
    pub variables: Vec<VariableDeclaration>,
    pub observer_variables: Vec<VariableDeclaration>,
    /// The words and strings of the program. A [`Datum::Symbol`](crate::program::Datum::Symbol) is an index into them.
    pub symbol_names: Vec<String>,
    pub on_start: Option<Handler>,
    pub on_recover: Option<Handler>,
    pub requests: Vec<RequestHandler>,
    pub messages: Vec<MessageHandler>,
    pub timers: Vec<NamedHandler>,
    /// The `when` blocks.
    pub rules: Vec<Handler>,
    pub functions: Vec<NamedHandler>,
    /// The `after every event` block.
    pub observer: Option<Handler>,
    pub properties: Vec<PropertyDeclaration>,
    /// The object that `clients see`, its initial value, and the location of that line. It is `None` for `kv` and
    /// `cas-register`.
    pub client_object: Option<(ClientObjectKind, Option<i64>, SourceLocation)>,
    /// The words that `show … as …` gives a style.
    pub role_styles: Vec<(Name, RoleAppearance)>,
    pub indications: Vec<String>,
    /// Whether a process reads its clock.
    pub reads_clock: bool,
    /// Whether a random number is used for anything but a delay.
    pub random_reaches_state: bool,
    /// Names that are never read, and messages that are never sent.
    pub warnings: Vec<ProgramError>,
}

#[derive(Clone, Debug)]
pub struct RequestHandler {
    pub name: Name,
    /// The name, minimum, and maximum of the argument. Several arguments share one number, with one range.
    pub argument_range: Option<(String, u32, u32)>,
    /// The condition as it is written, or an empty string.
    pub guard_text: String,
    pub handler: Handler,
}

#[derive(Clone, Debug)]
pub struct MessageHandler {
    pub name: Name,
    /// The names of the fields. They are the handler's first parameters, followed by the sender if it's named.
    pub fields: Vec<String>,
    /// The condition as it is written, or an empty string.
    pub guard_text: String,
    pub handler: Handler,
    /// Whether the message is sent back to the sender of another one, and never broadcast.
    pub is_reply: bool,
}

/// A timer's handler or a function.
#[derive(Clone, Debug)]
pub struct NamedHandler {
    pub name: Name,
    pub handler: Handler,
}

/// Parses a program and resolves its names. Returns at most twenty errors, in source order.
pub fn parse_program(text: &str) -> Result<Program, Vec<ProgramError>> {
    parse_definition(text).map(|definition| released_program(&definition))
}

impl ProgramText {
    /// Parses the program and resolves its names. Returns at most twenty errors, in source order.
    pub fn parse(&self) -> Result<Program, Vec<ProgramError>> {
        self.definition().map(|definition| released_program(&definition))
    }
}

impl Program {
    /// The numbers of the lines in handlers, `when` blocks, and functions, in ascending order.
    pub fn lines_of_handlers(&self) -> Vec<u16> {
        program_definition(self).lines_of_handlers()
    }

    /// The lines of a property, by its index in [`Program::properties`].
    pub fn lines_of_property(&self, property: usize) -> Option<RangeInclusive<u16>> {
        program_definition(self).lines_of_property(property)
    }

    /// The names of the variables that a property reads.
    pub fn variables_of_property(&self, property: usize) -> impl Iterator<Item = &str> + '_ {
        let read = self.properties.get(property).map_or(&[][..], |property| &property.variables_read);
        read.iter().filter_map(|index| Some(self.variables.get(usize::from(*index))?.name.name.as_str()))
    }
}

pub fn released_program(definition: &Definition) -> Program {
    let first = |event: Event| definition.handlers.iter().find(|handler| handler.event == event);
    let code = |event: Event| first(event).map(|handler| handler.code.clone());
    let guard_text = |event: Event| first(event).map(|handler| handler.guard_text.clone()).unwrap_or_default();
    let requests = (0..).map(Event::Request).zip(&definition.requests).map(|(event, request)| RequestHandler {
        name: request.name.clone(),
        argument_range: request.argument_range.clone(),
        guard_text: guard_text(event),
        handler: code(event).unwrap_or_default(),
    });
    let messages = (0..).map(Event::Message).zip(&definition.messages).map(|(event, message)| MessageHandler {
        name: message.name.clone(),
        fields: message.shape.fields.iter().map(|field| field.name.clone()).collect(),
        guard_text: guard_text(event),
        handler: code(event).unwrap_or_default(),
        is_reply: message.is_reply,
    });
    let named = |name: &Name, handler: Handler| NamedHandler { name: name.clone(), handler };
    let timers = (0..).map(Event::Timer).zip(&definition.timers);
    let in_slot = |slot: u16| definition.variables.iter().find(|variable| variable.slot == slot);
    let rules = definition.handlers.iter().filter(|handler| handler.event == Event::Condition);
    Program {
        text: definition.text.clone(),
        name: definition.name.clone(),
        purpose: definition.purpose.clone(),
        process_count: if definition.roles.is_empty() {
            definition.process_count
        } else {
            definition.process_range().default
        },
        assumptions: definition.assumptions,
        parameters: definition.parameters.clone(),
        variables: (0..).map_while(in_slot).map(|variable| variable.declaration.clone()).collect(),
        observer_variables: definition.observer_variables.clone(),
        symbol_names: definition.symbol_names.clone(),
        on_start: code(Event::Start),
        on_recover: code(Event::Recover),
        requests: requests.collect(),
        messages: messages.collect(),
        timers: timers.map(|(event, name)| named(name, code(event).unwrap_or_default())).collect(),
        rules: rules.map(|rule| rule.code.clone()).collect(),
        functions: definition.functions.iter().map(|function| named(&function.name, function.code.clone())).collect(),
        observer: definition.observer.clone(),
        properties: definition.properties.clone(),
        client_object: definition.client_object.and_then(|(object, initial, location)| match object {
            ObjectKind::Released(kind) => Some((kind, initial, location)),
            ObjectKind::CasRegister | ObjectKind::Kv => None,
        }),
        role_styles: definition.role_styles.clone(),
        indications: definition.indications.clone(),
        reads_clock: definition.reads_clock,
        random_reaches_state: definition.random_reaches_state,
        warnings: definition.unused.clone(),
    }
}

/// The definition of a program. The fields of the program override its text, because a caller may have changed them.
pub fn program_definition(program: &Program) -> Definition {
    let parsed = parse_definition(&program.text).unwrap_or_default();
    let is_first = |(index, handler): (usize, &EventHandler)| {
        handler.event == Event::Condition || parsed.handlers[..index].iter().all(|it| it.event != handler.event)
    };
    let is_listed_in_full = parsed.roles.is_empty()
        && parsed.gauges.is_empty()
        && parsed.requests.iter().all(RequestSignature::is_plain)
        && parsed.handlers.iter().enumerate().all(|handler| handler.1.key_count == 0 && is_first(handler));
    let definition = Definition {
        text: program.text.clone(),
        name: program.name.clone(),
        purpose: program.purpose.clone(),
        process_count: program.process_count,
        assumptions: program.assumptions,
        parameters: program.parameters.clone(),
        observer_variables: program.observer_variables.clone(),
        symbol_names: program.symbol_names.clone(),
        observer: program.observer.clone(),
        properties: program.properties.clone(),
        client_object: match program.client_object {
            Some((kind, initial, location)) => Some((ObjectKind::Released(kind), initial, location)),
            None => parsed.client_object.filter(|(object, ..)| !matches!(object, ObjectKind::Released(_))),
        },
        role_styles: program.role_styles.clone(),
        indications: program.indications.clone(),
        reads_clock: program.reads_clock,
        random_reaches_state: program.random_reaches_state,
        ..parsed
    };
    if is_listed_in_full { with_code_of(program, definition) } else { definition }
}

/// Replaces the variables, handlers, and functions of a definition with those of a program.
fn with_code_of(program: &Program, definition: Definition) -> Definition {
    let handler = |event: Event, guard_text: &str, code: &Handler| EventHandler {
        owner: None,
        event,
        guard_text: guard_text.to_owned(),
        key_count: 0,
        code: code.clone(),
    };
    let handlers = (program.on_start.iter().map(|code| handler(Event::Start, "", code)))
        .chain(program.on_recover.iter().map(|code| handler(Event::Recover, "", code)))
        .chain(
            (0..).zip(&program.requests).map(|(index, it)| handler(Event::Request(index), &it.guard_text, &it.handler)),
        )
        .chain(
            (0..).zip(&program.messages).map(|(index, it)| handler(Event::Message(index), &it.guard_text, &it.handler)),
        )
        .chain((0..).zip(&program.timers).map(|(index, it)| handler(Event::Timer(index), "", &it.handler)))
        .chain(program.rules.iter().map(|code| handler(Event::Condition, "", code)));
    let variables = (0..).zip(&program.variables).map(|(slot, declaration)| ProcessVariable {
        owner: None,
        slot,
        is_time: false,
        is_gauge: false,
        declaration: declaration.clone(),
    });
    let requests = program.requests.iter().map(|RequestHandler { name, argument_range, .. }| RequestSignature {
        name: name.clone(),
        argument_range: argument_range.clone(),
        arguments: argument_range.iter().map(|(name, min, max)| Argument::new(name, *min, *max, *min)).collect(),
        groups: argument_range.iter().map(|_| None).collect(),
    });
    let messages = (0..).zip(&program.messages).map(|(index, message)| {
        let fields = message.fields.iter().map(|name| RecordField { name: name.clone(), is_time: false }).collect();
        let shape =
            RecordShape { id: u16::MAX - index, name: message.name.name.clone(), fields, is_text: false }.into();
        MessageSignature { name: message.name.clone(), shape, is_reply: message.is_reply }
    });
    let functions = program.functions.iter().map(|NamedHandler { name, handler }| FunctionDeclaration {
        owner: None,
        name: name.clone(),
        defaults: Vec::new(),
        code: handler.clone(),
    });
    Definition {
        variable_names: program.variables.iter().map(|variable| variable.name.name.clone()).collect(),
        variables: variables.collect(),
        requests: requests.collect(),
        messages: messages.collect(),
        timers: program.timers.iter().map(|timer| timer.name.clone()).collect(),
        handlers: handlers.collect(),
        functions: functions.collect(),
        ..definition
    }
}
