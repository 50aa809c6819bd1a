//! Checking a whole program: every name has one meaning, and every piece only does what it may.

use super::limits::MAX_MISTAKES;
use super::mistake::{Mistake, Place, Problem, in_order};
use super::phrases::{BUILTINS, Given, meaning};
use super::scope::{Declared, Needs, Region, Scope};
use super::syntax::{Act, Handler, Line, Name, Node, NodeKind, Owner, Program};

/// Looks up the names of a program.
pub fn look_up(program: &mut Program) -> Result<(), Vec<Mistake>> {
    let declared = Declared::of(program);
    let mut checks = Checks { declared: &declared, found: Found::default(), needs: Vec::new(), calls: Vec::new() };
    checks.declarations(program);
    checks.functions(program);
    checks.handlers(program);
    checks.values(program);
    checks.calls();
    let Found { mut mistakes, mut remarks, indications, reads_clock, random_reaches_state } = checks.found;
    in_order(&mut mistakes);
    mistakes.truncate(MAX_MISTAKES);
    if !mistakes.is_empty() {
        return Err(mistakes);
    }
    let sent = Sent::of(program);
    for (message, kind) in program.messages.iter_mut().zip(0..) {
        message.is_answer = sent.back.contains(&kind) && !sent.to_all.contains(&kind);
        if !sent.ever.contains(&kind) {
            let problem = Problem::NeverSent { name: message.name.name.clone() };
            remarks.push(Mistake { place: message.name.place, problem });
        }
    }
    in_order(&mut remarks);
    program.remarks = remarks;
    (program.indications, program.reads_clock) = (indications, reads_clock);
    program.random_reaches_state = random_reaches_state;
    Ok(())
}

/// What the checks have found so far.
#[derive(Default)]
struct Found {
    mistakes: Vec<Mistake>,
    remarks: Vec<Mistake>,
    indications: Vec<String>,
    reads_clock: bool,
    random_reaches_state: bool,
}

struct Checks<'d> {
    declared: &'d Declared,
    found: Found,
    /// What each function needs, and which functions it calls.
    needs: Vec<(Needs, Vec<u16>)>,
    /// Calls of functions from elsewhere.
    calls: Vec<(Region, u16, Place)>,
}

