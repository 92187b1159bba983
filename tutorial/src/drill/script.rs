//! `plan.txt` of a drill: its world, its faults, and what the judge asks for. `docs/writing-drills.md` lists the rows.

use slotscope_core::{
    config,
    sim::{Action, HostIdx, Plan},
    slot::Slot,
    time::Instant,
};

use super::{FileError, ParseError, ServerNames, variant::Ports};
use crate::{
    action::{self, Act, Filled},
    predicate::{Predicate, Source},
    world_rows,
};

/// No moment of a plan is later, and jobs run for so long: a shift, and its judgement, end before.
pub(super) const END_MS: u64 = 3_600_000;
/// The alert comes within this time.
const OPEN_MAX_MS: u64 = 600_000;
/// A replica gives up on a sync that is silent for a minute (`repl-timeout`).
const SYNC_MAX_MS: u64 = 30_000;
/// A terminal is no place for more servers than this.
pub(super) const SERVERS_MAX: usize = 24;

/// What a `plan.txt` says, with the rows of one twist.
#[derive(Clone, Debug)]
pub struct Script {
    /// From 1, easy, to 4.
    pub level: u8,
    /// How long a person needs.
    pub minutes: u8,
    /// The lessons that one should know before.
    pub lessons: Vec<String>,
    /// The lesson that explains it.
    pub explained_in: Option<String>,
    /// The names of its other causes.
    pub twists: Vec<String>,
    /// Whether a seed deals out its ports.
    pub is_dealt: bool,
    /// The world.
    pub plan: Plan,
    /// All that is done to it, before the alert and after it, in the order of time.
    pub faults: Vec<Fault>,
    /// When the alert comes.
    pub open: Instant,
    /// What the servers of somebody's own cluster are called.
    pub names: Vec<ServerNames>,
    /// Which server stands where.
    pub machines: Vec<Machine>,
    /// What runs again and again, until somebody stops it.
    pub jobs: Vec<Job>,
    /// Ports whose machine cannot be reached before that moment.
    pub away: Vec<(u16, Instant)>,
    /// How long the full sync of a replica takes after somebody has started it; 0 is no time.
    pub sync_ms: u64,
    /// The servers that the debrief points at.
    pub culprits: Vec<u16>,
    /// What the judge asks for.
    pub rules: Rules,
}

/// Something that happens whatever the person on call does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// When.
    pub at: Instant,
    /// What.
    pub action: Action,
    /// The job that does it, if one does.
    pub job: Option<String>,
}

/// A computer, a rack or a hall.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Machine {
    /// One word.
    pub name: String,
    /// Its servers, ascending.
    pub ports: Vec<u16>,
}

/// A line of a crontab.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Job {
    /// One word.
    pub name: String,
    /// What `jobs` says of it.
    pub says: String,
}

/// What the judge asks for, beside a cluster that serves.
#[derive(Clone, Debug)]
pub struct Rules {
    /// Before this moment nobody can have repaired everything: the judge waits for it.
    pub settles: Instant,
    /// For so long no write may fail.
    pub quiet_ms: u64,
    /// More failed writes than this were needless.
    pub errors_max: u64,
    /// More lost writes than this were needless.
    pub lost_max: u64,
    /// What has to be so in the end.
    pub needs: Vec<Requirement>,
    /// Further conditions, by their names; only a world can answer them.
    pub checks: Vec<(String, Predicate)>,
    /// The second fault: each part with its delay in milliseconds.
    pub again: Vec<(u64, FaultTarget)>,
}

/// Something that has to be so in the end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Requirement {
    /// Each master has a replica whose link is up.
    Replicas,
    /// Each server was started anew.
    Restarts,
    /// All servers have the same value for this directive.
    Same(String),
    /// Each server's file has the value that it runs with.
    Written(String),
    /// This job still runs.
    Job(String),
}

/// A part of the second fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FaultTarget {
    /// This happens.
    Does(Action),
    /// The server that owns this slot then is killed.
    Owner(Slot),
    /// All servers of the machine with the most masters are killed.
    Fullest,
}

impl Script {
    /// A script around this world, with what holds unless a row says otherwise.
    pub(super) fn of(plan: Plan) -> Self {
        Self {
            level: 1,
            minutes: 10,
            lessons: Vec::new(),
            explained_in: None,
            twists: Vec::new(),
            is_dealt: true,
            plan,
            faults: Vec::new(),
            open: Instant::ZERO,
            names: Vec::new(),
            machines: Vec::new(),
            jobs: Vec::new(),
            away: Vec::new(),
            sync_ms: 0,
            culprits: Vec::new(),
            rules: Rules {
                settles: Instant::ZERO,
                quiet_ms: 20_000,
                errors_max: u64::MAX,
                lost_max: 0,
                needs: vec![Requirement::Replicas],
                checks: Vec::new(),
                again: Vec::new(),
            },
        }
    }

