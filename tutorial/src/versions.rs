//! Facts that differ between versions of Redis and Valkey.
//!
//! `versions/facts.toml` lists them, and `locales/<language>/facts.ftl` has their text. A text links
//! to a fact by its id, as in `[text](fact:forget)`, and the parser rejects an unknown id.

use std::{collections::BTreeSet, fmt};

use serde::{Deserialize, Deserializer, Serialize, de};
use slotscope_core::{config::Version as Like, explain::REASON_IDS};
use toml::Spanned;

use crate::{
    Lang,
    i18n::{Catalog, LOCALES},
};

static MESSAGES: Catalog = Catalog::new(&LOCALES, "facts");

/// An error in `versions/facts.toml`, or in a link to a fact.
#[derive(Debug, thiserror::Error)]
pub enum FactError {
    /// The TOML is malformed at this line.
    #[error("versions/facts.toml:{0}: {message}", message = .1.message())]
    Syntax(usize, Box<toml::de::Error>),
    /// The fact at this line has the id of an earlier one.
    #[error("versions/facts.toml:{0}: this fact is there already")]
    DuplicateId(usize),
    /// The fact at this line names a release twice.
    #[error("versions/facts.toml:{0}: the fact has a case for this version already")]
    DuplicateRelease(usize),
    /// The fact at this line names an unknown decision in `cards`.
    #[error("versions/facts.toml:{0}: no decision is called `{1}`")]
    UnknownDecision(usize, String),
    /// A case of the fact at this line has no text.
    #[error("versions/facts.toml:{0}: locales/en/facts.ftl has no message `{1}`")]
    MissingMessage(usize, String),
    /// No fact has this id.
    #[error("versions/facts.toml has no fact `{0}`")]
    UnknownFact(String),
}

/// A program that runs clusters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Program {
    Redis,
    Valkey,
}

impl fmt::Display for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Redis => "Redis",
            Self::Valkey => "Valkey",
        })
    }
}

/// A version: `7.2`, or `9`, which is 9.0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Version(u8, u8);

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self(major, 0) => write!(f, "{major}"),
            Self(major, minor) => write!(f, "{major}.{minor}"),
        }
    }
}

/// A release of a program, such as `Valkey 9`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Release {
    program: Program,
    /// `None` is the program's first release.
    version: Option<Version>,
}

impl Release {
    fn parse(text: &str) -> Option<Self> {
        let mut parts = text.split_whitespace();
        let program = match parts.next()? {
            "Redis" => Program::Redis,
            "Valkey" => Program::Valkey,
            _ => return None,
        };
        let Some(version) = parts.next() else { return Some(Self { program, version: None }) };
        let (major, minor) = version.split_once('.').unwrap_or((version, "0"));
        let version = Some(Version(major.parse().ok()?, minor.parse().ok()?));
        parts.next().is_none().then_some(Self { program, version })
    }

    /// The real release that a value of `slotscope-like` was compared with.
    const fn emulated_by(like: Like) -> Self {
        let (program, version) = match like {
            Like::Slotscope | Like::Redis7 => (Program::Redis, Version(7, 0)),
            Like::Redis8 => (Program::Redis, Version(8, 8)),
            Like::Valkey9 => (Program::Valkey, Version(9, 1)),
        };
        Self { program, version: Some(version) }
    }
}

impl<'de> Deserialize<'de> for Release {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Self::parse(&String::deserialize(deserializer)?)
            .ok_or_else(|| de::Error::custom("a version expected, as `Redis 7.2` or `Valkey`"))
    }
}

/// A fact that depends on the version.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Fact {
    /// The id, such as `forget`.
    pub id: String,
    /// The ids of the decisions whose Why cards show the fact.
    #[serde(default)]
    pub cards: Vec<String>,
    /// For each behaviour, the releases that introduced it. Oldest first.
    cases: Vec<Vec<Release>>,
}

/// A fact in one language, as the page fetches it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalizedFact {
    /// Its id.
    pub id: String,
    /// See [`Fact::lines`].
    pub lines: Vec<String>,
    /// See [`Fact::cards`].
    pub cards: Vec<String>,
    /// For each of [`Like::ALL`], the index of the line that applies.
    line_by_version: Vec<usize>,
}

