//! The real servers of a scenario, the faults that it stages, and the keys that must survive.

use std::{
    collections::BTreeMap,
    env,
    fmt::Write as _,
    fs,
    path::{Path, PathBuf},
    process::Command,
    time::Duration,
};

use slotscope_tests::{
    ports,
    process::{Process, wait_for},
    server::ServerKind,
    wire::{self, Wire},
};
use tempfile::TempDir;

/// Far away: nothing here takes a tenth of it on an idle machine.
pub const PATIENCE: Duration = Duration::from_secs(90);
/// The slots of the masters 0, 1 and 2.
pub const SLOTS: [(u16, u16); 3] = [(0, 5460), (5461, 10922), (10923, 16383)];
/// For each of them, a hash tag that it owns: slots 3300, 7365 and 15495.
const TAGS: [&str; 3] = ["b", "c", "a"];
/// How many keys each master has at first.
pub const KEYS: usize = 50;

/// What every data server is set to. The AOF is written before each reply, so `kill -9` loses nothing.
const DATA_SERVER: &str = "save \"\"\nappendonly yes\nappendfsync no\nrepl-diskless-sync-delay 0\n";
/// Replicas wait for the operator, as those that need a procedure do, unless a scenario allows elections.
const CLUSTER_MEMBER: &str =
    "cluster-enabled yes\ncluster-node-timeout 2000\ncluster-replica-no-failover yes\n";

/// One server, running or not.
pub struct Node {
    pub port: u16,
    /// The node ID that it had at first.
    pub id: String,
    pub dir: PathBuf,
    pub conf: PathBuf,
    pub process: Option<Process>,
}

/// All servers of a scenario, by number.
pub struct Servers {
    pub make: ServerKind,
    pub nodes: Vec<Node>,
    /// The confirmed writes that must be there at the end.
    pub expected: BTreeMap<String, String>,
    /// What the operator has noted, by placeholder.
    pub notes: BTreeMap<String, String>,
    written: usize,
    folder: TempDir,
}

impl Servers {
    pub fn none(make: ServerKind) -> Self {
        let (expected, notes, folder) = (BTreeMap::new(), BTreeMap::new(), TempDir::new().unwrap());
        Self { make, nodes: Vec::new(), expected, notes, written: 0, folder }
    }

    /// The masters 0, 1 and 2 with their keys, and from 3 on a replica of each of `masters`.
    pub fn cluster(make: ServerKind, masters: &[usize]) -> Self {
        let mut servers = Self::none(make);
        for _ in 0..SLOTS.len() + masters.len() {
            servers.add(CLUSTER_MEMBER);
        }
        for me in 0..servers.nodes.len() {
            let mut table = String::new();
            for (n, Node { id, port, .. }) in servers.nodes.iter().enumerate() {
                let myself = if n == me { "myself," } else { "" };
                let role = if let Some((first, last)) = SLOTS.get(n) {
                    format!("master - 0 0 {} connected {first}-{last}", n + 1)
                } else {
                    let master = &servers.nodes[masters[n - SLOTS.len()]].id;
                    format!("slave {master} 0 0 0 connected")
                };
                let bus = port + ports::BUS_OFFSET;
                writeln!(table, "{id} 127.0.0.1:{port}@{bus} {myself}{role}").unwrap();
            }
            table += "vars currentEpoch 3 lastVoteEpoch 0\n";
            fs::write(servers.nodes[me].dir.join("nodes.conf"), table).unwrap();
            servers.start(me);
        }
        servers.assert_healthy();
        (0..SLOTS.len()).for_each(|master| drop(servers.write(master, KEYS)));
        servers.assert_healthy();
        servers
    }

    /// The master 0 with its keys and so many replicas, outside a cluster.
    pub fn replicated(make: ServerKind, replicas: usize) -> Self {
        let mut servers = Self::none(make);
        servers.add("");
        for _ in 0..replicas {
            servers.add(&format!("replicaof 127.0.0.1 {}\n", servers.nodes[0].port));
        }
        (0..=replicas).for_each(|n| servers.start(n));
        servers.write(0, KEYS);
        servers.assert_replicated(0, &Vec::from_iter(1..=replicas));
        servers
    }

    /// A running server in cluster mode that knows nobody.
    pub fn add_unjoined(&mut self) -> usize {
        let n = self.add(CLUSTER_MEMBER);
        self.start(n);
        self.nodes[n].id = self.ask(n, "CLUSTER MYID");
        n
    }

    /// A data server that is not started yet.
    fn add(&mut self, settings: &str) -> usize {
        self.add_process(&format!("{DATA_SERVER}{settings}"))
    }

