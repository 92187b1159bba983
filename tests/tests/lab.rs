//! `slotscope create-cluster` with our servers and with `redis-server`, under the two example
//! applications.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

mod data_safety;
mod members;
mod programs;
mod releases;

use std::{fs, net::TcpListener, path::Path, process::Command, time::Duration};

use slotscope_tests::{
    lab::Lab,
    paths,
    process::{Process, wait_for},
    server::redis_cli,
};

const PATIENCE: Duration = Duration::from_secs(60);

#[test]
fn a_class_breaks_its_cluster() {
    typical_session("");
}

#[test]
fn a_class_breaks_a_cluster_of_redis_servers() {
    typical_session("--program redis-server");
}

fn typical_session(program: &str) {
    let lab = Lab::new();
    let (first, second) = (lab.port, lab.port + 1);
    assert!(lab.try_run("create").1.contains("create-cluster start"), "what comes first is said");
    assert!(lab.run(&format!("start {program}")).contains("Next: slotscope create-cluster create"));
    interrupted(&lab);
    let made = lab.run("create");
    assert!(
        made.contains("Resetting the nodes") && made.contains("All 16384 slots covered"),
        "{made}"
    );
    assert!(lab.run("create").contains("already form a cluster"));

    let mut application = consistency_test(&lab);
    let watch = lab.spawn("watch", &mut lab.command("watch"));
    wait_for("writes", PATIENCE, || last_count(&application, "W").filter(|writes| *writes > 100));
    wait_for("a table", PATIENCE, || watch.log().contains("the others say").then_some(()));
    lab.run(&format!("kill {second}"));
    let took_over = format!("is master (was: replica of {second}");
    wait_for("its replica takes over", PATIENCE, || watch.log().contains(&took_over).then_some(()));
    let slots_went = format!("slots moved from {second} to ");
    wait_for("its slots are told", PATIENCE, || watch.log().contains(&slots_went).then_some(()));
    assert!(watch.log().contains(&format!("CLUSTERDOWN: the slots of {second} have no")));
    let shown = lab.run("status");
    let row = shown.lines().find(|line| line.starts_with(&second.to_string())).unwrap();
    assert!(row.contains("down") && row.contains("FAIL: 5 of 5"), "{shown}");
    lab.run(&format!("restart {second}"));
    wait_for("it comes back as a replica", PATIENCE, || {
        let back = format!("{second} is replica of");
        watch.log().contains(&back).then_some(())
    });
    assert!(watch.log().contains(&format!("-p {second} CLUSTER FAILOVER`")), "why it stays one");

    lab.run(&format!("pause {first}"));
    assert!(lab.run("status").contains("paused"));
    lab.run(&format!("resume {first}"));
    assert!(!lab.run("status").contains("paused"));
    wait_for("all is well", PATIENCE, || {
        (lab.query_all(&["CLUSTER", "INFO"]).matches("cluster_state:ok").count() == 6).then_some(())
    });
    reset_is_noticed(&lab, &application);
    application.kill();

    backup_is_whole(&lab);
    assert_eq!(lab.run("call PING").lines().filter(|line| line.ends_with(": PONG")).count(), 6);
    logs_are_in_order(&lab);
    lab.run("stop");
    assert!(lab.run("start").contains("Next: slotscope create-cluster status"));
    lab.run("stop");
    lab.run("clean");
}

/// Ctrl-C in the middle of `create`: the masters find each other and serve, and have no replicas.
fn interrupted(lab: &Lab) {
    let mut create = lab.spawn("create", &mut lab.command("create"));
    wait_for("nodes are introduced", PATIENCE, || {
        create.log().contains("Waiting for the cluster to join").then_some(())
    });
    create.signal("INT");
    wait_for("it ends", PATIENCE, || create.exit_status());
    assert!(!create.log().contains("slots covered"), "it was to be interrupted earlier");
    wait_for("they serve", PATIENCE, || {
        (lab.query_all(&["CLUSTER", "INFO"]).matches("cluster_state:ok").count() == 6).then_some(())
    });
    assert!(lab.run("status").contains("no server can take over"));
}

fn consistency_test(lab: &Lab) -> Process {
    let mut command = Command::new(paths::slotscope());
    command.args(["consistency-test", "127.0.0.1", &lab.port.to_string()]);
    lab.spawn("consistency", &mut command)
}

/// The number before this word in the application's last line: `925 W`.
fn last_count(application: &Process, word: &str) -> Option<u64> {
    let log = application.log();
    let line = log.lines().rev().find(|line| line.contains(" R ("))?;
    let words: Vec<&str> = line.split_whitespace().collect();
    let at = words.iter().position(|one| *one == word)?;
    words.get(at.checked_sub(1)?)?.parse().ok()
}

/// The tutorial sets a counter back by hand, and the application says how many writes are gone.
fn reset_is_noticed(lab: &Lab, application: &Process) {
    let ask = |words: &[&str]| redis_cli(&[&["-c", "-p", &lab.port.to_string()], words].concat());
    let before = last_count(application, "lost").unwrap_or(0);
    let counted = wait_for("the counter has counted", PATIENCE * 5, || {
        ask(&["GET", "key_217"]).trim().parse::<u64>().ok().filter(|counted| *counted > 20)
    });
    assert_eq!(ask(&["SET", "key_217", "0"]).trim(), "OK");
    wait_for("the loss is told", PATIENCE, || {
        last_count(application, "lost").filter(|lost| *lost >= before + counted)
    });
}

