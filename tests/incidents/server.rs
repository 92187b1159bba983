//! Starts, stops and queries one real server.

use std::{
    fs,
    net::SocketAddr,
    path::{Path, PathBuf},
    process::Command,
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context as _, Result, bail, ensure};
use redis::{Client, Cmd, Connection, FromRedisValue, RedisResult};
use slotscope_tests::process::Process;

use crate::{network::run_tool, setup::Setup};

/// How long a command may take on a busy machine.
const REPLY_TIMEOUT: Duration = Duration::from_secs(5);
/// How long a condition is waited for.
const DEADLINE: Duration = Duration::from_secs(45);

/// Asks until the condition holds, less often the longer it takes.
pub fn wait_until(what: &str, mut condition: impl FnMut() -> bool) -> Result<()> {
    let began = Instant::now();
    while !condition() {
        ensure!(began.elapsed() < DEADLINE, "timed out waiting until {what}");
        let (least, most) = (Duration::from_millis(20), Duration::from_millis(500));
        thread::sleep(began.elapsed().clamp(least, most));
    }
    Ok(())
}

pub fn connect(
    address: SocketAddr,
    password: Option<&str>,
    timeout: Duration,
) -> RedisResult<Connection> {
    let login = password.map(|password| format!(":{password}@")).unwrap_or_default();
    let client = Client::open(format!("redis://{login}{address}/"))?;
    let connection = client.get_connection_with_timeout(timeout)?;
    connection.set_read_timeout(Some(timeout))?;
    connection.set_write_timeout(Some(timeout))?;
    Ok(connection)
}

/// A command from words with spaces between them.
pub fn command(line: &str) -> Cmd {
    let mut command = Cmd::new();
    command.arg(line.split(' ').collect::<Vec<_>>());
    command
}

/// The value of a `name:value` line of `INFO`.
pub fn field<'a>(info: &'a str, name: &str) -> Option<&'a str> {
    info.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(':'))
}

/// A server across its restarts: one name, one volume, one log.
pub struct Server {
    pub name: String,
    /// Where it listens from its next start on.
    pub address: SocketAddr,
    /// Its folder, which is a small file system of its own.
    pub volume: PathBuf,
    /// Its node IDs, the present one last.
    pub ids: Vec<String>,
    is_frozen: bool,
    process: Option<Process>,
    program: PathBuf,
    password: Option<String>,
}

impl Server {
    pub fn create(
        name: String,
        address: SocketAddr,
        setup: &Setup,
        program: &Path,
        scratch: &Path,
    ) -> Result<Self> {
        let volume = scratch.join(&name);
        fs::create_dir(&volume)?;
        run_tool("mount", &["-t", "tmpfs", "-o", "size=96m", "none", &volume.to_string_lossy()])?;
        fs::write(volume.with_extension("conf"), setup.config())?;
        let (program, password) = (program.to_owned(), setup.password.clone());
        let ids = Vec::new();
        Ok(Self { name, address, volume, ids, is_frozen: false, process: None, program, password })
    }

    pub fn id(&self) -> &str {
        self.ids.last().map_or("", String::as_str)
    }

    pub fn bus_port(&self) -> u16 {
        self.address.port() + 10_000
    }

    pub fn log(&self) -> String {
        let bytes = fs::read(self.volume.with_extension("log")).unwrap_or_default();
        String::from_utf8_lossy(&bytes).into_owned()
    }

    pub fn wait_for_log(&self, text: &str) -> Result<()> {
        wait_until(&format!("{} logs `{text}`", self.name), || self.log().contains(text))
    }

    /// Starts the process, with options that override its file.
    pub fn spawn(&mut self, options: &[&str]) {
        let (ip, port) = (self.address.ip().to_string(), self.address.port().to_string());
        // Root of a namespace could write into a read-only folder.
        let mut command = Command::new("setpriv");
        command.args(["--bounding-set=-all", "--inh-caps=-all"]).arg(&self.program);
        command.arg(self.volume.with_extension("conf")).current_dir(&self.volume);
        command.args(["--port", &port, "--bind", &ip, "--bind-source-addr", &ip]).args(options);
        let scratch = self.volume.parent().expect("a volume is in the scratch folder");
        self.process = Some(Process::spawn(&self.name, &mut command, scratch));
    }

    /// Waits until it has loaded its data.
    pub fn wait_ready(&mut self) -> Result<()> {
        let what = format!("{} answers", self.name);
        wait_until(&what, || self.has_exited() || self.ask("PING").is_ok())?;
        if self.has_exited() {
            bail!("{} has exited: {}", self.name, self.log().lines().last().unwrap_or_default());
        }
        Ok(())
    }

    /// Waits until it answers, and notes its node ID.
    pub fn wait_started(&mut self) -> Result<()> {
        self.wait_ready()?;
        let id = self.ask("CLUSTER MYID")?;
        if id != self.id() {
            self.ids.push(id);
        }
        Ok(())
    }

    pub fn has_exited(&mut self) -> bool {
        self.process.take_if(|process| process.exit_status().is_some());
        self.process.is_none()
    }

    pub fn wait_exited(&mut self) -> Result<()> {
        wait_until(&format!("{} exits", self.name), || self.has_exited())
    }

    /// Whether it is worth asking.
    pub fn is_running(&self) -> bool {
        self.process.is_some() && !self.is_frozen
    }

    pub fn signal(&mut self, signal: &str) {
        self.is_frozen = signal == "STOP";
        if let Some(process) = &self.process {
            process.signal(signal);
        }
    }

    pub fn kill(&mut self) {
        (self.process, self.is_frozen) = (None, false);
    }

    /// Deletes the files of its volume, but for those named.
    pub fn wipe(&self, kept: &[&str]) -> Result<()> {
        for entry in fs::read_dir(&self.volume)? {
            let path = entry?.path();
            if path.is_dir() {
                fs::remove_dir_all(path)?;
            } else if !kept.iter().any(|name| path.ends_with(name)) {
                fs::remove_file(path)?;
            }
        }
        Ok(())
    }

    pub fn connect(&self) -> Result<Connection> {
        ensure!(self.is_running(), "{} does not run", self.name);
        connect(self.address, self.password.as_deref(), REPLY_TIMEOUT)
            .with_context(|| format!("cannot connect to {}", self.name))
    }

    pub fn query<T: FromRedisValue>(&self, command: &Cmd) -> Result<T> {
        command.query(&mut self.connect()?).with_context(|| self.name.clone())
    }

    /// For a reply that is a text or a number.
    pub fn ask(&self, line: &str) -> Result<String> {
        self.query(&command(line)).with_context(|| line.to_owned())
    }

    pub fn set_config(&self, name: &str, value: &str) -> Result<()> {
        self.query(command("CONFIG SET").arg(name).arg(value))
    }

    /// A field of `INFO`; empty if it does not answer.
    pub fn info(&self, section: &str, name: &str) -> String {
        let info = self.ask(&format!("INFO {section}")).unwrap_or_default();
        field(&info, name).unwrap_or_default().to_owned()
    }

    pub fn is_master(&self) -> bool {
        self.info("replication", "role") == "master"
    }

    pub fn has_link(&self) -> bool {
        self.info("replication", "master_link_status") == "up"
    }

    pub fn key_count(&self) -> Result<usize> {
        self.query(&command("DBSIZE"))
    }

    /// Makes its snapshots take about this long, as those of a large data set do.
    pub fn slow_down_saves(&self, duration_ms: usize) -> Result<()> {
        let delay_us = duration_ms * 1000 / self.key_count()?.max(1);
        self.set_config("rdb-key-save-delay", &delay_us.to_string())
    }
}
