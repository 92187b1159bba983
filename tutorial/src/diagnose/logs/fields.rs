//! Extracts a log line from a JSON or logfmt record.
//!
//! Docker, journald, log collectors and Valkey itself wrap a line in a record with named fields.
//! The fields are searched for by name instead of parsed, because pasted records may be truncated,
//! indented or prefixed.

use super::time::{self, Time};

const MESSAGE_FIELDS: [&str; 8] =
    ["log", "message", "MESSAGE", "msg", "line", "textPayload", "_raw", "body"];
/// The fields that name a server, the most specific first.
const SERVER_FIELDS: [&str; 10] = [
    "pod_name",
    "pod",
    "container_name",
    "CONTAINER_NAME",
    "container",
    "_HOSTNAME",
    "hostname",
    "host",
    "instance",
    "service",
];
const TIME_FIELDS: [&str; 4] = ["timestamp", "time", "@timestamp", "ts"];

/// A line in a record.
#[derive(Debug)]
pub(super) struct Record {
    /// One line, or several.
    pub(super) message: String,
    pub(super) who: Option<String>,
    pub(super) time: Option<Time>,
    pub(super) pid: Option<u32>,
    pub(super) role: Option<char>,
}

pub(super) fn record(line: &str) -> Option<Record> {
    if !line.contains("\":") && !line.contains("=\"") && !line.contains("\" :") {
        return None;
    }
    let any = |names: &[&str]| names.iter().find_map(|name| field(line, name));
    let message = any(&MESSAGE_FIELDS)?;
    let role = field(line, "role").and_then(|role| match role.as_bytes() {
        [b'm' | b'p', ..] => Some('M'),
        [b's', b'e', ..] => Some('X'),
        [b'r' | b's', ..] => Some('S'),
        [b'R', ..] => Some('C'),
        _ => None,
    });
    let time = any(&TIME_FIELDS).and_then(|text| time::find(&text));
    let pid = any(&["pid", "_PID"]).and_then(|pid| pid.parse().ok());
    Some(Record { message, who: any(&SERVER_FIELDS), time, pid, role })
}

/// The value after `"name":` or `name=`, unless that is another record.
fn field(line: &str, name: &str) -> Option<String> {
    if !line.contains(name) {
        return None;
    }
    line.match_indices(name).find_map(|(at, _)| {
        let after = line.get(at + name.len()..)?;
        let value = match line.get(..at)?.bytes().next_back() {
            Some(b'"' | b'.') => {
                after.strip_prefix('"')?.trim_start().strip_prefix(':')?.trim_start()
            }
            Some(b' ') | None => after.strip_prefix('=')?,
            Some(_) => return None,
        };
        match value.strip_prefix('"') {
            Some(quoted) => Some(unescape(quoted)),
            None if value.starts_with(['{', '[']) => None,
            None => value.split([' ', ',', '}']).next().map(String::from),
        }
    })
}

/// Unescapes a string up to its closing quote.
fn unescape(mut rest: &str) -> String {
    let mut out = String::new();
    while let Some(at) = rest.bytes().position(|b| b == b'"' || b == b'\\') {
        let (plain, special) = rest.split_at(at);
        out.push_str(plain);
        let mut chars = special.chars();
        let (Some('\\'), Some(escaped)) = (chars.next(), chars.next()) else { return out };
        rest = chars.as_str();
        let code = rest.get(..4).and_then(|hex| u32::from_str_radix(hex, 16).ok());
        out.push(match (escaped, code) {
            ('u', Some(code)) => {
                rest = rest.get(4..).unwrap_or_default();
                char::from_u32(code).unwrap_or(' ')
            }
            ('n' | 'r', _) => '\n',
            ('t', _) => ' ',
            _ => escaped,
        });
    }
    out + rest
}
