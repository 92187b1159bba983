//! One cluster tutorial from its first line to its last, on one cluster.

use std::{fs, os::unix::fs::symlink, time::Duration};

use slotscope_tests::{
    cluster::{NodeLine, are_linked},
    counting::{self, CounterWorkload},
    process::wait_for,
    server::ServerKind,
    tutorial_shell::{TIMEOUT, TutorialShell, await_prompt},
};

use super::moving;

/// What both texts give every node.
const CONFIG: &str = "cluster-enabled yes\ncluster-config-file nodes.conf\n\
                      cluster-node-timeout 5000\nappendonly yes\n";
/// The ports of the story, and of the instance that is imported at its end.
const PORTS: [u16; 8] = [7000, 7001, 7002, 7003, 7004, 7005, 7006, 6379];

/// Reads (and types) the texts of these numbers; the first is the tutorial itself.
pub fn read(texts: &[u8]) {
    follow(TutorialShell::new(ServerKind::under_test(), texts, &PORTS));
}

/// The same with `slotscope` in the place of all programs.
pub fn read_with_ours_alone(texts: &[u8]) {
    follow(TutorialShell::new(ServerKind::under_test(), texts, &PORTS).with_our_client());
}

fn follow(mut tutorial: TutorialShell) {
    create(&mut tutorial);
    interact(&tutorial);
    reshard(&tutorial);
    fail_over(&mut tutorial);
    manual_failover(&tutorial);
    if tutorial.includes(0) {
        manage(&tutorial);
    }
    add_and_delete(&mut tutorial);
    migrate_a_replica(&mut tutorial);
    upgrade(&mut tutorial);
    moving::import(&mut tutorial);
    moving::move_in(&mut tutorial);
    if tutorial.kind == ServerKind::Slotscope {
        create_cluster(&tutorial);
    } else {
        for step in ["start", "create", "stop"] {
            drop(tutorial.row(&format!("create-cluster {step}")));
        }
    }
    tutorial.finish();
}

fn is_keydb(tutorial: &TutorialShell) -> bool {
    tutorial.row("session").text == 1
}

/// Creates a node's folder and configuration.
pub fn prepare_folder(tutorial: &TutorialShell, port: u16) {
    let name = if is_keydb(tutorial) { "keydb.conf" } else { "redis.conf" };
    let mut config = format!("port {}\n{CONFIG}", tutorial.real_port(port));
    if tutorial.kind == ServerKind::Redis {
        // The reference lets nobody crash it otherwise, and waits for more replicas at each sync.
        config.push_str("enable-debug-command yes\nrepl-diskless-sync-delay 0\n");
    }
    let folder = tutorial.folder.join(port.to_string());
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join(name), config).unwrap();
}

fn create(tutorial: &mut TutorialShell) {
    // The folders are named by ports, and keep the names of the text.
    assert_eq!(tutorial.shell_as_is(&tutorial.row("folders").commands.join(" && "), ""), "");
    tutorial.folder = tutorial.folder.join("cluster-test");
    for name in ["keydb-server", "redis-server"] {
        symlink(tutorial.temp_dir().join("bin").join(name), tutorial.folder.join(name)).unwrap();
    }
    for port in 7000..=7005 {
        prepare_folder(tutorial, port);
        tutorial.start_node("start", port);
    }
    if is_keydb(tutorial) {
        // First the older tool, then everything again with `redis-cli`.
        symlink(
            tutorial.temp_dir().join("bin/redis-trib.rb"),
            tutorial.folder.join("redis-trib.rb"),
        )
        .unwrap();
        let shown = tutorial.run_with_input("create with redis-trib", &[], "yes\n");
        assert!(shown.contains("(type 'yes' to accept):"), "{shown}");
        for port in 7000..=7005 {
            assert_eq!(tutorial.cli(port, &["CLUSTER", "RESET", "HARD"]).trim(), "OK");
        }
    }
    let shown = tutorial.run_with_input("create", &[], "yes\n");
    assert!(shown.contains("Can I set the above configuration? (type 'yes' to accept):"));
    await_healthy(tutorial, 6);
}

