//! How does an incident stand on the stage, and what is its reader told about it?

use serde::{Deserialize, Serialize};
use slotscope_core::{
    bus::NodeFlags,
    epoch::Epoch,
    id::NodeId,
    sim::{Action, HostIdx, Known, NetPlan, NodePlan, Plan, Runs, TimedAction},
    time::Instant,
};

use super::{Fault, Incident, Kind, Provenance, Server};
use crate::{Lang, Situation, diagnose::messages::MESSAGES, i18n::Args};

/// The run opens here: the servers have met, and the application is writing.
const OPENS_MS: u64 = 5000;
/// The first fault falls here, so that something that the reader does before has time to work.
const FAULT_MS: u64 = 10_000;
/// Bus ports are 10000 above.
const PORT_MAX: u16 = 55_535;
/// The ports of servers whose own cannot be used begin here.
const FIRST_PORT: u16 = 7000;
/// So many characters of a name have room below its server.
const LABEL_CHARS: usize = 21;

/// An incident for the Lab, in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replay {
    /// The cluster, with the faults planned.
    pub situation: Situation,
    /// Who is who, and what happened.
    pub facts: Vec<Fact>,
}

/// A sentence about the incident.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fact {
    /// Whether the logs show it; otherwise it is guessed.
    pub is_known: bool,
    /// The words.
    pub text: String,
}

impl Incident {
    /// The situation and its facts, in the language with this tag.
    #[must_use]
    pub fn replay(&self, lang: Lang) -> Replay {
        let teller = Narrator { incident: self, lang, ports: ports(&self.servers) };
        let journal = self.journal();
        let last = journal.last().map_or(Instant::ZERO, |entry| entry.at);
        let situation = Situation {
            id: "incident".into(),
            title: teller.format("incident-title", &[]),
            story: teller.story(),
            watch: String::new(),
            question: teller.advice(),
            versions: Vec::new(),
            plan: teller.plan(),
            journal,
            at: Instant::from_millis(OPENS_MS),
            ends: last.plus_ms(3 * self.timeout_ms),
            about: None,
            rule: None,
            beside: None,
        };
        Replay { situation, facts: [teller.cast(), teller.course()].concat() }
    }

    fn journal(&self) -> Vec<TimedAction> {
        let mut journal = Vec::new();
        for fault in &self.faults {
            let (at, who) = (Instant::from_millis(FAULT_MS + fault.after_ms), host(fault.server));
            let others = || (0..self.servers.len()).map(host).filter(|other| *other != who);
            let both_ways = |deed: fn(HostIdx, HostIdx) -> Action| {
                others().flat_map(|other| [deed(who, other), deed(other, who)]).collect()
            };
            let is_only_cut =
                self.faults.iter().filter(|one| one.kind == Kind::CutOff).count() == 1;
            let (does, undoes): (Vec<Action>, Vec<Action>) = match fault.kind {
                Kind::Died | Kind::Stopped => (vec![Action::Kill(who)], vec![Action::Restart(who)]),
                Kind::Froze => (vec![Action::Freeze(who)], vec![Action::Thaw(who)]),
                Kind::CutOff if is_only_cut => (
                    vec![Action::Partition(vec![others().collect(), vec![who]])],
                    vec![Action::Heal],
                ),
                // There is one wall, and these have their own times.
                Kind::CutOff => (both_ways(Action::Cut), both_ways(Action::Join)),
                Kind::Asked(how) => {
                    let words = ["CLUSTER", "FAILOVER"].into_iter().chain(how).map(Into::into);
                    (vec![Action::Command(who, words.collect())], Vec::new())
                }
            };
            journal.extend(does.into_iter().map(|action| TimedAction { at, action }));
            if let Some(at) = fault.back_ms.map(|ms| at.plus_ms(ms)) {
                journal.extend(undoes.into_iter().map(|action| TimedAction { at, action }));
            }
        }
        journal.sort_by_key(|entry| entry.at);
        journal
    }
}

/// An incident, its reader's language, and the ports of its servers on the stage.
struct Narrator<'a> {
    incident: &'a Incident,
    lang: Lang,
    ports: Vec<u16>,
}

