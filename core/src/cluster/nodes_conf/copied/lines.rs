//! Finds the lines of `CLUSTER NODES` in a sequence of words.
//!
//! A node is recognised by its shape, not by line starts: eight fields that end in a link state,
//! then slots. Line wrapping may have replaced a space or split a word, so both are tried at each
//! line break.

use alloc::{format, string::String, vec::Vec};
use core::ops::Range;

use super::tokens::{ID_LEN, Word, is_id};
use crate::{
    cluster::{
        bus::NodeFlags,
        nodes_conf::syntax::{ImageError, NodeLine, Strictness},
    },
    id::NodeId,
    slot::SLOTS,
};

/// Node ID, address, flags, master, ping, pong, epoch, link state.
const FIELDS: usize = 8;
/// The most lines that one field can span: an address with host name and shard ID, in a narrow
/// window.
const PIECES_MAX: usize = 5;
/// A range wider than this at the start of a line is taken as slots rather than prose.
const WIDE_RANGE: u16 = 100;
/// Punctuation that may follow a node's line.
const TRAILING: [char; 7] = [',', '.', ';', ')', '}', '…', '。'];

/// A node and its position in the text.
#[derive(Clone, Debug)]
pub(super) struct Found {
    pub node: NodeLine,
    pub line: usize,
    /// Whether other text separates this node from the previous one.
    pub follows_gap: bool,
    /// The IDs of the node and its master, as written.
    names: [String; 2],
}

/// The heads (the eight fixed fields) of all nodes in a text.
pub(super) struct Scan<'a> {
    words: &'a [Word<'a>],
    heads: Vec<(Range<usize>, Vec<String>)>,
    /// Lines that begin like a node's and cannot be read.
    pub damaged: Vec<(NodeId, ImageError)>,
    /// The first line that has the end of a node's line without its start.
    pub headless: Option<usize>,
}

impl<'a> Scan<'a> {
    pub fn new(words: &'a [Word<'a>]) -> Self {
        let mut scan = Self { words, heads: Vec::new(), damaged: Vec::new(), headless: None };
        let (mut at, mut fields) = (0, Vec::new());
        while at < words.len() {
            match match_head(words, at, &mut fields) {
                Some(end) => {
                    scan.heads.push((at..end, core::mem::take(&mut fields)));
                    at = end;
                }
                None => {
                    scan.record_fragment(at);
                    at += 1;
                }
            }
        }
        scan
    }

    /// Records a fragment of a node's line.
    fn record_fragment(&mut self, at: usize) {
        let rest = &self.words[at..];
        match rest {
            // Other output names nodes with their addresses, too, but without a bus port or flags.
            [id, addr, more @ ..]
                if is_id(id.text)
                    && addr.text.contains(':')
                    && (addr.text.contains('@')
                        || more.first().is_some_and(|next| is_flags(next.text))) =>
            {
                let own = rest.iter().take(FIELDS).take_while(|word| word.line == id.line);
                let line: Vec<&str> = own.map(|word| word.text).collect();
                let what = NodeLine::parse(&line.join(" ")).err().unwrap_or_default();
                let error = ImageError { line: id.line, what };
                self.damaged.extend(id.text.parse().ok().map(|id| (id, error)));
            }
            [pong, epoch, link, ..]
                if is_number(pong.text) && is_number(epoch.text) && is_link(link.text) =>
            {
                self.headless.get_or_insert(link.line);
            }
            _ => {}
        }
    }

    /// Parses the nodes. With `join_wrapped`, an ambiguous line break in the slots is read as
    /// splitting a word.
    pub fn nodes(&mut self, join_wrapped: bool) -> Vec<Found> {
        let (mut found, mut end_before): (Vec<Found>, usize) = (Vec::new(), 0);
        for (at, (head, fields)) in self.heads.iter().enumerate() {
            let line = self.words[head.start].line;
            let next = self.heads.get(at + 1).map(|(next, _)| next.start);
            let mut until = next.unwrap_or(self.words.len());
            // If this line has a prefix, such as a line number or a time, the next node's line has
            // one too.
            let before = self.words[end_before..head.start]
                .iter()
                .rev()
                .take_while(|word| word.line == line)
                .count();
            let prefix = until.saturating_sub(before).max(head.end);
            if next.is_some()
                && self.words[prefix].is_first
                && self.words[prefix].line == self.words[until].line
            {
                until = prefix;
            }
            let is_replica = fields[3] != "-";
            let (slots, used) = take_slots(&self.words[head.end..until], join_wrapped, is_replica);
            let follows_gap = end_before > 0 && line > self.words[end_before - 1].line + 1;
            end_before = head.end + used;
            let names = [fields[0].clone(), fields[3].clone()];
            match NodeLine::parse_with(
                &format!("{}{slots}", join_fields(fields)),
                Strictness::Lenient,
            ) {
                Ok(node) => found.push(Found { node, line, follows_gap, names }),
                Err(error) => {
                    let error = error.at_line(line);
                    self.damaged
                        .extend(Strictness::Lenient.parse_id(&names[0]).ok().map(|id| (id, error)));
                }
            }
        }
        found
    }
}

