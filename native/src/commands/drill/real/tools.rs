//! What does the drill answer when a tool of the person's shell asks? One request for each connection.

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
use slotscope_tutorial::drill::{APP_MS, clock, sleep_ms};

use super::{
    dialect, held, logs,
    replay::{TYPED_MAX, Typed, quoted},
    requirements,
    session::{Phase, RealDrill},
};
use crate::processes::instance::Instance;

/// No request is longer, in bytes.
const REQUEST_MAX: u64 = 1 << 20;
/// The length of a node's name.
const ID_LEN: usize = 40;

/// What a tool wants.
#[derive(Debug, Deserialize, Serialize)]
pub(super) enum Request {
    /// Its name and its words.
    Tool(Vec<String>),
    /// Whether `redis-cli` may have to do with this host and port.
    Reach(String, u16),
    /// `redis-cli` does what these words say.
    Cli(Vec<String>),
    /// The cluster manager has done all that it was asked for.
    EndedWell,
}

/// The text that a tool prints: on stdout after a success, on stderr after a failure.
#[derive(Debug, Deserialize, Serialize)]
pub(super) enum Response {
    Success(String),
    Failure(String),
}

/// Answers from now on.
pub(super) fn serve(door: UnixListener, real_drill: Arc<RealDrill>) {
    thread::spawn(move || {
        for stream in door.incoming().map_while(Result::ok) {
            let real_drill = Arc::clone(&real_drill);
            // A tool that has gone needs no answer.
            thread::spawn(move || drop(answer(&stream, &real_drill)));
        }
    });
}

fn answer(mut stream: &UnixStream, real_drill: &RealDrill) -> io::Result<()> {
    let mut line = String::new();
    BufReader::new(stream.take(REQUEST_MAX)).read_line(&mut line)?;
    let is_open = || held(&real_drill.state).phase == Phase::Open;
    // A tool says nothing after its request: if there is something to read, that is its end.
    let is_wanted = move || {
        let mut tool = stream;
        is_open() && tool.read(&mut [0]).is_err_and(|why| why.kind() == io::ErrorKind::WouldBlock)
    };
    stream.set_nonblocking(true)?;
    let printed = match serde_json::from_str(&line)? {
        _ if !is_open() => Err(anyhow!(real_drill.drill.words.say("real-closed"))),
        Request::Tool(words) => real_drill.tool(&words, &is_wanted),
        Request::Reach(host, port) => real_drill.reach(&host, port),
        Request::Cli(words) => {
            real_drill.note_cli(&words);
            Ok(String::new())
        }
        Request::EndedWell => {
            let mut state = held(&real_drill.state);
            let last = state.typed.iter_mut().rfind(|one| one.line.contains("--cluster"));
            last.into_iter().for_each(|one| one.ended_well = true);
            drop(state);
            real_drill.stir();
            Ok(String::new())
        }
    };
    stream.set_nonblocking(false)?;
    let response =
        printed.map_or_else(|error| Response::Failure(format!("{error:#}")), Response::Success);
    io::Write::write_all(&mut stream, &serde_json::to_vec(&response)?)
}

impl RealDrill {
    fn tool(&self, line: &[String], is_wanted: &dyn Fn() -> bool) -> Result<String> {
        let (words, at) = (self.drill.words, self.clock.now());
        let line: Vec<&str> = line.iter().map(String::as_str).collect();
        let printed = match line[..] {
            [] | ["help" | "--help", ..] => return Ok(words.say("help-real")),
            ["clock"] => return Ok(clock(at)),
            ["alert", ..] => return Ok(crate::commands::drill::alert(&self.drill)),
            ["hint", ..] => return Ok(self.hint()),
            ["wait", ref time @ ..] => {
                let ms = time.first().filter(|_| time.len() == 1).and_then(|time| sleep_ms(time));
                let ms = ms.with_context(|| words.say("usage-wait"))?;
                self.pass(at.plus_ms(ms), is_wanted);
                return Ok(String::new());
            }
            ["log", ref named @ ..] => {
                let all = || self.servers.places.iter().collect();
                let places = if named.is_empty() { all() } else { self.places(named)? };
                logs::merge(&places, &self.clock, words)
            }
            ["app", ..] => self.app(),
            ["map", ..] => self.drill.say_map(),
            ["jobs"] => self.drill.say_jobs(&held(&self.state).stopped_jobs),
            ["jobs", how @ ("stop" | "start"), job] => self.set_job(job, how == "start")?,
            ["jobs", ..] => bail!(words.say("usage-jobs")),
            ["start" | "stop" | "restart"] => {
                bail!(words.with("usage-start", &[("port", &self.drill.script.ports()[0])]));
            }
            [how @ ("start" | "stop" | "restart"), ref named @ ..] => {
                let places = self.places(named)?;
                self.note(&line);
                let done: Vec<Result<String>> =
                    places.iter().map(|place| self.service(how, place)).collect();
                self.stir();
                let is_success = done.iter().all(Result::is_ok);
                let lines = done
                    .into_iter()
                    .map(|result| result.unwrap_or_else(|error| format!("{error:#}")));
                let said = lines.collect::<Vec<_>>().join("\n");
                ensure!(is_success, said);
                return Ok(said);
            }
            [name, ..] => bail!(words.with("not-found", &[("name", &name)])),
        };
        self.note(&line);
        Ok(printed)
    }

