//! `#[derive(Request)]`

use proc_macro2::{Literal, Span, TokenStream, TokenTree};
use quote::quote;
use syn::{DeriveInput, Error, Fields, Result};

use crate::attribute::Attribute;
use crate::shape::{Shape, bindings, match_self, shapes};

pub fn derive(input: &DeriveInput) -> Result<TokenStream> {
    let (mut kinds, mut made, mut calls, mut scripted) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    let mut has_call = false;
    for (number, variant) in shapes(input)?.iter().enumerate() {
        let mut attribute = Attribute::read(variant.attributes, "request", variant.name.span())?;
        let verb = attribute.text("its verb")?;
        let (path, pattern, number) = (&variant.path, variant.pattern(), Literal::u8_unsuffixed(number as u8));
        let (argument, make, given) = match (variant.fields, &bindings(variant.fields)[..]) {
            (Fields::Unit, _) => (quote!(::std::option::Option::None), quote!(#path), None),
            (fields, [binding]) => {
                let argument = argument(variant)?;
                let make = match fields {
                    Fields::Named(_) => quote!(#path { #binding: argument }),
                    _ => quote!(#path(argument)),
                };
                (quote!(::std::option::Option::Some(#argument)), make, Some(binding.clone()))
            }
            _ => return Err(Error::new(variant.name.span(), "a request has at most one number")),
        };
        kinds.push(quote!(::orrery::sim::prelude::RequestKind { name: #verb, argument: #argument }));
        made.push(quote!(#number => ::std::option::Option::Some(#make)));
        let call = attribute.value("call");
        has_call |= call.is_some();
        let call = call.map_or(quote!(::std::option::Option::None), |operation| {
            let value = match &given {
                Some(given) => quote!(::std::option::Option::Some(i64::from(*#given))),
                None => quote!(::std::option::Option::None),
            };
            quote!(::std::option::Option::Some((::orrery::sim::prelude::OperationKind::#operation, #value)))
        });
        calls.push(quote!(#pattern => #call));
        let given = given.map_or(quote!(0), |given| quote!(*#given));
        scripted.push(quote!(#pattern => (#number, #given)));
        attribute.finish()?;
    }
    let calls = match_self(&calls);
    let call = has_call.then(|| {
        quote! {
            #[allow(unused_variables)]
            fn call(&self) -> ::std::option::Option<(
                ::orrery::sim::prelude::OperationKind,
                ::std::option::Option<i64>
            )> {
                #calls
            }
        }
    });
    let scripted = match_self(&scripted);
    let name = &input.ident;
    let (generics, arguments, conditions) = input.generics.split_for_impl();
    Ok(quote! {
        #[automatically_derived]
        impl #generics ::orrery::sim::prelude::Request for #name #arguments #conditions {
            const OFFERS: &'static [::orrery::sim::prelude::RequestKind] = &[#(#kinds),*];

            #[allow(unused_variables)]
            fn from_offer(offer: u8, argument: u32) -> ::std::option::Option<Self> {
                match offer {
                    #(#made,)*
                    _ => ::std::option::Option::None,
                }
            }

            #call
        }

        #[automatically_derived]
        impl #generics #name #arguments #conditions {
            /// Its place among the requests on offer, and its number: as scripts name it.
            fn in_scripts(&self) -> (u8, u32) {
                #scripted
            }
        }

        #[automatically_derived]
        impl #generics ::std::convert::From<#name #arguments> for (u8, u32) #conditions {
            fn from(request: #name #arguments) -> (u8, u32) {
                request.in_scripts()
            }
        }
    })
}

/// `#[argument("x", 0..=999, default = 1)]`
fn argument(variant: &Shape<'_>) -> Result<TokenStream> {
    let attributes = variant.fields.iter().next().map_or(&[][..], |field| &field.attrs);
    let mut attribute = Attribute::read(attributes, "argument", variant.name.span())?;
    let name = attribute.text("the name of the number")?;
    let range = attribute.word("the range of the number, as `0..=999`")?;
    let (min, max) = ends(range.clone(), variant.name.span())?;
    let default = attribute.value("default").unwrap_or_else(|| min.clone());
    attribute.finish()?;
    Ok(quote!(::orrery::sim::prelude::RequestArgument { name: #name, min: #min, max: #max, default: #default }))
}

/// The two ends of `0..=999`.
fn ends(range: TokenStream, place: Span) -> Result<(TokenStream, TokenStream)> {
    let tokens: Vec<TokenTree> = range.into_iter().collect();
    let is = |token: &TokenTree, sign: char| matches!(token, TokenTree::Punct(punct) if punct.as_char() == sign);
    let dots = tokens.windows(3).position(|three| is(&three[0], '.') && is(&three[1], '.') && is(&three[2], '='));
    match dots {
        Some(dots) if dots > 0 && dots + 3 < tokens.len() => {
            Ok((tokens[..dots].iter().cloned().collect(), tokens[dots + 3..].iter().cloned().collect()))
        }
        _ => Err(Error::new(place, "the range of a number has both ends: `0..=999`")),
    }
}
