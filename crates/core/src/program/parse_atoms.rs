//! Parser of expressions without operators: names, numbers, brackets, calls.

use super::cursor::{Cursor, ParseResult};
use super::datum::Datum;
use super::keywords::{BUILTIN_FUNCTIONS, METHODS, Method, foreign_word_hint, look_up};
use super::lexer::Token;
use super::mistake::{ErrorKind, fail};
use super::syntax::{
    AssignTarget, CollectionForm, Comprehension, ComprehensionLoop, Expr, ExprKind, Local, Name, Storage,
};
use crate::model::ProcessId;

/// Process of this letter: A to I, as many as a program can have.
pub fn process_named(name: &str) -> Option<ProcessId> {
    match name.as_bytes() {
        [letter @ b'A'..=b'I'] => Some(ProcessId(u16::from(letter - b'A'))),
        _ => None,
    }
}

/// Reserved words, which cannot be used as names.
const KEYWORDS: [&str; 17] = [
    "and", "or", "not", "in", "if", "elif", "else", "for", "while", "return", "break", "continue", "pass", "def",
    "True", "False", "None",
];

pub fn is_keyword(name: &str) -> bool {
    KEYWORDS.contains(&name)
}

/// Contents of a pair of brackets.
enum BracketContents {
    Items(Vec<Expr>),
    /// Collection that is made with `for`.
    Comprehension(Expr),
}

impl BracketContents {
    fn into_items(self) -> Vec<Expr> {
        match self {
            BracketContents::Items(items) => items,
            BracketContents::Comprehension(comprehension) => vec![comprehension],
        }
    }
}

/// Fails unless the number of arguments of a call is in `min..=max`.
pub fn check_arity(name: &Name, given: usize, min: u16, max: u16) -> ParseResult<()> {
    let given = u16::try_from(given).unwrap_or(u16::MAX);
    if (min..=max).contains(&given) {
        return Ok(());
    }
    let wanted = match (min, max) {
        (0, 0) => "nothing".to_owned(),
        (1, 1) => "one value".to_owned(),
        (min, max) if min == max => format!("{min} values"),
        (min, u16::MAX) => format!("{min} or more values"),
        (min, max) => format!("{min} to {max} values"),
    };
    fail(name.location, ErrorKind::WrongArity { name: name.name.clone(), wanted, given })
}

/// Converts an expression to the target of an assignment: a variable, or an entry inside one.
pub fn to_target(value: Expr) -> ParseResult<AssignTarget> {
    match value.kind {
        ExprKind::Name(name) => Ok(AssignTarget {
            name: Name { name, location: value.location },
            storage: Storage::Unresolved,
            path: Vec::new(),
        }),
        ExprKind::Index(inner, index) => {
            let mut target = to_target(*inner)?;
            target.path.push(*index);
            Ok(target)
        }
        ExprKind::ProcessVariable(..) => fail(value.location, ErrorKind::RemoteVariable),
        _ => fail(value.location, ErrorKind::NotAssignable),
    }
}

impl Cursor<'_, '_> {
    /// Parses the index or slice after `value[`.
    pub fn parse_subscript(&mut self, value: Expr) -> ParseResult<ExprKind> {
        let value = Box::new(value);
        let from = if self.peek() == Some(Token::Punct(":")) { None } else { Some(Box::new(self.parse_expr()?)) };
        if self.eat(":") {
            let is_open_ended = self.peek() == Some(Token::Punct("]"));
            let to = if is_open_ended { None } else { Some(Box::new(self.parse_expr()?)) };
            self.expect("]")?;
            return Ok(ExprKind::Slice(value, from, to));
        }
        self.expect("]")?;
        match from {
            Some(index) => Ok(ExprKind::Index(value, index)),
            None => self.fail_expected("an index"),
        }
    }

