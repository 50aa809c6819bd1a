//! Running the lines of a handler.

use std::rc::Rc;

use super::collections::{change_at, set_entry};
use super::datum::Datum;
use super::interpreter::{Interpreter, Note, Outcome, ProgramEffect, fault};
use super::mistake::{Place, Problem};
use super::syntax::{Act, Line, Local, Node, Owner, Target};
use crate::model::ProcessId;

/// How a block ends.
pub enum Flow {
    Next,
    Break,
    Continue,
    Return(Datum),
}

impl Flow {
    /// What a function returns that ends like this.
    pub fn returned(self) -> Datum {
        match self {
            Flow::Return(value) => value,
            _ => Datum::Nothing,
        }
    }
}

impl<'p> Interpreter<'p, '_> {
    pub fn lines(&mut self, lines: &'p [Line]) -> Outcome<Flow> {
        for line in lines {
            self.work(line.place, 1)?;
            let flow = self.deeper(line.place, |run| run.line(line))?;
            if !matches!(flow, Flow::Next) {
                return Ok(flow);
            }
        }
        Ok(Flow::Next)
    }

    fn line(&mut self, line: &'p Line) -> Outcome<Flow> {
        let place = line.place;
        match &line.act {
            Act::If { arms, otherwise } => {
                for (condition, body) in arms {
                    if self.condition(condition)? {
                        return self.lines(body);
                    }
                }
                return self.lines(otherwise);
            }
            Act::For { names, over, body } => return self.each(names, over, body),
            Act::While(condition, body) => {
                while self.condition(condition)? {
                    self.work(place, 1)?;
                    match self.lines(body)? {
                        Flow::Break => break,
                        flow @ Flow::Return(_) => return Ok(flow),
                        Flow::Next | Flow::Continue => {}
                    }
                }
            }
            Act::Return(value) => {
                let value = self.optional(value.as_ref())?;
                self.pass(place, |run| run.written(&value));
                return Ok(Flow::Return(value));
            }
            Act::Break => {
                self.pass(place, |_| String::new());
                return Ok(Flow::Break);
            }
            Act::Continue => {
                self.pass(place, |_| String::new());
                return Ok(Flow::Continue);
            }
            Act::Pass => self.pass(place, |_| String::new()),
            Act::Call(value) => {
                self.value(value)?;
                self.pass(place, |run| run.after_call(value));
            }
            Act::Set(targets, value) => self.set(place, targets, value)?,
            Act::Change(target, operator, value) => {
                let by = self.value(value)?;
                let path = self.path(target)?;
                let mut old = self.read(target.owner, target.name.place, &target.name.name)?;
                for index in &path {
                    old = self.item(&old, index, target.name.place)?;
                }
                let new = self.combined(*operator, &old, &by, place)?;
                self.assign(target, &path, new)?;
                self.pass(place, |run| run.shown_target(target));
            }
            Act::Send { .. }
            | Act::SetTimer { .. }
            | Act::CancelTimer { .. }
            | Act::Indicate { .. }
            | Act::Answer(_) => {
                self.ask(line)?;
            }
        }
        Ok(Flow::Next)
    }

    /// Works out the condition of a line.
    fn condition(&mut self, condition: &'p Node) -> Outcome<bool> {
        let found = self.truth(condition)?;
        self.pass(condition.place, |_| if found { "true" } else { "false" }.to_owned());
        Ok(found)
    }

    fn optional(&mut self, value: Option<&'p Node>) -> Outcome<Datum> {
        value.map_or(Ok(Datum::Nothing), |value| self.value(value))
    }

    fn each(&mut self, names: &'p [Local], over: &'p Node, body: &'p [Line]) -> Outcome<Flow> {
        for item in self.elements(over)? {
            self.work(over.place, 1)?;
            self.pass(over.place, |run| run.written(&item));
            self.bind(names, item)?;
            match self.lines(body)? {
                Flow::Break => break,
                flow @ Flow::Return(_) => return Ok(flow),
                Flow::Next | Flow::Continue => {}
            }
        }
        Ok(Flow::Next)
    }

    /// Gives an element of a loop its name, or its parts their names.
    pub fn bind(&mut self, names: &'p [Local], item: Datum) -> Outcome<()> {
        if let [only] = names {
            return self.put(Owner::Handler(only.slot), only.place, item);
        }
        let place = names.first().map(|name| name.place).unwrap_or_default();
        for (name, part) in names.iter().zip(self.unpacked(place, names.len(), &item)?) {
            self.put(Owner::Handler(name.slot), name.place, part)?;
        }
        Ok(())
    }

    /// Parts of a list for as many names.
    fn unpacked(&self, place: Place, wanted: usize, value: &Datum) -> Outcome<Vec<Datum>> {
        match value {
            Datum::List(list) if list.items.len() == wanted => Ok(list.items.clone()),
            Datum::List(list) => {
                let (wanted, given) = (wanted as u64, list.items.len() as u64);
                fault(place, Problem::Unpacking { wanted, given })
            }
            other => fault(place, Problem::Kind { wanted: "a list", found: self.described(other) }),
        }
    }

    fn set(&mut self, place: Place, targets: &'p [Target], value: &'p Node) -> Outcome<()> {
        let value = self.value(value)?;
        let values = if targets.len() == 1 { vec![value] } else { self.unpacked(place, targets.len(), &value)? };
        for (target, value) in targets.iter().zip(values) {
            let path = self.path(target)?;
            self.assign(target, &path, value)?;
        }
        self.pass(place, |run| targets.iter().map(|target| run.shown_target(target)).collect::<Vec<_>>().join(", "));
        Ok(())
    }

    /// Works out the indices of what is set.
    pub fn path(&mut self, target: &'p Target) -> Outcome<Vec<Datum>> {
        target.path.iter().map(|index| self.value(index)).collect()
    }

    fn assign(&mut self, target: &Target, path: &[Datum], value: Datum) -> Outcome<()> {
        let Some((last, before)) = path.split_last() else { return self.put(target.owner, target.name.place, value) };
        let words = &self.program.words;
        let mut value = Some(value);
        self.alter(target, |root| {
            change_at(root, before, words, &mut |object| {
                set_entry(object, last, value.take().unwrap_or(Datum::Nothing), words).map(|()| Datum::Nothing)
            })
        })?;
        Ok(())
    }

    /// Sets a variable.
    fn put(&mut self, owner: Owner, place: Place, value: Datum) -> Outcome<()> {
        self.work(place, value.size() / 8)?;
        let is_durable = self.is_durable(owner);
        if let Owner::Handler(slot) = owner {
            if let Some(local) = self.locals.get_mut(self.base + usize::from(slot)) {
                *local = Some(value);
            }
        } else if let Some(known) = self.known(owner) {
            let is_new = is_durable && *known != value;
            *known = value;
            self.unsaved |= is_new;
        }
        Ok(())
    }

    /// Changes a variable in its place. Nobody else holds it meanwhile, so its parts need not be copied.
    pub fn alter(
        &mut self,
        target: &Target,
        change: impl FnOnce(&mut Datum) -> Result<Datum, Problem>,
    ) -> Outcome<Datum> {
        let (place, owner) = (target.name.place, target.owner);
        let mut value = self.read(owner, place, &target.name.name)?;
        self.work(place, value.size() / 8)?;
        let before = self.is_durable(owner).then(|| value.clone());
        if let Some(known) = self.known(owner) {
            *known = Datum::Nothing;
        }
        let found = change(&mut value);
        self.unsaved |= before.is_some_and(|before| before != value);
        if let Some(known) = self.known(owner) {
            *known = value;
        }
        found.or_else(|problem| fault(place, problem))
    }

    /// Variable that has a value already.
    fn known(&mut self, owner: Owner) -> Option<&mut Datum> {
        match owner {
            Owner::Handler(slot) => self.locals.get_mut(self.base + usize::from(slot))?.as_mut(),
            Owner::Process(variable) => self.variables.get_mut(usize::from(variable)),
            Owner::Observer(variable) => self.observed.get_mut(usize::from(variable)),
            Owner::Unknown => None,
        }
    }

    fn is_durable(&self, owner: Owner) -> bool {
        let Owner::Process(variable) = owner else { return false };
        self.program.variables.get(usize::from(variable)).is_some_and(|known| known.durable)
    }

    /// Variable with its value, for the lines of a step.
    fn shown_target(&self, target: &Target) -> String {
        let value = self.read(target.owner, target.name.place, &target.name.name);
        value.map_or(String::new(), |value| format!("{} = {}", target.name.name, self.written(&value)))
    }

    fn after_call(&self, value: &Node) -> String {
        match &value.kind {
            super::syntax::NodeKind::ChangeMethod(target, ..) => self.shown_target(target),
            _ => String::new(),
        }
    }

    /// Runs a line that asks for something outside the process.
    fn ask(&mut self, line: &'p Line) -> Outcome<()> {
        let place = line.place;
        match &line.act {
            Act::Send { kind, fields, to, .. } => {
                let fields = self.all(fields)?;
                let message = Rc::new(Note { kind: *kind, fields });
                let receivers = self.receivers(to)?;
                self.pass(place, |_| {
                    let names: Vec<String> = receivers.iter().map(ToString::to_string).collect();
                    if names.is_empty() {
                        "to nobody (never to itself)".to_owned()
                    } else {
                        format!("to {}", names.join(", "))
                    }
                });
                if !receivers.is_empty() {
                    self.save()?;
                }
                for to in receivers {
                    self.push_effect(place, ProgramEffect::Send { to, message: message.clone(), line: place.line })?;
                }
                Ok(())
            }
            Act::SetTimer { key, after, .. } => {
                let micros = match self.value(after)? {
                    Datum::Number(micros @ 0..) => micros.unsigned_abs(),
                    other => {
                        let found = self.described(&other);
                        return fault(after.place, Problem::Kind { wanted: "a time, such as 20 ms,", found });
                    }
                };
                self.pass(place, |_| format!("{} ms", micros / crate::model::MILLISECOND));
                self.push_effect(place, ProgramEffect::SetTimer { timer: *key, micros })
            }
            Act::CancelTimer { key, .. } => {
                self.pass(place, |_| String::new());
                self.push_effect(place, ProgramEffect::CancelTimer { timer: *key })
            }
            Act::Indicate { kind, fields, .. } => {
                let fields = self.all(fields)?;
                self.pass(place, |run| fields.iter().map(|field| run.written(field)).collect::<Vec<_>>().join(", "));
                self.save()?;
                self.push_effect(place, ProgramEffect::Indicate(Note { kind: *kind, fields }))
            }
            Act::Answer(value) => {
                let value = self.optional(value.as_ref())?;
                self.pass(place, |run| run.written(&value));
                self.save()?;
                self.push_effect(place, ProgramEffect::Answer(value))
            }
            _ => Ok(()),
        }
    }

    /// Processes that get a message: all that are named, but for the sender.
    fn receivers(&mut self, to: &'p Node) -> Outcome<Vec<ProcessId>> {
        let value = self.value(to)?;
        let named = match &value {
            Datum::Process(_) => vec![value],
            _ => match value.elements() {
                Some(elements) => elements,
                None => {
                    let found = self.described(&value);
                    return fault(to.place, Problem::Kind { wanted: "a process, or a set of processes,", found });
                }
            },
        };
        let mut receivers = Vec::with_capacity(named.len());
        for receiver in &named {
            match receiver {
                Datum::Process(process) if process.0 >= self.around.count() => {
                    return fault(to.place, Problem::NoProcess { process: process.letter() });
                }
                Datum::Process(process) if Some(*process) == self.around.me() => {}
                Datum::Process(process) => receivers.push(*process),
                other => {
                    return fault(to.place, Problem::Kind { wanted: "a process", found: self.described(other) });
                }
            }
        }
        Ok(receivers)
    }
}
