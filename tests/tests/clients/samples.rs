//! What each tab of the code page says about its program is true.
//!
//! `tested` in `samples.toml` selects both the sentence on the page and the test that runs the program.

use std::{collections::BTreeSet, env};

use slotscope_tests::{
    cluster::{Cluster, nodes},
    server::{ServerKind, redis_cli},
};
use slotscope_tutorial::lesson::code_page::Tested;

use super::{
    PATIENCE,
    project::{Program, Sample, all_samples, await_writes, masters},
};

/// Longer than the libraries' default retries, and far enough below the samples' 30 seconds for a busy machine.
const SHORT_NODE_TIMEOUT_MS: u32 = 5000;
/// The default of Redis, which the page's commands use.
const DEFAULT_NODE_TIMEOUT_MS: u32 = 15_000;

#[test]
fn samples_shown_as_tested_write_through_failovers() {
    let mut samples = all_samples();
    samples.retain(|sample| sample.tested == Tested::Always);
    write_through_failovers(&samples, SHORT_NODE_TIMEOUT_MS);
}

#[test]
#[ignore = "needs Java, Go and .NET: cargo lab-test samples"]
fn all_samples_write_through_failovers() {
    let mut samples = all_samples();
    if let Ok(ids) = env::var("SLOTSCOPE_SAMPLES") {
        samples.retain(|sample| ids.split(',').any(|id| id == sample.id));
    }
    write_through_failovers(&samples, DEFAULT_NODE_TIMEOUT_MS);
    for sample in samples.iter().filter(|sample| sample.tested != Tested::Always) {
        println!("{}: tested = {{ once = {} }}", sample.id, checksum(sample));
    }
}

#[test]
fn samples_shown_as_run_once_have_not_changed_since() {
    for sample in all_samples() {
        if let Tested::Once(recorded) = sample.tested {
            let is_unchanged = recorded == checksum(&sample);
            assert!(is_unchanged, "{} has changed: run `cargo lab-test samples`", sample.id);
        }
    }
}

#[test]
fn each_sample_pins_the_version_shown_and_marks_all_three_reasons() {
    for sample in all_samples() {
        assert!(texts(&sample).any(|text| text.contains(&sample.version)), "{}", sample.id);
        let marks = sample.files.iter().flat_map(|file| file.marks.iter().flatten().copied());
        assert_eq!(marks.collect::<BTreeSet<_>>(), [1, 2, 3].into(), "{}", sample.id);
    }
}

/// Everything that a reader copies.
fn texts(sample: &Sample) -> impl Iterator<Item = &String> {
    sample.files.iter().map(|file| &file.text).chain(&sample.commands)
}

fn checksum(sample: &Sample) -> u32 {
    let mut crc = flate2::Crc::new();
    texts(sample).for_each(|text| crc.update(text.as_bytes()));
    crc.sum()
}

/// Runs the programs through a reshard, a killed master and a frozen one.
fn write_through_failovers(samples: &[Sample], node_timeout_ms: u32) {
    assert!(!samples.is_empty());
    let (mut cluster, _) = Cluster::create(ServerKind::under_test(), node_timeout_ms);
    let [first, second, third] = masters(&cluster);
    let start = |sample| {
        // One at a time, so that compilers do not starve the cluster.
        let mut program = Program::start(sample, &cluster);
        await_writes([&mut program.0]);
        program
    };
    let mut programs: Vec<_> = samples.iter().map(start).collect();
    let mut await_all = || await_writes(programs.iter_mut().map(|program| &mut program.0));

    // An eighth of all slots: the programs write few keys, and some of them are to move.
    let address = format!("127.0.0.1:{}", first.port);
    let reshard = ["--cluster", "reshard", &address, "--cluster-yes", "--cluster-slots", "2000"];
    let between = ["--cluster-from", &second.id, "--cluster-to", &first.id];
    let printed = redis_cli(&[&reshard[..], &between].concat());
    assert!(!printed.contains("ERR"), "{printed}");
    cluster.await_agreement(PATIENCE);
    await_all();

    let all = nodes(&cluster.servers[0]);
    for (master, signal) in [(third, "KILL"), (first, "STOP")] {
        let replica =
            all.iter().find(|line| line.master.as_ref() == Some(&master.id)).unwrap().port;
        cluster.await_replica_in_sync(replica, PATIENCE);
        cluster.server(master.port).process().signal(signal);
        await_all();
        assert_eq!(
            cluster.server(replica).info("role").as_deref(),
            Some("master"),
            "after {signal}"
        );
    }
}
