//! Splits copied text into words, and strips the markup of terminals, programs and web pages.

use alloc::{string::String, vec::Vec};

/// The length of a node ID.
pub(super) const ID_LEN: usize = 40;

/// Escapes and their replacements. A vertical tab marks a line break that does not count in line
/// numbers.
const REPLACEMENTS: [(&str, &str); 14] = [
    ("\r\n", "\n"),
    ("\r", "\n"),
    ("\\n", "\x0b"),
    ("\\r", ""),
    ("\\t", " "),
    ("<br>", "\x0b"),
    ("<br/>", "\x0b"),
    ("</", " /"),
    ("&gt;", ">"),
    ("&lt;", "<"),
    ("&nbsp;", " "),
    ("&quot;", " "),
    // Web pages redact `7000@17000`, which looks like an email address.
    ("[email\u{a0}protected]", "0"),
    ("[email protected]", "0"),
];

/// A word and its position.
#[derive(Clone, Copy, Debug)]
pub(super) struct Word<'a> {
    pub text: &'a str,
    /// Counted from 1.
    pub line: usize,
    /// Whether the word starts a line, so that wrapping may have split it from the previous word.
    pub is_first: bool,
}

/// Removes colour codes, Markdown, quotes and escapes.
pub(super) fn strip_markup(mut text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    while let Some(next) = text.chars().next() {
        let mut len = next.len_utf8();
        let may_be_escape = matches!(next, '\r' | '\\' | '<' | '&' | '[');
        if let Some((escape, replacement)) =
            REPLACEMENTS.iter().find(|(escape, _)| may_be_escape && text.starts_with(escape))
        {
            plain.push_str(replacement);
            len = escape.len();
        } else {
            match next {
                '\x1b' => {
                    len = text
                        .bytes()
                        .take(16)
                        .position(|b| b.is_ascii_alphabetic())
                        .map_or(1, |end| end + 1);
                }
                // UTF-16 that was read as bytes has a zero after each letter.
                '*' | '\\' | '\0' | '\u{200b}' | '\u{feff}' | '\u{fffd}' | '\u{ad}' => {}
                '`' | '"' | '\'' | '|' | '“' | '”' | '│' | '\u{a0}' | '\u{3000}' => {
                    plain.push(' ');
                }
                '–' | '—' | '\u{2011}' => plain.push('-'),
                other => plain.push(other),
            }
        }
        text = &text[len..];
    }
    plain
}

/// Whether `word` is a node ID as servers generate them.
pub(super) fn is_id(word: &str) -> bool {
    word.len() == ID_LEN && word.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'))
}

/// Splits the output of [`strip_markup`] into words, skipping leading quote and comment markers.
pub(super) fn split(plain: &str) -> Vec<Word<'_>> {
    let mut words = Vec::new();
    for (line, row) in (1..).zip(plain.split('\n')) {
        for part in row.split('\x0b') {
            let is_marker = |word: &&str| word.bytes().all(|b| b">#/+;".contains(&b));
            for (at, text) in part.split_ascii_whitespace().skip_while(is_marker).enumerate() {
                // A node ID is joined to the preceding text if line breaks were deleted, or a
                // prompt ends without a space.
                let joined =
                    text.len().checked_sub(ID_LEN).and_then(|at| text.split_at_checked(at));
                let is_part = |before: &str| {
                    ["id=", "->-", "-<-"]
                        .iter()
                        .any(|end| before.ends_with(end) || end.ends_with(before))
                };
                match joined
                    .filter(|(before, id)| !before.is_empty() && is_id(id) && !is_part(before))
                {
                    Some((text, id)) => {
                        words.extend([
                            Word { text, line, is_first: at == 0 },
                            Word { text: id, line, is_first: false },
                        ]);
                    }
                    None => words.push(Word { text, line, is_first: at == 0 }),
                }
            }
        }
    }
    words
}