    fn note(&self, words: &[&str]) {
        let line = words.iter().map(|word| quoted(word)).collect::<Vec<_>>().join(" ");
        self.note_line(line.clone(), line, false);
    }

    fn note_line(&self, original: String, line: String, may_change: bool) {
        let at = self.clock.now();
        let mut state = held(&self.state);
        if state.typed.len() <= TYPED_MAX {
            state.typed.push(Typed { at, original, line, may_change, ended_well: false });
        }
    }

    fn note_cli(&self, words: &[String]) {
        held(&self.survey).overhear(words);
        let told = |word: &String| match self.renamed(word) {
            Some(port) => format!("$(redis-cli -p {port} CLUSTER MYID)"),
            None => quoted(word),
        };
        let line = |words: Vec<String>| format!("redis-cli {}", words.join(" "));
        self.note_line(
            line(words.iter().map(|word| quoted(word)).collect()),
            line(dialect::translated(words).iter().map(told).collect()),
            self.dialect.may_change(words),
        );
        self.stir();
    }

    /// The server that has taken this name since the drill began: in a world it has taken another one.
    fn renamed(&self, word: &str) -> Option<u16> {
        let looks = (word.len() == ID_LEN).then(|| self.look_around())?;
        let host =
            looks.iter().position(|look| look.id.is_some_and(|id| id.to_string() == word))?;
        let world = World::new(self.drill.script.plan.clone()).ok()?;
        let first = world.image(HostIdx(host.try_into().ok()?))?;
        (!first.contains(word)).then_some(self.servers.places[host].port)
    }

    /// The complaint is what stands behind "Could not connect".
    fn reach(&self, host: &str, port: u16) -> Result<String> {
        let script = &self.drill.script;
        let is_ours = script.host(port).is_some();
        if is_ours && (host == "localhost" || host.parse() == Ok(Ipv4Addr::LOCALHOST)) {
            ensure!(!script.is_away(port, self.clock.now()), "No route to host");
            return Ok(String::new());
        }
        // `localhost` has a second address, at which no server of a drill listens.
        if is_ours && host.parse() == Ok(Ipv6Addr::LOCALHOST)
            || requirements::dead_ports(script).contains(&port)
        {
            bail!("Connection refused");
        }
        let (words, ports) = (self.drill.words, script.ports());
        bail!(
            words.with(
                "real-foreign-server",
                &[("port", &ports[0]), ("ports", &words.list(&ports))]
            )
        )
    }

    /// The servers that words name: `7002`, `7002/`, `127.0.0.1:7002`.
    fn places(&self, named: &[&str]) -> Result<Vec<&Instance>> {
        let ports: Vec<u16> =
            named.iter().map(|word| self.drill.port_in(word)).collect::<Result<_, _>>()?;
        Ok(ports.into_iter().filter_map(|port| self.servers.place(port)).collect())
    }

    fn hint(&self) -> String {
        let mut state = held(&self.state);
        let Some(hint) = self.drill.story.hints.get(state.hints) else {
            return self.drill.words.say("no-more-hints");
        };
        state.hints += 1;
        self.drill.say_hint(hint)
    }

    fn app(&self) -> String {
        let since = self.clock.now().minus_ms(APP_MS);
        let ledger = held(&self.ledger);
        let errors = ledger.errors(since).map(|(_, error)| error);
        self.drill.say_app(ledger.confirmed(since), errors, ledger.impact(since))
    }

    fn set_job(&self, name: &str, runs: bool) -> Result<String> {
        let said = self.drill.say_job_set(name, runs)?;
        let stopped = &mut held(&self.state).stopped_jobs;
        stopped.retain(|known| known != name);
        stopped.extend((!runs).then(|| name.to_owned()));
        Ok(said)
    }

    fn service(&self, how: &str, place: &Instance) -> Result<String> {
        let (words, port) = (self.drill.words, place.port);
        if self.drill.script.is_away(port, self.clock.now()) {
            bail!(self.drill.say_away(port));
        }
        match (how, place.pid()) {
            ("start", Some(_)) => return Ok(words.count("runs-already", port)),
            ("stop", None) => return Ok(words.count("stopped-already", port)),
            (_, Some(_)) => self.servers.stop(place)?,
            (_, None) => {}
        }
        if how == "stop" {
            return Ok(words.count("stopped", port));
        }
        self.start(place)?;
        Ok(words.count("started", port))
    }
}
