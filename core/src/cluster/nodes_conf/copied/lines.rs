//! Where among words do the lines of nodes stand?
//!
//! A node is known by its shape, not by where a line begins: eight fields that end in a link state, then slots.
//! A line end in the text may have been a blank, or nothing, so both are tried there.

use alloc::{format, string::String, vec::Vec};
use core::ops::Range;

use super::words::{ID_LEN, Word, is_id};
use crate::{
    cluster::{
        bus::NodeFlags,
        nodes_conf::syntax::{ImageError, NodeLine, Strictness},
    },
    id::NodeId,
    slot::SLOTS,
};

/// Name, address, flags, master, ping, pong, epoch, link.
const FIELDS: usize = 8;
/// An address with a host name and a shard's ID takes so many lines of a narrow window.
const PIECES_MAX: usize = 5;
/// No sentence begins with a range of more than so many.
const WIDE: u16 = 100;
/// What a sentence or a program may put behind a line.
const TRAILING: [char; 7] = [',', '.', ';', ')', '}', '…', '。'];

/// A node, and where it stood.
#[derive(Clone, Debug)]
pub(super) struct Found {
    pub node: NodeLine,
    pub line: usize,
    /// Other lines stand between it and the node before.
    pub follows_a_gap: bool,
    /// Its name and its master's, as they were written.
    names: [String; 2],
}

/// The heads of all nodes of a text.
pub(super) struct Scan<'a> {
    words: &'a [Word<'a>],
    heads: Vec<(Range<usize>, Vec<String>)>,
    /// Lines that begin like a node's and cannot be read.
    pub damaged: Vec<(NodeId, ImageError)>,
    /// The first line that only ends like one.
    pub headless: Option<usize>,
}

impl<'a> Scan<'a> {
    pub fn of(words: &'a [Word<'a>]) -> Self {
        let mut scan = Self { words, heads: Vec::new(), damaged: Vec::new(), headless: None };
        let (mut at, mut fields) = (0, Vec::new());
        while at < words.len() {
            match head(words, at, &mut fields) {
                Some(end) => {
                    scan.heads.push((at..end, core::mem::take(&mut fields)));
                    at = end;
                }
                None => {
                    scan.note_remains(at);
                    at += 1;
                }
            }
        }
        scan
    }

    /// Notes what looks like a part of a node's line.
    fn note_remains(&mut self, at: usize) {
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

    /// The nodes. `glues`: where a line end within slots can be read both ways, it was nothing.
    pub fn nodes(&mut self, glues: bool) -> Vec<Found> {
        let (mut found, mut end_before): (Vec<Found>, usize) = (Vec::new(), 0);
        for (at, (head, fields)) in self.heads.iter().enumerate() {
            let line = self.words[head.start].line;
            let next = self.heads.get(at + 1).map(|(next, _)| next.start);
            let mut until = next.unwrap_or(self.words.len());
            // What stands before this node on its line, a number or a time, stands before the next one, too.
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
            let (slots, used) = slots(&self.words[head.end..until], glues, is_replica);
            let follows_a_gap = end_before > 0 && line > self.words[end_before - 1].line + 1;
            end_before = head.end + used;
            let names = [fields[0].clone(), fields[3].clone()];
            match NodeLine::read(&format!("{}{slots}", with_a_port(fields)), Strictness::Patient) {
                Ok(node) => found.push(Found { node, line, follows_a_gap, names }),
                Err(what) => {
                    let error = ImageError { line, what };
                    self.damaged
                        .extend(Strictness::Patient.name(&names[0]).ok().map(|id| (id, error)));
                }
            }
        }
        found
    }
}

