//! Extracts the text that users read. A file of an unknown kind under `tutorial/` is read line by line.

use std::sync::LazyLock;

use regex_lite::Regex;

use crate::{File, is_test_file, line_of};

/// The texts of the worksheets' steps, in the languages whose wording the guard knows.
const STEP_TEXTS: [&str; 2] =
    ["tutorial/locales/en/worksheets.ftl", "tutorial/locales/zh/worksheets.ftl"];

/// What a passage is for, as far as its file's format says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// An `.advice` or `.check` of `explain`, or a line to type in an answer. No declaration can exempt it.
    Instruction,
    /// What happened, or why: `.what` and `.why` of `explain`, a drill's alert and cause. It may name a command.
    Report,
    /// A step of a worksheet with its commands. Worksheets start and stop throw-away servers all the time.
    LabStep,
    /// Anything else.
    Text,
}

/// A sentence, paragraph, message or step. A reference covers only the passage that contains it.
pub struct Passage {
    pub line: usize,
    pub kind: Kind,
    pub text: String,
}

pub fn is_han(letter: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&letter)
}

/// The passages of `file`, which is one of `all`. Empty if no user reads the file.
pub fn extract(file: &File, all: &[File]) -> Vec<Passage> {
    let path = file.path.as_str();
    let is_in = |folders: &[&str]| folders.iter().any(|folder| path.starts_with(folder));
    let is = |ends: &[&str]| ends.iter().any(|end| path.ends_with(end));
    if is_test_file(path) || is_in(&["tutorial/repairs/"]) || catalog(path) == Some("repairs") {
        Vec::new()
    } else if is(&[".rs"]) {
        // The rest of the core writes the replies and log lines of a server, word for word.
        let has_messages = is_in(&["native/src/", "tutorial/src/", "web/", "core/src/client/"]);
        if has_messages { string_literals(&file.text) } else { Vec::new() }
    } else if STEP_TEXTS.contains(&path) {
        // The text of a step is checked together with its commands.
        let sheets = all.iter().filter(|file| is_worksheet(&file.path));
        let steps: Vec<&str> = sheets
            .flat_map(|file| file.text.lines())
            .filter_map(|row| row.strip_prefix("step "))
            .collect();
        fluent(file)
            .into_iter()
            .filter(|(id, _)| !steps.contains(id))
            .map(|(_, passage)| passage)
            .collect()
    } else if is(&[".ftl"]) {
        fluent(file).into_iter().map(|(_, passage)| passage).collect()
    } else if is(&[".toml"]) && is_in(&["tutorial/logs/", "tutorial/pastes/"]) {
        // These hold only patterns and conditions.
        Vec::new()
    } else if !is_in(&["tutorial/", "web/locales/"])
        || is(&["/README.md", "/Cargo.toml", "/plan.txt", ".run", ".svg", "/screens.toml"])
    {
        Vec::new()
    } else if is(&[".md"]) && is_in(&["tutorial/answers/"]) {
        answer(&file.text)
    } else if is(&[".md"]) {
        markdown(&file.text)
    } else if is_worksheet(path) {
        worksheet(&file.text, all)
    } else {
        // In a situation, the rows without a language are the plan for the simulator.
        let has_code = is(&[".txt"]) && is_in(&["tutorial/situations/"]);
        rows(&file.text, has_code)
    }
}

/// `pastes`, for `tutorial/locales/en/pastes/nodes.ftl`.
fn catalog(path: &str) -> Option<&str> {
    path.strip_prefix("tutorial/locales/")?.split(['/', '.']).nth(1)
}

fn is_worksheet(path: &str) -> bool {
    ["/worksheet.txt", "/hands.txt", "lessons/start.txt", "lessons/stop.txt"]
        .iter()
        .any(|end| path.ends_with(end))
}

