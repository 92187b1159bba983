//! What did a line look like before terminals, web pages and editors had it?
//!
//! Colours, bold marks and the escapes of Markdown and HTML go; curly quotes become straight; any run of
//! blanks becomes one; control characters never get further than this file.

/// How the escape character is spelled by those who cannot show it.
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
/// Tags of HTML that people put around lines.
const TAGS: [&str; 6] = ["code>", "pre>", "strong>", "em>", "p>", "details>"];
/// No sequence for a colour is longer.
const SEQUENCE: usize = 24;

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
        let (plain, odd) = rest.split_at(plain_len(rest.as_bytes()));
        out.push_str(if out.is_empty() || out.ends_with(' ') { plain.trim_start() } else { plain });
        let Some(next) = odd.chars().next() else { break };
        let (taken, put) = replace(odd, next, &mut out);
        match put {
            Some(' ') if out.is_empty() || out.ends_with(' ') => {}
            Some(c) => out.push(c),
            None => {}
        }
        rest = odd.get(taken..).unwrap_or_default();
    }
    out.truncate(out.trim_end().len());
    out
}

/// How many bytes at the beginning stay as they are.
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

/// How many bytes of `odd` go, and what comes in their place.
fn replace(odd: &str, next: char, out: &mut String) -> (usize, Option<char>) {
    let bytes = odd.as_bytes();
    let put = match next {
        '\x1b' => return (1 + bytes.get(1..).and_then(sequence).unwrap_or(0), None),
        '[' => match sequence(bytes).filter(|&len| len > 2 && bytes.get(len - 1) == Some(&b'm')) {
            Some(len) => {
                let before = ESCAPES.iter().find_map(|escape| out.strip_suffix(escape));
                out.truncate(before.unwrap_or(out).len());
                return (len, None);
            }
            None => Some('['),
        },
        '\\' if bytes.get(1).is_some_and(|b| b"*#_<>[]-+.()!|".contains(b)) => None,
        '*' => match bytes.iter().take(4).take_while(|&&b| b == b'*').count() {
            2 => return (2, None),
            stars => {
                out.extend(core::iter::repeat_n('*', stars));
                return (stars, None);
            }
        },
        '<' if let Some(len) = tag(odd) => return (len, None),
        '&' | '<' => match ENTITIES.iter().find(|(name, _)| odd.starts_with(name)) {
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
    (next.len_utf8(), put)
}

/// The length of `[1;31m` and its kin.
fn sequence(bytes: &[u8]) -> Option<usize> {
    let inner = bytes.strip_prefix(b"[")?;
    let end = inner.iter().take(SEQUENCE).position(|b| !matches!(b, b'0'..=b'9' | b';' | b'?'))?;
    inner.get(end)?.is_ascii_alphabetic().then_some(end + 2)
}

/// The length of the tag that `odd` begins with.
fn tag(odd: &str) -> Option<usize> {
    let name = odd.strip_prefix("</").or_else(|| odd.strip_prefix('<'))?;
    let behind = TAGS.iter().find_map(|tag| name.strip_prefix(tag))?;
    Some(odd.len() - behind.len())
}
