//! Tests of command replies, stored data and propagation, without a driver.
//!
//! A script is a list of lines: a command, ` -> `, the reply. Replies are written `OK` (status),
//! `:1` (integer), `"text"`, `nil`, `-ERR …` (error), `[a b]` (array, set or flat map). A command
//! alone may answer anything; `+ 5` lets five milliseconds pass; `= text` is what the commands
//! since the last such line put into the replication stream, separated by ` ; `.

mod cluster;
mod data;
mod scripts;
mod server;
mod sessions;
mod values;

use alloc::{format, string::String, vec::Vec};

use crate::{
    cluster::state::{ClusterState, PeerIdx},
    config::Config,
    endpoint::Addr,
    id::{ClientId, NodeId},
    io::{Effect, Outbox},
    rng::{Rng, Seed},
    server::{
        Ctx,
        command::{Outcome, apply, execute, resolve},
        resp::ReplyBuf,
        session::Session,
        state::ServerState,
    },
    slot::Slot,
    time::{Instant, Now, UnixMillis},
};

const CLIENT: ClientId = ClientId(7);
const START: u64 = 1_700_000_000_000;

/// A node without its driver.
struct Fixture {
    cluster: ClusterState,
    state: ServerState,
    out: Outbox,
    reply: ReplyBuf,
    ms: u64,
    stream_read: u64,
}

impl Fixture {
    fn new(config: Config) -> Self {
        let mut rng = Rng::new(Seed::from_u64(1));
        let mut cluster = ClusterState::new(NodeId::random(&mut rng), Instant::ZERO);
        cluster.serving.last.ok = true;
        if config.cluster_enabled {
            for slot in Slot::all() {
                cluster.assign(slot, PeerIdx::ME);
            }
        }
        let now = Now { mono: Instant::ZERO, wall: UnixMillis(START) };
        let mut state = ServerState::new(config, rng, now);
        state.repl.ensure_backlog(&state.config);
        state.repl.selected = Some(0);
        let remote = "127.0.0.1".parse().ok().map(|ip| Addr { ip, port: 50_000 });
        let needs_auth = !state.config.requirepass.is_empty();
        state.sessions.insert(CLIENT, Session::new(remote, None, needs_auth, Instant::ZERO));
        Self { cluster, state, out: Outbox::new(), reply: ReplyBuf::new(), ms: 0, stream_read: 0 }
    }

    fn now(&self) -> Now {
        Now { mono: Instant::from_millis(self.ms), wall: UnixMillis(START + self.ms) }
    }

    fn run(&mut self, args: &[&[u8]]) -> (Outcome, String) {
        self.reply.clear();
        let mut ctx = Ctx { now: self.now(), state: &mut self.state, out: &mut self.out };
        let outcome = execute(&mut ctx, &mut self.cluster, CLIENT, args, &mut self.reply);
        let mut rest = self.reply.as_bytes();
        let rendered = if rest.is_empty() { String::new() } else { render(&mut rest) };
        assert!(rest.is_empty(), "one reply for one command: {rendered}");
        (outcome, rendered)
    }

    /// Runs a command line as another client, and returns everything written to its buffer.
    fn execute_as(&mut self, client: u64, line: &str) -> String {
        let client = ClientId(client);
        let needs_auth = !self.state.config.requirepass.is_empty();
        let new_session = || Session::new(None, None, needs_auth, Instant::ZERO);
        self.state.sessions.entry(client).or_insert_with(new_session);
        let args = split(line);
        let args: Vec<&[u8]> = args.iter().map(Vec::as_slice).collect();
        self.reply.clear();
        let mut ctx = Ctx { now: self.now(), state: &mut self.state, out: &mut self.out };
        execute(&mut ctx, &mut self.cluster, client, &args, &mut self.reply);
        let mut rest = self.reply.as_bytes();
        let mut rendered = Vec::new();
        while !rest.is_empty() {
            rendered.push(render(&mut rest));
        }
        rendered.join(" | ")
    }

