//! The client's state between commands: the connection, the selected database, and any open
//! transaction. A session follows redirections, and reconnects when needed.

use std::{io, mem, thread, time::Duration};

use slotscope_core::client::{
    Value,
    router::{Redirect, redirection},
};

use super::{
    interrupt::Interrupt,
    options::{Options, Protocol},
    output::{Format, Output},
};
use crate::client::address::Address;
use crate::{
    client::connection::Connection,
    terminal::{print, print_bytes, print_error},
};

/// A command failed, and the reason has been printed.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Failed;

/// How the client was invoked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mode {
    /// With a command on the command line.
    OneShot,
    /// Reading commands from the prompt or a pipe.
    Interactive,
}

/// A client of one server at a time.
#[derive(Debug)]
pub(super) struct Session {
    /// The server to connect to. Redirections change it.
    pub address: Address,
    pub interrupt: Interrupt,
    connection: Option<Connection>,
    /// The database that is selected on the connection.
    db: u32,
    /// Inside MULTI: the database that was selected before it.
    transaction: Option<u32>,
    protocol: Protocol,
    output: Output,
    mode: Mode,
    shows_pushes: bool,
    follows_redirects: bool,
    exits_on_error: bool,
    interval: Duration,
}

/// The result of sending a command once.
enum Outcome {
    Done,
    Redirected(Redirect),
}

impl Session {
    /// Not connected yet.
    pub(super) fn new(options: &Options, output: Output, mode: Mode) -> Self {
        let is_shown = output.format == Format::Terminal;
        Self {
            address: options.address.clone(),
            interrupt: Interrupt::default(),
            connection: None,
            db: 0,
            transaction: None,
            protocol: options.protocol,
            output,
            mode,
            shows_pushes: options.shows_pushes.unwrap_or(is_shown),
            follows_redirects: options.follows_redirects,
            exits_on_error: options.exits_on_error,
            interval: options.interval,
        }
    }

    /// `127.0.0.1:7000[1](TX)> `
    pub(super) fn prompt(&self) -> String {
        if self.connection.is_none() {
            return "not connected> ".into();
        }
        let db = if self.db == 0 { String::new() } else { format!("[{}]", self.db) };
        let multi = if self.transaction.is_some() { "(TX)" } else { "" };
        format!("{}{db}{multi}> ", self.address)
    }

    /// Whether there is a server to talk to, as far as we know.
    pub(super) fn is_connected(&self) -> bool {
        self.connection.is_some()
    }

    /// Whether replies are formatted for a terminal.
    pub(super) fn is_on_terminal(&self) -> bool {
        self.output.format == Format::Terminal
    }

    /// Opens a new connection. If AUTH or SELECT fails, the error is printed and the connection
    /// stays open.
    pub(super) fn connect(&mut self) -> Result<(), Failed> {
        self.connection = None;
        (self.db, self.transaction) = (0, None);
        let connection = Connection::open_by_name(&self.address.host, self.address.port)
            .and_then(|connection| connection.with_read_timeout(None));
        match connection {
            Ok(connection) => self.connection = Some(connection),
            Err(error) => {
                let to = &self.address;
                print_error(&format!(
                    "Could not connect to Redis at {to}: {}",
                    io_error_text(&error)
                ));
                return Err(Failed);
            }
        }
        // An error has been printed, and is no reason to disconnect.
        drop(self.handshake());
        if self.connection.is_some() { Ok(()) } else { Err(Failed) }
    }

    fn handshake(&mut self) -> Result<(), Failed> {
        if let Some(args) = self.address.auth_command().map(owned) {
            self.expect_ok(&args, "AUTH")?;
        }
        self.select_db()?;
        match self.protocol {
            Protocol::Resp2 => Ok(()),
            Protocol::Resp3 | Protocol::Resp3IfSupported => {
                self.expect_ok(&owned(vec!["HELLO", "3"]), "HELLO 3")
            }
        }
    }

