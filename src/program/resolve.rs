//! Name resolution of a whole program: every name has one meaning, and effects occur only where they are allowed.

use super::keywords::{BUILTINS, BuiltinName, look_up};
use super::limits::MAX_MISTAKES;
use super::mistake::{Mistake, Problem, SourceLocation, sort_and_dedup};
use super::scope::{Declarations, Needs, Region, Scope};
use super::syntax::{Expr, ExprKind, Handler, Name, Program, Statement, StatementKind, Storage};

/// Resolves the names of a program in place.
pub fn resolve_names(program: &mut Program) -> Result<(), Vec<Mistake>> {
    let declared = Declarations::of(program);
    let mut resolver =
        Resolver { declared: &declared, findings: Findings::default(), function_needs: Vec::new(), calls: Vec::new() };
    resolver.check_declarations(program);
    resolver.resolve_functions(program);
    resolver.resolve_handlers(program);
    resolver.resolve_top_level_exprs(program);
    resolver.check_calls();
    let Findings { mut mistakes, mut warnings, indications, reads_clock, random_reaches_state } = resolver.findings;
    sort_and_dedup(&mut mistakes);
    mistakes.truncate(MAX_MISTAKES);
    if !mistakes.is_empty() {
        return Err(mistakes);
    }
    let sent = SentKinds::of(program);
    for (message, kind) in program.messages.iter_mut().zip(0..) {
        message.is_reply = sent.to_sender.contains(&kind) && !sent.to_all.contains(&kind);
        if !sent.to_anyone.contains(&kind) {
            let problem = Problem::NeverSent { name: message.name.name.clone() };
            warnings.push(Mistake { location: message.name.location, problem });
        }
    }
    sort_and_dedup(&mut warnings);
    program.warnings = warnings;
    (program.indications, program.reads_clock) = (indications, reads_clock);
    program.random_reaches_state = random_reaches_state;
    Ok(())
}

/// What the checks have found so far.
#[derive(Default)]
struct Findings {
    mistakes: Vec<Mistake>,
    warnings: Vec<Mistake>,
    indications: Vec<String>,
    reads_clock: bool,
    random_reaches_state: bool,
}

struct Resolver<'d> {
    declared: &'d Declarations,
    findings: Findings,
    /// What each function needs, and which functions it calls.
    function_needs: Vec<(Needs, Vec<u16>)>,
    /// Calls from outside any function: the caller's region, the index of the function, and the location.
    calls: Vec<(Region, u16, SourceLocation)>,
}

