//! Nothing that people stored is lost, whatever they type: servers that were started by hand, killed, damaged or
//! locked, and lines of earlier releases.

use std::{fs, path::Path, process::Command, time::Duration};

use slotscope_tests::{
    lab::Lab,
    paths,
    process::{Process, wait_for},
    server::redis_cli,
};

const PATIENCE: Duration = Duration::from_secs(60);

fn ask(port: u16, words: &[&str]) -> String {
    redis_cli(&[&["-p", &port.to_string()], words].concat()).trim().to_owned()
}

/// Fifty keys, spread over all masters.
fn fill(lab: &Lab) {
    for n in 0..50 {
        assert_eq!(ask(lab.port, &["-c", "SET", &n.to_string(), "x"]), "OK");
    }
}

/// All of them are there, on masters and replicas.
fn has_all(lab: &Lab) {
    has(lab, 50);
}

fn has(lab: &Lab, keys: usize) {
    wait_for("both copies of all keys", PATIENCE, || {
        let sizes = lab.query_all(&["DBSIZE"]);
        let all: Option<usize> = sizes.lines().map(|line| line.parse::<usize>().ok()).sum();
        (all == Some(2 * keys)).then_some(())
    });
}

fn is_ok(lab: &Lab) {
    wait_for("the cluster is ok", PATIENCE, || {
        lab.run("status").contains("The cluster is ok").then_some(())
    });
}

/// A server in the folder of a node, started as a person would; it goes on in the background.
fn by_hand(lab: &Lab, port: u16, words: &[&str]) {
    let folder = lab.folder().join(port.to_string());
    let mut command = Command::new(paths::slotscope());
    command.arg("server").args(words).args(["--daemonize", "yes"]).current_dir(folder);
    assert!(command.status().unwrap().success());
    wait_for("it answers", PATIENCE, || (ask(port, &["PING"]) == "PONG").then_some(()));
}

#[test]
fn a_server_started_by_hand_is_known_by_its_folder() {
    let lab = Lab::new();
    lab.run("start");
    let port = lab.port;
    lab.run(&format!("kill {port}"));
    by_hand(&lab, port, &["redis.conf"]);
    assert!(lab.run("start").contains(&format!("{port}: already running")));
    let (good, said) = lab.try_run("clean");
    assert!(!good && said.contains("nothing was removed"), "{said}");
    lab.run(&format!("pause {port}"));
    lab.run(&format!("resume {port}"));
    assert!(lab.run("stop").contains(&format!("{port}: stopped")));
    lab.run("clean");
}

/// Servers of the first releases kept a snapshot alone. A master that was killed comes back when its replica has
/// taken over, and not empty before.
#[test]
fn a_killed_master_without_a_log_does_not_empty_its_replica() {
    let lab = Lab::new();
    for port in lab.port..lab.port + 6 {
        fs::create_dir(lab.folder().join(port.to_string())).unwrap();
        let port = port.to_string();
        let words = ["--cluster-enabled", "yes", "--cluster-node-timeout", "2000", "--logfile"];
        let files = ["node.log", "--pidfile", "node.pid", "--bind", "127.0.0.1", "--port", &port];
        by_hand(&lab, port.parse().unwrap(), &[&words[..], &files].concat());
    }
    lab.run("create");
    fill(&lab);
    has_all(&lab);
    lab.run(&format!("kill {}", lab.port + 1));
    let said = lab.run("start");
    assert!(said.contains("has taken over"), "{said}");
    has_all(&lab);
    // And all of them at once, after a snapshot.
    lab.run("stop");
    lab.run("start");
    has_all(&lab);
}

#[test]
fn one_damaged_file_keeps_nobody_else_down() {
    // Without the one that was damaged.
    has(&repaired(|_| ()), 49);
}

#[test]
fn the_advice_of_check_keeps_the_whole_copy_of_a_replica() {
    has_all(&repaired(|said| {
        let line = said.lines().find_map(|line| line.split_once("first type: slotscope cli "));
        let words: Vec<&str> = line.unwrap_or_else(|| panic!("{said}")).1.split(' ').collect();
        assert_eq!(redis_cli(&words).trim(), "OK");
    }));
}

