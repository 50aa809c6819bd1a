//! Lexer: from a text to lines of names, numbers, texts and signs.

use super::limits::{MAX_LINE, MAX_LINES, MAX_TEXT};
use super::mistake::{Mistake, Place, Problem};
use crate::model::{MILLISECOND, SECOND};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Token<'a> {
    Name(&'a str),
    /// Number; one with a unit of time is in microseconds.
    Number {
        number: i64,
        has_unit: bool,
    },
    Text(&'a str),
    Sign(&'static str),
}

/// Line of a program: a line of the text, or several where a bracket is open.
#[derive(Clone, Debug)]
pub struct TokenLine<'a> {
    /// Number of blanks before it.
    pub indent: u16,
    pub tokens: Vec<(Token<'a>, Place)>,
}

/// Signs of the language, longer ones before their beginnings.
const SIGNS: [&str; 29] = [
    "==", "!=", "<=", ">=", "+=", "-=", "*=", "|=", "&=", "//", "..", "(", ")", "[", "]", "{", "}", ",", ":", "=", "<",
    ">", "+", "-", "*", "%", "|", "&", ".",
];

/// Signs that are written differently elsewhere, or pasted from a paper, with those to write instead.
const FOREIGN: [(&str, &str); 21] = [
    ("++", "+= 1"),
    ("--", "-= 1"),
    ("&&", "and"),
    ("||", "or"),
    ("≤", "<="),
    ("≥", ">="),
    ("≠", "!="),
    ("∧", "and"),
    ("∨", "or"),
    ("¬", "not"),
    ("∈", "in"),
    ("∪", "|"),
    ("∩", "&"),
    ("∅", "{}"),
    ("←", "="),
    ("×", "*"),
    ("“", "\""),
    ("”", "\""),
    ("'", "\""),
    ("/", "//"),
    ("!", "not"),
];

/// Words that begin a part of a program. At the beginning of a line they end whatever bracket is still open.
const PARTS: [&str; 14] = [
    "algorithm",
    "run",
    "assumes",
    "parameters",
    "state",
    "durable",
    "on",
    "when",
    "def",
    "always",
    "eventually",
    "observer",
    "clients",
    "show",
];

/// Splits a text into lines. What cannot be read is left out, with a mistake for it.
pub fn lines<'a>(text: &'a str, mistakes: &mut Vec<Mistake>) -> Vec<TokenLine<'a>> {
    let first = Place { line: 1, column: 1, length: 0 };
    if text.len() > MAX_TEXT {
        mistakes.push(Mistake { place: first, problem: Problem::TooLong { most: MAX_TEXT, of: "letters" } });
        return Vec::new();
    }
    if text.lines().count() > MAX_LINES {
        mistakes.push(Mistake { place: first, problem: Problem::TooLong { most: MAX_LINES, of: "lines" } });
        return Vec::new();
    }
    let mut lines: Vec<TokenLine<'a>> = Vec::new();
    let mut open: Vec<(&'static str, Place)> = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        let mut reader = LineReader { rest: line, line: number, column: 1, tokens: Vec::new() };
        if line.chars().count() > MAX_LINE {
            let problem = Problem::TooLong { most: MAX_LINE, of: "letters in this line" };
            mistakes.push(Mistake { place: reader.place(1), problem });
            continue;
        }
        if let Err(error) = reader.read() {
            mistakes.push(*error);
        }
        let Some((token, place)) = reader.tokens.first().copied() else { continue };
        let begins_part = place.column == 1 && matches!(token, Token::Name(word) if PARTS.contains(&word));
        if begins_part {
            close(&mut lines, &mut open, mistakes);
        }
        let goes_on = !open.is_empty();
        match_brackets(&reader.tokens, &mut open, mistakes);
        match lines.last_mut().filter(|_| goes_on) {
            Some(last) => last.tokens.append(&mut reader.tokens),
            None => lines.push(TokenLine { indent: place.column - 1, tokens: reader.tokens }),
        }
    }
    close(&mut lines, &mut open, mistakes);
    lines
}

/// Says that a bracket is still open, and leaves out the lines that it has swallowed.
fn close(lines: &mut [TokenLine<'_>], open: &mut Vec<(&'static str, Place)>, mistakes: &mut Vec<Mistake>) {
    let Some((sign, place)) = open.first().copied() else { return };
    mistakes.push(Mistake { place, problem: Problem::OpenBracket { sign } });
    if let Some(last) = lines.last_mut() {
        last.tokens.retain(|(_, token)| token.line <= place.line);
    }
    open.clear();
}

