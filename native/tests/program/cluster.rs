//! Servers as processes: a failover, a kill of all, a pause, sentinels, and a taken port.

use std::{
    env, fs,
    net::{Ipv4Addr, TcpListener},
};

use crate::support::{Workspace, wait_for};

const KEYS: usize = 300;

fn cluster() -> Workspace {
    let work = Workspace::new();
    work.run(&format!("create-cluster start --port {} --node-timeout 5000", work.port));
    work.run("create-cluster create");
    work
}

/// Sends `COMMAND key:N` for each key, and returns the replies.
fn for_each_key(work: &Workspace, command: &str) -> Vec<String> {
    let lines: String = (0..KEYS).map(|n| format!("{command} key:{n}\r\n")).collect();
    let (_, printed) = work.try_run_with_input(&format!("cli -c -p {}", work.port), &lines);
    printed.lines().filter(|line| !line.starts_with("->")).map(Into::into).collect()
}

#[test]
fn a_killed_master_is_replaced() {
    let work = cluster();
    let [first, master, replica] = [0, 2, 5].map(|n| work.port + n);
    let input = "SET foo bar\nWAIT 1 0\n";
    assert_eq!(work.try_run_with_input(&format!("cli -p {master}"), input).1, "OK\n1\n");
    let attach = work.spawn(&format!("attach 127.0.0.1:{first} --no-open --port {}", first + 8));
    attach.wait_for("http://127.0.0.1");
    work.run(&format!("create-cluster kill {master}"));
    work.wait_for(&format!("cli -p {replica} ROLE"), "master");
    work.wait_for(&format!("cli -c -p {first} GET foo"), "bar");
    work.spawn(&format!("consistency-test 127.0.0.1 {first}")).wait_for(" W (");
    work.run(&format!("create-cluster restart {master}"));
    work.wait_for(&format!("cli -p {master} ROLE"), "connected");
}

/// With `appendfsync always` a reply promises that the write is in the file, also across a rewrite of the file.
#[test]
fn keys_outlive_a_kill_of_all_nodes() {
    let work = cluster();
    work.run("create-cluster call CONFIG SET appendfsync always");
    assert_eq!(for_each_key(&work, "INCR"), ["1"; KEYS]);
    work.run("create-cluster call BGREWRITEAOF");
    assert_eq!(for_each_key(&work, "INCR"), ["2"; KEYS]);
    let ports: Vec<String> = (work.port..work.port + 6).map(|port| port.to_string()).collect();
    let killed = work.run(&format!("create-cluster kill {}", ports.join(" ")));
    assert_eq!(killed.matches(": killed").count(), 6, "{killed}");
    work.run("create-cluster start");
    assert_eq!(for_each_key(&work, "GET"), ["2"; KEYS]);
    assert_eq!(work.run("create-cluster stop").matches(": stopped").count(), 6);
    work.run("create-cluster clean");
    assert!(!work.path().join("slotscope-cluster").exists());
}

#[test]
fn a_paused_node_is_shown_and_resumes() {
    let work = Workspace::new();
    let port = work.port;
    work.run(&format!("create-cluster start --port {port} --nodes 1"));
    let has_paused_row = || {
        let table = work.run("create-cluster status");
        let mut rows = table.lines().filter(|row| row.trim().starts_with(&port.to_string()));
        rows.any(|row| row.contains("paused")).to_string()
    };
    work.run(&format!("create-cluster pause {port}"));
    work.run(&format!("create-cluster pause {port}"));
    wait_for("the row says paused", "true", has_paused_row);
    work.run(&format!("create-cluster resume {port}"));
    wait_for("the row says paused", "false", has_paused_row);
    assert_eq!(work.run(&format!("cli -p {port} PING")), "PONG\n");
}

#[test]
fn a_sentinel_promotes_the_replica() {
    let work = Workspace::new();
    let [master, replica, sentinel] = [0, 1, 2].map(|n| work.port + n);
    let old = work.spawn(&format!("server --bind 127.0.0.1 --port {master}"));
    let _new = work
        .spawn(&format!("server --bind 127.0.0.1 --port {replica} --replicaof 127.0.0.1 {master}"));
    work.wait_for(&format!("cli -p {replica} ROLE"), "connected");
    let config = format!(
        "sentinel monitor m 127.0.0.1 {master} 1\r\nsentinel down-after-milliseconds m 5000\r\n"
    );
    fs::write(work.path().join("s.conf"), config).unwrap();
    let _watcher = work.spawn(&format!("sentinel s.conf --bind 127.0.0.1 --port {sentinel}"));
    work.wait_for(&format!("cli -p {sentinel} SENTINEL REPLICAS m"), "master-link-status\nok");
    drop(old);
    work.wait_for(&format!("cli -p {replica} ROLE"), "master");
}

#[test]
fn a_taken_port_and_an_unusable_folder_get_advice() {
    let work = Workspace::new();
    let _other = TcpListener::bind((Ipv4Addr::LOCALHOST, work.port + 1)).unwrap();
    let (has_started, printed) =
        work.try_run(&format!("create-cluster start --port {}", work.port));
    assert!(!has_started && printed.contains("take other ports: `--port "), "{printed}");
    fs::write(work.path().join("file"), "").unwrap();
    let (has_started, printed) = work.try_run("create-cluster start --dir file/below");
    assert!(!has_started && printed.contains("a folder that you can write to"), "{printed}");
}

#[test]
#[ignore = "`cargo lab-test wine` starts the redis-server that it needs"]
fn a_node_replicates_a_real_server() {
    let work = Workspace::new();
    let (master, replica) = (env::var("SLOTSCOPE_REDIS_PORT").unwrap(), work.port);
    work.wait_for(&format!("cli -p {master} SET before sync"), "OK");
    let _node = work.spawn(&format!(
        "server --bind 127.0.0.1 --port {replica} --appendonly yes --replicaof 127.0.0.1 {master}"
    ));
    work.wait_for(&format!("cli -p {replica} GET before"), "sync");
    work.run(&format!("cli -p {master} SET after stream"));
    work.wait_for(&format!("cli -p {replica} GET after"), "stream");
    work.wait_for(&format!("cli -p {replica} INFO persistence"), "aof_rewrite_in_progress:0");
    work.wait_for(&format!("cli -p {replica} INFO persistence"), "aof_last_bgrewrite_status:ok");
}
