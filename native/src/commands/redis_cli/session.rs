//! What does a client know between two commands? Where it is connected, which database it has
//! chosen, and whether a transaction is open. It follows redirections, and connects anew when the
//! server was away.

use std::{io, mem, thread, time::Duration};

use slotscope_core::client::{
    Value,
    router::{Redirect, redirection},
};

use super::{
    interrupt::Interrupt,
    options::{Options, Protocol},
    output::{Notation, Output},
};
use crate::client::address::Address;
use crate::{
    client::connection::Connection,
    terminal::{complain, print, print_bytes},
};

/// A command was not done. Why has been said already.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Failed;

/// Who reads along.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reader {
    /// One command, and its exit status.
    Program,
    /// A person types, or a file with what a person would type.
    Person,
}

/// A client of one server at a time.
#[derive(Debug)]
pub(super) struct Session {
    /// Where to connect to next; after a redirection another place than at first.
    pub address: Address,
    pub interrupt: Interrupt,
    link: Option<Connection>,
    /// The database that the server has chosen for us.
    db: u32,
    /// Inside MULTI: the database before it.
    transaction: Option<u32>,
    protocol: Protocol,
    output: Output,
    reader: Reader,
    shows_pushes: bool,
    follows: bool,
    errors_end: bool,
    pause: Duration,
}

/// What came of sending a command once.
enum Outcome {
    Done,
    Elsewhere(Redirect),
}

impl Session {
    /// Not connected yet.
    pub(super) fn new(options: &Options, output: Output, reader: Reader) -> Self {
        let is_shown = output.notation == Notation::Terminal;
        Self {
            address: options.address.clone(),
            interrupt: Interrupt::default(),
            link: None,
            db: 0,
            transaction: None,
            protocol: options.protocol,
            output,
            reader,
            shows_pushes: options.shows_pushes.unwrap_or(is_shown),
            follows: options.follows,
            errors_end: options.errors_end,
            pause: options.pause,
        }
    }

    /// `127.0.0.1:7000[1](TX)> `
    pub(super) fn prompt(&self) -> String {
        if self.link.is_none() {
            return "not connected> ".into();
        }
        let db = if self.db == 0 { String::new() } else { format!("[{}]", self.db) };
        let multi = if self.transaction.is_some() { "(TX)" } else { "" };
        format!("{}{db}{multi}> ", self.address)
    }

    /// Whether there is a server to talk to, as far as we know.
    pub(super) fn is_connected(&self) -> bool {
        self.link.is_some()
    }

    /// Whether replies are printed for a person's eyes.
    pub(super) fn is_on_terminal(&self) -> bool {
        self.output.notation == Notation::Terminal
    }

    /// Connects anew. A server that refuses the password or the database says so, and stays
    /// connected: the next command shows what is allowed without.
    pub(super) fn connect(&mut self) -> Result<(), Failed> {
        self.link = None;
        (self.db, self.transaction) = (0, None);
        let link = Connection::open_by_name(&self.address.host, self.address.port)
            .and_then(|link| link.waiting(None));
        match link {
            Ok(link) => self.link = Some(link),
            Err(error) => {
                let to = &self.address;
                complain(&format!("Could not connect to Redis at {to}: {}", words_of(&error)));
                return Err(Failed);
            }
        }
        // A refusal was said, and it is no reason to hang up.
        drop(self.greet());
        if self.link.is_some() { Ok(()) } else { Err(Failed) }
    }

    fn greet(&mut self) -> Result<(), Failed> {
        if let Some(words) = self.address.sign_in().map(owned) {
            self.order(&words, "AUTH")?;
        }
        self.choose_db()?;
        match self.protocol {
            Protocol::Resp2 => Ok(()),
            Protocol::Resp3 | Protocol::Resp3IfKnown => {
                self.order(&owned(vec!["HELLO", "3"]), "HELLO 3")
            }
        }
    }

    fn choose_db(&mut self) -> Result<(), Failed> {
        let wanted = self.address.db;
        if wanted != self.db {
            let number = wanted.to_string();
            self.order(&owned(vec!["SELECT", &number]), &format!("SELECT {number}"))?;
            self.db = wanted;
        }
        Ok(())
    }

    /// Asks for something that nobody typed.
    pub(super) fn ask(&mut self, words: &[String]) -> Result<Value, Failed> {
        let link = self.link.as_mut().ok_or(Failed)?;
        link.ask(words).map_err(|_| {
            complain("\nI/O error");
            self.link = None;
            Failed
        })
    }

    fn order(&mut self, words: &[String], name: &str) -> Result<(), Failed> {
        match self.ask(words)?.as_error() {
            None => Ok(()),
            Some(why) => {
                complain(&format!("{name} failed: {why}"));
                Err(Failed)
            }
        }
    }

    /// Sends a command so many times and prints each reply.
    pub(super) fn run(&mut self, command: &[Vec<u8>], times: u64) -> Result<(), Failed> {
        let (mut left, mut is_asking) = (times, false);
        while left > 0 {
            if self.link.is_none() {
                self.connect()?;
            }
            if mem::take(&mut is_asking) {
                self.order(&owned(vec!["ASKING"]), "ASKING")?;
            }
            match self.exchange(command)? {
                Outcome::Done => {
                    left -= 1;
                    thread::sleep(self.pause);
                }
                Outcome::Elsewhere(redirect) => {
                    self.address.host = redirect.to.ip.to_string();
                    self.address.port = redirect.to.port;
                    if self.reader == Reader::Person {
                        print(&format!(
                            "-> Redirected to slot [{}] located at {}\n",
                            redirect.slot, self.address
                        ));
                    }
                    self.link = None;
                    is_asking = redirect.asking;
                }
            }
        }
        Ok(())
    }

