//! Reader of a whole program, part by part. What the names in it mean is looked up later.

use super::cursor::{Cursor, Read, fail};
use super::datum::Datum;
use super::lexer::{self, Token, TokenLine};
use super::limits::{MAX_DECLARATIONS, MAX_MISTAKES};
use super::lines::{LineReader, first_place};
use super::mistake::{Mistake, Place, Problem, in_order};
use super::phrases::{ASSUMPTIONS, Assumption, LOOKS, OBJECTS, foreign, listed, meaning};
use super::suggestion::nearest;
use super::syntax::{
    Function, Handler, Local, MessageHandler, Name, Node, NodeKind, ParameterDeclaration, Program, Promise,
    PromiseKind, RequestHandler, TimerHandler, VariableDeclaration,
};

/// Greatest number of a request that names no range.
const USUAL_GREATEST: u32 = 99;

/// Reads all parts of a program.
pub fn parse(text: &str) -> Result<Program, Vec<Mistake>> {
    let mut mistakes = Vec::new();
    let lines = lexer::lines(text, &mut mistakes);
    if mistakes.iter().any(|mistake| matches!(mistake.problem, Problem::TooLong { .. })) {
        // Without these lines others would look wrong that are not.
        in_order(&mut mistakes);
        mistakes.truncate(MAX_MISTAKES);
        return Err(mistakes);
    }
    let mut reader = PartReader {
        text: text.lines().collect(),
        lines: LineReader::new(&lines, mistakes),
        program: Program { text: text.to_owned(), ..Program::default() },
    };
    while let Some(line) = lines.get(reader.lines.next) {
        reader.lines.next += 1;
        let read = reader.part(line);
        reader.lines.kept(read, line.indent);
    }
    let PartReader { lines: LineReader { mut mistakes, .. }, program, .. } = reader;
    in_order(&mut mistakes);
    if mistakes.is_empty() { Ok(program) } else { Err(mistakes) }
}

struct PartReader<'l, 'a> {
    /// Lines of the text, for conditions that are shown as they are written.
    text: Vec<&'a str>,
    lines: LineReader<'l, 'a>,
    program: Program,
}

/// Whose variables a block declares.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Declared {
    State,
    Durable,
    Observer,
}

impl PartReader<'_, '_> {
    fn part(&mut self, line: &TokenLine<'_>) -> Read<()> {
        let place = first_place(line);
        if line.indent > 0 {
            return fail(place, Problem::StrayIndent);
        }
        let mut cursor = Cursor::new(&line.tokens);
        let cursor = &mut cursor;
        let Some(Token::Name(word)) = cursor.peek() else { return cursor.missing("a part such as “state:”") };
        cursor.next += 1;
        match word {
            "algorithm" => self.title(cursor),
            "run" => {
                let (place, number) = (cursor.place(), cursor.number()?.0);
                self.program.processes = match u16::try_from(number) {
                    Ok(number @ 2..=9) => number,
                    _ => return fail(place, Problem::Processes),
                };
                cursor.expect("processes")?;
                cursor.end()
            }
            "assumes" => self.assumptions(cursor),
            "parameters" => self.parameters(cursor),
            "state" => self.variables(cursor, Declared::State),
            "durable" => self.variables(cursor, Declared::Durable),
            "observer" => self.variables(cursor, Declared::Observer),
            "on" => self.event(cursor, place),
            "when" => {
                let condition = cursor.value()?;
                let handler = self.handler(cursor, place, Vec::new(), Some(condition))?;
                push(&mut self.program.rules, handler, place)
            }
            "after" => {
                cursor.expect("every")?;
                cursor.expect("event")?;
                let handler = self.handler(cursor, place, Vec::new(), None)?;
                self.once(|program| &mut program.observer, handler, "after every event")
            }
            "def" => {
                let name = cursor.name("the name of the function")?;
                cursor.expect("(")?;
                let brings = if cursor.take(")") { Vec::new() } else { cursor.locals(")")? };
                let handler = self.handler(cursor, place, brings, None)?;
                push(&mut self.program.functions, Function { name, handler }, place)
            }
            "always" => self.promise(cursor, PromiseKind::Always),
            "eventually" => self.promise(cursor, PromiseKind::Eventually),
            "clients" => self.clients(cursor, place),
            "show" => self.looks(cursor),
            word @ ("processes" | "nodes") => {
                fail(cursor.place(), Problem::Foreign { word: format!("{word} …"), instead: "write “run 4 processes”" })
            }
            word => self.no_part(word, cursor),
        }
    }