    /// Parses the arguments after `object.method(`.
    pub fn parse_method_call(&mut self, object: Expr, name: &Name) -> ParseResult<Expr> {
        let arguments = self.parse_arguments()?;
        let (method, min, max) = match look_up(&name.name, METHODS) {
            Ok(method) => method,
            Err(near) => {
                let (name, location) = (name.name.clone(), name.location);
                return fail(
                    location,
                    match foreign_word_hint(&name) {
                        Some(instead) => ErrorKind::ForeignWord { word: name, instead },
                        None => ErrorKind::UnknownName { of: "method", name, near },
                    },
                );
            }
        };
        check_arity(name, arguments.len(), min, max)?;
        let location = object.location;
        let kind = match method {
            Method::Reads(method) => ExprKind::ReadMethod(Box::new(object), method, arguments),
            Method::Mutates(method) => ExprKind::MutatingMethod(Box::new(to_target(object)?), method, arguments),
        };
        Ok(Expr { location, kind })
    }

    /// Parses the arguments of a call, after its opening bracket.
    pub fn parse_arguments(&mut self) -> ParseResult<Vec<Expr>> {
        Ok(self.parse_bracketed(")", CollectionForm::List)?.into_items())
    }

    fn parse_bracketed(&mut self, closing_bracket: &'static str, form: CollectionForm) -> ParseResult<BracketContents> {
        let mut items = Vec::new();
        while !self.eat(closing_bracket) {
            let value = self.parse_expr()?;
            if items.is_empty() && self.peek() == Some(Token::Name("for")) {
                let comprehension = self.parse_comprehension(form, None, value)?;
                self.expect(closing_bracket)?;
                return Ok(BracketContents::Comprehension(comprehension));
            }
            items.push(value);
            if !self.eat(",") && self.peek() != Some(Token::Punct(closing_bracket)) {
                return self.fail_expected(&format!("“{closing_bracket}”"));
            }
        }
        Ok(BracketContents::Items(items))
    }

    pub fn parse_atom(&mut self) -> ParseResult<Expr> {
        let location = self.location();
        let Some(token) = self.peek() else {
            return fail(location, ErrorKind::Missing { wanted: "a value".to_owned() });
        };
        self.next_index += 1;
        let kind = match token {
            Token::Number { number, .. } => ExprKind::Constant(Datum::Number(number)),
            Token::Quoted(text) => return fail(location, ErrorKind::QuotedWord { word: text.to_owned() }),
            Token::Name("True") => ExprKind::Constant(Datum::Bool(true)),
            Token::Name("False") => ExprKind::Constant(Datum::Bool(false)),
            Token::Name("None") => ExprKind::Constant(Datum::Nothing),
            Token::Name(name) if is_keyword(name) => {
                self.next_index -= 1;
                return self.fail_expected("a value");
            }
            Token::Name(name) => return self.parse_name_or_call(Name { name: name.to_owned(), location }),
            Token::Punct("(") => {
                let contents = self.parse_bracketed(")", CollectionForm::List)?;
                let last_inner_token = self.tokens.get(self.next_index.saturating_sub(2)).map(|(token, _)| *token);
                match contents {
                    BracketContents::Comprehension(comprehension) => return Ok(comprehension),
                    // A comma before the bracket makes a list of one value.
                    BracketContents::Items(mut items)
                        if items.len() == 1 && last_inner_token != Some(Token::Punct(",")) =>
                    {
                        return Ok(items.remove(0));
                    }
                    BracketContents::Items(items) => ExprKind::List(items),
                }
            }
            Token::Punct("[") => match self.parse_bracketed("]", CollectionForm::List)? {
                BracketContents::Comprehension(comprehension) => return Ok(comprehension),
                BracketContents::Items(items) => ExprKind::List(items),
            },
            Token::Punct("{") => return self.parse_set_or_map(),
            Token::Punct(_) => {
                self.next_index -= 1;
                return self.fail_expected("a value");
            }
        };
        Ok(Expr { location, kind })
    }