    /// Takes the pushed messages, each as `<client> <reply>`.
    fn take_pushes(&mut self) -> Vec<String> {
        self.out
            .drain()
            .filter_map(|effect| match effect {
                Effect::Push { client, bytes } => {
                    Some(format!("{} {}", client.0, render(&mut &*bytes)))
                }
                _ => None,
            })
            .collect()
    }

    fn execute(&mut self, line: &str) -> String {
        let args = split(line);
        self.run(&args.iter().map(Vec::as_slice).collect::<Vec<_>>()).1
    }

    fn apply(&mut self, line: &str) -> bool {
        let args = split(line);
        let args: Vec<&[u8]> = args.iter().map(Vec::as_slice).collect();
        let ctx = &mut Ctx { now: self.now(), state: &mut self.state, out: &mut self.out };
        resolve(&args).and_then(|command| apply(ctx, &mut self.cluster, command, &args)).is_ok()
    }

    /// The commands propagated since the last call.
    fn take_stream(&mut self) -> String {
        let mut bytes = Vec::new();
        let backlog = self.state.repl.backlog.as_ref().expect("made above");
        let from = backlog.first() + self.stream_read;
        self.stream_read = backlog.len();
        if from < backlog.end() {
            assert!(backlog.copy_from(from, &mut bytes));
        }
        let mut rest = bytes.as_slice();
        let mut commands = Vec::new();
        while !rest.is_empty() {
            let command = render(&mut rest);
            commands.push(command.trim_matches(['[', ']']).replace('"', ""));
        }
        commands.join(" ; ")
    }

    fn check(&mut self, script: &str) {
        for line in script.lines().map(str::trim).filter(|line| !line.is_empty()) {
            if let Some(ms) = line.strip_prefix("+ ") {
                self.ms += ms.parse::<u64>().expect("milliseconds");
            } else if let Some(expected) = line.strip_prefix('=') {
                assert_eq!(self.take_stream(), expected.trim(), "stream");
            } else {
                match line.split_once(" -> ") {
                    Some((command, expected)) => {
                        assert_eq!(self.execute(command).trim_end(), expected, "{command}");
                    }
                    None => drop(self.execute(line)),
                }
            }
        }
    }
}

fn check(script: &str) {
    Fixture::new(Config::default()).check(script);
}

fn in_cluster() -> Config {
    Config { cluster_enabled: true, ..Config::default() }
}

/// Splits at white space. `""` is an empty argument.
fn split(line: &str) -> Vec<Vec<u8>> {
    line.split_whitespace()
        .map(|arg| if arg == "\"\"" { Vec::new() } else { arg.as_bytes().to_vec() })
        .collect()
}

/// Parses one RESP value and formats it in the notation of the test scripts.
fn render(rest: &mut &[u8]) -> String {
    let end = rest.iter().position(|b| *b == b'\n').expect("a line");
    let line = core::str::from_utf8(&rest[..end - 1]).expect("text");
    *rest = &rest[end + 1..];
    let (prefix, line) = line.split_at(1);
    match prefix {
        "+" => line.into(),
        "-" | ":" | "," => format!("{prefix}{line}"),
        "_" => "nil".into(),
        "$" | "=" => {
            let Ok(len) = line.parse::<usize>() else { return "nil".into() };
            let text = String::from_utf8_lossy(&rest[..len]).into_owned();
            *rest = &rest[len + 2..];
            format!("\"{text}\"")
        }
        "*" | "~" | "%" | ">" => {
            let Ok(len) = line.parse::<usize>() else { return "nil".into() };
            let len = if prefix == "%" { 2 * len } else { len };
            let parts: Vec<String> = (0..len).map(|_| render(rest)).collect();
            format!("[{}]", parts.join(" "))
        }
        _ => unreachable!("unknown mark {prefix}"),
    }
}
