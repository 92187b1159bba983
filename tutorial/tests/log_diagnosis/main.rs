//! Logs as people bring them: in frames, saved again, huge, or not logs at all.
//!
//! The files beside this one are made up, each after a kind of log that was once misread (`l…`), or were
//! printed by two real servers while slots moved between them (`m…`). Those called `u…` once got
//! a cause that their lines do not prove.

#![allow(clippy::unwrap_used, clippy::panic, reason = "this file is a test")]

mod answers;
mod bytes;
mod excerpts;
mod findings;
mod frames;
mod kinds;
mod moves;
mod stories;
mod unproven;

use slotscope_tutorial::{
    Lang,
    diagnose::logs::{Reader, Report},
};

fn read(log: impl AsRef<[u8]>) -> Report {
    in_pieces(Lang::En, [log.as_ref()])
}

fn in_pieces<'p>(lang: Lang, pieces: impl IntoIterator<Item = &'p [u8]>) -> Report {
    let mut reader = Reader::new(lang);
    // The report repeats a refusal.
    let _refused = pieces.into_iter().try_for_each(|piece| reader.feed(piece));
    reader.finish()
}

/// The bytes of the file whose name begins so.
fn sample(number: &str) -> Vec<u8> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/log_diagnosis");
    let mut files = std::fs::read_dir(folder).unwrap().map(Result::unwrap);
    let file = files.find(|file| file.file_name().to_string_lossy().starts_with(number));
    std::fs::read(file.unwrap().path()).unwrap()
}

/// All sentences of a report, without the lines that it quotes.
fn sentences(report: &Report) -> String {
    let answers = report.answer.iter().chain(&report.also);
    let said = answers.flat_map(|answer| [&answer.what.text, &answer.why.text, &answer.next.text]);
    said.chain(report.groups.iter().map(|told| &told.words))
        .map(|text| format!("{text}\n"))
        .collect()
}

fn answer_id(report: &Report) -> &str {
    report.answer.as_ref().map_or("", |answer| &answer.id)
}
