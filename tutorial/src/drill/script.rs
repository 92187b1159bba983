//! Parses a drill's `plan.txt`: the cluster, the faults and the judge's rules.
//! `docs/writing-drills.md` lists the rows.

use std::collections::BTreeMap;

use slotscope_core::{
    config,
    sim::{Action, HostIdx, Operation, Plan},
    slot::Slot,
    time::Instant,
};

use super::{FileError, ParseError, ServerNames, variant::PortMap};
use crate::{
    action::{self, Inputs, LessonAction},
    predicate::{Predicate, Source},
    world_rows,
};

/// The latest time in a plan, and the time at which jobs end. Every session is judged before it.
pub(super) const END_MS: u64 = 3_600_000;
/// The latest time for the alert.
const ALERT_MAX_MS: u64 = 600_000;
/// A replica gives up on a sync that is silent for a minute (`repl-timeout`).
const SYNC_MAX_MS: u64 = 30_000;
/// More servers than this cannot be handled in a terminal.
pub(super) const SERVERS_MAX: usize = 24;

/// A parsed `plan.txt`, including the rows of one twist.
#[derive(Clone, Debug)]
pub struct Script {
    /// The difficulty, from 1 (easy) to 4.
    pub level: u8,
    /// The estimated time to play the drill.
    pub minutes: u8,
    /// The lessons to take first.
    pub lessons: Vec<String>,
    /// The lesson that explains the cause.
    pub explained_in: Option<String>,
    /// The names of the alternative causes.
    pub twists: Vec<String>,
    /// Whether a seed shuffles the ports.
    pub shuffles_ports: bool,
    /// Whether a seed also picks the cause.
    pub seed_picks_cause: bool,
    /// The simulated cluster.
    pub plan: Plan,
    /// All scripted actions, before and after the alert, sorted by time.
    pub faults: Vec<Fault>,
    /// The time of the alert.
    pub alert_at: Instant,
    /// The original names of the servers, for a pasted cluster.
    pub names: Vec<ServerNames>,
    /// The machines that the servers run on.
    pub machines: Vec<Machine>,
    /// The scheduled jobs, which repeat until the user stops them.
    pub jobs: Vec<Job>,
    /// What `deploy NAME` does, for each prepared release of the application.
    pub releases: BTreeMap<String, Vec<Operation>>,
    /// Ports whose machine is unreachable, each with the time at which it comes back.
    pub unreachable: Vec<(u16, Instant)>,
    /// How long the full sync of a replica takes after the user has started it; 0 adds no delay.
    pub sync_ms: u64,
    /// The servers that the debrief highlights.
    pub culprits: Vec<u16>,
    /// The judge's rules.
    pub rules: Rules,
}

/// A scripted action, which happens whatever the user does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The time of the action.
    pub at: Instant,
    /// What happens.
    pub operation: Operation,
    /// The job that the action belongs to, if any.
    pub job: Option<String>,
}

/// A failure domain: a computer, a rack or a data centre.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Machine {
    /// A name without spaces.
    pub name: String,
    /// The ports of its servers, in ascending order.
    pub ports: Vec<u16>,
}

/// A line of a crontab.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Job {
    /// A name without spaces.
    pub name: String,
    /// The description that `jobs` prints.
    pub description: String,
}

/// The judge's conditions, in addition to a cluster that serves clients.
#[derive(Clone, Debug)]
pub struct Rules {
    /// The earliest time at which a repair can be complete. The judge waits for it.
    pub settles_at: Instant,
    /// The length of the quiet period, in which no write may fail.
    pub quiet_ms: u64,
    /// The number of failed writes that counts as unavoidable.
    pub errors_max: u64,
    /// The number of lost writes that counts as unavoidable.
    pub lost_max: u64,
    /// The conditions on the final state.
    pub requirements: Vec<Requirement>,
    /// Further conditions, by name. Only the simulator can evaluate them.
    pub checks: Vec<(String, Predicate)>,
    /// The second fault: each part with its delay in milliseconds.
    pub second_fault: Vec<(u64, FaultTarget)>,
}

/// A condition on the final state of the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Requirement {
    /// Each master has a replica whose link is up.
    Replicas,
    /// Each server was restarted.
    Restarts,
    /// All servers have the same value for this directive.
    SameValue(String),
    /// Each server's configuration file has the current value of this directive.
    Persisted(String),
    /// This job still runs.
    Job(String),
}

/// A part of the second fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FaultTarget {
    /// A fixed action.
    Action(Action),
    /// Kills the current owner of this slot.
    SlotOwner(Slot),
    /// Kills all servers on the machine with the most masters.
    MachineWithMostMasters,
}

