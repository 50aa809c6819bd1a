//! What stands in the brackets of an attribute: `#[request("write", call = Write)]`.

use proc_macro2::{Group, Ident, Span, TokenStream, TokenTree};
use quote::ToTokens;
use syn::{Error, LitStr, Result};

/// Words and named values, from which a derive takes what it knows. What is left over is an error.
#[derive(Debug)]
pub struct Attribute {
    name: &'static str,
    place: Span,
    words: Vec<TokenStream>,
    named: Vec<(Ident, TokenStream)>,
}

impl Attribute {
    /// All attributes of this name in one; without a word where there is none. `item` is where errors point then.
    pub fn read(attributes: &[syn::Attribute], name: &'static str, item: Span) -> Result<Attribute> {
        let mut read = Attribute { name, place: item, words: Vec::new(), named: Vec::new() };
        for attribute in attributes.iter().filter(|attribute| attribute.path().is_ident(name)) {
            read.add(attribute.meta.require_list()?.tokens.clone());
        }
        Ok(read)
    }

    /// Reads a list such as `(round = ballot.round, from = key.0)`.
    pub fn named_values(name: &'static str, list: &Group) -> Result<Vec<(String, TokenStream)>> {
        let mut read = Attribute { name, place: list.span(), words: Vec::new(), named: Vec::new() };
        read.add(list.stream());
        match read.words.first() {
            Some(word) => Err(Error::new_spanned(word, format!("each item of `{name}` must be `name = expression`"))),
            None => Ok(read.named.into_iter().map(|(name, value)| (name.to_string(), value)).collect()),
        }
    }

    fn add(&mut self, tokens: TokenStream) {
        let tokens: Vec<TokenTree> = tokens.into_iter().collect();
        for part in tokens.split(|token| is(token, ',')).filter(|part| !part.is_empty()) {
            match part {
                [TokenTree::Ident(name), equals, value @ ..] if is(equals, '=') && !value.is_empty() => {
                    self.named.push((name.clone(), value.iter().cloned().collect()));
                }
                _ => self.words.push(part.iter().cloned().collect()),
            }
        }
    }

    /// The next word.
    pub fn word(&mut self, meaning: &str) -> Result<TokenStream> {
        if self.words.is_empty() {
            return Err(Error::new(self.place, format!("`#[{}(..)]` must say {meaning}", self.name)));
        }
        Ok(self.words.remove(0))
    }

    /// The next word, which stands in quotes.
    pub fn text(&mut self, meaning: &str) -> Result<LitStr> {
        let word = self.word(&format!("{meaning}, in quotes"))?;
        syn::parse2(word).map_err(|error| Error::new(error.span(), format!("here stands {meaning}, in quotes")))
    }

    /// Whether this word stands there.
    pub fn flag(&mut self, name: &str) -> bool {
        let place = self.words.iter().position(|word| word.to_string() == name);
        place.map(|place| self.words.remove(place)).is_some()
    }

    /// The value with this name.
    pub fn value(&mut self, name: &str) -> Option<TokenStream> {
        let place = self.named.iter().position(|(known, _)| known == name)?;
        Some(self.named.remove(place).1)
    }

    /// The name that a field is shown by: `name = ".."`, or its own.
    pub fn name_or(&mut self, own: &Option<Ident>) -> Result<LitStr> {
        match (self.value("name"), own) {
            (Some(name), _) => syn::parse2(name),
            (None, Some(own)) => Ok(LitStr::new(own.to_string().trim_start_matches("r#"), own.span())),
            (None, None) => {
                let advice = format!("a field without a name needs `#[{}(name = \"..\")]`, or `skip`", self.name);
                Err(Error::new(self.place, advice))
            }
        }
    }

    /// Nothing may be left over.
    pub fn finish(self) -> Result<()> {
        let unknown =
            self.words.into_iter().chain(self.named.into_iter().map(|(name, _)| name.into_token_stream())).next();
        match unknown {
            Some(word) => Err(Error::new_spanned(&word, format!("`#[{}(..)]` does not know `{word}`", self.name))),
            None => Ok(()),
        }
    }
}

fn is(token: &TokenTree, sign: char) -> bool {
    matches!(token, TokenTree::Punct(punct) if punct.as_char() == sign)
}
