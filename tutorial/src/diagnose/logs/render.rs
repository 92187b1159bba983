//! How do lines, servers and times become words?

use std::collections::BTreeSet;

use super::{
    Answer, Candidate, Proof, RuleSet, Sentence,
    rule_set::Cause,
    template,
    timeline::{Line, Timeline},
};
use crate::repairs;

/// Servers that a sentence names.
const NAMED: usize = 6;

/// The phrases for a server without a name.
const ROLES: [&str; 4] = ["master", "replica", "sentinel", "server"];

/// Gives the value of a gap in a sentence.
pub(super) type Values<'v> = &'v dyn Fn(&str) -> Option<String>;

/// Writes sentences about one log, in one language.
#[derive(Debug)]
pub(super) struct Renderer<'a> {
    pub(super) rule_set: &'a RuleSet<'a>,
    pub(super) timeline: &'a Timeline<'a>,
    /// The numbers of the writers that have no name.
    unnamed: BTreeSet<u32>,
}

impl<'a> Renderer<'a> {
    pub(super) fn new(rule_set: &'a RuleSet<'a>, timeline: &'a Timeline<'a>) -> Self {
        let unnamed = timeline.events.iter().filter(|it| it.who.is_empty() && it.writer > 0);
        Self { rule_set, timeline, unnamed: unnamed.map(|it| it.writer).collect() }
    }

    /// What the writer of a line is called, if it has a name or needs one.
    pub(super) fn writer(&self, line: Line) -> Option<String> {
        let event = &self.timeline.events[line];
        if !event.who.is_empty() {
            return Some(event.who.clone());
        }
        let own = self.timeline.process(line).lines.iter();
        let writer = own.map(|&it| self.timeline.events[it].writer).find(|&it| it > 0)?;
        let place = self.unnamed.range(..=writer).count();
        (self.unnamed.len() > 1).then(|| self.phrase("nth", &[("n", &place.to_string())]))
    }

    /// The name of a line's writer, or else its role.
    pub(super) fn writer_or_role(&self, line: Line) -> String {
        let event = &self.timeline.events[line];
        let role = match event.role {
            Some('X') => "sentinel",
            Some('S') => "replica",
            None if event.id.starts_with("sentinel.") => "sentinel",
            None if self.timeline.is(line, "replica.*|election.*") => "replica",
            _ => "server",
        };
        self.writer(line).unwrap_or_else(|| self.rule_set.phrase(role).into())
    }

    /// `the master redis-4`, or `the master` for one that has no name.
    pub(super) fn with_role(&self, role: &str, name: &str) -> String {
        let is_name = ROLES.iter().all(|it| self.rule_set.phrase(it) != name);
        let role = self.rule_set.phrase(role);
        if is_name { format!("{role} {name}") } else { role.into() }
    }

    /// A value for reading: a node ID becomes the name of its server, if the logs show that.
    pub(super) fn value(&self, value: &str) -> String {
        let own = template::node_id(value).and_then(|id| self.timeline.directory.line_by(id));
        own.and_then(|line| self.writer(line)).unwrap_or_else(|| template::short(value).into())
    }

    /// `redis-4 and redis-5`
    pub(super) fn list(&self, mut names: Vec<String>) -> String {
        if names.len() > NAMED + 1 {
            let more = names.split_off(NAMED).len();
            names.push(self.phrase("others", &[("n", &more.to_string())]));
        }
        let last = names.pop().unwrap_or_default();
        let join = |phrase, a: String, b: String| self.phrase(phrase, &[("a", &a), ("b", &b)]);
        let rest = names.into_iter().reduce(|a, b| join("comma", a, b));
        rest.map_or_else(|| last.clone(), |rest| join("and", rest, last.clone()))
    }

    /// `4.2 seconds`, `34 minutes`
    pub(super) fn duration(&self, ms: i64) -> String {
        let ms = ms.abs();
        let (unit, n) = match ms / 1000 {
            0 => ("milliseconds", ms.to_string()),
            1..10 => ("seconds", format!("{}.{}", ms / 1000, ms % 1000 / 100)),
            seconds @ 10..120 => ("seconds", seconds.to_string()),
            seconds @ 120..10_800 => ("minutes", (seconds / 60).to_string()),
            seconds => ("hours", (seconds / 3600).to_string()),
        };
        self.phrase(unit, &[("n", &n)])
    }

    pub(super) fn phrase(&self, id: &str, values: &[(&str, &str)]) -> String {
        let value = |gap: &str| values.iter().find(|it| it.0 == gap).map(|it| it.1.to_owned());
        joined_tightly(&template::fill(self.rule_set.phrase(id), value).unwrap_or_default())
    }

    /// Nothing, if a gap has no value.
    pub(super) fn text(&self, words: &str, values: Values<'_>) -> Option<String> {
        let mut text = template::fill(words, values)?;
        // A name keeps its small letter; "the replica" does not.
        for role in ROLES.map(|it| self.rule_set.phrase(it)) {
            let mut capital = role.to_owned();
            capital.get_mut(..1).map(str::make_ascii_uppercase);
            text = text.replace(&format!(". {role}"), &format!(". {capital}"));
            if let Some(rest) = text.strip_prefix(role) {
                text = capital + rest;
            }
        }
        Some(joined_tightly(&text))
    }

    pub(super) fn quotes(&self, lines: &[Line]) -> Vec<Proof> {
        let quote = |&line: &Line| {
            let event = &self.timeline.events[line];
            let who = self.writer(line).unwrap_or_default();
            Proof { who, at: event.at.clone(), number: event.number, line: event.line.clone() }
        };
        lines.iter().collect::<BTreeSet<_>>().into_iter().map(quote).collect()
    }

    /// An answer with its cause, its candidates and its advice, and nothing else yet.
    pub(super) fn cause(
        &self,
        cause: &Cause<'_>,
        next: &str,
        values: Values<'_>,
    ) -> Option<Answer> {
        let candidate = |id: &&str| {
            let text = self.rule_set.text("candidate", id)?;
            let (cause, check) =
                (self.text(text.statement, values)?, self.text(text.next, values)?);
            Some(Candidate { cause, check })
        };
        let advice = repairs::resolve(next, self.rule_set.lang);
        Some(Answer {
            why: Sentence { text: self.text(cause.why, values)?, proof: Vec::new() },
            certainty: cause.certainty,
            candidates: cause.candidates.iter().map(candidate).collect::<Option<_>>()?,
            next: Sentence { text: self.text(&advice.text, values)?, proof: Vec::new() },
            repairs: advice.ids,
            ..Answer::default()
        })
    }

    /// Replaces the advice of an answer with words that have no gaps.
    pub(super) fn advise(&self, answer: &mut Answer, next: &str) {
        let advice = repairs::resolve(next, self.rule_set.lang);
        (answer.next.text, answer.repairs) = (advice.text, advice.ids);
    }
}

/// Chinese has a blank beside a name in letters, but none beside a name in its own characters.
pub(super) fn joined_tightly(text: &str) -> String {
    let is_wide = |c: Option<char>| {
        c.is_some_and(|c| matches!(c, '\u{3000}'..='\u{9fff}' | '\u{ff00}'..='\u{ffef}'))
    };
    let is_mark = |c: Option<char>| c.is_some_and(|c| "。，；：".contains(c));
    let mut out = String::new();
    for piece in text.split(' ') {
        let (before, after) = (out.chars().next_back(), piece.chars().next());
        if !(out.is_empty() || is_mark(before) || is_wide(before) && is_wide(after)) {
            out.push(' ');
        }
        out.push_str(piece);
    }
    out
}
