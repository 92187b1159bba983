//! `slotscope attach` reports a running cluster correctly through a failover, and changes nothing.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use std::{
    collections::BTreeSet,
    io::{self, Write as _},
    net::{Ipv4Addr, TcpListener},
    process::Command,
    thread,
    time::Duration,
};

use serde_json::Value;
use slotscope_tests::{
    attach::Attached,
    cluster::{Cluster, NodeLine, nodes},
    paths, ports,
    process::wait_for,
    server::{Server, ServerKind},
};

const PATIENCE: Duration = Duration::from_secs(30);

#[test]
fn redis_servers_are_shown_through_a_failover_and_a_return() {
    through_a_failover(ServerKind::Redis);
}

#[test]
fn our_servers_are_shown_through_a_failover_and_a_return() {
    through_a_failover(ServerKind::Slotscope);
}

#[test]
fn valkey_servers_are_shown_through_a_failover_and_a_return() {
    through_a_failover(ServerKind::Valkey);
}

fn through_a_failover(make: ServerKind) {
    let (mut cluster, _) = Cluster::create(make, 1000);
    // Kill the node that `attach` was started with.
    let first = cluster.servers[0].port;
    let witness = cluster.servers[1].port;
    drop(cluster.server(witness).cli(&["CONFIG", "RESETSTAT"]));
    let attached = Attached::start(first);
    let id = wait_for("all six have answered", PATIENCE, || {
        let all = attached.state();
        let is_whole = listed(&all).iter().filter(|node| node["answers"] == true).count() == 6;
        is_whole.then(|| of(&all, first)["id"].as_str().unwrap().to_owned())
    });
    await_same_view(&mut cluster, &attached);
    await_state(&attached, "up");

    cluster.server(first).kill();
    wait_for("its silence is told", PATIENCE, || told(&attached, "silent", &id).then_some(()));
    let successor = wait_for("its replica takes over", PATIENCE, || {
        let state = attached.state();
        let took =
            state["news"].as_array().unwrap().iter().find(|piece| piece["what"] == "took")?;
        assert_eq!(took["of"], id.as_str());
        Some(took["who"].as_str().unwrap().to_owned())
    });
    assert!(told(&attached, "failed", &id));
    await_same_view(&mut cluster, &attached);
    await_state(&attached, "degraded");
    let last = attached.state();
    let gone = of(&last, first);
    assert_eq!((&gone["answers"], &gone["silence"]), (&false.into(), &"nobody".into()));
    assert!(last["now_ms"].as_u64().unwrap() - gone["at_ms"].as_u64().unwrap() > 1000, "its age");

    cluster.server(first).restart();
    wait_for("its return is told", PATIENCE, || {
        let news = attached.state()["news"].clone();
        let follows = |piece: &Value| {
            piece["what"] == "follows"
                && piece["who"] == id.as_str()
                && piece["of"] == successor.as_str()
        };
        news.as_array().unwrap().iter().any(follows).then_some(())
    });
    assert!(told(&attached, "answers", &id));
    await_same_view(&mut cluster, &attached);
    assert_read_only(cluster.server(witness));
}

/// Waits until the page is told this state, and it is the last one that the terminal has printed.
fn await_state(attached: &Attached, state: &str) {
    wait_for(state, PATIENCE, || {
        let log = attached.process.log();
        let is_printed = (log.lines().rfind(|line| line.contains(" now")))
            .is_some_and(|line| line.starts_with(&state.to_uppercase()));
        (is_printed && attached.state()["state"] == state).then_some(())
    });
}

fn listed(state: &Value) -> &Vec<Value> {
    state["nodes"].as_array().unwrap()
}

/// The entry of the node at this port.
fn of(state: &Value, port: u16) -> &Value {
    let is_it = |node: &&Value| {
        let nodes = node["nodes"].as_str().unwrap();
        let own = nodes.lines().find(|line| line.contains("myself")).and_then(NodeLine::parse);
        own.is_some_and(|own| own.port == port)
    };
    listed(state).iter().find(is_it).unwrap_or_else(|| panic!("{port} is not in {state}"))
}

fn told(attached: &Attached, what: &str, who: &str) -> bool {
    let state = attached.state();
    let news = state["news"].as_array().unwrap();
    news.iter().any(|piece| piece["what"] == what && piece["who"] == who)
}

