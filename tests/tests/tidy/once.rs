//! What is decided in one place stays in one place. Each test names the place, and looks for a second one by
//! what such a one would have to say.

use super::{File, files, is_test_file, line_of, none_of, shipped};

/// Shipped code outside of `homes` that has one of these marks outside of its comments.
fn elsewhere(homes: &[&str], marks: &[&str]) -> Vec<String> {
    let all = files(".rs");
    let has_marks = |file: &File| marks.iter().any(|mark| file.text.contains(mark));
    assert!(
        all.iter().any(|file| file.path == homes[0] && has_marks(file)),
        "{} has moved",
        homes[0]
    );
    let is_other = |file: &&File| {
        !is_test_file(&file.path) && !homes.iter().any(|home| file.path.starts_with(home))
    };
    let mut found = Vec::new();
    for file in all.iter().filter(is_other) {
        let text = shipped(&file.text);
        for (at, mark) in marks.iter().flat_map(|mark| text.match_indices(mark)) {
            let line = line_of(text, at);
            if !text.lines().nth(line - 1).unwrap().trim_start().starts_with("//") {
                found.push(format!("{}:{line}: {mark}", file.path));
            }
        }
    }
    found
}

#[test]
fn one_reader_of_cluster_nodes() {
    let homes = [
        "core/src/cluster/nodes_conf/syntax.rs",
        "core/src/cluster/nodes_conf/copied/",
        "core/src/cluster/bus/flags.rs",
    ];
    let marks = [
        "\"connected\" =>",
        "== \"connected\"",
        "!= \"connected\"",
        "contains(\"myself\")",
        "contains(\"fail\")",
        "\"->-\"",
    ];
    // The checkers of a world read files by themselves: they must not share a fault with what they check.
    let homes = [&homes[..], &["core/src/sim/check.rs"]].concat();
    none_of("CLUSTER NODES is read by `syntax::answer`", &elsewhere(&homes, &marks));
}

#[test]
fn one_finder_of_news() {
    let marks = [
        "was.presence !=",
        "was.slots !=",
        "was.role !=",
        "was.master !=",
        "was.answers !=",
        "was.process !=",
    ];
    none_of(
        "two looks are compared by `news::Finder`",
        &elsewhere(&["core/src/client/news.rs"], &marks),
    );
    for user in [
        "native/src/commands/attach/events.rs",
        "native/src/commands/create_cluster/events.rs",
        "native/src/commands/create_sentinels/mod.rs",
    ] {
        assert!(files(user)[0].text.contains("finder.look("), "{user}");
    }
}

#[test]
fn one_queue_behind_the_disk() {
    let homes = [
        "core/src/io/queue.rs",
        "core/src/io/outbox.rs",
        "core/src/types/config/disabled_guard.rs",
    ];
    let marks = [
        "take_touched(",
        ".appends()",
        "Broken::NoBarrier",
        "Broken::NoWriteFirst",
        "VecDeque<Effect",
    ];
    none_of("what waits for the disk is decided by `io::Queue`", &elsewhere(&homes, &marks));
    for driver in ["core/src/sim/host.rs", "native/src/server/driver.rs"] {
        assert!(files(driver)[0].text.contains("Queue<Replies>"), "{driver}");
    }
}