/// The nodes as `port` of the text sees them, with the text's ports.
pub fn nodes(tutorial: &TutorialShell, port: u16) -> Vec<NodeLine> {
    let shown = tutorial.report(port, &["CLUSTER", "NODES"]);
    let mut lines: Vec<NodeLine> = shown.lines().filter_map(NodeLine::parse).collect();
    lines.sort();
    lines
}

/// Its line in the view of another.
pub fn line_of(tutorial: &TutorialShell, from: u16, port: u16) -> NodeLine {
    let lines = nodes(tutorial, from);
    let line = lines.iter().find(|line| line.port == port).cloned();
    line.unwrap_or_else(|| panic!("{from} does not know {port}: {lines:#?}"))
}

fn id(tutorial: &TutorialShell, port: u16) -> String {
    tutorial.cli(port, &["CLUSTER", "MYID"]).trim().to_owned()
}

/// Waits until all nodes that run (there are `count`) agree, see no failure, serve, and every
/// replica follows.
pub fn await_healthy(tutorial: &TutorialShell, count: usize) {
    let mut views = Vec::new();
    let calm = |views: &mut Vec<Vec<NodeLine>>| {
        *views = tutorial.nodes.keys().map(|port| nodes(tutorial, *port)).collect();
        let is_fine = |line: &NodeLine| line.flags == ["master"] || line.flags == ["slave"];
        let agree = views.windows(2).all(|pair| pair[0] == pair[1]);
        let all = views.iter().all(|view| view.len() == count && view.iter().all(is_fine));
        let serve = tutorial.nodes.keys().all(|port| {
            let is_ok = tutorial.report(*port, &["CLUSTER", "INFO"]).contains("cluster_state:ok");
            let role = tutorial.report(*port, &["INFO", "replication"]);
            is_ok && (role.contains("role:master") || role.contains("master_link_status:up"))
        });
        let ports: Vec<u16> = tutorial.nodes.keys().map(|port| tutorial.real_port(*port)).collect();
        agree && all && serve && are_linked(&ports)
    };
    let until = std::time::Instant::now() + TIMEOUT;
    while !calm(&mut views) {
        assert!(std::time::Instant::now() < until, "no agreement of {count}: {views:#?}");
        std::thread::sleep(Duration::from_millis(100));
    }
}

fn interact(tutorial: &TutorialShell) {
    let mut session = tutorial.open_terminal("session", &[]);
    await_prompt(&mut session);
    for step in ["set foo", "set hello", "get foo", "get hello"] {
        tutorial.run_in_terminal(&mut session, step, &[]);
    }
    // The texts' applications; ours of `Counting` takes their place where times are asked for.
    tutorial.run("example", &[]);
    tutorial.run("consistency test", &[]);
}

/// The application of the texts, by ours.
fn count(tutorial: &TutorialShell) -> CounterWorkload {
    let app =
        CounterWorkload::start(tutorial.real_ports()[1..7].to_vec(), Duration::from_millis(1));
    wait_for("the application counts", TIMEOUT, || (app.acks() > 1000).then_some(()));
    app
}

fn slots(tutorial: &TutorialShell, port: u16) -> u32 {
    let width = |range: &String| {
        let (from, to) = range.split_once('-').unwrap_or((range, range));
        to.parse::<u32>().unwrap() - from.parse::<u32>().unwrap() + 1
    };
    line_of(tutorial, port, port).slots.iter().map(width).sum()
}

