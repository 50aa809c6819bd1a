//! The paths, functions, and calls of a source file, as `syn` reads them.

use proc_macro2::{TokenStream, TokenTree};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::{Mutex, PoisonError};
use syn::ext::IdentExt;
use syn::parse::{ParseStream, Parser};
use syn::visit::{self, Visit};
use syn::{Expr, Ident, Item, Token, Type, UseTree};

#[derive(Default)]
pub struct Code {
    pub paths: Vec<WrittenPath>,
    pub functions: Vec<Function>,
    pub calls: Vec<Call>,
    /// The types that follow `&mut`.
    pub borrowed: BTreeSet<String>,
}

/// A path as it is written. An import has one for each of its items.
pub struct WrittenPath {
    pub line: usize,
    pub names: Vec<String>,
    /// The modules inside the file that surround it.
    pub modules: Vec<String>,
    pub is_import: bool,
}

pub struct Function {
    pub name: String,
    /// The type in whose `impl` block it is.
    pub owner: Option<String>,
    /// The indices of the paths and calls in its body.
    pub paths: Range<usize>,
    pub calls: Range<usize>,
}

/// A call of a method, or a path such as `Shown::legend`.
pub struct Call {
    pub line: usize,
    pub name: String,
    /// The type of the receiver, if it is `Session`, `Stage`, or `Shown` and the text shows that.
    pub receiver: Option<&'static str>,
}

impl Code {
    pub fn of(text: &str) -> &'static Code {
        parsed(text)[0]
    }

    pub fn without_tests(text: &str) -> &'static Code {
        parsed(text)[1]
    }

    pub fn mentions(&self, name: &str) -> bool {
        self.paths.iter().flat_map(|path| &path.names).any(|written| written == name)
    }

    /// The names that a function uses on their own or at the start of a path. An empty value, `Type::default`, doesn't
    /// count.
    pub fn names_in(&self, function: &Function) -> Vec<&String> {
        let paths = self.paths[function.paths.clone()].iter();
        paths.filter(|path| path.names.get(1).is_none_or(|name| name != "default")).map(|path| &path.names[0]).collect()
    }
}

/// The code with and without its tests. Many tests read every file, so each text is only parsed once.
fn parsed(text: &str) -> [&'static Code; 2] {
    static PARSED: Mutex<BTreeMap<String, [&Code; 2]>> = Mutex::new(BTreeMap::new());
    let read = |file: &syn::File| -> &'static Code {
        let mut reader = Reader::default();
        reader.visit_file(file);
        Box::leak(Box::new(reader.code))
    };
    *PARSED.lock().unwrap_or_else(PoisonError::into_inner).entry(text.to_owned()).or_insert_with(|| {
        let mut file = syn::parse_file(text).unwrap_or_else(|error| panic!("{error} in the file “{text:.80}…”"));
        let (whole, count) = (read(&file), file.items.len());
        file.items.retain(|item| !matches!(item, Item::Mod(module) if module.ident == "tests"));
        [whole, if file.items.len() == count { whole } else { read(&file) }]
    })
}

#[derive(Default)]
struct Reader {
    code: Code,
    modules: Vec<String>,
    owner: Option<String>,
}

impl Reader {
    fn add_path(&mut self, idents: &[&Ident], is_import: bool) {
        let Some(first) = idents.iter().find(|ident| **ident != "crate" && **ident != "super") else { return };
        let (line, names) = (first.span().start().line, Vec::from_iter(idents.iter().map(ToString::to_string)));
        if let [.., owner, name] = &names[..]
            && let Some(receiver) = self.core_type(owner)
        {
            self.code.calls.push(Call { line, name: name.clone(), receiver: Some(receiver) });
        }
        self.code.paths.push(WrittenPath { line, names, modules: self.modules.clone(), is_import });
    }

    fn add_imports(&mut self, before: &[&Ident], tree: &UseTree) {
        match tree {
            UseTree::Path(path) => self.add_imports(&[before, &[&path.ident]].concat(), &path.tree),
            UseTree::Name(syn::UseName { ident, .. }) | UseTree::Rename(syn::UseRename { ident, .. }) => {
                self.add_path(&[before, &[ident]].concat(), true)
            }
            UseTree::Glob(_) => self.add_path(before, true),
            UseTree::Group(group) => group.items.iter().for_each(|item| self.add_imports(before, item)),
        }
    }

    /// `receiver` is a variable, a field, or a method without arguments. Its name tells its type.
    fn add_call(&mut self, receiver: Option<&Ident>, method: &Ident) {
        let receiver = receiver.and_then(|name| match name.to_string().as_str() {
            "self" => self.core_type("Self"),
            "session" | "full_session" | "borrow" | "borrow_mut" => Some("Session"),
            "stage" => Some("Stage"),
            "shown" | "visible" | "calm_run" => Some("Shown"),
            _ => None,
        });
        self.code.calls.push(Call { line: method.span().start().line, name: method.to_string(), receiver });
    }

