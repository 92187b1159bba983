//! Separates a server's message from what log collectors and the server put in front of it.
//!
//! A server puts a *stamp* before its message: `7941:M 20 Nov 2026 03:05:27.317 # `. Redis 2.8
//! writes `[7941] 20 Nov …`, and KeyDB adds a thread ID. The stamp is searched for anywhere in the
//! line, and the text before it is the collector's prefix, so the format of that prefix need not be
//! known. People shorten stamps, so all parts but one may be missing.

use super::time::{self, Time};

/// A stamp must begin within this many bytes.
const PREFIX_BYTES: usize = 600;
/// The maximum length of a subsystem's tag.
const TAG_BYTES: usize = 32;
/// How the errors of start scripts and of clients begin.
const TOOLS: [&str; 9] =
    ["dial tcp ", "chown: ", "chmod: ", "cp: ", "find: ", "mkdir: ", "rm: ", "sed: ", "touch: "];

/// A line, split into prefix, stamp and message.
#[derive(Debug, Default)]
pub(crate) struct Envelope<'t> {
    /// The text before the stamp.
    pub(super) prefix: &'t str,
    pub(crate) pid: Option<u32>,
    pub(super) role: Option<char>,
    pub(super) time: Option<Time>,
    /// The server's port, in the output of `create-cluster logs`: `03:05:27.317 7004 # text`.
    pub(super) port: Option<&'t str>,
    pub(super) text: &'t str,
}

/// Parses the first stamped message. Also returns the rest of `line`, which has more messages if
/// line breaks were lost.
pub(crate) fn parse_stamped(line: &str) -> Option<(Envelope<'_>, &str)> {
    let mut envelope = find_by_pid(line, PREFIX_BYTES).or_else(|| find_by_level(line))?;
    let next = find_by_pid(envelope.text, usize::MAX).filter(|next| next.time.is_some());
    let (text, rest) =
        envelope.text.split_at(next.map_or(envelope.text.len(), |next| next.prefix.len()));
    envelope.text = trim_envelope(envelope.prefix, text);
    Some((envelope, rest))
}

/// Parses a line without a stamp, by splitting off a prefix of syslog or Docker Compose.
pub(super) fn parse_unstamped(line: &str) -> Envelope<'_> {
    let ends = ["]: ", " | ", " ==> "].into_iter().filter(|end| line.contains(end));
    let end = ends.filter_map(|end| Some(line.find(end)? + end.len())).min();
    let (prefix, text) = line.split_at(end.filter(|&end| end <= PREFIX_BYTES).unwrap_or(0));
    let (mut time, mut text) = (time::find(prefix), text);
    if let Some((own, after)) = time::parse_prefix(text).filter(|(_, after)| !after.is_empty()) {
        (time, text) = (Some(own), after);
    }
    let text = strip_level(text).unwrap_or(text);
    Envelope { prefix, time, text: trim_envelope(prefix, text), ..Envelope::default() }
}

/// Removes a subsystem's tag, such as `Dual channel replication: `.
pub(super) fn strip_tag(text: &str) -> Option<&str> {
    let head = text.as_bytes().get(..TAG_BYTES).unwrap_or(text.as_bytes());
    let end = head.windows(2).position(|two| two == b": ")?;
    text.get(end + 2..)
}

/// Every plausible split into prefix and message, for a line of unknown format.
pub(super) fn candidate_splits(line: &str) -> impl Iterator<Item = (&str, &str)> {
    let bytes = line.as_bytes();
    let begins = move |&at: &usize| {
        let follows = |is: fn(&u8) -> bool| at > 0 && is(&bytes[at - 1]);
        match bytes[at] {
            b'A'..=b'Z' | b'+' | b'-' | b'=' | b'*' | b'!' | b'>' | b'c'
                if !follows(u8::is_ascii_alphanumeric) =>
            {
                true
            }
            // Some log viewers put no space after their timestamp.
            b'c' | b'd' | b'f' | b'm' | b'r' | b's' | b't' if !follows(u8::is_ascii_alphabetic) => {
                TOOLS.iter().any(|tool| bytes[at..].starts_with(tool.as_bytes()))
            }
            _ => false,
        }
    };
    (0..bytes.len().min(PREFIX_BYTES)).filter(begins).map(|at| {
        let (prefix, text) = line.split_at(at);
        (prefix, trim_envelope(prefix, text))
    })
}