fn reshard(tutorial: &TutorialShell) {
    if is_keydb(tutorial) {
        let writes = tutorial.row("writes of the example").commands;
        assert_eq!(writes[1], "SET foo1 1");
        assert_eq!(tutorial.shell(&format!("keydb-cli -c -p 7000 {}", writes[1]), ""), "OK\n");
    }
    let app = count(tutorial);
    let target = tutorial.run("myself", &[]).split(' ').next().unwrap().to_owned();
    assert_eq!(target, id(tutorial, 7000));
    let mut dialogue = tutorial.open_terminal("reshard", &[]);
    let seen = tutorial.row("reshard").expected;
    dialogue.await_text(&seen[0]);
    dialogue.type_line("1000");
    dialogue.await_text(&seen[1]);
    dialogue.type_line(&target);
    dialogue.await_text("Source node #1:");
    dialogue.type_line("all");
    dialogue.await_text(&seen[2]);
    dialogue.type_line("yes");
    let (status, shown) = dialogue.await_end();
    assert!(status.success(), "{shown}");
    assert_eq!(shown.matches("Moving slot ").count(), 1000, "a line for each slot:\n{shown}");
    // A dot for each key that was moved, behind its slot.
    let dots = |line: &str| line.starts_with("Moving slot ") && line.ends_with('.');
    assert!(shown.lines().any(dots), "no key was moved:\n{shown}");
    assert_eq!(slots(tutorial, 7000), 6461);

    let shown = tutorial.run("check", &[]);
    assert!(shown.contains("| 6461 slots | 1 slaves."), "{shown}");

    let (from, to) = (id(tutorial, 7001), id(tutorial, 7002));
    let subs = [
        ("<host>:<port>", "127.0.0.1:7000"),
        ("<node-id>", &*from),
        ("<node-id>", &*to),
        ("<number of slots>", "500"),
    ];
    let before = slots(tutorial, 7002);
    let shown = tutorial.run("reshard by script", &subs);
    assert_eq!(shown.lines().filter(|line| line.starts_with("Moving slot ")).count(), 500);
    assert_eq!(slots(tutorial, 7002), before + 500);
    // The option may also be said by the environment.
    let line = tutorial
        .line("reshard by script", &[subs[0], subs[1], subs[2], ("<number of slots>", "3")]);
    let line = format!("REDISCLI_CLUSTER_YES=1 {}", line.replace(" --cluster-yes", ""));
    assert!(tutorial.shell(&line, "").contains("Moving slot "));
    assert_eq!(slots(tutorial, 7002), before + 503);
    await_healthy(tutorial, 6);

    let (tally, lost) = app.stop();
    assert!(tally.errors.is_empty(), "not unaffected: {:?}", tally.errors);
    assert!(lost.is_empty(), "lost: {lost:?}");
}

fn fail_over(tutorial: &mut TutorialShell) {
    let app = count(tutorial);
    // A counter is reset behind the application's back; it notices.
    let before = tutorial.shell("redis-cli -c -p 7000 get key_217", "");
    let shown = tutorial.shell(&tutorial.line("reset a counter", &[]), "");
    if !shown.starts_with("OK") {
        // In the text the counter was at home there; after another reshard it may not be.
        assert!(shown.starts_with("MOVED "), "{shown}");
        let line = tutorial.line("reset a counter", &[]).replace("-h ", "-c -h ");
        assert_eq!(tutorial.shell(&line, ""), "OK\n");
    }
    println!("key_217 was reset from {}", before.trim());

    let shown = tutorial.run("masters", &[]);
    assert_eq!(shown.lines().count(), 3, "{shown}");
    let successor = replica_of(tutorial, 7002);
    // What a replica cannot have yet is not asked for.
    wait_for("the application has gone on", TIMEOUT, || (app.acks() > 2000).then_some(()));
    let shown = tutorial.run("segfault", &[]);
    assert_eq!(shown.trim(), "Error: Server closed the connection");
    let promoted = || line_of(tutorial, 7000, successor).has_flag("master").then_some(());
    wait_for("the replica is master", TIMEOUT, promoted);
    wait_for("the writes go on", TIMEOUT, || {
        let before = app.acks();
        std::thread::sleep(Duration::from_millis(200));
        (app.acks() > before + 50).then_some(())
    });
    tutorial.restart_node(7002);
    await_healthy(tutorial, 6);
    let shown = tutorial.run("nodes after the failover", &[]);
    assert_eq!(shown.lines().count(), 6);
    let old = line_of(tutorial, 7000, 7002);
    assert_eq!(old.master, Some(id(tutorial, successor)), "{shown}");

    let (tally, lost) = app.stop();
    assert!(!tally.errors.is_empty(), "nobody noticed the failure");
    // What `consistency-test.rb` reports: the reset counter. A write may also have died with the
    // master before its replica had it.
    let reset = lost.iter().filter(|ack| ack.counter == 217).count();
    println!("{reset} lost by the reset of key_217, {} with the master", lost.len() - reset);
    assert!(reset > 0, "the reset counter was not noticed");
}

