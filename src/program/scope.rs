//! What a program declares, and what a name means at a place.

use super::atoms::{is_key_word, process};
use super::cursor::{Read, fail};
use super::mistake::{Mistake, Place, Problem};
use super::phrases::{GIVEN, Given, foreign, meaning};
use super::suggestion::nearest;
use super::syntax::{Local, Name, NodeKind, Owner, Program};
use crate::program::Datum;

/// Names that a program declares, by what they are.
#[derive(Debug, Default)]
pub struct Declared {
    pub variables: Vec<Name>,
    /// Words that each variable can be.
    pub words_of: Vec<Vec<u16>>,
    pub observed: Vec<Name>,
    pub parameters: Vec<Name>,
    pub words: Vec<String>,
    /// Messages and functions, with how many values they take.
    pub messages: Vec<(Name, u16)>,
    pub functions: Vec<(Name, u16)>,
    pub timers: Vec<Name>,
    /// Whether there is an object that clients see.
    pub has_clients: bool,
}

impl Declared {
    pub fn of(program: &Program) -> Declared {
        let count = |len: usize| u16::try_from(len).unwrap_or(u16::MAX);
        Declared {
            variables: program.variables.iter().map(|variable| variable.name.clone()).collect(),
            words_of: program.variables.iter().map(|variable| variable.words.clone()).collect(),
            observed: program.observed.iter().map(|variable| variable.name.clone()).collect(),
            parameters: program.parameters.iter().map(|parameter| parameter.name.clone()).collect(),
            words: program.words.clone(),
            messages: program.messages.iter().map(|on| (on.name.clone(), count(on.fields.len()))).collect(),
            functions: program
                .functions
                .iter()
                .map(|def| (def.name.clone(), count(def.handler.brings.len())))
                .collect(),
            timers: program.timers.iter().map(|timer| timer.name.clone()).collect(),
            has_clients: program.clients_see.is_some(),
        }
    }

    /// Meaning of a name that belongs to no handler.
    pub fn value(&self, name: &str) -> Option<NodeKind> {
        let place = |names: &[Name]| position(names.iter().map(|known| known.name.as_str()), name);
        if let Some(variable) = place(&self.variables) {
            return Some(NodeKind::Variable(Owner::Process(variable)));
        }
        if let Some(variable) = place(&self.observed) {
            return Some(NodeKind::Variable(Owner::Observer(variable)));
        }
        if let Some(parameter) = place(&self.parameters) {
            return Some(NodeKind::Parameter(parameter));
        }
        if let Some(word) = position(self.words.iter().map(String::as_str), name) {
            return Some(NodeKind::Constant(Datum::Word(word)));
        }
        meaning(name, GIVEN).ok().map(NodeKind::Given)
    }

    /// What a name is already, if nobody else may take it.
    pub fn taken(&self, name: &str) -> Option<&'static str> {
        Some(match self.value(name) {
            Some(NodeKind::Variable(Owner::Observer(_))) => "a variable of the observer",
            Some(NodeKind::Variable(_)) => "a variable",
            Some(NodeKind::Parameter(_)) => "a parameter",
            Some(NodeKind::Constant(_)) => "a word of a variable",
            Some(_) => "a name of the language",
            None if process(name).is_some() => "a process",
            None if is_key_word(name) => "a word of the language",
            None => return None,
        })
    }

    /// All names that a value can begin with.
    fn names(&self) -> impl Iterator<Item = &str> {
        let declared = self.variables.iter().chain(&self.observed).chain(&self.parameters);
        let declared = declared.map(|name| name.name.as_str()).chain(self.words.iter().map(String::as_str));
        declared.chain(GIVEN.iter().map(|(name, _)| *name))
    }
}

/// Place of a name in a list.
pub fn position<'a>(mut names: impl Iterator<Item = &'a str>, name: &str) -> Option<u16> {
    names.position(|known| known == name).and_then(|place| u16::try_from(place).ok())
}

/// What a piece of a program may do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Region {
    /// Handler of an event, or lines after `when`.
    Handler,
    Function,
    /// Condition after `when`: it looks at its process, and does nothing.
    Condition,
    /// First value of a variable.
    First,
    /// Property: it looks at all processes.
    Property,
    /// Lines after `after every event`.
    Observer,
}

impl Region {
    /// Whether it is about all processes instead of one.
    pub fn sees_all(self) -> bool {
        matches!(self, Region::Property | Region::Observer)
    }
}

/// What a piece of a program needs of its surroundings. A function needs what the functions need that it calls.
#[derive(Clone, Copy, Debug, Default)]
pub struct Needs {
    /// It reads variables of its process, or its name.
    pub a_process: bool,
    /// It reads variables of other processes.
    pub all_processes: bool,
    /// It changes something, sends, or draws a random number.
    pub to_act: bool,
}

/// Local name of a handler.
struct Known {
    local: Local,
    is_read: bool,
}