/// Finds a stamp by its PID: `7941:M`, `7941:signal-handler (1747854361)` or `[7941]`.
fn find_by_pid(line: &str, limit: usize) -> Option<Envelope<'_>> {
    let (bytes, mut at) = (line.as_bytes(), 0);
    let end = bytes.len().min(limit);
    while at < end {
        if matches!(bytes[at], b':' | b']')
            && let Some(envelope) = parse_pid_at(line, at)
        {
            return Some(envelope);
        }
        at += 1;
    }
    None
}

fn parse_pid_at(line: &str, at: usize) -> Option<Envelope<'_>> {
    let (before, after) = line.split_at_checked(at)?;
    // Before 3.0: `[7941 | signal handler] (1747854361) `.
    if let Some(head) = before.strip_suffix(" | signal handler") {
        let ((prefix, pid), (_, text)) = (head.rsplit_once('[')?, after.split_once(") ")?);
        return Some(Envelope { prefix, pid: pid.parse().ok(), text, ..Envelope::default() });
    }
    let (role, rest) = match after.as_bytes() {
        [b':', role @ (b'M' | b'S' | b'C' | b'X'), b' ', ..] => {
            (Some(char::from(*role)), after.get(3..)?)
        }
        [b']', b' ', b'0'..=b'9', ..] => (None, after.get(2..)?),
        [b':', b's', ..] => (None, after.strip_prefix(":signal-handler (")?),
        _ => return None,
    };
    let is_digit = |c: char| c.is_ascii_digit();
    let mut prefix = before.trim_end_matches(is_digit);
    let mut pid = before.get(prefix.len()..)?;
    if after.starts_with(":s") {
        // The signal handler's time is ignored: it is UTC, while the lines around it have local
        // time.
        let text = time::first_word(rest).1;
        let prefix = prefix.trim_end_matches(|c| is_digit(c) || c == ':');
        return Some(Envelope { prefix, pid: pid.parse().ok(), text, ..Envelope::default() });
    }
    if let Some(outer) = prefix.strip_suffix(':') {
        // KeyDB writes the PID, then the thread ID. The output of `grep -n` looks the same, and
        // only loses its PID.
        let start = outer.trim_end_matches(is_digit);
        if start.len() < outer.len() && !start.ends_with(char::is_alphanumeric) {
            (prefix, pid) = (start, outer.get(start.len()..)?);
        }
    }
    let (time, rest) =
        time::parse_prefix(rest).map_or((None, rest), |(time, rest)| (Some(time), rest));
    let text = match role {
        Some(_) if time.is_some() || !pid.is_empty() => strip_level(rest).unwrap_or(rest),
        Some(_) => return None,
        None => {
            prefix = prefix.strip_suffix('[')?;
            time.as_ref().and(strip_level(rest))?
        }
    };
    Some(Envelope { prefix, pid: pid.parse().ok(), role, time, port: None, text })
}

/// Finds a stamp by a time that is followed by a log level.
fn find_by_level(line: &str) -> Option<Envelope<'_>> {
    let mut rest = line;
    while !rest.is_empty() && line.len() - rest.len() < PREFIX_BYTES {
        if rest.starts_with(|c: char| c.is_ascii_digit())
            && let Some((time, after)) = time::parse_prefix(rest)
        {
            let (word, further) = time::first_word(after);
            let port = word.parse::<u16>().is_ok().then_some(word);
            let from_level = if port.is_some() { further } else { after };
            // Other programs use a dash as a separator there.
            if let Some(text) =
                strip_level(from_level).filter(|_| port.is_some() || !from_level.starts_with('-'))
            {
                let prefix = line.get(..line.len() - rest.len())?;
                return Some(Envelope {
                    prefix,
                    time: Some(time),
                    port,
                    text,
                    ..Envelope::default()
                });
            }
        }
        rest = time::first_word(rest).1;
    }
    None
}

/// Removes the character for the log level from the start of `text`.
fn strip_level(text: &str) -> Option<&str> {
    match text.as_bytes() {
        [b'.' | b'-' | b'*' | b'#', b' ', ..] => text.get(2..),
        [b'.' | b'-' | b'*' | b'#'] => Some(""),
        _ => None,
    }
}

/// Removes the end of the envelope: a closing quote, or the other cells of a table row.
fn trim_envelope<'t>(prefix: &str, text: &'t str) -> &'t str {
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
