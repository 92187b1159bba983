//! Checks the catalog against the `t!` calls in the source, including code for other platforms.

use std::{collections::BTreeSet, fs, path::Path};

use proc_macro2::{TokenStream, TokenTree};

use super::*;

/// One use of `t!`.
#[derive(Debug)]
struct Call {
    id: String,
    variables: BTreeSet<String>,
}

impl Call {
    fn parse(args: TokenStream) -> Option<Self> {
        let tokens: Vec<_> = args.into_iter().map(|token| token.to_string()).collect();
        let mut args = tokens.split(|token| token == ",").filter_map(<[_]>::first);
        // The recursive call in the macro's own definition has no literal.
        let id = args.find(|token| token.starts_with('"'))?.trim_matches('"').to_owned();
        Some(Self { id, variables: args.cloned().collect() })
    }
}

fn calls_in_tokens(tokens: TokenStream) -> Vec<Call> {
    let tokens: Vec<_> = tokens.into_iter().collect();
    let mut calls = Vec::new();
    for (index, token) in tokens.iter().enumerate() {
        let TokenTree::Group(group) = token else { continue };
        if let [.., TokenTree::Ident(name), TokenTree::Punct(bang)] = &tokens[..index]
            && name == "t"
            && bang.as_char() == '!'
        {
            calls.extend(Call::parse(group.stream()));
        }
        calls.extend(calls_in_tokens(group.stream()));
    }
    calls
}

fn calls_under(path: &Path) -> Vec<Call> {
    if path.is_dir() {
        fs::read_dir(path).unwrap().flat_map(|entry| calls_under(&entry.unwrap().path())).collect()
    } else if path.extension().is_some_and(|extension| extension == "rs") {
        calls_in_tokens(fs::read_to_string(path).unwrap().parse().unwrap())
    } else {
        Vec::new()
    }
}

fn all_calls() -> Vec<Call> {
    calls_under(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src"))
}

#[test]
fn every_language_is_complete() {
    assert_eq!(MESSAGES.problems(), [""; 0]);
}

#[test]
fn every_call_names_a_message_and_passes_exactly_its_variables() {
    let mut calls = all_calls();
    calls.retain(|Call { id, variables }| {
        let expected = MESSAGES.variables(tutorial::Lang::FIRST, id);
        !MESSAGES.contains(id) || variables.iter().ne(expected)
    });
    assert!(calls.is_empty(), "these calls do not match the catalog: {calls:#?}");
}

#[test]
fn every_message_is_used() {
    let used: BTreeSet<_> = all_calls().into_iter().map(|call| call.id).collect();
    let mut unused = MESSAGES.ids();
    unused.retain(|id| !used.contains(id));
    assert_eq!(unused, [""; 0]);
}

#[test]
fn messages_are_in_the_current_language_unless_the_call_names_one() {
    assert_eq!(t!("list-separator"), ", ");
    Lang::Zh.set_current();
    assert_eq!(t!("list-separator"), "、");
    assert_eq!(t!(Lang::En, "list-separator"), ", ");
}

#[test]
fn selectors_and_line_breaks_add_no_whitespace() {
    assert_eq!(
        t!("cluster-manager-failed", output = "[ERR] a\n", status = "b"),
        "that failed:\n[ERR] a\n`b` shows the current state"
    );
    for (file, start) in [("rdb", "7000 写不了快照，"), ("aof", "7000 写不了 AOF 文件，")]
    {
        let text = t!(Lang::Zh, "cluster-disk-error", port = 7000, file);
        assert!(text.starts_with(start), "{text}");
    }
}
