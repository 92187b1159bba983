//! Turns an incident into a situation for the Lab, and describes it.

use serde::{Deserialize, Serialize};
use slotscope_core::{
    bus::NodeFlags,
    epoch::Epoch,
    id::NodeId,
    sim::{Action, HostIdx, Known, NetPlan, NodePlan, Plan, Runs, TimedOperation},
    time::Instant,
};

use super::{Fault, FaultKind, Incident, Provenance, Server};
use crate::{Lang, Situation, diagnose::messages::MESSAGES, i18n::Args};

/// The replay opens at this time, when the servers have met and the application is writing.
const OPENS_MS: u64 = 5000;
/// The time of the first fault. It leaves time for a change by the user to take effect.
const FAULT_MS: u64 = 10_000;
/// The bus port is 10000 higher, and must be valid too.
const PORT_MAX: u16 = 55_535;
/// The first port for servers whose real port cannot be used.
const FIRST_PORT: u16 = 7000;
/// This many characters of a name fit below a server in the picture.
const LABEL_CHARS: usize = 21;

/// An incident for the Lab, in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replay {
    /// The cluster, with the faults planned.
    pub situation: Situation,
    /// The servers, and what happened to them.
    pub facts: Vec<Fact>,
}

/// A sentence about the incident.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fact {
    /// Whether the logs show it; otherwise it is guessed.
    pub is_known: bool,
    /// The translated sentence.
    pub text: String,
}

impl Incident {
    /// The situation and its facts, in `lang`.
    #[must_use]
    pub fn replay(&self, lang: Lang) -> Replay {
        let narrator = Narrator { incident: self, lang, ports: ports(&self.servers) };
        let journal = self.journal();
        let last = journal.last().map_or(Instant::ZERO, |entry| entry.at);
        let situation = Situation {
            id: "incident".into(),
            topic: None,
            kind: crate::lesson::SituationKind::Watch,
            lesson: None,
            snapshot: crate::snapshot::ClusterSnapshot::default(),
            title: narrator.format("incident-title", &[]),
            story: narrator.story(),
            watch: String::new(),
            question: narrator.advice(),
            versions: Vec::new(),
            plan: narrator.plan(),
            journal,
            at: Instant::from_millis(OPENS_MS),
            ends_at: last.plus_ms(3 * self.timeout_ms),
            about: None,
            guard_demo: None,
            compared_version: None,
        };
        Replay { situation, facts: [narrator.server_facts(), narrator.event_facts()].concat() }
    }

    fn journal(&self) -> Vec<TimedOperation> {
        let mut journal = Vec::new();
        for fault in &self.faults {
            let (at, who) = (Instant::from_millis(FAULT_MS + fault.after_ms), host(fault.server));
            let others = || (0..self.servers.len()).map(host).filter(|other| *other != who);
            let both_ways = |link_action: fn(HostIdx, HostIdx) -> Action| {
                others()
                    .flat_map(|other| [link_action(who, other), link_action(other, who)])
                    .collect()
            };
            let is_only_cut =
                self.faults.iter().filter(|one| one.kind == FaultKind::Isolated).count() == 1;
            let (inject, recover): (Vec<Action>, Vec<Action>) = match fault.kind {
                FaultKind::Killed | FaultKind::Shutdown => {
                    (vec![Action::Kill(who)], vec![Action::Restart(who)])
                }
                FaultKind::Frozen => (vec![Action::Freeze(who)], vec![Action::Thaw(who)]),
                FaultKind::Isolated if is_only_cut => (
                    vec![Action::Partition(vec![others().collect(), vec![who]])],
                    vec![Action::Heal],
                ),
                // There can be only one partition, so servers that are isolated at different times
                // have their links cut.
                FaultKind::Isolated => (both_ways(Action::Cut), both_ways(Action::Join)),
                FaultKind::ManualFailover(option) => {
                    let args = ["CLUSTER", "FAILOVER"].into_iter().chain(option).map(Into::into);
                    (vec![Action::Command(who, args.collect())], Vec::new())
                }
            };
            journal.extend(inject.into_iter().map(|action| TimedOperation::new(at, action)));
            if let Some(at) = fault.back_ms.map(|ms| at.plus_ms(ms)) {
                journal.extend(recover.into_iter().map(|action| TimedOperation::new(at, action)));
            }
        }
        journal.sort_by_key(|entry| entry.at);
        journal
    }
}

/// An incident, with the language and the simulated ports in which it is described.
struct Narrator<'a> {
    incident: &'a Incident,
    lang: Lang,
    ports: Vec<u16>,
}