    fn select_db(&mut self) -> Result<(), Failed> {
        let wanted = self.address.db;
        if wanted != self.db {
            let number = wanted.to_string();
            self.expect_ok(&owned(vec!["SELECT", &number]), &format!("SELECT {number}"))?;
            self.db = wanted;
        }
        Ok(())
    }

    /// Sends an internal command, and returns the reply without printing it.
    pub(super) fn ask(&mut self, args: &[impl AsRef<[u8]>]) -> Result<Value, Failed> {
        let connection = self.connection.as_mut().ok_or(Failed)?;
        connection.request(args).map_err(|_| {
            print_error("\nI/O error");
            self.connection = None;
            Failed
        })
    }

    fn expect_ok(&mut self, args: &[String], name: &str) -> Result<(), Failed> {
        match self.ask(args)?.as_error() {
            None => Ok(()),
            Some(error) => {
                print_error(&format!("{name} failed: {error}"));
                Err(Failed)
            }
        }
    }

    /// Sends a command `times` times, and prints each reply.
    pub(super) fn run(&mut self, command: &[Vec<u8>], times: u64) -> Result<(), Failed> {
        let (mut left, mut is_asking) = (times, false);
        while left > 0 {
            if self.connection.is_none() {
                self.connect()?;
            }
            if mem::take(&mut is_asking) {
                self.expect_ok(&owned(vec!["ASKING"]), "ASKING")?;
            }
            match self.exchange(command)? {
                Outcome::Done => {
                    left -= 1;
                    thread::sleep(self.interval);
                }
                Outcome::Redirected(redirect) => {
                    self.address.host = redirect.to.ip.to_string();
                    self.address.port = redirect.to.port;
                    if self.mode == Mode::Interactive {
                        print(&format!(
                            "-> Redirected to slot [{}] located at {}\n",
                            redirect.slot, self.address
                        ));
                    }
                    self.connection = None;
                    is_asking = redirect.asking;
                }
            }
        }
        Ok(())
    }

    fn exchange(&mut self, command: &[Vec<u8>]) -> Result<Outcome, Failed> {
        let name = command.first().map(|arg| String::from_utf8_lossy(arg).to_lowercase());
        let name = name.unwrap_or_default();
        let connection = self.connection.as_mut().ok_or(Failed)?;
        if let Err(error) = connection.send(command) {
            return self.fail_connection(&error);
        }
        let is_subscribe = matches!(name.as_str(), "subscribe" | "psubscribe" | "ssubscribe");
        if is_subscribe && self.output.format != Format::Raw {
            print("Reading messages... (press Ctrl-C to quit)\n");
        }
        if is_subscribe || name == "monitor" {
            return self.print_messages(command);
        }
        let reply = match self.reply() {
            Ok(reply) => reply,
            // A successful SHUTDOWN has no reply.
            Err(_) if name == "shutdown" => {
                self.connection = None;
                return Ok(Outcome::Done);
            }
            Err(error) => return self.fail_connection(&error),
        };
        if let Some(redirect) = self.redirect_in(&reply) {
            return Ok(Outcome::Redirected(redirect));
        }
        self.show(&reply, command)?;
        self.track_state(&name, command, &reply);
        Ok(Outcome::Done)
    }

    /// Prints incoming messages until Ctrl-C or an error.
    fn print_messages(&mut self, command: &[Vec<u8>]) -> Result<Outcome, Failed> {
        let stream =
            self.connection.as_ref().and_then(|connection| connection.try_clone_stream().ok());
        let _guard = self.interrupt.watch(stream);
        loop {
            let Some(connection) = self.connection.as_mut() else { return Err(Failed) };
            match connection.receive() {
                Ok(reply) => {
                    if let Some(redirect) = self.redirect_in(&reply) {
                        return Ok(Outcome::Redirected(redirect));
                    }
                    self.show(&reply, command)?;
                    if reply.as_error().is_some() {
                        return Ok(Outcome::Done);
                    }
                }
                Err(_) if self.interrupt.was_triggered() => {
                    self.connect()?;
                    return Ok(Outcome::Done);
                }
                Err(error) => return self.fail_connection(&error),
            }
        }
    }

