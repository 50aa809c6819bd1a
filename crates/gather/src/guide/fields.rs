//! Reads lines of the form `key: value`, as the front matter and the figures have them.

use super::mistake::{Mistakes, unknown};

#[derive(Clone, Copy)]
pub struct Field<'a> {
    pub key: &'a str,
    pub value: &'a str,
    pub line: usize,
}

pub struct Fields<'a> {
    pub all: Vec<Field<'a>>,
    /// The line of the block's opening mark.
    line: usize,
}

impl<'a> Fields<'a> {
    /// Reads the text of a block whose opening mark is on this line.
    pub fn read(text: &'a str, line: usize, mistakes: &mut Mistakes) -> Fields<'a> {
        let mut all: Vec<Field<'a>> = Vec::new();
        for (text, line) in text.lines().zip(line + 1..).filter(|(text, _)| !text.trim().is_empty()) {
            match text.split_once(':').map(|(key, value)| (key.trim(), value.trim())) {
                Some((key, _)) if all.iter().any(|field| field.key == key) => {
                    mistakes.add(line, format!("\"{key}\" appears twice; remove one"));
                }
                Some((key, value)) => all.push(Field { key, value, line }),
                None => mistakes.add(line, "expected \"key: value\" on one line"),
            }
        }
        Fields { all, line }
    }

    pub fn get(&self, key: &str) -> Option<Field<'a>> {
        self.all.iter().find(|field| field.key == key && !field.value.is_empty()).copied()
    }

    pub fn require(&self, key: &str, mistakes: &mut Mistakes) -> Option<Field<'a>> {
        mistakes.check(self.line, self.get(key).ok_or_else(|| format!("missing \"{key}:\"")))
    }

    pub fn refuse_others(&self, known: &[&str], mistakes: &mut Mistakes) {
        for field in self.all.iter().filter(|field| !known.contains(&field.key)) {
            mistakes.add(field.line, unknown("key", field.key, known));
        }
    }
}

impl<'a> Field<'a> {
    /// The items of a value that is a list with commas.
    pub fn items(self) -> impl Iterator<Item = &'a str> {
        self.value.split(',').map(str::trim)
    }
}
