//! The known kinds of log line (`tutorial/logs/lines`), and the index that finds the kind of a line.
//!
//! Patterns are hashed by their first bytes, so a line is compared with a few of them instead of a thousand.

use std::{
    collections::{BTreeMap, BTreeSet},
    iter,
    sync::{LazyLock, OnceLock},
};

use serde::Deserialize;

use super::{
    Weight,
    pattern::{Captures, Pattern},
    skeleton::{Letters, Skeleton},
};
use crate::{
    Lang,
    i18n::{Catalog, LOCALES},
};

/// The order matters, because the first pattern that matches wins.
const FILES: [&str; 12] = [
    include_str!("../../../logs/lines/dialects.toml"),
    include_str!("../../../logs/lines/failover.toml"),
    include_str!("../../../logs/lines/cluster.toml"),
    include_str!("../../../logs/lines/slots.toml"),
    include_str!("../../../logs/lines/replication.toml"),
    include_str!("../../../logs/lines/persistence.toml"),
    include_str!("../../../logs/lines/sentinel.toml"),
    include_str!("../../../logs/lines/server.toml"),
    include_str!("../../../logs/lines/crashes.toml"),
    include_str!("../../../logs/lines/modules.toml"),
    include_str!("../../../logs/lines/other-programs.toml"),
    include_str!("../../../logs/lines/clients.toml"),
];

/// The number of leading bytes that select a bucket.
const KEY_BYTES: usize = 4;
/// A prime that is larger than the number of distinct keys.
const BUCKETS: usize = 1021;

pub(super) static EXPLANATIONS: Catalog = Catalog::new(&LOCALES, "log-lines");
pub(super) static LINE_KINDS: LazyLock<Vec<LineKind>> = LazyLock::new(load);
pub(super) static LINE_INDEX: LazyLock<LineIndex> = LazyLock::new(LineIndex::new);

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct File {
    /// The words that a family of servers uses instead of those of Redis 7.0.
    dialect: Vec<BTreeMap<String, String>>,
    line: Vec<LineKind>,
}

/// Log lines that mean the same.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct LineKind {
    /// The explanation in [`EXPLANATIONS`]. Its variables are captures of the patterns.
    pub(super) message: String,
    event: Option<String>,
    /// The decision of the core that logs this line, or empty.
    #[serde(default)]
    pub(super) decision: String,
    pub(super) weight: Weight,
    /// Two digits, or empty.
    #[serde(default)]
    pub(super) lesson: String,
    pub(super) patterns: Vec<String>,
    /// The patterns, each followed by its spellings in other dialects.
    #[serde(skip)]
    all_patterns: Vec<String>,
    #[serde(skip)]
    variables: OnceLock<BTreeSet<&'static str>>,
}

impl LineKind {
    /// The ID by which rules refer to such lines, or empty. Several kinds may share one.
    pub(super) fn event_id(&self) -> &str {
        self.event.as_ref().unwrap_or(&self.decision)
    }

    /// The captures that the explanation uses.
    pub(super) fn variables(&self) -> &BTreeSet<&'static str> {
        self.variables.get_or_init(|| EXPLANATIONS.variables(Lang::FIRST, &self.message))
    }
}

/// A line that matches a pattern.
#[derive(Debug)]
pub(super) struct LineMatch<'t> {
    /// The index of `kind` in [`LINE_KINDS`].
    pub(super) index: usize,
    pub(super) kind: &'static LineKind,
    pub(super) captures: Captures<'static, 't>,
    /// Whether the pattern is specific enough to prove that a server wrote the line.
    pub(super) is_distinctive: bool,
}

impl<'t> LineMatch<'t> {
    fn new(index: usize, captures: Captures<'static, 't>) -> Self {
        Self { index, kind: &LINE_KINDS[index], captures, is_distinctive: true }
    }
}

