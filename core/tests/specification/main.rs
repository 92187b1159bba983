//! Tests of each rule in the Redis Cluster specification.
//!
//! There is one test per rule, in the order of the specification, and its comment restates the
//! rule. A test is a short script (see `sim/script.rs`) with the lines that it must produce, in
//! order. The scenario files cover whole sequences of events; a failure here names the broken rule.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

mod elections;
mod failures;
mod keys;
mod operator;

use slotscope_core::sim::play;

/// Three masters with a third of the slots each, and a replica for each of them, ready to serve.
const SIX: &str = "world masters=3 replicas=1 seed=7 timeout=2000 clients=0\nrun 10s\n";
/// The same without replicas.
const THREE: &str = "world masters=3 replicas=0 seed=7 timeout=2000 clients=0\nrun 10s\n";

/// Runs `script` after `setup`, and returns the script's output.
fn trace(setup: &str, script: &str) -> String {
    let mut text = format!("{setup}----\n\n");
    for line in script.lines().map(str::trim).filter(|line| !line.is_empty()) {
        text.push_str(line);
        // Some answers wait for the disk.
        text.push_str(if line.starts_with("tell") { "\nrun 5ms\n" } else { "\n" });
    }
    text.push_str("----\n");
    let played = play(&text).unwrap_or_else(|why| panic!("{why}"));
    let (_, output) = played.rsplit_once("----\n").unwrap();
    assert!(!output.contains("LIMIT "), "it did not happen in time:\n{output}");
    assert!(!output.contains(" BROKEN "), "an invariant broke:\n{output}");
    output.to_owned()
}

/// Runs a script, and asserts that each expected text occurs on a later line than the one before.
fn assert_output(setup: &str, script: &str, expected: &[&str]) -> String {
    let output = trace(setup, script);
    let mut lines = output.lines();
    for fragment in expected {
        let found = lines.any(|line| line.contains(fragment));
        assert!(found, "'{fragment}' is not there, or not in its place:\n{output}");
    }
    output
}

fn assert_absent(output: &str, fragment: &str) {
    assert!(!output.contains(fragment), "'{fragment}' must not be there:\n{output}");
}
