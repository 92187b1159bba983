//! Runs the cluster manager (`client::manager`) in a simulated terminal.
//!
//! The terminal is local to all machines, so partitions and cuts do not affect it. A dead process
//! refuses connections, and a frozen one keeps the program waiting. There is one terminal, and a
//! new program ends the previous one.

use alloc::{collections::BTreeMap, string::String, vec::Vec};

use super::{
    HostIdx, What, conn::ConnEndRef, digest::Digest, host::IP, queue::Event, world_state::Turn,
};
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
const ROUND_TRIP_US: u64 = 200;
/// How often to check whether a frozen process has resumed.
const FROZEN_POLL_MS: u64 = 100;

/// What the terminal is doing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Terminal {
    /// Idle: a command can be typed.
    #[default]
    Free,
    /// A program is running.
    Busy,
    /// A program is waiting for input at a prompt.
    Asks,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum WaitingFor {
    /// A delay, after which the program gets this answer.
    Answer(Answer),
    /// A machine's reply.
    Reply(HostIdx),
    /// A frozen process, with the command to send once it resumes.
    Stopped(HostIdx, Vec<Vec<u8>>),
    /// A line of user input.
    Line,
}

/// A running cluster manager.
#[derive(Clone, Debug)]
pub(super) struct Program {
    manager: Manager,
    waiting_for: WaitingFor,
    clients: BTreeMap<HostIdx, ClientId>,
    unread: Vec<u8>,
    /// Commands after `&&`, which run if this one succeeds.
    next: Vec<Vec<String>>,
    /// Number of this wait: events scheduled for an earlier one are outdated.
    wait_id: u32,
}

impl Program {
    pub(super) fn digest(&self, digest: &mut Digest) {
        digest.word(u64::from(self.wait_id));
        digest.bytes(&self.unread);
    }

    pub(super) fn state(program: Option<&Self>) -> Terminal {
        match program.map(|program| &program.waiting_for) {
            None => Terminal::Free,
            Some(WaitingFor::Line) => Terminal::Asks,
            Some(WaitingFor::Answer(_) | WaitingFor::Reply(_) | WaitingFor::Stopped(..)) => {
                Terminal::Busy
            }
        }
    }
}

