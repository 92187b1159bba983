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

/// Long enough that only a hang reaches it.
const DEADLINE: Duration = Duration::from_secs(120);
/// Each workspace reserves a block of these ports. They are above those of the system tests, and
/// below the ephemeral range.
const PORTS: Range<u16> = 20_000..20_900;
const BLOCK: u16 = 10;

pub fn program() -> PathBuf {
    env::var_os("SLOTSCOPE_PROGRAM")
        .unwrap_or_else(|| env!("CARGO_BIN_EXE_slotscope").into())
        .into()
}

/// Nine ports, and an empty folder whose name has a space and Chinese characters. Dropping it stops
/// its servers.
pub struct Workspace {
    /// The first of its ports.
    pub port: u16,
    folder: TempDir,
    /// Reserves the block against other tests, also in other processes.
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
        // Text in double quotes is one argument.
        for (n, part) in line.split('"').enumerate() {
            if n % 2 == 0 {
                command.args(part.split_whitespace());
            } else {
                command.arg(part);
            }
        }
        command.current_dir(self.path()).env("LC_ALL", "C");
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

    /// Repeats `slotscope LINE` until it prints `expected`.
    pub fn wait_for(&self, line: &str, expected: &str) -> String {
        wait_for(line, expected, || self.try_run(line).1)
    }

    /// Starts a command in the background.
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

    /// Waits until the output contains `expected`, and returns all of it.
    pub fn wait_for(&self, expected: &str) -> String {
        wait_for("a command in the background", expected, || self.printed())
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        drop(self.child.kill().and_then(|()| self.child.wait()));
    }
}

/// Runs a command. Returns whether it succeeded, and its output on both streams.
pub fn output(command: &mut Command, input: &str) -> (bool, String) {
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    let (mut stdin, input) = (child.stdin.take().unwrap(), input.to_owned());
    // The command may exit without reading its input.
    thread::spawn(move || drop(stdin.write_all(input.as_bytes())));
    let output = child.wait_with_output().unwrap();
    let printed = [output.stdout, output.stderr].concat();
    (output.status.success(), String::from_utf8_lossy(&printed).into_owned())
}

/// Polls until the text contains `expected`, and returns it.
pub fn wait_for(description: &str, expected: &str, mut poll: impl FnMut() -> String) -> String {
    let started_at = Instant::now();
    loop {
        let text = poll();
        if text.contains(expected) {
            return text;
        }
        assert!(started_at.elapsed() < DEADLINE, "{description}: no `{expected}` in\n{text}");
        thread::sleep(Duration::from_millis(200));
    }
}
