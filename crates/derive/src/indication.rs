//! `#[derive(Indication)]`

use proc_macro2::{Group, TokenStream};
use quote::{ToTokens, format_ident, quote};
use syn::{DeriveInput, Error, LitStr, Result};

use crate::attribute::Attribute;
use crate::shape::{Shape, bindings, is_struct, match_self, shapes};

pub fn derive(input: &DeriveInput) -> Result<TokenStream> {
    let mut operation = None;
    if !is_struct(input) {
        let mut whole = Attribute::read(&input.attrs, "indication", input.ident.span())?;
        operation = whole.value("operation");
        whole.finish()?;
    }
    let (mut names, mut kinds, mut sentences, mut answers) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    let (mut signatures, mut values) = (Vec::new(), Vec::new());
    let mut has_answer = false;
    for variant in shapes(input)? {
        let mut attribute = Attribute::read(variant.attributes, "indication", variant.name.span())?;
        let (name, pattern) = (attribute.text("its name")?, variant.pattern());
        let kind = attribute.word("how it is drawn, such as Deliver")?;
        let sentence = sentence(&attribute.text("what happened")?)?;
        names.push(quote!(#pattern => #name));
        kinds.push(quote!(#pattern => ::orrery::sim::prelude::IndicationKind::#kind));
        sentences.push(quote!(#pattern => #sentence));
        let (keys, fields): (Vec<_>, Vec<_>) = fields_of(&variant, &mut attribute)?.into_iter().unzip();
        signatures.push(if keys.is_empty() { name.value() } else { format!("{}({})", name.value(), keys.join(", ")) });
        let to_value = quote!(::orrery::sim::prelude::ToValue::to_value);
        values.push(quote!(#pattern => ::std::vec![#((#keys, #to_value(&(#fields)))),*]));
        let response = quote!(::orrery::sim::prelude::ClientResponse);
        let answer = if let Some(value) = attribute.value("ends") {
            let told = quote!(::orrery::sim::prelude::ToValue::to_value(&#value).number());
            Some(quote!(#response::Ends(#told)))
        } else if attribute.flag("ends") {
            Some(quote!(#response::Ends(::std::option::Option::None)))
        } else {
            attribute.value("does").map(|done| quote!(#response::Does(::orrery::sim::prelude::OperationKind::#done)))
        };
        has_answer |= answer.is_some();
        answers.push(match answer {
            Some(answer) => quote!(#pattern => ::std::option::Option::Some(#answer)),
            None => quote!(#pattern => ::std::option::Option::None),
        });
        if is_struct(input) {
            operation = attribute.value("operation");
        }
        attribute.finish()?;
    }
    let operation = operation.map(|path| {
        quote! {
            fn operation(&self) -> ::std::option::Option<u64> {
                #path(self)
            }
        }
    });
    let (answers, values) = (match_self(&answers), match_self(&values));
    let answer = has_answer.then(|| {
        quote! {
            #[allow(unused_variables)]
            fn answer(&self) -> ::std::option::Option<::orrery::sim::prelude::ClientResponse> {
                #answers
            }
        }
    });
    let (names, kinds, sentences) = (match_self(&names), match_self(&kinds), match_self(&sentences));
    let name = &input.ident;
    let (generics, arguments, conditions) = input.generics.split_for_impl();
    Ok(quote! {
        #[automatically_derived]
        impl #generics ::orrery::sim::prelude::Indication for #name #arguments #conditions {
            const SIGNATURES: &'static [&'static str] = &[#(#signatures),*];

            #[allow(unused_variables)]
            fn named_values(&self) -> ::std::vec::Vec<(&'static str, ::orrery::sim::prelude::Value)> {
                #values
            }

            #[allow(unused_variables)]
            fn name(&self) -> &'static str {
                #names
            }

            #[allow(unused_variables)]
            fn mark(&self) -> ::orrery::sim::prelude::IndicationKind {
                #kinds
            }

            #[allow(unused_variables)]
            fn sentence(&self) -> ::std::string::String {
                #sentences
            }

            #answer
            #operation
        }
    })
}

/// The name and the expression of each field that questions can match.
fn fields_of(variant: &Shape<'_>, attribute: &mut Attribute) -> Result<Vec<(String, TokenStream)>> {
    let listed = match attribute.value("fields") {
        Some(list) => Attribute::named_values("fields", &syn::parse2::<Group>(list)?)?,
        None => Vec::new(),
    };
    let is_lone_value = listed.is_empty() && variant.fields.len() == 1;
    let plain = variant.fields.iter().zip(bindings(variant.fields)).filter_map(|(field, binding)| {
        let name = field.ident.as_ref().map(ToString::to_string).or(is_lone_value.then(|| "value".to_owned()))?;
        // The author may have a type of their own with the same name, which needn't implement `ToValue`.
        let if_really = |known| quote!(<dyn ::std::any::Any>::downcast_ref::<#known>(#binding));
        let value = match &*field.ty.to_token_stream().to_string() {
            "bool" | "u8" | "u16" | "u32" | "u64" | "i8" | "i16" | "i32" | "i64" => quote!(#binding),
            "ProcessId" => if_really(quote!(::orrery::sim::prelude::ProcessId)),
            "String" => if_really(quote!(::std::string::String)),
            _ => return None,
        };
        Some((name, value))
    });
    Ok(plain.chain(listed).collect())
}

/// `"reads {pair.value}"` as a `format!` of values.
fn sentence(text: &LitStr) -> Result<TokenStream> {
    let given = text.value();
    let (mut template, mut values) = (String::new(), Vec::new());
    let mut rest = given.as_str();
    while let Some(open) = rest.find('{') {
        let unclosed = || Error::new(text.span(), "a `{` is not closed");
        let close = rest[open..].find('}').ok_or_else(unclosed)? + open;
        let field: TokenStream = rest[open + 1..close]
            .parse()
            .map_err(|_| Error::new(text.span(), format!("`{}` is not a field", &rest[open + 1..close])))?;
        if field.is_empty() {
            return Err(Error::new(text.span(), "in braces stands a field: `{term}`"));
        }
        let value = format_ident!("value{}", values.len(), span = text.span());
        template += &rest[..open];
        template += &format!("{{{value}}}");
        let field = field.into_iter().map(|mut token| {
            token.set_span(text.span());
            token
        });
        values.push(quote!(#value = ::orrery::sim::prelude::ToValue::to_value(&#(#field)*)));
        rest = &rest[close + 1..];
    }
    if values.is_empty() {
        return Ok(quote!(::std::string::String::from(#text)));
    }
    template += rest;
    let template = LitStr::new(&template, text.span());
    Ok(quote!(::std::format!(#template, #(#values),*)))
}
