//! Separates a server's message from what log collectors and the server put in front of it.
//!
//! A server puts a stamp before its words: `7941:M 20 Nov 2026 03:05:27.317 # `, in 2.8 `[7941] 20 Nov …`,
//! in KeyDB with a thread behind the process. The stamp is looked for, wherever it stands, and what is before
//! it belongs to whoever carried the line; so a frame need not be known to be taken off. People cut stamps,
//! which is why each part but one may be missing.

use super::time::{self, Time};

/// A stamp is not looked for further into a frame than this.
const FRAME_BYTES: usize = 600;
/// No name of a part of a server is longer.
const TAG_BYTES: usize = 32;
/// How the errors of start scripts and of clients begin.
const TOOLS: [&str; 9] =
    ["dial tcp ", "chown: ", "chmod: ", "cp: ", "find: ", "mkdir: ", "rm: ", "sed: ", "touch: "];

/// A line, taken apart.
#[derive(Debug, Default)]
pub(crate) struct Unwrapped<'t> {
    /// What stands before the stamp.
    pub(super) prefix: &'t str,
    pub(crate) pid: Option<u32>,
    pub(super) role: Option<char>,
    pub(super) time: Option<Time>,
    /// Who wrote it, in `create-cluster logs`: `03:05:27.317 7004 # text`.
    pub(super) port: Option<&'t str>,
    pub(super) text: &'t str,
}

/// The first line in `line` that has a stamp, and the lines behind it whose line ends were lost.
pub(crate) fn stamped(line: &str) -> Option<(Unwrapped<'_>, &str)> {
    let mut framed = by_process(line, FRAME_BYTES).or_else(|| by_level(line))?;
    let next = by_process(framed.text, usize::MAX).filter(|next| next.time.is_some());
    let (text, rest) =
        framed.text.split_at(next.map_or(framed.text.len(), |next| next.prefix.len()));
    framed.text = unwrapped(framed.prefix, text);
    Some((framed, rest))
}

/// A line without a stamp: what syslog or compose has put before it is told from the rest.
pub(super) fn unstamped(line: &str) -> Unwrapped<'_> {
    let ends = ["]: ", " | ", " ==> "].into_iter().filter(|end| line.contains(end));
    let end = ends.filter_map(|end| Some(line.find(end)? + end.len())).min();
    let (prefix, text) = line.split_at(end.filter(|&end| end <= FRAME_BYTES).unwrap_or(0));
    let (mut time, mut text) = (time::within(prefix), text);
    if let Some((own, behind)) = time::leading(text).filter(|(_, behind)| !behind.is_empty()) {
        (time, text) = (Some(own), behind);
    }
    let text = level(text).unwrap_or(text);
    Unwrapped { prefix, time, text: unwrapped(prefix, text), ..Unwrapped::default() }
}

/// A server's words without the name of the part that says them: `Dual channel replication: `.
pub(super) fn untagged(text: &str) -> Option<&str> {
    let head = text.as_bytes().get(..TAG_BYTES).unwrap_or(text.as_bytes());
    let end = head.windows(2).position(|two| two == b": ")?;
    text.get(end + 2..)
}

/// Each place where the words of a server might begin, in a line whose frame is not known.
pub(super) fn beginnings(line: &str) -> impl Iterator<Item = (&str, &str)> {
    let bytes = line.as_bytes();
    let begins = move |&at: &usize| {
        let follows = |is: fn(&u8) -> bool| at > 0 && is(&bytes[at - 1]);
        match bytes[at] {
            b'A'..=b'Z' | b'+' | b'-' | b'=' | b'*' | b'!' | b'>' | b'c'
                if !follows(u8::is_ascii_alphanumeric) =>
            {
                true
            }
            // Some viewers put no blank behind their time.
            b'c' | b'd' | b'f' | b'm' | b'r' | b's' | b't' if !follows(u8::is_ascii_alphabetic) => {
                TOOLS.iter().any(|tool| bytes[at..].starts_with(tool.as_bytes()))
            }
            _ => false,
        }
    };
    (0..bytes.len().min(FRAME_BYTES)).filter(begins).map(|at| {
        let (prefix, text) = line.split_at(at);
        (prefix, unwrapped(prefix, text))
    })
}

/// By `7941:M`, `7941:signal-handler (1747854361)` or `[7941]`.
fn by_process(line: &str, limit: usize) -> Option<Unwrapped<'_>> {
    let (bytes, mut at) = (line.as_bytes(), 0);
    let end = bytes.len().min(limit);
    while at < end {
        if matches!(bytes[at], b':' | b']')
            && let Some(framed) = process_at(line, at)
        {
            return Some(framed);
        }
        at += 1;
    }
    None
}

