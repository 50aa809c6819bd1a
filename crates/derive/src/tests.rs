//! What a derive says to somebody who uses it wrongly.

use proc_macro2::TokenStream;
use syn::{DeriveInput, Result};

fn error(derive: fn(&DeriveInput) -> Result<TokenStream>, item: &str) -> String {
    let item = syn::parse_str(item).expect("the test holds an item");
    derive(&item).expect_err("this must not be accepted").to_string()
}

#[test]
fn what_is_missing_is_named() {
    let found = error(crate::message::derive, "enum Message { Ping }");
    assert_eq!(found, "`#[message(..)]` must say the name of the message, in quotes");
    let found = error(crate::timer::derive, "enum Timer { #[timer(Retry)] Retry }");
    assert_eq!(found, "here stands what is due when it goes off, in quotes");
    let found = error(crate::message::derive, r#"enum Message { #[message("PING", "p", Ask)] Ping(u32) }"#);
    assert_eq!(found, "a field without a name needs `#[field(name = \"..\")]`, or `skip`");
}

#[test]
fn what_is_unknown_is_named() {
    let found = error(crate::variables::derive, "struct State { #[variable(durabel)] term: u32 }");
    assert_eq!(found, "`#[variable(..)]` does not know `durabel`");
    let found = error(crate::options::derive, "struct Options { #[option(unit = 5)] timeout: u64 }");
    assert_eq!(found, "`#[option(..)]` does not know `unit`");
}

#[test]
fn a_shape_that_does_not_fit_is_refused() {
    let found = error(crate::options::derive, "enum Options { Fast }");
    assert_eq!(found, "this derive is for a struct; write the `impl` by hand");
    let found = error(crate::timer::derive, r#"enum Timer { #[timer("retry")] Retry(u32) }"#);
    assert_eq!(found, "a variant must have no fields here");
    let found = error(crate::request::derive, r#"enum Request { #[request("add")] Add(u32, u32) }"#);
    assert_eq!(found, "a request has at most one number");
    let found =
        error(crate::request::derive, r#"enum Request { #[request("write")] Write(#[argument("x", 0..9)] u32) }"#);
    assert_eq!(found, "the range of a number has both ends: `0..=999`");
}

#[test]
fn a_sentence_names_its_fields_in_braces() {
    let item =
        |sentence| format!("enum Indication {{ #[indication(\"lead\", Elected, {sentence:?})] Lead {{ term: u32 }} }}");
    let found = error(crate::indication::derive, &item("leads term {term"));
    assert_eq!(found, "a `{` is not closed");
    let found = error(crate::indication::derive, &item("leads term {}"));
    assert_eq!(found, "in braces stands a field: `{term}`");
}
