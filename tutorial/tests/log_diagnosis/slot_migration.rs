//! Tests with atomic slot migrations, as Valkey 9.1 and Redis 8.8 log them.

use super::{answer_id, read, sample, sentences};

/// A file, and the answers to its source's log, to its target's, and to both.
const MOVES: [(&str, [&str; 3]); 14] = [
    ("m01", ["slots.moved/whole"; 3]),
    ("m02", ["slots.cancelled/asked", "slots/connection", "slots.cancelled/asked"]),
    ("m03", ["slots/password", "", "slots/password"]),
    ("m04", ["slots/handshake", "", "slots/handshake"]),
    ("m05", ["slots/connection", "slots/memory", "slots/memory"]),
    ("m06", ["slots/flushed", "slots/connection", "slots/flushed"]),
    ("m07", ["slots/unreachable", "", "slots/unreachable"]),
    ("m08", ["slots/silent", "quiet.moving/under-way", "slots/silent"]),
    ("m09", ["slots.moved/whole"; 3]),
    ("m10", ["slots/connection", "slots.cancelled/asked", "slots.cancelled/asked"]),
    ("m11", ["slots.cancelled/redis-source", "slots/connection", "slots.cancelled/redis-source"]),
    ("m12", ["slots/flushed", "slots/connection", "slots/flushed"]),
    ("m13", ["", "slots/unreachable", "slots/unreachable"]),
    ("m14", ["quiet.moving/under-way", "slots/silent", "slots/silent"]),
];

#[test]
fn a_migration_is_diagnosed_from_either_log_and_from_both() {
    for (number, expected) in MOVES {
        let both = String::from_utf8(sample(number)).unwrap();
        let (source, target) = both.split_once("==> target.log <==").unwrap();
        let reports = [source, target, &both].map(read);
        assert_eq!(reports.each_ref().map(answer_id), expected, "{number}");
        let [.., both] = reports;
        assert_eq!(both.unknown, [], "{number}");
        assert!(both.also.iter().all(|it| !it.id.starts_with("copy.")), "{number}: {both:?}");
    }
}

#[test]
fn a_failure_has_ended_only_when_the_same_slots_have_moved() {
    let log = String::from_utf8(sample("m12")).unwrap();
    assert!(sentences(&read(&log)).contains("this ended"));
    let others = log.replace("completed for slots: 3300-3301", "completed for slots: 0-99");
    assert!(!sentences(&read(others)).contains("this ended"));
}