fn process_at(line: &str, at: usize) -> Option<Unwrapped<'_>> {
    let (before, behind) = line.split_at_checked(at)?;
    // Before 3.0: `[7941 | signal handler] (1747854361) `.
    if let Some(head) = before.strip_suffix(" | signal handler") {
        let ((prefix, pid), (_, text)) = (head.rsplit_once('[')?, behind.split_once(") ")?);
        return Some(Unwrapped { prefix, pid: pid.parse().ok(), text, ..Unwrapped::default() });
    }
    let (role, rest) = match behind.as_bytes() {
        [b':', role @ (b'M' | b'S' | b'C' | b'X'), b' ', ..] => {
            (Some(char::from(*role)), behind.get(3..)?)
        }
        [b']', b' ', b'0'..=b'9', ..] => (None, behind.get(2..)?),
        [b':', b's', ..] => (None, behind.strip_prefix(":signal-handler (")?),
        _ => return None,
    };
    let is_digit = |c: char| c.is_ascii_digit();
    let mut prefix = before.trim_end_matches(is_digit);
    let mut pid = before.get(prefix.len()..)?;
    if behind.starts_with(":s") {
        // Its seconds are those of UTC, while the lines around it have local time.
        let text = time::first_word(rest).1;
        let prefix = prefix.trim_end_matches(|c| is_digit(c) || c == ':');
        return Some(Unwrapped { prefix, pid: pid.parse().ok(), text, ..Unwrapped::default() });
    }
    if let Some(outer) = prefix.strip_suffix(':') {
        // KeyDB names the process, then the thread. `grep -n` looks the same, and loses only its number.
        let start = outer.trim_end_matches(is_digit);
        if start.len() < outer.len() && !start.ends_with(char::is_alphanumeric) {
            (prefix, pid) = (start, outer.get(start.len()..)?);
        }
    }
    let (time, rest) = time::leading(rest).map_or((None, rest), |(time, rest)| (Some(time), rest));
    let text = match role {
        Some(_) if time.is_some() || !pid.is_empty() => level(rest).unwrap_or(rest),
        Some(_) => return None,
        None => {
            prefix = prefix.strip_suffix('[')?;
            time.as_ref().and(level(rest))?
        }
    };
    Some(Unwrapped { prefix, pid: pid.parse().ok(), role, time, port: None, text })
}

/// By a time with the sign of a level behind it.
fn by_level(line: &str) -> Option<Unwrapped<'_>> {
    let mut rest = line;
    while !rest.is_empty() && line.len() - rest.len() < FRAME_BYTES {
        if rest.starts_with(|c: char| c.is_ascii_digit())
            && let Some((time, behind)) = time::leading(rest)
        {
            let (word, further) = time::first_word(behind);
            let port = word.parse::<u16>().is_ok().then_some(word);
            let signed = if port.is_some() { further } else { behind };
            // Other programs put a dash there, too; theirs is not a level.
            if let Some(text) = level(signed).filter(|_| port.is_some() || !signed.starts_with('-'))
            {
                let prefix = line.get(..line.len() - rest.len())?;
                return Some(Unwrapped {
                    prefix,
                    time: Some(time),
                    port,
                    text,
                    ..Unwrapped::default()
                });
            }
        }
        rest = time::first_word(rest).1;
    }
    None
}

/// What is behind the sign of a level.
fn level(text: &str) -> Option<&str> {
    match text.as_bytes() {
        [b'.' | b'-' | b'*' | b'#', b' ', ..] => text.get(2..),
        [b'.' | b'-' | b'*' | b'#'] => Some(""),
        _ => None,
    }
}

/// The text without what closes its frame: a quote, the other cells of a row.
fn unwrapped<'t>(prefix: &str, text: &'t str) -> &'t str {
    let text = text.trim_end();
    let text = text.strip_suffix("\\n").unwrap_or(text);
    let is_open = |quote: char| prefix.contains(quote) && prefix.matches(quote).count() % 2 == 1;
    let end = if is_open('"') {
        ["\",", "\";", "\" "].iter().find_map(|end| text.find(end)).or_else(|| text.rfind('"'))
    } else if is_open('`') {
        text.rfind('`')
    } else if prefix.ends_with('\'') {
        text.rfind('\'')
    } else if prefix.starts_with('|') {
        text.find(" |")
    } else {
        None
    };
    let text = end.and_then(|end| text.get(..end)).unwrap_or(text);
    let text = text.strip_suffix("\\n").unwrap_or(text);
    let text = text.strip_suffix(".,").and_then(|head| text.get(..=head.len())).unwrap_or(text);
    text.strip_suffix("```").unwrap_or(text).trim_end()
}
