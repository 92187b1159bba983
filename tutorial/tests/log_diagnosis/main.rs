//! Tests the diagnosis of logs as users provide them: prefixed, re-encoded, huge, or not logs at
//! all.
//!
//! In `samples`, the files `l…` are made-up logs that are easy to misread, `m…` were written by two
//! real servers during a slot migration, and `u…` suggest a cause that their lines do not prove.

#![allow(clippy::unwrap_used, clippy::panic, reason = "this file is a test")]

mod answers;
mod certainty;
mod correlation;
mod edge_cases;
mod envelopes;
mod excerpts;
mod findings;
mod robustness;
mod slot_migration;

use slotscope_tutorial::{
    Lang,
    diagnose::logs::{Reader, Report},
};

fn read(log: impl AsRef<[u8]>) -> Report {
    read_chunks(Lang::En, [log.as_ref()])
}

fn read_chunks<'p>(lang: Lang, chunks: impl IntoIterator<Item = &'p [u8]>) -> Report {
    let mut reader = Reader::new(lang);
    // The report repeats a refusal.
    let _refused = chunks.into_iter().try_for_each(|chunk| reader.feed(chunk));
    reader.finish()
}

/// The bytes of the sample whose name has this prefix.
fn sample(number: &str) -> Vec<u8> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/log_diagnosis/samples");
    let mut files = std::fs::read_dir(folder).unwrap().map(Result::unwrap);
    let file = files.find(|file| file.file_name().to_string_lossy().starts_with(number));
    std::fs::read(file.unwrap().path()).unwrap()
}

/// All sentences of a report, without the lines that it quotes.
fn sentences(report: &Report) -> String {
    let answers = report.answer.iter().chain(&report.also);
    let texts =
        answers.flat_map(|answer| [&answer.what.text, &answer.why.text, &answer.advice.text]);
    texts
        .chain(report.groups.iter().map(|group| &group.explanation))
        .map(|text| format!("{text}\n"))
        .collect()
}

fn answer_id(report: &Report) -> &str {
    report.answer.as_ref().map_or("", |answer| &answer.id)
}
