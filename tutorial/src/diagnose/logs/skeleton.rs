//! Fuzzy matching that ignores spaces, punctuation and case.
//!
//! People retype lines from a screen, web pages drop `<->`, and versions move a comma. As a last
//! resort, a line and a pattern are compared by their letters and digits alone.

use super::pattern::{Captures, Pattern};

/// With fewer letters than this, different lines begin to look alike.
const LETTERS_MIN: usize = 16;

/// A line's letters and digits in lower case, and the offset of each in the line.
#[derive(Debug)]
pub(super) struct Letters {
    pub(super) text: String,
    offsets: Vec<usize>,
}

/// A pattern whose literal text is reduced to letters and digits.
#[derive(Debug)]
pub(super) struct Skeleton<'f> {
    pub(super) head: String,
    rest: Vec<(&'f str, String)>,
}

impl Letters {
    pub(super) fn new(line: &str) -> Self {
        let (mut text, mut offsets) = (String::new(), Vec::new());
        for (at, byte) in line.bytes().enumerate() {
            // The `+` or `-` before a Sentinel event says whether the event begins or ends.
            if byte.is_ascii_alphanumeric() || at == 0 && matches!(byte, b'+' | b'-') {
                text.push(char::from(byte.to_ascii_lowercase()));
                offsets.push(at);
            }
        }
        Self { text, offsets }
    }
}

impl<'f> Skeleton<'f> {
    /// `None` if only punctuation separates two placeholders, or if the pattern has too few
    /// letters.
    pub(super) fn new(pattern: &Pattern<'f>) -> Option<Self> {
        let head = Letters::new(pattern.head).text;
        let literal = |text: &str| Letters::new(text.trim_start_matches(['+', '-'])).text;
        let rest: Vec<_> =
            pattern.rest.iter().map(|(capture, text)| (*capture, literal(text))).collect();
        let letters = head.len() + rest.iter().map(|(_, text)| text.len()).sum::<usize>();
        let are_separated = rest.iter().rev().skip(1).all(|(_, text)| !text.is_empty());
        (letters >= LETTERS_MIN && are_separated).then_some(Self { head, rest })
    }

    /// The captures, if the pattern matches all letters of `line`.
    pub(super) fn captures<'t>(
        &self,
        line: &'t str,
        letters: &Letters,
    ) -> Option<Captures<'f, 't>> {
        let mut rest = letters.text.strip_prefix(&self.head)?;
        let mut captures = Vec::new();
        for (at, (capture, literal)) in self.rest.iter().enumerate() {
            let is_last = at + 1 == self.rest.len();
            let len = if is_last { rest.strip_suffix(literal)?.len() } else { rest.find(literal)? };
            let from = letters.text.len() - rest.len();
            let offsets = letters.offsets.get(from..from + len)?;
            let value = match offsets.first().zip(offsets.last()) {
                // A path keeps its first slash.
                Some((&first, &last)) => {
                    line.get(line.get(..first)?.trim_end_matches('/').len()..=last)?
                }
                None => "",
            };
            captures.push((*capture, value));
            rest = rest.get(len + literal.len()..)?;
        }
        rest.is_empty().then_some(captures)
    }
}
