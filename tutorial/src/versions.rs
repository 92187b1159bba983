//! What is not the same on every server? Facts with the versions on which they are so.
//!
//! The data is `versions/facts.txt`; its head says how a fact is written. Texts name a fact by its id,
//! `[words](fact:forget)`, and the parser refuses an id that is not there.

use core::fmt;

use serde::{Deserialize, Serialize};
use slotscope_core::{config::Version as Like, explain::REASON_IDS};

const FACTS: &str = include_str!("../versions/facts.txt");

/// A program that runs clusters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Program {
    /// Redis.
    Redis,
    /// Valkey.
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
pub struct Version(pub u8, pub u8);

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self(major, 0) => write!(f, "{major}"),
            Self(major, minor) => write!(f, "{major}.{minor}"),
        }
    }
}

/// Where something begins to be so: at a version of a program, or `None`: at its first one.
pub type Since = (Program, Option<Version>);

/// What is so on some versions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// Since when; it ends at the next row of the same program.
    pub since: Vec<Since>,
    /// In English.
    pub en: &'static str,
    /// In Chinese.
    pub zh: &'static str,
}

/// A fact that depends on the version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact {
    /// Its id: `forget`.
    pub id: &'static str,
    /// What is so where, older versions first.
    pub rows: Vec<Row>,
    /// The ids of the decisions that depend on it: their cards show it.
    pub cards: Vec<&'static str>,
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
    /// Which line holds for each of [`Like::ALL`].
    places: Vec<usize>,
}

impl LocalizedFact {
    /// The line that holds for these servers.
    #[must_use]
    pub fn on(&self, like: Like) -> &str {
        let line = self.places.get(like as usize).and_then(|at| self.lines.get(*at));
        line.map_or("", String::as_str)
    }

    /// Whether it was written into a text that has these lines.
    #[must_use]
    pub fn is_among(&self, lines: &[String]) -> bool {
        self.lines.iter().all(|line| lines.contains(line))
    }
}

/// The release that stands for a server to behave like: that with which it was compared.
const fn release(like: Like) -> (Program, Version) {
    match like {
        Like::Slotscope | Like::Redis7 => (Program::Redis, Version(7, 0)),
        Like::Redis8 => (Program::Redis, Version(8, 8)),
        Like::Valkey9 => (Program::Valkey, Version(9, 1)),
    }
}

impl Fact {
    /// In one language.
    #[must_use]
    pub fn told(&self, lang: &str) -> LocalizedFact {
        let place = |like: Like| {
            let (program, version) = release(like);
            let rows = self.rows.iter().enumerate();
            let all = rows.flat_map(|(at, row)| row.since.iter().map(move |since| (*since, at)));
            let begun = all.filter(|((of, since), _)| *of == program && *since <= Some(version));
            begun.max().map_or(0, |(_, at)| at)
        };
        LocalizedFact {
            id: self.id.into(),
            lines: self.lines(lang),
            cards: self.cards.iter().map(|id| (*id).into()).collect(),
            places: Like::ALL.map(place).into(),
        }
    }

    /// One line for each row: `Redis before 7.2: …`.
    #[must_use]
    pub fn lines(&self, lang: &str) -> Vec<String> {
        let line = |row: &Row| {
            let on = row.since.iter().map(|since| self.range(*since, lang));
            let on: Vec<String> = on.collect();
            match lang {
                "zh" => format!("{}：{}", on.join("、"), row.zh),
                _ => format!("{}: {}", on.join(", "), row.en),
            }
        };
        self.rows.iter().map(line).collect()
    }

    /// From where to where: `Redis before 7.2`.
    fn range(&self, (program, from): Since, lang: &str) -> String {
        let all = self.rows.iter().flat_map(|row| &row.since);
        let later = all.filter(|(of, since)| *of == program && *since > from);
        let to = later.filter_map(|(_, since)| *since).min();
        match (lang, from, to) {
            ("zh", None, None) => format!("{program} 各版本"),
            (_, None, None) => format!("{program} (all versions)"),
            ("zh", None, Some(to)) => format!("{program} {to} 之前"),
            ("zh", Some(from), None) => format!("{program} {from} 起"),
            ("zh", Some(from), Some(to)) => format!("{program} {from} 起、{to} 之前"),
            (_, None, Some(to)) => format!("{program} before {to}"),
            (_, Some(from), None) => format!("{program} since {from}"),
            (_, Some(from), Some(to)) => format!("{program} since {from}, before {to}"),
        }
    }
}

/// All facts, in the order of their file.
///
/// # Errors
/// The first line of it that cannot be read.
pub fn facts() -> Result<Vec<Fact>, String> {
    read(FACTS)
}