impl Narrator<'_> {
    fn format(&self, id: &str, args: &Args<'_>) -> String {
        MESSAGES.format(self.lang, id, args)
    }

    fn port(&self, index: usize) -> String {
        self.ports[index].to_string()
    }

    fn masters(&self) -> usize {
        self.incident.servers.iter().filter(|server| server.master.is_none()).count()
    }

    fn plan(&self) -> Plan {
        let mut plan = Plan::cluster(1, host(self.masters()).0, 0);
        let node = |(index, server): (usize, &Server)| {
            let id = server.id.as_ref().and_then(|id| NodeId::from_bytes(id.as_bytes())?.packed());
            let shard = host(server.master.unwrap_or(index)).0;
            let known = Known {
                id: id.unwrap_or([u8::try_from(index + 1).unwrap_or_default(); 20]),
                flags: if server.master.is_some() { NodeFlags::REPLICA } else { NodeFlags::MASTER },
                epoch: Epoch(u64::from(shard) + 1),
                name: self.label(index),
                ..Known::default()
            };
            NodePlan {
                port: self.ports[index],
                slots: plan.nodes.get(index).map(|master| master.slots.clone()).unwrap_or_default(),
                master: server.master.map(host),
                runs: Runs::Known(Box::new(known)),
            }
        };
        plan.nodes = self.incident.servers.iter().enumerate().map(node).collect();
        let config = [
            ("cluster-node-timeout", self.incident.timeout_ms.to_string()),
            ("appendonly", "yes".into()),
        ];
        plan.config = config.map(|(name, value)| (name.into(), value)).into();
        // As everywhere in the Lab: slow enough that messages can be seen.
        plan.net = NetPlan { latency_us: 20_000, jitter_us: 10_000 };
        plan
    }

    /// The label below a server: its name in the logs, unless the port already identifies it.
    fn label(&self, index: usize) -> String {
        let server = &self.incident.servers[index];
        if server.name.is_empty() {
            return self.format("incident-guessed-label", &[]);
        }
        if server.port == Some(self.ports[index]) && server.name.contains(&self.port(index)) {
            return String::new();
        }
        // Names of pods differ at their ends.
        server.name.chars().skip(server.name.chars().count().saturating_sub(LABEL_CHARS)).collect()
    }

    fn story(&self) -> String {
        let faults = &self.incident.faults;
        let Some(first) = faults.first() else { return String::new() };
        let at_once =
            faults.iter().filter(|fault| fault.kind == first.kind && fault.after_ms < 1000);
        let ports = at_once.map(|fault| self.port(fault.server));
        let join = |list, item| self.format("list-comma", &[("list", &list), ("item", &item)]);
        let who = ports.reduce(join).unwrap_or_default();
        let name = format!("{}.story", fault_message(first.kind));
        self.format(&name, &[("who", &who), ("seconds", &seconds(FAULT_MS))])
    }

    /// Suggests an experiment in the Lab.
    fn advice(&self) -> String {
        let Incident { servers, faults, .. } = self.incident;
        let failures =
            || faults.iter().filter(|fault| !matches!(fault.kind, FaultKind::ManualFailover(_)));
        let has_failed = |index: usize| failures().any(|fault| fault.server == index);
        let failed_masters: Vec<&Fault> =
            failures().filter(|it| servers[it.server].master.is_none()).collect();
        let successor = |master: usize| {
            (0..servers.len()).find(|at| servers[*at].master == Some(master) && !has_failed(*at))
        };
        let unprotected = failed_masters.iter().find(|fault| successor(fault.server).is_none());
        let (name, index) = match (failed_masters.first(), unprotected) {
            (None, _) => ("incident-try-anything", 0),
            (_, Some(fault)) => ("incident-try-replica", fault.server),
            _ if failed_masters.len() * 2 >= self.masters() => ("incident-try-majority", 0),
            (Some(fault), None) => match fault.kind {
                FaultKind::Shutdown => {
                    ("incident-try-manual-failover", successor(fault.server).unwrap_or_default())
                }
                FaultKind::Frozen | FaultKind::Isolated if fault.back_ms.is_some() => {
                    ("incident-try-longer-timeout", 0)
                }
                FaultKind::Killed
                | FaultKind::Frozen
                | FaultKind::Isolated
                | FaultKind::ManualFailover(_) => ("incident-try-shorter-timeout", 0),
            },
        };
        self.format(name, &[("who", &self.port(index))])
    }

    /// One fact for each server.
    fn server_facts(&self) -> Vec<Fact> {
        let fact = |(index, server): (usize, &Server)| {
            let message =
                if server.master.is_some() { "incident-replica" } else { "incident-master" };
            let attribute = match (server.name.is_empty(), server.is_role_known) {
                (true, false) => "added",
                (true, true) => "unnamed",
                (false, _) if server.name == self.port(index) => "same-name",
                (false, _) => "named",
            };
            let (who, master) = (self.port(index), self.port(server.master.unwrap_or(index)));
            let args: &Args<'_> = &[("who", &who), ("name", &server.name), ("master", &master)];
            Fact {
                is_known: server.is_role_known,
                text: self.format(&format!("{message}.{attribute}"), args),
            }
        };
        self.incident.servers.iter().enumerate().map(fact).collect()
    }

    /// Facts about what happened, and about the assumptions of the replay.
    fn event_facts(&self) -> Vec<Fact> {
        let incident = self.incident;
        let mut facts = Vec::new();
        let mut add_fact = |is_known: bool, name: &str, args: &Args<'_>| {
            facts.push(Fact { is_known, text: self.format(name, args) });
        };
        let time = |time_of_day: &str| {
            if time_of_day.is_empty() { "?".to_owned() } else { time_of_day.to_owned() }
        };
        for fault in &incident.faults {
            let (who, is_known) = (self.port(fault.server), fault.provenance == Provenance::Known);
            let name = format!(
                "{}.{}",
                fault_message(fault.kind),
                if is_known { "known" } else { "guessed" }
            );
            let option = match fault.kind {
                FaultKind::ManualFailover(Some(option)) => format!("CLUSTER FAILOVER {option}"),
                _ => "CLUSTER FAILOVER".into(),
            };
            add_fact(
                is_known,
                &name,
                &[("who", &who), ("time", &time(&fault.time_of_day)), ("command", &option)],
            );
            if let Some(ms) = fault.back_ms {
                // The logs show the return. The duration is known only if they also show the
                // failure.
                let is_timed = is_known && incident.noticed_ms.is_some();
                add_fact(
                    is_timed,
                    "incident-returned",
                    &[("who", &who), ("seconds", &seconds(ms))],
                );
            }
        }
        for (index, time_of_day) in &incident.winners {
            let is_known = incident.servers[*index].is_role_known;
            add_fact(
                is_known,
                "incident-promoted",
                &[("who", &self.port(*index)), ("time", &time(time_of_day))],
            );
            let master = incident.servers[*index].master;
            let rivals = incident.servers.iter().filter(|server| server.master == master).count();
            if rivals > 1 && !incident.faults.iter().any(|fault| fault.server == *index) {
                add_fact(false, "incident-other-may-win", &[("who", &self.port(*index))]);
            }
        }
        if incident.winners.is_empty() {
            add_fact(true, "incident-no-promotion", &[]);
        }
        let timeout = incident.timeout_ms;
        match incident.noticed_ms {
            Some(ms) => {
                add_fact(false, "incident-timeout", &[("ms", &timeout), ("seconds", &seconds(ms))]);
            }
            None => add_fact(false, "incident-timeout-default", &[("ms", &timeout)]),
        }
        add_fact(false, "incident-assumptions", &[("masters", &self.masters())]);
        if incident.others > 0 {
            add_fact(true, "incident-more-in-logs", &[("n", &incident.others)]);
        }
        facts
    }
}

