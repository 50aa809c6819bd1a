//! The variants and fields of a type, and patterns that give each field a name.

use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};
use syn::{Attribute, Data, DeriveInput, Error, Fields, Result, Variant};

/// Variant of an enum, or a struct, which is one of itself.
pub struct Shape<'a> {
    pub name: &'a Ident,
    pub attributes: &'a [Attribute],
    pub fields: &'a Fields,
    /// `Self::Variant`, or `Self`.
    pub path: TokenStream,
}

/// The variants of an enum; of a struct, itself.
pub fn shapes(input: &DeriveInput) -> Result<Vec<Shape<'_>>> {
    match &input.data {
        Data::Enum(data) => Ok(data.variants.iter().map(Shape::variant).collect()),
        Data::Struct(data) => {
            let (name, attributes) = (&input.ident, &input.attrs);
            Ok(vec![Shape { name, attributes, fields: &data.fields, path: quote!(Self) }])
        }
        Data::Union(_) => Err(Error::new(input.ident.span(), "this derive is for an enum or a struct")),
    }
}

impl<'a> Shape<'a> {
    fn variant(variant: &'a Variant) -> Shape<'a> {
        let name = &variant.ident;
        Shape { name, attributes: &variant.attrs, fields: &variant.fields, path: quote!(Self::#name) }
    }

    /// The pattern that gives each field its name, or `_0`, `_1` …
    pub fn pattern(&self) -> TokenStream {
        let (path, bindings) = (&self.path, bindings(self.fields));
        match self.fields {
            Fields::Unit => quote!(#path),
            Fields::Named(_) => quote!(#path { #(#bindings),* }),
            Fields::Unnamed(_) => quote!(#path(#(#bindings),*)),
        }
    }
}

/// Whether it is a struct: then what stands on the type is about its only kind.
pub fn is_struct(input: &DeriveInput) -> bool {
    matches!(input.data, Data::Struct(_))
}

/// The variants of an enum whose variants have no fields.
pub fn plain_variants(input: &DeriveInput) -> Result<Vec<Shape<'_>>> {
    if is_struct(input) {
        return Err(Error::new(input.ident.span(), "this derive is for an enum; write the `impl` by hand"));
    }
    let variants = shapes(input)?;
    match variants.iter().find(|variant| !matches!(variant.fields, Fields::Unit)) {
        Some(variant) => Err(Error::new(variant.name.span(), "a variant must have no fields here")),
        None => Ok(variants),
    }
}

/// The fields of a struct.
pub fn fields(input: &DeriveInput) -> Result<&Fields> {
    match &input.data {
        Data::Struct(data) => Ok(&data.fields),
        Data::Enum(_) | Data::Union(_) => {
            Err(Error::new(input.ident.span(), "this derive is for a struct; write the `impl` by hand"))
        }
    }
}

/// What each field is called in generated code: its name, or `_0`, `_1` …
pub fn bindings(fields: &Fields) -> Vec<Ident> {
    let binding = |(place, field): (usize, &syn::Field)| field.ident.clone().unwrap_or(format_ident!("_{place}"));
    fields.iter().enumerate().map(binding).collect()
}

/// `match self { .. }` with an arm for each variant; of an enum without variants nothing can exist.
pub fn match_self(arms: &[TokenStream]) -> TokenStream {
    if arms.is_empty() { quote!(match *self {}) } else { quote!(match self { #(#arms,)* }) }
}
