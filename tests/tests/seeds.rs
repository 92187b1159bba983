//! The invariants hold under random faults, and catch a rule that is broken on purpose.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use std::process::{Command, Output};

use slotscope_tests::paths;

/// What `slotscope sim` answers when an invariant broke.
const VIOLATED: i32 = 2;

/// How many seeds are drawn, unless `SLOTSCOPE_SEEDS` says more: each night has other ones.
const SEEDS: &str = "1..1000";

fn sim(words: &[&str]) -> Output {
    Command::new(paths::slotscope()).arg("sim").args(words).output().unwrap()
}

fn both(output: &Output) -> String {
    let (out, err) = (&output.stdout, &output.stderr);
    format!("{}{}", String::from_utf8_lossy(out), String::from_utf8_lossy(err))
}

/// Random faults on six nodes break no invariant.
#[test]
fn seeds_hold() {
    let seeds = std::env::var("SLOTSCOPE_SEEDS").unwrap_or_else(|_| SEEDS.to_owned());
    let output = sim(&["--seeds", &seeds]);
    assert!(output.status.success(), "{}:\n{}", output.status, both(&output));
}

/// A voter that forgets in which epoch it voted is found out, and the report says how to see it
/// again: by one command, which fails in the same way.
#[test]
fn a_broken_rule_is_caught() {
    let output = sim(&["--seeds", "1..1000", "--break", "no-last-vote-epoch"]);
    let text = both(&output);
    assert_eq!(output.status.code(), Some(VIOLATED), "nobody noticed:\n{text}");
    let reason = text.contains("before it was synced to disk") || text.contains("voted twice");
    assert!(reason, "it failed for another reason:\n{text}");
    let replay = text
        .lines()
        .find_map(|line| line.strip_prefix("replay: slotscope sim ").map(str::trim))
        .unwrap_or_else(|| panic!("no command that replays it:\n{text}"));
    println!("replay: slotscope sim {replay}");
    let words: Vec<&str> = replay.split_whitespace().collect();
    let again = sim(&words);
    assert_eq!(again.status.code(), Some(VIOLATED), "the replay shows nothing:\n{}", both(&again));
}