impl Checks<'_> {
    fn report(&mut self, place: Place, problem: Problem) {
        self.found.mistakes.push(Mistake { place, problem });
    }

    /// Checks that no name is declared twice.
    fn declarations(&mut self, program: &Program) {
        let declared = self.declared;
        let values = declared.variables.iter().chain(&declared.observed).chain(&declared.parameters);
        self.once(values.clone());
        self.once(declared.messages.iter().map(|(name, _)| name));
        self.once(declared.functions.iter().map(|(name, _)| name));
        self.once(&declared.timers);
        self.once(program.requests.iter().map(|request| &request.name));
        self.once(program.promises.iter().map(|promise| &promise.name));
        let own_names = Declared::default();
        for name in values {
            let word = declared.words.contains(&name.name).then_some("a word of a variable");
            if let Some(what) = own_names.taken(&name.name).or(word) {
                self.report(name.place, Problem::Taken { name: name.name.clone(), what });
            }
        }
        for (variable, word) in program.variables.iter().flat_map(|it| it.words.iter().map(move |word| (it, word))) {
            let Some(word) = declared.words.get(usize::from(*word)) else { continue };
            if let Some(what) = own_names.taken(word) {
                self.report(variable.name.place, Problem::Taken { name: word.clone(), what });
            }
        }
        for (name, _) in &declared.functions {
            if meaning(&name.name, BUILTINS).is_ok() {
                let what = "a function of the language";
                self.report(name.place, Problem::Taken { name: name.name.clone(), what });
            }
        }
        for (word, _) in &program.looks {
            if !declared.words.contains(&word.name) {
                let near = super::suggestion::nearest(&word.name, declared.words.iter().map(String::as_str));
                self.report(word.place, Problem::Unknown { of: "word", name: word.name.clone(), near });
            }
        }
        if let Some((object, _, place)) = program.clients_see {
            let missing = |name: &&str| !program.requests.iter().any(|request| request.name.name == **name);
            if object.operations().iter().all(missing) {
                self.report(place, Problem::NoOperation { known: object.operations().join(" or ") });
            }
        }
    }

    fn once<'n>(&mut self, names: impl IntoIterator<Item = &'n Name>) {
        let mut known: Vec<&Name> = Vec::new();
        for name in names {
            match known.iter().find(|other| other.name == name.name) {
                Some(first) => {
                    let line = first.place.line;
                    self.report(name.place, Problem::Twice { name: name.name.clone(), line });
                }
                None => known.push(name),
            }
        }
    }

    /// Looks up names in one piece of the program. Returns the number of its own names, and the variables that it reads.
    fn piece(&mut self, region: Region, resolve: impl FnOnce(&mut Scope<'_>)) -> (u16, Vec<u16>) {
        let mut scope = Scope::new(self.declared, region);
        scope.indications = std::mem::take(&mut self.found.indications);
        resolve(&mut scope);
        scope.remark_unread();
        let Scope { mistakes, remarks, indications, calls, slots, needs, reads, .. } = scope;
        self.found.reads_clock |= scope.reads_clock && !region.sees_all();
        self.found.random_reaches_state |= scope.random_reaches_state;
        self.found.mistakes.extend(mistakes);
        self.found.remarks.extend(remarks);
        self.found.indications = indications;
        if region == Region::Function {
            self.needs.push((needs, calls.iter().map(|(function, _)| *function).collect()));
        } else {
            self.calls.extend(calls.into_iter().map(|(function, place)| (region, function, place)));
        }
        (slots, reads)
    }

    fn handler(&mut self, region: Region, handler: &mut Handler) {
        let Handler { brings, condition, body, locals, .. } = handler;
        // The condition knows the names that the event brings, and comes before all others.
        let asked = condition.as_mut().map_or(0, |condition| {
            let (slots, _) = self.piece(Region::Condition, |scope| {
                brings.iter_mut().for_each(|local| scope.declare(local));
                scope.mistakes.clear();
                scope.node(condition);
            });
            slots
        });
        let (slots, _) = self.piece(region, |scope| {
            brings.iter_mut().for_each(|local| scope.declare(local));
            scope.lines(body);
        });
        *locals = slots.max(asked);
    }

    fn functions(&mut self, program: &mut Program) {
        program.functions.iter_mut().for_each(|function| self.handler(Region::Function, &mut function.handler));
        // What a called function needs, the calling one needs too; a chain is as long as there are functions at most.
        for _ in 0..self.needs.len() {
            for function in 0..self.needs.len() {
                let (mut needs, calls) = self.needs[function].clone();
                for called in &calls {
                    let Some((other, _)) = self.needs.get(usize::from(*called)) else { continue };
                    needs.a_process |= other.a_process;
                    needs.all_processes |= other.all_processes;
                    needs.to_act |= other.to_act;
                }
                self.needs[function].0 = needs;
            }
        }
    }

    fn handlers(&mut self, program: &mut Program) {
        let events = program.start.iter_mut().chain(&mut program.recover);
        let events = events.chain(program.requests.iter_mut().map(|request| &mut request.handler));
        let events = events.chain(program.messages.iter_mut().map(|message| &mut message.handler));
        let events = events.chain(program.timers.iter_mut().map(|timer| &mut timer.handler));
        events.chain(&mut program.rules).for_each(|handler| self.handler(Region::Handler, handler));
        if let Some(observer) = &mut program.observer {
            self.handler(Region::Observer, observer);
        }
    }

    /// Looks up the names in properties and in first values.
    fn values(&mut self, program: &mut Program) {
        for promise in &mut program.promises {
            let condition = &mut promise.condition;
            (promise.locals, promise.reads) = self.piece(Region::Property, |scope| scope.node(condition));
        }
        for variable in program.variables.iter_mut().chain(&mut program.observed) {
            (variable.locals, _) = self.piece(Region::First, |scope| scope.node(&mut variable.first));
        }
    }

    /// Checks that each function is called only where it may do what it does.
    fn calls(&mut self) {
        for (region, function, place) in std::mem::take(&mut self.calls) {
            let Some((needs, _)) = self.needs.get(usize::from(function)) else { continue };
            let name = self.declared.functions.get(usize::from(function)).map_or("", |(name, _)| name.name.as_str());
            let problem = if needs.to_act && region != Region::Handler {
                Problem::OnlyLooks { what: format!("{name}(), which changes something,") }
            } else if needs.all_processes && !region.sees_all() {
                Problem::Foreseen
            } else if needs.a_process && region.sees_all() {
                Problem::WhoseFunction { name: name.to_owned() }
            } else {
                continue;
            };
            self.report(place, problem);
        }
    }
}

/// Where messages are sent, by their kinds.
#[derive(Default)]
struct Sent {
    ever: Vec<u16>,
    /// To the process whose message has just arrived.
    back: Vec<u16>,
    to_all: Vec<u16>,
}

impl Sent {
    fn of(program: &Program) -> Sent {
        let mut sent = Sent::default();
        for message in &program.messages {
            let sender = u16::try_from(message.fields.len()).ok();
            sent.lines(&message.handler.body, sender);
        }
        let others = program.start.iter().chain(&program.recover).chain(&program.rules);
        let others = others.chain(program.requests.iter().map(|request| &request.handler));
        let others = others.chain(program.timers.iter().map(|timer| &timer.handler));
        others
            .chain(program.functions.iter().map(|function| &function.handler))
            .for_each(|handler| sent.lines(&handler.body, None));
        sent
    }

    /// `sender` is the place of the name for the sender of the message that arrives.
    fn lines(&mut self, lines: &[Line], sender: Option<u16>) {
        for line in lines {
            match &line.act {
                Act::Send { kind, to: Node { kind: to, .. }, .. } => {
                    self.ever.push(*kind);
                    match to {
                        NodeKind::Variable(Owner::Handler(to)) if Some(*to) == sender => self.back.push(*kind),
                        NodeKind::Given(Given::Others | Given::Processes) => self.to_all.push(*kind),
                        _ => {}
                    }
                }
                Act::If { arms, otherwise } => {
                    arms.iter().for_each(|(_, body)| self.lines(body, sender));
                    self.lines(otherwise, sender);
                }
                Act::For { body, .. } | Act::While(_, body) => self.lines(body, sender),
                _ => {}
            }
        }
    }
}
