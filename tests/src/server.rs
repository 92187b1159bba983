//! A server process: Slotscope, Redis or Valkey, started with the same directives.

use std::{
    fs,
    io::Write as _,
    net::{Ipv4Addr, TcpStream},
    path::{Path, PathBuf},
    process::{Command, Stdio},
    time::Duration,
};

use crate::{
    conda_servers, paths,
    process::{Process, wait_for},
    wire,
};

/// Which program a server is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerKind {
    /// This project.
    Slotscope,
    /// The reference: `redis-server` 7.0.
    Redis,
    /// `redis-server` 8.8.
    Redis8,
    /// `valkey-server` 9.1.
    Valkey,
}

impl ServerKind {
    /// Slotscope, or Redis if `SLOTSCOPE_UNDER_TEST=redis`. A test that fails with Redis too
    /// expects the wrong thing.
    #[must_use]
    pub fn under_test() -> Self {
        match std::env::var("SLOTSCOPE_UNDER_TEST").as_deref() {
            Ok("redis") => Self::Redis,
            _ => Self::Slotscope,
        }
    }

    /// The program of its server.
    #[must_use]
    pub fn program(self) -> PathBuf {
        match self {
            Self::Slotscope => paths::slotscope().to_path_buf(),
            Self::Redis => "redis-server".into(),
            Self::Redis8 => conda_servers::redis_8(),
            Self::Valkey => conda_servers::valkey(),
        }
    }
}

/// A node on loopback, with a folder of its own. Killed when dropped.
#[derive(Debug)]
pub struct Server {
    /// Which program it is.
    pub kind: ServerKind,
    /// Its data port.
    pub port: u16,
    /// Where its `nodes.conf` and its dump are.
    pub folder: PathBuf,
    directives: Vec<String>,
    process: Process,
}

impl Server {
    /// Starts it and waits until it accepts connections. `directives` as on the command line:
    /// `["--cluster-node-timeout", "2000"]`.
    pub fn start(make: ServerKind, port: u16, parent: &Path, directives: &[&str]) -> Self {
        let folder = parent.join(port.to_string());
        fs::create_dir_all(&folder).unwrap();
        let directives: Vec<String> = directives.iter().map(|&word| word.to_owned()).collect();
        let process = spawn(make, port, &folder, &directives);
        let mut server = Self { kind: make, port, folder, directives, process };
        server.await_port();
        server
    }

    /// Starts a cluster node with this node timeout.
    pub fn cluster_member(
        make: ServerKind,
        port: u16,
        parent: &Path,
        node_timeout_ms: u32,
    ) -> Self {
        let timeout = node_timeout_ms.to_string();
        let mut args = vec!["--cluster-enabled", "yes", "--cluster-node-timeout", &timeout];
        if make != ServerKind::Slotscope {
            // By default, real servers delay a snapshot by five seconds and refuse `DEBUG DIGEST`.
            args.extend(["--repl-diskless-sync-delay", "0", "--enable-debug-command", "yes"]);
        }
        Self::start(make, port, parent, &args)
    }

    /// Its process.
    pub fn process(&mut self) -> &mut Process {
        &mut self.process
    }

    /// `kill -9`.
    pub fn kill(&mut self) {
        self.process.kill();
    }

    /// Starts it again from its folder.
    pub fn restart(&mut self) {
        self.process.kill();
        self.process = spawn(self.kind, self.port, &self.folder, &self.directives);
        self.await_port();
    }

    /// The output of `redis-cli -p <port> <args>`.
    #[must_use]
    pub fn cli(&self, args: &[&str]) -> String {
        redis_cli(&[&["-p", &self.port.to_string()], args].concat())
    }

    /// As [`Server::cli`], following redirections.
    #[must_use]
    pub fn cli_cluster(&self, args: &[&str]) -> String {
        redis_cli(&[&["-c", "-p", &self.port.to_string()], args].concat())
    }

    /// Several lines in one connection of `redis-cli`: what it prints.
    #[must_use]
    pub fn cli_script(&self, lines: &str) -> String {
        self.script(&[], lines)
    }

    /// As [`Server::cli_script`], following redirections.
    #[must_use]
    pub fn cli_script_cluster(&self, lines: &str) -> String {
        self.script(&["-c"], lines)
    }

    fn script(&self, args: &[&str], lines: &str) -> String {
        let mut child = Command::new("redis-cli")
            .args(args)
            .args(["-p", &self.port.to_string()])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("redis-cli is installed");
        let (mut input, lines) = (child.stdin.take().unwrap(), lines.to_owned());
        // Write from another thread, because the output may fill its pipe.
        let writer = std::thread::spawn(move || input.write_all(lines.as_bytes()));
        let output = child.wait_with_output().unwrap();
        writer.join().unwrap().unwrap();
        String::from_utf8_lossy(&output.stdout).into_owned()
    }

    /// A field of `INFO`.
    #[must_use]
    pub fn info(&self, field: &str) -> Option<String> {
        let text = wire::query_once(self.port, &["INFO"]);
        let value = text.lines().find_map(|line| line.strip_prefix(field)?.strip_prefix(':'));
        value.map(|value| value.trim().to_owned())
    }

    fn await_port(&mut self) {
        let (port, process) = (self.port, &mut self.process);
        wait_for("the node accepts connections", Duration::from_secs(20), || {
            if let Some(status) = process.exit_status() {
                panic!("{} ended with {status}", process.name());
            }
            TcpStream::connect((Ipv4Addr::LOCALHOST, port)).ok()
        });
    }
}

fn spawn(make: ServerKind, port: u16, folder: &Path, directives: &[String]) -> Process {
    let mut command = Command::new(make.program());
    if make == ServerKind::Slotscope {
        command.arg("server");
    }
    let name = format!("{make:?}-{port}").to_lowercase();
    command
        .args(["--port", &port.to_string(), "--bind", "127.0.0.1", "--save", "", "--dir"])
        .arg(folder)
        .args(directives);
    Process::spawn(&name, &mut command, folder)
}

/// The real `redis-cli`: what it prints, errors included.
#[must_use]
pub fn redis_cli(args: &[&str]) -> String {
    let output = Command::new("redis-cli").args(args).output().expect("redis-cli is installed");
    let mut text = String::from_utf8_lossy(&output.stdout).into_owned();
    text.push_str(&String::from_utf8_lossy(&output.stderr));
    text
}