    /// Says why a line begins no part.
    fn no_part(&self, word: &str, cursor: &Cursor<'_, '_>) -> Read<()> {
        const LINES: [&str; 12] =
            ["send", "timer", "cancel", "indicate", "answer", "if", "for", "while", "return", "pass", "elif", "else"];
        const PARTS: [&str; 14] = [
            "algorithm",
            "run",
            "assumes",
            "parameters",
            "state",
            "durable",
            "observer",
            "on",
            "when",
            "after",
            "def",
            "always",
            "eventually",
            "show",
        ];
        let (word, place) = (word.to_owned(), cursor.tokens.first().map(|(_, place)| *place).unwrap_or_default());
        let is_set = matches!(cursor.peek(), Some(Token::Sign("=" | "+=" | "-=" | "." | "[")));
        if LINES.contains(&word.as_str()) || is_set && word != "self" {
            return fail(place, Problem::LineOutside);
        }
        if let Some(instead) = foreign(&word) {
            return fail(place, Problem::Foreign { word, instead });
        }
        match nearest(&word, PARTS) {
            Some(near) => fail(place, Problem::Unknown { of: "part", name: word, near: Some(near) }),
            None => fail(place, Problem::NoPart { word }),
        }
    }

    fn title(&mut self, cursor: &mut Cursor<'_, '_>) -> Read<()> {
        self.program.name = text(cursor)?.name;
        if cursor.take(":") {
            self.program.purpose = text(cursor)?.name;
        }
        cursor.end()
    }

    fn assumptions(&mut self, cursor: &mut Cursor<'_, '_>) -> Read<()> {
        loop {
            let place = cursor.place();
            let mut phrase = String::new();
            while let Some(token) = cursor.peek() {
                match token {
                    Token::Name(word) if phrase.is_empty() || phrase.ends_with('-') => phrase += word,
                    Token::Name(word) => phrase = format!("{phrase} {word}"),
                    Token::Sign("-") => phrase.push('-'),
                    _ => break,
                }
                cursor.next += 1;
            }
            let assumptions = &mut self.program.assumptions;
            match meaning(&phrase.to_lowercase(), ASSUMPTIONS) {
                Ok(Assumption::Timing(timing)) => assumptions.timing = Some(timing),
                Ok(Assumption::Failures(failures)) => assumptions.failures = Some(failures),
                Ok(Assumption::Links(links)) => assumptions.links = Some(links),
                Err(_) => {
                    return fail(place, Problem::Phrase { phrase, of: "assumption", known: listed(ASSUMPTIONS) });
                }
            }
            if !cursor.take(",") {
                return cursor.end();
            }
        }
    }

    /// Reads the lines of a block that declares something.
    fn declarations(
        &mut self,
        cursor: &mut Cursor<'_, '_>,
        mut declare: impl FnMut(&mut Program, &mut Cursor<'_, '_>) -> Read<()>,
    ) -> Read<()> {
        cursor.colon()?;
        cursor.end()?;
        let mut inner = None;
        while let Some(line) = self.lines.next_inside(0, &mut inner) {
            let mut cursor = Cursor::new(&line.tokens);
            let read = declare(&mut self.program, &mut cursor).and_then(|()| cursor.end());
            self.lines.kept(read, line.indent);
        }
        Ok(())
    }

    fn parameters(&mut self, cursor: &mut Cursor<'_, '_>) -> Read<()> {
        self.declarations(cursor, |program, cursor| {
            let name = cursor.name("the name of a parameter")?;
            cursor.expect("=")?;
            let (default, has_unit) = cursor.number()?;
            cursor.expect("in")?;
            let place = cursor.place();
            let (min, min_has_unit) = cursor.number()?;
            cursor.expect("..")?;
            let (max, max_has_unit) = cursor.number()?;
            let problem = if min_has_unit != has_unit || max_has_unit != has_unit {
                Problem::MixedUnits
            } else if min > max {
                Problem::Range
            } else if !(min..=max).contains(&default) {
                Problem::OutOfRange
            } else {
                let place = name.place;
                let parameter = ParameterDeclaration { name, default, min, max, has_unit };
                return push(&mut program.parameters, parameter, place);
            };
            fail(place, problem)
        })
    }