/// The servers' own ports if they differ; otherwise, and for those without one, numbers from 7000.
fn ports(servers: &[Server]) -> Vec<u16> {
    let own: Vec<u16> = servers.iter().filter_map(|server| server.port).collect();
    let fit =
        own.iter().enumerate().all(|(at, port)| *port <= PORT_MAX && !own[..at].contains(port));
    let mut free = (FIRST_PORT..).filter(|port| !fit || !own.contains(port));
    let port = |server: &Server| server.port.filter(|_| fit).or_else(|| free.next());
    servers.iter().filter_map(port).collect()
}

fn host(index: usize) -> HostIdx {
    HostIdx(u16::try_from(index).unwrap_or(u16::MAX))
}

/// With one decimal, unless that is 0.
fn seconds(ms: u64) -> String {
    match (ms / 1000, ms % 1000 / 100) {
        (whole, 0) => whole.to_string(),
        (whole, tenths) => format!("{whole}.{tenths}"),
    }
}

const fn fault_message(kind: FaultKind) -> &'static str {
    match kind {
        FaultKind::Killed => "incident-killed",
        FaultKind::Shutdown => "incident-shutdown",
        FaultKind::Isolated => "incident-isolated",
        FaultKind::Frozen => "incident-frozen",
        FaultKind::ManualFailover(_) => "incident-manual-failover",
    }
}
