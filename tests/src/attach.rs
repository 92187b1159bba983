//! Runs `slotscope attach` and reads the state that it serves to the page.

use std::{
    io::{Read as _, Write as _},
    net::{Ipv4Addr, TcpStream},
    process::Command,
    time::Duration,
};

use serde_json::Value;
use tempfile::TempDir;

use crate::{
    paths, ports,
    process::{Process, wait_for},
};

/// A running `slotscope attach`.
#[derive(Debug)]
pub struct Attached {
    /// Its process.
    pub process: Process,
    /// The port of its web page.
    pub port: u16,
    _folder: TempDir,
}

impl Attached {
    /// Attaches to the node at a port of this machine.
    #[must_use]
    pub fn start(node: u16) -> Self {
        Self::start_with(node, ports::free(), &[])
    }

    /// Attaches with a given port for the page, and extra arguments.
    #[must_use]
    pub fn start_with(node: u16, port: u16, args: &[&str]) -> Self {
        let folder = TempDir::new().unwrap();
        let mut command = Command::new(paths::slotscope());
        command.args(["attach", &format!("127.0.0.1:{node}"), "--no-open"]).args(args);
        command.args(["--port", &port.to_string(), "--dist"]).arg(paths::dist());
        let mut process = Process::spawn("attach", &mut command, folder.path());
        wait_for("the page is served", Duration::from_secs(20), || {
            assert_eq!(process.exit_status(), None, "{}", process.log());
            process.log().contains("Ctrl-C").then_some(())
        });
        Self { process, port, _folder: folder }
    }

    /// The newest state.
    #[must_use]
    pub fn state(&self) -> Value {
        let response = self.get(&format!("127.0.0.1:{}", self.port), "/attach.json");
        let (head, body) = response.split_once("\r\n\r\n").unwrap();
        assert!(head.starts_with("HTTP/1.1 200"), "{head}");
        serde_json::from_str(body).unwrap()
    }

    /// The whole response to a GET request with this `Host` header.
    #[must_use]
    pub fn get(&self, host: &str, path: &str) -> String {
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port)).unwrap();
        write!(stream, "GET {path} HTTP/1.1\r\nhost: {host}\r\nconnection: close\r\n\r\n").unwrap();
        let mut response = String::new();
        stream.read_to_string(&mut response).unwrap();
        response
    }
}
