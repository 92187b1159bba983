//! Matches a log line against a pattern, and captures its placeholders.
//!
//! A pattern is a line with placeholders in braces: `Cluster state changed: {state}`. Matching
//! never backtracks, so it takes linear time on any input.

/// The length of a node ID.
const ID_LEN: usize = 40;
/// This prefix of a node ID is enough to recognise it.
const SHORT_ID_LEN: usize = 8;
/// A pattern with less literal text also matches sentences that no server wrote.
const DISTINCTIVE_LEN: usize = 14;
/// A truncated line must be this long to be unambiguous.
const TRUNCATED_LEN_MIN: usize = 32;
/// The same limit for a line that has a server's stamp.
const STAMPED_TRUNCATED_LEN_MIN: usize = 20;
/// The value of a placeholder that was truncated.
const ELLIPSIS: &str = "…";

/// The name and the value of each placeholder.
pub(super) type Captures<'f, 't> = Vec<(&'f str, &'t str)>;

/// A parsed pattern.
#[derive(Debug)]
pub(super) struct Pattern<'f> {
    /// The literal text before the first placeholder.
    pub(super) head: &'f str,
    /// Each placeholder's name, with the literal text after it.
    pub(super) rest: Vec<(&'f str, &'f str)>,
    /// Whether there is enough literal text to trust a match in any context.
    pub(super) is_distinctive: bool,
}

impl<'f> Pattern<'f> {
    pub(super) fn new(pattern: &'f str) -> Self {
        let mut parts = pattern.split(['{', '}']);
        let head = parts.next().unwrap_or_default();
        let rest: Vec<_> = core::iter::from_fn(|| parts.next().zip(parts.next())).collect();
        let text = head.len() + rest.iter().map(|(_, literal)| literal.len()).sum::<usize>();
        Self { head, rest, is_distinctive: text >= DISTINCTIVE_LEN }
    }

    /// The captures, if the pattern matches all of `text`.
    pub(super) fn captures<'t>(&self, text: &'t str) -> Option<Captures<'f, 't>> {
        let rest = text.strip_prefix(self.head)?;
        let Some(((name, last), before)) = self.rest.split_last() else {
            return rest.is_empty().then(Vec::new);
        };
        let (mut captures, rest) = capture_all(before, rest.strip_suffix(last)?)?;
        captures.push((name, rest));
        Some(captures)
    }

    /// Like [`Self::captures`], but allows a missing full stop, and a remark or another column at
    /// the end.
    pub(super) fn captures_loose<'t>(&self, text: &'t str) -> Option<Captures<'f, 't>> {
        let trim = |literal: &'f str| literal.trim_end_matches(['.', '!', ' ']);
        let ends = |rest: &str| !rest.starts_with(char::is_alphanumeric);
        let Some(((name, last), before)) = self.rest.split_last() else {
            return ends(text.strip_prefix(trim(self.head))?).then(Vec::new);
        };
        let (mut captures, rest) = capture_all(before, text.strip_prefix(self.head)?)?;
        let end = if trim(last).is_empty() { rest.len() } else { rest.find(trim(last))? };
        captures.push((name, rest.get(..end)?));
        Some(captures)
    }

    /// Whether `text` is the start of this pattern, as cut off by a narrow terminal.
    pub(super) fn begins_with(&self, text: &str) -> bool {
        let prefix = text.trim_end_matches(['.', '…', '>', ' ']);
        prefix.len() >= TRUNCATED_LEN_MIN && self.head.starts_with(prefix)
    }

    /// Matches a truncated line. Returns the length of the matched literal text, and the captures.
    pub(super) fn captures_truncated<'t>(
        &self,
        text: &'t str,
    ) -> Option<(usize, Captures<'f, 't>)> {
        let text = text.trim_end_matches(['.', '…', ' ']);
        let is_in_head = text.len() >= STAMPED_TRUNCATED_LEN_MIN && self.head.starts_with(text);
        let mut rest = if is_in_head { "" } else { text.strip_prefix(self.head)? };
        let (mut matched_len, mut captures) = (text.len() - rest.len(), Vec::new());
        for (name, literal) in &self.rest {
            if let Some((value, after)) = rest.split_once(literal).filter(|_| !literal.is_empty()) {
                captures.push((*name, value));
                (matched_len, rest) = (matched_len + literal.len(), after);
                continue;
            }
            // The last capture must be one word, or any sentence with the same start would match.
            let (value, partial) = rest.split_at(rest.find(' ').unwrap_or(rest.len()));
            if !literal.starts_with(partial) {
                return None;
            }
            captures.push((*name, if partial.is_empty() { ELLIPSIS } else { value }));
            (matched_len, rest) = (matched_len + partial.len(), "");
        }
        (rest.is_empty() && matched_len >= DISTINCTIVE_LEN).then_some((matched_len, captures))
    }
}

/// Captures the text before each literal, and returns the remainder after the last one.
fn capture_all<'f, 't>(
    parts: &[(&'f str, &str)],
    mut rest: &'t str,
) -> Option<(Captures<'f, 't>, &'t str)> {
    let mut captures = Vec::new();
    for (name, literal) in parts {
        // `contains` rejects a line much faster than `split_once` does.
        if !rest.contains(literal) {
            return None;
        }
        let (value, after) = rest.split_once(literal)?;
        captures.push((*name, value));
        rest = after;
    }
    Some((captures, rest))
}

/// The node ID that a value begins with.
pub(super) fn node_id(value: &str) -> Option<&str> {
    value.get(..ID_LEN).filter(|id| id.bytes().all(|b| b.is_ascii_hexdigit()))
}

/// Shortens a value for display: a node ID is abbreviated, without the name that newer servers
/// append.
pub(super) fn abbreviate(value: &str) -> &str {
    // A whole line of nodes.conf begins with an ID, too.
    let id = node_id(value).filter(|_| !value.contains('@'));
    id.and_then(|id| id.get(..SHORT_ID_LEN)).unwrap_or_else(|| value.trim_end_matches(['.', ',']))
}

/// Truncates a text to `limit` bytes, and marks the cut with an ellipsis.
pub(super) fn truncate(text: &str, limit: usize) -> String {
    match text.get(..text.floor_char_boundary(limit)) {
        Some(head) if head.len() < text.len() => format!("{head}…"),
        _ => text.to_owned(),
    }
}