    /// Any server that is not started yet.
    pub fn add_process(&mut self, settings: &str) -> usize {
        let (n, port) = (self.nodes.len(), ports::free());
        let (dir, conf) = (self.path(&n.to_string()), self.path(&format!("{n}.conf")));
        fs::create_dir(&dir).unwrap();
        let text = format!("bind 127.0.0.1\nport {port}\ndir {}\n{settings}", dir.display());
        fs::write(&conf, text).unwrap();
        self.nodes.push(Node {
            port,
            id: (n + 1).to_string().repeat(40),
            dir,
            conf,
            process: None,
        });
        n
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// A shell that runs this line with the programs of the make under test.
    pub fn shell(&self, line: &str) -> Command {
        let line = match self.make {
            ServerKind::Valkey => line.replace("redis-", "valkey-"),
            ServerKind::Slotscope | ServerKind::Redis | ServerKind::Redis8 => line.to_owned(),
        };
        let program = self.make.program();
        let own = program.parent().filter(|_| program.is_absolute()).map(Path::to_owned);
        let path = env::var_os("PATH").unwrap();
        let mut command = Command::new("sh");
        command.args(["-c", &line]).current_dir(self.folder.path());
        command
            .env("PATH", env::join_paths(own.into_iter().chain(env::split_paths(&path))).unwrap());
        command
    }

    /// Runs a line that starts a server, and waits until that has loaded its data or has given up.
    pub fn spawn(&self, name: &str, line: &str, port: u16) -> Process {
        let mut shell = self.shell(&format!("exec {line}"));
        let mut process = Process::spawn(name, &mut shell, self.folder.path());
        wait_for("the server answers or ends", PATIENCE, || {
            (wire::query_once(port, &["PING"]).contains("PONG") || process.exit_status().is_some())
                .then_some(())
        });
        process
    }

    /// Starts a server with this line, once its previous process has ended.
    pub fn start_with(&mut self, n: usize, line: &str) {
        wait_for("the old process ends", PATIENCE, || (!self.is_running(n)).then_some(()));
        self.nodes[n].process = Some(self.spawn(&format!("server-{n}"), line, self.nodes[n].port));
    }

    pub fn start(&mut self, n: usize) {
        self.start_with(n, &format!("redis-server {}", self.nodes[n].conf.display()));
    }

    /// Asserts that a server does not start, and says this in its log.
    pub fn assert_start_fails(&mut self, n: usize, why: &str) {
        self.start(n);
        assert!(!self.is_running(n), "{n} has started");
        assert!(self.log(n).contains(why), "{}", self.log(n));
    }

    pub fn is_running(&mut self, n: usize) -> bool {
        self.nodes[n].process.as_mut().is_some_and(|process| process.exit_status().is_none())
    }

    pub fn kill(&mut self, n: usize) {
        self.nodes[n].process.as_mut().unwrap().kill();
    }

    pub fn log(&self, n: usize) -> String {
        self.nodes[n].process.as_ref().unwrap().log()
    }

    /// Adds a line to a server's configuration file.
    pub fn configure(&self, n: usize, line: &str) {
        let conf = &self.nodes[n].conf;
        fs::write(conf, fs::read_to_string(conf).unwrap() + line + "\n").unwrap();
    }

    /// Gives a stopped server another address.
    pub fn move_to(&mut self, n: usize, port: u16) {
        self.nodes[n].port = port;
        self.configure(n, &format!("port {port}"));
    }

    /// Deletes a stopped server's keys, and leaves its `nodes.conf`.
    pub fn lose_data(&self, n: usize) {
        fs::remove_dir_all(self.nodes[n].dir.join("appendonlydir")).unwrap();
        // A replica has one after a full sync.
        drop(fs::remove_file(self.nodes[n].dir.join("dump.rdb")));
    }

    /// Does something while a server cannot write its snapshot.
    pub fn while_saving_fails(&mut self, n: usize, action: impl FnOnce(&mut Self)) {
        let snapshot = self.nodes[n].dir.join("dump.rdb");
        drop(fs::remove_file(&snapshot));
        fs::create_dir(&snapshot).unwrap();
        action(self);
        fs::remove_dir(&snapshot).unwrap();
    }

    /// The answer to a command whose words hold no blanks; empty if the server is not running.
    pub fn ask(&self, n: usize, command: &str) -> String {
        wire::query_once(self.nodes[n].port, &command.split(' ').collect::<Vec<_>>())
    }

    /// Sends a command that must succeed.
    pub fn order(&self, n: usize, command: &str) {
        let answer = self.ask(n, command);
        assert!(answer.trim_start_matches('+').starts_with("OK"), "{n}: {command}: {answer}");
    }

    pub fn await_answer(&self, n: usize, command: &str, part: &str) {
        let what = format!("{n} answers {command} with {part}");
        wait_for(&what, PATIENCE, || self.ask(n, command).contains(part).then_some(()));
    }

    pub fn await_log(&self, n: usize, part: &str) {
        wait_for(&format!("{n} logs {part}"), PATIENCE, || {
            self.log(n).contains(part).then_some(())
        });
    }

    /// Waits until `observer` lists `n` with one of these flags.
    pub fn await_flag(&self, observer: usize, n: usize, flags: &[&str]) {
        wait_for(&format!("{observer} lists {n} as {flags:?}"), PATIENCE, || {
            let table = self.ask(observer, "CLUSTER NODES");
            let line = table.lines().find(|line| line.starts_with(&self.nodes[n].id))?;
            line.split(' ').nth(2)?.split(',').any(|flag| flags.contains(&flag)).then_some(())
        });
    }

    pub fn keys_on(&self, n: usize) -> usize {
        self.ask(n, "DBSIZE").trim_start_matches(':').parse().unwrap()
    }

    /// Writes new keys to one of the first masters, and returns their names.
    pub fn write(&mut self, master: usize, count: usize) -> Vec<String> {
        self.write_tagged(master, TAGS[master], count)
    }

    pub fn write_tagged(&mut self, n: usize, tag: &str, count: usize) -> Vec<String> {
        let mut wire = Wire::open(self.nodes[n].port);
        let numbers = self.written..self.written + count;
        self.written += count;
        let write = |number| {
            let (key, value) = (format!("{{{tag}}}:{number}"), format!("value-{number}"));
            wait_for("the write is accepted", PATIENCE, || {
                wire.query(&["SET", &key, &value]).contains("OK").then_some(())
            });
            self.expected.insert(key.clone(), value);
            key
        };
        numbers.map(write).collect()
    }

    /// The procedure has announced that these writes are lost.
    pub fn announce_loss(&mut self, keys: &[String]) {
        self.expected.retain(|key, _| !keys.contains(key));
    }

    /// Gives a replica a password that its master does not have, and cuts its link.
    pub fn break_link(&self, replica: usize) {
        self.configure(replica, "masterauth wrong");
        self.order(replica, "CONFIG SET masterauth wrong");
        self.ask(replica, "CLIENT KILL TYPE master");
        self.await_answer(replica, "INFO replication", "master_link_status:down");
    }

    /// Makes it a replica that has never synced.
    pub fn empty_replica(&mut self, replica: usize) {
        self.break_link(replica);
        self.restart_empty(replica);
    }

    pub fn restart_empty(&mut self, n: usize) {
        self.kill(n);
        self.lose_data(n);
        self.start(n);
        assert_eq!(self.keys_on(n), 0);
    }

    /// Every running server is a healthy member, all slots are served and closed, every replica has its master's
    /// keys, and the masters hold exactly the expected keys, where clients find them.
    pub fn assert_healthy(&mut self) {
        let running: Vec<usize> = (0..self.nodes.len()).filter(|&n| self.is_running(n)).collect();
        let is_master = |n: &usize| self.ask(*n, "INFO replication").contains("role:master");
        for &n in &running {
            wait_for(&format!("{n} sees a healthy cluster"), PATIENCE, || {
                let table = self.ask(n, "CLUSTER NODES").replace("nofailover", "");
                let flaws = ["fail", "noaddr", "handshake", "disconnected", "["];
                (table.lines().count() == running.len()
                    && !flaws.iter().any(|flaw| table.contains(flaw))
                    && self.ask(n, "CLUSTER INFO").contains("cluster_state:ok"))
                .then_some(())
            });
        }
        let check = format!("redis-cli --cluster check 127.0.0.1:{}", self.nodes[running[0]].port);
        wait_for("--cluster check finds nothing", PATIENCE, || {
            self.shell(&check).output().unwrap().status.success().then_some(())
        });
        let (masters, replicas): (Vec<usize>, Vec<usize>) =
            running.iter().copied().partition(is_master);
        for replica in replicas {
            wait_for(&format!("{replica} is in sync"), PATIENCE, || {
                masters.iter().any(|&master| self.is_in_sync(replica, master)).then_some(())
            });
        }
        self.assert_keys(&masters);
    }

    /// The same outside a cluster.
    pub fn assert_replicated(&self, master: usize, replicas: &[usize]) {
        for &replica in replicas {
            self.assert_in_sync(replica, master);
        }
        assert!(self.ask(master, "INFO replication").contains("role:master"));
        self.assert_keys(&[master]);
    }

    pub fn assert_in_sync(&self, replica: usize, master: usize) {
        let what = format!("{replica} is in sync with {master}");
        wait_for(&what, PATIENCE, || self.is_in_sync(replica, master).then_some(()));
    }

    fn is_in_sync(&self, replica: usize, master: usize) -> bool {
        let info = self.ask(replica, "INFO replication");
        info.contains(&format!("master_port:{}\r", self.nodes[master].port))
            && info.contains("master_link_status:up")
            && self.ask(replica, "DBSIZE") == self.ask(master, "DBSIZE")
    }

    fn assert_keys(&self, masters: &[usize]) {
        let mut wires: Vec<Wire> =
            masters.iter().map(|&n| Wire::open(self.nodes[n].port)).collect();
        let is_lost = |(key, value): &(&String, &String)| {
            !wires.iter_mut().any(|wire| wire.query(&["GET", key]) == **value)
        };
        let lost: Vec<_> = self.expected.iter().filter(is_lost).collect();
        assert!(lost.is_empty(), "{} keys are lost, such as {:?}", lost.len(), lost[0]);
        let stored: usize = masters.iter().map(|&n| self.keys_on(n)).sum();
        assert_eq!(stored, self.expected.len(), "keys are stranded, or an announced loss is none");
    }
}
