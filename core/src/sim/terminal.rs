//! What does an operator run at the keyboard? `redis-cli --cluster`, in `client::manager`.
//!
//! The operator sits beside the machines: walls and cuts have no effect, a dead process refuses and
//! a stopped one keeps the program waiting. There is one terminal: a new program ends the old one.

use alloc::{collections::BTreeMap, string::String, vec::Vec};

use super::{HostIdx, What, conn::ConnEndRef, digest::Digest, host::IP, queue::Event, turn::Turn};
use crate::{
    client::{
        Value, encode_command,
        manager::{Answer, Manager, Step},
    },
    endpoint::Addr,
    id::ClientId,
    io::Input,
    slot::Slot,
    time::Instant,
};

/// A round trip on one machine, in microseconds.
const HOP_US: u64 = 200;
/// How often to check whether a stopped process goes on.
const STOPPED_MS: u64 = 100;

/// What the terminal is doing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Terminal {
    /// Nothing: a command can be typed.
    #[default]
    Free,
    /// A program runs.
    Busy,
    /// A program has asked something and waits for a line.
    Asks,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Waits {
    /// This is the answer, after some time.
    Answer(Answer),
    /// For the reply of a machine.
    Reply(HostIdx),
    /// For a process that is stopped, with what is to be sent to it.
    Stopped(HostIdx, Vec<Vec<u8>>),
    /// For a line of the person.
    Line,
}

/// A program that runs.
#[derive(Clone, Debug)]
pub(super) struct Program {
    manager: Manager,
    waits: Waits,
    clients: BTreeMap<HostIdx, ClientId>,
    unread: Vec<u8>,
    /// Commands after `&&`: they run if this one ends well.
    next: Vec<Vec<String>>,
    /// Number of this wait: events scheduled for an earlier one are outdated.
    turn: u32,
}

impl Program {
    pub(super) fn digest(&self, digest: &mut Digest) {
        digest.word(u64::from(self.turn));
        digest.bytes(&self.unread);
    }

    pub(super) fn state(program: Option<&Self>) -> Terminal {
        match program.map(|program| &program.waits) {
            None => Terminal::Free,
            Some(Waits::Line) => Terminal::Asks,
            Some(Waits::Answer(_) | Waits::Reply(_) | Waits::Stopped(..)) => Terminal::Busy,
        }
    }
}