/// A pattern, and the index of its kind.
type Entry = (Pattern<'static>, usize);

/// All patterns, by their first bytes.
#[derive(Debug)]
pub(super) struct LineIndex {
    buckets: Vec<Vec<Entry>>,
    /// The patterns that have a placeholder within their first bytes.
    unkeyed: Vec<Entry>,
    /// The patterns again, reduced to letters and digits.
    skeletons: Vec<Vec<(Skeleton<'static>, usize)>>,
}

impl LineIndex {
    fn new() -> Self {
        let mut this = Self {
            buckets: iter::repeat_with(Vec::new).take(BUCKETS).collect(),
            unkeyed: Vec::new(),
            skeletons: iter::repeat_with(Vec::new).take(BUCKETS).collect(),
        };
        for (index, kind) in LINE_KINDS.iter().enumerate() {
            for pattern in kind.all_patterns.iter().map(|text| Pattern::new(text)) {
                if let Some(skeleton) = Skeleton::new(&pattern)
                    && let Some(bucket) = hash(&skeleton.head)
                {
                    this.skeletons[bucket].push((skeleton, index));
                }
                match hash(pattern.head) {
                    Some(bucket) => this.buckets[bucket].push((pattern, index)),
                    None => this.unkeyed.push((pattern, index)),
                }
            }
        }
        this
    }

    /// Finds the pattern that matches all of `text`.
    pub(super) fn find<'t>(&self, text: &'t str) -> Option<LineMatch<'t>> {
        first_match(self.bucket(text).iter().chain(&self.unkeyed), |it| it.captures(text))
    }

    /// Finds the kind of a line whose end may be damaged, if its beginning is unambiguous.
    pub(super) fn find_loose<'t>(&self, text: &'t str) -> Option<LineMatch<'t>> {
        let bucket = self.bucket(text);
        let distinctive = || bucket.iter().filter(|(pattern, _)| pattern.is_distinctive);
        first_match(distinctive(), |it| it.captures(text))
            .or_else(|| first_match(distinctive(), |it| it.captures_loose(text)))
            .or_else(|| {
                let mut candidates = bucket.iter().filter(|(pattern, _)| pattern.begins_with(text));
                let found = LineMatch::new(candidates.next()?.1, Vec::new());
                let is_unique = candidates.all(|(_, other)| *other == found.index);
                (is_unique && found.kind.variables().is_empty()).then_some(found)
            })
    }

    /// Finds the kind of a truncated line, if no other kind matches as much literal text.
    pub(super) fn find_truncated<'t>(&self, text: &'t str) -> Option<LineMatch<'t>> {
        let try_match =
            |(pattern, index): &Entry| Some((pattern.captures_truncated(text)?, *index));
        let mut matches: Vec<_> = self.bucket(text).iter().filter_map(try_match).collect();
        let longest = matches.iter().map(|((len, _), _)| *len).max()?;
        matches.retain(|((len, _), _)| *len == longest);
        let ((_, captures), index) = matches.pop()?;
        matches.iter().all(|(_, other)| *other == index).then(|| LineMatch::new(index, captures))
    }

    /// Finds the pattern that matches if case, spaces and punctuation are ignored.
    pub(super) fn find_by_letters<'t>(&self, text: &'t str) -> Option<LineMatch<'t>> {
        let letters = Letters::new(text);
        self.skeletons[hash(&letters.text)?].iter().find_map(|(skeleton, index)| {
            Some(LineMatch::new(*index, skeleton.captures(text, &letters)?))
        })
    }

    fn bucket(&self, text: &str) -> &[Entry] {
        hash(text).map_or(&[], |bucket| &self.buckets[bucket])
    }
}

fn first_match<'e, 't>(
    mut entries: impl Iterator<Item = &'e Entry>,
    try_match: impl Fn(&Pattern<'static>) -> Option<Captures<'static, 't>>,
) -> Option<LineMatch<'t>> {
    entries.find_map(|(pattern, index)| {
        let found = LineMatch::new(*index, try_match(pattern)?);
        Some(LineMatch { is_distinctive: pattern.is_distinctive, ..found })
    })
}

fn hash(text: &str) -> Option<usize> {
    let key = u32::from_le_bytes(*text.as_bytes().first_chunk::<KEY_BYTES>()?);
    Some(usize::try_from(key).ok()? % BUCKETS)
}

fn load() -> Vec<LineKind> {
    let (mut dialects, mut kinds) = (Vec::new(), Vec::new());
    for text in FILES {
        let file: File = toml::from_str(text).expect("the unit tests parse every embedded file");
        dialects.extend(file.dialect);
        kinds.extend(file.line);
    }
    for kind in &mut kinds {
        for pattern in &kind.patterns {
            let respelled = dialects.iter().map(|words| {
                words.iter().fold(pattern.clone(), |text, (from, to)| text.replace(from, to))
            });
            kind.all_patterns.push(pattern.clone());
            kind.all_patterns.extend(respelled.filter(|text| text != pattern));
        }
    }
    kinds
}