/// The fields that `fields` still lacks, from word `at` on; where they end.
fn head(words: &[Word<'_>], at: usize, fields: &mut Vec<String>) -> Option<usize> {
    if fields.len() == FIELDS {
        return Some(at);
    }
    let mut text = String::new();
    for (n, piece) in words.get(at..)?.iter().take(PIECES_MAX).enumerate() {
        if n > 0 && (!piece.is_first || is_id(&text)) {
            break;
        }
        text.push_str(piece.text);
        let fits = match fields.len() {
            // People shorten and hide names; but only a real one can be told from words around a line end.
            0 | 3 => is_id(&text) || n == 0,
            1 if n == 0 => text.contains(':') || is_id(&fields[0]),
            1 => text.contains(':') && is_id(&fields[0]),
            2 => is_flags(&text),
            4..=6 => is_number(&text),
            _ => is_link(&text),
        };
        if fits {
            fields.push(text.clone());
            if let Some(end) = head(words, at + n + 1, fields) {
                return Some(end);
            }
            fields.pop();
        }
    }
    None
}

/// The head as a line; an address that somebody has hidden, port and all, is the name of a host.
fn with_a_port(fields: &[String]) -> String {
    let mut fields = fields.to_vec();
    let ports = fields[1].split(',').next().and_then(|addr| addr.rsplit_once(':'));
    if !ports.is_some_and(|(_, ports)| ports.split('@').all(|port| port.parse::<u16>().is_ok())) {
        fields[1] = format!("{}:0", fields[1].split([':', ',', '@']).next().unwrap_or_default());
    }
    fields.join(" ").trim_end_matches(TRAILING).into()
}

/// The slots at the front of these words, each behind a blank, and how many words they took.
fn slots(words: &[Word<'_>], glues: bool, is_replica: bool) -> (String, usize) {
    let (mut slots, mut at, mut last) = (String::new(), 0, None);
    let trimmed = |at: usize| words[at].text.trim_end_matches(TRAILING);
    // Servers print slots in ascending order, and open ones after them.
    let fits = |word: &str, last: Option<u16>| {
        range(word).is_some_and(|(first, _)| Some(first) > last) || is_open(word)
    };
    // A line goes on with slots only if it has nothing else, or begins with what can only be slots.
    let is_slots = |from: usize| {
        let row =
            words[from..].iter().enumerate().take_while(|(n, word)| *n == 0 || !word.is_first);
        let is_piece = |word: &str| {
            word.starts_with('[') || word.bytes().all(|b| b.is_ascii_digit() || b == b'-')
        };
        let is_wide = range(trimmed(from)).is_some_and(|(first, last)| last - first > WIDE);
        !is_replica && (is_wide || row.map(|(n, _)| trimmed(from + n)).all(is_piece))
    };
    while at < words.len() {
        let mut word = String::from(trimmed(at));
        let goes_on = |at: usize| words.get(at).is_some_and(|next| next.is_first);
        if words[at].is_first && !is_slots(at) {
            break;
        }
        let mut end = at + 1;
        while goes_on(end) && end - at < PIECES_MAX {
            let whole = format!("{word}{}", trimmed(end));
            let is_torn =
                word.starts_with('[') && !word.ends_with(']') && whole.len() <= ID_LEN + 10;
            let are_two =
                fits(&word, last) && fits(trimmed(end), range(&word).map(|(_, last)| last));
            if !(is_torn
                || range(&whole).is_some()
                    && fits(&whole, last)
                    && is_slots(end)
                    && (glues || !are_two))
            {
                break;
            }
            (word, end) = (whole, end + 1);
        }
        if !word.is_empty() && !fits(&word, last) {
            // On the node's own line, what begins like a slot and is no time, date, prompt or number of the
            // next node is a damaged slot: the grammar says so.
            let is_other = word.contains([':', '.', '/'])
                || word.matches('-').count() > 1
                || is_number(&word) && end == words.len();
            if words[at].is_first || is_other || !word.starts_with(|c: char| c.is_ascii_digit()) {
                break;
            }
        }
        last = range(&word).map(|(_, last)| last).or(last);
        slots.push(' ');
        slots.push_str(&word);
        at = end;
    }
    (slots, at)
}

/// Addresses that somebody has hidden may all look the same: then names tell the nodes apart.
pub(super) fn rename_hidden_hosts(answer: &mut [Found]) {
    let hidden = answer.iter().map(|one| one.node.endpoint.clone());
    let hidden: Vec<_> = hidden.filter(|at| at.ip.is_none() && !at.hostname.is_empty()).collect();
    for one in answer {
        if hidden.iter().filter(|at| **at == one.node.endpoint).count() > 1 {
            one.node.endpoint.hostname =
                one.names[0].trim_end_matches(TRAILING).chars().take(8).collect();
        }
    }
}

/// A master's name may be written shorter in one place than in the other.
pub(super) fn resolve_short_names(answer: &mut [Found]) {
    for at in 0..answer.len() {
        let Some(master) = answer[at].node.master else { continue };
        let is_part = |part: &str, of: &str| {
            let part = part.trim_matches(['.', '…']);
            part.len() >= 4 && (of.starts_with(part) || of.ends_with(part))
        };
        let written = &answer[at].names[1];
        let mut alike = answer
            .iter()
            .filter(|one| is_part(written, &one.names[0]) || is_part(&one.names[0], written));
        if let (Some(one), None) = (alike.next(), alike.next())
            && !answer.iter().any(|one| one.node.id == master)
        {
            answer[at].node.master = Some(one.node.id);
        }
    }
}

fn range(word: &str) -> Option<(u16, u16)> {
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
