//! Serves the requests of the tools in the user's shell, one request per connection.

use std::{
    io::{self, BufRead as _, BufReader, Read as _},
    net::{Ipv4Addr, Ipv6Addr},
    os::unix::net::{UnixListener, UnixStream},
    sync::Arc,
    thread,
};

use anyhow::{Context as _, Result, anyhow, bail, ensure};
use serde::{Deserialize, Serialize};
use slotscope_core::sim::{HostIdx, World};
use slotscope_tutorial::drill::{APP_WINDOW_MS, format_clock, sleep_ms};

use super::{
    dialect, lock, logs,
    replay::{RECORDED_LINES_MAX, RecordedLine, shell_quote},
    requirements,
    session::{Phase, RealDrill},
};
use crate::processes::instance::Instance;

/// The maximum size of a request, in bytes.
const REQUEST_MAX: u64 = 1 << 20;
/// The length of a node ID.
const ID_LEN: usize = 40;

/// A request from a tool to the drill.
#[derive(Debug, Deserialize, Serialize)]
pub(super) enum Request {
    /// Runs a tool: its name and arguments.
    Tool(Vec<String>),
    /// Asks whether `redis-cli` may contact this host and port.
    CheckAddress(String, u16),
    /// Reports that `redis-cli` runs with these arguments.
    Cli(Vec<String>),
    /// Reports that the cluster manager has succeeded.
    ManagerSucceeded,
}

/// The text that a tool prints: on stdout after a success, on stderr after a failure.
#[derive(Debug, Deserialize, Serialize)]
pub(super) enum Response {
    Success(String),
    Failure(String),
}

/// Serves requests on background threads.
pub(super) fn serve(listener: UnixListener, real_drill: Arc<RealDrill>) {
    thread::spawn(move || {
        for stream in listener.incoming().map_while(Result::ok) {
            let real_drill = Arc::clone(&real_drill);
            // Ignore the error if the tool has exited.
            thread::spawn(move || drop(handle(&stream, &real_drill)));
        }
    });
}

fn handle(mut stream: &UnixStream, real_drill: &RealDrill) -> io::Result<()> {
    let mut line = String::new();
    BufReader::new(stream.take(REQUEST_MAX)).read_line(&mut line)?;
    let is_open = || lock(&real_drill.state).phase == Phase::Open;
    // A tool sends nothing after its request, so a readable socket means that it has exited.
    let is_wanted = move || {
        let mut tool = stream;
        is_open()
            && tool.read(&mut [0]).is_err_and(|error| error.kind() == io::ErrorKind::WouldBlock)
    };
    stream.set_nonblocking(true)?;
    let output = match serde_json::from_str(&line)? {
        _ if !is_open() => Err(anyhow!(real_drill.drill.messages.text("real-closed"))),
        Request::Tool(args) => real_drill.tool(&args, &is_wanted),
        Request::CheckAddress(host, port) => real_drill.check_address(&host, port),
        Request::Cli(args) => {
            real_drill.record_cli(&args);
            Ok(String::new())
        }
        Request::ManagerSucceeded => {
            let mut state = lock(&real_drill.state);
            let last = state.typed.iter_mut().rfind(|recorded| recorded.line.contains("--cluster"));
            last.into_iter().for_each(|recorded| recorded.succeeded = true);
            drop(state);
            real_drill.mark_unstable();
            Ok(String::new())
        }
    };
    stream.set_nonblocking(false)?;
    let response =
        output.map_or_else(|error| Response::Failure(format!("{error:#}")), Response::Success);
    io::Write::write_all(&mut stream, &serde_json::to_vec(&response)?)
}

impl RealDrill {
    fn tool(&self, line: &[String], is_wanted: &dyn Fn() -> bool) -> Result<String> {
        let (messages, at) = (self.drill.messages, self.clock.now());
        let line: Vec<&str> = line.iter().map(String::as_str).collect();
        let output = match line[..] {
            [] | ["help" | "--help", ..] => return Ok(messages.text("help-real")),
            ["clock"] => return Ok(format_clock(at)),
            ["alert", ..] => return Ok(crate::commands::drill::output::alert(&self.drill)),
            ["hint", ..] => return Ok(self.hint()),
            ["wait", ref time @ ..] => {
                let ms = time.first().filter(|_| time.len() == 1).and_then(|time| sleep_ms(time));
                let ms = ms.with_context(|| messages.text("usage-wait"))?;
                self.run_until(at.plus_ms(ms), is_wanted);
                return Ok(String::new());
            }
            ["log", ref names @ ..] => {
                let all = || self.servers.instances.iter().collect();
                let instances = if names.is_empty() { all() } else { self.instances(names)? };
                logs::merge(&instances, &self.clock, messages)
            }
            ["app", ..] => self.app(),
            ["map", ..] => self.drill.format_map(),
            ["jobs"] => self.drill.format_jobs(&lock(&self.state).stopped_jobs),
            ["jobs", verb @ ("stop" | "start"), job] => self.set_job(job, verb == "start")?,
            ["jobs", ..] => bail!(messages.text("usage-jobs")),
            ["start" | "stop" | "restart"] => {
                bail!(messages.format("usage-start", &[("port", &self.drill.script.ports()[0])]));
            }
            [verb @ ("start" | "stop" | "restart"), ref names @ ..] => {
                let instances = self.instances(names)?;
                self.record(&line);
                let results: Vec<Result<String>> =
                    instances.iter().map(|instance| self.service(verb, instance)).collect();
                self.mark_unstable();
                let is_success = results.iter().all(Result::is_ok);
                let lines = results
                    .into_iter()
                    .map(|result| result.unwrap_or_else(|error| format!("{error:#}")));
                let output = lines.collect::<Vec<_>>().join("\n");
                ensure!(is_success, output);
                return Ok(output);
            }
            [name, ..] => bail!(messages.format("not-found", &[("name", &name)])),
        };
        self.record(&line);
        Ok(output)
    }

