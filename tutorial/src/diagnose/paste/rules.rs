//! What is said about a finding? The words are data: `tutorial/pastes/*.txt`.
//!
//! ```text
//! finding error.unassigned 03 down
//!   text CLUSTERDOWN Hash slot not served
//!   state en a slot has no owner.
//!   what en The server knows no owner for the slot of this key.
//!   causes never-created owner-forgotten
//!   do en Follow [repair:cover-slots].
//! ```
//!
//! A `finding` has an ID, a lesson (`-` for none), the state that it proves, and flags. `text` lines are the
//! error texts that lead to it (see `errors`). `state` ends the first line, and `state-one` replaces it when
//! `{n}` is 1. `shown` is a cause that the text proves, `likely` one that it does not; `causes` names `cause`
//! blocks, each with a `say` and a `check`. `like ID` takes the causes and the advice of another finding. A
//! `phrase` has only a `say`.

use std::sync::LazyLock;

use crate::{
    Lang,
    diagnose::{
        logs::{Answer, Candidate, Certainty, Proof, Sentence},
        status::State,
    },
    repairs,
};

/// Of several errors in one paste, the one that comes first here is the answer: a server's own words say more
/// than a socket error, and that says more than the exception that a client wraps around it.
const SOURCES: [&str; 7] = [
    include_str!("../../../pastes/phrases.txt"),
    include_str!("../../../pastes/causes.txt"),
    include_str!("../../../pastes/nodes.txt"),
    include_str!("../../../pastes/info.txt"),
    include_str!("../../../pastes/errors.txt"),
    include_str!("../../../pastes/commands.txt"),
    include_str!("../../../pastes/clients.txt"),
];

pub(super) static RULES: LazyLock<Vec<Rule>> = LazyLock::new(parse);

/// One block of the files.
#[derive(Debug, Default)]
pub(super) struct Rule {
    kind: &'static str,
    pub id: &'static str,
    /// Lesson, state and flags.
    header: Vec<&'static str>,
    pub texts: Vec<&'static str>,
    causes: Vec<&'static str>,
    like: Option<&'static str>,
    /// Key, language, words.
    sentences: Vec<(&'static str, &'static str, &'static str)>,
}

impl Rule {
    pub fn has_flag(&self, flag: &str) -> bool {
        self.header.iter().skip(2).any(|word| *word == flag)
    }

    fn sentence(&self, key: &str, lang: Lang) -> Option<&'static str> {
        let of = |lang: Lang| self.sentences.iter().find(|it| (it.0, it.1) == (key, lang.id()));
        of(lang).or_else(|| of(Lang::FIRST)).map(|(_, _, words)| *words)
    }
}

/// Something that a paste shows, in no language yet.
#[derive(Clone, Debug)]
pub(super) struct Finding {
    pub rule: &'static Rule,
    pub values: Vec<(&'static str, String)>,
    pub proof: Vec<Proof>,
    /// The server that gave the output; empty if the paste does not say.
    pub seen_by: String,
    /// The client's exception around this error.
    pub wrapper: Option<Box<Self>>,
}

impl Finding {
    pub fn new(id: &str) -> Self {
        Self::of(find("finding", id))
    }