/// Each line of each message, attribute and variant, with the ID of its message.
fn fluent(file: &File) -> Vec<(&str, Passage)> {
    static PREFIX: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r"^(?:([\w-]+) *=| +\.([\w-]+) *=| +\*?\[[\w-]+\])? *").unwrap()
    });
    let is_diagnosis = matches!(catalog(&file.path), Some("log-rules" | "pastes"));
    let (mut passages, mut id, mut attribute) = (Vec::new(), "", "");
    for (line, row) in (1..).zip(file.text.lines()).filter(|(_, row)| !row.starts_with('#')) {
        let prefix = PREFIX.captures(row).unwrap();
        if let Some(name) = prefix.get(1) {
            (id, attribute) = (name.as_str(), "");
        } else if let Some(name) = prefix.get(2) {
            attribute = name.as_str();
        }
        let kind = match attribute {
            _ if !is_diagnosis => Kind::Text,
            "advice" | "check" => Kind::Instruction,
            "" if id.starts_with("advice-") => Kind::Instruction,
            "what" | "why" => Kind::Report,
            _ => Kind::Text,
        };
        // A glossary term keeps its key, so that a declaration can exempt the bare term alone.
        let text = if attribute == "names" { row.trim() } else { &row[prefix[0].len()..] };
        passages.push((id, Passage { line, kind, text: text.to_owned() }));
    }
    passages
}

fn rows(text: &str, has_code: bool) -> Vec<Passage> {
    static PREFIX: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r"^(?:(\S+) )?(?:en|zh) |^[\w-]+ = |^(?:say|do|ask) ").unwrap()
    });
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
    static OUTCOME: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"\[[^\]\n]*\]\(<(?:if|passed|failed):").unwrap());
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

/// The verdict, headings, paragraphs, list items and block rows of an answer page. The readers' own questions and
/// false beliefs are left out.
fn answer(text: &str) -> Vec<Passage> {
    static MARKUP: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"^[#-]+ |\*\*|\(term:[\w-]+\)").unwrap());
    let mut all: Vec<Passage> = Vec::new();
    let (mut block, mut continues) = (None, false);
    for (line, row) in (1..).zip(text.trim_start_matches('\u{feff}').lines()) {
        let follows_paragraph = std::mem::take(&mut continues);
        if let Some(name) = row.strip_prefix("```").or((row == "---").then_some("front")) {
            block = block.xor(Some(name));
            continue;
        }
        let kind = match block {
            _ if row.is_empty() || row.starts_with('#') && row.ends_with(['?', '？']) => continue,
            Some("command") => Kind::Instruction,
            None | Some("figure") => Kind::Text,
            Some(_) if row.starts_with("verdict:") => Kind::Text,
            Some(_) => continue,
        };
        continues = block.is_none() && !row.starts_with('#');
        let text = MARKUP.replace_all(row, "").into_owned();
        match all.last_mut().filter(|_| follows_paragraph && continues && !row.starts_with('-')) {
            Some(paragraph) => paragraph.text.extend([" ", &text]),
            None => all.push(Passage { line, kind, text }),
        }
    }
    all
}

/// Each step in each language, with its commands.
fn worksheet(text: &str, files: &[File]) -> Vec<Passage> {
    let catalogs: Vec<_> =
        files.iter().filter(|file| STEP_TEXTS.contains(&&*file.path)).map(fluent).collect();
    let mut all: Vec<Passage> = Vec::new();
    let mut step = 0;
    for (line, row) in (1..).zip(text.lines()) {
        match row.split_once(' ') {
            Some((lang @ ("en" | "zh"), text)) => {
                step = if lang == "en" { all.len() } else { step };
                all.push(Passage { line, kind: Kind::LabStep, text: text.to_owned() });
            }
            Some(("step", id)) => {
                step = all.len();
                for catalog in &catalogs {
                    let lines = catalog.iter().filter(|(message, _)| *message == id);
                    let text =
                        Vec::from_iter(lines.map(|(_, passage)| passage.text.as_str())).join(" ");
                    all.push(Passage { line, kind: Kind::LabStep, text });
                }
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
fn string_literals(source: &str) -> Vec<Passage> {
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
