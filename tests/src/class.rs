//! Starts `slotscope class`, and provides clients that use its API without a browser.

use std::{
    net::{Ipv4Addr, SocketAddr},
    process::Command,
    time::Duration,
};

use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::{TcpSocket, TcpStream},
};

use crate::{
    paths, ports,
    process::{Process, wait_for},
};

/// A running class server.
#[derive(Debug)]
pub struct Class {
    /// Its process.
    pub process: Process,
    /// Its port.
    pub port: u16,
    /// The join code.
    pub code: String,
    /// The teacher's key.
    pub key: String,
    _folder: TempDir,
}

impl Class {
    /// Starts a class on loopback.
    #[must_use]
    pub fn start() -> Self {
        let (folder, port) = (TempDir::new().unwrap(), ports::free());
        let mut command = Command::new(paths::slotscope());
        command.args(["class", "--no-open", "--bind", "127.0.0.1", "--port", &port.to_string()]);
        command.arg("--dist").arg(paths::dist());
        let mut process = Process::spawn("class", &mut command, folder.path());
        let log = wait_for("the class tells how to join", Duration::from_secs(20), || {
            assert_eq!(process.exit_status(), None, "{}", process.log());
            Some(process.log()).filter(|log| log.contains("Ctrl-C"))
        });
        let value_after = |marker: &str| {
            let (_, rest) = log.split_once(marker).unwrap();
            rest.split_whitespace().next().unwrap().to_owned()
        };
        let (code, key) = (value_after("letters:"), value_after("teach.html#"));
        Self { process, port, code, key, _folder: folder }
    }

    /// A client with its own loopback address, which ends in `n`.
    #[must_use]
    pub fn client(&self, n: u8) -> ClassClient {
        ClassClient { from: Ipv4Addr::new(127, 0, 1, n), port: self.port, key: String::new() }
    }

    /// The teacher.
    #[must_use]
    pub fn teacher(&self) -> ClassClient {
        ClassClient { from: Ipv4Addr::LOCALHOST, port: self.port, key: self.key.clone() }
    }

    /// The CPU time that the process has used so far.
    #[must_use]
    pub fn cpu_time(&self) -> Duration {
        let stat = std::fs::read_to_string(format!("/proc/{}/stat", self.process.pid())).unwrap();
        // The name of the program is in brackets, and the numbers come after it.
        let (_, numbers) = stat.rsplit_once(')').unwrap();
        let numbers: Vec<&str> = numbers.split_whitespace().collect();
        let ticks: u64 = numbers[11..13].iter().map(|n| n.parse::<u64>().unwrap()).sum();
        Duration::from_millis(ticks * 1000 / rustix::param::clock_ticks_per_second())
    }
}

/// A client of the class API.
#[derive(Clone, Debug)]
pub struct ClassClient {
    /// The client's source address.
    pub from: Ipv4Addr,
    port: u16,
    /// The client's key. Empty until it has joined.
    pub key: String,
}

impl ClassClient {
    /// A connection from this device.
    pub async fn connect(&self) -> std::io::Result<TcpStream> {
        let socket = TcpSocket::new_v4()?;
        socket.bind(SocketAddr::from((self.from, 0)))?;
        socket.connect(SocketAddr::from((Ipv4Addr::LOCALHOST, self.port))).await
    }

    /// Sends bytes and reads until the other side hangs up.
    pub async fn send(&self, bytes: &[u8]) -> std::io::Result<String> {
        let mut stream = self.connect().await?;
        stream.write_all(bytes).await?;
        let mut response = Vec::new();
        stream.read_to_end(&mut response).await?;
        Ok(String::from_utf8_lossy(&response).into_owned())
    }

    /// Sends a POST request, or a GET request if there is no body. Returns the status and the JSON response.
    pub async fn request(&self, endpoint: &str, body: Option<Value>) -> (u16, Value) {
        let method = if body.is_some() { "POST" } else { "GET" };
        let body = body.map(|body| body.to_string()).unwrap_or_default();
        let head = format!(
            "{method} /api/{endpoint} HTTP/1.1\r\nhost: 127.0.0.1:{}\r\nx-key: {}\r\n\
             content-length: {}\r\nconnection: close\r\n\r\n{body}",
            self.port,
            self.key,
            body.len()
        );
        let response = self.send(head.as_bytes()).await.unwrap();
        let (head, body) = response.split_once("\r\n\r\n").unwrap();
        let status = head.split(' ').nth(1).unwrap().parse().unwrap();
        (status, serde_json::from_str(body).unwrap_or(Value::Null))
    }

    /// Joins the class.
    pub async fn join(&mut self, code: &str) {
        let body = json!({ "letters": code, "name": format!("{}", self.from) });
        let (status, reply) = self.request("join", Some(body)).await;
        assert_eq!(status, 200, "{reply}");
        self.key = reply["key"].as_str().unwrap().to_owned();
    }

    /// Long-polls until `is_wanted` accepts a response.
    pub async fn poll_until(&self, endpoint: &str, is_wanted: impl Fn(&Value) -> bool) -> Value {
        let mut revision = 0;
        loop {
            let (status, reply) = self.request(&format!("{endpoint}?since={revision}"), None).await;
            assert_eq!(status, 200, "{reply}");
            if is_wanted(&reply) {
                return reply;
            }
            revision = reply["news"].as_u64().unwrap();
        }
    }
}