/// Names that are known at a place, and what was found out about the piece of the program around it.
pub struct Scope<'d> {
    pub declared: &'d Declared,
    pub region: Region,
    locals: Vec<Known>,
    /// Number of local names so far.
    pub slots: u16,
    pub mistakes: Vec<Mistake>,
    pub remarks: Vec<Mistake>,
    pub needs: Needs,
    /// Functions that are called, with the places.
    pub calls: Vec<(u16, Place)>,
    /// Variables of processes that are read.
    pub reads: Vec<u16>,
    pub reads_clock: bool,
    pub random_reaches_state: bool,
    /// Place that is looked at, for a mistake about what happens there.
    pub at: Place,
    /// Loops around the place.
    pub loops: u16,
    /// Whether the value is the time of a timer.
    pub in_timer: bool,
    /// Names of what is indicated.
    pub indications: Vec<String>,
}

impl<'d> Scope<'d> {
    pub fn new(declared: &'d Declared, region: Region) -> Scope<'d> {
        Scope {
            declared,
            region,
            locals: Vec::new(),
            slots: 0,
            mistakes: Vec::new(),
            remarks: Vec::new(),
            needs: Needs::default(),
            calls: Vec::new(),
            reads: Vec::new(),
            reads_clock: false,
            random_reaches_state: false,
            at: Place::default(),
            loops: 0,
            in_timer: false,
            indications: Vec::new(),
        }
    }

    /// Keeps what was found, or notes the mistake.
    pub fn note(&mut self, read: Read<()>) {
        if let Err(mistake) = read {
            self.mistakes.push(*mistake);
        }
    }

    pub fn report(&mut self, place: Place, problem: Problem) {
        self.mistakes.push(Mistake { place, problem });
    }

    /// Makes a name known from here on.
    pub fn declare(&mut self, local: &mut Local) {
        if let Some(what) = self.declared.taken(&local.name) {
            self.report(local.place, Problem::Taken { name: local.name.clone(), what });
        }
        local.slot = self.slots;
        self.slots = self.slots.saturating_add(1);
        // An event brings what it brings, whether it is needed or not.
        self.locals.push(Known { local: local.clone(), is_read: true });
    }

    /// Number of names that are known, so that those of a comprehension can be forgotten after it.
    pub fn mark(&self) -> usize {
        self.locals.len()
    }

    pub fn forget(&mut self, mark: usize) {
        self.locals.truncate(mark);
    }

    /// Place of a name that a line of the handler sets.
    pub fn set_local(&mut self, name: &Name) -> u16 {
        if let Some(known) = self.locals.iter().rev().find(|known| known.local.name == name.name) {
            return known.local.slot;
        }
        let local = Local { name: name.name.clone(), place: name.place, slot: self.slots };
        self.slots = self.slots.saturating_add(1);
        self.locals.push(Known { local, is_read: false });
        self.slots - 1
    }

    /// Notes that a variable of processes is read.
    pub fn reads(&mut self, variable: u16) {
        if !self.reads.contains(&variable) {
            self.reads.push(variable);
        }
    }

    /// Looks up what a value's name means here.
    pub fn value(&mut self, name: &str, place: Place) -> Read<NodeKind> {
        if let Some(known) = self.locals.iter_mut().rev().find(|known| known.local.name == name) {
            known.is_read = true;
            return Ok(NodeKind::Variable(Owner::Handler(known.local.slot)));
        }
        let Some(kind) = self.declared.value(name) else { return self.unknown(name, place) };
        let name = name.to_owned();
        match kind {
            NodeKind::Variable(Owner::Process(variable)) => {
                self.needs.a_process = true;
                self.reads(variable);
                match self.region {
                    Region::First => return fail(place, Problem::FirstOfAnother { name }),
                    region if region.sees_all() => return fail(place, Problem::WhoseVariable { name }),
                    _ => {}
                }
            }
            NodeKind::Variable(Owner::Observer(_)) if !self.region.sees_all() => {
                return fail(place, Problem::Observed { name });
            }
            NodeKind::Given(Given::Me | Given::Others) => {
                self.needs.a_process = true;
                if self.region.sees_all() {
                    return fail(place, Problem::Nobody { name });
                }
            }
            NodeKind::Given(Given::Now) => {
                self.reads_clock = true;
                if self.region == Region::Condition {
                    return fail(place, Problem::ClockInCondition);
                }
            }
            _ => {}
        }
        Ok(kind)
    }

    fn unknown<T>(&self, name: &str, place: Place) -> Read<T> {
        let locals = self.locals.iter().map(|known| known.local.name.as_str());
        let near = nearest(name, locals.chain(self.declared.names()));
        match foreign(name) {
            Some(instead) => fail(place, Problem::Foreign { word: name.to_owned(), instead }),
            None => fail(place, Problem::Unknown { of: "variable or word", name: name.to_owned(), near }),
        }
    }

    /// Remarks on names that are set and never read: often a variable is misspelt.
    pub fn remark_unread(&mut self) {
        for Known { local, .. } in self.locals.iter().filter(|known| !known.is_read) {
            let near = nearest(&local.name, self.declared.variables.iter().map(|known| known.name.as_str()));
            let problem = Problem::NeverRead { name: local.name.clone(), near };
            self.remarks.push(Mistake { place: local.place, problem });
        }
    }
}
