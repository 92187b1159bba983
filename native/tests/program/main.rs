//! Smoke tests that need only the program itself, and run on Linux, macOS and Windows.
//! `SLOTSCOPE_PROGRAM` selects another copy to test, such as an installed one.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

mod cluster;
mod sheets;
mod support;
mod web;

use std::fs;

use support::Workspace;

#[test]
fn the_simulator_and_a_simulated_drill_run() {
    let work = Workspace::new();
    work.run("sim --seeds 1..5");
    let (_, printed) = work.try_run_with_input("drill 08 --simulated --lang en", "repaired\r\n");
    assert!(printed.contains("#/drills/08?run="), "{printed}");
}

#[test]
fn a_log_with_windows_line_ends_is_explained() {
    let work = Workspace::new();
    let log = "1:S 26 Dec 2026 10:00:00.000 # Failover election won: I'm the new master.\n";
    let explain = |text: &str| {
        fs::write(work.path().join("日志.log"), text).unwrap();
        work.run("explain 日志.log --lang en")
    };
    let explained = explain(log);
    assert!(explained.contains("vote"), "{explained}");
    assert_eq!(explain(&log.replace('\n', "\r\n")), explained);
}

#[test]
fn completions_and_man_pages_know_the_commands() {
    let work = Workspace::new();
    for shell in ["bash", "zsh", "fish", "powershell"] {
        assert!(work.run(&format!("completions {shell}")).contains("node-timeout"), "{shell}");
    }
    assert!(work.run("man").contains(r"create\-cluster"));
    work.run("man --out pages");
    assert!(work.path().join("pages/slotscope-create-cluster-kill.1").is_file());
}
