//! Formats the sentences about a log: server names, lists, durations, causes and advice.

use std::collections::BTreeSet;

use super::{
    Answer, Candidate, Certainty, QuotedLine, Sentence, pattern,
    rule_set::{Cause, RULE_MESSAGES},
    timeline::{Line, Timeline},
};
use crate::{
    Lang,
    diagnose::messages::{MESSAGES, Values, format_with},
    i18n::{Args, Catalog},
    repairs,
};

/// A long list names this many servers, and counts the rest.
const NAMED_MAX: usize = 6;

/// The messages for a server without a name.
const ROLES: [&str; 4] =
    ["unnamed-master", "unnamed-replica", "unnamed-sentinel", "unnamed-server"];

/// Writes sentences about one log, in one language.
#[derive(Debug)]
pub(super) struct Renderer<'a> {
    pub(super) lang: Lang,
    pub(super) timeline: &'a Timeline<'a>,
    /// The numbers of the writers that have no name.
    unnamed: BTreeSet<u32>,
    /// The texts of [`ROLES`].
    roles: [String; ROLES.len()],
}

impl<'a> Renderer<'a> {
    pub(super) fn new(lang: Lang, timeline: &'a Timeline<'a>) -> Self {
        let unnamed = timeline.events.iter().filter(|it| it.server.is_empty() && it.writer > 0);
        let roles = ROLES.map(|id| MESSAGES.text(lang, id));
        Self { lang, timeline, unnamed: unnamed.map(|it| it.writer).collect(), roles }
    }

    /// The name of the server that wrote a line. Unnamed servers are numbered if there are several.
    pub(super) fn writer(&self, line: Line) -> Option<String> {
        let event = &self.timeline.events[line];
        if !event.server.is_empty() {
            return Some(event.server.clone());
        }
        let lines = self.timeline.process(line).lines.iter();
        let writer = lines.map(|&it| self.timeline.events[it].writer).find(|&it| it > 0)?;
        let number = self.unnamed.range(..=writer).count();
        (self.unnamed.len() > 1).then(|| self.format("unnamed-numbered", &[("n", &number)]))
    }

    /// The name of the server that wrote a line, or else its role.
    pub(super) fn writer_or_role(&self, line: Line) -> String {
        let event = &self.timeline.events[line];
        let role = match event.role {
            Some('X') => "unnamed-sentinel",
            Some('S') => "unnamed-replica",
            None if event.id.starts_with("sentinel.") => "unnamed-sentinel",
            None if self.timeline.is(line, "replica.*|election.*") => "unnamed-replica",
            _ => "unnamed-server",
        };
        self.writer(line).unwrap_or_else(|| self.text(role))
    }

    /// `the master redis-4`, or `the master` for a server that has no name.
    pub(super) fn with_role(&self, role: &str, name: &str) -> String {
        let role = self.text(&format!("unnamed-{role}"));
        if self.roles.iter().any(|it| it == name) { role } else { format!("{role} {name}") }
    }

    /// A captured value for display. A node ID becomes the name of its server, if that is known.
    pub(super) fn value(&self, value: &str) -> String {
        let line = pattern::node_id(value).and_then(|id| self.timeline.directory.line_by(id));
        line.and_then(|line| self.writer(line)).unwrap_or_else(|| pattern::abbreviate(value).into())
    }

    /// `redis-4 and redis-5`
    pub(super) fn list(&self, mut names: Vec<String>) -> String {
        if names.len() > NAMED_MAX + 1 {
            let more = names.split_off(NAMED_MAX).len();
            names.push(self.format("list-others", &[("n", &more)]));
        }
        let last = names.pop().unwrap_or_default();
        let join =
            |id, list: String, item: String| self.format(id, &[("list", &list), ("item", &item)]);
        match names.into_iter().reduce(|list, item| join("list-comma", list, item)) {
            Some(list) => join("list-and", list, last),
            None => last,
        }
    }

    /// `4.2 seconds`, `34 minutes`
    pub(super) fn duration(&self, ms: i64) -> String {
        let ms = ms.abs();
        let (id, n) = match ms / 1000 {
            0 => ("duration-milliseconds", ms.to_string()),
            1..10 => ("duration-seconds", format!("{}.{}", ms / 1000, ms % 1000 / 100)),
            seconds @ 10..120 => ("duration-seconds", seconds.to_string()),
            seconds @ 120..10_800 => ("duration-minutes", (seconds / 60).to_string()),
            seconds => ("duration-hours", (seconds / 3600).to_string()),
        };
        self.format(id, &[("n", &n)])
    }

    /// A shared message without variables.
    pub(super) fn text(&self, id: &str) -> String {
        MESSAGES.text(self.lang, id)
    }

    /// A shared message with variables.
    pub(super) fn format(&self, id: &str, args: &Args<'_>) -> String {
        fix_spacing(&MESSAGES.format(self.lang, id, args))
    }

