//! `key: value` rows of a fenced block, and what some blocks share.

use super::{Cause, Wrong, inline};
use crate::{
    action::{Until, micros},
    lesson::clock::Stretch,
    text::Text,
};

/// `key: value`
pub(super) struct Row<'a> {
    pub(super) line: usize,
    pub(super) key: &'a str,
    pub(super) value: &'a str,
    lang: &'a str,
}

impl Row<'_> {
    pub(super) fn text(&self) -> Result<Text, Wrong> {
        if self.value.is_empty() {
            return Err(self.wrong(Cause::EmptyText));
        }
        inline::parse(self.value, self.lang).map_err(|what| self.wrong(what))
    }

    pub(super) fn wrong(&self, what: impl Into<Cause>) -> Wrong {
        Wrong::at(self.line, what)
    }

    pub(super) fn unknown(&self, known: &'static str) -> Wrong {
        self.wrong(Cause::UnknownKey { key: self.key.into(), known })
    }
}

pub(super) fn rows<'a>(first: usize, text: &'a str, lang: &'a str) -> Result<Vec<Row<'a>>, Wrong> {
    let mut rows = Vec::new();
    for (line, text) in (first..).zip(text.lines()).filter(|(_, text)| !text.trim().is_empty()) {
        let pair = text.split_once(':');
        let (key, value) = pair.ok_or_else(|| Wrong::at(line, Cause::ExpectedKeyValue))?;
        rows.push(Row { line, key: key.trim(), value: value.trim(), lang });
    }
    Ok(rows)
}

/// A row about a stretch; false if it is none.
pub(super) fn stretch_row(stretch: &mut Stretch, key: &str, value: &str) -> Result<bool, Cause> {
    let ms = || {
        let us = micros(value).ok_or(Cause::InvalidDuration)?;
        Ok::<u64, Cause>(u64::from(us / 1000))
    };
    match key {
        "until" => stretch.until = Some(Until::parse(value)?),
        "plus" => stretch.plus_ms = ms()?,
        "over" => stretch.over_ms = ms()?,
        _ => return Ok(false),
    }
    Ok(true)
}
