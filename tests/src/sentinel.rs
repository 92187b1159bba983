//! Sentinel processes, and the servers that they monitor.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
    time::Duration,
};

use crate::{
    ports,
    process::{Process, wait_for},
    server::{Server, ServerKind, redis_cli},
    wire,
};

const TIMEOUT: Duration = Duration::from_secs(60);

/// The configuration of a sentinel.
#[derive(Clone, Debug)]
pub struct MonitorConfig {
    /// The port of the master.
    pub master: u16,
    /// How many sentinels have to agree that the master is down.
    pub quorum: u32,
    /// `down-after-milliseconds`.
    pub down_after_ms: u32,
    /// More lines of the file; `%` stands for the sentinel's port.
    pub more: String,
}

/// A sentinel on loopback, with a folder of its own, that calls its master `master`. Killed when dropped.
#[derive(Debug)]
pub struct Sentinel {
    /// Which program it is.
    pub kind: ServerKind,
    /// Its port.
    pub port: u16,
    /// Where its file is.
    pub folder: PathBuf,
    /// Its process.
    pub process: Process,
}

impl Sentinel {
    /// Starts one.
    #[must_use]
    pub fn start(make: ServerKind, parent: &Path, config: &MonitorConfig) -> Self {
        let port = ports::free();
        let folder = parent.join(format!("sentinel-{port}"));
        fs::create_dir_all(&folder).unwrap();
        let MonitorConfig { master, quorum, down_after_ms, more } = config;
        let text = format!(
            "port {port}\nbind 127.0.0.1\nsentinel monitor master 127.0.0.1 {master} {quorum}\n\
             sentinel down-after-milliseconds master {down_after_ms}\n{}",
            more.replace('%', &port.to_string())
        );
        fs::write(folder.join("sentinel.conf"), text).unwrap();
        let process = spawn(make, port, &folder);
        let sentinel = Self { kind: make, port, folder, process };
        sentinel.await_answer();
        sentinel
    }

    /// Starts it again from its file.
    pub fn restart(&mut self) {
        self.process.kill();
        self.process = spawn(self.kind, self.port, &self.folder);
        self.await_answer();
    }

    /// The program, with the `sentinel.conf` of a folder.
    #[must_use]
    pub fn command(make: ServerKind, folder: &Path) -> Command {
        let mut command = Command::new(make.program());
        // Start each program in its usual way.
        command.args(match make {
            ServerKind::Slotscope => ["sentinel", "sentinel.conf"],
            ServerKind::Redis | ServerKind::Redis8 | ServerKind::Valkey => {
                ["sentinel.conf", "--sentinel"]
            }
        });
        command.current_dir(folder);
        command
    }

    fn await_answer(&self) {
        wait_for("the sentinel answers", TIMEOUT, || {
            self.cli(&["PING"]).contains("PONG").then_some(())
        });
    }

    /// What it answers, as `redis-cli` prints it.
    #[must_use]
    pub fn cli(&self, args: &[&str]) -> String {
        redis_cli(&[&["-p", &self.port.to_string()], args].concat())
    }

    /// The master's port, as the sentinel reports it to clients.
    #[must_use]
    pub fn master(&self) -> Option<u16> {
        let output =
            wire::query_once(self.port, &["SENTINEL", "get-master-addr-by-name", "master"]);
        output.lines().last()?.parse().ok()
    }

    /// A field of `SENTINEL MASTER`.
    #[must_use]
    pub fn field(&self, name: &str) -> Option<String> {
        let output = wire::query_once(self.port, &["SENTINEL", "master", "master"]);
        output.lines().skip_while(|line| *line != name).nth(1).map(str::to_owned)
    }

    /// Whether it sees the master, `replicas` connected replicas and `others` sentinels, all up and
    /// in the right role.
    ///
    /// A sentinel that still mistakes a replica for a master would reconfigure it, even during a
    /// failover.
    #[must_use]
    pub fn sees_all_healthy(&self, replicas: usize, others: usize) -> bool {
        let counts = |what: &str, wanted: &[[&str; 2]], count: usize| {
            let output = wire::query_once(self.port, &["SENTINEL", what, "master"]);
            let lines: Vec<&str> = output.lines().collect();
            let has = |pair: &[&str; 2]| lines.windows(2).filter(|two| *two == pair).count();
            wanted.iter().all(|pair| has(pair) == count)
        };
        counts("MASTER", &[["flags", "master"]], 1)
            && counts("SENTINELS", &[["flags", "sentinel"]], others)
            && counts(
                "REPLICAS",
                &[["flags", "slave"], ["role-reported", "slave"], ["master-link-status", "ok"]],
                replicas,
            )
    }

    /// The names of the events in its log. `sdown` of a replica is left out, because a reconnect
    /// can cause it.
    #[must_use]
    pub fn events(&self) -> Vec<String> {
        let log = self.process.log();
        let output =
            log.lines().filter_map(|line| line.split_once(" # ").or(line.split_once(" * ")));
        output
            .map(|(_, event)| event)
            .filter(|event| event.starts_with(['+', '-']) && !event.contains("sdown slave"))
            .filter_map(|event| event.split(' ').next())
            .map(str::to_owned)
            .collect()
    }
}

fn spawn(make: ServerKind, port: u16, folder: &Path) -> Process {
    let name = format!("{make:?}-sentinel-{port}").to_lowercase();
    Process::spawn(&name, &mut Sentinel::command(make, folder), folder)
}

/// Starts a master and its replicas. They are configured by command, so a killed server restarts as
/// a master, like the old master after a real failover.
#[must_use]
pub fn servers(kinds: &[ServerKind], parent: &Path) -> Vec<Server> {
    let start = |make: &ServerKind| {
        Server::start(*make, ports::free(), parent, &["--repl-diskless-sync-delay", "0"])
    };
    let all: Vec<Server> = kinds.iter().map(start).collect();
    follow(&all, all[0].port);
    all
}

/// Makes all servers but the first replicate `port`, and waits until their links are up.
pub fn follow(all: &[Server], port: u16) {
    for replica in &all[1..] {
        let output = replica.cli(&["REPLICAOF", "127.0.0.1", &port.to_string()]);
        assert_eq!(output.trim(), "OK");
    }
    for replica in &all[1..] {
        wait_for("the replica is in step", TIMEOUT, || {
            (replica.info("master_link_status")? == "up").then_some(())
        });
    }
}