impl LocalizedFact {
    /// The line that applies to this version.
    #[must_use]
    pub fn line_for(&self, like: Like) -> &str {
        let line = self.line_by_version.get(like as usize).and_then(|index| self.lines.get(*index));
        line.map_or("", String::as_str)
    }

    /// Whether `lines` includes all lines of this fact.
    #[must_use]
    pub fn is_contained_in(&self, lines: &[String]) -> bool {
        self.lines.iter().all(|line| lines.contains(line))
    }
}

impl Fact {
    /// The fact in the language with this id.
    #[must_use]
    pub fn localize(&self, lang: &str) -> LocalizedFact {
        LocalizedFact {
            id: self.id.clone(),
            lines: self.lines(lang),
            cards: self.cards.clone(),
            line_by_version: Like::ALL
                .map(|like| self.case_index(Release::emulated_by(like)))
                .into(),
        }
    }

    /// One line for each case: `Redis before 7.2: …`.
    #[must_use]
    pub fn lines(&self, lang: &str) -> Vec<String> {
        let lang = Lang::of_id(lang).unwrap_or_default();
        let line = |(versions, text): (String, String)| {
            MESSAGES.format(lang, "line", &[("versions", &versions), ("text", &text)])
        };
        self.cases(lang).map(line).collect()
    }

    /// What the fact is about.
    #[must_use]
    pub fn title(&self, lang: Lang) -> String {
        MESSAGES.text(lang, &self.id)
    }

    /// For each case, the versions that it applies to and their behaviour.
    pub fn cases(&self, lang: Lang) -> impl Iterator<Item = (String, String)> {
        self.cases.iter().map(move |case| {
            (self.format_versions(case, lang), MESSAGES.text(lang, &self.message_id(case)))
        })
    }

    /// The index of the case that applies to a release.
    fn case_index(&self, release: Release) -> usize {
        (self.cases.iter().enumerate())
            .flat_map(|(index, case)| case.iter().map(move |since| (*since, index)))
            .filter(|(since, _)| since.program == release.program && *since <= release)
            .max()
            .map_or(0, |(_, index)| index)
    }

    /// The Fluent id of a case, such as `forget.redis-7-2`.
    fn message_id(&self, case: &[Release]) -> String {
        let attribute = case.first().map(|Release { program, version }| match version {
            Some(version) => format!("{program}-{version}"),
            None => program.to_string(),
        });
        format!("{}.{}", self.id, attribute.unwrap_or_default().to_lowercase().replace('.', "-"))
    }

    /// The versions that a case applies to: `Redis before 7.2, Valkey before 9`.
    fn format_versions(&self, case: &[Release], lang: Lang) -> String {
        let range = |since: &Release| {
            let to = (self.cases.iter().flatten())
                .filter(|later| later.program == since.program && *later > since)
                .filter_map(|later| later.version)
                .min();
            let id = match (since.version, to) {
                (None, None) => "versions-all",
                (None, Some(_)) => "versions-before",
                (Some(_), None) => "versions-since",
                (Some(_), Some(_)) => "versions-between",
            };
            let [from, to] =
                [since.version, to].map(|end| end.map(|v| v.to_string()).unwrap_or_default());
            MESSAGES.format(lang, id, &[("program", &since.program), ("from", &from), ("to", &to)])
        };
        let join = |list: String, next: String| {
            MESSAGES.format(lang, "version-list", &[("list", &list), ("next", &next)])
        };
        case.iter().map(range).reduce(join).unwrap_or_default()
    }
}

/// All facts, in the order of their file.
///
/// # Errors
/// The first error in the file.
pub fn facts() -> Result<Vec<Fact>, FactError> {
    parse(include_str!("../versions/facts.toml"))
}

/// The fact with this id.
///
/// # Errors
/// There is no such fact, or the file has an error.
pub fn fact(id: &str) -> Result<Fact, FactError> {
    let found = facts()?.into_iter().find(|fact| fact.id == id);
    found.ok_or_else(|| FactError::UnknownFact(id.into()))
}