    fn variables(&mut self, cursor: &mut Cursor<'_, '_>, declared: Declared) -> Read<()> {
        self.declarations(cursor, |program, cursor| {
            let name = cursor.name("the name of a variable")?;
            let place = name.place;
            let mut words = Vec::new();
            let first = if cursor.take(":") {
                loop {
                    let word = cursor.name("a word")?;
                    let known = program.words.iter().position(|known| *known == word.name);
                    let number = known.unwrap_or(program.words.len());
                    if known.is_none() {
                        push(&mut program.words, word.name, word.place)?;
                    }
                    words.push(u16::try_from(number).unwrap_or(u16::MAX));
                    if !cursor.take("|") {
                        break;
                    }
                }
                let first = words.first().copied().unwrap_or_default();
                Node { place, kind: NodeKind::Constant(Datum::Word(first)) }
            } else {
                if !cursor.take("=") {
                    return cursor.missing("“= value” or “: word | word”");
                }
                cursor.values()?
            };
            let durable = declared == Declared::Durable;
            let variable = VariableDeclaration { name, durable, words, first, locals: 0 };
            let variables = if declared == Declared::Observer { &mut program.observed } else { &mut program.variables };
            push(variables, variable, place)
        })
    }

    /// Reads `:` and what is done.
    fn handler(
        &mut self,
        cursor: &mut Cursor<'_, '_>,
        place: Place,
        brings: Vec<Local>,
        condition: Option<Node>,
    ) -> Read<Handler> {
        cursor.colon()?;
        let body = self.lines.block(cursor, 0);
        Ok(Handler { place, brings, condition, body, locals: 0 })
    }

    /// Reads a condition after `when`, if there is one, with its text.
    fn guard(&self, cursor: &mut Cursor<'_, '_>) -> Read<(Option<Node>, String)> {
        if !cursor.take("when") {
            return Ok((None, String::new()));
        }
        let from = cursor.next;
        let condition = cursor.value()?;
        Ok((Some(condition), self.written(cursor, from)))
    }

    /// Text of the tokens from this one up to the next, on one line.
    fn written(&self, cursor: &Cursor<'_, '_>, from: usize) -> String {
        let tokens = cursor.tokens.get(from..cursor.next).unwrap_or_default();
        let (Some((_, first)), Some((_, last))) = (tokens.first(), tokens.last()) else { return String::new() };
        let lines = (first.line..=last.line).filter_map(|line| {
            let text = self.text.get(usize::from(line).checked_sub(1)?)?;
            let from = if line == first.line { usize::from(first.column - 1) } else { 0 };
            let to = if line == last.line { last.column - 1 + last.length } else { u16::MAX };
            let part: String = text.chars().take(usize::from(to)).skip(from).collect();
            Some(part.trim().to_owned())
        });
        lines.collect::<Vec<_>>().join(" ")
    }

    /// Reads what is done upon an event.
    fn event(&mut self, cursor: &mut Cursor<'_, '_>, place: Place) -> Read<()> {
        let name = cursor.name("an event, such as “start” or the name of a message")?;
        match (name.name.as_str(), cursor.peek()) {
            ("start", Some(Token::Sign(":"))) => {
                let handler = self.handler(cursor, place, Vec::new(), None)?;
                self.once(|program| &mut program.start, handler, "on start")
            }
            ("recover", Some(Token::Sign(":"))) => {
                let handler = self.handler(cursor, place, Vec::new(), None)?;
                self.once(|program| &mut program.recover, handler, "on recover")
            }
            ("timer", Some(Token::Name(_))) => {
                let name = cursor.name("the name of a timer")?;
                let handler = self.handler(cursor, place, Vec::new(), None)?;
                push(&mut self.program.timers, TimerHandler { name, handler }, place)
            }
            ("request", Some(Token::Name(_))) => self.request(cursor, place),
            ("message" | "receive", Some(Token::Name(_))) => {
                let instead = "write the name of the message alone, as in “on HELLO from q:”";
                fail(name.place, Problem::Foreign { word: name.name, instead })
            }
            _ => self.message(cursor, name, place),
        }
    }

    fn request(&mut self, cursor: &mut Cursor<'_, '_>, place: Place) -> Read<()> {
        let name = cursor.name("the name of a request")?;
        let (mut brings, mut argument) = (Vec::new(), None);
        if cursor.take("(") {
            let Name { name, place } = cursor.name("a name for the number")?;
            let (mut min, mut max) = (0, USUAL_GREATEST);
            if cursor.take("in") {
                let place = cursor.place();
                let from = cursor.number()?.0;
                cursor.expect("..")?;
                let to = cursor.number()?.0;
                let (Ok(from), Ok(to)) = (u32::try_from(from), u32::try_from(to)) else {
                    return fail(place, Problem::RequestRange);
                };
                if from > to {
                    return fail(place, Problem::Range);
                }
                (min, max) = (from, to);
            }
            cursor.expect(")")?;
            argument = Some((name.clone(), min, max));
            brings.push(Local { name, place, slot: 0 });
        }
        let (condition, only_when) = self.guard(cursor)?;
        let handler = self.handler(cursor, place, brings, condition)?;
        push(&mut self.program.requests, RequestHandler { name, argument, only_when, handler }, place)
    }

