//! `#[derive(Timer)]`

use proc_macro2::TokenStream;
use quote::quote;
use syn::{DeriveInput, Result};

use crate::attribute::Attribute;
use crate::shape::plain_variants;

pub fn derive(input: &DeriveInput) -> Result<TokenStream> {
    let mut all = Vec::new();
    for variant in plain_variants(input)? {
        let mut attribute = Attribute::read(variant.attributes, "timer", variant.name.span())?;
        let (timer, due) = (variant.name, attribute.text("what is due when it goes off")?);
        all.push(quote!((Self::#timer, #due)));
        attribute.finish()?;
    }
    let name = &input.ident;
    let (generics, arguments, conditions) = input.generics.split_for_impl();
    Ok(quote! {
        #[automatically_derived]
        impl #generics ::orrery::sim::prelude::Timer for #name #arguments #conditions {
            const ALL: &'static [(Self, &'static str)] = &[#(#all),*];
        }
    })
}