/// A replica of the master at `port`.
pub fn replica_of(tutorial: &TutorialShell, port: u16) -> u16 {
    let master = id(tutorial, port);
    let lines = nodes(tutorial, port);
    let replica = lines.iter().find(|line| line.master.as_ref() == Some(&master));
    replica.unwrap_or_else(|| panic!("{port} has no replica: {lines:#?}")).port
}

/// What the texts print of the replica's log, in this order.
const SIX_LINES: [&str; 6] = [
    "# Manual failover user request accepted.",
    "# Received replication offset for paused master manual failover: ",
    "# All master replication stream processed, manual failover can start.",
    "# Start of election delayed for 0 milliseconds (rank #0, offset ",
    "# Starting a failover election for epoch ",
    "# Failover election won: I'm the new master.",
];

/// Has the replica at `port` take over, and waits until all know.
fn take_over(tutorial: &TutorialShell, step: &str, port: u16) {
    let row = tutorial.row(step);
    let words: Vec<&str> = row.commands[0].split(' ').collect();
    let from = tutorial.nodes[&port].log().len();
    assert_eq!(tutorial.cli(port, &words), "OK\n");
    wait_for("the log has the six lines", TIMEOUT, || {
        let log = tutorial.nodes[&port].log();
        let mut rest = &log[from..];
        for line in SIX_LINES {
            rest = &rest[rest.find(line)? + line.len()..];
        }
        Some(())
    });
    await_healthy(tutorial, tutorial.nodes.len());
    assert!(line_of(tutorial, port, port).has_flag("master"));
}

fn manual_failover(tutorial: &TutorialShell) {
    let app = count(tutorial);
    let master = 7000;
    let replica = replica_of(tutorial, master);
    take_over(tutorial, "manual failover", replica);
    assert_eq!(line_of(tutorial, 7001, master).master, Some(id(tutorial, replica)));
    // And back, so that the first node is a master again.
    take_over(tutorial, "manual failover", master);
    let (tally, lost) = app.stop();
    assert!(lost.is_empty(), "a manual failover loses nothing: {lost:?}");
    assert!(tally.errors.is_empty(), "nobody is refused: {:?}", tally.errors);
}

/// What no text has: info, rebalance, call, set-timeout, backup.
fn manage(tutorial: &TutorialShell) {
    tutorial.run("info", &[]);
    let shown = tutorial.run("rebalance", &[]);
    assert!(shown.contains("Moving "), "{shown}");
    await_healthy(tutorial, 6);
    tutorial.run("rebalance again", &[]);
    let shown = tutorial.run("call", &[]);
    assert_eq!(shown.matches("cluster-node-timeout\n5000").count(), 6, "{shown}");
    tutorial.run("set-timeout", &[]);
    for port in 7000..=7005 {
        let file = tutorial.folder.join(port.to_string()).join("redis.conf");
        let config = fs::read_to_string(file).unwrap();
        assert!(config.contains("cluster-node-timeout 4000"), "not rewritten:\n{config}");
    }
    let back = tutorial.shell("redis-cli --cluster set-timeout 127.0.0.1:7000 5000", "");
    assert!(back.contains("6 OK, 0 ERR."), "{back}");

    fs::create_dir(tutorial.folder.join("kept")).unwrap();
    tutorial.run("backup", &[]);
    let files: Vec<_> = fs::read_dir(tutorial.folder.join("kept")).unwrap().flatten().collect();
    let snapshots: Vec<_> = files
        .iter()
        .filter(|file| file.path().extension().is_some_and(|end| end == "rdb"))
        .collect();
    assert_eq!(snapshots.len(), 3, "{files:?}");
    for snapshot in snapshots {
        let shown = tutorial.shell(&format!("redis-check-rdb {}", snapshot.path().display()), "");
        assert!(shown.contains("RDB looks OK!"), "{shown}");
    }
    assert!(tutorial.folder.join("kept/nodes.json").exists());
}

