//! Is this a known line, but for its blanks, signs and capitals?
//!
//! People type lines off a screen, web pages swallow `<->`, and versions move a comma. As a last resort a
//! line and a form are compared by their letters and digits alone.

use super::pattern::{Captures, Pattern};

/// With fewer letters than this, different lines begin to look alike.
const LETTERS: usize = 16;

/// A line's letters and digits, small, and where each of them is in the line.
#[derive(Debug)]
pub(super) struct Letters {
    pub(super) text: String,
    places: Vec<usize>,
}

/// The same for each piece of a form.
#[derive(Debug)]
pub(super) struct Skeleton<'f> {
    pub(super) head: String,
    rest: Vec<(&'f str, String)>,
}

impl Letters {
    pub(super) fn new(line: &str) -> Self {
        let (mut text, mut places) = (String::new(), Vec::new());
        for (at, byte) in line.bytes().enumerate() {
            // The sign before an event of a sentinel says whether it begins or ends.
            if byte.is_ascii_alphanumeric() || at == 0 && matches!(byte, b'+' | b'-') {
                text.push(char::from(byte.to_ascii_lowercase()));
                places.push(at);
            }
        }
        Self { text, places }
    }
}

impl<'f> Skeleton<'f> {
    /// Nothing if only signs part two gaps of the form, or if it has too few letters.
    pub(super) fn new(form: &Pattern<'f>) -> Option<Self> {
        let head = Letters::new(form.head).text;
        let piece = |text: &str| Letters::new(text.trim_start_matches(['+', '-'])).text;
        let rest: Vec<_> = form.rest.iter().map(|(gap, text)| (*gap, piece(text))).collect();
        let letters = head.len() + rest.iter().map(|(_, text)| text.len()).sum::<usize>();
        let are_parted = rest.iter().rev().skip(1).all(|(_, text)| !text.is_empty());
        (letters >= LETTERS && are_parted).then_some(Self { head, rest })
    }

    /// The gaps of `line`, if its letters are those of the form from end to end.
    pub(super) fn captures<'t>(
        &self,
        line: &'t str,
        letters: &Letters,
    ) -> Option<Captures<'f, 't>> {
        let mut rest = letters.text.strip_prefix(&self.head)?;
        let mut gaps = Vec::new();
        for (at, (gap, piece)) in self.rest.iter().enumerate() {
            let is_last = at + 1 == self.rest.len();
            let len = if is_last { rest.strip_suffix(piece)?.len() } else { rest.find(piece)? };
            let from = letters.text.len() - rest.len();
            let places = letters.places.get(from..from + len)?;
            let value = match places.first().zip(places.last()) {
                // A path keeps its first slash.
                Some((&first, &last)) => {
                    line.get(line.get(..first)?.trim_end_matches('/').len()..=last)?
                }
                None => "",
            };
            gaps.push((*gap, value));
            rest = rest.get(len + piece.len()..)?;
        }
        rest.is_empty().then_some(gaps)
    }
}
