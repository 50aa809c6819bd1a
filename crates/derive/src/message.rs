//! `#[derive(Message)]`

use proc_macro2::{Literal, TokenStream};
use quote::quote;
use syn::{DeriveInput, Result};

use crate::attribute::Attribute;
use crate::shape::{Shape, bindings, is_struct, match_self, shapes};

pub fn derive(input: &DeriveInput) -> Result<TokenStream> {
    let mut word = None;
    if !is_struct(input) {
        let mut whole = Attribute::read(&input.attrs, "message", input.ident.span())?;
        word = whole.value("word");
        whole.finish()?;
    }
    let (mut kinds, mut numbers, mut verdicts, mut values) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    let mut has_verdict = false;
    for (number, variant) in shapes(input)?.iter().enumerate() {
        let mut attribute = Attribute::read(variant.attributes, "message", variant.name.span())?;
        let name = attribute.text("the name of the message")?;
        let short = attribute.text("its name in the picture")?;
        let family = attribute.word("its family: Ask, Answer, Payload, Control or Special")?;
        kinds.push(quote! {
            ::orrery::sim::prelude::MessageKind::new(#name, #short, ::orrery::sim::prelude::MessageFamily::#family)
        });
        let (pattern, number) = (variant.pattern(), Literal::u16_unsuffixed(number as u16));
        numbers.push(quote!(#pattern => #number));
        let verdict = attribute.value("verdict");
        has_verdict |= verdict.is_some();
        let verdict = verdict_of(variant, verdict);
        verdicts.push(quote!(#pattern => #verdict));
        let fields = fields_of(variant)?;
        values.push(quote!(#pattern => #fields));
        if is_struct(input) {
            word = attribute.value("word");
        }
        attribute.finish()?;
    }
    let word = word.map(|path| {
        quote! {
            fn verdict(kind: u16, verdict: ::orrery::sim::prelude::ReplyVerdict) -> &'static str {
                #path(kind, verdict)
            }
        }
    });
    let verdicts = match_self(&verdicts);
    let verdict = has_verdict.then(|| {
        quote! {
            #[allow(unused_variables)]
            fn sign(&self) -> ::std::option::Option<::orrery::sim::prelude::ReplyVerdict> {
                #verdicts
            }
        }
    });
    let (numbers, values) = (match_self(&numbers), match_self(&values));
    let name = &input.ident;
    let (generics, arguments, conditions) = input.generics.split_for_impl();
    Ok(quote! {
        #[automatically_derived]
        impl #generics ::orrery::sim::prelude::Message for #name #arguments #conditions {
            const KINDS: &'static [::orrery::sim::prelude::MessageKind] = &[#(#kinds),*];

            #[allow(unused_variables)]
            fn kind(&self) -> u16 {
                #numbers
            }

            #verdict
            #word

            #[allow(unused_variables)]
            fn fields(&self) -> ::std::vec::Vec<(&'static str, ::orrery::sim::prelude::Value)> {
                #values
            }
        }
    })
}

/// What stands after `verdict =`: a field that makes a verdict, such as a `bool`; a verdict itself; or a call that
/// gives one or none.
fn verdict_of(variant: &Shape<'_>, verdict: Option<TokenStream>) -> TokenStream {
    let Some(verdict) = verdict else { return quote!(::std::option::Option::None) };
    let (prelude, word) = (quote!(::orrery::sim::prelude::ReplyVerdict), verdict.to_string());
    if bindings(variant.fields).iter().any(|field| *field == word) {
        quote!(::std::option::Option::Some(#prelude::from(*#verdict)))
    } else if word.chars().all(char::is_alphabetic) {
        quote!(::std::option::Option::Some(#prelude::#verdict))
    } else {
        verdict
    }
}

fn fields_of(variant: &Shape<'_>) -> Result<TokenStream> {
    let (mut single, mut several, mut last) = (Vec::new(), Vec::new(), Vec::new());
    for (field, binding) in variant.fields.iter().zip(bindings(variant.fields)) {
        let mut attribute = Attribute::read(&field.attrs, "field", binding.span())?;
        if let Some(path) = attribute.value("each") {
            several.push(quote!(::std::vec![#(#single),*]));
            several.push(quote!(::std::vec::Vec::from(#path(#binding))));
            single.clear();
        } else if !attribute.flag("skip") {
            let name = attribute.name_or(&field.ident)?;
            let value = match attribute.value("with") {
                Some(path) => quote!(::orrery::sim::prelude::Value::from(#path(#binding))),
                None => quote!(::orrery::sim::prelude::ToValue::to_value(#binding)),
            };
            if attribute.flag("last") { &mut last } else { &mut single }.push(quote!((#name, #value)));
        }
        attribute.finish()?;
    }
    single.extend(last);
    if several.is_empty() {
        return Ok(quote!(::std::vec![#(#single),*]));
    }
    Ok(quote!([#(#several,)* ::std::vec![#(#single),*]].concat()))
}
