//! Splits the Markdown of an answer into headings, paragraphs, lists and fenced blocks.

use super::error::{Cause, FileErrors};

/// A line and its number.
pub(super) type Line<'a> = (usize, &'a str);

/// A top-level element, with its inline Markdown not parsed yet.
pub(super) enum Element<'a> {
    Section(&'a str),
    Case(&'a str),
    Paragraph(String),
    ListItem(String),
    Fence { kind: &'a str, rows: Vec<Line<'a>> },
}

/// The elements of `body`, each with its first line.
pub(super) fn split<'a>(
    body: &'a str,
    first_line: usize,
    errors: &mut FileErrors<'_>,
) -> Vec<(usize, Element<'a>)> {
    let mut lines = (first_line..).zip(body.lines().map(str::trim_end)).peekable();
    let continues = |(_, text): &Line<'_>| {
        !text.is_empty()
            && !["## ", "### ", "- ", "```"].iter().any(|start| text.starts_with(start))
    };
    let mut elements = Vec::new();
    while let Some((line, text)) = lines.find(|(_, text)| !text.is_empty()) {
        let element = if let Some(title) = text.strip_prefix("## ") {
            Element::Section(title)
        } else if let Some(title) = text.strip_prefix("### ") {
            Element::Case(title)
        } else if let Some(kind) = text.strip_prefix("```") {
            let rows =
                std::iter::from_fn(|| lines.next_if(|(_, row)| !row.starts_with("```"))).collect();
            if lines.next_if(|(_, row)| *row == "```").is_none() {
                errors.push(line, Cause::Expected("``` at the end of this block"));
            }
            Element::Fence { kind, rows }
        } else {
            let mut text = text.to_owned();
            while let Some((_, more)) = lines.next_if(continues) {
                text.extend(["\n", more.trim_start()]);
            }
            match text.strip_prefix("- ") {
                Some(item) => Element::ListItem(item.into()),
                None => Element::Paragraph(text),
            }
        };
        elements.push((line, element));
    }
    elements
}

/// The `key: value` rows of the front matter or a fenced block.
pub(super) struct Fields<'a>(Vec<(&'a str, Line<'a>)>);

impl<'a> Fields<'a> {
    pub(super) fn parse(rows: &[Line<'a>], known: &[&str], errors: &mut FileErrors<'_>) -> Self {
        let mut fields = Self(Vec::new());
        for &(line, row) in rows.iter().filter(|(_, row)| !row.trim().is_empty()) {
            match row.split_once(':').map(|(key, value)| (key.trim(), value.trim())) {
                None | Some((_, "")) => errors.push(line, Cause::Expected("`key: value`")),
                Some((key, _)) if !known.contains(&key) => {
                    errors.push(line, Cause::Unknown("key", key.into()));
                }
                Some((key, _)) if fields.get(key).is_some() => {
                    errors.push(line, Cause::Duplicate(key.into()));
                }
                Some((key, value)) => fields.0.push((key, (line, value))),
            }
        }
        fields
    }

    pub(super) fn get(&self, key: &str) -> Option<Line<'a>> {
        self.0.iter().find(|(known, _)| *known == key).map(|(_, value)| *value)
    }

    /// A missing key is reported at `line`, and has an empty value.
    pub(super) fn require(&self, key: &str, line: usize, errors: &mut FileErrors<'_>) -> Line<'a> {
        let value = self.get(key).ok_or_else(|| Cause::Missing("key", key.into()));
        errors.ok(line, value).unwrap_or((line, ""))
    }
}
