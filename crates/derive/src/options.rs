//! `#[derive(Options)]`

use proc_macro2::TokenStream;
use quote::quote;
use syn::{DeriveInput, Error, Fields, LitStr, Result};

use crate::attribute::Attribute;
use crate::shape::fields;

pub fn derive(input: &DeriveInput) -> Result<TokenStream> {
    let Fields::Named(fields) = fields(input)? else {
        return Err(Error::new(input.ident.span(), "options are read by the names of the fields"));
    };
    let mut read = Vec::new();
    for field in &fields.named {
        let Some(own) = &field.ident else { continue };
        let mut attribute = Attribute::read(&field.attrs, "option", own.span())?;
        let name = match attribute.value("name") {
            Some(name) => syn::parse2(name)?,
            None => LitStr::new(&own.to_string().trim_start_matches("r#").replace('_', "-"), own.span()),
        };
        let value = if let Some(path) = attribute.value("with") {
            quote!(#path(settings))
        } else if let Some(card) = attribute.value("used") {
            quote!(::orrery::sim::prelude::Options::from_settings(&settings.below(&#card)))
        } else if let Some(value) = attribute.value("equals") {
            quote!(settings.number(#name) == #value)
        } else if attribute.flag("ms") {
            quote!(settings.number(#name).unsigned_abs() * ::orrery::sim::prelude::MILLISECOND)
        } else {
            quote!(::orrery::sim::prelude::Setting::read(settings, #name))
        };
        attribute.finish()?;
        read.push(quote!(#own: #value));
    }
    let name = &input.ident;
    let (generics, arguments, conditions) = input.generics.split_for_impl();
    Ok(quote! {
        #[automatically_derived]
        impl #generics ::orrery::sim::prelude::Options for #name #arguments #conditions {
            #[allow(unused_variables)]
            fn from_settings(settings: &::orrery::sim::prelude::PlanSettings<'_>) -> Self {
                Self { #(#read),* }
            }
        }
    })
}
