//! `cargo lab-incidents` stages an incident on real servers, and judges it.

#![allow(clippy::unwrap_used, reason = "helpers of tests are tests")]

use std::{fs, process::Command};

use slotscope_tests::incidents::Truth;
use slotscope_tutorial::diagnose::status::State;

fn run(words: &[&str]) -> String {
    let program = env!("CARGO_BIN_EXE_slotscope-incidents");
    let output = Command::new(program).args(words).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn an_empty_master_that_returns_is_staged_and_its_loss_is_counted() {
    let out = tempfile::tempdir().unwrap();
    let (path, kind) = (out.path().to_str().unwrap(), "empty-master-returns");
    run(&["stage", "--out", path, "--kinds", kind, "--count", "1", "--seed", "3"]);

    let name = format!("{kind}-redis-7.0-3");
    let folder = out.path().join(&name);
    let truth = Truth::read(&folder).unwrap();
    assert_eq!(truth.state, State::Up, "{truth:#?}");
    assert!((1..truth.keys_written).contains(&truth.keys_lost), "{truth:#?}");
    let log = fs::read_to_string(folder.join(format!("{}.log", truth.servers[0]))).unwrap();
    assert!(log.matches("Ready to accept connections").count() >= 2, "{log}");

    let judged = run(&["judge", path]);
    assert!(judged.starts_with(&name) && judged.contains("\ntotal "), "{judged}");
}
