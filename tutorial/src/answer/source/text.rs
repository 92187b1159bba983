//! Parses `answer.<lang>.md`, resolves its links, and compares its numbers with the run.

use super::{
    error::{Cause, FileErrors},
    links::LinkTargets,
    outline::{self, Element, Fields, Line},
    plan::{AnswerPlan, Scene, parse_name},
    play::Playback,
};
use crate::{
    Script, Span, Text,
    answer::model::{Answer, Block, Case, Section, TimeoutChart},
    lesson::markdown::{front_matter, inline},
    plain_text,
    predicate::Query,
};

/// Limits in words. Chinese may have twice as many characters.
const SHORT_ANSWER_MAX: usize = 50;
const VERDICT_MAX: usize = 10;
const CAPTION_MAX: usize = 7;

/// Fills in the text of an answer.
pub(super) struct TextParser<'a> {
    pub(super) answer: &'a mut Answer,
    pub(super) plan: &'a AnswerPlan,
    pub(super) targets: &'a LinkTargets,
    /// The first scene at its end, unless it could not be played.
    pub(super) playback: Option<&'a Playback>,
    pub(super) chart: Option<TimeoutChart>,
    pub(super) errors: FileErrors<'a>,
}

impl TextParser<'_> {
    /// Returns the captions of the frames.
    pub(super) fn parse(mut self) -> Option<Vec<String>> {
        let source = self.errors.read()?;
        let parts = front_matter::split(&source).map_err(|error| *error.cause);
        let (front, body, first_line) = self.errors.ok(1, parts)?;
        self.front_matter(front);
        let mut elements =
            outline::split(body, first_line, &mut self.errors).into_iter().peekable();
        match elements.next_if(|(_, element)| matches!(element, Element::Paragraph(_))) {
            Some((line, Element::Paragraph(text))) => self.short_answer((line, &text)),
            _ => self.errors.push(first_line, Cause::Expected("the short answer")),
        }
        let captions = match elements
            .next_if(|(_, element)| matches!(element, Element::Fence { kind: "figure", .. }))
        {
            Some((line, Element::Fence { rows, .. })) => self.figure(line, &rows),
            _ => self.figure(first_line, &[]),
        };
        while let Some((line, element)) = elements.next() {
            if matches!(element, Element::Fence { kind: "mistake", .. })
                && !matches!(elements.peek(), Some((_, Element::Paragraph(_))))
            {
                self.errors.push(line, Cause::Expected("a paragraph that refutes the mistake"));
            }
            let result = self.element(line, element);
            self.errors.ok(line, result);
        }
        for id in ["why", "do"] {
            if self.answer.sections.iter().all(|section| section.id != id) {
                self.errors.push(0, Cause::Missing("section", format!("{{#{id}}}")));
            }
        }
        Some(captions)
    }

    fn front_matter(&mut self, front: &str) {
        let rows: Vec<Line<'_>> = (2..).zip(front.lines()).collect();
        let fields =
            Fields::parse(&rows, &["question", "title", "verdict", "also"], &mut self.errors);
        let mut require = |key| fields.require(key, 1, &mut self.errors);
        self.answer.question = require("question").1.into();
        self.answer.title = self.answer.error.is_none().then(|| require("title").1.into());
        self.answer.also = require("also").1.split('|').map(|also| also.trim().into()).collect();
        let verdict = require("verdict");
        self.answer.verdict = verdict.1.into();
        self.check_length("verdict", verdict, VERDICT_MAX);
    }

    fn short_answer(&mut self, source: Line<'_>) {
        let text = self.text(source);
        if let [Span::Emphasis { .. }, rest @ ..] = &text[..] {
            let rest: String = rest.iter().map(Span::text).collect();
            self.check_length("short answer", (source.0, &rest), SHORT_ANSWER_MAX);
        } else {
            self.errors.push(source.0, Cause::Expected("the verdict first, in bold"));
        }
        self.answer.short = text;
    }

    fn figure(&mut self, line: usize, rows: &[Line<'_>]) -> Vec<String> {
        let ids: Vec<&str> = self.plan.scenes.iter().take(1).flat_map(Scene::frame_ids).collect();
        let fields = Fields::parse(rows, &[&ids[..], &["note"]].concat(), &mut self.errors);
        self.answer.figure_note =
            fields.get("note").map(|note| self.text(note)).unwrap_or_default();
        let caption = |id| {
            let source = fields.require(id, line, &mut self.errors);
            let caption = plain_text(&self.text(source));
            self.check_length("caption", (source.0, &caption), CAPTION_MAX);
            caption
        };
        ids.into_iter().map(caption).collect()
    }

    fn element(&mut self, line: usize, element: Element<'_>) -> Result<(), Cause> {
        match element {
            Element::Section(heading) => {
                let parts = heading.strip_suffix('}').and_then(|heading| heading.rsplit_once("{#"));
                let (title, id) = parts.ok_or(Cause::Expected("`## Title {#id}`"))?;
                if self.answer.sections.iter().any(|section| section.id == id) {
                    return Err(Cause::Duplicate(id.into()));
                }
                let (id, title) = (parse_name(id)?, plain_text(&self.text((line, title))));
                self.answer.sections.push(Section {
                    id,
                    title,
                    blocks: Vec::new(),
                    cases: Vec::new(),
                });
            }
            Element::Case(title) => {
                // Without the backslash, the number in `1. Check` would begin a list.
                let is_numbered =
                    title.split_once(". ").is_some_and(|(first, _)| first.parse::<u16>().is_ok());
                let title =
                    self.text((line, &title.replacen(". ", "\\. ", usize::from(is_numbered))));
                self.section()?.cases.push(Case { title, blocks: Vec::new() });
            }
            Element::Paragraph(source) => {
                let text = self.text((line, &source));
                let blocks = self.blocks()?;
                match blocks.last_mut() {
                    Some(Block::Mistake { refutation, .. }) if refutation.is_empty() => {
                        *refutation = text;
                    }
                    _ => blocks.push(Block::Paragraph(text)),
                }
            }
            Element::ListItem(source) => {
                let text = self.text((line, &source));
                let blocks = self.blocks()?;
                match blocks.last_mut() {
                    Some(Block::List(items)) => items.push(text),
                    _ => blocks.push(Block::List(vec![text])),
                }
            }
            Element::Fence { kind, rows } => {
                let block = self.fence(line, kind, &rows)?;
                self.blocks()?.push(block);
            }
        }
        Ok(())
    }

    fn fence(&mut self, line: usize, kind: &str, rows: &[Line<'_>]) -> Result<Block, Cause> {
        match kind {
            "command" => Ok(Block::Command(rows.iter().map(|(_, row)| (*row).into()).collect())),
            "transcript" => {
                let fields = Fields::parse(rows, &["scene", "real"], &mut self.errors);
                let Some((_, name)) = fields.get("real") else {
                    return self.scene(&fields).map(Block::Transcript);
                };
                let index = self.plan.real.iter().position(|known| known == name);
                index.map(Block::Real).ok_or_else(|| Cause::Unknown("real transcript", name.into()))
            }
            "mistake" => {
                let fields = Fields::parse(rows, &["claim", "scene"], &mut self.errors);
                let claim = fields.require("claim", line, &mut self.errors);
                Ok(Block::Mistake {
                    claim: self.text(claim),
                    refutation: Text::new(),
                    run: self.scene(&fields)?,
                })
            }
            "chart" => {
                let (_, kind) = Fields::parse(rows, &["kind"], &mut self.errors).require(
                    "kind",
                    line,
                    &mut self.errors,
                );
                let chart = self.chart.clone().filter(|_| kind == "node-timeout");
                chart
                    .map(Block::Chart)
                    .ok_or_else(|| Cause::Unknown("data for the chart", kind.into()))
            }
            _ => Err(Cause::Expected("a command, transcript, mistake or chart block")),
        }
    }

    /// The index of the scene that a block names, or of the first.
    fn scene(&self, fields: &Fields<'_>) -> Result<usize, Cause> {
        let name = fields.get("scene").map(|(_, name)| name);
        let index =
            self.plan.scenes.iter().position(|scene| name.is_none_or(|name| name == scene.name));
        index.ok_or_else(|| Cause::Unknown("scene", name.unwrap_or_default().into()))
    }

    fn section(&mut self) -> Result<&mut Section, Cause> {
        self.answer.sections.last_mut().ok_or(Cause::Expected("a `##` heading before this"))
    }

    /// The blocks of the open case or section.
    fn blocks(&mut self) -> Result<&mut Vec<Block>, Cause> {
        let section = self.section()?;
        Ok(section.cases.last_mut().map_or(&mut section.blocks, |case| &mut case.blocks))
    }

    fn text(&mut self, (line, source): Line<'_>) -> Text {
        let mut text =
            self.errors.ok(line, inline::parse(source, self.answer.lang.id())).unwrap_or_default();
        let mut follows_wide_punctuation = false;
        for span in &mut text {
            // Markdown needs a space to end the bold text in `**不会。** 主节点`. Chinese does not.
            if follows_wide_punctuation && let Span::Text { text } = span {
                *text = text.trim_start().into();
            }
            follows_wide_punctuation =
                span.text().ends_with(['。', '，', '：', '；', '！', '？', '）', '”'])
                    && self.answer.lang.script() == Script::Han;
            let result = self.resolve(span);
            self.errors.ok(line, result);
        }
        text
    }

    fn resolve(&self, span: &mut Span) -> Result<(), Cause> {
        match span {
            Span::Link { to, .. } => *to = self.targets.resolve(to)?,
            Span::Run { .. } if self.plan.scenes.is_empty() => {
                return Err(Cause::Expected("a scene for this number"));
            }
            Span::Run { text, ask } => {
                let query = Query::parse(ask)?;
                let actual = self
                    .playback
                    .map(|playback| query.evaluate(&playback.world, playback.starts_at));
                let digits = text.replace(self.answer.lang.thousands(), "");
                if let Some(actual) = actual.filter(|actual| actual != text && *actual != digits) {
                    return Err(Cause::WrongNumber {
                        query: ask.clone(),
                        quoted: text.clone(),
                        actual,
                    });
                }
            }
            Span::Text { text } if text.contains("**") => {
                return Err(Cause::Expected("a space after the closing `**`"));
            }
            Span::Text { text } if text.contains("](") => {
                return Err(Cause::Expected("a link target without spaces, or one in `<…>`"));
            }
            Span::Text { .. }
            | Span::Code { .. }
            | Span::Emphasis { .. }
            | Span::Term { .. }
            | Span::Fact { .. } => {}
        }
        Ok(())
    }

    fn check_length(&mut self, part: &'static str, (line, text): Line<'_>, words_max: usize) {
        let (length, unit, limit) = match self.answer.lang.script() {
            Script::Spaced => (text.split_whitespace().count(), "words", words_max),
            Script::Han => {
                // A Latin word or a number counts as one character.
                let words =
                    text.split(|c: char| !c.is_ascii_graphic()).filter(|word| !word.is_empty());
                let characters = text.chars().filter(|c| !c.is_ascii() && c.is_alphabetic());
                (words.count() + characters.count(), "characters", 2 * words_max)
            }
        };
        if length > limit {
            self.errors.push(line, Cause::TooLong { part, length, unit, limit });
        }
    }
}