    fn exchange(&mut self, command: &[Vec<u8>]) -> Result<Outcome, Failed> {
        let name = command.first().map(|word| String::from_utf8_lossy(word).to_lowercase());
        let name = name.unwrap_or_default();
        let link = self.link.as_mut().ok_or(Failed)?;
        if let Err(error) = link.say(command) {
            return self.lost(&error);
        }
        let listens = matches!(name.as_str(), "subscribe" | "psubscribe" | "ssubscribe");
        if listens && self.output.notation != Notation::Raw {
            print("Reading messages... (press Ctrl-C to quit)\n");
        }
        if listens || name == "monitor" {
            return self.listen(command);
        }
        let reply = match self.reply() {
            Ok(reply) => reply,
            // It does what it was told, and so it has no time to answer.
            Err(_) if name == "shutdown" => {
                self.link = None;
                return Ok(Outcome::Done);
            }
            Err(error) => return self.lost(&error),
        };
        if let Some(redirect) = self.redirected(&reply) {
            return Ok(Outcome::Elsewhere(redirect));
        }
        self.show(&reply, command)?;
        self.note(&name, command, &reply);
        Ok(Outcome::Done)
    }

    /// Prints what comes, until Ctrl-C or an error.
    fn listen(&mut self, command: &[Vec<u8>]) -> Result<Outcome, Failed> {
        let hold = self.link.as_ref().and_then(|link| link.hold().ok());
        let _watch = self.interrupt.ends(hold);
        loop {
            let Some(link) = self.link.as_mut() else { return Err(Failed) };
            match link.hear() {
                Ok(reply) => {
                    if let Some(redirect) = self.redirected(&reply) {
                        return Ok(Outcome::Elsewhere(redirect));
                    }
                    self.show(&reply, command)?;
                    if reply.as_error().is_some() {
                        return Ok(Outcome::Done);
                    }
                }
                Err(_) if self.interrupt.has_come() => {
                    self.connect()?;
                    return Ok(Outcome::Done);
                }
                Err(error) => return self.lost(&error),
            }
        }
    }

    /// The next reply. What the server says unasked in between is shown, or left out.
    fn reply(&mut self) -> io::Result<Value> {
        loop {
            let link = self.link.as_mut().ok_or(io::ErrorKind::NotConnected)?;
            match link.hear()? {
                Value::Push(items) if self.shows_pushes => {
                    crate::terminal::print_raw(&pushed(items));
                }
                Value::Push(_) => {}
                reply => return Ok(reply),
            }
        }
    }

    fn redirected(&self, reply: &Value) -> Option<Redirect> {
        let from = self.link.as_ref()?.peer().ok()?;
        redirection(reply, from).filter(|_| self.follows)
    }

    fn show(&self, reply: &Value, command: &[Vec<u8>]) -> Result<(), Failed> {
        if let Some(why) = reply.as_error().filter(|_| self.errors_end)
            && self.reader == Reader::Program
        {
            complain(why);
            return Err(Failed);
        }
        // Whoever read it may be gone (`| head`): then nothing is left to do.
        let printed = print_bytes(&self.output.reply(reply, command));
        if printed.is_err() && self.reader == Reader::Program { Err(Failed) } else { Ok(()) }
    }

    fn lost<T>(&mut self, error: &io::Error) -> Result<T, Failed> {
        self.link = None;
        complain(&format!("Error: {}", words_of(error)));
        Err(Failed)
    }

    /// Keeps in mind what the prompt shows, and what is to be chosen again after a lost connection.
    fn note(&mut self, name: &str, command: &[Vec<u8>], reply: &Value) {
        let is_good = reply.as_error().is_none();
        match (name, command) {
            ("select", [_, db]) if is_good => {
                let db = str::from_utf8(db).ok().and_then(|text| text.parse().ok());
                self.db = db.unwrap_or(self.db);
                self.address.db = self.db;
            }
            // What was refused before the password may be allowed now.
            ("auth", [_, _] | [_, _, _]) => drop(self.choose_db()),
            ("multi", [_]) if is_good => self.transaction = Some(self.db),
            ("discard", [_]) if is_good => self.leave_transaction(false),
            ("exec", [_]) => self.leave_transaction(is_good && *reply != Value::Null),
            ("reset", [_]) if is_good => {
                (self.db, self.address.db, self.transaction) = (0, 0, None);
                self.protocol = Protocol::Resp2;
            }
            _ => {}
        }
    }

    /// A SELECT inside it counts only if it was executed.
    fn leave_transaction(&mut self, is_done: bool) {
        if let Some(before) = self.transaction.take()
            && !is_done
        {
            (self.db, self.address.db) = (before, before);
        }
    }
}

fn owned(words: Vec<&str>) -> Vec<String> {
    words.into_iter().map(Into::into).collect()
}

/// `-> invalidate: 'a'` for the news that a tracked key has changed; all else as a reply.
fn pushed(items: Vec<Value>) -> String {
    if let [kind, Value::Array(keys)] = items.as_slice()
        && kind.as_str() == Some("invalidate")
    {
        let keys: Vec<String> =
            keys.iter().map(|key| format!("'{}'", key.as_str().unwrap_or_default())).collect();
        return format!("-> invalidate: {}\n", keys.join(", "));
    }
    Value::Push(items).to_quoted_text() + "\n"
}

/// What went wrong, in the system's words and without its number.
pub(super) fn words_of(error: &io::Error) -> String {
    if error.kind() == io::ErrorKind::UnexpectedEof {
        return "Server closed the connection".into();
    }
    let text = crate::platform::error_text(error);
    text.strip_prefix("failed to lookup address information: ").unwrap_or(&text).to_owned()
}
