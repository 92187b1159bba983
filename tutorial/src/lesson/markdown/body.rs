//! The body of a lesson: screens, their words and their blocks.

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd};
use slotscope_core::sim::Plan;

use super::{Wrong, fence, inline::Spans};
use crate::{lesson::model::Screen, text::Span};

/// Reads the body, whose first line is line `first_line` of its file. Each screen comes with its
/// line.
pub(super) fn parse(
    body: &str,
    first_line: usize,
    (plan, lang): (&Plan, &str),
) -> Result<Vec<(Screen, usize)>, Wrong> {
    let mut reader =
        Reader { screens: Vec::new(), spans: Spans::new(lang), open: Open::Nothing, plan, lang };
    let line_of = |byte: usize| first_line + body[..byte].matches('\n').count();
    let options = Options::ENABLE_HEADING_ATTRIBUTES;
    for (event, range) in Parser::new_ext(body, options).into_offset_iter() {
        let line = line_of(range.start);
        reader.take(event, line).map_err(|wrong| match wrong {
            // A fence knows its own lines.
            Problem::Here(what) => Wrong::at(line, what),
            Problem::At(wrong) => wrong,
        })?;
    }
    if reader.screens.is_empty() {
        return Err(Wrong::at(first_line, "a lesson has screens: `## Title {#id}`"));
    }
    Ok(reader.screens)
}

enum Problem {
    Here(String),
    At(Wrong),
}

impl From<String> for Problem {
    fn from(what: String) -> Self {
        Self::Here(what)
    }
}

impl From<&str> for Problem {
    fn from(what: &str) -> Self {
        Self::Here(what.into())
    }
}

struct Reader<'a> {
    screens: Vec<(Screen, usize)>,
    spans: Spans,
    open: Open,
    plan: &'a Plan,
    lang: &'a str,
}

/// The block that is open.
enum Open {
    Nothing,
    Heading { id: String, line: usize },
    Paragraph,
    Fence { kind: String, line: usize, text: String },
}

impl Reader<'_> {
    fn take(&mut self, event: Event<'_>, line: usize) -> Result<(), Problem> {
        match (&mut self.open, event) {
            (Open::Nothing, Event::Start(tag)) => self.open = open(&tag, line)?,
            (Open::Heading { id, line }, Event::End(TagEnd::Heading(_))) => {
                let (id, line) = (core::mem::take(id), *line);
                self.begin(id, line)?;
            }
            (Open::Paragraph, Event::End(TagEnd::Paragraph)) => {
                let told = self.spans.take_all();
                self.screen()?.told.push(told);
                self.open = Open::Nothing;
            }
            (Open::Fence { kind, line, text }, Event::End(TagEnd::CodeBlock)) => {
                let (kind, line, text) = (core::mem::take(kind), *line, core::mem::take(text));
                self.open = Open::Nothing;
                let context = (self.plan, self.lang);
                fence::parse(&kind, line + 1, &text, context, self.screen()?)
                    .map_err(Problem::At)?;
            }
            (Open::Fence { text, .. }, Event::Text(more)) => text.push_str(&more),
            (Open::Heading { .. } | Open::Paragraph, event) => self.spans.take(event)?,
            (_, Event::Html(_) | Event::InlineHtml(_)) => {
                return Err("raw HTML is not allowed".into());
            }
            (Open::Nothing | Open::Fence { .. }, event) => {
                return Err(format!("a lesson has no such thing: {event:?}").into());
            }
        }
        Ok(())
    }

    fn begin(&mut self, id: String, line: usize) -> Result<(), Problem> {
        if self.screens.iter().any(|(screen, _)| screen.id == id) {
            return Err(format!("screen `{id}` stands twice").into());
        }
        let title = match self.spans.take_all().as_slice() {
            [Span::Text { text }] => text.clone(),
            _ => return Err("the title of a screen is plain words".into()),
        };
        self.open = Open::Nothing;
        self.screens.push((Screen { id, title, ..Screen::default() }, line));
        Ok(())
    }

    fn screen(&mut self) -> Result<&mut Screen, Problem> {
        let last = self.screens.last_mut().map(|(screen, _)| screen);
        last.ok_or_else(|| "a screen begins with `## Title {#id}`".into())
    }
}

fn open(tag: &Tag<'_>, line: usize) -> Result<Open, Problem> {
    match tag {
        Tag::Heading { level: HeadingLevel::H2, id: Some(id), .. } => {
            Ok(Open::Heading { id: id.to_string(), line })
        }
        Tag::Heading { .. } => Err("the only heading is `## Title {#id}`".into()),
        Tag::Paragraph => Ok(Open::Paragraph),
        Tag::CodeBlock(CodeBlockKind::Fenced(kind)) => {
            Ok(Open::Fence { kind: kind.to_string(), line, text: String::new() })
        }
        Tag::HtmlBlock => Err("raw HTML is not allowed".into()),
        Tag::List(_) | Tag::Table(_) => {
            Err("a screen has paragraphs and blocks: one idea needs no list".into())
        }
        other => Err(format!("a lesson has no such block: {other:?}").into()),
    }
}
