//! Which texts does a learner read? A file of an unknown kind under `tutorial/` is read line by line.

use std::sync::LazyLock;

use regex_lite::Regex;

use crate::{File, is_test_file, line_of};

/// What a passage is for, as far as its file's format says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A `do` sentence of `explain`. It cannot be declared to be no advice.
    Instruction,
    /// What happened, or why: `what` and `why` of `explain`, a drill's alert and cause. It may name a command.
    Report,
    /// A step of a sheet with its commands. It starts and stops throw-away servers all the time.
    LabStep,
    /// Anything else.
    Text,
}

/// A sentence, paragraph, message or step: a reference counts for the passage in which it stands.
pub struct Passage {
    pub line: usize,
    pub kind: Kind,
    pub text: String,
}

pub fn is_han(letter: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&letter)
}

/// The passages of a file; none if no learner reads it.
pub fn of(file: &File) -> Vec<Passage> {
    let path = file.path.as_str();
    let is_in = |folders: &[&str]| folders.iter().any(|folder| path.starts_with(folder));
    let is = |ends: &[&str]| ends.iter().any(|end| path.ends_with(end));
    if is_test_file(path) || is_in(&["tutorial/repairs/"]) || catalog(path) == Some("repairs") {
        Vec::new()
    } else if is(&[".rs"]) {
        // The rest of the core writes the replies and log lines of a server, word for word.
        let speaks = is_in(&["native/src/", "tutorial/src/", "web/", "core/src/client/"]);
        if speaks { messages(&file.text) } else { Vec::new() }
    } else if is(&[".ftl"]) {
        fluent(&file.text, catalog(path))
    } else if is(&[".toml"]) && is_in(&["tutorial/logs/", "tutorial/pastes/"]) {
        // These hold only patterns and conditions.
        Vec::new()
    } else if !is_in(&["tutorial/", "web/locales/"])
        || is(&["/README.md", "/Cargo.toml", "/plan.txt", ".run", ".svg", "/screens.txt"])
    {
        Vec::new()
    } else if is(&[".md"]) {
        markdown(&file.text)
    } else if is(&["/hands.txt", "lessons/start.txt", "lessons/stop.txt"]) {
        sheet(&file.text)
    } else {
        // In these, the rows without a language are patterns, or plans for the simulator.
        let has_code = is(&[".txt"]) && is_in(&["tutorial/situations/"]);
        rows(&file.text, has_code)
    }
}

/// `pastes`, for `tutorial/locales/en/pastes/nodes.ftl`.
fn catalog(path: &str) -> Option<&str> {
    path.strip_prefix("tutorial/locales/")?.split(['/', '.']).nth(1)
}

/// Each line of each message, attribute and variant.
fn fluent(text: &str, catalog: Option<&str>) -> Vec<Passage> {
    static PREFIX: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"^(?:([\w-]+| +\.[\w-]+) *=| +\*?\[[\w-]+\])? *").unwrap());
    let (mut passages, mut kind) = (Vec::new(), Kind::Text);
    for (line, row) in (1..).zip(text.lines()).filter(|(_, row)| !row.starts_with('#')) {
        let prefix = PREFIX.captures(row).unwrap();
        if let (Some(name), Some("log-rules" | "pastes")) = (prefix.get(1), catalog) {
            kind = match name.as_str().trim() {
                ".advice" | ".check" => Kind::Instruction,
                name if name.starts_with("advice-") => Kind::Instruction,
                ".what" | ".why" => Kind::Report,
                _ => Kind::Text,
            };
        }
        passages.push(Passage { line, kind, text: row[prefix[0].len()..].to_owned() });
    }
    passages
}

fn rows(text: &str, has_code: bool) -> Vec<Passage> {
    static PREFIX: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"^(?:(\S+) )?(?:en|zh) |^[\w-]+ = ").unwrap());
    let passage = |(line, row): (usize, &str)| {
        let prefix = PREFIX.captures(row.trim());
        if row.starts_with('#') || has_code && prefix.is_none() {
            return None;
        }
        let kind = match prefix.as_ref().and_then(|it| it.get(1)).map(|key| key.as_str()) {
            Some("what" | "why") => Kind::Report,
            _ => Kind::Text,
        };
        let text = row.trim()[prefix.map_or(0, |it| it[0].len())..].to_owned();
        Some(Passage { line, kind, text })
    };
    (1..).zip(text.lines()).filter_map(passage).collect()
}

/// Paragraphs, items of lists, and the rows of blocks that teach a rule. The other rows are buttons, questions
/// and tasks, which play in the simulator.
fn markdown(text: &str) -> Vec<Passage> {
    // What a task says about the reader's run.
    static OUTCOME: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"\[[^\]\n]*\]\(<if:").unwrap());
    let text = OUTCOME.replace_all(text, "");
    let mut all: Vec<Passage> = Vec::new();
    let (mut block, mut kind, mut continues) = (None, Kind::Text, false);
    for (line, row) in (1..).zip(text.lines()) {
        let follows_paragraph = std::mem::take(&mut continues);
        if let Some(name) = row.strip_prefix("```") {
            block = block.xor(Some(name));
        } else if let Some("do" | "gate" | "check" | "doors" | "sort" | "album" | "times") = block {
            let taught = ["rule: ", "learned: "].iter().find_map(|key| row.strip_prefix(key));
            all.extend(taught.map(|text| Passage { line, kind, text: text.to_owned() }));
        } else if row.starts_with('#') && block.is_none() {
            let is_report = ["{#page", "{#cause"].iter().any(|id| row.contains(id));
            kind = if is_report { Kind::Report } else { Kind::Text };
        } else if !row.is_empty() {
            continues = true;
            match all.last_mut().filter(|_| follows_paragraph && !row.starts_with('-')) {
                Some(paragraph) => paragraph.text.extend([" ", row]),
                None => all.push(Passage { line, kind, text: row.trim_start_matches("- ").into() }),
            }
        }
    }
    all
}

/// Each step in each language, with its commands.
fn sheet(text: &str) -> Vec<Passage> {
    let mut all: Vec<Passage> = Vec::new();
    let mut step = 0;
    for (line, row) in (1..).zip(text.lines()) {
        match row.split_once(' ') {
            Some((lang @ ("en" | "zh"), words)) => {
                step = if lang == "en" { all.len() } else { step };
                all.push(Passage { line, kind: Kind::LabStep, text: words.to_owned() });
            }
            Some(("$", command)) => {
                for passage in &mut all[step..] {
                    passage.text.extend([" $ ", command]);
                }
            }
            _ => {}
        }
    }
    all
}

/// The string literals of a program that are sentences.
fn messages(source: &str) -> Vec<Passage> {
    static TOKEN: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r##"//[^\n]*|'\\?"'|(?s:r#".*?"#)|"(?s:[^"\\]|\\.)*""##).unwrap()
    });
    static LINE_BREAK: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"\\\n\s*").unwrap());
    static SENTENCE: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"[a-z]+,? [a-z]+").unwrap());
    let shipped = source.split("#[cfg(test)]\nmod tests {").next().unwrap();
    let literals = TOKEN.find_iter(shipped).filter(|token| token.as_str().starts_with(['"', 'r']));
    literals
        .filter(|literal| SENTENCE.is_match(literal.as_str()) || literal.as_str().contains(is_han))
        .map(|literal| Passage {
            line: line_of(source, literal.start()),
            kind: Kind::Text,
            text: LINE_BREAK.replace_all(literal.as_str().trim_matches('"'), "").into_owned(),
        })
        .collect()
}