impl Turn<'_> {
    fn print(&mut self, text: String) {
        self.record(None, || What::Printed(text));
    }

    /// An operator types `redis-cli --cluster` and these words; after `&&` comes the next one.
    pub(super) fn manage(&mut self, words: &[String]) {
        self.leave_program();
        let mut lines: Vec<Vec<String>> =
            words.split(|word| word == "&&").map(<[String]>::to_vec).collect();
        lines.reverse();
        self.run_next(lines);
    }

    fn run_next(&mut self, mut lines: Vec<Vec<String>>) {
        let Some(words) = lines.pop() else { return };
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        match Manager::new(&words).map(Manager::simulated) {
            Ok(manager) => {
                self.s.program = Some(Program {
                    manager,
                    waits: Waits::Answer(Answer::Done),
                    clients: BTreeMap::new(),
                    unread: Vec::new(),
                    next: lines,
                    turn: self.s.programs,
                });
                self.program_goes_on(Answer::Done);
            }
            Err(why) => {
                self.print(why + "\n");
                self.record(None, || What::Ended { good: false });
            }
        }
    }

    /// A person answers the program's question.
    pub(super) fn type_line(&mut self, line: String) {
        if Program::state(self.s.program.as_ref()) == Terminal::Asks {
            self.print(line.clone() + "\n");
            self.program_goes_on(Answer::Line(line));
        }
    }

    /// Ctrl-C.
    pub(super) fn interrupt(&mut self) {
        if self.s.program.is_some() {
            self.print("^C\n".into());
            self.leave_program();
            self.record(None, || What::Ended { good: false });
        }
    }

    fn leave_program(&mut self) {
        self.s.programs += 1;
        let Some(program) = self.s.program.take() else { return };
        for (host, client) in program.clients {
            if self.host(host).clients.remove(&client).is_some() {
                self.input(host, Input::ClientGone { client });
            }
        }
    }

    fn program_goes_on(&mut self, answer: Answer) {
        let mut answer = answer;
        loop {
            let Some(program) = &mut self.s.program else { return };
            match program.manager.next(answer) {
                Step::Say(text) => {
                    self.print(text);
                    answer = Answer::Done;
                }
                Step::Ask(text) => {
                    program.waits = Waits::Line;
                    return self.print(text);
                }
                Step::WaitMs(ms) => return self.wait_for(Answer::Done, ms * 1000),
                Step::Send { to, command } => return self.send_command(to, command),
                Step::End { good } => {
                    let next = core::mem::take(&mut program.next);
                    self.leave_program();
                    if good && !next.is_empty() {
                        return self.run_next(next);
                    }
                    self.record(None, || What::Ended { good });
                    return;
                }
            }
        }
    }

    /// The program gets this answer after this many microseconds.
    fn wait_for(&mut self, answer: Answer, us: u64) {
        self.s.programs += 1;
        let turn = self.s.programs;
        let Some(program) = &mut self.s.program else { return };
        program.waits = Waits::Answer(answer);
        program.turn = turn;
        let at = Instant::from_micros(self.s.now.as_micros() + us);
        self.s.queue.push(at, Event::Program { turn });
    }

    fn send_command(&mut self, to: Addr, command: Vec<Vec<u8>>) {
        let ConnEndRef::Host(idx) = self.listener(to, false) else {
            return self.wait_for(Answer::Unreachable, HOP_US);
        };
        let host = self.host(idx);
        if host.node.is_none() {
            return self.wait_for(Answer::Unreachable, HOP_US);
        }
        if host.frozen {
            self.wait_for(Answer::Done, STOPPED_MS * 1000);
            if let Some(program) = &mut self.s.program {
                program.waits = Waits::Stopped(idx, command);
            }
            return;
        }
        let client = self.program_client(idx);
        if let Some(program) = &mut self.s.program {
            program.waits = Waits::Reply(idx);
            program.unread.clear();
        }
        let words: Vec<&[u8]> = command.iter().map(Vec::as_slice).collect();
        let bytes = encode_command(&words);
        self.s.trace.bytes(&bytes);
        // The program may break the same rules as an operator, and is excused as well.
        let typed: Vec<String> =
            command.iter().map(|word| String::from_utf8_lossy(word).into_owned()).collect();
        if let [_, setslot, slot, ..] = typed.as_slice()
            && setslot.eq_ignore_ascii_case("SETSLOT")
            && let Some(slot) = slot.parse().ok().and_then(Slot::new)
        {
            self.s.operator.touch(slot, self.s.now);
        }
        self.s.checks.told(idx, &typed, self.s.now);
        self.client_bytes(idx, client, &bytes);
        if let Some(node) = &self.s.hosts[usize::from(idx.0)].node {
            let name = node.id();
            let renamed = self.s.names.insert(name, idx).is_none();
            self.s.checks.was_told(idx, renamed);
        }
    }

    fn program_client(&mut self, idx: HostIdx) -> ClientId {
        let known = self.s.program.as_ref().and_then(|program| program.clients.get(&idx));
        if let Some(client) = known {
            return *client;
        }
        let client = ClientId(self.s.net.label());
        if let Some(program) = &mut self.s.program {
            program.clients.insert(idx, client);
        }
        let host = self.host(idx);
        host.accept_client(client, None);
        let local = Some(Addr { ip: IP, port: host.port });
        self.input(idx, Input::ClientUp { client, remote: local, local });
        client
    }

    /// A machine answers a client that is no application; true if it is the program's.
    pub(super) fn program_is_answered(
        &mut self,
        idx: HostIdx,
        client: ClientId,
        bytes: &[u8],
    ) -> bool {
        let Some(program) = &mut self.s.program else { return false };
        if program.clients.get(&idx) != Some(&client) {
            return false;
        }
        program.unread.extend_from_slice(bytes);
        if program.waits == Waits::Reply(idx)
            && let Ok((value, _)) = Value::parse(&program.unread)
        {
            self.wait_for(Answer::Reply(value), HOP_US);
        }
        true
    }

    /// A process has ended: an open request to it fails.
    pub(super) fn program_is_cut_off(&mut self, idx: HostIdx) {
        let Some(program) = &mut self.s.program else { return };
        program.clients.remove(&idx);
        if program.waits == Waits::Reply(idx) {
            self.wait_for(Answer::Unreachable, HOP_US);
        }
    }

    /// What the program waited for has come; false if it no longer waits for that.
    pub(super) fn program_wakes(&mut self, turn: u32) -> bool {
        let Some(program) = self.s.program.as_mut().filter(|program| program.turn == turn) else {
            return false;
        };
        match core::mem::replace(&mut program.waits, Waits::Line) {
            Waits::Answer(answer) => self.program_goes_on(answer),
            Waits::Stopped(idx, command) => {
                let port = self.host(idx).port;
                self.send_command(Addr { ip: IP, port }, command);
            }
            waits @ (Waits::Reply(_) | Waits::Line) => {
                program.waits = waits;
                return false;
            }
        }
        true
    }
}