/// Ends node 7006, removes its folder and starts it anew: another node at the same port.
fn replace_node(tutorial: &mut TutorialShell) {
    tutorial.nodes.remove(&7006);
    let folder = tutorial.folder.join("7006");
    if folder.exists() {
        fs::remove_dir_all(&folder).unwrap();
    }
    prepare_folder(tutorial, 7006);
    tutorial.start_node("folder of a new node", 7006);
}

fn delete(tutorial: &TutorialShell, port: u16) -> String {
    let gone = id(tutorial, port);
    tutorial.run("delete a node", &[("<node-id>", &gone)])
}

fn add_and_delete(tutorial: &mut TutorialShell) {
    // As a master.
    replace_node(tutorial);
    tutorial.run("add a node", &[]);
    await_healthy(tutorial, 7);
    let mut session = slotscope_tests::terminal::Terminal::open(
        std::process::Command::new("redis-cli").args(["-p", &tutorial.real_port(7006).to_string()]),
        TIMEOUT,
    );
    await_prompt(&mut session);
    let shown = tutorial.run_in_terminal(&mut session, "nodes at the new node", &[]);
    assert_eq!(shown.lines().filter_map(NodeLine::parse).count(), 7, "{shown}");
    assert_eq!(slots(tutorial, 7006), 0);
    // It redirects as any node does, and gets slots as any node does.
    assert!(tutorial.cli(7006, &["GET", "foo"]).starts_with("MOVED 12182 127.0.0.1:"));
    let (old, new) = (id(tutorial, 7000), id(tutorial, 7006));
    let reshard = |from: &str, to: &str| {
        let subs = [
            ("<host>:<port>", "127.0.0.1:7000"),
            ("<node-id>", from),
            ("<node-id>", to),
            ("<number of slots>", "100"),
        ];
        tutorial.run("reshard by script", &subs);
        await_healthy(tutorial, 7);
    };
    reshard(&old, &new);
    assert_eq!(slots(tutorial, 7006), 100);
    // A master with slots is not deleted; one without is.
    let words = tutorial.line("delete a node", &[("<node-id>", &new)]);
    let shown = tutorial.shell(&words, "");
    assert!(shown.contains("is not empty! Reshard data away and try again."), "{shown}");
    reshard(&new, &old);
    delete(tutorial, 7006);
    tutorial.nodes.remove(&7006);
    await_healthy(tutorial, 6);

    // As a replica of the master with the fewest.
    replace_node(tutorial);
    tutorial.run("add a replica of any master", &[]);
    await_healthy(tutorial, 7);
    assert!(line_of(tutorial, 7000, 7006).has_flag("slave"));
    delete(tutorial, 7006);
    tutorial.nodes.remove(&7006);
    await_healthy(tutorial, 6);

    // As a replica of a master that is named.
    const NAMED: &str = "3c3a0c74aae0b56170ccb03a76b60cfe7dc1912e";
    replace_node(tutorial);
    let master = masters(tutorial)[1];
    let name = id(tutorial, master);
    tutorial.run("add a replica of that master", &[(NAMED, &name)]);
    await_healthy(tutorial, 7);
    assert_eq!(line_of(tutorial, 7000, 7006).master.as_ref(), Some(&name));

    // By hand: as a master first.
    delete(tutorial, 7006);
    tutorial.nodes.remove(&7006);
    await_healthy(tutorial, 6);
    replace_node(tutorial);
    tutorial.run("add a node", &[]);
    await_healthy(tutorial, 7);
    let mut session = slotscope_tests::terminal::Terminal::open(
        std::process::Command::new("redis-cli").args(["-p", &tutorial.real_port(7006).to_string()]),
        TIMEOUT,
    );
    await_prompt(&mut session);
    tutorial.run_in_terminal(&mut session, "replicate", &[(NAMED, &name)]);
    await_healthy(tutorial, 7);
    let shown = tutorial.run("replicas of that master", &[(NAMED, &name)]);
    assert_eq!(shown.lines().count(), 2, "{shown}");
    // And of another, without a word to anybody.
    let other = id(tutorial, masters(tutorial)[2]);
    tutorial.run_in_terminal(&mut session, "replicate another", &[("<master-node-id>", &other)]);
    await_healthy(tutorial, 7);
    assert_eq!(line_of(tutorial, 7000, 7006).master, Some(other));
}