/// Notes the brackets that a line opens and closes.
fn match_brackets(tokens: &[(Token<'_>, Place)], open: &mut Vec<(&'static str, Place)>, mistakes: &mut Vec<Mistake>) {
    for &(token, place) in tokens {
        let Token::Sign(sign) = token else { continue };
        let opening = match sign {
            "(" | "[" | "{" => {
                open.push((sign, place));
                continue;
            }
            ")" => "(",
            "]" => "[",
            "}" => "{",
            _ => continue,
        };
        if open.pop_if(|(sign, _)| *sign == opening).is_none() {
            mistakes.push(Mistake { place, problem: Problem::StrayBracket { sign } });
        }
    }
}

/// Reader of one line of the text.
struct LineReader<'a> {
    rest: &'a str,
    line: u16,
    column: u16,
    tokens: Vec<(Token<'a>, Place)>,
}

impl<'a> LineReader<'a> {
    /// Place of what comes next, of this length.
    fn place(&self, length: usize) -> Place {
        Place { line: self.line, column: self.column, length: u16::try_from(length).unwrap_or(u16::MAX) }
    }

    /// Takes the next `bytes` bytes. They must end at a character boundary.
    fn take(&mut self, bytes: usize) -> (&'a str, Place) {
        let (taken, rest) = self.rest.split_at_checked(bytes).unwrap_or((self.rest, ""));
        let place = self.place(taken.chars().count());
        (self.rest, self.column) = (rest, self.column.saturating_add(place.length));
        (taken, place)
    }

    fn take_while(&mut self, belongs: impl Fn(char) -> bool) -> (&'a str, Place) {
        self.take(self.rest.find(|letter| !belongs(letter)).unwrap_or(self.rest.len()))
    }

    fn read(&mut self) -> Result<(), Box<Mistake>> {
        while let Some(letter) = self.rest.chars().next() {
            let fail = |place, problem| Err(Box::new(Mistake { place, problem }));
            match letter {
                '#' => return Ok(()),
                '\t' if self.tokens.is_empty() => return fail(self.place(1), Problem::Tab),
                letter if letter.is_whitespace() => _ = self.take(letter.len_utf8()),
                letter if letter.is_alphabetic() || letter == '_' => {
                    let (name, place) = self.take_while(|letter| letter.is_alphanumeric() || letter == '_');
                    self.tokens.push((Token::Name(name), place));
                }
                '0'..='9' => self.number()?,
                '"' => {
                    let start = self.take(1).1;
                    let Some(end) = self.rest.find('"') else { return fail(start, Problem::OpenText) };
                    let (text, place) = self.take(end);
                    self.take(1);
                    self.tokens.push((Token::Text(text), Place { length: place.length + 2, ..start }));
                }
                letter => self.sign(letter)?,
            }
        }
        Ok(())
    }

    fn sign(&mut self, letter: char) -> Result<(), Box<Mistake>> {
        let known = SIGNS.iter().find(|sign| self.rest.starts_with(**sign));
        let foreign = FOREIGN.iter().find(|(sign, _)| self.rest.starts_with(*sign));
        let foreign = foreign.filter(|(sign, _)| known.is_none_or(|known| known.len() < sign.len()));
        let mut length = 1;
        let problem = match (known, foreign) {
            (_, Some(&(sign, write))) => {
                length = sign.chars().count();
                Problem::ForeignSign { sign: sign.to_owned(), write }
            }
            (Some(sign), None) => {
                let (_, place) = self.take(sign.len());
                self.tokens.push((Token::Sign(sign), place));
                return Ok(());
            }
            (None, None) => Problem::StrangeSign { sign: letter },
        };
        Err(Box::new(Mistake { place: self.place(length), problem }))
    }

    /// Reads a number, with its unit if it has one.
    fn number(&mut self) -> Result<(), Box<Mistake>> {
        let (digits, place) = self.take_while(|letter| letter.is_ascii_digit() || letter == '_');
        let fail = |problem| Err(Box::new(Mistake { place, problem }));
        let is_fraction =
            self.rest.strip_prefix('.').is_some_and(|rest| rest.starts_with(|next: char| next.is_ascii_digit()));
        if is_fraction {
            return fail(Problem::Fraction);
        }
        let after = self.rest.trim_start();
        let end = after.find(|letter: char| !letter.is_alphanumeric() && letter != '_').unwrap_or(after.len());
        let unit = match &after[..end] {
            "us" | "µs" => Some(1),
            "ms" => Some(MILLISECOND),
            "s" => Some(SECOND),
            _ => None,
        };
        if unit.is_none() && self.rest.starts_with(char::is_alphabetic) {
            return fail(Problem::NumberInName);
        }
        let factor = unit.and_then(|unit| i64::try_from(unit).ok()).unwrap_or(1);
        let number = digits.replace('_', "").parse().ok().and_then(|number: i64| number.checked_mul(factor));
        let Some(number) = number else { return fail(Problem::LargeNumber) };
        let mut length = place.length;
        if unit.is_some() {
            let (_, unit) = self.take(self.rest.len() - after.len() + end);
            length += unit.length;
        }
        self.tokens.push((Token::Number { number, has_unit: unit.is_some() }, Place { length, ..place }));
        Ok(())
    }
}
