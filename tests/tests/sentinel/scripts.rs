//! Sentinel's notification and reconfiguration scripts: their arguments, and their failures.

use std::{
    collections::BTreeSet,
    fs,
    os::unix::fs::PermissionsExt as _,
    path::{Path, PathBuf},
};

use slotscope_tests::{
    process::wait_for,
    sentinel::{Sentinel, servers},
    server::ServerKind,
    wire,
};

use super::{PATIENCE, watched};

/// A program that does `what`; `said` in its folder is a file to write to.
fn script(folder: &Path, name: &str, what: &str) -> PathBuf {
    let path = folder.join(name);
    let said = folder.join(format!("{name}.said"));
    fs::write(&path, format!("#!/bin/sh\nsaid={}\n{what}\n", said.display())).unwrap();
    fs::set_permissions(&path, fs::Permissions::from_mode(0o755)).unwrap();
    path
}

fn said(script: &Path) -> Vec<String> {
    let text = fs::read_to_string(format!("{}.said", script.display())).unwrap_or_default();
    text.lines().map(str::to_owned).collect()
}

/// What both scripts hear of a failover; ports and IDs are replaced by what they stand for.
fn told(make: ServerKind) -> BTreeSet<String> {
    let folder = tempfile::tempdir().unwrap();
    let mut servers = servers(&[ServerKind::Redis; 3], folder.path());
    let notified = script(folder.path(), "notify", "echo \"$# $1: $2\" >> $said");
    let moved = script(folder.path(), "moved", "echo \"$# $*\" >> $said");
    let mut watched = watched(servers[0].port, 1);
    watched.more = format!(
        "sentinel notification-script master {}\nsentinel client-reconfig-script master {}\n",
        notified.display(),
        moved.display()
    );
    let watcher = Sentinel::start(make, folder.path(), &watched);
    wait_for("all is well", PATIENCE, || watcher.sees_all_healthy(2, 0).then_some(()));
    let id = watcher.cli(&["SENTINEL", "MYID"]).trim().to_owned();
    let old = servers[0].port;
    servers[0].kill();
    wait_for("the last warning of the failover", PATIENCE, || {
        said(&notified).iter().any(|line| line.contains("+switch-master")).then_some(())
    });
    // Scripts run beside each other: that of an earlier warning may end later.
    wait_for("all scripts have ended", PATIENCE, || {
        (wire::query_once(watcher.port, &["SENTINEL", "PENDING-SCRIPTS"]) == "*0").then_some(())
    });
    let new = watcher.master().unwrap();
    let lines = said(&notified).into_iter().chain(said(&moved));
    let lines = lines.map(|line| {
        line.replace(&old.to_string(), "OLD").replace(&new.to_string(), "NEW").replace(&id, "ID")
    });
    // A former replica may be down briefly while it reconnects.
    lines.filter(|line| !line.contains("sdown: slave")).collect()
}

#[test]
fn scripts_get_the_same_arguments_as_from_redis() {
    let ours = told(ServerKind::Slotscope);
    assert_eq!(ours, told(ServerKind::Redis));
    assert!(ours.contains("7 master leader start 127.0.0.1 OLD 127.0.0.1 NEW"), "{ours:?}");
    assert!(ours.contains("2 +switch-master: master 127.0.0.1 OLD 127.0.0.1 NEW"), "{ours:?}");
}