/// Ports of the masters, in order.
pub fn masters(tutorial: &TutorialShell) -> Vec<u16> {
    let mut ports: Vec<u16> = nodes(tutorial, 7000)
        .iter()
        .filter(|line| line.has_flag("master") && !line.slots.is_empty())
        .map(|line| line.port)
        .collect();
    ports.sort_unstable();
    ports
}

/// 7006 is the second replica of one master; another master loses its only one.
fn migrate_a_replica(tutorial: &mut TutorialShell) {
    let rich = line_of(tutorial, 7000, 7006).master.unwrap();
    let orphan = masters(tutorial).into_iter().find(|port| id(tutorial, *port) != rich).unwrap();
    let lost = replica_of(tutorial, orphan);
    let name = id(tutorial, orphan);
    tutorial.nodes.get_mut(&lost).unwrap().kill();
    let moved = wait_for("a replica comes to the orphaned master", TIMEOUT, || {
        let lines = nodes(tutorial, orphan);
        let is_new = |line: &&NodeLine| {
            line.master.as_ref() == Some(&name) && line.port != lost && line.has_flag("slave")
        };
        lines.iter().find(is_new).map(|line| line.port)
    });
    drop(tutorial.await_log(moved, &format!("# Migrating to orphaned master {name}")));
    tutorial.restart_node(lost);
    await_healthy(tutorial, 7);
}

/// A rolling upgrade under load: replicas first, then masters after a failover.
fn upgrade(tutorial: &mut TutorialShell) {
    let app = count(tutorial);
    let restart = |tutorial: &mut TutorialShell, port: u16| {
        tutorial.nodes[&port].signal("TERM");
        let node = tutorial.nodes.get_mut(&port).unwrap();
        wait_for("it stops", TIMEOUT, || node.exit_status());
        tutorial.restart_node(port);
        await_healthy(tutorial, 7);
    };
    let masters = masters(tutorial);
    let replica = replica_of(tutorial, masters[0]);
    restart(tutorial, replica);
    let errors = app.errors();
    take_over(tutorial, "upgrade: failover", replica);
    assert!(line_of(tutorial, replica, masters[0]).has_flag("slave"));
    // Once round all counters, and the application knows where each of them is now.
    let acks = app.acks();
    wait_for("the application knows", TIMEOUT, || (app.acks() > acks + 600).then_some(()));
    restart(tutorial, masters[0]);
    take_over(tutorial, "upgrade: failover", masters[0]);
    let is_unaffected = app.errors() == errors;
    let (tally, lost) = app.stop();
    assert!(is_unaffected, "an upgrade is no outage: {:?}", tally.errors);
    assert!(lost.is_empty(), "nothing is lost: {lost:?}");
    drop(counting::values(tutorial.real_ports()[1..7].to_vec()));
}

/// The program that stands for the script of the same name.
fn create_cluster(tutorial: &TutorialShell) {
    let port = slotscope_tests::ports::free_run(6);
    let port = port.to_string();
    tutorial.run("create-cluster start", &[("30001", &port)]);
    tutorial.run("create-cluster create", &[("30001", &port)]);
    let shown = tutorial.shell(&format!("redis-cli --cluster check 127.0.0.1:{port}"), "");
    assert!(shown.contains("[OK] All 16384 slots covered."), "{shown}");
    tutorial.run("create-cluster stop", &[("30001", &port)]);
    let shown = tutorial.shell(&format!("redis-cli -p {port} ping"), "");
    assert!(shown.contains("Connection refused"), "{shown}");
}