fn parse(text: &str) -> Result<Vec<Fact>, FactError> {
    #[derive(Deserialize)]
    #[serde(deny_unknown_fields)]
    struct File {
        fact: Vec<Spanned<Fact>>,
    }

    let line_at = |offset| 1 + text.bytes().take(offset).filter(|byte| *byte == b'\n').count();
    let file: File = toml::from_str(text).map_err(|error| {
        FactError::Syntax(line_at(error.span().unwrap_or_default().start), Box::new(error))
    })?;
    let mut facts: Vec<Fact> = Vec::new();
    for entry in file.fact {
        let (line, fact) = (line_at(entry.span().start), entry.into_inner());
        if facts.iter().any(|earlier| earlier.id == fact.id) {
            return Err(FactError::DuplicateId(line));
        }
        if let Some(id) = fact.cards.iter().find(|id| !REASON_IDS.contains(&id.as_str())) {
            return Err(FactError::UnknownDecision(line, id.clone()));
        }
        let mut releases = BTreeSet::new();
        for case in &fact.cases {
            if !case.iter().all(|release| releases.insert(*release)) {
                return Err(FactError::DuplicateRelease(line));
            }
            let id = fact.message_id(case);
            if !MESSAGES.contains(&id) {
                return Err(FactError::MissingMessage(line, id));
            }
        }
        facts.push(fact);
    }
    Ok(facts)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn with_cases(cases: &str) -> Fact {
        toml::from_str(&format!("id = 'moves'\ncases = [{cases}]")).unwrap()
    }

    #[test]
    fn every_fact_covers_every_version() {
        let facts = facts().unwrap();
        assert!(facts.len() > 3);
        for fact in facts {
            assert!(fact.id.bytes().all(|b| b.is_ascii_lowercase() || b == b'-'), "{}", fact.id);
            assert!(MESSAGES.contains(&fact.id), "`{}` has no title", fact.id);
            assert!(fact.lines("en").len() > 1, "`{}` is the same everywhere", fact.id);
            for program in [Program::Redis, Program::Valkey] {
                let has_first = fact.cases.concat().contains(&Release { program, version: None });
                assert!(has_first, "`{}` does not say what the first {program} does", fact.id);
            }
        }
    }

    #[test]
    fn a_case_applies_until_the_next_one_of_its_program() {
        let moves = with_cases("['Redis', 'Valkey'], ['Redis 7.2'], ['Redis 8.4', 'Valkey 9']");
        let versions = |case: usize, lang| moves.format_versions(&moves.cases[case], lang);
        assert_eq!(versions(0, Lang::En), "Redis before 7.2, Valkey before 9");
        assert_eq!(versions(1, Lang::En), "Redis since 7.2, before 8.4");
        assert_eq!(versions(2, Lang::En), "Redis since 8.4, Valkey since 9");
        assert_eq!(versions(1, Lang::Zh), "Redis 7.2 起、8.4 之前");
    }

    #[test]
    fn a_server_gets_the_latest_case_up_to_its_version() {
        let moves = with_cases(
            "['Redis', 'Valkey'], ['Redis 7.2', 'Valkey 9.1'], ['Redis 8.4'], ['Redis 9', 'Valkey 9.2']",
        );
        assert_eq!(
            Like::ALL.map(|like| moves.case_index(Release::emulated_by(like))),
            [0, 0, 2, 1]
        );
        let forget = fact("forget").unwrap().localize("zh");
        assert!(forget.line_for(Like::Redis8).starts_with("Redis 7.2 起、Valkey 各版本：只在"));
    }

    #[test]
    fn an_error_has_its_line_and_cause() {
        for (rest, line, cause) in [
            ("cases = [['Redis 3']]", 2, "no message `forget.redis-3`"),
            ("cases = [['Redis'], ['Redis']]", 2, "this version already"),
            ("cases = [['redis seven']]", 4, "a version expected"),
            ("cases = []\n[[fact]]\ncases = []", 5, "missing field `id`"),
            ("cases = []\n[[fact]]\nid = 'forget'\ncases = []", 5, "there already"),
            ("cases = []\ncards = ['vote.granted', 'vote.sold']", 2, "`vote.sold`"),
        ] {
            let error =
                parse(&format!("\n[[fact]]\nid = 'forget'\n{rest}")).unwrap_err().to_string();
            assert!(error.starts_with(&format!("versions/facts.toml:{line}: ")), "{error}");
            assert!(error.contains(cause), "{error}");
        }
    }
}