    pub const fn of(rule: &'static Rule) -> Self {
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

    pub fn state(&self) -> State {
        match self.rule.header.get(1).copied() {
            Some("down") => State::Down,
            Some("degraded") => State::Degraded,
            Some("up") => State::Up,
            _ => State::Unknown,
        }
    }

    /// What the first line says after the state.
    pub fn reason(&self, lang: Lang) -> Option<String> {
        let one = self.rule.sentence("state-one", lang).filter(|_| self.value("n") == Some("1"));
        one.or_else(|| self.rule.sentence("state", lang)).map(|words| fill(words, &self.values))
    }

    pub fn answer(&self, lang: Lang) -> Answer {
        let advice = self.rule.like.map_or(self.rule, |id| find("finding", id));
        let mut ids: Vec<String> = Vec::new();
        // Markers are resolved before the user's text is filled in, so that it cannot add any.
        let mut say = |rule: &Rule, key: &str| {
            let resolved = repairs::resolve(rule.sentence(key, lang)?, lang);
            for id in resolved.ids {
                if !ids.contains(&id) {
                    ids.push(id);
                }
            }
            Some(fill(&resolved.text, &self.values))
        };
        let next = say(self.rule, "do").or_else(|| say(advice, "do")).unwrap_or_default();
        let causes = advice.causes.iter().map(|id| find("cause", id));
        let candidates: Vec<Candidate> = causes
            .filter_map(|it| Some(Candidate { cause: say(it, "say")?, check: say(it, "check")? }))
            .collect();
        let (certainty, why) = match (say(advice, "shown"), say(advice, "likely")) {
            (Some(why), _) => (Certainty::Shown, why),
            (None, Some(why)) => (Certainty::Likely, why),
            (None, None) if candidates.is_empty() => (Certainty::Undecided, String::new()),
            (None, None) => (Certainty::Undecided, phrase(lang, "undecided", &[])),
        };
        let mut what = say(self.rule, "what").unwrap_or_default();
        let mut proof = self.proof.clone();
        if let Some(wrapper) = &self.wrapper {
            if !wrapper.rule.has_flag("vague") {
                let outer = wrapper.answer(lang).what.text;
                what = phrase(lang, "wrapped", &[("outer", outer), ("inner", what)]);
            }
            proof.splice(..0, wrapper.proof.iter().cloned());
            proof.dedup_by_key(|line| line.number);
        }
        let lesson = self.rule.header.first().copied().unwrap_or_default();
        Answer {
            id: self.rule.id.into(),
            what: Sentence { text: what, proof },
            why: Sentence { text: why, proof: Vec::new() },
            certainty,
            candidates,
            next: Sentence { text: next, proof: Vec::new() },
            repairs: ids,
            lesson: lesson.trim_start_matches('-').into(),
        }
    }
}

/// A `phrase` with its gaps filled.
pub(super) fn phrase(lang: Lang, id: &str, values: &[(&str, String)]) -> String {
    fill(find("phrase", id).sentence("say", lang).unwrap_or_default(), values)
}

fn find(kind: &str, id: &str) -> &'static Rule {
    let rule = RULES.iter().find(|rule| (rule.kind, rule.id) == (kind, id));
    rule.expect("IDs come from the code and the rule files, never from a paste")
}

/// Fills `{name}` in one pass, so that braces in a value stay text. Other braces stay too: `{user:7}`.
fn fill(words: &str, values: &[(&str, String)]) -> String {
    let mut pieces = words.split('{');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let gap = piece.split_once('}').and_then(|(name, rest)| {
            values.iter().find(|(key, _)| *key == name).map(|(_, value)| (value.as_str(), rest))
        });
        text.extend(<[&str; 2]>::from(gap.unwrap_or(("{", piece))));
    }
    text
}

fn parse() -> Vec<Rule> {
    let mut rules: Vec<Rule> = Vec::new();
    let lines = SOURCES.into_iter().flat_map(str::lines);
    for line in lines.filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (key, rest) = line.trim_start().split_once(' ').unwrap_or((line, ""));
        let (first, words) = rest.split_once(' ').unwrap_or((rest, ""));
        match (rules.last_mut().filter(|_| line.starts_with(' ')), key) {
            (None, _) => {
                let header = words.split_whitespace().collect();
                rules.push(Rule { kind: key, id: first, header, ..Rule::default() });
            }
            (Some(rule), "text") => rule.texts.push(rest),
            (Some(rule), "causes") => rule.causes.extend(rest.split(' ')),
            (Some(rule), "like") => rule.like = Some(rest),
            (Some(rule), _) => rule.sentences.push((key, first, words)),
        }
    }
    rules
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn every_sentence_has_both_languages_with_the_same_gaps_and_procedures() {
        let marks = |words: &'static str| -> BTreeSet<&str> {
            let gaps = words.split('{').skip(1).filter_map(|it| it.split('}').next());
            gaps.chain(words.split("[repair:").skip(1).filter_map(|it| it.split(']').next()))
                .collect()
        };
        for rule in RULES.iter() {
            for (key, ..) in &rule.sentences {
                let [en, zh] = [Lang::En, Lang::Zh].map(|lang| {
                    let mut all = rule.sentences.iter();
                    let found = all.find(|it| (it.0, it.1) == (*key, lang.id()));
                    found.unwrap_or_else(|| panic!("{} {key} lacks {lang:?}", rule.id)).2
                });
                assert_eq!(marks(en), marks(zh), "{} {key}", rule.id);
            }
        }
    }

    #[test]
    fn every_finding_says_what_is_wrong_and_what_to_do() {
        let mut ids = BTreeSet::new();
        for rule in RULES.iter().filter(|rule| rule.kind == "finding") {
            assert!(ids.insert(rule.id), "{} is there twice", rule.id);
            let finding = Finding::of(rule);
            let answer = finding.answer(Lang::En);
            assert!(!answer.what.text.is_empty() && !answer.next.text.is_empty(), "{}", rule.id);
            assert!(!format!("{answer:?}").contains("[repair:"), "{answer:?}");
            let is_error = !rule.texts.is_empty() && finding.state() == State::Unknown;
            assert!(is_error || finding.reason(Lang::En).is_some(), "{}", rule.id);
        }
    }

    #[test]
    fn a_value_is_never_filled_in_again() {
        let values = [("a", "{b}".to_owned()), ("b", "2".to_owned())];
        assert_eq!(fill("{a} {b} {user:7}", &values), "{b} 2 {user:7}");
    }
}
