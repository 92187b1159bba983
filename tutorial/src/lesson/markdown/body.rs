//! Parses the body of a lesson into screens, with their paragraphs and fenced blocks.

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd};
use slotscope_core::sim::Plan;

use super::{Cause, LineError, fence, inline::SpanBuilder};
use crate::{lesson::model::Screen, text::Span};

/// Parses a body that begins at `first_line` of its file. Returns each screen with its line number.
pub(super) fn parse(
    body: &str,
    first_line: usize,
    (plan, lang): (&Plan, &str),
) -> Result<Vec<(Screen, usize)>, LineError> {
    let mut parser = BodyParser {
        screens: Vec::new(),
        spans: SpanBuilder::new(lang),
        open: OpenBlock::Nothing,
        plan,
        lang,
    };
    let line_of = |byte: usize| first_line + body[..byte].matches('\n').count();
    let options = Options::ENABLE_HEADING_ATTRIBUTES;
    for (event, range) in Parser::new_ext(body, options).into_offset_iter() {
        let line = line_of(range.start);
        parser.push_event(event, line)?;
    }
    if parser.screens.is_empty() {
        return Err(LineError::at(first_line, Cause::NoScreens));
    }
    Ok(parser.screens)
}

struct BodyParser<'a> {
    screens: Vec<(Screen, usize)>,
    spans: SpanBuilder,
    open: OpenBlock,
    plan: &'a Plan,
    lang: &'a str,
}

/// The block that is open.
enum OpenBlock {
    Nothing,
    Heading { id: String, line: usize },
    Paragraph,
    Fence { kind: String, line: usize, text: String },
}

impl BodyParser<'_> {
    fn push_event(&mut self, event: Event<'_>, line: usize) -> Result<(), LineError> {
        let here = |cause: Cause| LineError::at(line, cause);
        match (&mut self.open, event) {
            (OpenBlock::Nothing, Event::Start(tag)) => {
                self.open = open(&tag, line).map_err(here)?;
            }
            (OpenBlock::Heading { id, line }, Event::End(TagEnd::Heading(_))) => {
                let (id, line) = (core::mem::take(id), *line);
                self.begin_screen(id, line).map_err(here)?;
            }
            (OpenBlock::Paragraph, Event::End(TagEnd::Paragraph)) => {
                let paragraph = self.spans.finish();
                self.screen().map_err(here)?.paragraphs.push(paragraph);
                self.open = OpenBlock::Nothing;
            }
            (OpenBlock::Fence { kind, line, text }, Event::End(TagEnd::CodeBlock)) => {
                let (kind, line, text) = (core::mem::take(kind), *line, core::mem::take(text));
                self.open = OpenBlock::Nothing;
                let context = (self.plan, self.lang);
                fence::parse(&kind, line + 1, &text, context, self.screen().map_err(here)?)?;
            }
            (OpenBlock::Fence { text, .. }, Event::Text(more)) => text.push_str(&more),
            (OpenBlock::Heading { .. } | OpenBlock::Paragraph, event) => {
                self.spans.push_event(event).map_err(here)?;
            }
            (_, Event::Html(_) | Event::InlineHtml(_)) => {
                return Err(here(Cause::RawHtml));
            }
            (OpenBlock::Nothing | OpenBlock::Fence { .. }, event) => {
                return Err(here(Cause::UnsupportedElement(format!("{event:?}"))));
            }
        }
        Ok(())
    }

    fn begin_screen(&mut self, id: String, line: usize) -> Result<(), Cause> {
        if self.screens.iter().any(|(screen, _)| screen.id == id) {
            return Err(Cause::DuplicateScreen(id));
        }
        let title = match self.spans.finish().as_slice() {
            [Span::Text { text }] => text.clone(),
            _ => return Err(Cause::FormattedTitle),
        };
        self.open = OpenBlock::Nothing;
        self.screens.push((Screen { id, title, ..Screen::default() }, line));
        Ok(())
    }

    fn screen(&mut self) -> Result<&mut Screen, Cause> {
        let last = self.screens.last_mut().map(|(screen, _)| screen);
        last.ok_or(Cause::OutsideScreen)
    }
}

fn open(tag: &Tag<'_>, line: usize) -> Result<OpenBlock, Cause> {
    match tag {
        Tag::Heading { level: HeadingLevel::H2, id: Some(id), .. } => {
            Ok(OpenBlock::Heading { id: id.to_string(), line })
        }
        Tag::Heading { .. } => Err(Cause::InvalidHeading),
        Tag::Paragraph => Ok(OpenBlock::Paragraph),
        Tag::CodeBlock(CodeBlockKind::Fenced(kind)) => {
            Ok(OpenBlock::Fence { kind: kind.to_string(), line, text: String::new() })
        }
        Tag::HtmlBlock => Err(Cause::RawHtml),
        Tag::List(_) | Tag::Table(_) => Err(Cause::ListOrTable),
        other => Err(Cause::UnsupportedBlock(format!("{other:?}"))),
    }
}
