//! Sentinels of either make, and the servers that they watch.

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

const PATIENCE: Duration = Duration::from_secs(60);

/// What sentinels are told at their start.
#[derive(Clone, Debug)]
pub struct MonitorConfig {
    /// The port of the master.
    pub master: u16,
    /// So many have to agree that it is down.
    pub quorum: u32,
    /// `down-after-milliseconds`.
    pub down_after_ms: u32,
    /// More lines of the file; `%` stands for the sentinel's port.
    pub more: String,
}

/// A sentinel on loopback, with a folder of its own, that calls its master `master`. Killed when dropped.
#[derive(Debug)]
pub struct Sentinel {
    /// Who made it.
    pub make: ServerKind,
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
    pub fn start(make: ServerKind, below: &Path, watched: &MonitorConfig) -> Self {
        let port = ports::free();
        let folder = below.join(format!("sentinel-{port}"));
        fs::create_dir_all(&folder).unwrap();
        let MonitorConfig { master, quorum, down_after_ms, more } = watched;
        let text = format!(
            "port {port}\nbind 127.0.0.1\nsentinel monitor master 127.0.0.1 {master} {quorum}\n\
             sentinel down-after-milliseconds master {down_after_ms}\n{}",
            more.replace('%', &port.to_string())
        );
        fs::write(folder.join("sentinel.conf"), text).unwrap();
        let process = spawn(make, port, &folder);
        let sentinel = Self { make, port, folder, process };
        sentinel.await_answer();
        sentinel
    }

    /// Starts it again from its file.
    pub fn restart(&mut self) {
        self.process.kill();
        self.process = spawn(self.make, self.port, &self.folder);
        self.await_answer();
    }

    /// The program, with the `sentinel.conf` of a folder.
    #[must_use]
    pub fn command(make: ServerKind, folder: &Path) -> Command {
        let mut command = Command::new(make.program());
        // Each by the word that people use for it.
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
        wait_for("the sentinel answers", PATIENCE, || {
            self.ask(&["PING"]).contains("PONG").then_some(())
        });
    }

    /// What it answers, as `redis-cli` prints it.
    #[must_use]
    pub fn ask(&self, words: &[&str]) -> String {
        redis_cli(&[&["-p", &self.port.to_string()], words].concat())
    }

    /// The port of the master as clients are told it.
    #[must_use]
    pub fn master(&self) -> Option<u16> {
        let said = wire::report(self.port, &["SENTINEL", "get-master-addr-by-name", "master"]);
        said.lines().last()?.parse().ok()
    }

    /// A field of `SENTINEL MASTER`.
    #[must_use]
    pub fn field(&self, name: &str) -> Option<String> {
        let said = wire::report(self.port, &["SENTINEL", "master", "master"]);
        said.lines().skip_while(|line| *line != name).nth(1).map(str::to_owned)
    }

    /// Whether it finds all well: the master, `replicas` replicas that have a link to it, and `others`
    /// other sentinels, all of them up and none of them in a role that it should not have.
    ///
    /// A sentinel that still takes a replica for a master would soon order it back, even in the middle
    /// of a failover.
    #[must_use]
    pub fn is_content(&self, replicas: usize, others: usize) -> bool {
        let counts = |what: &str, wanted: &[[&str; 2]], count: usize| {
            let said = wire::report(self.port, &["SENTINEL", what, "master"]);
            let lines: Vec<&str> = said.lines().collect();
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

    /// The events that are in its log, each without what it is about. Replicas whose connections are
    /// renewed may be down for a moment: that is left out.
    #[must_use]
    pub fn events(&self) -> Vec<String> {
        let log = self.process.log();
        let said = log.lines().filter_map(|line| line.split_once(" # ").or(line.split_once(" * ")));
        said.map(|(_, event)| event)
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

/// A master, and its replicas in step with it. They are told by command whom they copy: whoever is
/// killed comes back as a master, as the old master of a real failover does.
#[must_use]
pub fn servers(makes: &[ServerKind], below: &Path) -> Vec<Server> {
    let start = |make: &ServerKind| {
        Server::start(*make, ports::free(), below, &["--repl-diskless-sync-delay", "0"])
    };
    let all: Vec<Server> = makes.iter().map(start).collect();
    follow(&all, all[0].port);
    all
}

/// Has all but the first copy whoever listens on `port`, and waits until they do.
pub fn follow(all: &[Server], port: u16) {
    for replica in &all[1..] {
        let said = replica.cli(&["REPLICAOF", "127.0.0.1", &port.to_string()]);
        assert_eq!(said.trim(), "OK");
    }
    for replica in &all[1..] {
        wait_for("the replica is in step", PATIENCE, || {
            (replica.info("master_link_status")? == "up").then_some(())
        });
    }
}