impl Turn<'_> {
    fn print(&mut self, text: String) {
        self.record(None, || What::Printed(text));
    }

    /// Runs `redis-cli --cluster` with these arguments. `&&` separates several commands.
    pub(super) fn manage(&mut self, args: &[String]) {
        self.end_program();
        let mut lines: Vec<Vec<String>> =
            args.split(|arg| arg == "&&").map(<[String]>::to_vec).collect();
        lines.reverse();
        self.run_next(lines);
    }

    fn run_next(&mut self, mut lines: Vec<Vec<String>>) {
        let Some(args) = lines.pop() else { return };
        let args: Vec<&str> = args.iter().map(String::as_str).collect();
        match Manager::new(&args).map(Manager::simulated) {
            Ok(manager) => {
                self.state.program = Some(Program {
                    manager,
                    waiting_for: WaitingFor::Answer(Answer::Done),
                    clients: BTreeMap::new(),
                    unread: Vec::new(),
                    next: lines,
                    wait_id: self.state.last_wait_id,
                });
                self.resume_program(Answer::Done);
            }
            Err(error) => {
                self.print(error + "\n");
                self.record(None, || What::Ended { good: false });
            }
        }
    }

    /// Answers the program's prompt.
    pub(super) fn type_line(&mut self, line: String) {
        if Program::state(self.state.program.as_ref()) == Terminal::Asks {
            self.print(line.clone() + "\n");
            self.resume_program(Answer::Line(line));
        }
    }

    /// Ctrl-C.
    pub(super) fn interrupt(&mut self) {
        if self.state.program.is_some() {
            self.print("^C\n".into());
            self.end_program();
            self.record(None, || What::Ended { good: false });
        }
    }

    fn end_program(&mut self) {
        self.state.last_wait_id += 1;
        let Some(program) = self.state.program.take() else { return };
        for (host, client) in program.clients {
            if self.host(host).clients.remove(&client).is_some() {
                self.input(host, Input::ClientGone { client });
            }
        }
    }

    fn resume_program(&mut self, answer: Answer) {
        let mut answer = answer;
        loop {
            let Some(program) = &mut self.state.program else { return };
            match program.manager.next(answer) {
                Step::Say(text) => {
                    self.print(text);
                    answer = Answer::Done;
                }
                Step::Ask(text) => {
                    program.waiting_for = WaitingFor::Line;
                    return self.print(text);
                }
                Step::WaitMs(ms) => return self.wait_for(Answer::Done, ms * 1000),
                Step::Send { to, command } => return self.send_command(to, command),
                Step::End { good } => {
                    let next = core::mem::take(&mut program.next);
                    self.end_program();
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
        self.state.last_wait_id += 1;
        let wait_id = self.state.last_wait_id;
        let Some(program) = &mut self.state.program else { return };
        program.waiting_for = WaitingFor::Answer(answer);
        program.wait_id = wait_id;
        let at = Instant::from_micros(self.state.now.as_micros() + us);
        self.state.queue.push(at, Event::Program { wait_id });
    }

    fn send_command(&mut self, to: Addr, command: Vec<Vec<u8>>) {
        let ConnEndRef::Host(idx) = self.listener(to, false) else {
            return self.wait_for(Answer::Unreachable, ROUND_TRIP_US);
        };
        let host = self.host(idx);
        if host.node.is_none() {
            return self.wait_for(Answer::Unreachable, ROUND_TRIP_US);
        }
        if host.frozen {
            self.wait_for(Answer::Done, FROZEN_POLL_MS * 1000);
            if let Some(program) = &mut self.state.program {
                program.waiting_for = WaitingFor::Stopped(idx, command);
            }
            return;
        }
        let client = self.program_client(idx);
        if let Some(program) = &mut self.state.program {
            program.waiting_for = WaitingFor::Reply(idx);
            program.unread.clear();
        }
        let args: Vec<&[u8]> = command.iter().map(Vec::as_slice).collect();
        let bytes = encode_command(&args);
        self.state.trace.bytes(&bytes);
        // The program may break the same rules as an operator, and is excused as well.
        let typed: Vec<String> =
            command.iter().map(|arg| String::from_utf8_lossy(arg).into_owned()).collect();
        if let [_, setslot, slot, ..] = typed.as_slice()
            && setslot.eq_ignore_ascii_case("SETSLOT")
            && let Some(slot) = slot.parse().ok().and_then(Slot::new)
        {
            self.state.operator.touch(slot, self.state.now);
        }
        self.state.checks.before_command(idx, &typed, self.state.now);
        self.on_client_bytes(idx, client, &bytes);
        if let Some(node) = &self.state.hosts[usize::from(idx.0)].node {
            let name = node.id();
            let renamed = self.state.hosts_by_id.insert(name, idx).is_none();
            self.state.checks.after_command(idx, renamed);
        }
    }

    fn program_client(&mut self, idx: HostIdx) -> ClientId {
        let known = self.state.program.as_ref().and_then(|program| program.clients.get(&idx));
        if let Some(client) = known {
            return *client;
        }
        let client = ClientId(self.state.net.new_label());
        if let Some(program) = &mut self.state.program {
            program.clients.insert(idx, client);
        }
        let host = self.host(idx);
        host.accept_client(client, None);
        let local = Some(Addr { ip: IP, port: host.port });
        self.input(idx, Input::ClientUp { client, remote: local, local });
        client
    }

    /// Passes a reply to the program. Returns false if `client` is not one of its connections.
    pub(super) fn deliver_to_program(
        &mut self,
        idx: HostIdx,
        client: ClientId,
        bytes: &[u8],
    ) -> bool {
        let Some(program) = &mut self.state.program else { return false };
        if program.clients.get(&idx) != Some(&client) {
            return false;
        }
        program.unread.extend_from_slice(bytes);
        if program.waiting_for == WaitingFor::Reply(idx)
            && let Ok((value, _)) = Value::parse(&program.unread)
        {
            self.wait_for(Answer::Reply(value), ROUND_TRIP_US);
        }
        true
    }

    /// Fails the program's pending request to a process that has exited.
    pub(super) fn disconnect_program(&mut self, idx: HostIdx) {
        let Some(program) = &mut self.state.program else { return };
        program.clients.remove(&idx);
        if program.waiting_for == WaitingFor::Reply(idx) {
            self.wait_for(Answer::Unreachable, ROUND_TRIP_US);
        }
    }

    /// Resumes the program after a wait. Returns false if the event is outdated.
    pub(super) fn wake_program(&mut self, wait_id: u32) -> bool {
        let Some(program) =
            self.state.program.as_mut().filter(|program| program.wait_id == wait_id)
        else {
            return false;
        };
        match core::mem::replace(&mut program.waiting_for, WaitingFor::Line) {
            WaitingFor::Answer(answer) => self.resume_program(answer),
            WaitingFor::Stopped(idx, command) => {
                let port = self.host(idx).port;
                self.send_command(Addr { ip: IP, port }, command);
            }
            waiting_for @ (WaitingFor::Reply(_) | WaitingFor::Line) => {
                program.waiting_for = waiting_for;
                return false;
            }
        }
        true
    }
}
