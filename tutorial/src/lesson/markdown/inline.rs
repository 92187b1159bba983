//! Running text: plain words, code, emphasis, terms of the glossary, facts that depend on the version,
//! numbers of the run, links.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use super::Cause;
use crate::{
    Lang, glossary,
    predicate::Query,
    repairs,
    text::{Span, Text, plain},
    versions,
};

/// Reads text that stands on one line, as in a fenced block.
pub(super) fn parse(text: &str, lang: &str) -> Result<Text, Cause> {
    let mut spans = Spans::new(lang);
    for event in Parser::new_ext(text, Options::empty()) {
        match event {
            Event::Start(Tag::Paragraph) | Event::End(TagEnd::Paragraph) => {}
            other => spans.take(other)?,
        }
    }
    Ok(spans.take_all())
}

/// Reads a sentence that stands beside a lesson: plain words, in which only links mean something.
pub(super) fn linked(text: &str, lang: &str) -> Result<Text, Cause> {
    // `7003.` would begin a list.
    if text.contains("](") { parse(text, lang) } else { Ok(vec![Span::Text { text: text.into() }]) }
}

/// Collects spans from the events inside a paragraph, an item or a cell.
#[derive(Debug)]
pub(super) struct Spans {
    lang: String,
    done: Text,
    /// What kind of span is open, with its words so far.
    open: Option<(Open, String)>,
}

#[derive(Debug)]
enum Open {
    Emphasis,
    Link(String),
}

impl Spans {
    pub(super) fn new(lang: &str) -> Self {
        Self { lang: lang.into(), done: Text::new(), open: None }
    }

    pub(super) fn take(&mut self, event: Event<'_>) -> Result<(), Cause> {
        match event {
            Event::Text(words) => self.words(&words),
            Event::SoftBreak | Event::HardBreak => self.words("\n"),
            Event::Code(words) => match &mut self.open {
                None => self.done.push(Span::Code { text: words.into_string() }),
                Some((Open::Link(to), open))
                    if to.starts_with("term:") || to.starts_with("fact:") =>
                {
                    open.push_str(&words);
                }
                Some(_) => return Err(Cause::NestedCode),
            },
            Event::Start(Tag::Emphasis | Tag::Strong) => self.open(Open::Emphasis)?,
            Event::Start(Tag::Link { dest_url, .. }) => {
                self.open(Open::Link(dest_url.into_string()))?;
            }
            Event::End(TagEnd::Emphasis | TagEnd::Strong | TagEnd::Link) => {
                let Some((kind, text)) = self.open.take() else { return Ok(()) };
                self.done.push(closed(kind, &text, &self.lang)?);
            }
            Event::Html(_) | Event::InlineHtml(_) => return Err(Cause::RawHtml),
            other => return Err(Cause::UnsupportedInline(format!("{other:?}"))),
        }
        Ok(())
    }

    /// The spans so far; it is empty afterwards.
    pub(super) fn take_all(&mut self) -> Text {
        let mut done = core::mem::take(&mut self.done);
        for span in &mut done {
            if let Span::Text { text } = span {
                *text = unwrapped(text);
            }
        }
        done
    }

    fn words(&mut self, words: &str) {
        match (&mut self.open, self.done.last_mut()) {
            (Some((_, open)), _) => open.push_str(words),
            (None, Some(Span::Text { text })) => text.push_str(words),
            (None, _) => self.done.push(Span::Text { text: words.into() }),
        }
    }

    fn open(&mut self, kind: Open) -> Result<(), Cause> {
        if self.open.is_some() {
            return Err(Cause::NestedSpan);
        }
        self.open = Some((kind, String::new()));
        Ok(())
    }
}

fn closed(kind: Open, text: &str, lang: &str) -> Result<Span, Cause> {
    let text = unwrapped(text);
    let to = match kind {
        Open::Emphasis => return Ok(Span::Emphasis { text }),
        Open::Link(to) => to,
    };
    if let Some(id) = to.strip_prefix("term:") {
        let term = glossary::term(id).ok_or_else(|| Cause::UnknownTerm(id.into()))?;
        let line = term.definition(Lang::of_id(lang).unwrap_or_default());
        return Ok(Span::Term { id: id.into(), text, line: explained(&line, lang)? });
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
        "if" => {
            rest.split(';').try_for_each(|one| super::predicate(one.trim()).map(drop))?;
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

/// A line of the glossary; what depends on the version stands below it.
fn explained(line: &str, lang: &str) -> Result<String, Cause> {
    let text = linked(line, lang)?;
    let facts = text.iter().filter_map(|span| match span {
        Span::Fact { lines, .. } => Some(lines),
        _ => None,
    });
    let facts = facts.flatten().map(|line| format!("• {line}"));
    let lines = core::iter::once(plain(&text)).chain(facts);
    Ok(lines.collect::<Vec<_>>().join("\n"))
}

/// Line breaks become spaces, but not between two Chinese characters.
fn unwrapped(text: &str) -> String {
    let mut lines = text.split('\n');
    let mut joined = lines.next().unwrap_or_default().to_owned();
    for line in lines {
        let wide = |c: Option<char>| c.is_some_and(|c| u32::from(c) >= 0x2E80);
        if !(wide(joined.chars().last()) && wide(line.chars().next())) {
            joined.push(' ');
        }
        joined.push_str(line);
    }
    joined
}
