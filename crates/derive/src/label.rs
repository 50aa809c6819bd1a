//! `#[derive(Label)]`

use proc_macro2::TokenStream;
use quote::quote;
use syn::{DeriveInput, LitStr, Result};

use crate::attribute::Attribute;
use crate::shape::{match_self, plain_variants};

pub fn derive(input: &DeriveInput) -> Result<TokenStream> {
    let mut arms = Vec::new();
    for variant in plain_variants(input)? {
        let name = variant.name;
        let mut attribute = Attribute::read(variant.attributes, "label", name.span())?;
        let label = match attribute.word("a word") {
            Ok(word) => syn::parse2(word)?,
            Err(_) => LitStr::new(&words(&name.to_string()), name.span()),
        };
        attribute.finish()?;
        arms.push(quote!(Self::#name => #label));
    }
    let arms = match_self(&arms);
    let name = &input.ident;
    let (generics, arguments, conditions) = input.generics.split_for_impl();
    Ok(quote! {
        #[automatically_derived]
        impl #generics ::orrery::sim::prelude::Label for #name #arguments #conditions {
            fn label(&self) -> &'static str {
                #arms
            }
        }

        #[automatically_derived]
        impl #generics ::orrery::sim::prelude::ToValue for #name #arguments #conditions {
            fn to_value(&self) -> ::orrery::sim::prelude::Value {
                ::orrery::sim::prelude::Value::from(::orrery::sim::prelude::Label::label(self))
            }
        }
    })
}

/// `VotedYes` as “voted yes”.
fn words(name: &str) -> String {
    let mut words = String::new();
    for letter in name.chars() {
        if letter.is_uppercase() && !words.is_empty() {
            words.push(' ');
        }
        words.extend(letter.to_lowercase());
    }
    words
}
