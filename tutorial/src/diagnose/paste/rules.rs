//! The rules of `tutorial/pastes`, and the findings that are made from them.
//!
//! `docs/writing-diagnoses.md` describes the files.

use std::sync::LazyLock;

use serde::Deserialize;

use crate::{
    Lang,
    diagnose::{
        logs::{Answer, Candidate, Certainty, QuotedLine, Sentence},
        messages::{MESSAGES, format_with, message_id},
        status::State,
    },
    i18n::{Catalog, LOCALES},
    repairs::Resolved,
};

/// If a paste has several errors, the one that comes first here is the answer. A server's reply says more than
/// a socket error, which says more than the exception that a client wraps around it.
const FILES: [&str; 5] = [
    include_str!("../../../pastes/nodes.toml"),
    include_str!("../../../pastes/info.toml"),
    include_str!("../../../pastes/errors.toml"),
    include_str!("../../../pastes/commands.toml"),
    include_str!("../../../pastes/clients.toml"),
];

pub(super) static RULES: LazyLock<Vec<Rule>> = LazyLock::new(|| {
    let parse =
        |text| toml::from_str::<File>(text).expect("the unit tests parse every embedded file");
    FILES.into_iter().flat_map(|text| parse(text).rule).collect()
});

static RULE_MESSAGES: Catalog = Catalog::new(&LOCALES, "pastes");

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    rule: Vec<Rule>,
}

/// Something that a paste can show.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Rule {
    pub id: String,
    /// Two digits, or empty.
    #[serde(default)]
    lesson: String,
    /// The state of the cluster that a match proves.
    state: State,
    #[serde(default)]
    flags: Vec<Flag>,
    /// The error texts that trigger the rule; see `errors`. Other rules are triggered by code.
    #[serde(default)]
    pub patterns: Vec<String>,
    /// How well a match supports the `cause` attribute of the rule's message.
    #[serde(default)]
    certainty: Certainty,
    /// The IDs of possible causes.
    #[serde(default)]
    candidates: Vec<String>,
    /// The rule that supplies the cause, the candidates and the default advice.
    inherits: Option<String>,
}

/// How a finding relates to others in the same paste.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Flag {
    /// The view of a server that cannot reach a majority.
    Isolated,
    /// Reports no problem, and is omitted next to a finding that does.
    Healthy,
    /// A count from `CLUSTER INFO`, omitted next to a list of nodes that shows as much.
    Summary,
    /// An error such as "Connection refused", which counts only near a mention of Redis or a client.
    Generic,
    /// An exception that is reported together with the cause inside it.
    Wrapper,
    /// A wrapper that is only quoted next to its cause, because its own sentence adds nothing.
    Vague,
}

impl Rule {
    fn by_id(id: &str) -> &'static Self {
        let rule = RULES.iter().find(|rule| rule.id == id);
        rule.expect("IDs come from the code and the rule files, never from a paste")
    }

    pub fn has_flag(&self, flag: Flag) -> bool {
        self.flags.contains(&flag)
    }

    fn message(&self, attribute: &str) -> String {
        format!("{}.{attribute}", message_id(&self.id))
    }
}

/// A match of a rule, not yet translated.
#[derive(Clone, Debug)]
pub(super) struct Finding {
    pub rule: &'static Rule,
    pub values: Vec<(&'static str, String)>,
    pub proof: Vec<QuotedLine>,
    /// The server that gave the output; empty if the paste does not say.
    pub seen_by: String,
    /// The client's exception around this error.
    pub wrapper: Option<Box<Self>>,
}

impl Finding {
    pub fn new(id: &str) -> Self {
        Self::from_rule(Rule::by_id(id))
    }

    pub const fn from_rule(rule: &'static Rule) -> Self {
        Self { rule, values: Vec::new(), proof: Vec::new(), seen_by: String::new(), wrapper: None }
    }

    #[must_use]
    pub fn with(mut self, name: &'static str, value: &(impl ToString + ?Sized)) -> Self {
        self.values.push((name, value.to_string()));
        self
    }

    pub fn value(&self, name: &str) -> Option<&str> {
        self.values.iter().find(|(key, _)| *key == name).map(|(_, value)| value.as_str())
    }