/// Waits until the reported IDs, roles, flags, epochs, slots and offsets match what each node says.
fn await_same_view(cluster: &mut Cluster, attached: &Attached) {
    let mut difference = String::new();
    let mut compare = || {
        let state = attached.state();
        for server in cluster.running() {
            let seen = of(&state, server.port);
            let text = |name: &str| seen[name].as_str().unwrap().to_owned();
            let mut lines: Vec<NodeLine> =
                text("nodes").lines().filter_map(NodeLine::parse).collect();
            lines.sort();
            let field = |text: &str, name: &str| {
                let value =
                    text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(':'));
                value.map(|value| value.trim().to_owned())
            };
            let info = server.cli(&["CLUSTER", "INFO"]);
            let told = (
                lines,
                field(&text("info"), "cluster_state"),
                field(&text("info"), "cluster_current_epoch"),
                field(&text("replication"), "role"),
                field(&text("replication"), "master_repl_offset"),
            );
            let own = (
                nodes(server),
                field(&info, "cluster_state"),
                field(&info, "cluster_current_epoch"),
                server.info("role"),
                server.info("master_repl_offset"),
            );
            if seen["answers"] != true || told != own {
                difference =
                    format!("of {} is told\n{told:#?}\nand it says\n{own:#?}", server.port);
                return None;
            }
        }
        Some(())
    };
    let until = std::time::Instant::now() + PATIENCE;
    while compare().is_none() {
        assert!(std::time::Instant::now() < until, "{difference}");
    }
}

/// By its command statistics, the server got only read-only commands.
fn assert_read_only(server: &Server) {
    let counts = server.cli(&["INFO", "commandstats"]);
    let names = counts.lines().filter_map(|line| line.strip_prefix("cmdstat_")?.split(':').next());
    let names: BTreeSet<&str> = names.collect();
    // This test has asked itself, and there is a replica.
    let expected = [
        "cluster|getslotmigrations",
        "cluster|info",
        "cluster|nodes",
        "config|resetstat",
        "info",
        "ping",
        "psync",
        "replconf",
        "time",
    ];
    let others: Vec<&&str> = names.iter().filter(|name| !expected.contains(name)).collect();
    assert!(names.contains("cluster|nodes") && names.contains("time"), "{names:?}");
    assert!(others.is_empty(), "it was also sent {others:?}");
}

#[test]
fn a_failure_to_attach_comes_with_advice() {
    let folder = tempfile::tempdir().unwrap();
    let say = |words: &[&str]| {
        let mut command = Command::new(paths::slotscope());
        command.args(["attach", "--no-open", "--dist"]).arg(paths::dist()).args(words);
        let output = command.env_remove("REDISCLI_AUTH").output().unwrap();
        assert!(!output.status.success());
        String::from_utf8_lossy(&output.stderr).into_owned()
    };
    let at = |port: u16| format!("127.0.0.1:{port}");
    assert!(say(&[&at(ports::free())]).contains("no server listens"));
    let [single, locked] = [ports::free(), ports::free()];
    let _single = Server::start(ServerKind::Redis, single, folder.path(), &[]);
    assert!(say(&[&at(single)]).contains("cluster-enabled no"));
    let words = ["--cluster-enabled", "yes", "--requirepass", "secret"];
    let _locked = Server::start(ServerKind::Redis, locked, folder.path(), &words);
    assert!(say(&[&at(locked)]).contains("-a PASSWORD"));
    assert!(say(&[&at(locked), "-a", "wrong"]).contains("refuses this password"));
    assert!(say(&["127.0.0.1:x"]).contains("is not an address"));

    // With the password, a node that knows nobody is shown as it is.
    let mut attached = Attached::start_with(locked, ports::free(), &["-a", "secret"]);
    assert_eq!(listed(&attached.state()).len(), 1);
    assert!(attached.process.log().starts_with("DOWN now"), "{}", attached.process.log());
    assert!(!attached.state().to_string().contains("secret"));
    // A foreign `Host` header is refused, against DNS rebinding.
    assert!(attached.get("evil.example", "/attach.json").starts_with("HTTP/1.1 403"));
    attached.process.signal("INT");
    let status = wait_for("Ctrl-C ends it", PATIENCE, || attached.process.exit_status());
    assert!(status.success());
}

#[test]
fn terminal_escapes_in_a_reply_are_shown_as_text() {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
    let at = listener.local_addr().unwrap().to_string();
    thread::spawn(move || {
        let (mut client, _) = listener.accept().unwrap();
        client.write_all(b"-ERR \x1b[2J\x1b]0;title\x07no\r\n").unwrap();
        drop(io::copy(&mut client, &mut io::sink()));
    });
    let mut command = Command::new(paths::slotscope());
    command.args(["attach", &at, "--no-open", "--dist"]).arg(paths::dist());
    let output =
        String::from_utf8(command.env_remove("REDISCLI_AUTH").output().unwrap().stderr).unwrap();
    assert!(output.contains(r"It says: ERR \x1b[2J\x1b]0;title\x07no"), "{output:?}");
}