impl Script {
    /// A script for this cluster, with the default for every other row.
    pub(super) fn new(plan: Plan) -> Self {
        Self {
            level: 1,
            minutes: 10,
            lessons: Vec::new(),
            explained_in: None,
            twists: Vec::new(),
            shuffles_ports: true,
            seed_picks_cause: false,
            plan,
            faults: Vec::new(),
            alert_at: Instant::ZERO,
            names: Vec::new(),
            machines: Vec::new(),
            jobs: Vec::new(),
            releases: BTreeMap::new(),
            unreachable: Vec::new(),
            sync_ms: 0,
            culprits: Vec::new(),
            rules: Rules {
                settles_at: Instant::ZERO,
                quiet_ms: 20_000,
                errors_max: u64::MAX,
                lost_max: 0,
                requirements: vec![Requirement::Replicas],
                checks: Vec::new(),
                second_fault: Vec::new(),
            },
        }
    }

    pub(super) fn parse(text: &str, twist: Option<&str>) -> Result<Self, FileError> {
        Self::parse_with_ports(text, twist, &PortMap::IDENTITY)
    }

    pub(super) fn parse_with_ports(
        text: &str,
        twist: Option<&str>,
        ports: &PortMap,
    ) -> Result<Self, FileError> {
        let mut script = Self::new(world_rows::empty_plan());
        for (line, row) in (1..).zip(ports.apply(text).lines()) {
            let row = row.split(" #").next().unwrap_or_default().trim();
            let words: Vec<&str> = row.split_whitespace().collect();
            if let ["twist", name] = words[..] {
                script.twists.push(name.into());
            } else if !row.is_empty()
                && !row.starts_with('#')
                && script.twists.last().is_none_or(|name| Some(name.as_str()) == twist)
            {
                script.parse_row(&words).map_err(|error| FileError::at(line, error))?;
                // A `cluster` row creates ports that are not in the text.
                if row.starts_with("cluster") {
                    script.plan.nodes.iter_mut().for_each(|node| node.port = ports.map(node.port));
                }
            }
        }
        script.faults.sort_by_key(|fault| fault.at);
        script.validate(twist).map_err(FileError::new)?;
        Ok(script)
    }

