//! Reader of values without operators: names, numbers, brackets, calls.

use super::cursor::{Cursor, Read, fail};
use super::datum::Datum;
use super::lexer::Token;
use super::mistake::Problem;
use super::phrases::{BUILTINS, METHODS, Method, foreign, meaning};
use super::syntax::{CollectionForm, Comprehension, ComprehensionLoop, Local, Name, Node, NodeKind, Owner, Target};
use crate::model::ProcessId;

/// Process of this letter: A to I, as many as a program can have.
pub fn process(name: &str) -> Option<ProcessId> {
    match name.as_bytes() {
        [letter @ b'A'..=b'I'] => Some(ProcessId(u16::from(letter - b'A'))),
        _ => None,
    }
}

/// Words that hold a line together, and can be no names.
const KEY_WORDS: [&str; 17] = [
    "and", "or", "not", "in", "if", "elif", "else", "for", "while", "return", "break", "continue", "pass", "def",
    "True", "False", "None",
];

pub fn is_key_word(name: &str) -> bool {
    KEY_WORDS.contains(&name)
}

/// What stands between two brackets.
enum Contents {
    Items(Vec<Node>),
    /// Collection that is made with `for`.
    Made(Node),
}

impl Contents {
    fn into_items(self) -> Vec<Node> {
        match self {
            Contents::Items(items) => items,
            Contents::Made(made) => vec![made],
        }
    }
}

/// Reports a mistake unless a call has as many values as it takes.
fn check_count(name: &Name, given: usize, least: u16, most: u16) -> Read<()> {
    let given = u16::try_from(given).unwrap_or(u16::MAX);
    if (least..=most).contains(&given) {
        return Ok(());
    }
    let wanted = match (least, most) {
        (0, 0) => "nothing".to_owned(),
        (1, 1) => "one value".to_owned(),
        (least, most) if least == most => format!("{least} values"),
        (least, u16::MAX) => format!("{least} or more values"),
        (least, most) => format!("{least} to {most} values"),
    };
    fail(name.place, Problem::Count { name: name.name.clone(), wanted, given })
}

/// The variable or entry that a value names, so that it can be set.
pub fn target(value: Node) -> Read<Target> {
    match value.kind {
        NodeKind::Name(name) => {
            Ok(Target { name: Name { name, place: value.place }, owner: Owner::Unknown, path: Vec::new() })
        }
        NodeKind::Item(inner, index) => {
            let mut target = target(*inner)?;
            target.path.push(*index);
            Ok(target)
        }
        NodeKind::Of(..) => fail(value.place, Problem::Foreseen),
        _ => fail(value.place, Problem::NotSettable),
    }
}

impl Cursor<'_, '_> {
    /// Reads the index after `value[`.
    pub fn index(&mut self, value: Node) -> Read<NodeKind> {
        let value = Box::new(value);
        let from = if self.peek() == Some(Token::Sign(":")) { None } else { Some(Box::new(self.value()?)) };
        if self.take(":") {
            let is_open = self.peek() == Some(Token::Sign("]"));
            let to = if is_open { None } else { Some(Box::new(self.value()?)) };
            self.expect("]")?;
            return Ok(NodeKind::Slice(value, from, to));
        }
        self.expect("]")?;
        match from {
            Some(index) => Ok(NodeKind::Item(value, index)),
            None => self.missing("an index"),
        }
    }

    /// Reads the values after `object.method(`.
    pub fn method(&mut self, object: Node, name: &Name) -> Read<Node> {
        let arguments = self.arguments()?;
        let (method, least, most) = match meaning(&name.name, METHODS) {
            Ok(method) => method,
            Err(near) => {
                let (name, place) = (name.name.clone(), name.place);
                return fail(
                    place,
                    match foreign(&name) {
                        Some(instead) => Problem::Foreign { word: name, instead },
                        None => Problem::Unknown { of: "method", name, near },
                    },
                );
            }
        };
        check_count(name, arguments.len(), least, most)?;
        let place = object.place;
        let kind = match method {
            Method::Reads(method) => NodeKind::ReadMethod(Box::new(object), method, arguments),
            Method::Changes(method) => NodeKind::ChangeMethod(Box::new(target(object)?), method, arguments),
        };
        Ok(Node { place, kind })
    }

    /// Reads the values of a call, after its opening bracket.
    pub fn arguments(&mut self) -> Read<Vec<Node>> {
        Ok(self.contents(")", CollectionForm::List)?.into_items())
    }

    fn contents(&mut self, end: &'static str, form: CollectionForm) -> Read<Contents> {
        let mut items = Vec::new();
        while !self.take(end) {
            let value = self.value()?;
            if items.is_empty() && self.peek() == Some(Token::Name("for")) {
                let made = self.comprehension(form, None, value)?;
                self.expect(end)?;
                return Ok(Contents::Made(made));
            }
            items.push(value);
            if !self.take(",") && self.peek() != Some(Token::Sign(end)) {
                return self.missing(&format!("“{end}”"));
            }
        }
        Ok(Contents::Items(items))
    }

