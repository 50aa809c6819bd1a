//! Reading of one line, token by token.

use super::lexer::Token;
use super::limits::MAX_BRACKETS;
use super::mistake::{Mistake, Place, Problem};
use super::syntax::Name;

/// Result of reading a part of a line.
pub type Read<T> = Result<T, Box<Mistake>>;

pub fn fail<T>(place: Place, problem: Problem) -> Read<T> {
    Err(Box::new(Mistake { place, problem }))
}

/// Tokens of one line, and how far they are read.
pub struct Cursor<'l, 'a> {
    pub tokens: &'l [(Token<'a>, Place)],
    pub next: usize,
    /// Number of brackets and signs that are open.
    nesting: u16,
}

impl<'l, 'a> Cursor<'l, 'a> {
    pub fn new(tokens: &'l [(Token<'a>, Place)]) -> Cursor<'l, 'a> {
        Cursor { tokens, next: 0, nesting: 0 }
    }

    pub fn peek(&self) -> Option<Token<'a>> {
        self.peek_at(0)
    }

    pub fn peek_at(&self, ahead: usize) -> Option<Token<'a>> {
        self.tokens.get(self.next + ahead).map(|(token, _)| *token)
    }

    pub fn is_done(&self) -> bool {
        self.next >= self.tokens.len()
    }

    /// Place of the next token; at the end, right after the last.
    pub fn place(&self) -> Place {
        let end = |&(_, last): &(Token<'_>, Place)| Place {
            column: last.column.saturating_add(last.length),
            length: 1,
            ..last
        };
        let next = self.tokens.get(self.next).map(|(_, place)| *place);
        next.or_else(|| self.tokens.last().map(end)).unwrap_or_default()
    }

    /// Takes this sign or word, if it comes next.
    pub fn take(&mut self, wanted: &str) -> bool {
        let found = match self.peek() {
            Some(Token::Name(name)) => name == wanted,
            Some(Token::Sign(sign)) => sign == wanted,
            _ => false,
        };
        self.next += usize::from(found);
        found
    }

    /// Says that something else should stand here.
    pub fn missing<T>(&self, wanted: &str) -> Read<T> {
        let wanted = wanted.to_owned();
        let found = match self.peek() {
            None => return fail(self.place(), Problem::Missing { wanted }),
            Some(Token::Sign("=")) => return fail(self.place(), Problem::OneEqualsSign),
            Some(Token::Name("is")) => {
                return fail(self.place(), Problem::Foreign { word: "is".to_owned(), instead: "write == or !=" });
            }
            Some(Token::Name(name)) => name.to_owned(),
            Some(Token::Sign(sign)) => sign.to_owned(),
            Some(Token::Text(text)) => text.to_owned(),
            Some(Token::Number { number, .. }) => number.to_string(),
        };
        fail(self.place(), Problem::Expected { wanted, found })
    }

    pub fn expect(&mut self, wanted: &'static str) -> Read<()> {
        if self.take(wanted) { Ok(()) } else { self.missing(&format!("“{wanted}”")) }
    }

    pub fn name(&mut self, wanted: &'static str) -> Read<Name> {
        let Some(Token::Name(name)) = self.peek() else { return self.missing(wanted) };
        let place = self.place();
        self.next += 1;
        Ok(Name { name: name.to_owned(), place })
    }

    /// Reads a number, with a minus or without, and says whether it has a unit.
    pub fn number(&mut self) -> Read<(i64, bool)> {
        let sign = if self.take("-") { -1 } else { 1 };
        let Some(Token::Number { number, has_unit }) = self.peek() else { return self.missing("a number") };
        self.next += 1;
        Ok((sign * number, has_unit))
    }

    /// Says that nothing more should stand in the line.
    pub fn end(&self) -> Read<()> {
        match self.peek() {
            None => Ok(()),
            Some(Token::Sign("=")) => fail(self.place(), Problem::OneEqualsSign),
            Some(_) => fail(self.place(), Problem::Rest),
        }
    }

    /// Reads the colon at the end of a line that begins a block.
    pub fn colon(&mut self) -> Read<()> {
        if self.take(":") {
            return Ok(());
        }
        match self.peek() {
            None => fail(self.place(), Problem::NoColon),
            Some(_) => self.missing("“:”"),
        }
    }

    /// Reads what is nested inside something else.
    pub fn nested<T>(&mut self, read: impl FnOnce(&mut Self) -> Read<T>) -> Read<T> {
        if self.nesting >= MAX_BRACKETS {
            return fail(self.place(), Problem::Nested);
        }
        self.nesting += 1;
        let found = read(self);
        self.nesting -= 1;
        found
    }
}