/// A cluster in which a master's file was damaged, and saved. `before` is given what `check` said, before the
/// master comes back.
fn repaired(before: fn(&str)) -> Lab {
    let lab = Lab::new();
    lab.run("start");
    lab.run("create");
    fill(&lab);
    has_all(&lab);
    lab.run("stop");
    let hurt = lab.port + 1;
    let folder = lab.folder().join(hurt.to_string());
    let log = folder.join("appendonlydir/appendonly.aof.1.incr.aof");
    let mut bytes = fs::read(&log).unwrap();
    let keys = bytes.windows(3).filter(|word| *word == b"SET").count();
    // The mark of the third command.
    let third =
        bytes.windows(2).enumerate().filter(|(_, two)| *two == b"\n*").nth(1).unwrap().0 + 1;
    bytes[third] = b'?';
    fs::write(&log, &bytes).unwrap();

    let (good, said) = lab.try_run("start");
    assert!(!good && said.matches(": ready").count() == 5, "{said}");
    let advice = format!("slotscope check {}", folder.display());
    assert!(said.contains(&format!("{hurt}: did not start")) && said.contains(&advice), "{said}");
    assert_eq!(fs::read(&log).unwrap(), bytes, "the damaged file is as it was");
    let copy = format!("-p {} CLUSTER FAILOVER TAKEOVER", hurt + 3);
    assert!(said.contains(&copy), "its replica has all of it: {said}");

    let saved = lab.folder().join("saved.rdb");
    let check = |words: &[&Path]| {
        let output = Command::new(paths::slotscope()).arg("check").args(words).output().unwrap();
        (output.status.success(), String::from_utf8_lossy(&output.stdout).into_owned())
    };
    let (good, said) = check(&[&folder]);
    assert!(!good && said.contains(&format!("byte {third}")), "{said}");
    let (_, said) = check(&[&folder, Path::new("--save"), &saved]);
    assert!(said.contains(&format!("What can be saved: {} keys", keys - 1)), "{said}");
    let first = fs::read(&saved).unwrap();
    let (good, _) = check(&[&folder, Path::new("--save"), &saved]);
    assert!(!good && fs::read(&saved).unwrap() == first, "never over a file that is there");
    before(&said);
    // The suggested commands work as printed.
    let lines: Vec<&str> = said.lines().filter_map(|line| line.strip_prefix("  ")).collect();
    let lines = lines.iter().skip_while(|line| !line.starts_with("mv ")).copied();
    let script = lines.collect::<Vec<_>>().join("\n");
    let program = paths::slotscope().display().to_string();
    let script = script.replace("slotscope create-cluster", &format!("{program} create-cluster"));
    let typed = Command::new("bash").args(["-e", "-c", &script]).output().unwrap();
    assert!(typed.status.success(), "{script}\n{}", String::from_utf8_lossy(&typed.stdout));
    is_ok(&lab);
    lab
}

/// Runs a command with the password in the environment.
fn with_password(lab: &Lab, line: &str) -> String {
    let output = lab.command(line).env("REDISCLI_AUTH", "secret").output().unwrap();
    String::from_utf8_lossy(&output.stdout).into_owned()
}

#[test]
fn a_password_is_read_from_the_file_or_the_environment() {
    let lab = Lab::new();
    lab.run("start");
    lab.run("create");
    lab.run("stop");
    let conf = |port: u16| lab.folder().join(format!("{port}/redis.conf"));
    let add = |port: u16, line: &str| {
        let text = fs::read_to_string(conf(port)).unwrap();
        fs::write(conf(port), format!("{text}{line}\n")).unwrap();
    };
    // In one file: the others run, its replica cannot follow, and that is said.
    add(lab.port, "requirepass secret");
    assert_eq!(lab.run("start").matches(": ready").count(), 6);
    let why = format!("{} cannot copy {}, which requires a password", lab.port + 3, lab.port);
    wait_for("the cause is told", PATIENCE, || lab.run("status").contains(&why).then_some(()));
    lab.run("stop");
    // Everywhere.
    (lab.port + 1..lab.port + 6).for_each(|port| add(port, "requirepass secret"));
    (lab.port..lab.port + 6).for_each(|port| add(port, "masterauth secret"));
    lab.run("start");
    is_ok(&lab);
    assert_eq!(lab.run("call PING").matches("PONG").count(), 6);

    // Set while it runs, so that no file has it.
    for port in lab.port..lab.port + 6 {
        let text = fs::read_to_string(conf(port)).unwrap();
        fs::write(conf(port), text.replace("requirepass secret\n", "")).unwrap();
    }
    let status = lab.run("status");
    assert!(
        status.contains("A password is needed") && status.contains("REDISCLI_AUTH"),
        "{status}"
    );
    assert!(with_password(&lab, "status").contains("The cluster is ok"));
    let mut command = Command::new(paths::slotscope());
    let port = lab.port.to_string();
    command.args(["consistency-test", "127.0.0.1", &port]).env("REDISCLI_AUTH", "secret");
    let application: Process = lab.spawn("consistency", &mut command);
    wait_for("it writes", PATIENCE, || application.log().contains("W (0 err)").then_some(()));
}