    pub fn atom(&mut self) -> Read<Node> {
        let place = self.place();
        let Some(token) = self.peek() else { return fail(place, Problem::Missing { wanted: "a value".to_owned() }) };
        self.next += 1;
        let kind = match token {
            Token::Number { number, .. } => NodeKind::Constant(Datum::Number(number)),
            Token::Text(text) => return fail(place, Problem::Quoted { word: text.to_owned() }),
            Token::Name("True") => NodeKind::Constant(Datum::Truth(true)),
            Token::Name("False") => NodeKind::Constant(Datum::Truth(false)),
            Token::Name("None") => NodeKind::Constant(Datum::Nothing),
            Token::Name(name) if is_key_word(name) => {
                self.next -= 1;
                return self.missing("a value");
            }
            Token::Name(name) => return self.named(Name { name: name.to_owned(), place }),
            Token::Sign("(") => {
                let contents = self.contents(")", CollectionForm::List)?;
                let before = self.tokens.get(self.next.saturating_sub(2)).map(|(token, _)| *token);
                match contents {
                    Contents::Made(made) => return Ok(made),
                    // A comma before the bracket makes a list of one value.
                    Contents::Items(mut items) if items.len() == 1 && before != Some(Token::Sign(",")) => {
                        return Ok(items.remove(0));
                    }
                    Contents::Items(items) => NodeKind::List(items),
                }
            }
            Token::Sign("[") => match self.contents("]", CollectionForm::List)? {
                Contents::Made(made) => return Ok(made),
                Contents::Items(items) => NodeKind::List(items),
            },
            Token::Sign("{") => return self.braces(),
            Token::Sign(_) => {
                self.next -= 1;
                return self.missing("a value");
            }
        };
        Ok(Node { place, kind })
    }

    /// Reads a value that begins with a name: a process, a call, or whatever the name turns out to mean.
    fn named(&mut self, name: Name) -> Read<Node> {
        let place = name.place;
        if !self.take("(") {
            let kind = process(&name.name).map(|process| NodeKind::Constant(Datum::Process(process)));
            return Ok(Node { place, kind: kind.unwrap_or(NodeKind::Name(name.name)) });
        }
        let arguments = self.arguments()?;
        let Ok(builtin) = meaning(&name.name, BUILTINS) else {
            return Ok(Node { place, kind: NodeKind::Call(name, 0, arguments) });
        };
        let (least, most) = builtin.takes();
        check_count(&name, arguments.len(), least, most)?;
        Ok(Node { place, kind: NodeKind::Builtin(builtin, arguments) })
    }

    /// Reads a set or a map, after its opening bracket.
    fn braces(&mut self) -> Read<Node> {
        let place = self.place();
        if self.take("}") {
            return Ok(Node { place, kind: NodeKind::Constant(Datum::empty()) });
        }
        let first = self.value()?;
        if !self.take(":") {
            return self.rest_of_set(first);
        }
        let value = self.value()?;
        if self.peek() == Some(Token::Name("for")) {
            let made = self.comprehension(CollectionForm::Map, Some(first), value)?;
            self.expect("}")?;
            return Ok(made);
        }
        let mut entries = vec![(first, value)];
        while self.take(",") && self.peek() != Some(Token::Sign("}")) {
            let key = self.value()?;
            self.expect(":")?;
            entries.push((key, self.value()?));
        }
        self.expect("}")?;
        Ok(Node { place, kind: NodeKind::Map(entries) })
    }

    fn rest_of_set(&mut self, first: Node) -> Read<Node> {
        let place = first.place;
        if self.peek() == Some(Token::Name("for")) {
            let made = self.comprehension(CollectionForm::Set, None, first)?;
            self.expect("}")?;
            return Ok(made);
        }
        let mut items = vec![first];
        while self.take(",") && self.peek() != Some(Token::Sign("}")) {
            items.push(self.value()?);
        }
        self.expect("}")?;
        Ok(Node { place, kind: NodeKind::Set(items) })
    }

    /// Reads `for … in … if …` after a value.
    fn comprehension(&mut self, form: CollectionForm, key: Option<Node>, value: Node) -> Read<Node> {
        let place = value.place;
        let mut loops = Vec::new();
        while self.peek() == Some(Token::Name("for")) {
            if loops.len() == 2 {
                return fail(self.place(), Problem::ManyLoops);
            }
            self.next += 1;
            let names = self.locals("in")?;
            let over = self.any()?;
            let mut conditions = Vec::new();
            while self.take("if") {
                conditions.push(self.any()?);
            }
            loops.push(ComprehensionLoop { names, over, conditions });
        }
        let made = Comprehension { form, key, value, loops };
        Ok(Node { place, kind: NodeKind::Comprehension(Box::new(made)) })
    }

    /// Reads names with commas between them, up to this word or sign.
    pub fn locals(&mut self, end: &'static str) -> Read<Vec<Local>> {
        let mut names = Vec::new();
        loop {
            let Name { name, place } = self.name("a name")?;
            names.push(Local { name, place, slot: 0 });
            if self.take(end) {
                return Ok(names);
            }
            if !self.take(",") {
                return self.missing(&format!("“{end}”"));
            }
        }
    }
}
