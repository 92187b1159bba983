//! Parses inline Markdown into [`Span`]s.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use super::Cause;
use crate::{
    Lang, glossary,
    predicate::Query,
    repairs,
    text::{Span, Text, plain_text},
    versions,
};

/// Parses a single line, such as a row of a fenced block.
pub(crate) fn parse(text: &str, lang: &str) -> Result<Text, Cause> {
    let mut spans = SpanBuilder::new(lang);
    for event in Parser::new_ext(text, Options::empty()) {
        match event {
            Event::Start(Tag::Paragraph) | Event::End(TagEnd::Paragraph) => {}
            other => spans.push_event(other)?,
        }
    }
    Ok(spans.finish())
}

/// Parses text from outside a lesson. It is treated as Markdown only if it contains a link.
pub(super) fn parse_if_linked(text: &str, lang: &str) -> Result<Text, Cause> {
    // `7003.` would begin a list.
    if text.contains("](") { parse(text, lang) } else { Ok(vec![Span::Text { text: text.into() }]) }
}

/// Collects spans from the events inside a paragraph, an item or a cell.
#[derive(Debug)]
pub(super) struct SpanBuilder {
    lang: String,
    finished: Text,
    /// The open span, with its text so far.
    open: Option<(OpenSpan, String)>,
}

#[derive(Debug)]
enum OpenSpan {
    Emphasis,
    Link(String),
}

impl SpanBuilder {
    pub(super) fn new(lang: &str) -> Self {
        Self { lang: lang.into(), finished: Text::new(), open: None }
    }

    pub(super) fn push_event(&mut self, event: Event<'_>) -> Result<(), Cause> {
        match event {
            Event::Text(content) => self.push_text(&content),
            Event::SoftBreak | Event::HardBreak => self.push_text("\n"),
            Event::Code(content) => match &mut self.open {
                None => self.finished.push(Span::Code { text: content.into_string() }),
                Some((OpenSpan::Link(to), open))
                    if matches!(
                        to.split_once(':'),
                        Some(("term" | "fact" | "if" | "passed" | "failed", _))
                    ) =>
                {
                    open.push_str(&content);
                }
                Some(_) => return Err(Cause::NestedCode),
            },
            Event::Start(Tag::Emphasis | Tag::Strong) => self.open(OpenSpan::Emphasis)?,
            Event::Start(Tag::Link { dest_url, .. }) => {
                self.open(OpenSpan::Link(dest_url.into_string()))?;
            }
            Event::End(TagEnd::Emphasis | TagEnd::Strong | TagEnd::Link) => {
                let Some((kind, text)) = self.open.take() else { return Ok(()) };
                self.finished.push(finish_span(kind, &text, &self.lang)?);
            }
            Event::Html(_) | Event::InlineHtml(_) => return Err(Cause::RawHtml),
            other => return Err(Cause::UnsupportedInline(format!("{other:?}"))),
        }
        Ok(())
    }

    /// Takes the collected spans, and leaves the builder empty.
    pub(super) fn finish(&mut self) -> Text {
        let mut finished = core::mem::take(&mut self.finished);
        for span in &mut finished {
            if let Span::Text { text } = span {
                *text = join_lines(text);
            }
        }
        finished
    }

    fn push_text(&mut self, content: &str) {
        match (&mut self.open, self.finished.last_mut()) {
            (Some((_, open)), _) => open.push_str(content),
            (None, Some(Span::Text { text })) => text.push_str(content),
            (None, _) => self.finished.push(Span::Text { text: content.into() }),
        }
    }

    fn open(&mut self, kind: OpenSpan) -> Result<(), Cause> {
        if self.open.is_some() {
            return Err(Cause::NestedSpan);
        }
        self.open = Some((kind, String::new()));
        Ok(())
    }
}

fn finish_span(kind: OpenSpan, text: &str, lang: &str) -> Result<Span, Cause> {
    let text = join_lines(text);
    let to = match kind {
        OpenSpan::Emphasis => return Ok(Span::Emphasis { text }),
        OpenSpan::Link(to) => to,
    };
    if let Some(id) = to.strip_prefix("term:") {
        let term = glossary::term(id).ok_or_else(|| Cause::UnknownTerm(id.into()))?;
        let line = term.definition(Lang::of_id(lang).unwrap_or_default());
        return Ok(Span::Term { id: id.into(), text, line: expand_definition(&line, lang)? });
    }
    if let Some(id) = to.strip_prefix("fact:") {
        return Ok(Span::Fact { id: id.into(), text, lines: versions::fact(id)?.lines(lang) });
    }
    if let Some(id) = to.strip_prefix("repair:") {
        if repairs::ids().all(|known| known != id) {
            return Err(Cause::UnknownRepair(id.into()));
        }
        return Ok(Span::Link { text, to: format!("#/repairs/{id}") });
    }
    let (first, rest) = to.split_once(':').unwrap_or((&to, ""));
    let ask = match first {
        "if" | "passed" | "failed" => {
            rest.split(';')
                .try_for_each(|condition| super::validate_predicate(condition.trim()).map(drop))?;
            return Ok(Span::Run { text, ask: to });
        }
        "run" => rest.to_owned(),
        "seconds" | "stretch" => {
            let rest = rest.replacen("stretch:", "stretch ", 1);
            format!("{first} {}", rest.replacen("since-kill:", "since-kill ", 1))
        }
        _ if first.starts_with("last-") => format!("{first} {rest}"),
        _ => return Ok(Span::Link { text, to }),
    };
    Query::parse(&ask)?;
    Ok(Span::Run { text, ask })
}

/// A glossary definition as plain text, followed by the lines of the version facts that it links
/// to.
fn expand_definition(line: &str, lang: &str) -> Result<String, Cause> {
    let text = parse_if_linked(line, lang)?;
    let facts = text.iter().filter_map(|span| match span {
        Span::Fact { lines, .. } => Some(lines),
        _ => None,
    });
    let facts = facts.flatten().map(|line| format!("• {line}"));
    let lines = core::iter::once(plain_text(&text)).chain(facts);
    Ok(lines.collect::<Vec<_>>().join("\n"))
}

/// Line breaks become spaces, but not between two Chinese characters.
fn join_lines(text: &str) -> String {
    let mut lines = text.split('\n');
    let mut joined = lines.next().unwrap_or_default().to_owned();
    for line in lines {
        let is_wide = |c: Option<char>| c.is_some_and(|c| u32::from(c) >= 0x2E80);
        if !(is_wide(joined.chars().last()) && is_wide(line.chars().next())) {
            joined.push(' ');
        }
        joined.push_str(line);
    }
    joined
}
