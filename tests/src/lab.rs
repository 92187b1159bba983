//! `slotscope create-cluster`, in a folder of its own; stopped when dropped.

use std::{
    path::Path,
    process::{Command, Output},
};

use tempfile::TempDir;

use crate::{paths, ports, process::Process, server::redis_cli};

/// A cluster that `slotscope create-cluster` manages.
#[derive(Debug)]
pub struct Lab {
    folder: TempDir,
    /// Port of the first node.
    pub port: u16,
}

impl Default for Lab {
    fn default() -> Self {
        Self::new()
    }
}

impl Lab {
    /// An empty folder, and six ports that are free.
    #[must_use]
    pub fn new() -> Self {
        Self::with_ports(6)
    }

    /// The same with another number of ports.
    #[must_use]
    pub fn with_ports(count: u16) -> Self {
        Self { folder: tempfile::tempdir().unwrap(), port: ports::free_run(count) }
    }

    /// Where the nodes keep their files.
    #[must_use]
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// The command line of an action, to be run by the test.
    #[must_use]
    pub fn command(&self, line: &str) -> Command {
        let mut command = Command::new(paths::slotscope());
        command.args(["create-cluster", "--port", &self.port.to_string(), "--dir"]);
        command.arg(self.folder.path()).args(line.split_whitespace());
        command
    }

    /// Runs an action. Returns whether it succeeded, and its output and errors.
    #[must_use]
    pub fn try_run(&self, line: &str) -> (bool, String) {
        let Output { status, stdout, stderr } = self.command(line).output().unwrap();
        let output =
            String::from_utf8_lossy(&stdout).into_owned() + &String::from_utf8_lossy(&stderr);
        (status.success(), output)
    }

    /// Runs an action that has to succeed, and returns its output.
    pub fn run(&self, line: &str) -> String {
        let (is_success, output) = self.try_run(line);
        assert!(is_success, "{line}: {output}");
        output
    }

    /// Starts a long-running command, with its log in this folder.
    #[must_use]
    pub fn spawn(&self, name: &str, command: &mut Command) -> Process {
        Process::spawn(name, command, self.folder.path())
    }

    /// The answers of all nodes, joined.
    #[must_use]
    pub fn query_all(&self, args: &[&str]) -> String {
        let ask = |port: u16| redis_cli(&[&["-p", &port.to_string()], args].concat());
        (self.port..self.port + 6).map(ask).collect()
    }
}

impl Drop for Lab {
    fn drop(&mut self) {
        // Nothing was started if the test failed that early.
        drop(self.command("stop").output());
    }
}