    /// Parses an expression that begins with a name: a process, a call, or a name that is resolved later.
    fn parse_name_or_call(&mut self, name: Name) -> ParseResult<Expr> {
        let location = name.location;
        if !self.eat("(") {
            let kind = process_named(&name.name).map(|process| ExprKind::Constant(Datum::Process(process)));
            return Ok(Expr { location, kind: kind.unwrap_or(ExprKind::Name(name.name)) });
        }
        let arguments = self.parse_arguments()?;
        let Ok(builtin) = look_up(&name.name, BUILTIN_FUNCTIONS) else {
            return Ok(Expr { location, kind: ExprKind::Call(name, 0, arguments) });
        };
        let (min, max) = builtin.arity_range();
        check_arity(&name, arguments.len(), min, max)?;
        Ok(Expr { location, kind: ExprKind::BuiltinCall(builtin, arguments) })
    }

    /// Parses a set or a map, after its opening bracket.
    fn parse_set_or_map(&mut self) -> ParseResult<Expr> {
        let location = self.location();
        if self.eat("}") {
            return Ok(Expr { location, kind: ExprKind::Constant(Datum::empty()) });
        }
        let first = self.parse_expr()?;
        if !self.eat(":") {
            return self.parse_rest_of_set(first);
        }
        let value = self.parse_expr()?;
        if self.peek() == Some(Token::Name("for")) {
            let comprehension = self.parse_comprehension(CollectionForm::Map, Some(first), value)?;
            self.expect("}")?;
            return Ok(comprehension);
        }
        let mut entries = vec![(first, value)];
        while self.eat(",") && self.peek() != Some(Token::Punct("}")) {
            let key = self.parse_expr()?;
            self.expect(":")?;
            entries.push((key, self.parse_expr()?));
        }
        self.expect("}")?;
        Ok(Expr { location, kind: ExprKind::Map(entries) })
    }

    fn parse_rest_of_set(&mut self, first: Expr) -> ParseResult<Expr> {
        let location = first.location;
        if self.peek() == Some(Token::Name("for")) {
            let comprehension = self.parse_comprehension(CollectionForm::Set, None, first)?;
            self.expect("}")?;
            return Ok(comprehension);
        }
        let mut items = vec![first];
        while self.eat(",") && self.peek() != Some(Token::Punct("}")) {
            items.push(self.parse_expr()?);
        }
        self.expect("}")?;
        Ok(Expr { location, kind: ExprKind::Set(items) })
    }

    /// Parses `for … in … if …` after an expression.
    fn parse_comprehension(&mut self, form: CollectionForm, key: Option<Expr>, value: Expr) -> ParseResult<Expr> {
        let location = value.location;
        let mut loops = Vec::new();
        while self.peek() == Some(Token::Name("for")) {
            if loops.len() == 2 {
                return fail(self.location(), ErrorKind::TooManyLoops);
            }
            self.next_index += 1;
            let names = self.parse_locals_until("in")?;
            let iterable = self.parse_or()?;
            let mut conditions = Vec::new();
            while self.eat("if") {
                conditions.push(self.parse_or()?);
            }
            loops.push(ComprehensionLoop { names, iterable, conditions });
        }
        let comprehension = Comprehension { form, key, value, loops };
        Ok(Expr { location, kind: ExprKind::Comprehension(Box::new(comprehension)) })
    }

    /// Parses comma-separated names, and consumes the token `end` after them.
    pub fn parse_locals_until(&mut self, end: &'static str) -> ParseResult<Vec<Local>> {
        let mut names = Vec::new();
        loop {
            let Name { name, location } = self.expect_name("a name")?;
            names.push(Local { name, location, slot: 0 });
            if self.eat(end) {
                return Ok(names);
            }
            if !self.eat(",") {
                return self.fail_expected(&format!("“{end}”"));
            }
        }
    }
}
