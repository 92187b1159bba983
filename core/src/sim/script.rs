//! Scenario files: directives that act on a world, and the trace that they must produce.
//!
//! ```text
//! # A comment.
//! world masters=3 replicas=1 seed=7 timeout=2000
//! run 5s
//! ----
//! (what is expected)
//!
//! kill n1
//! run until=master:n4 limit=30s
//! ----
//! 12.345 n0 marks n1 failed because failure.quorum reports=1 own=1 needed=2
//! ```
//!
//! A block consists of directives, a line `----`, and the expected trace up to an empty line.
//! [`play`] runs the directives and returns the file with the actual trace. A test compares the two
//! texts, and updating a scenario means copying the result.
//!
//! A directive is an [`Operation`], or one of these:
//!
//! | directive | effect |
//! | --- | --- |
//! | `world` | begins a world; its options are masters, replicas, fresh, seed, timeout, clients, latency and jitter |
//! | `config <directive> <value>` | configures every server |
//! | `node 6379 single`, `node 6380 copies n0` | adds a standalone server; with `masters=0` there is no cluster |
//! | `sentinel 26379 watches n0 quorum 2` | adds a sentinel |
//! | `show <mark> …` | traces only decisions whose mark has this prefix, or `all`; a complete mark also shows frequent decisions; `log` adds log lines |
//! | `manage <arguments of --cluster>`, `create replicas=1` | runs the cluster manager |
//! | `run 10s`, `run until=<condition> limit=30s` | advances time |
//! | `settled`, `ledger`, `view n0`, `why n0 <question>` | prints state |
//!
//! `config`, `node` and `sentinel` come directly after `world`. The conditions are `settled`,
//! `serving`, `down`, `master:n4`, `replica:n1`, `failed:n1`, `fine:n1`, `gone:n1`, and
//! `mark:<mark>` (a decision with that mark was taken in this block).

