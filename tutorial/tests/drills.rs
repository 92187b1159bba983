//! Checks that every run file of every drill ends as it says.
//!
//! A `*.run` file has one row `expect <verdict> <flaws> errors <n> lost <n>`, and `>` rows with the
//! expected output of the previous line. `UPDATE=1` rewrites the `expect` rows; `DRILL=08
//! TRACE=yes` traces one drill.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

#[path = "drills/debrief.rs"]
mod debrief;
#[path = "drills/folders.rs"]
mod folders;
#[path = "drills/judge.rs"]
mod judge;
#[path = "drills/messages.rs"]
mod messages;
#[path = "drills/shell.rs"]
mod shell;

use std::{cmp::Reverse, env, fs, path::Path, rc::Rc};

use slotscope_tutorial::{
    Lang,
    drill::{Debrief, Drill, DrillSession, Flaw, Folder, Step, Variant, Verdict, format_clock},
};

/// The folder as it is on the disk now, with all of its runs.
fn read_folder(path: &Path) -> Folder {
    let read = |entry: std::io::Result<fs::DirEntry>| {
        let entry = entry.unwrap();
        (entry.file_name().into_string().unwrap(), fs::read_to_string(entry.path()).unwrap())
    };
    let mut files: Vec<_> = fs::read_dir(path).unwrap().map(read).collect();
    files.sort();
    Folder { id: path.file_name().unwrap().to_str().unwrap().into(), files }
}

fn begin(folder: &Folder, variant: &Variant) -> DrillSession {
    let drill = Drill::load(folder, variant, Lang::En).unwrap_or_else(|error| panic!("{error}"));
    DrillSession::start(Rc::new(drill)).unwrap()
}

/// A session of a built-in drill after these lines.
fn session_after(name: &str, lines: &[&str]) -> DrillSession {
    let steps: Vec<Step> = lines.iter().map(|line| Step::Line((*line).into())).collect();
    begin(&Folder::find(name).unwrap(), &Variant::default()).replay(&steps)
}

/// Plays a run file, and records each expected output that is missing.
fn play(mut session: DrillSession, text: &str, failures: &mut Vec<String>) -> Debrief {
    for row in text.lines() {
        if let Some(wanted) = row.strip_prefix("> ") {
            let output = &session.entries().last().unwrap().output;
            failures.extend(
                (!output.contains(wanted)).then(|| format!("`{wanted}` is not in:\n{output}")),
            );
        } else if let Some(step) = Step::parse_all(row).unwrap().pop() {
            let entry = session.execute(step).unwrap();
            if env::var_os("TRACE").is_some() {
                println!("{} {row}\n{}", format_clock(entry.at), entry.output);
            }
        }
    }
    Debrief::new(session)
}

fn expectation(debrief: &Debrief) -> String {
    let judgement = &debrief.outcome.judgement;
    expect_row(debrief, judgement.verdict(), judgement.flaws.iter())
}

/// The row as it was written before avoidable loss had its own verdict and orphaned keys were looked for. People
/// have folders with such rows.
fn legacy_expectation(debrief: &Debrief) -> (Verdict, String) {
    let verdict = |flaw: &Flaw| match flaw.verdict() {
        Verdict::Lost => Verdict::Holds,
        other => other,
    };
    let flaws = debrief.outcome.judgement.flaws.iter();
    let mut flaws: Vec<&Flaw> = flaws.filter(|flaw| !matches!(flaw, Flaw::Orphaned(..))).collect();
    flaws.sort_by_key(|flaw| (Reverse(verdict(flaw)), !matches!(flaw, Flaw::SlowRecovery(_))));
    let verdict = flaws.first().map_or(Verdict::Quiet, |flaw| verdict(flaw));
    (verdict, expect_row(debrief, verdict, flaws.into_iter()))
}

fn expect_row<'a>(
    debrief: &Debrief,
    verdict: Verdict,
    flaws: impl Iterator<Item = &'a Flaw>,
) -> String {
    let impact = debrief.outcome.findings.impact;
    let mut ids: Vec<&str> = flaws.map(Flaw::id).collect();
    ids.dedup();
    ids.insert(0, verdict.id());
    format!("expect {} errors {} lost {}", ids.join(" "), impact.errors, impact.lost)
}

fn runs_end_as_written(id: &str) {
    let folder = read_folder(&Path::new(env!("CARGO_MANIFEST_DIR")).join("drills").join(id));
    let mut failures = Vec::new();
    for (name, text) in folder.files.iter().filter(|(name, _)| name.ends_with(".run")) {
        let twist =
            name.trim_end_matches(".run").split_once('@').map(|(_, twist)| twist.to_owned());
        let variant = Variant { twist, ..Variant::default() };
        println!("===== {id}/{name}");
        let debrief = play(begin(&folder, &variant), text, &mut failures);
        let (found, mut verdict) = (expectation(&debrief), debrief.outcome.judgement.verdict());
        let earlier = legacy_expectation(&debrief);
        println!("{found}   again: {:?}", debrief.outcome.findings.second_fault);
        if env::var_os("UPDATE").is_some() {
            let kept = text.lines().filter(|row| !row.starts_with("expect "));
            let text = kept.chain([found.as_str(), ""]).collect::<Vec<_>>().join("\n");
            fs::write(
                Path::new(env!("CARGO_MANIFEST_DIR")).join("drills").join(id).join(name),
                text,
            )
            .unwrap();
        } else if text.lines().any(|row| row == earlier.1) {
            verdict = earlier.0;
        } else if !text.lines().any(|row| row == found) {
            failures.push(format!("{name}: {found}"));
        }
        // No update can make a trap pass, or a repair fail.
        if (verdict == Verdict::Quiet) != (name.starts_with("good") || name.starts_with("other")) {
            failures.push(format!("{name} does not end as its name says: {found}"));
        }
        if name.starts_with("good") {
            let variant = Variant { seed: 202_612, ..variant };
            let shuffled = play(
                begin(&folder, &variant),
                &Drill::remap_ports(&folder, &variant, text),
                &mut failures,
            );
            if shuffled.outcome.judgement.verdict() != Verdict::Quiet {
                failures.push(format!("{name} on other ports: {}", expectation(&shuffled)));
            }
        }
    }
    assert!(failures.is_empty(), "{id}:\n{}", failures.join("\n"));
}

#[test]
fn every_run_ends_as_written() {
    let only = env::var("DRILL").unwrap_or_default();
    let drills = Folder::built_in();
    assert!(
        drills.iter().any(|folder| folder.id.starts_with(&only)),
        "DRILL={only} names no drill"
    );
    let failed = drills
        .iter()
        .filter(|folder| folder.id.starts_with(&only))
        .filter(|folder| std::panic::catch_unwind(|| runs_end_as_written(&folder.id)).is_err());
    assert_eq!(failed.map(|folder| folder.id.as_str()).collect::<Vec<_>>(), [""; 0]);
}