    fn message(&mut self, cursor: &mut Cursor<'_, '_>, name: Name, place: Place) -> Read<()> {
        let mut brings = Vec::new();
        if cursor.take("(") && !cursor.take(")") {
            brings = cursor.locals(")")?;
        }
        let fields = brings.iter().map(|field| field.name.clone()).collect();
        if cursor.take("from") {
            let Name { name, place } = cursor.name("a name for the sender")?;
            brings.push(Local { name, place, slot: 0 });
        }
        let (condition, only_when) = self.guard(cursor)?;
        let handler = self.handler(cursor, place, brings, condition)?;
        let message = MessageHandler { name, fields, only_when, handler, is_answer: false };
        push(&mut self.program.messages, message, place)
    }

    /// Keeps a part that may stand only once.
    fn once(&mut self, part: fn(&mut Program) -> &mut Option<Handler>, handler: Handler, name: &str) -> Read<()> {
        let place = handler.place;
        match part(&mut self.program) {
            Some(first) => fail(place, Problem::Twice { name: name.to_owned(), line: first.place.line }),
            part => {
                *part = Some(handler);
                Ok(())
            }
        }
    }

    fn promise(&mut self, cursor: &mut Cursor<'_, '_>, kind: PromiseKind) -> Read<()> {
        let name = text(cursor)?;
        cursor.colon()?;
        let place = name.place;
        let (condition, written) = if cursor.is_done() {
            let mut inner = None;
            let Some(line) = self.lines.next_inside(0, &mut inner) else {
                return fail(cursor.place(), Problem::Missing { wanted: "a condition".to_owned() });
            };
            self.condition(&mut Cursor::new(&line.tokens))?
        } else {
            self.condition(cursor)?
        };
        let promise = Promise { kind, name, condition, written, locals: 0, reads: Vec::new() };
        push(&mut self.program.promises, promise, place)
    }

    fn condition(&self, cursor: &mut Cursor<'_, '_>) -> Read<(Node, String)> {
        let from = cursor.next;
        let condition = cursor.value()?;
        cursor.end()?;
        Ok((condition, self.written(cursor, from)))
    }

    fn clients(&mut self, cursor: &mut Cursor<'_, '_>, place: Place) -> Read<()> {
        cursor.expect("see")?;
        let name = cursor.name("an object, such as “register”")?;
        let Ok(object) = meaning(&name.name, OBJECTS) else {
            let known = listed(OBJECTS);
            return fail(name.place, Problem::Phrase { phrase: name.name, of: "object of clients", known });
        };
        let first = if cursor.take("=") { Some(cursor.number()?.0) } else { None };
        self.program.clients_see = Some((object, first, place));
        cursor.end()
    }

    fn looks(&mut self, cursor: &mut Cursor<'_, '_>) -> Read<()> {
        loop {
            let word = cursor.name("a word")?;
            cursor.expect("as")?;
            let look = cursor.name("a look, such as “leader”")?;
            let Ok(style) = meaning(&look.name, LOOKS) else {
                let known = listed(LOOKS);
                return fail(look.place, Problem::Phrase { phrase: look.name, of: "look", known });
            };
            push(&mut self.program.looks, (word, style), look.place)?;
            if !cursor.take(",") {
                return cursor.end();
            }
        }
    }
}

/// Adds a part, unless there are too many of its kind.
fn push<T>(parts: &mut Vec<T>, part: T, place: Place) -> Read<()> {
    if parts.len() >= MAX_DECLARATIONS {
        return fail(place, Problem::TooLong { most: MAX_DECLARATIONS, of: "parts of this kind" });
    }
    parts.push(part);
    Ok(())
}

/// Reads a text in quotes.
fn text(cursor: &mut Cursor<'_, '_>) -> Read<Name> {
    let Some(Token::Text(text)) = cursor.peek() else { return cursor.missing("a text in quotes") };
    let place = cursor.place();
    cursor.next += 1;
    Ok(Name { name: text.to_owned(), place })
}
