//! The body of a lesson: screens, their words and their blocks.

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd};
use slotscope_core::sim::Plan;

use super::{Cause, Wrong, fence, inline::Spans};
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
        reader.take(event, line)?;
    }
    if reader.screens.is_empty() {
        return Err(Wrong::at(first_line, Cause::NoScreens));
    }
    Ok(reader.screens)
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
    fn take(&mut self, event: Event<'_>, line: usize) -> Result<(), Wrong> {
        let here = |cause: Cause| Wrong::at(line, cause);
        match (&mut self.open, event) {
            (Open::Nothing, Event::Start(tag)) => self.open = open(&tag, line).map_err(here)?,
            (Open::Heading { id, line }, Event::End(TagEnd::Heading(_))) => {
                let (id, line) = (core::mem::take(id), *line);
                self.begin(id, line).map_err(here)?;
            }
            (Open::Paragraph, Event::End(TagEnd::Paragraph)) => {
                let told = self.spans.take_all();
                self.screen().map_err(here)?.told.push(told);
                self.open = Open::Nothing;
            }
            (Open::Fence { kind, line, text }, Event::End(TagEnd::CodeBlock)) => {
                let (kind, line, text) = (core::mem::take(kind), *line, core::mem::take(text));
                self.open = Open::Nothing;
                let context = (self.plan, self.lang);
                fence::parse(&kind, line + 1, &text, context, self.screen().map_err(here)?)?;
            }
            (Open::Fence { text, .. }, Event::Text(more)) => text.push_str(&more),
            (Open::Heading { .. } | Open::Paragraph, event) => {
                self.spans.take(event).map_err(here)?;
            }
            (_, Event::Html(_) | Event::InlineHtml(_)) => {
                return Err(here(Cause::RawHtml));
            }
            (Open::Nothing | Open::Fence { .. }, event) => {
                return Err(here(Cause::UnsupportedElement(format!("{event:?}"))));
            }
        }
        Ok(())
    }

    fn begin(&mut self, id: String, line: usize) -> Result<(), Cause> {
        if self.screens.iter().any(|(screen, _)| screen.id == id) {
            return Err(Cause::DuplicateScreen(id));
        }
        let title = match self.spans.take_all().as_slice() {
            [Span::Text { text }] => text.clone(),
            _ => return Err(Cause::FormattedTitle),
        };
        self.open = Open::Nothing;
        self.screens.push((Screen { id, title, ..Screen::default() }, line));
        Ok(())
    }

    fn screen(&mut self) -> Result<&mut Screen, Cause> {
        let last = self.screens.last_mut().map(|(screen, _)| screen);
        last.ok_or(Cause::OutsideScreen)
    }
}

fn open(tag: &Tag<'_>, line: usize) -> Result<Open, Cause> {
    match tag {
        Tag::Heading { level: HeadingLevel::H2, id: Some(id), .. } => {
            Ok(Open::Heading { id: id.to_string(), line })
        }
        Tag::Heading { .. } => Err(Cause::InvalidHeading),
        Tag::Paragraph => Ok(Open::Paragraph),
        Tag::CodeBlock(CodeBlockKind::Fenced(kind)) => {
            Ok(Open::Fence { kind: kind.to_string(), line, text: String::new() })
        }
        Tag::HtmlBlock => Err(Cause::RawHtml),
        Tag::List(_) | Tag::Table(_) => Err(Cause::ListOrTable),
        other => Err(Cause::UnsupportedBlock(format!("{other:?}"))),
    }
}
