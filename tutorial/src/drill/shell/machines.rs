//! What somebody on call does beside `redis-cli`: `log`, `app`, `map`, `ping`, `jobs`; `start`, `stop`, `restart`.

use slotscope_core::sim::{Action, HostIdx};

use super::{CommandError, Line, Printed, Took};
use crate::{
    TypedLine,
    drill::{APP_MS, ServerNames, clock, fold_log, sleep_ms},
};

/// A server that has not ended so long after it was asked to is killed, as a service manager does it.
const STOP_MS: u64 = 15_000;
/// Between the end of a process and its next start; and until it can be seen whether that worked.
const PAUSE_MS: u64 = 1000;
const BOOT_MS: u64 = 300;

impl Line<'_> {
    pub(super) fn machines(&mut self, name: &str, words: &[&str]) -> Printed {
        let printed = match (name, words) {
            ("log" | "logs" | "journalctl", _) => {
                let ports =
                    words.iter().filter(|word| !word.starts_with('-')).map(|word| self.port(word));
                self.log(&ports.collect::<Result<Vec<_>, _>>()?)
            }
            ("app", _) => self.app(),
            ("map", _) => self.drill_world.drill.say_map(),
            ("date", _) => clock(self.drill_world.now()),
            ("ping", [from, to]) => self.ping(self.port(from)?, self.port(to)?),
            ("ping", [to]) => {
                let to = self.port(to)?;
                let others =
                    self.drill_world.drill.script.ports().into_iter().filter(|from| *from != to);
                others.map(|from| self.ping(from, to)).collect::<Vec<_>>().join("\n")
            }
            ("jobs" | "crontab", [] | ["-l"]) => {
                self.drill_world.drill.say_jobs(&self.drill_world.stopped)
            }
            ("jobs", [how @ ("stop" | "start"), job]) => self.set_job(job, *how == "start")?,
            ("systemctl", [how @ ("start" | "stop" | "restart"), rest @ ..]) => {
                return self.machines(how, rest);
            }
            ("start" | "stop" | "restart", [_, ..]) => {
                let ports: Vec<u16> =
                    words.iter().map(|word| self.port(word)).collect::<Result<_, _>>()?;
                self.took = Took::Time;
                let said = ports.into_iter().map(|port| {
                    self.service(name, port)
                        .unwrap_or_else(|error| error.message(&self.drill_world.drill))
                });
                said.collect::<Vec<_>>().join("\n")
            }
            ("sleep" | "wait", [time]) => {
                let ms = sleep_ms(time).ok_or(CommandError::Usage("usage-sleep"))?;
                // Beside a lesson, what is too long need not be played to its end to be refused.
                let most = if self.shell.is_practice {
                    TypedLine::LASTS_MAX_MS + 1
                } else {
                    self.drill_world.left_ms()
                };
                self.drill_world.wait(ms.min(most));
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
        self.took = Took::Time;
        Ok(printed)
    }

    /// `redis-server 7002.conf`, `kill -9 7002`: a port stands for the number of its process.
    pub(super) fn process(&mut self, name: &str, words: &[&str]) -> Printed {
        let (signals, named): (Vec<&str>, Vec<&str>) =
            words.iter().partition(|word| word.starts_with('-'));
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
        if let Some(port) =
            word.parse().ok().filter(|it| self.drill_world.drill.script.host(*it).is_some())
        {
            return Ok(port);
        }
        self.own_port(word).map_or_else(|| Ok(self.drill_world.drill.port_in(word)?), Ok)
    }

    /// The port that stands for an address of somebody's own cluster.
    pub(super) fn own_port(&self, address: &str) -> Option<u16> {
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
        let host =
            drill.script.host(port).filter(|_| !drill.script.is_away(port, self.drill_world.now()));
        host.ok_or(CommandError::Unreachable(port))
    }

    /// The logs of these servers, or of all servers if `ports` is empty.
    fn log(&self, ports: &[u16]) -> String {
        let lines = self.drill_world.seen.log.iter();
        let lines = lines.filter(|line| ports.is_empty() || ports.contains(&line.port));
        fold_log(lines, |at| at, self.words)
    }

    fn app(&self) -> String {
        let (seen, since) = (&self.drill_world.seen, self.drill_world.now().minus_ms(APP_MS));
        let ok = seen.writes(since).iter().filter(|(_, error)| error.is_none()).count();
        self.drill_world.drill.say_app(
            ok,
            seen.errors(since).map(|(_, error)| error),
            seen.impact(since),
        )
    }

    /// Between the machines of two servers, whether those run or not.
    fn ping(&self, from: u16, to: u16) -> String {
        let there_and_back = || {
            let (from, to) = (self.machine(from).ok()?, self.machine(to).ok()?);
            let way = |from, to| self.drill_world.world.way_us(from, to).map(u64::from);
            Some(way(from, to)? + way(to, from)?)
        };
        match there_and_back() {
            Some(us) => format!("{from} -> {to}: 0% packet loss, time={} ms", us / 1000),
            None => format!("{from} -> {to}: 100% packet loss"),
        }
    }

    fn set_job(&mut self, name: &str, runs: bool) -> Printed {
        let said = self.drill_world.drill.say_job_set(name, runs)?;
        self.drill_world.set_job(name, runs);
        Ok(said)
    }

    fn service(&mut self, how: &str, port: u16) -> Printed {
        let host = self.machine(port)?;
        let runs = self.drill_world.is_up(host);
        match (how, runs) {
            ("start", true) => return Ok(self.words.count("runs-already", port)),
            ("stop", false) => return Ok(self.words.count("stopped-already", port)),
            (_, true) => self.stop(host),
            (_, false) => {}
        }
        if how == "stop" {
            return Ok(self.words.count("stopped", port));
        }
        self.drill_world.act(Action::Restart(host));
        self.drill_world.delay_full_sync(host);
        self.drill_world.wait(BOOT_MS);
        Ok(self
            .words
            .count(if self.drill_world.is_up(host) { "started" } else { "ended-at-once" }, port))
    }

    fn stop(&mut self, host: HostIdx) {
        // A signal needs no password.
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