    pub const fn state(&self) -> State {
        self.rule.state
    }

    /// The part of the status line that follows the state.
    pub fn reason(&self, lang: Lang) -> Option<String> {
        Some(self.format(lang, &self.rule.message("status"))?.text)
    }

    pub fn answer(&self, lang: Lang) -> Answer {
        let rule = self.rule;
        let base = rule.inherits.as_deref().map_or(rule, Rule::by_id);
        let mut answer = Answer::default();
        // Procedures are listed in the order in which the texts are formatted, so advice goes first.
        let mut text = |id: String| {
            let resolved = self.format(lang, &id)?;
            answer.add_repairs(resolved.ids);
            Some(resolved.text)
        };
        let advice = text(rule.message("advice")).or_else(|| text(base.message("advice")));
        let candidate = |id| {
            let cause = text(format!("candidate-{id}.cause"))?;
            Some(Candidate { cause, check: text(format!("candidate-{id}.check"))? })
        };
        let candidates: Vec<Candidate> = base.candidates.iter().filter_map(candidate).collect();
        let undecided = || (!candidates.is_empty()).then(|| MESSAGES.text(lang, "paste-undecided"));
        let why = text(base.message("cause")).or_else(undecided);
        let mut what = text(rule.message("what")).unwrap_or_default();
        let mut proof = self.proof.clone();
        if let Some(wrapper) = &self.wrapper {
            if !wrapper.rule.has_flag(Flag::Vague) {
                let outer = wrapper.answer(lang).what.text;
                what =
                    MESSAGES.format(lang, "paste-wrapped", &[("outer", &outer), ("inner", &what)]);
            }
            proof.splice(..0, wrapper.proof.iter().cloned());
            proof.dedup_by_key(|line| line.number);
        }
        Answer {
            id: rule.id.clone(),
            what: Sentence { text: what, proof },
            why: Sentence { text: why.unwrap_or_default(), proof: Vec::new() },
            certainty: base.certainty,
            candidates,
            advice: Sentence { text: advice.unwrap_or_default(), proof: Vec::new() },
            lesson: rule.lesson.clone(),
            ..answer
        }
    }

    /// `None` if there is no such message. A missing value does not suppress the sentence.
    fn format(&self, lang: Lang, id: &str) -> Option<Resolved> {
        let value =
            |name: &str| Some(self.value(name).map_or_else(|| format!("{{{name}}}"), String::from));
        format_with(&RULE_MESSAGES, lang, id, &value)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn the_rules_use_exactly_the_messages_of_the_catalog() {
        let mut used = BTreeSet::new();
        for rule in RULES.iter() {
            let optional = [rule.message("status"), rule.message("advice")];
            used.extend(optional.into_iter().filter(|id| RULE_MESSAGES.contains(id)));
            used.extend((rule.certainty != Certainty::Undecided).then(|| rule.message("cause")));
            assert!(used.insert(rule.message("what")), "{} is defined twice", rule.id);
            for id in &rule.candidates {
                used.extend([format!("candidate-{id}.cause"), format!("candidate-{id}.check")]);
            }
        }
        let defined = BTreeSet::from_iter(RULE_MESSAGES.ids());
        assert_eq!(Vec::from_iter(used.symmetric_difference(&defined)), [""; 0]);
    }

    #[test]
    fn every_finding_says_what_is_wrong_and_what_to_do() {
        for rule in RULES.iter() {
            let finding = Finding::from_rule(rule);
            let answer = finding.answer(Lang::En);
            assert!(!answer.what.text.is_empty() && !answer.advice.text.is_empty(), "{}", rule.id);
            assert!(!format!("{answer:?}").contains("[repair:"), "{answer:?}");
            let is_error = !rule.patterns.is_empty() && finding.state() == State::Unknown;
            assert!(is_error || finding.reason(Lang::En).is_some(), "{}", rule.id);
        }
    }

    #[test]
    fn a_hash_tag_in_a_message_keeps_its_braces() {
        let answer = Finding::new("error.crossslot").answer(Lang::En);
        assert!(answer.advice.text.contains("{user:7}"), "{answer:?}");
    }
}