impl Resolver<'_> {
    fn report(&mut self, location: SourceLocation, problem: Problem) {
        self.findings.mistakes.push(Mistake { location, problem });
    }

    /// Checks that no name is declared twice.
    fn check_declarations(&mut self, program: &Program) {
        let declared = self.declared;
        let values = declared.variables.iter().chain(&declared.observer_variables).chain(&declared.parameters);
        self.check_unique(values.clone());
        self.check_unique(declared.messages.iter().map(|(name, _)| name));
        self.check_unique(declared.functions.iter().map(|(name, _)| name));
        self.check_unique(&declared.timers);
        self.check_unique(program.requests.iter().map(|request| &request.name));
        self.check_unique(program.properties.iter().map(|property| &property.name));
        let reserved = Declarations::default();
        for name in values {
            let word = declared.word_table.contains(&name.name).then_some("a word of a variable");
            if let Some(what) = reserved.taken_as(&name.name).or(word) {
                self.report(name.location, Problem::NameTaken { name: name.name.clone(), what });
            }
        }
        for (variable, word) in
            program.variables.iter().flat_map(|it| it.allowed_words.iter().map(move |word| (it, word)))
        {
            let Some(word) = declared.word_table.get(usize::from(*word)) else { continue };
            if let Some(what) = reserved.taken_as(word) {
                self.report(variable.name.location, Problem::NameTaken { name: word.clone(), what });
            }
        }
        for (name, _) in &declared.functions {
            if look_up(&name.name, BUILTINS).is_ok() {
                let what = "a function of the language";
                self.report(name.location, Problem::NameTaken { name: name.name.clone(), what });
            }
        }
        for (word, _) in &program.role_styles {
            if !declared.word_table.contains(&word.name) {
                let near = super::suggestion::nearest_name(&word.name, declared.word_table.iter().map(String::as_str));
                self.report(word.location, Problem::UnknownName { of: "word", name: word.name.clone(), near });
            }
        }
        if let Some((object, _, location)) = program.clients_object {
            let missing = |name: &&str| !program.requests.iter().any(|request| request.name.name == **name);
            if object.operations().iter().all(missing) {
                self.report(location, Problem::NoOperation { known: object.operations().join(" or ") });
            }
        }
    }

    fn check_unique<'n>(&mut self, names: impl IntoIterator<Item = &'n Name>) {
        let mut known: Vec<&Name> = Vec::new();
        for name in names {
            match known.iter().find(|other| other.name == name.name) {
                Some(first) => {
                    let line = first.location.line;
                    self.report(name.location, Problem::DuplicateName { name: name.name.clone(), line });
                }
                None => known.push(name),
            }
        }
    }

    /// Calls `resolve` in a fresh scope. Returns the number of its local slots, and the indices of the variables that
    /// it reads.
    fn resolve_region(&mut self, region: Region, resolve: impl FnOnce(&mut Scope<'_>)) -> (u16, Vec<u16>) {
        let mut scope = Scope::new(self.declared, region);
        scope.indications = std::mem::take(&mut self.findings.indications);
        resolve(&mut scope);
        scope.warn_unread();
        let Scope { mistakes, warnings, indications, calls, slot_count, needs, variables_read, .. } = scope;
        self.findings.reads_clock |= needs.clock && !region.sees_all_processes();
        self.findings.random_reaches_state |= scope.random_reaches_state;
        self.findings.mistakes.extend(mistakes);
        self.findings.warnings.extend(warnings);
        self.findings.indications = indications;
        if region == Region::Function {
            self.function_needs.push((needs, calls.iter().map(|(function, _)| *function).collect()));
        } else {
            self.calls.extend(calls.into_iter().map(|(function, location)| (region, function, location)));
        }
        (slot_count, variables_read)
    }

    fn resolve_handler(&mut self, region: Region, handler: &mut Handler) {
        let Handler { parameters, condition, body, local_count, .. } = handler;
        // The condition sees the handler's parameters, but no local of its body.
        let guard_slots = condition.as_mut().map_or(0, |condition| {
            let (slot_count, _) = self.resolve_region(Region::Condition, |scope| {
                parameters.iter_mut().for_each(|local| scope.declare(local));
                scope.mistakes.clear();
                scope.resolve_expr(condition);
            });
            slot_count
        });
        let (slot_count, _) = self.resolve_region(region, |scope| {
            parameters.iter_mut().for_each(|local| scope.declare(local));
            scope.resolve_block(body);
        });
        *local_count = slot_count.max(guard_slots);
    }

    fn resolve_functions(&mut self, program: &mut Program) {
        program.functions.iter_mut().for_each(|function| self.resolve_handler(Region::Function, &mut function.handler));
        // Propagate needs from callee to caller. No chain of calls is longer than the number of functions.
        for _ in 0..self.function_needs.len() {
            for function in 0..self.function_needs.len() {
                let (mut needs, calls) = self.function_needs[function].clone();
                for called in &calls {
                    let Some((other, _)) = self.function_needs.get(usize::from(*called)) else { continue };
                    needs.own_process |= other.own_process;
                    needs.all_processes |= other.all_processes;
                    needs.effects |= other.effects;
                    needs.clock |= other.clock;
                }
                self.function_needs[function].0 = needs;
            }
        }
    }

    fn resolve_handlers(&mut self, program: &mut Program) {
        let events = program.start.iter_mut().chain(&mut program.recover);
        let events = events.chain(program.requests.iter_mut().map(|request| &mut request.handler));
        let events = events.chain(program.messages.iter_mut().map(|message| &mut message.handler));
        let events = events.chain(program.timers.iter_mut().map(|timer| &mut timer.handler));
        events.chain(&mut program.rules).for_each(|handler| self.resolve_handler(Region::Handler, handler));
        if let Some(observer) = &mut program.observer {
            self.resolve_handler(Region::Observer, observer);
        }
    }

    /// Resolves the names in properties and in initial values.
    fn resolve_top_level_exprs(&mut self, program: &mut Program) {
        for property in &mut program.properties {
            let condition = &mut property.condition;
            (property.local_count, property.variables_read) =
                self.resolve_region(Region::Property, |scope| scope.resolve_expr(condition));
        }
        for variable in program.variables.iter_mut().chain(&mut program.observer_variables) {
            (variable.local_count, _) =
                self.resolve_region(Region::Initialiser, |scope| scope.resolve_expr(&mut variable.initial));
        }
    }

    /// Checks that each function is called only where it may do what it does.
    fn check_calls(&mut self) {
        for (region, function, location) in std::mem::take(&mut self.calls) {
            let Some((needs, _)) = self.function_needs.get(usize::from(function)) else { continue };
            let name = self.declared.functions.get(usize::from(function)).map_or("", |(name, _)| name.name.as_str());
            let problem = if needs.effects && region != Region::Handler {
                Problem::EffectNotAllowed { what: format!("{name}(), which changes something,") }
            } else if needs.clock && region == Region::Condition {
                Problem::ClockInCondition
            } else if needs.all_processes && !region.sees_all_processes() {
                Problem::RemoteVariable
            } else if needs.own_process && region.sees_all_processes() {
                Problem::FunctionNeedsProcess { name: name.to_owned() }
            } else {
                continue;
            };
            self.report(location, problem);
        }
    }
}

