//! The notes on replication (and their short part on a cluster), typed.

use std::process::Command;

use slotscope_tests::{
    process::wait_for,
    server::{Server, ServerKind},
    tutorial_shell::{TIMEOUT, TutorialShell, await_prompt},
};

use super::story;

/// Types all of them.
pub fn read() {
    let ports = [6379, 6380, 6381, 6382, 6383, 6384, 6385];
    let mut tutorial = TutorialShell::new(ServerKind::under_test(), &[3], &ports).with_our_client();
    replicate(&mut tutorial);
    make_a_cluster(&mut tutorial);
    tutorial.finish();
}

fn replicate(tutorial: &mut TutorialShell) {
    let below = tutorial.temp_dir().to_path_buf();
    let delay: &[&str] = if tutorial.kind == ServerKind::Slotscope {
        &[]
    } else {
        &["--repl-diskless-sync-delay", "0"]
    };
    let mut master = Server::start(tutorial.kind, tutorial.real_port(6379), &below, delay);
    std::fs::create_dir(below.join("6380")).unwrap();
    tutorial.start_node("start a replica", 6380);

    let mut at_master = tutorial.open_terminal("session with the master", &[]);
    await_prompt(&mut at_master);
    tutorial.run_in_terminal(&mut at_master, "write at the master", &[]);
    let mut at_replica = tutorial.open_terminal("session with the replica", &[]);
    await_prompt(&mut at_replica);
    // The notes ask for a section that does not exist: nothing comes.
    tutorial.run_in_terminal(&mut at_replica, "misspelt info", &[]);
    wait_for("the write arrives", TIMEOUT, || {
        (tutorial.cli(6380, &["GET", "foo"]).trim() == "bar").then_some(())
    });
    tutorial.run_in_terminal(&mut at_replica, "read at the replica", &[]);
    tutorial.run_in_terminal(&mut at_replica, "write at the replica", &[]);

    // The master dies, the replica is made master by hand, the old one follows it.
    assert_eq!(master.cli(&["SET", "last", "1"]).trim(), "OK");
    wait_for("the write arrives", TIMEOUT, || {
        (tutorial.cli(6380, &["GET", "last"]).trim() == "1").then_some(())
    });
    master.kill();
    tutorial.run_in_terminal(&mut at_replica, "promote", &[]);
    assert_eq!(tutorial.cli(6380, &["SET", "while", "away"]).trim(), "OK");
    master.restart();
    assert_eq!(tutorial.cli(6379, &["DBSIZE"]).trim(), "0", "nothing was on disk");
    let mut at_old = tutorial.open_terminal("session with the master", &[]);
    await_prompt(&mut at_old);
    tutorial.run_in_terminal(&mut at_old, "follow the new master", &[]);
    wait_for("it has everything", TIMEOUT, || {
        (tutorial.cli(6379, &["GET", "while"]).trim() == "away").then_some(())
    });
    assert_eq!(tutorial.cli(6379, &["GET", "last"]).trim(), "1");
    wait_for("it is in step", TIMEOUT, || {
        let info = tutorial.cli(6380, &["INFO", "replication"]);
        info.contains("state=online").then_some(())
    });
    tutorial.run_in_terminal(&mut at_replica, "info of the master", &[]);
    tutorial.run_in_terminal(&mut at_old, "info of the replica", &[]);
    tutorial.nodes.remove(&6380);
}

fn make_a_cluster(tutorial: &mut TutorialShell) {
    let below = tutorial.temp_dir().join("cluster");
    let member =
        |port: u16| Server::cluster_member(tutorial.kind, tutorial.real_port(port), &below, 2000);
    let mut nodes: Vec<Server> = (6380..=6385).map(member).collect();
    let mut session = tutorial.open_terminal("session with a node", &[]);
    await_prompt(&mut session);
    tutorial.run_in_terminal(&mut session, "info cluster", &[]);
    tutorial.run_with_input("create", &[], "yes\n");
    wait_for("all six are there", TIMEOUT, || {
        let lines = story::nodes(tutorial, 6380);
        (lines.len() == 6 && lines.iter().filter(|line| line.has_flag("slave")).count() == 3)
            .then_some(())
    });
    let mut session = tutorial.open_terminal("session with another node", &[]);
    await_prompt(&mut session);
    let shown = tutorial.run_in_terminal(&mut session, "nodes", &[]);
    assert_eq!(shown.matches("myself,master").count(), 1, "{shown}");
    wait_for("a replica of the first range is shown", TIMEOUT, || {
        let shown = tutorial.cli(6380, &["CLUSTER", "SLOTS"]);
        (shown.matches("127.0.0.1").count() == 6).then_some(())
    });
    tutorial.run_in_terminal(&mut session, "slots", &[]);

    // A seventh node is introduced, and becomes a replica.
    nodes.push(member(6379));
    let session_with = |port: u16| {
        let mut command = Command::new("redis-cli");
        let port = tutorial.real_port(port).to_string();
        slotscope_tests::terminal::Terminal::open(command.args(["-p", &port]), TIMEOUT)
    };
    let mut session = session_with(6379);
    await_prompt(&mut session);
    tutorial.run_in_terminal(&mut session, "meet", &[]);
    wait_for("it knows all", TIMEOUT, || {
        let lines = story::nodes(tutorial, 6379);
        (lines.len() == 7 && lines.iter().all(|line| !line.has_flag("handshake"))).then_some(())
    });
    let master = story::line_of(tutorial, 6379, 6380).id;
    tutorial.run_in_terminal(&mut session, "replicate", &[("<node-id>", &master)]);
    assert_eq!(story::line_of(tutorial, 6379, 6379).master, Some(master));

    // Slots that nobody has are assigned to a node that is asked.
    for port in 6380..=6382 {
        drop(tutorial.cli(port, &["CLUSTER", "DELSLOTS", "5000", "5001"]));
    }
    let mut session = session_with(6380);
    await_prompt(&mut session);
    tutorial.run_in_terminal(&mut session, "assign slots", &[]);
    assert_eq!(story::line_of(tutorial, 6380, 6380).slots, ["0-5460"]);
    drop(nodes);
}
