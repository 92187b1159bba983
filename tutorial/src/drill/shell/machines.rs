//! The operator's tools: `log`, `app`, `map`, `ping`, `jobs`, `start`, `stop` and `restart`.

use slotscope_core::sim::{Action, HostIdx};

use super::{CommandError, CommandResult, Interpreter, Place, TimeCost};
use crate::{
    TypedLine,
    drill::{APP_WINDOW_MS, ServerNames, fold_log, format_clock, sleep_ms},
};

/// A server that has not shut down within this time is killed, as a service manager would do.
const STOP_MS: u64 = 15_000;
/// The pause after a process exits, and the wait before checking that a start succeeded.
const PAUSE_MS: u64 = 1000;
const BOOT_MS: u64 = 300;

impl Interpreter<'_> {
    pub(super) fn machines(&mut self, name: &str, args: &[&str]) -> CommandResult {
        let printed = match (name, args) {
            ("log" | "logs" | "journalctl", _) => {
                let ports =
                    args.iter().filter(|word| !word.starts_with('-')).map(|word| self.port(word));
                self.log(&ports.collect::<Result<Vec<_>, _>>()?)
            }
            ("app", _) => self.app() + &self.reads().unwrap_or_default(),
            ("deploy", _) if !self.drill_world.drill.script.releases.is_empty() => {
                self.deploy(args)?
            }
            ("map", _) => self.drill_world.drill.format_map(),
            ("date", _) => format_clock(self.drill_world.now()),
            ("ping", [from, to]) => self.ping(self.port(from)?, self.port(to)?),
            ("ping", [to]) => {
                let to = self.port(to)?;
                let others =
                    self.drill_world.drill.script.ports().into_iter().filter(|from| *from != to);
                others.map(|from| self.ping(from, to)).collect::<Vec<_>>().join("\n")
            }
            ("jobs" | "crontab", [] | ["-l"]) => {
                self.drill_world.drill.format_jobs(&self.drill_world.stopped)
            }
            ("jobs", [verb @ ("stop" | "start"), job]) => self.set_job(job, *verb == "start")?,
            ("systemctl", [verb @ ("start" | "stop" | "restart"), rest @ ..]) => {
                return self.machines(verb, rest);
            }
            ("start" | "stop" | "restart", [_, ..]) => {
                let ports: Vec<u16> =
                    args.iter().map(|word| self.port(word)).collect::<Result<_, _>>()?;
                self.time_cost = TimeCost::Line;
                let output = ports.into_iter().map(|port| {
                    self.service(name, port)
                        .unwrap_or_else(|error| error.message(&self.drill_world.drill))
                });
                output.collect::<Vec<_>>().join("\n")
            }
            ("sleep" | "wait", [time]) => {
                let ms = sleep_ms(time).ok_or(CommandError::Usage("usage-sleep"))?;
                // A lesson rejects a line that takes too long, so stop just after its limit.
                let limit_ms = if self.is_drill() {
                    self.drill_world.remaining_ms()
                } else {
                    TypedLine::MAX_DURATION_MS + 1
                };
                self.drill_world.wait(ms.min(limit_ms));
                return Ok(String::new());
            }
            ("ping", _) => return Err(CommandError::Usage("usage-ping")),
            ("jobs", _) => return Err(CommandError::Usage("usage-jobs")),
            ("sleep" | "wait", _) => return Err(CommandError::Usage("usage-sleep")),
            ("start" | "stop" | "restart" | "systemctl", _) => {
                return Err(CommandError::Usage("usage-start"));
            }
            _ => return Err(CommandError::NotFound(name.into())),
        };
        self.time_cost = TimeCost::Line;
        Ok(printed)
    }

    /// `redis-server 7002.conf` and `kill -9 7002`. The port serves as the process ID.
    pub(super) fn process(&mut self, name: &str, args: &[&str]) -> CommandResult {
        let (signals, named): (Vec<&str>, Vec<&str>) =
            args.iter().partition(|word| word.starts_with('-'));
        if name != "kill" && self.shell.place == Place::Lab {
            // `--port 7006`, or the name or folder of its file: `7006.conf`, `./7006/redis.conf`.
            let numbers = named.iter().flat_map(|word| word.split(|ch: char| !ch.is_ascii_digit()));
            let port = numbers.filter_map(|part| part.parse().ok()).find(|port| *port > 1023);
            if let Some(port) = port.filter(|port| self.drill_world.host(*port).is_none()) {
                self.drill_world.act(Action::Add(port));
                return Ok(self.messages.count("started", port));
            }
        }
        let port = named.iter().find_map(|word| self.port(word).ok());
        let port = port.ok_or(CommandError::Usage("practice-process"))?;
        let host = self.machine(port)?;
        let action = match (name, signals.as_slice()) {
            ("kill", [] | ["-15" | "-TERM"]) => return self.service("stop", port),
            ("kill", ["-9" | "-KILL"]) => Action::Kill(host),
            ("kill", ["-STOP"]) => Action::Freeze(host),
            ("kill", ["-CONT"]) => Action::Thaw(host),
            ("kill", _) => return Err(CommandError::Usage("practice-process")),
            _ => return self.service("start", port),
        };
        if !self.drill_world.is_up(host) {
            return Err(CommandError::NotRunning(port));
        }
        self.drill_world.act(action);
        Ok(String::new())
    }

    /// The port that a word names: `7002`, `redis-7002`, `127.0.0.1:7002`.
    pub(super) fn port(&self, word: &str) -> Result<u16, CommandError> {
        if let Some(port) = word.parse().ok().filter(|port| self.drill_world.host(*port).is_some())
        {
            return Ok(port);
        }
        self.pasted_port(word).map_or_else(|| Ok(self.drill_world.drill.parse_port(word)?), Ok)
    }

    /// The drill port for an address of a pasted cluster.
    pub(super) fn pasted_port(&self, address: &str) -> Option<u16> {
        if let Some(addresses) = self.addresses {
            return addresses.port_at(address);
        }
        let mut nodes = self.drill_world.drill.script.plan.nodes.iter();
        let shown = nodes.find(|node| node.runs.own_name() == Some(address));
        match ServerNames::find(&self.drill_world.drill.script.names, address)[..] {
            [port] => Some(port),
            _ => shown.map(|node| node.port),
        }
    }

    /// The machine of a port, if it can be reached.
    pub(super) fn machine(&self, port: u16) -> Result<HostIdx, CommandError> {
        let drill = &self.drill_world.drill;
        let host = self
            .drill_world
            .host(port)
            .filter(|_| !drill.script.is_unreachable(port, self.drill_world.now()));
        host.ok_or(CommandError::Unreachable(port))
    }

    /// The logs of these servers, or of all servers if `ports` is empty.
    fn log(&self, ports: &[u16]) -> String {
        let lines = self.drill_world.monitoring.log.iter();
        let lines = lines.filter(|line| ports.is_empty() || ports.contains(&line.port));
        fold_log(lines, |at| at, self.messages)
    }

    fn app(&self) -> String {
        let (monitoring, since) =
            (&self.drill_world.monitoring, self.drill_world.now().minus_ms(APP_WINDOW_MS));
        let ok = monitoring.writes(since).iter().filter(|(_, error)| error.is_none()).count();
        self.drill_world.drill.format_app(
            ok,
            monitoring.errors(since).map(|(_, error)| error),
            monitoring.impact(since),
        )
    }

    /// A further line of `app`, with the longest recent wait for each server that gets reads.
    fn reads(&self) -> Option<String> {
        let world = &self.drill_world.world;
        let load = world.load()?;
        let servers = (0..).map(HostIdx).zip(world.ports());
        let mut waits: Vec<String> = servers
            .filter(|(host, _)| load.waits.iter().any(|sample| sample.server == *host))
            .map(|(host, port)| format!("\n  {port}: {} ms", load.recent_wait_ms(host)))
            .collect();
        waits.sort();
        Some(format!("\n{}{}", self.messages.text("app-read-waits"), waits.concat()))
    }

    /// Pings between the machines of two servers, whether or not the servers are running.
    fn ping(&self, from: u16, to: u16) -> String {
        let round_trip_us = || {
            let (from, to) = (self.machine(from).ok()?, self.machine(to).ok()?);
            let latency_us = |from, to| self.drill_world.world.way_us(from, to).map(u64::from);
            Some(latency_us(from, to)? + latency_us(to, from)?)
        };
        match round_trip_us() {
            Some(us) => format!("{from} -> {to}: 0% packet loss, time={} ms", us / 1000),
            None => format!("{from} -> {to}: 100% packet loss"),
        }
    }

    fn set_job(&mut self, name: &str, is_enabled: bool) -> CommandResult {
        let output = self.drill_world.drill.format_job_change(name, is_enabled)?;
        self.drill_world.set_job(name, is_enabled);
        Ok(output)
    }

    fn service(&mut self, verb: &str, port: u16) -> CommandResult {
        let host = self.machine(port)?;
        let is_running = self.drill_world.is_up(host);
        match (verb, is_running) {
            ("start", true) => return Ok(self.messages.count("runs-already", port)),
            ("stop", false) => return Ok(self.messages.count("stopped-already", port)),
            (_, true) => self.stop(host),
            (_, false) => {}
        }
        if verb == "stop" {
            return Ok(self.messages.count("stopped", port));
        }
        self.drill_world.act(Action::Restart(host));
        self.drill_world.delay_full_sync(host);
        if !self.is_detached() {
            self.drill_world.wait(BOOT_MS);
        }
        Ok(self
            .messages
            .count(if self.drill_world.is_up(host) { "started" } else { "ended-at-once" }, port))
    }

    fn stop(&mut self, host: HostIdx) {
        // `SHUTDOWN` stands in for SIGTERM, which would need no password.
        let password =
            self.drill_world.world.directives(host).and_then(|config| config.value("requirepass"));
        if let Some(password) = password.filter(|password| !password.is_empty()) {
            self.send(host, &["AUTH", &password]);
        }
        self.drill_world.act(Action::Command(host, vec!["SHUTDOWN".into()]));
        if !self.drill_world.wait_for(STOP_MS, |drill_world| !drill_world.is_up(host)) {
            self.drill_world.act(Action::Kill(host));
        }
        self.drill_world.wait(PAUSE_MS);
    }
}