impl Narrator<'_> {
    fn format(&self, id: &str, args: &Args<'_>) -> String {
        MESSAGES.format(self.lang, id, args)
    }

    fn port(&self, place: usize) -> String {
        self.ports[place].to_string()
    }

    fn masters(&self) -> usize {
        self.incident.servers.iter().filter(|server| server.master.is_none()).count()
    }

    fn plan(&self) -> Plan {
        let mut plan = Plan::cluster(1, host(self.masters()).0, 0);
        let node = |(place, server): (usize, &Server)| {
            let id = server.id.as_ref().and_then(|id| NodeId::from_bytes(id.as_bytes())?.packed());
            let shard = host(server.master.unwrap_or(place)).0;
            let known = Known {
                id: id.unwrap_or([u8::try_from(place + 1).unwrap_or_default(); 20]),
                flags: if server.master.is_some() { NodeFlags::REPLICA } else { NodeFlags::MASTER },
                epoch: Epoch(u64::from(shard) + 1),
                name: self.label(place),
                ..Known::default()
            };
            NodePlan {
                port: self.ports[place],
                slots: plan.nodes.get(place).map(|master| master.slots.clone()).unwrap_or_default(),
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

    /// What stands below a server: what the logs call it, unless its port says as much.
    fn label(&self, place: usize) -> String {
        let server = &self.incident.servers[place];
        if server.name.is_empty() {
            return self.format("incident-guessed-label", &[]);
        }
        if server.port == Some(self.ports[place]) && server.name.contains(&self.port(place)) {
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

    /// What to try with the tools of the Lab.
    fn advice(&self) -> String {
        let Incident { servers, faults, .. } = self.incident;
        let failures = || faults.iter().filter(|fault| !matches!(fault.kind, Kind::Asked(_)));
        let is_struck = |place: usize| failures().any(|fault| fault.server == place);
        let struck: Vec<&Fault> =
            failures().filter(|it| servers[it.server].master.is_none()).collect();
        let heir = |master: usize| {
            (0..servers.len()).find(|at| servers[*at].master == Some(master) && !is_struck(*at))
        };
        let bare = struck.iter().find(|fault| heir(fault.server).is_none());
        let (name, place) = match (struck.first(), bare) {
            (None, _) => ("incident-try-anything", 0),
            (_, Some(fault)) => ("incident-try-replica", fault.server),
            _ if struck.len() * 2 >= self.masters() => ("incident-try-majority", 0),
            (Some(fault), None) => match fault.kind {
                Kind::Stopped => {
                    ("incident-try-manual-failover", heir(fault.server).unwrap_or_default())
                }
                Kind::Froze | Kind::CutOff if fault.back_ms.is_some() => {
                    ("incident-try-longer-timeout", 0)
                }
                Kind::Died | Kind::Froze | Kind::CutOff | Kind::Asked(_) => {
                    ("incident-try-shorter-timeout", 0)
                }
            },
        };
        self.format(name, &[("who", &self.port(place))])
    }

    /// Who is who.
    fn cast(&self) -> Vec<Fact> {
        let fact = |(place, server): (usize, &Server)| {
            let message =
                if server.master.is_some() { "incident-replica" } else { "incident-master" };
            let attribute = match (server.name.is_empty(), server.is_placed) {
                (true, false) => "added",
                (true, true) => "unnamed",
                (false, _) if server.name == self.port(place) => "same-name",
                (false, _) => "named",
            };
            let (who, master) = (self.port(place), self.port(server.master.unwrap_or(place)));
            let args: &Args<'_> = &[("who", &who), ("name", &server.name), ("master", &master)];
            Fact {
                is_known: server.is_placed,
                text: self.format(&format!("{message}.{attribute}"), args),
            }
        };
        self.incident.servers.iter().enumerate().map(fact).collect()
    }

    /// What happened, and what the stage assumes.
    fn course(&self) -> Vec<Fact> {
        let incident = self.incident;
        let mut facts = Vec::new();
        let mut tell = |is_known: bool, name: &str, args: &Args<'_>| {
            facts.push(Fact { is_known, text: self.format(name, args) });
        };
        let time = |shown: &str| if shown.is_empty() { "?".to_owned() } else { shown.to_owned() };
        for fault in &incident.faults {
            let (who, is_known) = (self.port(fault.server), fault.sure == Provenance::Known);
            let name = format!(
                "{}.{}",
                fault_message(fault.kind),
                if is_known { "known" } else { "guessed" }
            );
            let how = match fault.kind {
                Kind::Asked(Some(how)) => format!("CLUSTER FAILOVER {how}"),
                _ => "CLUSTER FAILOVER".into(),
            };
            tell(
                is_known,
                &name,
                &[("who", &who), ("time", &time(&fault.shown)), ("command", &how)],
            );
            if let Some(ms) = fault.back_ms {
                // Its return is in the logs; how long it was away only if its end is, too.
                let is_timed = is_known && incident.noticed_ms.is_some();
                tell(is_timed, "incident-returned", &[("who", &who), ("seconds", &seconds(ms))]);
            }
        }
        for (place, shown) in &incident.winners {
            let is_known = incident.servers[*place].is_placed;
            tell(
                is_known,
                "incident-promoted",
                &[("who", &self.port(*place)), ("time", &time(shown))],
            );
            let master = incident.servers[*place].master;
            let rivals = incident.servers.iter().filter(|server| server.master == master).count();
            if rivals > 1 && !incident.faults.iter().any(|fault| fault.server == *place) {
                tell(false, "incident-other-may-win", &[("who", &self.port(*place))]);
            }
        }
        if incident.winners.is_empty() {
            tell(true, "incident-no-promotion", &[]);
        }
        let timeout = incident.timeout_ms;
        match incident.noticed_ms {
            Some(ms) => {
                tell(false, "incident-timeout", &[("ms", &timeout), ("seconds", &seconds(ms))]);
            }
            None => tell(false, "incident-timeout-default", &[("ms", &timeout)]),
        }
        tell(false, "incident-assumptions", &[("masters", &self.masters())]);
        if incident.others > 0 {
            tell(true, "incident-more-in-logs", &[("n", &incident.others)]);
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

fn host(place: usize) -> HostIdx {
    HostIdx(u16::try_from(place).unwrap_or(u16::MAX))
}

/// With one decimal, unless that is 0.
fn seconds(ms: u64) -> String {
    match (ms / 1000, ms % 1000 / 100) {
        (whole, 0) => whole.to_string(),
        (whole, tenths) => format!("{whole}.{tenths}"),
    }
}

const fn fault_message(kind: Kind) -> &'static str {
    match kind {
        Kind::Died => "incident-killed",
        Kind::Stopped => "incident-shutdown",
        Kind::CutOff => "incident-isolated",
        Kind::Froze => "incident-frozen",
        Kind::Asked(_) => "incident-manual-failover",
    }
}
