//! The functions that a source file defines and the methods that it calls, found without compiling it.

use super::paths::{Token, is_name, tokens};
use std::ops::{Range, RangeInclusive};

/// The code of one file.
pub struct Code<'a> {
    tokens: Vec<Token<'a>>,
    pub functions: Vec<Function<'a>>,
}

pub struct Function<'a> {
    pub name: &'a str,
    /// The type in whose `impl` block it is.
    pub owner: Option<&'a str>,
    body: Range<usize>,
}

/// A call of a method, or a path such as `Shown::legend`.
pub struct Call<'a> {
    pub line: usize,
    pub name: &'a str,
    /// The type of the receiver, if it is `Session`, `Stage`, or `Shown` and the text shows that.
    pub receiver: Option<&'static str>,
}

impl<'a> Code<'a> {
    pub fn of(text: &'a str) -> Code<'a> {
        let mut code = Code { tokens: tokens(text), functions: Vec::new() };
        let mut block: Option<(&str, Range<usize>)> = None;
        for at in 0..code.tokens.len() {
            let starts_item = at == 0 || matches!(code.word(at - 1), "}" | ";" | "]");
            match (code.word(at), code.word(at + 1)) {
                ("impl", _) if starts_item => {
                    block = code.body_after(at).map(|body| (code.owner(at..body.start), body))
                }
                ("fn", name) if is_name(name) => {
                    let owner = block.as_ref().filter(|(_, body)| body.contains(&at)).map(|(owner, _)| *owner);
                    let function = code.body_after(at).map(|body| Function { name, owner, body });
                    code.functions.extend(function);
                }
                _ => {}
            }
        }
        code
    }

    fn word(&self, at: usize) -> &'a str {
        self.tokens.get(at).map_or("", |token| token.text)
    }

    /// The next pair of braces, with all between them.
    fn body_after(&self, at: usize) -> Option<Range<usize>> {
        let start = (at..self.tokens.len()).find(|at| self.word(*at) == "{")?;
        let mut depth = 0;
        let end = (start..self.tokens.len()).find(|at| {
            depth += i32::from(self.word(*at) == "{") - i32::from(self.word(*at) == "}");
            depth == 0
        })?;
        Some(start..end + 1)
    }

    /// The type that the head of an `impl` block is for: its last name outside angle brackets.
    fn owner(&self, head: Range<usize>) -> &'a str {
        let (mut depth, mut owner) = (0, "");
        for word in head.map(|at| self.word(at)) {
            depth += i32::from(word == "<") - i32::from(word == ">");
            if depth == 0 && is_name(word) {
                owner = word;
            }
        }
        owner
    }

    pub fn lines_of(&self, function: &Function) -> RangeInclusive<usize> {
        self.tokens[function.body.start].line..=self.tokens[function.body.end - 1].line
    }

    pub fn mentions(&self, name: &str) -> bool {
        self.tokens.iter().any(|token| token.text == name)
    }

    /// The names that a function uses on their own or at the start of a path. An empty value, `Type::default`, doesn't
    /// count.
    pub fn names_in(&self, function: &Function) -> Vec<&'a str> {
        let is_use = |at: &usize| {
            let is_default = (self.word(at + 1), self.word(at + 2)) == ("::", "default");
            is_name(self.word(*at)) && !matches!(self.word(at - 1), "." | "::") && !is_default
        };
        function.body.clone().filter(is_use).map(|at| self.word(at)).collect()
    }

    pub fn calls_in(&self, function: &Function) -> Vec<Call<'a>> {
        let call = |at: usize| {
            let receiver = match (self.word(at - 1), self.word(at + 1)) {
                (".", "(") => match self.word(at - 2) {
                    "self" => function.owner.and_then(core_type),
                    ")" if self.word(at - 3) == "(" => type_of_value(self.word(at - 4)),
                    value => type_of_value(value),
                },
                ("::", _) if self.word(at - 2) == "Self" => Some(function.owner.and_then(core_type)?),
                ("::", _) => Some(core_type(self.word(at - 2))?),
                _ => return None,
            };
            Some(Call { line: self.tokens[at].line, name: self.word(at), receiver })
        };
        function.body.clone().filter_map(call).collect()
    }

    pub fn calls(&self) -> Vec<Call<'a>> {
        self.functions.iter().flat_map(|function| self.calls_in(function)).collect()
    }
}

fn core_type(name: &str) -> Option<&'static str> {
    ["Session", "Stage", "Shown"].into_iter().find(|known| *known == name)
}

/// The type of a variable, or of what a method without arguments returns, by the names that the code gives them.
fn type_of_value(name: &str) -> Option<&'static str> {
    match name {
        "session" | "full_session" | "borrow" | "borrow_mut" => Some("Session"),
        "stage" => Some("Stage"),
        "shown" | "visible" | "calm_run" => Some("Shown"),
        _ => None,
    }
}