    pub(super) fn read(text: &str, twist: Option<&str>) -> Result<Self, FileError> {
        Self::dealt(text, twist, &Ports::AS_WRITTEN)
    }

    pub(super) fn dealt(text: &str, twist: Option<&str>, ports: &Ports) -> Result<Self, FileError> {
        let mut script = Self::of(world_rows::empty());
        for (line, row) in (1..).zip(ports.apply(text).lines()) {
            let row = row.split(" #").next().unwrap_or_default().trim();
            let words: Vec<&str> = row.split_whitespace().collect();
            if let ["twist", name] = words[..] {
                script.twists.push(name.into());
            } else if !row.is_empty()
                && !row.starts_with('#')
                && script.twists.last().is_none_or(|name| Some(name.as_str()) == twist)
            {
                script.row(&words).map_err(|what| FileError::at(line, what))?;
                // This row makes ports without naming them.
                if row.starts_with("cluster") {
                    script.plan.nodes.iter_mut().for_each(|node| node.port = ports.of(node.port));
                }
            }
        }
        script.faults.sort_by_key(|fault| fault.at);
        script.is_whole(twist).map_err(FileError::new)?;
        Ok(script)
    }

    /// The machine of the world that has this port.
    #[must_use]
    pub fn host(&self, port: u16) -> Option<HostIdx> {
        action::host(&self.plan, port)
    }

    /// All ports, ascending.
    #[must_use]
    pub fn ports(&self) -> Vec<u16> {
        let mut ports: Vec<u16> = self.plan.nodes.iter().map(|node| node.port).collect();
        ports.sort_unstable();
        ports
    }

    /// Whether the machine of a port cannot be reached at that moment.
    #[must_use]
    pub fn is_away(&self, port: u16, now: Instant) -> bool {
        self.away.iter().any(|(one, until)| *one == port && now < *until)
    }

    fn is_whole(&self, twist: Option<&str>) -> Result<(), ParseError> {
        if let Some(name) = twist.filter(|name| self.twists.iter().all(|known| known != name)) {
            return Err(ParseError::UnknownTwist { name: name.into(), known: self.twists.clone() });
        }
        if !(1..=SERVERS_MAX).contains(&self.plan.nodes.len()) {
            return Err(ParseError::ServerCount);
        }
        if !(1..=OPEN_MAX_MS).contains(&self.open.as_millis()) {
            return Err(ParseError::AlertTime);
        }
        Ok(())
    }

    fn row(&mut self, words: &[&str]) -> Result<(), ParseError> {
        match *words {
            ["level", n] => self.level = number(n)?,
            ["minutes", n] => self.minutes = number(n)?,
            ["after", ref ids @ ..] => self.lessons = ids.iter().map(|id| (*id).into()).collect(),
            ["explained", "in", id] => self.explained_in = Some(id.into()),
            ["ports", "stay"] => self.is_dealt = false,
            ["machine", name, ref ports @ ..] if !ports.is_empty() => {
                let mut ports = self.servers(ports)?;
                ports.sort_unstable();
                self.machines.push(Machine { name: name.into(), ports });
            }
            ["look", "at", ref ports @ ..] => self.culprits = self.servers(ports)?,
            ["open", time] => self.open = moment(time)?,
            ["at", time, ref action @ ..] => self.plan_fault(moment(time)?, action, None)?,
            ["job", name, "every", every, "from", from, ref action @ ..] => {
                let every = usize::try_from(ms(every)?).ok().filter(|every| *every >= 1000);
                let every = every.ok_or(ParseError::JobTooFrequent)?;
                for at in (ms(from)?..END_MS).step_by(every) {
                    self.plan_fault(Instant::from_millis(at), action, Some(name))?;
                }
            }
            ["cron", name, ref says @ ..] => {
                self.jobs.push(Job { name: name.into(), says: says.join(" ") });
            }
            ["away", port, "until", time] => {
                let until = if time == "never" { Instant::NEVER } else { moment(time)? };
                let port = self.server(port)?;
                self.away.retain(|(known, _)| *known != port);
                self.away.push((port, until));
            }
            ["sync", "takes", time] => {
                self.sync_ms = Some(ms(time)?)
                    .filter(|ms| *ms <= SYNC_MAX_MS)
                    .ok_or(ParseError::SyncTooLong)?;
            }
            ["needs", ref what @ ..] => self.need(what)?,
            ["settles" | "quiet" | "allow" | "judge" | "again", ..] => self.rule(words)?,
            _ => world_rows::read(&mut self.plan, words).ok_or(ParseError::UnknownRow)?,
        }
        Ok(())
    }