use alloc::{
    collections::BTreeSet,
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::{
    Action, Detail, HostIdx, NodePlan, Operation, OperationError, Plan, Runs, Terminal, World,
    check::name,
    record::What,
    syntax::{ParseActionError, option, parse_host_index, parse_number},
};
use crate::{
    explain::Why,
    node::{Health, Snapshot},
    time::Instant,
};

/// How often a condition is checked.
const POLL_MS: u64 = 10;
/// The default `limit` of `run until=…`.
const DEFAULT_LIMIT_MS: u64 = 60_000;

/// Why a directive cannot be run.
#[derive(Debug, thiserror::Error)]
enum ScriptError {
    #[error(transparent)]
    Syntax(#[from] ParseActionError),
    #[error(transparent)]
    Operation(#[from] OperationError),
    #[error("{0}")]
    InvalidPlan(String),
    #[error("'{0}' is no duration")]
    InvalidDuration(String),
    #[error("'{0}' is no condition")]
    UnknownCondition(String),
    #[error("the world has begun already")]
    WorldStarted,
    #[error("there is no world yet")]
    NoWorld,
    #[error("run how long?")]
    MissingDuration,
    #[error("nobody knows that machine")]
    UnknownPeer,
    #[error("not a question")]
    UnknownQuestion,
    #[error("a node is single or copies another one; a sentinel watches one")]
    InvalidStandalone,
}

/// A script being played.
#[derive(Debug, Default)]
struct Interpreter {
    plan: Option<Plan>,
    world: Option<World>,
    /// The sequence number of the first record that is not in the trace yet.
    first_untraced: u64,
    show: Vec<String>,
    lines: Vec<String>,
    /// Extra configuration directives for every node.
    extra: Vec<(String, String)>,
}

/// Runs a script and returns it with the actual trace.
///
/// # Errors
/// A directive cannot be parsed or run. The message has its line number.
pub fn play(script: &str) -> Result<String, String> {
    play_with(script, &[])
}

/// Like [`play`], with extra configuration for every node, for example to disable a guard.
///
/// # Errors
/// As [`play`].
pub fn play_with(script: &str, extra: &[(&str, &str)]) -> Result<String, String> {
    let extra = extra.iter().map(|(a, b)| ((*a).into(), (*b).into())).collect();
    let mut interpreter = Interpreter { extra, ..Interpreter::default() };
    let mut text = String::new();
    let mut lines = script.lines().enumerate();
    while let Some((n, line)) = lines.next() {
        text.push_str(line);
        text.push('\n');
        if line == "----" {
            interpreter.flush_trace();
            for traced in interpreter.lines.drain(..) {
                text.push_str(&traced);
                text.push('\n');
            }
            // What was expected ends with an empty line, or with the file.
            if lines.by_ref().any(|(_, expected)| expected.is_empty()) {
                text.push('\n');
            }
        } else if !line.is_empty() && !line.starts_with('#') {
            interpreter
                .execute(line)
                .map_err(|error| format!("line {}: {line}: {error}", n + 1))?;
        }
    }
    Ok(text)
}

fn parse_millis(text: &str) -> Result<u64, ScriptError> {
    let (number, factor) = match (text.strip_suffix("ms"), text.strip_suffix('s')) {
        (Some(number), _) => (number, 1),
        (None, Some(number)) => (number, 1000),
        (None, None) => (text, 1),
    };
    number.parse::<u64>().map(|n| n * factor).map_err(|_| ScriptError::InvalidDuration(text.into()))
}

impl Interpreter {
    fn execute(&mut self, line: &str) -> Result<(), ScriptError> {
        let args: Vec<&str> = line.split_whitespace().collect();
        match args.as_slice() {
            ["world", options @ ..] => self.plan_world(options),
            ["config", directive, value @ ..] => {
                let plan = self.plan.as_mut().ok_or(ScriptError::WorldStarted)?;
                plan.config.push(((*directive).into(), value.join(" ")));
                Ok(())
            }
            [kind @ ("node" | "sentinel"), rest @ ..] => {
                let plan = self.plan.as_mut().ok_or(ScriptError::WorldStarted)?;
                plan.nodes.push(parse_standalone(kind, rest)?);
                Ok(())
            }
            ["show", marks @ ..] => {
                self.show = marks.iter().map(ToString::to_string).collect();
                Ok(())
            }
            ["run", options @ ..] => self.run(options),
            ["settled"] => {
                let problems = self.world()?.unsettled();
                self.flush_trace();
                let is_settled = problems.is_empty();
                self.lines.extend(if is_settled {
                    alloc::vec!["settled".to_string()]
                } else {
                    problems
                });
                Ok(())
            }
            ["ledger"] => self.ledger(),
            ["view", target] => self.view(parse_host_index(target)?),
            ["why", target, question @ ..] => self.why(parse_host_index(target)?, question),
            ["manage", args @ ..] => self.manage(args.iter().map(ToString::to_string).collect()),
            ["create", options @ ..] => {
                self.create(option(options, "replicas").map_or(Ok(0), parse_number)?)
            }
            _ => {
                let world = self.world()?;
                for operation in Operation::parse(&args, &world.ports())? {
                    world.apply(operation)?;
                }
                Ok(())
            }
        }
    }

    fn plan_world(&mut self, options: &[&str]) -> Result<(), ScriptError> {
        let get_u32 =
            |name: &str, default: u32| option(options, name).map_or(Ok(default), parse_number);
        let get_u16 =
            |name: &str, default: u16| option(options, name).map_or(Ok(default), parse_number);
        let seed = option(options, "seed").map_or(Ok(1), parse_number)?;
        let fresh = get_u16("fresh", 0)?;
        let (masters, replicas) = (get_u16("masters", 3)?, get_u16("replicas", 1)?);
        let mut plan = Plan::cluster(
            seed,
            if fresh > 0 { fresh } else { masters },
            if fresh > 0 { 0 } else { replicas },
        );
        if fresh > 0 {
            for node in &mut plan.nodes {
                node.runs = Runs::Stranger;
                node.slots.clear();
            }
        }
        let timeout = get_u32("timeout", 5000)?.to_string();
        plan.config = alloc::vec![("cluster-node-timeout".into(), timeout)];
        plan.net.latency_us = get_u32("latency", 1000)?;
        plan.net.jitter_us = get_u32("jitter", 500)?;
        plan.clients.truncate(usize::from(get_u16("clients", 1)?));
        if masters == 0 && fresh == 0 {
            // No cluster: `node` directives add standalone servers.
            plan.nodes.clear();
            plan.clients.clear();
        }
        // Unprinted lines of an earlier world in the same file belong to its blocks.
        plan.config.extend(self.extra.iter().cloned());
        let lines = core::mem::take(&mut self.lines);
        let extra = core::mem::take(&mut self.extra);
        *self = Self { plan: Some(plan), lines, extra, ..Self::default() };
        Ok(())
    }

    fn world(&mut self) -> Result<&mut World, ScriptError> {
        if let Some(plan) = self.plan.take() {
            self.world = Some(World::new(plan).map_err(ScriptError::InvalidPlan)?);
        }
        self.world.as_mut().ok_or(ScriptError::NoWorld)
    }

    fn run(&mut self, options: &[&str]) -> Result<(), ScriptError> {
        let from = self.world()?.now();
        let Some(condition) = option(options, "until") else {
            let [time] = options else { return Err(ScriptError::MissingDuration) };
            let until = from.plus_ms(parse_millis(time)?);
            self.advance_to(until)?;
            return Ok(());
        };
        let limit = option(options, "limit").map_or(Ok(DEFAULT_LIMIT_MS), parse_millis)?;
        let end = from.plus_ms(limit);
        let block = self.first_untraced;
        loop {
            let world = self.world()?;
            if is_met(world, condition, block)? {
                return Ok(());
            }
            if world.now() >= end {
                self.flush_trace();
                self.lines.push(format!("LIMIT {condition} did not come within {limit} ms"));
                return Ok(());
            }
            let next = world.now().plus_ms(POLL_MS);
            self.advance_to(next)?;
        }
    }

    fn advance_to(&mut self, until: Instant) -> Result<(), ScriptError> {
        // The world drops old records, so trace them after each second.
        while self.world()?.now() < until {
            let world = self.world()?;
            let step = world.now().plus_ms(1000).min(until);
            world.seek(step);
            self.flush_trace();
        }
        Ok(())
    }

    /// Appends the new records to the trace.
    fn flush_trace(&mut self) {
        let Some(world) = &self.world else { return };
        let log = self.show.iter().any(|mark| mark == "log");
        let detail = if log { Detail::Log } else { Detail::Changes };
        let marks: Vec<&String> = self.show.iter().filter(|mark| *mark != "log").collect();
        let mut events = world.events(self.first_untraced).iter().peekable();
        for record in world.records(self.first_untraced) {
            while let Some(event) = events.next_if(|event| event.seq < record.seq) {
                self.lines.extend(world.event_line(event));
            }
            if let What::Decided(reason) = &record.what
                && !marks.is_empty()
                && !marks
                    .iter()
                    .any(|mark| *mark == "all" || name(reason).starts_with(mark.as_str()))
            {
                continue;
            }
            // Frequent events are shown only if named.
            if let (What::Decided(reason), Some(host)) = (&record.what, record.host)
                && marks.iter().any(|mark| mark.as_str() == name(reason))
            {
                self.lines.push(format!("{} {host} {}", record.at, world.answer(reason)));
                continue;
            }
            self.lines.extend(world.line(record, detail));
        }
        self.lines.extend(events.filter_map(|event| world.event_line(event)));
        self.first_untraced = world.next_seq();
    }

    fn ledger(&mut self) -> Result<(), ScriptError> {
        let world = self.world()?;
        let mut lines = Vec::new();
        for (n, ledger) in (0..).map_while(|n| Some((n, world.ledger(n)?))) {
            let state = if ledger.failing { "failing" } else { "fine" };
            let (acked, errors, lost) = (ledger.acked, ledger.errors, ledger.lost);
            lines.push(format!("client {n}: acked={acked} errors={errors} lost={lost} {state}"));
        }
        self.flush_trace();
        self.lines.extend(lines);
        Ok(())
    }

    fn view(&mut self, target: HostIdx) -> Result<(), ScriptError> {
        let world = self.world()?;
        let mut lines = Vec::new();
        match world.snapshot(target) {
            Some(snapshot) => lines.extend(view_lines(world, target, &snapshot)),
            None => match world.sentinel(target) {
                Some(view) => lines.extend(world.sentinel_lines(target, &view)),
                None => lines.push(format!("n{} does not run", target.0)),
            },
        }
        self.flush_trace();
        self.lines.extend(lines);
        Ok(())
    }

    fn why(&mut self, target: HostIdx, question: &[&str]) -> Result<(), ScriptError> {
        let world = self.world()?;
        let question = match question {
            ["not-elected"] => Why::NotElected,
            ["serving"] => Why::Serving,
            ["not-failed", about] => {
                let about = parse_host_index(about)?;
                let ids = (0_u16..).take(world.hosts().len()).filter_map(|n| {
                    let snapshot = world.snapshot(HostIdx(n))?;
                    snapshot
                        .peers
                        .iter()
                        .map(|peer| peer.id)
                        .find(|id| world.host_of(*id) == Some(about))
                });
                Why::NotFailed(ids.into_iter().next().ok_or(ScriptError::UnknownPeer)?)
            }
            _ => return Err(ScriptError::UnknownQuestion),
        };
        let answer = world.why(target, question);
        let line = answer.map_or_else(|| "no answer".into(), |reason| world.answer(&reason));
        self.flush_trace();
        self.lines.push(format!("n{} {line}", target.0));
        Ok(())
    }

    /// Makes a cluster of all machines, as `redis-cli --cluster create` does.
    fn create(&mut self, replicas: usize) -> Result<(), ScriptError> {
        let mut args = alloc::vec!["create".to_string()];
        args.extend(self.world()?.hosts().iter().map(|host| format!("127.0.0.1:{}", host.port)));
        args.extend(["--cluster-yes", "--cluster-replicas"].map(Into::into));
        args.push(replicas.to_string());
        self.manage(args)
    }

    /// Runs the cluster manager until it exits or asks a question.
    fn manage(&mut self, args: Vec<String>) -> Result<(), ScriptError> {
        self.world()?.act(Action::Manage(args));
        let limit = self.world()?.now().plus_ms(10 * DEFAULT_LIMIT_MS);
        while self.world()?.terminal() == Terminal::Busy && self.world()?.now() < limit {
            let next = self.world()?.now().plus_ms(POLL_MS);
            self.advance_to(next)?;
        }
        self.flush_trace();
        Ok(())
    }
}

/// Parses a standalone server or a sentinel.
fn parse_standalone(kind: &str, args: &[&str]) -> Result<NodePlan, ScriptError> {
    let (port, master, runs) = match (kind, args) {
        ("node", [port, "single"]) => (port, None, Runs::Single),
        ("node", [port, "copies", master]) => (port, Some(parse_host_index(master)?), Runs::Single),
        ("sentinel", [port, "watches", master, "quorum", quorum]) => (
            port,
            Some(parse_host_index(master)?),
            Runs::Sentinel { quorum: parse_number(quorum)? },
        ),
        _ => return Err(ScriptError::InvalidStandalone),
    };
    Ok(NodePlan { port: parse_number(port)?, slots: Vec::new(), master, runs })
}

/// Whether every other running node knows `about`, with a health that `accepts` allows.
fn all_peers_see(world: &World, about: HostIdx, accepts: impl Fn(Health) -> bool) -> bool {
    let others = (0_u16..).take(world.hosts().len()).map(HostIdx).filter(|host| *host != about);
    let mut views = others.filter_map(|host| world.snapshot(host)).peekable();
    views.peek().is_some()
        && views.all(|snapshot| {
            let peer = snapshot.peers.iter().find(|peer| world.host_of(peer.id) == Some(about));
            peer.is_some_and(|peer| accepts(peer.health))
        })
}

fn is_met(world: &World, condition: &str, block: u64) -> Result<bool, ScriptError> {
    let (kind, target) = condition.split_once(':').unwrap_or((condition, ""));
    let serving = |ok: bool| {
        let running =
            (0_u16..).take(world.hosts().len()).filter_map(|n| world.snapshot(HostIdx(n)));
        running.into_iter().all(|snapshot| snapshot.serving.ok == ok)
    };
    let replica = |target: &str| {
        let snapshot = world.snapshot(parse_host_index(target)?);
        Ok::<_, ScriptError>(snapshot.map(|snapshot| snapshot.myself().is_replica))
    };
    Ok(match kind {
        "settled" => world.unsettled().is_empty(),
        "serving" => serving(true),
        "down" => serving(false),
        "master" => replica(target)? == Some(false),
        "replica" => replica(target)? == Some(true),
        "failed" => {
            all_peers_see(world, parse_host_index(target)?, |health| health == Health::Fail)
        }
        "fine" => all_peers_see(world, parse_host_index(target)?, |health| health == Health::Ok),
        "gone" => world.snapshot(parse_host_index(target)?).is_none(),
        "mark" => world
            .records(block)
            .iter()
            .any(|record| matches!(&record.what, What::Decided(reason) if name(reason) == target)),
        _ => return Err(ScriptError::UnknownCondition(condition.into())),
    })
}

fn view_lines(world: &World, target: HostIdx, snapshot: &Snapshot) -> Vec<String> {
    let label = |id| world.host_of(id).map_or_else(|| "?".into(), |host| format!("n{}", host.0));
    let mut sorted: BTreeSet<(String, String)> = BTreeSet::new();
    for peer in &snapshot.peers {
        let role = match (peer.is_replica, peer.master) {
            (true, Some(master)) => format!("replica of {}", label(master)),
            (true, None) => "replica".into(),
            (false, _) => "master".into(),
        };
        let health = match peer.health {
            Health::Ok => "fine",
            Health::Pfail => "PFAIL",
            Health::Fail => "FAIL",
        };
        let slots: Vec<String> =
            peer.slots.iter().map(|(first, last)| format!("{first}-{last}")).collect();
        let line = format!("{role} epoch={} {health} {}", peer.config_epoch, slots.join(" "));
        sorted.insert((label(peer.id), line.trim_end().into()));
    }
    let state = if snapshot.serving.ok { "ok" } else { "fail" };
    let head = format!("n{} says: {state} epoch={}", target.0, snapshot.current_epoch);
    let lines = sorted.into_iter().map(|(node, line)| format!("  {node} {line}"));
    core::iter::once(head).chain(lines).collect()
}
