//! Finds known errors of servers and client libraries in a paste.
//!
//! A rule's patterns are tried at the start of every word. `{n}` matches a number, `{addr}` the
//! rest of a word, and `{any}` a short stretch of anything. [`Flag::Generic`] and [`Flag::Wrapper`]
//! are handled here.

use std::{collections::BTreeMap, sync::LazyLock};

use super::{
    rules::{Finding, Flag, RULES},
    scanner::{LineLocation, sanitize},
};

/// How far `{any}` and `{addr}` reach. The bound keeps the search linear in a long line.
const CAPTURE_BYTES: usize = 300;
/// The most lines between a generic error and a mention of Redis. The JDK's own stack frames come
/// between them.
const CONTEXT_LINES: u64 = 25;
/// The most lines between an exception and its cause.
const TRACE_LINES: u64 = 400;
const CONTEXT: [&str; 8] =
    ["redis", "jedis", "lettuce", "valkey", "6379", "6380", ":700", "cluster"];

/// Patterns by their first two bytes, each with the index of its rule.
type Index = Vec<Vec<(usize, &'static str)>>;

static INDEX: LazyLock<Index> = LazyLock::new(|| {
    let mut index: Index = vec![Vec::new(); 1 << 14];
    for (position, rule) in RULES.iter().enumerate() {
        for text in &rule.patterns {
            if let [a, b, ..] = text.as_bytes() {
                index[key(*a, *b)].push((position, text));
            }
        }
    }
    index
});

const fn key(a: u8, b: u8) -> usize {
    ((a & 0x7f) as usize) << 7 | (b & 0x7f) as usize
}

/// A match of a pattern in a line.
#[derive(Debug)]
struct PatternMatch<'t> {
    rule: usize,
    at: usize,
    values: Vec<(&'static str, &'t str)>,
}

/// Collects the first occurrence of each error.
#[derive(Debug, Default)]
pub(super) struct ErrorsParser {
    /// By the index of the rule.
    found: BTreeMap<usize, Finding>,
    /// Generic errors that wait for a mention of Redis, with their line numbers.
    pending: BTreeMap<usize, (u64, Finding)>,
    last_mention: Option<u64>,
}

impl ErrorsParser {
    pub fn begin_file(&mut self) {
        self.pending.clear();
        self.last_mention = None;
    }

    /// Reads a cleaned line.
    pub fn line(&mut self, line: &str, location: LineLocation<'_>) {
        for hit in find_matches(line) {
            let rule = &RULES[hit.rule];
            if self.found.contains_key(&hit.rule) {
                continue;
            }
            let mut finding = Finding {
                proof: vec![location.proof_around(line, hit.at)],
                ..Finding::from_rule(rule)
            };
            // A value may be in the part of the line that is redacted.
            let shown = finding.proof.first().map_or("", |proof| proof.line.as_str());
            let visible =
                |value| if shown.contains(value) { sanitize(value, 80) } else { "…".into() };
            let values = hit.values.iter().map(|(name, value)| (*name, visible(*value))).collect();
            finding.values = values;
            if rule.has_flag(Flag::Generic) {
                self.pending.insert(hit.rule, (location.number, finding));
            } else {
                self.found.insert(hit.rule, finding);
            }
        }
        let lower = line.to_ascii_lowercase();
        if CONTEXT.iter().any(|word| lower.contains(word)) {
            self.last_mention = Some(location.number);
        }
        if let Some(mention) = self.last_mention {
            let is_near =
                |_: &usize, it: &mut (u64, Finding)| it.0.abs_diff(mention) <= CONTEXT_LINES;
            let near = self.pending.extract_if(.., is_near);
            self.found.extend(near.map(|(rule, (_, finding))| (rule, finding)));
        }
    }

    pub fn has_any(&self) -> bool {
        !self.found.is_empty()
    }

    /// The errors, the most specific first.
    pub fn finish(self) -> Vec<Finding> {
        self.found.into_values().collect()
    }
}

/// Attaches each wrapper to the cause in the same stack trace, and keeps one error for each line.
pub(super) fn attach_wrappers(errors: Vec<Finding>) -> Vec<Finding> {
    let mut distinct: Vec<Finding> = Vec::new();
    for error in errors {
        let distance = |other: &Finding| {
            let (a, b) = error.proof.first().zip(other.proof.first())?;
            (a.who == b.who).then(|| a.number.abs_diff(b.number))
        };
        if error.rule.has_flag(Flag::Wrapper) {
            let is_cause = |other: &&mut Finding| {
                !other.rule.has_flag(Flag::Wrapper)
                    && distance(other).is_some_and(|it| it <= TRACE_LINES)
            };
            if let Some(cause) = distinct.iter_mut().find(is_cause) {
                cause.wrapper.get_or_insert_with(|| Box::new(error));
                continue;
            }
        }
        if !distinct.iter().any(|other| distance(other) == Some(0)) {
            distinct.push(error);
        }
    }
    distinct
}

/// Whether the line is an error as a client gets it, and not a server's line that quotes one.
pub(super) fn is_client_error(line: &str) -> bool {
    let bare =
        ["(error) ", "ERR ", "connect "].iter().fold(line, |rest, it| rest.trim_start_matches(it));
    find_matches(bare).iter().any(|hit| hit.at == 0)
}

fn find_matches(line: &str) -> Vec<PatternMatch<'_>> {
    let (bytes, index) = (line.as_bytes(), &*INDEX);
    let (mut found, mut is_in_word) = (Vec::new(), false);
    for at in 0..bytes.len().saturating_sub(1) {
        if !is_in_word && bytes[at].is_ascii() {
            for (rule, text) in &index[key(bytes[at], bytes[at + 1])] {
                if let Some(values) = line.get(at..).and_then(|rest| matches(text, rest)) {
                    found.push(PatternMatch { rule: *rule, at, values });
                }
            }
        }
        is_in_word = bytes[at].is_ascii_alphanumeric();
    }
    found
}

/// The captures, if `rest` begins with the pattern.
fn matches<'t>(text: &'static str, rest: &'t str) -> Option<Vec<(&'static str, &'t str)>> {
    let mut pieces = text.split('{');
    let mut rest = rest.strip_prefix(pieces.next()?)?;
    let mut values = Vec::new();
    for piece in pieces {
        let (name, literal) = piece.split_once('}')?;
        let window = rest.get(..rest.floor_char_boundary(CAPTURE_BYTES))?;
        let end = |is_part: fn(char) -> bool| window.find(|c| !is_part(c)).unwrap_or(window.len());
        let len = match name {
            "any" => window.find(literal)?,
            "n" => Some(end(|c| c.is_ascii_digit())).filter(|len| *len > 0)?,
            _ => Some(end(|c| c.is_ascii_alphanumeric() || ".:-_[]?".contains(c)))
                .filter(|len| *len > 0)?,
        };
        let (value, after) = rest.split_at_checked(len)?;
        rest = after.strip_prefix(literal)?;
        if name != "any" {
            values.push((name, value.trim_end_matches(['.', ':', ']'])));
        }
    }
    Some(values)
}
