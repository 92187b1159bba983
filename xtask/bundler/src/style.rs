//! Bundles the style sheets.
//!
//! Each `@import` of `page.css` is inlined and comments are removed, which makes one request and
//! saves a quarter of the bytes.

use std::{fs, path::Path};

use anyhow::{Context as _, Result};

/// Inlines the imports of `page.css` in `folder`, and deletes the imported files.
pub fn join(folder: &Path) -> Result<()> {
    let read = |name: &str| {
        let text = fs::read_to_string(folder.join(name));
        Ok::<_, anyhow::Error>(minify(&text.with_context(|| format!("cannot read style/{name}"))?))
    };
    let mut joined = String::new();
    for line in read("page.css")?.split_inclusive('\n') {
        match line.strip_prefix("@import \"").and_then(|rest| rest.strip_suffix("\";\n")) {
            Some(name) => {
                joined += &read(name)?;
                fs::remove_file(folder.join(name))?;
            }
            None => joined += line,
        }
    }
    fs::write(folder.join("page.css"), joined).context("cannot write style/page.css")
}

/// Removes comments, indentation and empty lines, but leaves quoted strings alone.
fn minify(sheet: &str) -> String {
    let (mut rest, mut output, mut quote) = (sheet, String::new(), None);
    while let Some(letter) = rest.chars().next() {
        if let Some(comment) = rest.strip_prefix("/*").filter(|_| quote.is_none()) {
            rest = comment.split_once("*/").map_or("", |(_, after)| after);
            continue;
        }
        if quote == Some(letter) && !output.ends_with('\\') {
            quote = None;
        } else if quote.is_none() && matches!(letter, '"' | '\'') {
            quote = Some(letter);
        }
        output.push(letter);
        rest = &rest[letter.len_utf8()..];
    }
    let lines = output.lines().map(str::trim).filter(|line| !line.is_empty());
    lines.flat_map(|line| [line, "\n"]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn imports_are_inlined_in_order_without_comments() {
        let dir = tempfile::tempdir().unwrap();
        let write = |name: &str, text: &str| fs::write(dir.path().join(name), text).unwrap();
        write("page.css", "/* All. */\n@import \"b.css\";\n@import \"a.css\";\n");
        write("a.css", "/* It's\n   long. */\n  a { content: \"/* '\" } /* Why. */\n");
        write("b.css", "b { top: 0 }");
        join(dir.path()).unwrap();
        let joined = fs::read_to_string(dir.path().join("page.css")).unwrap();
        assert_eq!(joined, "b { top: 0 }\na { content: \"/* '\" }\n");
        assert_eq!(fs::read_dir(dir.path()).unwrap().count(), 1);
        write("page.css", "@import \"gone.css\";\n");
        assert!(join(dir.path()).unwrap_err().to_string().contains("style/gone.css"));
    }
}