    /// The simulated host with this port.
    #[must_use]
    pub fn host(&self, port: u16) -> Option<HostIdx> {
        action::host_by_port(&self.plan, port)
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
    pub fn is_unreachable(&self, port: u16, now: Instant) -> bool {
        self.unreachable.iter().any(|(unreachable, until)| *unreachable == port && now < *until)
    }

    fn validate(&self, twist: Option<&str>) -> Result<(), ParseError> {
        if let Some(name) = twist.filter(|name| self.twists.iter().all(|known| known != name)) {
            return Err(ParseError::UnknownTwist { name: name.into(), known: self.twists.clone() });
        }
        if !(1..=SERVERS_MAX).contains(&self.plan.nodes.len()) {
            return Err(ParseError::ServerCount);
        }
        if !(1..=ALERT_MAX_MS).contains(&self.alert_at.as_millis()) {
            return Err(ParseError::AlertTime);
        }
        Ok(())
    }

    fn parse_row(&mut self, words: &[&str]) -> Result<(), ParseError> {
        match *words {
            ["level", n] => self.level = parse_number(n)?,
            ["minutes", n] => self.minutes = parse_number(n)?,
            ["after", ref ids @ ..] => self.lessons = ids.iter().map(|id| (*id).into()).collect(),
            ["explained", "in", id] => self.explained_in = Some(id.into()),
            ["ports", "stay"] => self.shuffles_ports = false,
            ["causes", "by", "seed"] => self.seed_picks_cause = true,
            ["machine", name, ref ports @ ..] if !ports.is_empty() => {
                let mut ports = self.parse_ports(ports)?;
                ports.sort_unstable();
                self.machines.push(Machine { name: name.into(), ports });
            }
            ["look", "at", ref ports @ ..] => self.culprits = self.parse_ports(ports)?,
            ["open", time] => self.alert_at = parse_instant(time)?,
            ["at", time, ref action @ ..] => self.add_fault(parse_instant(time)?, action, None)?,
            ["job", name, "every", every, "from", from, ref action @ ..] => {
                let every =
                    usize::try_from(parse_duration_ms(every)?).ok().filter(|every| *every >= 1000);
                let every = every.ok_or(ParseError::JobTooFrequent)?;
                for at in (parse_duration_ms(from)?..END_MS).step_by(every) {
                    self.add_fault(Instant::from_millis(at), action, Some(name))?;
                }
            }
            ["release", name, ref line @ ..] => {
                let operations = self.parse_operations(line)?;
                self.releases.entry(name.into()).or_default().extend(operations);
            }
            ["cron", name, ref description @ ..] => {
                self.jobs.push(Job { name: name.into(), description: description.join(" ") });
            }
            ["away", port, "until", time] => {
                let until = if time == "never" { Instant::NEVER } else { parse_instant(time)? };
                let port = self.parse_port(port)?;
                self.unreachable.retain(|(known, _)| *known != port);
                self.unreachable.push((port, until));
            }
            ["sync", "takes", time] => {
                self.sync_ms = Some(parse_duration_ms(time)?)
                    .filter(|ms| *ms <= SYNC_MAX_MS)
                    .ok_or(ParseError::SyncTooLong)?;
            }
            ["needs", ref args @ ..] => self.parse_requirement(args)?,
            ["settles" | "quiet" | "allow" | "judge" | "again", ..] => self.parse_rule(words)?,
            _ => world_rows::parse_row(&mut self.plan, words).ok_or(ParseError::UnknownRow)?,
        }
        Ok(())
    }

    fn parse_rule(&mut self, words: &[&str]) -> Result<(), ParseError> {
        match *words {
            ["settles", time] => self.rules.settles_at = parse_instant(time)?,
            ["quiet", time] => self.rules.quiet_ms = parse_duration_ms(time)?.min(ALERT_MAX_MS),
            ["allow", n, "errors"] => self.rules.errors_max = parse_number(n)?,
            ["allow", n, "lost"] => self.rules.lost_max = parse_number(n)?,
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
            ["again", "none"] => self.rules.second_fault.clear(),
            ["again", time, ref args @ ..] => {
                let targets = match *args {
                    ["kill", "fullest"] => vec![FaultTarget::MachineWithMostMasters],
                    ["kill", "owner", slot] => {
                        vec![FaultTarget::SlotOwner(
                            Slot::new(parse_number(slot)?).ok_or(ParseError::InvalidSlot)?,
                        )]
                    }
                    _ => self.parse_actions(args)?.into_iter().map(FaultTarget::Action).collect(),
                };
                let delay = parse_duration_ms(time)?;
                self.rules.second_fault.extend(targets.into_iter().map(|target| (delay, target)));
            }
            _ => return Err(ParseError::UnknownRow),
        }
        Ok(())
    }

    fn parse_requirement(&mut self, words: &[&str]) -> Result<(), ParseError> {
        let directive = |name: &str| {
            config::find(name)
                .map(|_| name.to_owned())
                .ok_or_else(|| ParseError::UnknownDirective(name.into()))
        };
        let requirement = match *words {
            ["no", "replicas"] => {
                self.rules.requirements.retain(|requirement| *requirement != Requirement::Replicas);
                return Ok(());
            }
            ["restarts"] => Requirement::Restarts,
            ["same", name] => Requirement::SameValue(directive(name)?),
            ["written", name] => Requirement::Persisted(directive(name)?),
            ["job", name] => Requirement::Job(name.into()),
            _ => return Err(ParseError::UnknownRequirement),
        };
        self.rules.requirements.push(requirement);
        Ok(())
    }

    fn add_fault(
        &mut self,
        at: Instant,
        action: &[&str],
        job: Option<&str>,
    ) -> Result<(), ParseError> {
        for operation in self.parse_operations(action)? {
            self.faults.push(Fault { at, operation, job: job.map(Into::into) });
        }
        Ok(())
    }

    fn parse_actions(&self, words: &[&str]) -> Result<Vec<Action>, ParseError> {
        let to_action =
            |it: &Operation| it.as_action().cloned().ok_or(ParseError::LessonOnlyAction);
        self.parse_operations(words)?.iter().map(to_action).collect()
    }

    fn parse_operations(&self, words: &[&str]) -> Result<Vec<Operation>, ParseError> {
        match action::parse(&words.join(" "), &self.plan, &Inputs::new())? {
            LessonAction::World(actions) => Ok(actions.into_iter().map(Into::into).collect()),
            LessonAction::Operations(operations) => Ok(operations),
            LessonAction::Move(..)
            | LessonAction::Say { .. }
            | LessonAction::Wait(_)
            | LessonAction::BeginAgain => Err(ParseError::LessonOnlyAction),
        }
    }

    fn parse_ports(&self, ports: &[&str]) -> Result<Vec<u16>, ParseError> {
        ports.iter().map(|port| self.parse_port(port)).collect()
    }

    fn parse_port(&self, port: &str) -> Result<u16, ParseError> {
        let known = port.parse().ok().filter(|port| self.host(*port).is_some());
        known.ok_or_else(|| ParseError::UnknownPort(port.into()))
    }
}

fn parse_number<T: std::str::FromStr>(text: &str) -> Result<T, ParseError> {
    text.parse().map_err(|_| ParseError::InvalidNumber(text.into()))
}

fn parse_instant(text: &str) -> Result<Instant, ParseError> {
    parse_duration_ms(text).map(Instant::from_millis)
}

/// `5m`, `90s` or `100ms`
pub(super) fn parse_duration_ms(text: &str) -> Result<u64, ParseError> {
    let minutes = text.strip_suffix('m').and_then(|n| n.parse::<u16>().ok());
    let ms = minutes
        .map(|n| u64::from(n) * 60_000)
        .or(action::micros(text).map(|us| u64::from(us / 1000)));
    ms.filter(|ms| *ms <= END_MS).ok_or_else(|| ParseError::InvalidTime(text.into()))
}
