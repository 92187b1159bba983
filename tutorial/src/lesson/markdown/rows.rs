//! The `key: value` rows of a fenced block.

use super::{Cause, LineError, inline};
use crate::{
    action::{Until, micros},
    lesson::plan::Segment,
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
    pub(super) fn text(&self) -> Result<Text, LineError> {
        if self.value.is_empty() {
            return Err(self.error(Cause::EmptyText));
        }
        inline::parse(self.value, self.lang).map_err(|cause| self.error(cause))
    }

    pub(super) fn error(&self, cause: impl Into<Cause>) -> LineError {
        LineError::at(self.line, cause)
    }

    pub(super) fn unknown_key(&self, known: &'static str) -> LineError {
        self.error(Cause::UnknownKey { key: self.key.into(), known })
    }
}

pub(super) fn rows<'a>(
    first: usize,
    text: &'a str,
    lang: &'a str,
) -> Result<Vec<Row<'a>>, LineError> {
    let mut rows = Vec::new();
    for (line, text) in (first..).zip(text.lines()).filter(|(_, text)| !text.trim().is_empty()) {
        let pair = text.split_once(':');
        let (key, value) = pair.ok_or_else(|| LineError::at(line, Cause::ExpectedKeyValue))?;
        rows.push(Row { line, key: key.trim(), value: value.trim(), lang });
    }
    Ok(rows)
}

/// Applies an `until`, `plus` or `over` row. Returns false for any other key.
pub(super) fn parse_segment_row(
    segment: &mut Segment,
    key: &str,
    value: &str,
) -> Result<bool, Cause> {
    let ms = || {
        let us = micros(value).ok_or(Cause::InvalidDuration)?;
        Ok::<u64, Cause>(u64::from(us / 1000))
    };
    match key {
        "until" => segment.until = Some(Until::parse(value)?),
        "plus" => segment.extra_ms = ms()?,
        "over" => segment.animation_ms = ms()?,
        _ => return Ok(false),
    }
    Ok(true)
}