/// One that ends with 1 is tried ten times, one that takes too long is killed and tried again, and one
/// that cannot be run is given up at once.
#[test]
fn scripts_that_fail_are_tried_again() {
    let folder = tempfile::tempdir().unwrap();
    let servers = servers(&[ServerKind::Redis], folder.path());
    let mut watched = watched(servers[0].port, 1);
    watched.more = "sentinel deny-scripts-reconfig no\n".into();
    let watcher = Sentinel::start(ServerKind::under_test(), folder.path(), &watched);
    let set = |what: &Path| {
        let path = what.display().to_string();
        let said = watcher.cli(&["SENTINEL", "SET", "master", "notification-script", &path]);
        assert_eq!(said.trim(), "OK");
    };
    for (name, ms) in [("script-retry-delay", "1"), ("script-max-runtime", "300")] {
        assert_eq!(watcher.cli(&["SENTINEL", "DEBUG", name, ms]).trim(), "OK");
    }
    // The change itself is the first warning that a new script hears of.
    let failing = script(folder.path(), "fails", "echo $1 >> $said; exit 1");
    set(&failing);
    let log = || watcher.process.log();
    wait_for("it is given up", PATIENCE, || {
        log().contains(&format!("-script-error {} 0 1", failing.display())).then_some(())
    });
    assert_eq!(said(&failing), ["+set"; 10]);

    let slow = script(folder.path(), "slow", "echo $1 >> $said; exec sleep 60");
    set(&slow);
    wait_for("it is killed, and tried again", PATIENCE, || (said(&slow).len() > 1).then_some(()));
    assert!(log().contains(&format!("-script-timeout {}", slow.display())));
    let pending = watcher.cli(&["SENTINEL", "PENDING-SCRIPTS"]);
    assert!(pending.starts_with("argv\n") && pending.contains("retry-num"), "{pending}");
}

/// Paths of scripts begin in the directory of the sentinel, at each start.
#[test]
fn script_paths_are_relative_to_dir() {
    for (make, name) in [
        (ServerKind::Slotscope, "notify"),
        (ServerKind::Slotscope, "./notify"),
        (ServerKind::Redis, "notify"),
    ] {
        let folder = tempfile::tempdir().unwrap();
        let inside = folder.path().join("inside");
        fs::create_dir(&inside).unwrap();
        let notified = script(&inside, "notify", "echo $1 >> $said");
        let mut watched = watched(1, 1);
        watched.more =
            format!("dir {}\nsentinel notification-script master {name}\n", inside.display());
        let mut watcher = Sentinel::start(make, folder.path(), &watched);
        let hears = |times: usize| {
            wait_for("the script is told", PATIENCE, || {
                let heard = said(&notified).iter().filter(|event| *event == "+monitor").count();
                (heard == times).then_some(())
            });
        };
        hears(1);
        watcher.restart();
        hears(2);
    }
}

/// What cannot be run is refused when it is set: the next start would end with it.
#[test]
fn scripts_are_validated_when_set() {
    let folder = tempfile::tempdir().unwrap();
    let good = script(folder.path(), "good", "exit 0").display().to_string();
    let answers = |make: ServerKind| {
        let mut watched = watched(1, 1);
        watched.more = "sentinel deny-scripts-reconfig no\n".into();
        let mut watcher = Sentinel::start(make, folder.path(), &watched);
        let set = |words: &[&str]| watcher.cli(&[&["SENTINEL", "SET", "master"], words].concat());
        let said = [
            set(&["notification-script", "/nowhere"]),
            set(&["quorum", "3", "client-reconfig-script", "/nowhere"]),
            set(&["notification-script", &good, "client-reconfig-script", &good]),
            watcher.field("quorum").unwrap(),
            set(&["notification-script", ""]),
        ];
        watcher.restart();
        said
    };
    let ours = answers(ServerKind::Slotscope);
    assert_eq!(ours, answers(ServerKind::Redis));
    assert!(ours[0].contains("non existing") && ours[2].trim() == "OK", "{ours:?}");
}

/// A path that leads nowhere is refused with its line, and nobody changes paths from outside.
#[test]
fn script_paths_come_only_from_the_file() {
    let folder = tempfile::tempdir().unwrap();
    let text = "sentinel monitor m 127.0.0.1 1 1\nsentinel notification-script m /nowhere\n";
    fs::write(folder.path().join("sentinel.conf"), text).unwrap();
    let started = |make: ServerKind| {
        let output = Sentinel::command(make, folder.path()).output().unwrap();
        assert!(!output.status.success());
        let said = [output.stdout, output.stderr].concat();
        let said = String::from_utf8_lossy(&said).into_owned();
        said.split_once("Reading").unwrap().1.trim().to_owned()
    };
    let ours = started(ServerKind::Slotscope);
    assert_eq!(ours, started(ServerKind::Redis));
    assert!(ours.contains("at line 2") && ours.contains("non executable"), "{ours}");
}