    /// Reads the next reply. Push messages before it are printed or skipped.
    fn reply(&mut self) -> io::Result<Value> {
        loop {
            let connection = self.connection.as_mut().ok_or(io::ErrorKind::NotConnected)?;
            match connection.receive()? {
                Value::Push(items) if self.shows_pushes => {
                    crate::terminal::print_raw(&format_push(items));
                }
                Value::Push(_) => {}
                reply => return Ok(reply),
            }
        }
    }

    fn redirect_in(&self, reply: &Value) -> Option<Redirect> {
        let from = self.connection.as_ref()?.peer().ok()?;
        redirection(reply, from).filter(|_| self.follows_redirects)
    }

    fn show(&self, reply: &Value, command: &[Vec<u8>]) -> Result<(), Failed> {
        if let Some(error) = reply.as_error().filter(|_| self.exits_on_error)
            && self.mode == Mode::OneShot
        {
            print_error(error);
            return Err(Failed);
        }
        // A closed pipe (`| head`) ends a one-shot command.
        let printed = print_bytes(&self.output.reply(reply, command));
        if printed.is_err() && self.mode == Mode::OneShot { Err(Failed) } else { Ok(()) }
    }

    fn fail_connection<T>(&mut self, error: &io::Error) -> Result<T, Failed> {
        self.connection = None;
        print_error(&format!("Error: {}", io_error_text(error)));
        Err(Failed)
    }

    /// Tracks the state that the prompt shows, and that a reconnect restores.
    fn track_state(&mut self, name: &str, command: &[Vec<u8>], reply: &Value) {
        let is_ok = reply.as_error().is_none();
        match (name, command) {
            ("select", [_, db]) if is_ok => {
                let db = str::from_utf8(db).ok().and_then(|text| text.parse().ok());
                self.db = db.unwrap_or(self.db);
                self.address.db = self.db;
            }
            // A SELECT that failed before AUTH may succeed now.
            ("auth", [_, _] | [_, _, _]) => drop(self.select_db()),
            ("multi", [_]) if is_ok => self.transaction = Some(self.db),
            ("discard", [_]) if is_ok => self.leave_transaction(false),
            ("exec", [_]) => self.leave_transaction(is_ok && *reply != Value::Null),
            ("reset", [_]) if is_ok => {
                (self.db, self.address.db, self.transaction) = (0, 0, None);
                self.protocol = Protocol::Resp2;
            }
            _ => {}
        }
    }

    /// A SELECT inside the transaction counts only if it was executed.
    fn leave_transaction(&mut self, is_done: bool) {
        if let Some(before) = self.transaction.take()
            && !is_done
        {
            (self.db, self.address.db) = (before, before);
        }
    }
}

fn owned(args: Vec<&str>) -> Vec<String> {
    args.into_iter().map(Into::into).collect()
}

/// Formats a push message: `-> invalidate: 'a'` for an invalidation, otherwise like a reply.
fn format_push(items: Vec<Value>) -> String {
    if let [kind, Value::Array(keys)] = items.as_slice()
        && kind.as_str() == Some("invalidate")
    {
        let keys: Vec<String> =
            keys.iter().map(|key| format!("'{}'", key.as_str().unwrap_or_default())).collect();
        return format!("-> invalidate: {}\n", keys.join(", "));
    }
    Value::Push(items).to_quoted_text() + "\n"
}

/// The text of an I/O error, as `redis-cli` prints it.
pub(super) fn io_error_text(error: &io::Error) -> String {
    if error.kind() == io::ErrorKind::UnexpectedEof {
        return "Server closed the connection".into();
    }
    let text = crate::platform::error_text(error);
    text.strip_prefix("failed to lookup address information: ").unwrap_or(&text).to_owned()
}
