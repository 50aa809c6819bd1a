//! `#[derive(Variables)]`

use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};
use syn::{DeriveInput, Fields, Result};

use crate::attribute::Attribute;
use crate::shape::{Shape, match_self, shapes};

pub fn derive(input: &DeriveInput) -> Result<TokenStream> {
    let arm = |shape: &Shape<'_>| {
        let (pattern, all) = (pattern(shape), variables(shape)?);
        Ok(quote!(#pattern => #all))
    };
    let arms = shapes(input)?.iter().map(arm).collect::<Result<Vec<TokenStream>>>()?;
    let (name, all) = (&input.ident, match_self(&arms));
    let (generics, arguments, conditions) = input.generics.split_for_impl();
    Ok(quote! {
        #[automatically_derived]
        impl #generics ::orrery::sim::prelude::Variables for #name #arguments #conditions {
            // A field that is skipped has a name here, too.
            #[allow(unused_variables)]
            fn variables(&self) -> ::std::vec::Vec<::orrery::sim::prelude::Variable> {
                #all
            }
        }
    })
}

/// What a field is called in generated code. Its own name may be that of the function by which it is shown.
fn binding(place: usize) -> Ident {
    format_ident!("field_{place}")
}

fn pattern(shape: &Shape<'_>) -> TokenStream {
    let (path, bindings) = (&shape.path, (0..shape.fields.len()).map(binding));
    let members = shape.fields.members();
    match shape.fields {
        Fields::Unit => quote!(#path),
        Fields::Named(_) | Fields::Unnamed(_) => quote!(#path { #(#members: #bindings),* }),
    }
}

/// The variables of a struct or of one variant, whose fields have the names of its pattern.
fn variables(shape: &Shape<'_>) -> Result<TokenStream> {
    let (mut single, mut several) = (Vec::new(), Vec::new());
    for (place, field) in shape.fields.iter().enumerate() {
        let member = binding(place);
        let span = field.ident.as_ref().unwrap_or(shape.name).span();
        let mut attribute = Attribute::read(&field.attrs, "variable", span)?;
        let depth = attribute.value("used").or_else(|| attribute.flag("used").then(|| quote!(1)));
        let durable = attribute.flag("durable");
        if let Some(path) = attribute.value("each") {
            several.push(quote!(::std::vec![#(#single),*]));
            several.push(quote! {
                ::std::vec::Vec::from(#path(#member))
                    .into_iter()
                    .map(|(name, value)| ::orrery::sim::prelude::Variable { name, value, durable: #durable, layer: 0 })
                    .collect::<::std::vec::Vec<_>>()
            });
            single.clear();
            attribute.finish()?;
            continue;
        }
        let change = if let Some(depth) = depth {
            Some(quote!(variable.deeper(#depth)))
        } else {
            attribute.flag("stored").then(|| quote!(::orrery::sim::prelude::Variable { durable: true, ..variable }))
        };
        if let Some(change) = change {
            several.push(quote!(::std::vec![#(#single),*]));
            several.push(quote! {
                ::orrery::sim::prelude::Variables::variables(#member)
                    .into_iter()
                    .map(|variable| #change)
                    .collect::<::std::vec::Vec<_>>()
            });
            single.clear();
        } else if !attribute.flag("skip") {
            let name = attribute.name_or(&field.ident)?;
            let value = match attribute.value("with") {
                Some(path) => quote!(::orrery::sim::prelude::Value::from(#path(#member))),
                None => quote!(::orrery::sim::prelude::ToValue::to_value(#member)),
            };
            single.push(quote! {
                ::orrery::sim::prelude::Variable { name: #name, value: #value, durable: #durable, layer: 0 }
            });
        }
        attribute.finish()?;
    }
    let all = quote!(::std::vec![#(#single),*]);
    Ok(if several.is_empty() { all } else { quote!([#(#several,)* #all].concat()) })
}