/// The fact with this id.
///
/// # Errors
/// There is none, or the file cannot be read.
pub fn fact(id: &str) -> Result<Fact, String> {
    let found = facts()?.into_iter().find(|fact| fact.id == id);
    found.ok_or_else(|| format!("versions/facts.txt has no fact `{id}`"))
}

fn read(text: &'static str) -> Result<Vec<Fact>, String> {
    let mut facts: Vec<Fact> = Vec::new();
    let rows = (1..).zip(text.lines()).filter(|(_, row)| !row.is_empty() && !row.starts_with('#'));
    for (line, row) in rows {
        let wrong = |what: &str| format!("versions/facts.txt:{line}: {what}");
        let fields: Vec<&str> = row.split('|').map(str::trim).collect();
        match (fields.as_slice(), facts.last_mut()) {
            ([row], Some(fact)) if row.starts_with("cards ") => {
                fact.cards.extend(row.split_whitespace().skip(1));
                if let Some(id) = fact.cards.iter().find(|id| !REASON_IDS.contains(id)) {
                    return Err(wrong(&format!("no decision is called `{id}`")));
                }
            }
            ([id], _) => {
                if facts.iter().any(|fact| fact.id == *id) {
                    return Err(wrong("this fact is there already"));
                }
                facts.push(Fact { id, rows: Vec::new(), cards: Vec::new() });
            }
            ([on, en, zh], Some(fact)) if !en.is_empty() && !zh.is_empty() => {
                let since: Option<Vec<Since>> = on.split(',').map(since).collect();
                let since =
                    since.ok_or_else(|| wrong("versions expected, as `Redis 7.2, Valkey`"))?;
                if since.iter().any(|one| fact.rows.iter().any(|row| row.since.contains(one))) {
                    return Err(wrong("the fact has a row for this version already"));
                }
                fact.rows.push(Row { since, en, zh });
            }
            _ => return Err(wrong("an id, or `versions | in English | in Chinese` expected")),
        }
    }
    Ok(facts)
}

/// `Valkey 9`
fn since(text: &str) -> Option<Since> {
    let mut words = text.split_whitespace();
    let program = match words.next()? {
        "Redis" => Program::Redis,
        "Valkey" => Program::Valkey,
        _ => return None,
    };
    let Some(version) = words.next() else { return Some((program, None)) };
    let (major, minor) = version.split_once('.').unwrap_or((version, "0"));
    let version = Version(major.parse().ok()?, minor.parse().ok()?);
    words.next().is_none().then_some((program, Some(version)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_fact_says_what_is_so_on_every_version() {
        let facts = facts().unwrap();
        assert!(facts.len() > 3);
        for fact in facts {
            assert!(fact.id.bytes().all(|b| b.is_ascii_lowercase() || b == b'-'), "{}", fact.id);
            assert!(fact.rows.len() > 1, "`{}` is the same everywhere", fact.id);
            for program in [Program::Redis, Program::Valkey] {
                let has_first = fact.rows.iter().any(|row| row.since.contains(&(program, None)));
                assert!(has_first, "`{}` does not say what the first {program} does", fact.id);
            }
        }
    }

    #[test]
    fn a_row_holds_until_the_next_one_of_its_program() {
        let text =
            "moves\nRedis, Valkey | a | 甲\nRedis 7.2 | b | 乙\nRedis 8.4, Valkey 9 | c | 丙\n";
        let fact = &read(text).unwrap()[0];
        let english = [
            "Redis before 7.2, Valkey before 9: a",
            "Redis since 7.2, before 8.4: b",
            "Redis since 8.4, Valkey since 9: c",
        ];
        assert_eq!(fact.lines("en"), english);
        assert_eq!(fact.lines("zh")[1], "Redis 7.2 起、8.4 之前：乙");
    }

    #[test]
    fn servers_get_the_last_row_that_has_begun_for_them() {
        let text = "moves\nRedis, Valkey | a | 甲\nRedis 7.2, Valkey 9.1 | b | 乙\n\
                    Redis 8.4 | c | 丙\nRedis 9, Valkey 9.2 | d | 丁\n";
        let told = read(text).unwrap()[0].told("en");
        assert_eq!(
            Like::ALL.map(|like| told.on(like).rsplit(' ').next().unwrap()),
            ["a", "a", "c", "b"]
        );
    }

    #[test]
    fn a_mistake_is_told_with_its_line() {
        for (text, line) in [
            ("a\nRedis | only English\n", 2),
            ("a\nRedis | b | 乙\nRedis | c | 丙\n", 3),
            ("a\nredis seven | b | 乙\n", 2),
            ("Redis | b | 乙\n", 1),
            ("a\n\na\n", 3),
            ("a\ncards vote.granted vote.sold\n", 2),
        ] {
            let said = read(text).unwrap_err();
            assert!(said.starts_with(&format!("versions/facts.txt:{line}: ")), "{said}");
        }
    }
}
