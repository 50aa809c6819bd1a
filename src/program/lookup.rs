//! Looking up the names in lines and values.

use super::cursor::{Read, fail};
use super::datum::Datum;
use super::mistake::{Place, Problem};
use super::phrases::{BUILTINS, Builtin, Comparison, foreign};
use super::scope::{Region, Scope, position};
use super::suggestion::nearest;
use super::syntax::{Act, Comprehension, Line, Name, Node, NodeKind, Owner, Target};

impl Scope<'_> {
    pub fn lines(&mut self, lines: &mut [Line]) {
        for line in lines {
            let read = self.line(line);
            self.note(read);
        }
    }

    fn line(&mut self, line: &mut Line) -> Read<()> {
        let place = line.place;
        self.at = place;
        match &mut line.act {
            Act::Set(targets, value) => {
                self.node(value);
                for target in targets.iter_mut() {
                    self.target(target, true)?;
                    self.check_word(target, value)?;
                }
            }
            Act::Change(target, _, value) => {
                self.node(value);
                self.target(target, false)?;
            }
            Act::Send { message, kind, fields, to } => {
                self.nodes(fields.iter_mut());
                self.node(to);
                self.acts("a message")?;
                *kind = self.message(message, fields.len())?;
            }
            Act::SetTimer { timer, key, after } => {
                self.in_timer = true;
                self.node(after);
                self.in_timer = false;
                self.acts("a timer")?;
                *key = self.timer(timer)?;
            }
            Act::CancelTimer { timer, key } => {
                self.acts("a timer")?;
                *key = self.timer(timer)?;
            }
            Act::Indicate { name, kind, fields } => {
                self.nodes(fields.iter_mut());
                self.acts("an indication")?;
                let known = position(self.indications.iter().map(String::as_str), &name.name);
                *kind = known.unwrap_or_else(|| {
                    self.indications.push(name.name.clone());
                    u16::try_from(self.indications.len() - 1).unwrap_or(u16::MAX)
                });
            }
            Act::Answer(value) => {
                self.nodes(value);
                self.acts("an answer")?;
                if !self.declared.has_clients {
                    return fail(place, Problem::NobodyAsks);
                }
            }
            Act::Call(value) => self.node(value),
            Act::If { arms, otherwise } => {
                for (condition, body) in arms {
                    self.node(condition);
                    self.lines(body);
                }
                self.lines(otherwise);
            }
            Act::For { names, over, body } => {
                self.node(over);
                for name in names {
                    if let Some(what) = self.declared.taken(&name.name) {
                        return fail(name.place, Problem::Taken { name: name.name.clone(), what });
                    }
                    name.slot = self.set_local(&Name { name: name.name.clone(), place: name.place });
                }
                self.repeated(body);
            }
            Act::While(condition, body) => {
                self.node(condition);
                self.repeated(body);
            }
            Act::Return(value) => {
                self.nodes(value.iter_mut());
                if value.is_some() && self.region != Region::Function {
                    return fail(place, Problem::OutsideFunction);
                }
            }
            Act::Break if self.loops == 0 => return fail(place, Problem::OutsideLoop { word: "break" }),
            Act::Continue if self.loops == 0 => return fail(place, Problem::OutsideLoop { word: "continue" }),
            Act::Break | Act::Continue | Act::Pass => {}
        }
        Ok(())
    }

    fn repeated(&mut self, body: &mut [Line]) {
        self.loops += 1;
        self.lines(body);
        self.loops -= 1;
    }

    /// Notes that this line has an effect, and reports a mistake where none is allowed.
    fn acts(&mut self, what: &str) -> Read<()> {
        self.needs.to_act = true;
        match self.region {
            Region::Handler | Region::Function => Ok(()),
            _ => fail(self.at, Problem::OnlyLooks { what: what.to_owned() }),
        }
    }

    fn message(&self, message: &Name, given: usize) -> Read<u16> {
        let messages = self.declared.messages.iter();
        let names = || messages.clone().map(|(name, _)| name.name.as_str());
        let Some(kind) = position(names(), &message.name) else {
            let (name, near) = (message.name.clone(), nearest(&message.name, names()));
            return fail(message.place, Problem::Unknown { of: "“on …:” for the message", name, near });
        };
        let wanted = self.declared.messages.get(usize::from(kind)).map_or(0, |(_, fields)| *fields);
        check_count(message, wanted, given)?;
        Ok(kind)
    }

    fn timer(&self, timer: &Name) -> Read<u16> {
        let names = || self.declared.timers.iter().map(|timer| timer.name.as_str());
        position(names(), &timer.name).map_or_else(
            || {
                let (name, near) = (timer.name.clone(), nearest(&timer.name, names()));
                fail(timer.place, Problem::Unknown { of: "“on timer …:” for", name, near })
            },
            Ok,
        )
    }

    /// Looks up what is set. `whole` says that the old value does not matter.
    fn target(&mut self, target: &mut Target, whole: bool) -> Read<()> {
        let Target { name, owner, path } = target;
        self.nodes(path.iter_mut());
        let is_whole = whole && path.is_empty();
        *owner = match self.declared.value(&name.name) {
            None if is_whole => match self.declared.taken(&name.name) {
                Some(what) => return fail(name.place, Problem::Taken { name: name.name.clone(), what }),
                None => Owner::Handler(self.set_local(name)),
            },
            None => match self.value(&name.name, name.place)? {
                NodeKind::Variable(owner) => owner,
                _ => return fail(name.place, Problem::NotSettable),
            },
            Some(NodeKind::Variable(owner)) => owner,
            Some(_) => {
                let what = self.declared.taken(&name.name).unwrap_or("a name");
                return fail(name.place, Problem::Taken { name: name.name.clone(), what });
            }
        };
        match (*owner, self.region) {
            (Owner::Observer(_), Region::Observer) | (Owner::Handler(_), _) => Ok(()),
            (Owner::Process(_), Region::Observer) => fail(name.place, Problem::ObserverSets),
            (Owner::Observer(_), _) => fail(name.place, Problem::Observed { name: name.name.clone() }),
            (Owner::Process(_) | Owner::Unknown, _) => {
                self.needs.a_process = true;
                self.at = name.place;
                self.acts("a change")
            }
        }
    }

    /// Reports a mistake where a variable is set to a word that it can never be.
    fn check_word(&self, target: &Target, value: &Node) -> Read<()> {
        match (target.owner, &value.kind) {
            (Owner::Process(variable), NodeKind::Constant(Datum::Word(word))) if target.path.is_empty() => {
                self.can_be(variable, *word, value.place)
            }
            _ => Ok(()),
        }
    }

    fn can_be(&self, variable: u16, word: u16, place: Place) -> Read<()> {
        let words = self.declared.words_of.get(usize::from(variable)).map_or(&[][..], Vec::as_slice);
        if words.is_empty() || words.contains(&word) {
            return Ok(());
        }
        let written = |word: &u16| self.declared.words.get(usize::from(*word)).cloned().unwrap_or_default();
        let known = words.iter().map(written).collect::<Vec<_>>().join(" or ");
        let variable = self.declared.variables.get(usize::from(variable)).map_or(String::new(), |it| it.name.clone());
        fail(place, Problem::NeverThis { variable, word: written(&word), known })
    }

    pub fn nodes<'n>(&mut self, nodes: impl IntoIterator<Item = &'n mut Node>) {
        nodes.into_iter().for_each(|node| self.node(node));
    }

    /// Looks up the names in a value.
    pub fn node(&mut self, node: &mut Node) {
        let read = self.look_at(node);
        self.note(read);
    }

    fn look_at(&mut self, node: &mut Node) -> Read<()> {
        let place = node.place;
        match &mut node.kind {
            NodeKind::Name(name) => {
                let name = std::mem::take(name);
                node.kind = self.value(&name, place)?;
            }
            NodeKind::Of(process, name, variable) => {
                self.node(process);
                self.needs.all_processes = true;
                if !self.region.sees_all() && self.region != Region::Function {
                    return fail(name.place, Problem::Foreseen);
                }
                let names = || self.declared.variables.iter().map(|variable| variable.name.as_str());
                let Some(found) = position(names(), &name.name) else {
                    let (name, near, place) = (name.name.clone(), nearest(&name.name, names()), name.place);
                    return fail(place, Problem::Unknown { of: "variable", name, near });
                };
                *variable = found;
                self.reads(found);
            }
            NodeKind::Not(inner) | NodeKind::Negative(inner) => self.node(inner),
            NodeKind::All(parts) | NodeKind::Any(parts) | NodeKind::List(parts) | NodeKind::Set(parts) => {
                self.nodes(parts);
            }
            NodeKind::Compare(first, rest) => {
                self.node(first);
                self.nodes(rest.iter_mut().map(|(_, node)| node));
                return self.check_comparison(first, rest);
            }
            NodeKind::Combine(first, rest) => {
                self.node(first);
                self.nodes(rest.iter_mut().map(|(_, node)| node));
            }
            NodeKind::Choice(parts) => self.nodes(parts.iter_mut()),
            NodeKind::Map(entries) => self.nodes(entries.iter_mut().flat_map(|(key, value)| [key, value])),
            NodeKind::Comprehension(made) => self.comprehension(made),
            NodeKind::Item(object, index) => self.nodes([&mut **object, &mut **index]),
            NodeKind::Slice(object, from, to) => {
                self.node(object);
                self.nodes(from.iter_mut().chain(to).map(|bound| &mut **bound));
            }
            NodeKind::Builtin(builtin, arguments) => {
                self.nodes(arguments);
                if *builtin == Builtin::Random {
                    self.random_reaches_state |= !self.in_timer;
                    self.at = place;
                    return self.acts("chance");
                }
            }
            NodeKind::Call(name, function, arguments) => {
                self.nodes(arguments.iter_mut());
                *function = self.function(name, arguments.len())?;
                self.calls.push((*function, place));
            }
            NodeKind::ReadMethod(object, _, arguments) => {
                self.node(object);
                self.nodes(arguments);
            }
            NodeKind::ChangeMethod(target, _, arguments) => {
                self.nodes(arguments);
                return self.target(target, false);
            }
            NodeKind::Constant(_) | NodeKind::Variable(_) | NodeKind::Parameter(_) | NodeKind::Given(_) => {}
        }
        Ok(())
    }

    fn comprehension(&mut self, made: &mut Comprehension) {
        let mark = self.mark();
        for part in &mut made.loops {
            self.node(&mut part.over);
            part.names.iter_mut().for_each(|name| self.declare(name));
            self.nodes(&mut part.conditions);
        }
        self.nodes(&mut made.key);
        self.node(&mut made.value);
        self.forget(mark);
    }

    fn function(&self, name: &Name, given: usize) -> Read<u16> {
        let names = || self.declared.functions.iter().map(|(name, _)| name.name.as_str());
        let Some(function) = position(names(), &name.name) else {
            if let Some(instead) = foreign(&name.name) {
                return fail(name.place, Problem::Foreign { word: name.name.clone(), instead });
            }
            let near = nearest(&name.name, names().chain(BUILTINS.iter().map(|(name, _)| *name)));
            return fail(name.place, Problem::Unknown { of: "function", name: name.name.clone(), near });
        };
        let wanted = self.declared.functions.get(usize::from(function)).map_or(0, |(_, takes)| *takes);
        check_count(name, wanted, given)?;
        Ok(function)
    }

    /// Reports a mistake where a variable is compared with a word that it can never be.
    fn check_comparison(&self, first: &Node, rest: &[(Comparison, Node)]) -> Read<()> {
        let [(Comparison::Equal | Comparison::Unequal, second)] = rest else { return Ok(()) };
        let (variable, word) = match (&first.kind, &second.kind) {
            (variable, NodeKind::Constant(Datum::Word(word))) => (variable, *word),
            (NodeKind::Constant(Datum::Word(word)), variable) => (variable, *word),
            _ => return Ok(()),
        };
        match variable {
            NodeKind::Variable(Owner::Process(variable)) | NodeKind::Of(_, _, variable) => {
                self.can_be(*variable, word, second.place)
            }
            _ => Ok(()),
        }
    }
}

/// Reports a mistake unless a message or a function gets as many values as it takes.
fn check_count(name: &Name, wanted: u16, given: usize) -> Read<()> {
    let given = u16::try_from(given).unwrap_or(u16::MAX);
    if wanted == given {
        return Ok(());
    }
    let wanted = match wanted {
        0 => "nothing".to_owned(),
        1 => "one value".to_owned(),
        wanted => format!("{wanted} values"),
    };
    fail(name.place, Problem::Count { name: name.name.clone(), wanted, given })
}
