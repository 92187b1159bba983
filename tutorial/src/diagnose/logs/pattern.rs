//! Matches a log line against a pattern, and captures its placeholders.
//!
//! A form is a line with names in braces where lines of its kind differ: `Cluster state changed: {state}`.
//! Each piece of text between two gaps is looked for from where the last one ended, and never again, so
//! a line costs its length, whatever is in it.

/// Characters of a node's ID.
const ID: usize = 40;
/// So many of them are enough to know it again.
const ID_SHOWN: usize = 8;
/// A form with less text of its own also fits sentences that no server wrote.
const TELLING: usize = 14;
/// What is left of a line that was cut short has to be so long, to be no other line.
const STUMP: usize = 32;
/// The same behind a server's stamp.
const STAMPED_STUMP: usize = 20;
/// What stands in a gap that was cut off.
const CUT: &str = "…";

/// What stands in the gaps, by their names.
pub(super) type Captures<'f, 't> = Vec<(&'f str, &'t str)>;

/// A form, taken apart.
#[derive(Debug)]
pub(super) struct Pattern<'f> {
    /// The text before the first gap.
    pub(super) head: &'f str,
    /// Each gap, with the text behind it.
    pub(super) rest: Vec<(&'f str, &'f str)>,
    /// Whether it has so much text that it can be believed anywhere.
    pub(super) is_distinctive: bool,
}

impl<'f> Pattern<'f> {
    pub(super) fn new(form: &'f str) -> Self {
        let mut pieces = form.split(['{', '}']);
        let head = pieces.next().unwrap_or_default();
        let rest: Vec<_> = core::iter::from_fn(|| pieces.next().zip(pieces.next())).collect();
        let text = head.len() + rest.iter().map(|(_, piece)| piece.len()).sum::<usize>();
        Self { head, rest, is_distinctive: text >= TELLING }
    }

    /// Its gaps, if `text` has this form from end to end.
    pub(super) fn captures<'t>(&self, text: &'t str) -> Option<Captures<'f, 't>> {
        let rest = text.strip_prefix(self.head)?;
        let Some(((name, last), before)) = self.rest.split_last() else {
            return rest.is_empty().then(Vec::new);
        };
        let (mut gaps, rest) = walk(before, rest.strip_suffix(last)?)?;
        gaps.push((name, rest));
        Some(gaps)
    }

    /// The same for a line that has lost its full stop, or has a remark or another column behind it.
    pub(super) fn captures_loose<'t>(&self, text: &'t str) -> Option<Captures<'f, 't>> {
        let bare = |piece: &'f str| piece.trim_end_matches(['.', '!', ' ']);
        let ends = |rest: &str| !rest.starts_with(char::is_alphanumeric);
        let Some(((name, last), before)) = self.rest.split_last() else {
            return ends(text.strip_prefix(bare(self.head))?).then(Vec::new);
        };
        let (mut gaps, rest) = walk(before, text.strip_prefix(self.head)?)?;
        let end = if bare(last).is_empty() { rest.len() } else { rest.find(bare(last))? };
        gaps.push((name, rest.get(..end)?));
        Some(gaps)
    }

    /// Whether `text` is the beginning of this form, which a narrow window has cut.
    pub(super) fn begins_with(&self, text: &str) -> bool {
        let stump = text.trim_end_matches(['.', '…', '>', ' ']);
        stump.len() >= STUMP && self.head.starts_with(stump)
    }

    /// Its gaps, and how much of its own text is there, if `text` is this form cut short.
    pub(super) fn captures_truncated<'t>(
        &self,
        text: &'t str,
    ) -> Option<(usize, Captures<'f, 't>)> {
        let text = text.trim_end_matches(['.', '…', ' ']);
        let is_in_head = text.len() >= STAMPED_STUMP && self.head.starts_with(text);
        let mut rest = if is_in_head { "" } else { text.strip_prefix(self.head)? };
        let (mut own, mut gaps) = (text.len() - rest.len(), Vec::new());
        for (name, piece) in &self.rest {
            if let Some((value, behind)) = rest.split_once(piece).filter(|_| !piece.is_empty()) {
                gaps.push((*name, value));
                (own, rest) = (own + piece.len(), behind);
                continue;
            }
            // Several words before the cut could be any sentence that begins alike.
            let (value, begun) = rest.split_at(rest.find(' ').unwrap_or(rest.len()));
            if !piece.starts_with(begun) {
                return None;
            }
            gaps.push((*name, if begun.is_empty() { CUT } else { value }));
            (own, rest) = (own + begun.len(), "");
        }
        (rest.is_empty() && own >= TELLING).then_some((own, gaps))
    }
}

/// The gaps before each of these pieces, and what is left behind the last.
fn walk<'f, 't>(
    pieces: &[(&'f str, &str)],
    mut rest: &'t str,
) -> Option<(Captures<'f, 't>, &'t str)> {
    let mut gaps = Vec::new();
    for (name, piece) in pieces {
        // Saying no is much quicker than finding where.
        if !rest.contains(piece) {
            return None;
        }
        let (value, behind) = rest.split_once(piece)?;
        gaps.push((*name, value));
        rest = behind;
    }
    Some((gaps, rest))
}

/// The node ID that a value begins with.
pub(super) fn node_id(value: &str) -> Option<&str> {
    value.get(..ID).filter(|id| id.bytes().all(|b| b.is_ascii_hexdigit()))
}

/// A value for reading: of an ID its beginning, and not what newer servers put behind it.
pub(super) fn short(value: &str) -> &str {
    // A whole line of nodes.conf begins with an ID, too.
    let id = node_id(value).filter(|_| !value.contains('@'));
    id.and_then(|id| id.get(..ID_SHOWN)).unwrap_or_else(|| value.trim_end_matches(['.', ',']))
}

/// At most so many bytes of a text, and a sign if there were more.
pub(super) fn clipped(text: &str, limit: usize) -> String {
    match text.get(..text.floor_char_boundary(limit)) {
        Some(head) if head.len() < text.len() => format!("{head}…"),
        _ => text.to_owned(),
    }
}
