//! Derives for algorithms: what a program would otherwise say twice, once as a type and once as a list for the page.
//!
//! Each derive writes one `impl` of a trait of the same name in `orrery::sim::prelude`. The traits are ordinary: what a
//! derive cannot say is written by hand. Links and files store the positions of requests, timers, and kinds of
//! message, so add new variants of those at the end.

mod attribute;
mod indication;
mod label;
mod message;
mod options;
mod request;
mod shape;
mod timer;
mod variables;

#[cfg(test)]
mod tests;

use proc_macro::TokenStream;
use syn::{DeriveInput, Result, parse_macro_input};

fn written(input: DeriveInput, derive: fn(&DeriveInput) -> Result<proc_macro2::TokenStream>) -> TokenStream {
    derive(&input).unwrap_or_else(|error| error.to_compile_error()).into()
}

/// The variables of a process, or of its stored record: one for each field, in order, by its name.
///
/// On a field, `#[variable(..)]` takes
/// * `name = "currentTerm"`: the name that the source uses;
/// * `with = path`: a function that makes the value from a reference to the field;
/// * `each = path`: a function that makes several named values from a reference to the field;
/// * `durable`: it is on stable storage as well;
/// * `stored`: the field is the stored record itself, so its own variables are listed, as durable;
/// * `used`, or `used = 2`: the field is an algorithm that this one uses, one or two layers further down;
/// * `skip`: it is not shown.
#[proc_macro_derive(Variables, attributes(variable))]
pub fn variables(input: TokenStream) -> TokenStream {
    written(parse_macro_input!(input as DeriveInput), variables::derive)
}

/// What processes say to each other: an enum with one variant for each kind of message, or a struct if there is one
/// kind.
///
/// `#[message("PROMISE", "PROM", Answer)]` on a variant gives its name, its name in the picture (at most four letters)
/// and its family. `verdict = granted` is yes or no as the field `granted` says: a `bool`, or what else makes a
/// `ReplyVerdict`. `verdict = No` is always no, `verdict = news(items)` calls a function that gives a verdict or none.
///
/// `#[field(..)]` on a field takes `name = "ts"`, `with = path` and `skip`, as a variable does; `last`, to be listed
/// after all others; and `each = path`: a function that makes several named values from it. `#[message(word = path)]`
/// on the enum names a function from kind and verdict to the word for it.
#[proc_macro_derive(Message, attributes(message, field))]
pub fn message(input: TokenStream) -> TokenStream {
    written(parse_macro_input!(input as DeriveInput), message::derive)
}

/// What a process waits for: an enum without fields. `#[timer("retry")]` on a variant says what is due when it goes
/// off.
#[proc_macro_derive(Timer, attributes(timer))]
pub fn timer(input: TokenStream) -> TokenStream {
    written(parse_macro_input!(input as DeriveInput), timer::derive)
}

/// What the layer above may ask: an enum whose variants have no field, or one `u32`; or a struct like that.
///
/// `#[request("write", call = Write)]` on a variant gives its verb, and the operation that it is to a client, if any.
/// `#[argument("x", 0..=999, default = 1)]` on the field gives its name, its range and its default (else the least
/// number).
#[proc_macro_derive(Request, attributes(request, argument))]
pub fn request(input: TokenStream) -> TokenStream {
    written(parse_macro_input!(input as DeriveInput), request::derive)
}

/// What a process tells the layer above: an enum, or a struct if there is only one thing to tell.
///
/// `#[indication("leader", Elected, "leads term {term}")]` on a variant gives its name, how it is drawn, and what
/// happened, without the subject. In braces stands a field, or what is made of it: `{pair.value}`, `{signed(*by)}`.
/// Fields without names are `_0`, `_1` … and all are references.
///
/// Questions can match a named field whose type is written as `u8` to `u64`, `i8` to `i64`, `bool`, `ProcessId`, or
/// `String`. A lone field without a name is called `value`. `fields = (round = ballot.round)` adds others.
///
/// For the client of the process: `ends` ends its operation, `ends = value` with the value that it is told, and
/// `does = Release` is an operation of its own. `#[indication(operation = path)]` on the enum names a function that
/// tells which operation it is about, where there may be several.
#[proc_macro_derive(Indication, attributes(indication))]
pub fn indication(input: TokenStream) -> TokenStream {
    written(parse_macro_input!(input as DeriveInput), indication::derive)
}

/// The parameters and variants of a plan: a struct.
///
/// A `bool` is the variant of its name, a number the parameter of its name; `first_clock` is `first-clock`.
/// `#[option(..)]` takes `name = "drift-bound"`; `ms` for a parameter in milliseconds, kept in microseconds;
/// `equals = 1` for a `bool` that is true at this value of the parameter; `with = path`, a function of the settings;
/// and `used = heartbeat::CARD`, for the options of an algorithm that this one uses.
#[proc_macro_derive(Options, attributes(option))]
pub fn options(input: TokenStream) -> TokenStream {
    written(parse_macro_input!(input as DeriveInput), options::derive)
}

/// The word for each variant of an enum without fields: `VotedYes` is “voted yes”, unless `#[label("…")]` says another.
#[proc_macro_derive(Label, attributes(label))]
pub fn label(input: TokenStream) -> TokenStream {
    written(parse_macro_input!(input as DeriveInput), label::derive)
}
