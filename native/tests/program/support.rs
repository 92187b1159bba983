//! A folder to run the program in, free ports, and waiting for a condition.

use std::{
    env, fs,
    io::Write as _,
    net::{Ipv4Addr, TcpListener},
    ops::Range,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    thread,
    time::{Duration, Instant},
};

use tempfile::TempDir;

/// Only something that hangs takes so long.
const DEADLINE: Duration = Duration::from_secs(120);
/// Each workspace takes a block of these. The whole-system tests do not get so high, and outgoing connections begin higher.
const PORTS: Range<u16> = 20_000..20_900;
const BLOCK: u16 = 10;

pub fn program() -> PathBuf {
    env::var_os("SLOTSCOPE_PROGRAM")
        .unwrap_or_else(|| env!("CARGO_BIN_EXE_slotscope").into())
        .into()
}

/// An empty folder whose name has a space and Chinese letters, and nine ports. Its servers end with it.
pub struct Workspace {
    /// The first of its ports.
    pub port: u16,
    folder: TempDir,
    /// Keeps other tests, also of other processes, from this block.
    _reservation: TcpListener,
}

impl Workspace {
    pub fn new() -> Self {
        let bind = |port: u16| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok();
        let reserve = |port: u16| {
            let reservation = bind(port + BLOCK - 1)?;
            let is_free = |port: u16| bind(port).is_some() && bind(port + 10_000).is_some();
            (port..port + BLOCK - 1).all(is_free).then_some((port, reservation))
        };
        let (port, reservation) = PORTS.step_by(BLOCK.into()).find_map(reserve).unwrap();
        let folder = tempfile::Builder::new().prefix("实验 lab ").tempdir().unwrap();
        Self { port, folder, _reservation: reservation }
    }

    pub fn path(&self) -> &Path {
        self.folder.path()
    }

    fn command(&self, line: &str) -> Command {
        let mut command = Command::new(program());
        command.args(line.split(' ')).current_dir(self.path()).env("LC_ALL", "C");
        command
    }

    /// Runs `slotscope LINE`, which must succeed, and returns what it printed.
    pub fn run(&self, line: &str) -> String {
        let (has_succeeded, printed) = self.try_run(line);
        assert!(has_succeeded, "slotscope {line}\n{printed}");
        printed
    }

    pub fn try_run(&self, line: &str) -> (bool, String) {
        self.try_run_with_input(line, "")
    }

    pub fn try_run_with_input(&self, line: &str, input: &str) -> (bool, String) {
        output(&mut self.command(line), input)
    }

    /// Waits until `slotscope LINE` prints this.
    pub fn wait_for(&self, line: &str, wanted: &str) -> String {
        wait_for(line, wanted, || self.try_run(line).1)
    }

    /// Starts a command that goes on running.
    pub fn spawn(&self, line: &str) -> Background {
        let log = self.path().join(format!("{}.out", line.split(' ').next().unwrap()));
        let file = fs::File::create(&log).unwrap();
        let mut command = self.command(line);
        command.stdin(Stdio::null()).stdout(file.try_clone().unwrap()).stderr(file);
        Background { child: command.spawn().unwrap(), log }
    }
}

impl Drop for Workspace {
    fn drop(&mut self) {
        for folder in ["slotscope-cluster", "slotscope-sentinels", "."] {
            self.try_run(&format!("create-cluster stop --dir {folder}"));
        }
    }
}

/// A running command. It is killed when dropped.
pub struct Background {
    child: Child,
    log: PathBuf,
}

impl Background {
    pub fn printed(&self) -> String {
        String::from_utf8_lossy(&fs::read(&self.log).unwrap()).into_owned()
    }

    /// Waits until it has printed this, and returns all that it printed.
    pub fn wait_for(&self, wanted: &str) -> String {
        wait_for("a command in the background", wanted, || self.printed())
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        drop(self.child.kill().and_then(|()| self.child.wait()));
    }
}

/// Whether it succeeded, and what it printed on both streams.
pub fn output(command: &mut Command, input: &str) -> (bool, String) {
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    let (mut stdin, input) = (child.stdin.take().unwrap(), input.to_owned());
    // It may end without reading.
    thread::spawn(move || drop(stdin.write_all(input.as_bytes())));
    let output = child.wait_with_output().unwrap();
    let printed = [output.stdout, output.stderr].concat();
    (output.status.success(), String::from_utf8_lossy(&printed).into_owned())
}

/// Looks until the text contains `wanted`, and returns it.
pub fn wait_for(what: &str, wanted: &str, mut look: impl FnMut() -> String) -> String {
    let began = Instant::now();
    loop {
        let text = look();
        if text.contains(wanted) {
            return text;
        }
        assert!(began.elapsed() < DEADLINE, "{what}: no `{wanted}` in\n{text}");
        thread::sleep(Duration::from_millis(200));
    }
}
