//! `slotscope class`, and students who speak its protocol without a browser.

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

/// A class on a port of this machine.
#[derive(Debug)]
pub struct Class {
    /// Its process.
    pub process: Process,
    /// Its port.
    pub port: u16,
    /// What students type.
    pub letters: String,
    /// What the teacher's address ends with.
    pub key: String,
    _folder: TempDir,
}

impl Class {
    /// Opens a class that this machine can join.
    #[must_use]
    pub fn open() -> Self {
        let (folder, port) = (TempDir::new().unwrap(), ports::free());
        let mut command = Command::new(paths::slotscope());
        command.args(["class", "--no-open", "--bind", "127.0.0.1", "--port", &port.to_string()]);
        command.arg("--dist").arg(paths::dist());
        let mut process = Process::spawn("class", &mut command, folder.path());
        let log = wait_for("the class tells how to join", Duration::from_secs(20), || {
            assert_eq!(process.ended(), None, "{}", process.log());
            Some(process.log()).filter(|log| log.contains("Ctrl-C"))
        });
        let after = |word: &str| {
            let (_, rest) = log.split_once(word).unwrap();
            rest.split_whitespace().next().unwrap().to_owned()
        };
        let (letters, key) = (after("letters:"), after("teach.html#"));
        Self { process, port, letters, key, _folder: folder }
    }

    /// Somebody on a device of their own: `n` is the end of its address.
    #[must_use]
    pub fn guest(&self, n: u8) -> ClassClient {
        ClassClient { from: Ipv4Addr::new(127, 0, 1, n), port: self.port, key: String::new() }
    }

    /// The teacher.
    #[must_use]
    pub fn teacher(&self) -> ClassClient {
        ClassClient { from: Ipv4Addr::LOCALHOST, port: self.port, key: self.key.clone() }
    }

    /// Time of a core that the process has used so far.
    #[must_use]
    pub fn cpu(&self) -> Duration {
        let stat = std::fs::read_to_string(format!("/proc/{}/stat", self.process.pid())).unwrap();
        // The name of the program is in brackets, and the numbers come after it.
        let (_, numbers) = stat.rsplit_once(')').unwrap();
        let numbers: Vec<&str> = numbers.split_whitespace().collect();
        let ticks: u64 = numbers[11..13].iter().map(|n| n.parse::<u64>().unwrap()).sum();
        Duration::from_millis(ticks * 1000 / rustix::param::clock_ticks_per_second())
    }
}

/// One who speaks the protocol.
#[derive(Clone, Debug)]
pub struct ClassClient {
    /// The address that it comes from.
    pub from: Ipv4Addr,
    port: u16,
    /// Its key, once it has one.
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
        let mut answer = Vec::new();
        stream.read_to_end(&mut answer).await?;
        Ok(String::from_utf8_lossy(&answer).into_owned())
    }

    /// A message to the class, or a question if nothing is said; its status and what came back.
    pub async fn ask(&self, what: &str, said: Option<Value>) -> (u16, Value) {
        let method = if said.is_some() { "POST" } else { "GET" };
        let body = said.map(|said| said.to_string()).unwrap_or_default();
        let head = format!(
            "{method} /api/{what} HTTP/1.1\r\nhost: 127.0.0.1:{}\r\nx-key: {}\r\n\
             content-length: {}\r\nconnection: close\r\n\r\n{body}",
            self.port,
            self.key,
            body.len()
        );
        let answer = self.send(head.as_bytes()).await.unwrap();
        let (head, body) = answer.split_once("\r\n\r\n").unwrap();
        let status = head.split(' ').nth(1).unwrap().parse().unwrap();
        (status, serde_json::from_str(body).unwrap_or(Value::Null))
    }

    /// Sits down in the class.
    pub async fn join(&mut self, letters: &str) {
        let said = json!({ "letters": letters, "name": format!("{}", self.from) });
        let (status, heard) = self.ask("join", Some(said)).await;
        assert_eq!(status, 200, "{heard}");
        self.key = heard["key"].as_str().unwrap().to_owned();
    }

    /// Hears the news until they are as wanted.
    pub async fn hear(&self, what: &str, is_wanted: impl Fn(&Value) -> bool) -> Value {
        let mut news = 0;
        loop {
            let (status, heard) = self.ask(&format!("{what}?since={news}"), None).await;
            assert_eq!(status, 200, "{heard}");
            if is_wanted(&heard) {
                return heard;
            }
            news = heard["news"].as_u64().unwrap();
        }
    }
}
