//! Checks `docs/failover.md`: its log lines occur in a run, and its functions are in the named
//! files.

#![allow(clippy::unwrap_used, reason = "this file is a test")]

use std::{collections::BTreeSet, fs, path::Path};

use slotscope_core::{
    sim::{Action, HostIdx, Plan, What, World},
    time::Instant,
};

const PAGE: &str = include_str!("../../docs/failover.md");

/// Shortens node IDs to four characters, as the page does.
fn shorten_ids(line: &str) -> String {
    let is_id = |word: &str| word.len() == 40 && word.bytes().all(|b| b.is_ascii_hexdigit());
    let words = line.split(' ').map(|word| if is_id(word) { &word[..4] } else { word });
    words.collect::<Vec<_>>().join(" ")
}

#[test]
fn the_quoted_lines_are_logged_in_order() {
    let mut plan = Plan::cluster(7, 3, 1);
    plan.config.push(("loglevel".into(), "debug".into()));
    let mut world = World::new(plan).unwrap();
    world.seek(Instant::from_millis(10_000));
    world.act(Action::Kill(HostIdx(2)));
    world.seek(Instant::from_millis(20_000));
    let logged: BTreeSet<String> = world
        .records(0)
        .iter()
        .filter_map(|record| match &record.what {
            What::Log { line, .. } => {
                let port = 7000 + record.host?.0;
                Some(format!("{} {port} {}", record.at, shorten_ids(line)))
            }
            _ => None,
        })
        .collect();
    let quoted: Vec<&str> =
        PAGE.split("```").skip(1).step_by(2).flat_map(|block| block.trim().lines()).collect();
    assert!(quoted.len() > 10);
    let missing: Vec<&&str> = quoted.iter().filter(|line| !logged.contains(**line)).collect();
    let similar: Vec<&String> =
        logged.iter().filter(|one| missing.iter().any(|line| one.ends_with(&line[6..]))).collect();
    assert!(missing.is_empty(), "not logged: {missing:#?}\nat other times: {similar:#?}");
    assert!(quoted.is_sorted_by_key(|line| &line[..6]), "not in order");
}

#[test]
fn the_named_functions_exist() {
    let code: Vec<&str> = PAGE.split('`').collect();
    let mut found = 0;
    for part in code.windows(3) {
        let [name, between, file] = part else { continue };
        let joined = between.split_whitespace().collect::<Vec<_>>().join(" ");
        let is_function = !name.contains(':') && file.ends_with(".rs");
        if !["in", "in ["].contains(&&*joined) || !is_function {
            continue;
        }
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(file);
        let text = fs::read_to_string(path).unwrap();
        assert!(text.contains(&format!("fn {name}(")), "no {name} in {file}");
        found += 1;
    }
    assert!(found > 8, "only {found}");
}
