//! This program, called by the name of a tool in the shell of a drill. It asks the drill, and prints the answer.
//!
//! `redis-cli` is `slotscope cli` behind a fence: the drill says where it may connect, also after a redirection
//! or a `connect` at its prompt, and hears what it sends.

use std::{
    env, io,
    io::Write as _,
    os::unix::net::UnixStream,
    path::{Path, PathBuf},
    process::ExitCode,
    sync::Mutex,
};

use anyhow::{Result, bail};
use slotscope_core::endpoint::Addr;
use slotscope_tutorial::drill::Messages;

use super::{
    cleanup, held,
    shell::{CLIS, DOOR, TOOLS},
    tools::{Request, Response},
};
use crate::{
    client::connection::{self, ConnectionFilter},
    commands::redis_cli,
    lang::Lang,
    terminal::{complain, say},
};

/// What `redis-cli` sends by itself.
const UNTYPED: [&str; 3] = ["command", "hello", "asking"];

/// The way to the drill.
struct Wrapper {
    door: PathBuf,
    /// The cluster manager is told as one line, not as its thousands of commands.
    is_manager: bool,
    password: Mutex<Option<String>>,
}

/// Does what the tool of this name does; `None` if it is none, or this is not the shell of a drill.
pub(crate) fn tool(name: &str, words: &[String]) -> Option<ExitCode> {
    if name == cleanup::NAME {
        return Some(cleanup::run());
    }
    let door = PathBuf::from(env::var_os(DOOR)?);
    if CLIS.contains(&name) {
        return Some(cli(&door, words));
    }
    let first = TOOLS.contains(&name).then(|| (name != "drill").then(|| name.to_owned()))?;
    Some(match ask(&door, &Request::Tool(first.into_iter().chain(words.to_vec()).collect())) {
        Ok(text) => {
            text.lines().for_each(say);
            ExitCode::SUCCESS
        }
        Err(complaint) => {
            complain(&complaint.to_string());
            ExitCode::FAILURE
        }
    })
}

fn cli(door: &Path, words: &[String]) -> ExitCode {
    let is_manager = words.iter().any(|word| word == "--cluster");
    connection::fence_in(Wrapper { door: door.into(), is_manager, password: Mutex::default() });
    // If the drill is over, the fence says so.
    drop(is_manager.then(|| ask(door, &Request::Cli(words.to_vec()))));
    let code = redis_cli::run(words);
    drop((is_manager && code == ExitCode::SUCCESS).then(|| ask(door, &Request::EndedWell)));
    code
}

impl ConnectionFilter for Wrapper {
    fn admits(&self, to: Addr) -> io::Result<()> {
        self.ask(&Request::Reach(to.ip.to_string(), to.port))
    }

    fn passes(&self, to: Addr, command: &[&[u8]]) -> io::Result<()> {
        let command: Vec<String> =
            command.iter().map(|it| String::from_utf8_lossy(it).into()).collect();
        if let Some((host, port)) = third_party(&command) {
            self.ask(&Request::Reach(host.into(), port))?;
        }
        let name = command.first().map(|name| name.to_ascii_lowercase()).unwrap_or_default();
        let mut password = held(&self.password);
        if name == "auth" {
            *password = command.last().cloned();
        } else if !self.is_manager && !UNTYPED.contains(&name.as_str()) {
            let mut words = vec!["-p".to_owned(), to.port.to_string()];
            words.extend(password.iter().flat_map(|password| ["-a".to_owned(), password.clone()]));
            self.ask(&Request::Cli([words, command].concat()))?;
        }
        Ok(())
    }
}

impl Wrapper {
    fn ask(&self, request: &Request) -> io::Result<()> {
        ask(&self.door, request).map(drop).map_err(io::Error::other)
    }
}

/// Whom a command makes the server connect to.
pub(super) fn third_party(command: &[String]) -> Option<(&str, u16)> {
    let is =
        |word: &String, names: &[&str]| names.iter().any(|name| word.eq_ignore_ascii_case(name));
    let (host, port) = match command {
        [first, second, host, port, ..] if is(first, &["cluster"]) && is(second, &["meet"]) => {
            (host, port)
        }
        [first, host, port, ..] if is(first, &["migrate", "replicaof", "slaveof"]) => (host, port),
        _ => return None,
    };
    Some((host, port.parse().ok()?))
}

fn ask(door: &Path, request: &Request) -> Result<String> {
    let talk = || {
        let mut stream = UnixStream::connect(door)?;
        stream.write_all(format!("{}\n", serde_json::to_string(request)?).as_bytes())?;
        io::Result::Ok(serde_json::from_reader(io::BufReader::new(stream))?)
    };
    match talk() {
        Ok(Response::Success(text)) => Ok(text),
        Ok(Response::Failure(text)) => bail!(text),
        Err(_) => bail!(Messages(Lang::here().listed()).say("real-closed")),
    }
}