    fn rule(&mut self, words: &[&str]) -> Result<(), ParseError> {
        match *words {
            ["settles", time] => self.rules.settles = moment(time)?,
            ["quiet", time] => self.rules.quiet_ms = ms(time)?.min(OPEN_MAX_MS),
            ["allow", n, "errors"] => self.rules.errors_max = number(n)?,
            ["allow", n, "lost"] => self.rules.lost_max = number(n)?,
            ["judge", ref rest @ ..] => {
                let rest = rest.join(" ");
                let (name, text) = rest.split_once(": ").ok_or(ParseError::UnnamedCheck)?;
                let predicate = Predicate::parse(text)?;
                if !matches!(predicate.source(), Source::State | Source::Ledger) {
                    return Err(ParseError::PredicateSource);
                }
                self.rules.checks.retain(|(known, _)| known != name);
                self.rules.checks.push((name.into(), predicate));
            }
            ["again", "none"] => self.rules.again.clear(),
            ["again", time, ref what @ ..] => {
                let aims = match *what {
                    ["kill", "fullest"] => vec![FaultTarget::Fullest],
                    ["kill", "owner", slot] => {
                        vec![FaultTarget::Owner(
                            Slot::new(number(slot)?).ok_or(ParseError::InvalidSlot)?,
                        )]
                    }
                    _ => self.actions(what)?.into_iter().map(FaultTarget::Does).collect(),
                };
                let delay = ms(time)?;
                self.rules.again.extend(aims.into_iter().map(|aim| (delay, aim)));
            }
            _ => return Err(ParseError::UnknownRow),
        }
        Ok(())
    }

    fn need(&mut self, words: &[&str]) -> Result<(), ParseError> {
        let directive = |name: &str| {
            config::find(name)
                .map(|_| name.to_owned())
                .ok_or_else(|| ParseError::UnknownDirective(name.into()))
        };
        let need = match *words {
            ["no", "replicas"] => {
                self.rules.needs.retain(|need| *need != Requirement::Replicas);
                return Ok(());
            }
            ["restarts"] => Requirement::Restarts,
            ["same", name] => Requirement::Same(directive(name)?),
            ["written", name] => Requirement::Written(directive(name)?),
            ["job", name] => Requirement::Job(name.into()),
            _ => return Err(ParseError::UnknownRequirement),
        };
        self.rules.needs.push(need);
        Ok(())
    }

    fn plan_fault(
        &mut self,
        at: Instant,
        action: &[&str],
        job: Option<&str>,
    ) -> Result<(), ParseError> {
        for action in self.actions(action)? {
            self.faults.push(Fault { at, action, job: job.map(Into::into) });
        }
        Ok(())
    }

    fn actions(&self, words: &[&str]) -> Result<Vec<Action>, ParseError> {
        match action::parse(&words.join(" "), &self.plan, &Filled::new())? {
            Act::World(actions) => Ok(actions),
            Act::Move(..) | Act::Say { .. } | Act::Wait(_) | Act::BeginAgain => {
                Err(ParseError::LessonOnlyAction)
            }
        }
    }

    fn servers(&self, ports: &[&str]) -> Result<Vec<u16>, ParseError> {
        ports.iter().map(|port| self.server(port)).collect()
    }

    fn server(&self, port: &str) -> Result<u16, ParseError> {
        let known = port.parse().ok().filter(|port| self.host(*port).is_some());
        known.ok_or_else(|| ParseError::UnknownPort(port.into()))
    }
}

fn number<T: std::str::FromStr>(text: &str) -> Result<T, ParseError> {
    text.parse().map_err(|_| ParseError::InvalidNumber(text.into()))
}

fn moment(text: &str) -> Result<Instant, ParseError> {
    ms(text).map(Instant::from_millis)
}

/// `5m`, `90s` or `100ms`
pub(super) fn ms(text: &str) -> Result<u64, ParseError> {
    let minutes = text.strip_suffix('m').and_then(|n| n.parse::<u16>().ok());
    let ms = minutes
        .map(|n| u64::from(n) * 60_000)
        .or(action::micros(text).map(|us| u64::from(us / 1000)));
    ms.filter(|ms| *ms <= END_MS).ok_or_else(|| ParseError::InvalidTime(text.into()))
}
