//! Collects the paths that the shipped part of a Rust file names.

use proc_macro2::{Span, TokenStream, TokenTree};
use syn::{
    ItemMod, ItemUse, Macro, Pat, UseTree,
    spanned::Spanned as _,
    visit::{self, Visit},
};

/// A path in code. `self` and `super` are resolved, so a path within the crate begins with `crate`.
pub struct Reference {
    pub line: usize,
    pub path: Vec<String>,
    pub is_pattern: bool,
}

/// The references of a file that is `module` of its crate, without those of its `mod tests`.
pub fn references(text: &str, module: &[String]) -> Vec<Reference> {
    let mut collector = Collector { module: module.to_vec(), found: Vec::new(), in_pattern: false };
    collector.visit_file(&syn::parse_file(text).unwrap());
    collector.found
}

struct Collector {
    module: Vec<String>,
    found: Vec<Reference>,
    in_pattern: bool,
}

impl Collector {
    fn add(&mut self, span: Span, written: &[String]) {
        let is_relative = matches!(written.first().map(String::as_str), Some("self" | "super"));
        let mut path = Vec::new();
        if is_relative {
            path.push("crate".to_owned());
            path.extend_from_slice(&self.module);
        }
        for segment in written {
            match segment.as_str() {
                "self" => {}
                "super" => drop(path.pop()),
                _ => path.push(segment.clone()),
            }
        }
        self.found.push(Reference { line: span.start().line, path, is_pattern: self.in_pattern });
    }

    fn add_use(&mut self, prefix: &[String], tree: &UseTree) {
        let with = |name: &syn::Ident| [prefix, &[name.to_string()]].concat();
        match tree {
            UseTree::Path(path) => self.add_use(&with(&path.ident), &path.tree),
            UseTree::Name(name) => self.add(tree.span(), &with(&name.ident)),
            UseTree::Rename(rename) => self.add(tree.span(), &with(&rename.ident)),
            UseTree::Glob(_) => self.add(tree.span(), prefix),
            UseTree::Group(group) => group.items.iter().for_each(|item| self.add_use(prefix, item)),
        }
    }

    /// The body of a macro has no fixed grammar: every `a::b` in it counts as a path.
    fn add_tokens(&mut self, tokens: TokenStream) {
        let (mut path, mut colons, mut span) = (Vec::new(), 0, Span::call_site());
        for token in tokens.into_iter().map(Some).chain([None]) {
            if matches!(&token, Some(TokenTree::Punct(punct)) if punct.as_char() == ':') {
                colons += 1;
                continue;
            }
            if colons != 2 || !matches!(token, Some(TokenTree::Ident(_))) {
                if path.len() > 1 {
                    self.add(span, &path);
                }
                path.clear();
            }
            colons = 0;
            match token {
                Some(TokenTree::Ident(name)) => {
                    span = name.span();
                    path.push(name.to_string());
                }
                Some(TokenTree::Group(group)) => self.add_tokens(group.stream()),
                _ => {}
            }
        }
    }
}

impl Visit<'_> for Collector {
    fn visit_item_mod(&mut self, item: &ItemMod) {
        if item.ident != "tests" {
            self.module.push(item.ident.to_string());
            visit::visit_item_mod(self, item);
            self.module.pop();
        }
    }

    fn visit_item_use(&mut self, item: &ItemUse) {
        self.add_use(&[], &item.tree);
    }

    fn visit_path(&mut self, path: &syn::Path) {
        let written: Vec<String> = path.segments.iter().map(|it| it.ident.to_string()).collect();
        self.add(path.span(), &written);
        visit::visit_path(self, path);
    }

    fn visit_pat(&mut self, pattern: &Pat) {
        let outer = std::mem::replace(&mut self.in_pattern, true);
        visit::visit_pat(self, pattern);
        self.in_pattern = outer;
    }

    fn visit_macro(&mut self, call: &Macro) {
        self.visit_path(&call.path);
        self.add_tokens(call.tokens.clone());
    }

    /// `pub(in crate::a)` imports nothing.
    fn visit_visibility(&mut self, _: &syn::Visibility) {}
}

#[test]
fn paths_are_found_in_imports_code_and_macros_but_not_in_text_or_tests() {
    let text = r#"
        use crate::{a::{b, c as d}, e::*};
        fn f() { match super::g() { E::H => m!(1, (crate::i::j)) }; "crate::text"; } // crate::comment
        mod tests { use crate::k; }"#;
    let found = references(text, &["x".into(), "y".into()]);
    let long = found.iter().filter(|it| it.path.len() > 1);
    let paths: Vec<_> = long.map(|it| (it.line, it.path.join("::"), it.is_pattern)).collect();
    let expected = [
        (2, "crate::a::b", false),
        (2, "crate::a::c", false),
        (2, "crate::e", false),
        (3, "crate::x::g", false),
        (3, "E::H", true),
        (3, "crate::i::j", false),
    ];
    assert_eq!(paths, expected.map(|(line, path, is_pattern)| (line, path.to_owned(), is_pattern)));
}
