//! `--program` with a path.

use std::{os::unix::fs::symlink, process::Command};

use slotscope_tests::lab::Lab;

/// Debian's `redis-server` is a link to `redis-check-rdb`, which is a server only under another name.
#[test]
fn a_program_that_is_a_symlink_is_run_by_its_own_name() {
    let found = Command::new("sh").args(["-c", "command -v redis-server"]).output().unwrap();
    let server = String::from_utf8(found.stdout).unwrap();
    let links = tempfile::tempdir().unwrap();
    let (target, link) = (links.path().join("redis-check-rdb"), links.path().join("my-redis"));
    std::fs::copy(server.trim(), &target).unwrap();
    symlink(&target, &link).unwrap();

    let lab = Lab::with_ports(3);
    let output = lab.run(&format!("start --nodes 3 --program {}", link.display()));
    assert!(output.contains("Next: slotscope create-cluster create"), "{output}");
    // A paused server cannot be asked, so it has to be recognised by its process.
    lab.run(&format!("pause {}", lab.port));
    lab.run(&format!("resume {}", lab.port));
    assert_eq!(lab.run("stop").matches(": stopped").count(), 3);
}

#[test]
fn no_next_step_is_suggested_after_a_start_that_failed() {
    let lab = Lab::with_ports(3);
    let (good, output) = lab.try_run("start --nodes 3 --program false");
    assert!(!good && output.contains(&lab.port.to_string()), "{output}");
    assert!(!output.contains("Next:"), "{output}");
}
