//! Checks the answer pages. `answers/format.rs` tests the parser, and that each check can fail.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

#[path = "answers/format.rs"]
mod format;

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
    sync::LazyLock,
};

use slotscope_core::sim::{What, World};
use slotscope_tutorial::{
    Lang,
    answer::{self, Answer, AnswerRun, Checker, Entry, sweep},
    diagnose::{answer_page, paste::Reader},
    snapshot::ClusterSnapshot,
};

static ANSWERS: LazyLock<Vec<Answer>> = LazyLock::new(|| {
    answer::load_dir(&source("answers"), Lang::En).unwrap_or_else(|error| panic!("{error}"))
});

fn source(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

#[test]
fn every_answer_holds_under_its_versions_in_both_languages() {
    let checker = Checker::new(&source("answers"), &source(".")).unwrap();
    let (mut errors, mut orders) = (Vec::new(), BTreeSet::new());
    for slug in checker.slugs() {
        let report = checker.check(slug);
        errors.extend(report.errors.iter().map(ToString::to_string));
        assert!(orders.insert(report.answer.order), "{slug}: its order is taken");
        assert!(source("answers").join(slug).join("answer.zh.md").exists(), "{slug}: no Chinese");
    }
    assert!(!orders.is_empty() && errors.is_empty(), "{}", errors.join("\n"));
}

#[test]
fn a_replay_shows_the_same_frames_and_replies() {
    for run in ANSWERS.iter().flat_map(|answer| &answer.runs) {
        let run: AnswerRun = postcard::from_bytes(&postcard::to_allocvec(run).unwrap()).unwrap();
        let mut world =
            World::replay_operations(run.plan.clone(), &run.journal, run.starts_at).unwrap();
        for frame in &run.frames {
            world.seek(frame.at);
            let cluster = ClusterSnapshot::capture(&world);
            assert_eq!(
                (&cluster.cuts, &cluster.partition),
                (&frame.cluster.cuts, &frame.cluster.partition)
            );
            for server in &frame.cluster.servers {
                assert_eq!(cluster.server(server.port), Some(server), "{} {}", run.id, frame.id);
            }
        }
        world.seek(run.ends_at);
        for exchange in run.exchanges.iter().filter(|exchange| !exchange.reply.is_empty()) {
            // The transcript has placeholders for node IDs.
            let parts =
                exchange.reply.split(['\n', '<', '>']).filter(|part| !part.starts_with("id of "));
            let is_replayed = world.records(0).iter().any(|record| {
                record.at == exchange.at
                    && matches!(&record.what, What::Answer(reply) if parts.clone().all(|part| reply.contains(part)))
            });
            assert!(is_replayed && exchange.at > run.starts_at, "{}: {exchange:?}", run.id);
        }
    }
}

#[test]
fn a_sample_of_the_stored_sweep_can_be_reproduced() {
    let text = fs::read_to_string(source("answers/node-timeout").join(sweep::FILE_NAME)).unwrap();
    let samples: Vec<_> = text.lines().filter_map(sweep::Sample::parse).collect();
    assert!(!samples.is_empty());
    // This takes two or three seeds of each timeout.
    for stored in samples.into_iter().step_by(23) {
        let measured = sweep::Sample::measure(stored.timeout_ms, stored.seed);
        assert_eq!(measured, stored, "run the command in the first line of sweep.csv");
    }
}

#[test]
fn explain_links_each_error_to_its_page() {
    let mut wrong = Vec::new();
    for answer in ANSWERS.iter() {
        let Some(error) = &answer.error else { continue };
        // The heading of a page about a log message is only a part of that line.
        let mut entries = answer.runs.iter().flat_map(|run| &run.transcript);
        let logged = entries.find_map(|entry| match entry {
            Entry::Log { line, .. } if line.contains(error) => {
                let id = "a".repeat(36);
                Some(format!(
                    "1:S 21 May 2025 19:06:03.207 # {}",
                    line.replace("<id of ", &id).replace('>', "")
                ))
            }
            _ => None,
        });
        let error = logged.unwrap_or_else(|| error.clone());
        let mut reader = Reader::new(Lang::En);
        reader.feed(format!("{error}\n").as_bytes()).unwrap();
        let id = reader.finish().ok().and_then(|it| it.report.answer).unwrap_or_default().id;
        if answer_page(&id) != Some(&answer.path()) {
            wrong.push((error, id));
        }
    }
    assert_eq!(wrong, []);
}

#[test]
fn the_links_of_explain_name_existing_pages_and_diagnoses() {
    let text = fs::read_to_string(source("answers/diagnoses.toml")).unwrap();
    let pages: BTreeMap<String, Vec<String>> = toml::from_str(&text).unwrap();
    let files =
        ["pastes", "logs/rules"].into_iter().flat_map(|dir| fs::read_dir(source(dir)).unwrap());
    let rules: String =
        files.map(|file| fs::read_to_string(file.unwrap().path()).unwrap()).collect();
    for (path, ids) in pages {
        assert!(ANSWERS.iter().any(|answer| answer.path() == path), "there is no page {path}");
        for id in ids {
            assert_eq!(answer_page(&id), Some(&*path), "{id} is listed twice");
            assert!(
                id.split('/').all(|part| rules.contains(&format!("id = \"{part}\""))),
                "there is no diagnosis {id}"
            );
        }
    }
}