    fn core_type(&self, name: &str) -> Option<&'static str> {
        let name = if name == "Self" { self.owner.as_deref()? } else { name };
        ["Session", "Stage", "Shown"].into_iter().find(|known| *known == name)
    }

    fn add_function(&mut self, attributes: &[syn::Attribute], signature: &syn::Signature, body: &syn::Block) {
        attributes.iter().for_each(|attribute| self.visit_attribute(attribute));
        self.visit_signature(signature);
        let (paths, calls) = (self.code.paths.len(), self.code.calls.len());
        self.visit_block(body);
        let (paths, calls) = (paths..self.code.paths.len(), calls..self.code.calls.len());
        self.code.functions.push(Function {
            name: signature.ident.to_string(),
            owner: self.owner.clone(),
            paths,
            calls,
        });
    }

    /// Finds the items, paths, and calls in the arguments of a macro such as `html!`, which needn't be Rust.
    fn scan(&mut self, input: ParseStream) -> syn::Result<()> {
        let mut previous: Option<Ident> = None;
        while !input.is_empty() {
            let starts_item = input.peek(Token![use]) || input.peek(Token![impl]) || input.peek(Token![fn]);
            if starts_item && input.fork().parse::<Item>().is_ok_and(|item| !matches!(item, Item::Verbatim(_))) {
                self.visit_item(&input.parse()?);
            } else if input.peek(Token![..]) {
                input.parse::<Token![..]>()?;
            } else if input.peek(Token![.]) && input.peek2(Ident) {
                let (_, member): (Token![.], Ident) = (input.parse()?, input.parse()?);
                if input.peek(syn::token::Paren) || input.peek(Token![::]) {
                    self.add_call(previous.as_ref(), &member);
                }
                previous = Some(member);
            } else if input.peek(Ident::peek_any) {
                let mut path = vec![Ident::parse_any(input)?];
                while input.peek(Token![::]) && input.peek3(Ident::peek_any) {
                    input.parse::<Token![::]>()?;
                    path.push(Ident::parse_any(input)?);
                }
                self.add_path(&Vec::from_iter(&path), false);
                if previous.is_some_and(|word| word == "mut") {
                    self.code.borrowed.extend(path.last().map(Ident::to_string));
                }
                previous = path.pop();
            } else if let TokenTree::Group(group) = input.parse()? {
                self.visit_token_stream(&group.stream());
                previous.take_if(|_| !group.stream().is_empty());
            } else {
                previous = None;
            }
        }
        Ok(())
    }
}

impl Visit<'_> for Reader {
    fn visit_item_mod(&mut self, module: &syn::ItemMod) {
        self.modules.push(module.ident.to_string());
        visit::visit_item_mod(self, module);
        self.modules.pop();
    }

    fn visit_item_impl(&mut self, block: &syn::ItemImpl) {
        let outer = self.owner.replace(type_name(&block.self_ty).unwrap_or_default());
        visit::visit_item_impl(self, block);
        self.owner = outer;
    }

    fn visit_item_fn(&mut self, function: &syn::ItemFn) {
        self.add_function(&function.attrs, &function.sig, &function.block);
    }

    fn visit_impl_item_fn(&mut self, function: &syn::ImplItemFn) {
        self.add_function(&function.attrs, &function.sig, &function.block);
    }

    fn visit_use_tree(&mut self, tree: &UseTree) {
        self.add_imports(&[], tree);
    }

    fn visit_path(&mut self, path: &syn::Path) {
        self.add_path(&Vec::from_iter(path.segments.iter().map(|segment| &segment.ident)), false);
        visit::visit_path(self, path);
    }

    fn visit_expr_method_call(&mut self, call: &syn::ExprMethodCall) {
        self.add_call(last_name(&call.receiver), &call.method);
        visit::visit_expr_method_call(self, call);
    }

    fn visit_type_reference(&mut self, reference: &syn::TypeReference) {
        self.code.borrowed.extend(type_name(&reference.elem).filter(|_| reference.mutability.is_some()));
        visit::visit_type_reference(self, reference);
    }

    fn visit_token_stream(&mut self, tokens: &TokenStream) {
        let scan = |input: ParseStream| self.scan(input);
        scan.parse2(tokens.clone()).expect("any tokens can be scanned");
    }
}

fn type_name(written: &Type) -> Option<String> {
    let Type::Path(written) = written else { return None };
    Some(written.path.segments.last()?.ident.to_string())
}

fn last_name(value: &Expr) -> Option<&Ident> {
    match value {
        Expr::Path(value) => Some(&value.path.segments.last()?.ident),
        Expr::Field(syn::ExprField { member: syn::Member::Named(name), .. }) => Some(name),
        Expr::MethodCall(call) if call.args.is_empty() => Some(&call.method),
        Expr::Call(call) if call.args.is_empty() => last_name(&call.func),
        _ => None,
    }
}