/// Completes `fields` from word `at` on, with backtracking. Returns the index after the last field.
fn match_head(words: &[Word<'_>], at: usize, fields: &mut Vec<String>) -> Option<usize> {
    if fields.len() == FIELDS {
        return Some(at);
    }
    let mut text = String::new();
    for (n, chunk) in words.get(at..)?.iter().take(PIECES_MAX).enumerate() {
        if n > 0 && (!chunk.is_first || is_id(&text)) {
            break;
        }
        text.push_str(chunk.text);
        let fits = match fields.len() {
            // IDs may be shortened or redacted, but only a full ID can be recognised across a line
            // break.
            0 | 3 => is_id(&text) || n == 0,
            1 if n == 0 => text.contains(':') || is_id(&fields[0]),
            1 => text.contains(':') && is_id(&fields[0]),
            2 => is_flags(&text),
            4..=6 => is_number(&text),
            _ => is_link(&text),
        };
        if fits {
            fields.push(text.clone());
            if let Some(end) = match_head(words, at + n + 1, fields) {
                return Some(end);
            }
            fields.pop();
        }
    }
    None
}

/// Joins the fields. A redacted address without a valid port becomes a host name with port 0.
fn join_fields(fields: &[String]) -> String {
    let mut fields = fields.to_vec();
    let ports = fields[1].split(',').next().and_then(|addr| addr.rsplit_once(':'));
    if !ports.is_some_and(|(_, ports)| ports.split('@').all(|port| port.parse::<u16>().is_ok())) {
        fields[1] = format!("{}:0", fields[1].split([':', ',', '@']).next().unwrap_or_default());
    }
    fields.join(" ").trim_end_matches(TRAILING).into()
}

/// Returns the leading slots, each preceded by a space, and the number of words consumed.
fn take_slots(words: &[Word<'_>], join_wrapped: bool, is_replica: bool) -> (String, usize) {
    let (mut slots, mut at, mut last) = (String::new(), 0, None);
    let trimmed = |at: usize| words[at].text.trim_end_matches(TRAILING);
    // Servers print slots in ascending order, and open ones after them.
    let fits = |word: &str, last: Option<u16>| {
        parse_range(word).is_some_and(|(first, _)| Some(first) > last) || is_open(word)
    };
    // The slots continue on a new line only if that line has nothing else, or starts with a wide
    // range.
    let is_slots = |from: usize| {
        let row =
            words[from..].iter().enumerate().take_while(|(n, word)| *n == 0 || !word.is_first);
        let is_piece = |word: &str| {
            word.starts_with('[') || word.bytes().all(|b| b.is_ascii_digit() || b == b'-')
        };
        let is_wide =
            parse_range(trimmed(from)).is_some_and(|(first, last)| last - first > WIDE_RANGE);
        !is_replica && (is_wide || row.map(|(n, _)| trimmed(from + n)).all(is_piece))
    };
    while at < words.len() {
        let mut word = String::from(trimmed(at));
        let starts_line = |at: usize| words.get(at).is_some_and(|next| next.is_first);
        if words[at].is_first && !is_slots(at) {
            break;
        }
        let mut end = at + 1;
        while starts_line(end) && end - at < PIECES_MAX {
            let whole = format!("{word}{}", trimmed(end));
            let is_split =
                word.starts_with('[') && !word.ends_with(']') && whole.len() <= ID_LEN + 10;
            let are_two =
                fits(&word, last) && fits(trimmed(end), parse_range(&word).map(|(_, last)| last));
            if !(is_split
                || parse_range(&whole).is_some()
                    && fits(&whole, last)
                    && is_slots(end)
                    && (join_wrapped || !are_two))
            {
                break;
            }
            (word, end) = (whole, end + 1);
        }
        if !word.is_empty() && !fits(&word, last) {
            // On the node's own line, a word that starts with a digit is a malformed slot, unless
            // it is a time, date, prompt or line number. Keep it, so that the parser reports it.
            let is_other = word.contains([':', '.', '/'])
                || word.matches('-').count() > 1
                || is_number(&word) && end == words.len();
            if words[at].is_first || is_other || !word.starts_with(|c: char| c.is_ascii_digit()) {
                break;
            }
        }
        last = parse_range(&word).map(|(_, last)| last).or(last);
        slots.push(' ');
        slots.push_str(&word);
        at = end;
    }
    (slots, at)
}

/// Replaces identical redacted addresses with the start of each node ID, so that the nodes can be
/// told apart.
pub(super) fn rename_hidden_hosts(listing: &mut [Found]) {
    let hidden = listing.iter().map(|found| found.node.endpoint.clone());
    let hidden: Vec<_> = hidden.filter(|at| at.ip.is_none() && !at.hostname.is_empty()).collect();
    for found in listing {
        if hidden.iter().filter(|at| **at == found.node.endpoint).count() > 1 {
            found.node.endpoint.hostname =
                found.names[0].trim_end_matches(TRAILING).chars().take(8).collect();
        }
    }
}

/// Resolves master IDs that are abbreviated differently in different lines.
pub(super) fn resolve_short_names(listing: &mut [Found]) {
    for at in 0..listing.len() {
        let Some(master) = listing[at].node.master else { continue };
        let is_part = |part: &str, of: &str| {
            let part = part.trim_matches(['.', '…']);
            part.len() >= 4 && (of.starts_with(part) || of.ends_with(part))
        };
        let written = &listing[at].names[1];
        let mut similar = listing
            .iter()
            .filter(|found| is_part(written, &found.names[0]) || is_part(&found.names[0], written));
        if let (Some(found), None) = (similar.next(), similar.next())
            && !listing.iter().any(|found| found.node.id == master)
        {
            listing[at].node.master = Some(found.node.id);
        }
    }
}

fn parse_range(word: &str) -> Option<(u16, u16)> {
    let (first, last) = word.split_once('-').unwrap_or((word, word));
    let slot = |word: &str| {
        word.parse()
            .ok()
            .filter(|slot| *slot < SLOTS && (word == "0" || !word.starts_with(['0', '+'])))
    };
    slot(first).zip(slot(last)).filter(|(first, last)| first <= last)
}

fn is_open(word: &str) -> bool {
    word.starts_with('[') && word.ends_with(']') && (word.contains("->-") || word.contains("-<-"))
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|b| b.is_ascii_digit())
}

fn is_flags(word: &str) -> bool {
    word.split(',').all(|name| NodeFlags::from_name(name).is_some())
}

fn is_link(word: &str) -> bool {
    matches!(word.trim_end_matches(TRAILING), "connected" | "disconnected")
}