#[test]
fn more_or_fewer_nodes_than_there_are() {
    let lab = Lab::with_ports(8);
    lab.run("start");
    lab.run("create");
    fill(&lab);
    let fewer = lab.run("start --nodes 3");
    assert!(
        fewer.contains("create-cluster status") && !fewer.contains("create-cluster create"),
        "{fewer}"
    );
    let more = lab.run("start --nodes 8");
    let invited = format!("add-node 127.0.0.1:{} 127.0.0.1:", lab.port + 6);
    assert!(more.contains(&invited) && !more.contains("clean"), "{more}");
    let status = lab.run("status");
    assert!(status.contains("The cluster is ok") && status.contains(&invited), "{status}");
    assert!(lab.run("create").contains(&invited));
    has_all(&lab);
}

#[test]
fn three_nodes_are_a_cluster_without_replicas() {
    let lab = Lab::new();
    assert!(lab.run("start --nodes 3").contains("create-cluster create"));
    let made = lab.run("create");
    assert!(made.contains("All 16384 slots covered"), "{made}");
}

/// All options went with all verbs, and one port named the whole cluster.
#[test]
fn lines_of_the_first_release_run() {
    let lab = Lab::new();
    lab.run("start --nodes 6 --replicas 1 --node-timeout 2500");
    assert_eq!(
        ask(lab.port, &["CONFIG", "GET", "cluster-node-timeout"]),
        "cluster-node-timeout\n2500"
    );
    lab.run("create --nodes 6 --replicas 1 --node-timeout 2500");
    lab.run("status --nodes 6 --replicas 1 --node-timeout 2500");
    let mut command = Command::new(paths::slotscope());
    let port = (lab.port + 3).to_string();
    let output =
        command.args(["create-cluster", "stop", "--port", &port, "--dir"]).arg(lab.folder());
    let said = String::from_utf8_lossy(&output.output().unwrap().stdout).into_owned();
    assert_eq!(said.matches(": stopped").count(), 6, "{said}");
}

/// Servers of a folder of their own, one of them with another bus port.
#[test]
fn create_joins_servers_that_were_started_by_hand() {
    let lab = Lab::new();
    let elsewhere = tempfile::tempdir().unwrap();
    for port in lab.port..lab.port + 3 {
        let folder = elsewhere.path().join(format!("server-{port}"));
        fs::create_dir(&folder).unwrap();
        let mut command = Command::new(paths::slotscope());
        command.args(["server", "--cluster-enabled", "yes", "--bind", "127.0.0.1", "--port"]);
        command.arg(port.to_string()).current_dir(&folder);
        if port == lab.port {
            // Nobody has started the fourth: its bus port is free.
            command.args(["--cluster-port", &(lab.port + 10_003).to_string()]);
        }
        assert!(command.args(["--daemonize", "yes"]).status().unwrap().success());
        wait_for("it answers", PATIENCE, || (ask(port, &["PING"]) == "PONG").then_some(()));
    }
    let (good, made) = lab.try_run("create");
    for port in lab.port..lab.port + 3 {
        ask(port, &["SHUTDOWN", "NOSAVE"]);
    }
    assert!(good && made.contains("All 16384 slots covered"), "{made}");
}

/// A file size limit simulates a full disk.
#[test]
fn a_full_disk_is_not_ok() {
    let lab = Lab::new();
    lab.run("start");
    lab.run("create");
    let port = lab.port + 1;
    lab.run(&format!("kill {port}"));
    let mut command = Command::new("sh");
    // Without a handler the kernel would end a process that writes too much.
    command.args(["-c", "trap '' XFSZ; ulimit -S -f 400; exec \"$@\"", "sh"]);
    command.arg(paths::slotscope()).args(["server", "redis.conf", "--daemonize", "yes"]);
    command.current_dir(lab.folder().join(port.to_string()));
    assert!(command.status().unwrap().success());
    is_ok(&lab);
    let value = "x".repeat(10_000);
    // This tag leads to slot 7233, which is the second master's.
    let write = |n: u32| ask(port, &["SET", &format!("{{g}}{n}"), &value]);
    assert!((0..100).any(|n| write(n).contains("MISCONF")), "its file cannot hold them");
    let why = format!("{port} cannot write its append only file");
    wait_for("the cause is told", PATIENCE, || lab.run("status").contains(&why).then_some(()));
    assert!(!lab.run("status").contains("The cluster is ok"));
}
