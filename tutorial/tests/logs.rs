//! Tests that the lines of real logs are recognised, and explained in every language.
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

fn crate_path(path: &str) -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

/// Explains a single line.
fn line(lang: Lang, line: &str) -> LineGroup {
    let mut group = explain_lines(line, lang);
    assert_eq!(group.len(), 1, "{line}");
    group.remove(0)
}

#[test]
fn every_line_is_explained_in_every_language() {
    let (mut lines, mut wrong) = (0, Vec::new());
    for file in fs::read_dir(crate_path("tests/logs")).unwrap() {
        let path = file.unwrap().path();
        for text in fs::read_to_string(&path).unwrap().lines() {
            lines += 1;
            for lang in Lang::ALL {
                let group = line(lang, text);
                if group.weight == Weight::Unknown || group.explanation.is_empty() {
                    wrong.push(format!("{lang:?} {}: {text}", path.file_stem().unwrap().display()));
                }
            }
        }
    }
    assert!(lines > 800, "only {lines} lines");
    assert!(wrong.is_empty(), "not explained:\n{}", wrong.join("\n"));
}

/// The log line of a decision must lead back to that decision's Why card.
#[test]
fn a_line_leads_to_the_decision_that_wrote_it() {
    let mut seen = BTreeSet::new();
    for one in load_situations(&crate_path("situations")).unwrap() {
        let (_, situation) = &one.translations[0];
        let world =
            World::replay_operations(situation.plan.clone(), &situation.journal, one.ends.0)
                .unwrap();
        for record in world.records(0) {
            let What::Decided(reason) = &record.what else { continue };
            let Some((_, text)) = reason.log_line() else { continue };
            // Redis logs these two decisions with the same text as related ones.
            let id = match reason.card().id {
                "election.won-with-old-votes" => "election.won",
                "election.waits.too-soon" => "election.waits.expired",
                id => id,
            };
            assert_eq!(line(Lang::En, &text).decision, id, "{text}");
            seen.insert(id);
        }
    }
    assert!(seen.len() >= 20, "{seen:?}");
}

/// A new log line in our server needs an entry in `tutorial/logs/lines`.
#[test]
fn lines_that_our_servers_write_are_known() {
    let mut sources = Vec::new();
    for module in ["cluster", "node", "sentinel", "server"] {
        collect_sources(&crate_path("../core/src").join(module), &mut sources);
    }
    collect_sources(&crate_path("../native/src/server"), &mut sources);
    let (mut lines, mut unknown) = (0, Vec::new());
    for text in sources {
        let calls = [".log(", "log.notice(", "log.warning(", "log.line(", "self.say("];
        for (at, call) in calls.iter().flat_map(|call| text.match_indices(call)) {
            for written in strings(call_arguments(&text[at + call.len()..])) {
                // Skip fragments and other strings, which do not start like a sentence. `spec.txt`
                // covers the two values of the last one.
                let begins = written.starts_with(|c: char| c.is_ascii_uppercase());
                if !begins || !written.contains(' ') || written == "MASTER <-> REPLICA sync: 7" {
                    continue;
                }
                lines += 1;
                let group = line(Lang::En, &written);
                if group.weight == Weight::Unknown {
                    unknown.push(written);
                }
            }
        }
    }
    assert!(lines > 120, "only {lines} lines");
    assert!(unknown.is_empty(), "not explained:\n{}", unknown.join("\n"));
}

fn collect_sources(folder: &Path, into: &mut Vec<String>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() && !path.ends_with("tests") {
            collect_sources(&path, into);
        } else if path.extension().is_some_and(|ext| ext == "rs") && !path.ends_with("tests.rs") {
            let text = fs::read_to_string(&path).unwrap();
            into.push(text.split("#[cfg(test)]\nmod tests").next().unwrap().to_owned());
        }
    }
}

/// The arguments of a call, up to its closing bracket.
fn call_arguments(text: &str) -> &str {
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

/// The string literals in `code`, with continuation lines joined and a number in each placeholder.
fn strings(code: &str) -> Vec<String> {
    let strings = code.split('"').skip(1).step_by(2);
    strings
        .map(|string| {
            let lines = string.split("\\\n").enumerate();
            let whole: String =
                lines.map(|(n, line)| if n > 0 { line.trim_start() } else { line }).collect();
            let chunks = whole.split(['{', '}']).enumerate();
            chunks.map(|(at, chunk)| if at % 2 == 1 { "7" } else { chunk }).collect()
        })
        .collect()
}
