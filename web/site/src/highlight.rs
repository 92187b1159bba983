//! Highlights the client programs with syntect, so that browsers need no highlighter.

use std::path::Path;

use anyhow::{Context as _, Result};
use slotscope_tutorial::{
    lesson::code_page::{HighlightedFile, Sample},
    samples::{self, SourceFile},
};
use syntect::{
    easy::ScopeRegionIterator,
    parsing::{ParseState, ScopeStack, SyntaxSet},
};
use yew::prelude::*;

use crate::page::render;

/// The class in `code.css` for a scope that starts like this. The first match wins.
const CLASSES: [(&str, Option<&str>); 12] = [
    ("comment", Some("code-comment")),
    ("string", Some("code-string")),
    ("constant.numeric", Some("code-number")),
    ("constant.language", Some("code-number")),
    ("keyword.operator", None),
    ("keyword", Some("code-keyword")),
    ("storage", Some("code-keyword")),
    ("entity.name.tag", Some("code-call")),
    ("entity.name.function", Some("code-call")),
    ("variable.function", Some("code-call")),
    ("support.function", Some("code-call")),
    ("support.macro", Some("code-call")),
];

/// Loads and highlights the samples in `folder`.
pub(crate) fn samples(folder: &Path) -> Result<Vec<Sample<HighlightedFile>>> {
    let syntaxes = SyntaxSet::load_defaults_newlines();
    let highlight = |sample: Sample<SourceFile>| {
        let files = sample.files.iter().map(|one| file(one, &syntaxes)).collect::<Result<_>>();
        let files = files.with_context(|| format!("cannot highlight the sample {}", sample.id))?;
        Ok(sample.with_files(files))
    };
    samples::load(folder)?.into_iter().map(highlight).collect()
}

fn file(file: &SourceFile, syntaxes: &SyntaxSet) -> Result<HighlightedFile> {
    let extension = match file.path.rsplit('.').next().unwrap_or_default() {
        "mjs" => "js",
        "csproj" => "xml",
        other => other,
    };
    let syntax = syntaxes.find_syntax_by_extension(extension);
    let mut parser = ParseState::new(syntax.unwrap_or_else(|| syntaxes.find_syntax_plain_text()));
    let (mut scopes, mut lines) = (ScopeStack::new(), Vec::new());
    for (line, mark) in file.text.split_inclusive('\n').zip(&file.marks) {
        let mut tokens = Vec::new();
        let changes = parser.parse_line(line, syntaxes)?;
        for (text, change) in ScopeRegionIterator::new(&changes, line) {
            scopes.apply(change)?;
            if !text.is_empty() {
                tokens.push((class(&scopes), text));
            }
        }
        let spans = tokens.chunk_by(|a, b| a.0 == b.0).map(|run| {
            let text: String = run.iter().map(|(_, text)| *text).collect();
            html! { if let Some(class) = run[0].0 { <span {class}>{ text }</span> } else { { text } } }
        });
        lines.push(html! { <span data-reason={mark.map(|number| number.to_string())}>{ for spans }</span> });
    }
    Ok(HighlightedFile {
        path: file.path.clone(),
        html: render(lines.into_iter().collect()),
        has_marks: file.marks.iter().any(Option::is_some),
    })
}

/// The class of the innermost scope that [`CLASSES`] lists.
fn class(scopes: &ScopeStack) -> Option<&'static str> {
    let mut names = scopes.as_slice().iter().rev().map(|scope| scope.build_string());
    names.find_map(|name| CLASSES.into_iter().find(|(start, _)| name.starts_with(start)))?.1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_highlighted_escaped_and_marked() {
        let source =
            SourceFile { path: "a.py".into(), text: "a = \"<b>\"\n".into(), marks: vec![Some(2)] };
        assert_eq!(
            file(&source, &SyntaxSet::load_defaults_newlines()).unwrap().html,
            "<span data-reason=\"2\">a = <span class=\"code-string\">\"&lt;b&gt;\"</span>\n</span>"
        );
    }
}