/// `redis-cli`'s backup and ours name the same nodes, and real Redis can read each snapshot.
fn backup_is_whole(lab: &Lab) {
    let entry = format!("127.0.0.1:{}", lab.port);
    let [ours, theirs] = ["ours", "theirs"].map(|name| lab.folder().join(name));
    for (program, folder) in [(paths::slotscope(), &ours), (Path::new("redis-cli"), &theirs)] {
        fs::create_dir(folder).unwrap();
        let mut command = Command::new(program);
        command.args((program != Path::new("redis-cli")).then_some("cli"));
        let output = command.args(["--cluster", "backup", &entry]).arg(folder).output().unwrap();
        let said = String::from_utf8_lossy(&output.stdout).into_owned();
        assert!(said.contains("[OK] Backup created into: "), "{said}");
    }
    let nodes = |folder: &Path| fs::read_to_string(folder.join("nodes.json")).unwrap();
    assert_eq!(nodes(&ours), nodes(&theirs));
    let files = fs::read_dir(&ours).unwrap().map(|file| file.unwrap().path());
    let snapshots: Vec<_> =
        files.filter(|file| file.extension().is_some_and(|e| e == "rdb")).collect();
    assert_eq!(snapshots.len(), 3);
    for snapshot in snapshots {
        let output = Command::new("redis-check-rdb").arg(&snapshot).output().unwrap();
        let said = String::from_utf8_lossy(&output.stdout).into_owned();
        assert!(said.contains("RDB looks OK!"), "{said}");
    }
}

fn logs_are_in_order(lab: &Lab) {
    let logs = lab.run("logs --all");
    let times: Vec<&str> = logs.lines().filter_map(|line| line.split(' ').next()).collect();
    assert!(times.len() > 50 && times.is_sorted(), "{logs}");
    let recent = lab.run("logs");
    assert!(recent.contains("from before the last trouble"), "{recent}");
    assert!(recent.lines().count() < times.len() / 2, "{recent}");
    let who = format!("…({})", lab.port + 1);
    assert!(logs.lines().any(|line| line.contains("FAIL") && line.contains(&who)), "{logs}");
}

#[test]
fn a_busy_port_is_named() {
    let lab = Lab::new();
    let _taken = TcpListener::bind(("127.0.0.1", lab.port + 2)).unwrap();
    let (good, said) = lab.try_run("start");
    assert!(!good && said.contains(&format!("port {} is not free", lab.port + 2)), "{said}");
    assert!(said.contains("Nothing was started"), "{said}");
    assert!(!lab.try_run("status").1.contains("  running  "));
}

/// A cluster that is not whole any more, and holds keys: `create` leaves every node as it is.
#[test]
fn create_never_resets_a_cluster_with_keys() {
    let lab = Lab::new();
    lab.run("start");
    lab.run("create");
    let ask = |port: u16, words: &[&str]| redis_cli(&[&["-p", &port.to_string()], words].concat());
    // The keys are at the last master; one replica of another belongs nowhere any more.
    assert_eq!(ask(lab.port + 2, &["SET", "foo", "bar"]).trim(), "OK");
    assert_eq!(ask(lab.port + 3, &["CLUSTER", "RESET", "HARD"]).trim(), "OK");
    let ids = || lab.query_all(&["CLUSTER", "MYID"]);
    let before = ids();
    // The node is in no shard, and the user has to choose its master.
    let said = lab.run("create");
    assert!(said.contains("stay as they are") && said.contains("add-node"), "{said}");
    assert_eq!(ids(), before);
    assert_eq!(ask(lab.port + 2, &["GET", "foo"]).trim(), "bar");
}

/// Both servers of a pair are killed, and only the replica comes back: waiting does not help.
#[test]
fn status_names_the_server_that_has_to_return() {
    let lab = Lab::new();
    lab.run("start");
    lab.run("create");
    let (master, replica) = (lab.port + 1, lab.port + 4);
    lab.run(&format!("kill {replica} {master}"));
    assert!(
        lab.run("status").contains(&format!("{master} is gone, and it has no running replica"))
    );
    lab.run(&format!("restart {replica}"));
    let why = format!("{replica} does not take over for {master}");
    wait_for("the reason is told", PATIENCE, || lab.run("status").contains(&why).then_some(()));
    lab.run(&format!("restart {master}"));
    wait_for("all is well", PATIENCE, || {
        lab.run("status").contains("The cluster is ok").then_some(())
    });
}

/// `status` also shows servers that `create-cluster` did not start.
#[test]
fn servers_that_others_started_are_shown() {
    // It looks at eight ports.
    let lab = Lab::with_ports(8);
    let elsewhere = tempfile::tempdir().unwrap();
    let status = || {
        let mut command = Command::new(paths::slotscope());
        command.args(["create-cluster", "status", "--port", &lab.port.to_string(), "--dir"]);
        let output = command.arg(elsewhere.path().join("none")).output().unwrap();
        (output.status.success(), String::from_utf8_lossy(&output.stdout).into_owned())
    };
    assert!(!status().0, "nobody is there yet");
    lab.run("start");
    lab.run("create");
    lab.run(&format!("kill {}", lab.port + 5));
    let (good, shown) = status();
    assert!(good && shown.matches("  running  ").count() == 5, "{shown}");
    assert!(shown.contains(&format!("{}  down", lab.port + 5)), "{shown}");
}

#[test]
fn the_example_goes_on_with_its_count() {
    let lab = Lab::new();
    lab.run("start");
    lab.run("create");
    for from in [1, 4] {
        let mut command = Command::new(paths::slotscope());
        command.args(["example", "127.0.0.1", &lab.port.to_string()]);
        let mut example = lab.spawn(&format!("example-{from}"), &mut command);
        wait_for("it counts", PATIENCE, || (example.log().lines().count() >= 4).then_some(()));
        example.kill();
        let first = example.log().lines().next().unwrap().parse::<u64>().unwrap();
        assert!(first >= from, "{first}");
    }
}