    /// A message with values from the log, or `None` if a value is missing.
    pub(super) fn sentence(
        &self,
        catalog: &Catalog,
        id: &str,
        values: Values<'_>,
    ) -> Option<String> {
        let text = format_with(catalog, self.lang, id, values)?.text;
        Some(fix_spacing(&self.capitalize_roles(text)))
    }

    pub(super) fn quotes(&self, lines: &[Line]) -> Vec<QuotedLine> {
        let quote = |&line: &Line| {
            let event = &self.timeline.events[line];
            let who = self.writer(line).unwrap_or_default();
            QuotedLine { who, at: event.at.clone(), number: event.number, line: event.line.clone() }
        };
        lines.iter().collect::<BTreeSet<_>>().into_iter().map(quote).collect()
    }

    /// A partial answer with the cause, its candidates and the advice, or `None` if a value is missing.
    ///
    /// `message` is the cause's message. Its own advice, if any, follows the messages in `advice`.
    pub(super) fn cause(
        &self,
        cause: &Cause,
        message: &str,
        mut advice: Vec<String>,
        values: Values<'_>,
    ) -> Option<Answer> {
        let sentence = |id: String| self.sentence(&RULE_MESSAGES, &id, values);
        let mut answer = Answer { certainty: cause.certainty, ..Answer::default() };
        answer.why = Sentence { text: sentence(format!("{message}.why"))?, proof: Vec::new() };
        for id in &cause.candidates {
            answer.candidates.push(Candidate {
                cause: sentence(format!("candidate-{id}.why"))?,
                check: sentence(format!("candidate-{id}.check"))?,
            });
        }
        let own_advice = format!("{message}.advice");
        advice.extend(RULE_MESSAGES.contains(&own_advice).then_some(own_advice));
        let mut texts = Vec::new();
        for id in &advice {
            let resolved = format_with(&RULE_MESSAGES, self.lang, id, values)?;
            texts.push(resolved.text);
            answer.add_repairs(resolved.ids);
        }
        answer.advice.text = fix_spacing(&self.capitalize_roles(texts.join(" ")));
        Some(answer)
    }

    /// `intro`, followed by the meaning of a system error.
    pub(super) fn explain_system_error(&self, intro: &str, error: &str) -> String {
        join_sentences(intro, &RULE_MESSAGES.text(self.lang, &format!("system-error-{error}.why")))
    }

    /// Replaces the cause and the advice of an answer with those of a system error.
    pub(super) fn apply_system_error(&self, answer: &mut Answer, error: &str) {
        answer.why.text = self.explain_system_error(&self.text("answer-system-error"), error);
        (answer.certainty, answer.candidates) = (Certainty::Shown, Vec::new());
        self.set_advice(answer, &format!("system-error-{error}.advice"));
    }

    /// Replaces the cause and the advice of an answer with the general ones for a topic.
    pub(super) fn apply_topic(&self, answer: &mut Answer, topic: &str) {
        answer.why.text = RULE_MESSAGES.text(self.lang, &format!("topic-{topic}.why"));
        self.set_advice(answer, &format!("topic-{topic}.advice"));
    }

    fn set_advice(&self, answer: &mut Answer, id: &str) {
        let advice = repairs::resolve(&RULE_MESSAGES.text(self.lang, id), self.lang);
        (answer.advice.text, answer.repairs) = (advice.text, advice.ids);
    }

    /// Capitalizes "the replica" at the start of a sentence. Server names keep their case.
    fn capitalize_roles(&self, mut text: String) -> String {
        for role in &self.roles {
            let mut letters = role.chars();
            let initial = letters.next().into_iter().flat_map(char::to_uppercase);
            let capitalized: String = initial.chain(letters).collect();
            text = text.replace(&format!(". {role}"), &format!(". {capitalized}"));
            if let Some(rest) = text.strip_prefix(role) {
                text = capitalized + rest;
            }
        }
        text
    }
}

/// Joins two sentences, either of which may be empty.
pub(super) fn join_sentences(first: &str, second: &str) -> String {
    fix_spacing([first, second].join(" ").trim_end())
}

/// Removes spaces between CJK characters and after CJK punctuation. Messages have spaces around a
/// variable, which are right only if its value is in Latin letters.
pub(super) fn fix_spacing(text: &str) -> String {
    let is_wide = |c: Option<char>| {
        c.is_some_and(|c| matches!(c, '\u{3000}'..='\u{9fff}' | '\u{ff00}'..='\u{ffef}'))
    };
    let is_punctuation = |c: Option<char>| c.is_some_and(|c| "。，；：".contains(c));
    let mut out = String::new();
    for word in text.split(' ') {
        let (before, after) = (out.chars().next_back(), word.chars().next());
        if !(out.is_empty() || is_punctuation(before) || is_wide(before) && is_wide(after)) {
            out.push(' ');
        }
        out.push_str(word);
    }
    out
}
