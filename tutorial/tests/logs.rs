//! Lines of real logs are known, and explained in both languages.
//!
//! `logs/*.txt` holds one line of each kind: what our specification and the texts that learners read
//! quote, and what servers wrote while they were started, killed, replaced and given slots.

#![cfg(feature = "parse")]
#![allow(clippy::unwrap_used, reason = "this file is a test")]

use std::{collections::BTreeSet, fs, path::Path};

use slotscope_core::sim::{What, World};
use slotscope_tutorial::{
    Lang,
    diagnose::logs::{LineGroup, Weight, explain_lines},
    load_situations,
};

fn here(path: &str) -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

/// What a single line means.
fn line(lang: Lang, line: &str) -> LineGroup {
    let mut told = explain_lines(line, lang);
    assert_eq!(told.len(), 1, "{line}");
    told.remove(0)
}

#[test]
fn every_line_is_explained_in_both_languages() {
    let (mut lines, mut wrong) = (0, Vec::new());
    for file in fs::read_dir(here("tests/logs")).unwrap() {
        let path = file.unwrap().path();
        for text in fs::read_to_string(&path).unwrap().lines() {
            lines += 1;
            for lang in Lang::ALL {
                let told = line(lang, text);
                if told.weight == Weight::Unknown || told.words.is_empty() {
                    wrong.push(format!("{lang:?} {}: {text}", path.file_stem().unwrap().display()));
                }
            }
        }
    }
    assert!(lines > 800, "only {lines} lines");
    assert!(wrong.is_empty(), "not explained:\n{}", wrong.join("\n"));
}

/// What the core decides, its Why card and its line of the log belong together.
#[test]
fn a_line_leads_to_the_decision_that_wrote_it() {
    let mut seen = BTreeSet::new();
    for one in load_situations(&here("situations")).unwrap() {
        let (_, situation) = &one.langs[0];
        let world = World::replay(situation.plan.clone(), &situation.journal, one.ends.0).unwrap();
        for record in world.records(0) {
            let What::Decided(reason) = &record.what else { continue };
            let Some((_, text)) = reason.log_line() else { continue };
            // Redis logs these two in the words of their neighbours.
            let id = match reason.card().id {
                "election.won-with-old-votes" => "election.won",
                "election.waits.too-soon" => "election.waits.expired",
                id => id,
            };
            assert_eq!(line(Lang::En, &text).rule, id, "{text}");
            seen.insert(id);
        }
    }
    assert!(seen.len() >= 20, "{seen:?}");
}

/// Whoever adds a line to the log of our servers says here, too, what it means.
#[test]
fn lines_that_our_servers_write_are_known() {
    let mut sources = Vec::new();
    for room in ["cluster", "node", "sentinel", "server"] {
        gather(&here("../core/src").join(room), &mut sources);
    }
    gather(&here("../native/src/server"), &mut sources);
    let (mut lines, mut unknown) = (0, Vec::new());
    for text in sources {
        let calls = [".log(", "log.notice(", "log.warning(", "log.line(", "self.say("];
        for (at, call) in calls.iter().flat_map(|call| text.match_indices(call)) {
            for written in strings(call_of(&text[at + call.len()..])) {
                // Fragments of a line, and other strings, have no beginning of a sentence. The two steps that
                // are put into the last one are quoted in `spec.txt`.
                let begins = written.starts_with(|c: char| c.is_ascii_uppercase());
                if !begins || !written.contains(' ') || written == "MASTER <-> REPLICA sync: 7" {
                    continue;
                }
                lines += 1;
                let told = line(Lang::En, &written);
                if told.weight == Weight::Unknown {
                    unknown.push(written);
                }
            }
        }
    }
    assert!(lines > 120, "only {lines} lines");
    assert!(unknown.is_empty(), "not explained:\n{}", unknown.join("\n"));
}

fn gather(folder: &Path, into: &mut Vec<String>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() && !path.ends_with("tests") {
            gather(&path, into);
        } else if path.extension().is_some_and(|ext| ext == "rs") && !path.ends_with("tests.rs") {
            let text = fs::read_to_string(&path).unwrap();
            into.push(text.split("#[cfg(test)]\nmod tests").next().unwrap().to_owned());
        }
    }
}

/// The arguments of a call, up to its closing bracket.
fn call_of(text: &str) -> &str {
    let (mut depth, mut is_string, mut before) = (1_u32, false, ' ');
    for (at, c) in text.char_indices() {
        match c {
            '"' if before != '\\' => is_string = !is_string,
            '(' if !is_string => depth += 1,
            ')' if !is_string => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            return &text[..at];
        }
        before = c;
    }
    text
}

/// The strings in it, as they are when the program runs, with a number in their gaps.
fn strings(code: &str) -> Vec<String> {
    let strings = code.split('"').skip(1).step_by(2);
    strings
        .map(|string| {
            let lines = string.split("\\\n").enumerate();
            let whole: String =
                lines.map(|(n, line)| if n > 0 { line.trim_start() } else { line }).collect();
            let pieces = whole.split(['{', '}']).enumerate();
            pieces.map(|(at, piece)| if at % 2 == 1 { "7" } else { piece }).collect()
        })
        .collect()
}
