//! Undoes the changes that terminals, web pages and editors make to a line.
//!
//! Colours, bold markers, Markdown and HTML escapes and control characters are removed. Curly
//! quotes become straight, and a run of whitespace becomes one space.

/// How programs print the escape character as text.
const ESCAPES: [&str; 9] =
    ["←", "^[", "\\e", "\\033", "\\x1b", "\\u001b", "#033", "ESC", "\u{241b}"];
const ENTITIES: [(&str, char); 8] = [
    ("&lt;", '<'),
    ("&gt;", '>'),
    ("&amp;", '&'),
    ("&quot;", '"'),
    ("&#39;", '\''),
    ("&#x27;", '\''),
    ("&nbsp;", ' '),
    ("<br>", ' '),
];
/// HTML tags that people put around lines.
const TAGS: [&str; 6] = ["code>", "pre>", "strong>", "em>", "p>", "details>"];
/// The maximum length of a colour sequence.
const SEQUENCE_BYTES: usize = 24;

pub(crate) fn clean(line: &str) -> String {
    // A spreadsheet puts a whole line into one cell, and doubles the quotes in it.
    let cell =
        line.strip_prefix('"').and_then(|rest| rest.trim_end_matches([',', ';']).strip_suffix('"'));
    let cell = cell.filter(|cell| cell.contains("\"\"") && !cell.replace("\"\"", "").contains('"'));
    let cell = cell.map(|cell| cell.replace("\"\"", "\""));
    let line = cell.as_deref().unwrap_or(line);
    let mut out = String::with_capacity(line.len());
    let mut rest = line;
    loop {
        let (plain, special) = rest.split_at(plain_len(rest.as_bytes()));
        out.push_str(if out.is_empty() || out.ends_with(' ') { plain.trim_start() } else { plain });
        let Some(next) = special.chars().next() else { break };
        let (consumed, replacement) = replace(special, next, &mut out);
        match replacement {
            Some(' ') if out.is_empty() || out.ends_with(' ') => {}
            Some(c) => out.push(c),
            None => {}
        }
        rest = special.get(consumed..).unwrap_or_default();
    }
    out.truncate(out.trim_end().len());
    out
}

/// The length of the prefix that needs no change.
fn plain_len(bytes: &[u8]) -> usize {
    let (mut at, mut before) = (0, 0);
    while at < bytes.len() {
        match bytes[at] {
            b' ' if before == b' ' => break,
            b'[' | b'\\' | b'*' | b'&' | b'<' | ..0x20 | 0x7f.. => break,
            byte => before = byte,
        }
        at += 1;
    }
    at
}

/// Returns the number of bytes of `special` to consume, and their replacement.
fn replace(special: &str, next: char, out: &mut String) -> (usize, Option<char>) {
    let bytes = special.as_bytes();
    let replacement = match next {
        '\x1b' => return (1 + bytes.get(1..).and_then(sequence_len).unwrap_or(0), None),
        '[' => {
            match sequence_len(bytes).filter(|&len| len > 2 && bytes.get(len - 1) == Some(&b'm')) {
                Some(len) => {
                    let before = ESCAPES.iter().find_map(|escape| out.strip_suffix(escape));
                    out.truncate(before.unwrap_or(out).len());
                    return (len, None);
                }
                None => Some('['),
            }
        }
        '\\' if bytes.get(1).is_some_and(|b| b"*#_<>[]-+.()!|".contains(b)) => None,
        '*' => match bytes.iter().take(4).take_while(|&&b| b == b'*').count() {
            2 => return (2, None),
            stars => {
                out.extend(core::iter::repeat_n('*', stars));
                return (stars, None);
            }
        },
        '<' if let Some(len) = tag_len(special) => return (len, None),
        '&' | '<' => match ENTITIES.iter().find(|(name, _)| special.starts_with(name)) {
            Some((name, c)) => return (name.len(), Some(*c)),
            None => Some(next),
        },
        '‘' | '’' => Some('\''),
        '“' | '”' => Some('"'),
        '–' => Some('-'),
        '│' => Some('|'),
        '…' => {
            out.push_str("..");
            Some('.')
        }
        '\u{feff}'
        | '\u{200b}'..='\u{200f}'
        | '\u{202a}'..='\u{202e}'
        | '\u{2060}'..='\u{2069}' => None,
        _ if next.is_whitespace() || next == char::REPLACEMENT_CHARACTER => Some(' '),
        _ if next.is_control() => None,
        _ => Some(next),
    };
    (next.len_utf8(), replacement)
}

/// The length of an ANSI sequence such as `[1;31m`.
fn sequence_len(bytes: &[u8]) -> Option<usize> {
    let inner = bytes.strip_prefix(b"[")?;
    let end =
        inner.iter().take(SEQUENCE_BYTES).position(|b| !matches!(b, b'0'..=b'9' | b';' | b'?'))?;
    inner.get(end)?.is_ascii_alphabetic().then_some(end + 2)
}

/// The length of the tag that `special` begins with.
fn tag_len(special: &str) -> Option<usize> {
    let name = special.strip_prefix("</").or_else(|| special.strip_prefix('<'))?;
    let after = TAGS.iter().find_map(|tag_len| name.strip_prefix(tag_len))?;
    Some(special.len() - after.len())
}
