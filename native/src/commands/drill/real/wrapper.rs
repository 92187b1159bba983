//! The client side of the tools: this program, called by a tool's name in the drill's shell. It
//! sends a request to the drill and prints the response.
//!
//! `redis-cli` is `slotscope cli` with a connection filter. The drill approves each connection,
//! also after a redirection or a `connect` at the prompt, and records the commands.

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
    cleanup, lock,
    shell::{CLIS, SOCKET_VAR, TOOLS},
    tools::{Request, Response},
};
use crate::{
    client::connection::{self, ConnectionFilter},
    commands::redis_cli,
    lang::Lang,
    terminal::{print_error, print_line},
};

/// The commands that `redis-cli` sends by itself.
const IMPLICIT_COMMANDS: [&str; 3] = ["command", "hello", "asking"];

/// Submits the connections and commands of `redis-cli` to the drill.
struct Wrapper {
    socket: PathBuf,
    /// The cluster manager is recorded as one line, not as its thousands of commands.
    is_manager: bool,
    password: Mutex<Option<String>>,
}

/// Runs the tool with this name. Returns `None` if there is no such tool, or outside a drill's
/// shell.
pub(crate) fn tool(name: &str, args: &[String]) -> Option<ExitCode> {
    if name == cleanup::NAME {
        return Some(cleanup::run());
    }
    let socket = PathBuf::from(env::var_os(SOCKET_VAR)?);
    if CLIS.contains(&name) {
        return Some(cli(&socket, args));
    }
    let first = TOOLS.contains(&name).then(|| (name != "drill").then(|| name.to_owned()))?;
    Some(match ask(&socket, &Request::Tool(first.into_iter().chain(args.to_vec()).collect())) {
        Ok(text) => {
            text.lines().for_each(print_line);
            ExitCode::SUCCESS
        }
        Err(error) => {
            print_error(&error.to_string());
            ExitCode::FAILURE
        }
    })
}

fn cli(socket: &Path, args: &[String]) -> ExitCode {
    let is_manager = args.iter().any(|word| word == "--cluster");
    connection::install_filter(Wrapper {
        socket: socket.into(),
        is_manager,
        password: Mutex::default(),
    });
    // If the drill is over, the filter reports that.
    drop(is_manager.then(|| ask(socket, &Request::Cli(args.to_vec()))));
    let code = redis_cli::run(args);
    drop(
        (is_manager && code == ExitCode::SUCCESS).then(|| ask(socket, &Request::ManagerSucceeded)),
    );
    code
}

impl ConnectionFilter for Wrapper {
    fn check_connect(&self, to: Addr) -> io::Result<()> {
        self.ask(&Request::CheckAddress(to.ip.to_string(), to.port))
    }

    fn check_command(&self, to: Addr, command: &[&[u8]]) -> io::Result<()> {
        let command: Vec<String> =
            command.iter().map(|arg| String::from_utf8_lossy(arg).into()).collect();
        if let Some((host, port)) = remote_address(&command) {
            self.ask(&Request::CheckAddress(host.into(), port))?;
        }
        let name = command.first().map(|name| name.to_ascii_lowercase()).unwrap_or_default();
        let mut password = lock(&self.password);
        if name == "auth" {
            *password = command.last().cloned();
        } else if !self.is_manager && !IMPLICIT_COMMANDS.contains(&name.as_str()) {
            let mut args = vec!["-p".to_owned(), to.port.to_string()];
            args.extend(password.iter().flat_map(|password| ["-a".to_owned(), password.clone()]));
            self.ask(&Request::Cli([args, command].concat()))?;
        }
        Ok(())
    }
}

impl Wrapper {
    fn ask(&self, request: &Request) -> io::Result<()> {
        ask(&self.socket, request).map(drop).map_err(io::Error::other)
    }
}

/// The address that a command makes the server connect to.
pub(super) fn remote_address(command: &[String]) -> Option<(&str, u16)> {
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

fn ask(socket: &Path, request: &Request) -> Result<String> {
    let exchange = || {
        let mut stream = UnixStream::connect(socket)?;
        stream.write_all(format!("{}\n", serde_json::to_string(request)?).as_bytes())?;
        io::Result::Ok(serde_json::from_reader(io::BufReader::new(stream))?)
    };
    match exchange() {
        Ok(Response::Success(text)) => Ok(text),
        Ok(Response::Failure(text)) => bail!(text),
        Err(_) => bail!(Messages(Lang::detect().to_tutorial()).text("real-closed")),
    }
}