    fn record(&self, args: &[&str]) {
        let line = args.iter().map(|word| shell_quote(word)).collect::<Vec<_>>().join(" ");
        self.record_line(line.clone(), line, false);
    }

    fn record_line(&self, original: String, line: String, may_change: bool) {
        let at = self.clock.now();
        let mut state = lock(&self.state);
        if state.typed.len() <= RECORDED_LINES_MAX {
            state.typed.push(RecordedLine { at, original, line, may_change, succeeded: false });
        }
    }

    fn record_cli(&self, args: &[String]) {
        lock(&self.monitor).note_passwords(args);
        let to_simulated = |word: &String| match self.port_with_new_id(word) {
            Some(port) => format!("$(redis-cli -p {port} CLUSTER MYID)"),
            None => shell_quote(word),
        };
        let line = |args: Vec<String>| format!("redis-cli {}", args.join(" "));
        self.record_line(
            line(args.iter().map(|word| shell_quote(word)).collect()),
            line(dialect::translate(args).iter().map(to_simulated).collect()),
            self.dialect.may_change(args),
        );
        self.mark_unstable();
    }

    /// The port of the server that got this node ID during the drill. In the simulator it gets a
    /// different one.
    fn port_with_new_id(&self, word: &str) -> Option<u16> {
        let statuses = (word.len() == ID_LEN).then(|| self.statuses())?;
        let host = statuses
            .iter()
            .position(|status| status.id.is_some_and(|id| id.to_string() == word))?;
        let world = World::new(self.drill.script.plan.clone()).ok()?;
        let first = world.image(HostIdx(host.try_into().ok()?))?;
        (!first.contains(word)).then_some(self.servers.instances[host].port)
    }

    /// Checks that `redis-cli` may connect. The error is printed after "Could not connect".
    fn check_address(&self, host: &str, port: u16) -> Result<String> {
        let script = &self.drill.script;
        let is_ours = script.host(port).is_some();
        if is_ours && (host == "localhost" || host.parse() == Ok(Ipv4Addr::LOCALHOST)) {
            ensure!(!script.is_unreachable(port, self.clock.now()), "No route to host");
            return Ok(String::new());
        }
        // `localhost` has a second address, at which no server of a drill listens.
        if is_ours && host.parse() == Ok(Ipv6Addr::LOCALHOST)
            || requirements::dead_ports(script).contains(&port)
        {
            bail!("Connection refused");
        }
        let (messages, ports) = (self.drill.messages, script.ports());
        bail!(messages.format(
            "real-foreign-server",
            &[("port", &ports[0]), ("ports", &messages.join_phrases(&ports))]
        ))
    }

    /// The servers that words name: `7002`, `7002/`, `127.0.0.1:7002`.
    fn instances(&self, names: &[&str]) -> Result<Vec<&Instance>> {
        let ports: Vec<u16> =
            names.iter().map(|word| self.drill.parse_port(word)).collect::<Result<_, _>>()?;
        Ok(ports.into_iter().filter_map(|port| self.servers.instance(port)).collect())
    }

    fn hint(&self) -> String {
        let mut state = lock(&self.state);
        let Some(hint) = self.drill.story.hints.get(state.hints) else {
            return self.drill.messages.text("no-more-hints");
        };
        state.hints += 1;
        self.drill.format_hint(hint)
    }

    fn app(&self) -> String {
        let since = self.clock.now().minus_ms(APP_WINDOW_MS);
        let ledger = lock(&self.ledger);
        let errors = ledger.errors(since).map(|(_, error)| error);
        self.drill.format_app(ledger.acked(since), errors, ledger.impact(since))
    }

    fn set_job(&self, name: &str, is_enabled: bool) -> Result<String> {
        let output = self.drill.format_job_change(name, is_enabled)?;
        let stopped = &mut lock(&self.state).stopped_jobs;
        stopped.retain(|known| known != name);
        stopped.extend((!is_enabled).then(|| name.to_owned()));
        Ok(output)
    }

    fn service(&self, verb: &str, instance: &Instance) -> Result<String> {
        let (messages, port) = (self.drill.messages, instance.port);
        if self.drill.script.is_unreachable(port, self.clock.now()) {
            bail!(self.drill.format_unreachable(port));
        }
        match (verb, instance.pid()) {
            ("start", Some(_)) => return Ok(messages.count("runs-already", port)),
            ("stop", None) => return Ok(messages.count("stopped-already", port)),
            (_, Some(_)) => self.servers.stop(instance)?,
            (_, None) => {}
        }
        if verb == "stop" {
            return Ok(messages.count("stopped", port));
        }
        self.start(instance)?;
        Ok(messages.count("started", port))
    }
}