/// Kinds of the messages that a program sends, by destination.
#[derive(Default)]
struct SentKinds {
    to_anyone: Vec<u16>,
    /// To the process whose message has just arrived.
    to_sender: Vec<u16>,
    to_all: Vec<u16>,
}

impl SentKinds {
    fn of(program: &Program) -> SentKinds {
        let mut sent = SentKinds::default();
        for message in &program.messages {
            let sender_slot = u16::try_from(message.fields.len()).ok();
            sent.scan_block(&message.handler.body, sender_slot);
        }
        let others = program.start.iter().chain(&program.recover).chain(&program.rules);
        let others = others.chain(program.requests.iter().map(|request| &request.handler));
        let others = others.chain(program.timers.iter().map(|timer| &timer.handler));
        others
            .chain(program.functions.iter().map(|function| &function.handler))
            .for_each(|handler| sent.scan_block(&handler.body, None));
        sent
    }

    /// Records the sends in a block. `sender_slot` is the local that holds the sender of the message being handled.
    fn scan_block(&mut self, block: &[Statement], sender_slot: Option<u16>) {
        for statement in block {
            match &statement.kind {
                StatementKind::Send { kind, to: Expr { kind: to, .. }, .. } => {
                    self.to_anyone.push(*kind);
                    match to {
                        ExprKind::Variable(Storage::Local(to)) if Some(*to) == sender_slot => {
                            self.to_sender.push(*kind)
                        }
                        ExprKind::BuiltinName(BuiltinName::Others | BuiltinName::Processes) => self.to_all.push(*kind),
                        _ => {}
                    }
                }
                StatementKind::If { arms, otherwise } => {
                    arms.iter().for_each(|(_, body)| self.scan_block(body, sender_slot));
                    self.scan_block(otherwise, sender_slot);
                }
                StatementKind::For { body, .. } | StatementKind::While(_, body) => self.scan_block(body, sender_slot),
                _ => {}
            }
        }
    }
}
