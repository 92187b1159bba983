//! Judges a repair by the state of the cluster and the impact on clients, never by the typed
//! commands.
//!
//! The judge checks that the cluster serves without errors, how many writes failed, how many were
//! lost, whether the cause is fixed, and whether the cluster survives a second fault. Simulated and
//! real drills supply the same [`Findings`].

use slotscope_core::{
    node::{MasterLink, Snapshot},
    slot::{SLOTS, Slot, SlotSet},
};

use super::{Drill, Machine, Messages, Requirement, Rules};

/// A killed master loses the writes that it has not replicated yet. This many are unavoidable.
const IN_FLIGHT_MAX: u64 = 3;
/// A failover that takes longer has a node timeout that is far above Redis' own 15 seconds.
const FAILOVER_MAX_S: u64 = 60;

/// The impact of an incident on the applications.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClientImpact {
    /// Writes that failed.
    pub errors: u64,
    /// Seconds in which at least one write failed.
    pub bad_seconds: u64,
    /// Acknowledged writes that were lost.
    pub lost: u64,
    /// Reads that missed an acknowledged write of another application.
    pub stale: u64,
}

/// The state of one server after the quiet period.
#[derive(Clone, Debug)]
pub struct Server {
    /// Its port.
    pub port: u16,
    /// Its view of the cluster; `None` if it is not running.
    pub view: Option<Snapshot>,
    /// Whether its machine cannot be reached.
    pub is_unreachable: bool,
    /// Whether it was started since the alert.
    pub was_started: bool,
    /// Keys that it stores as a master, in slots that it neither owns nor imports: no client finds them.
    pub orphaned_keys: u64,
    /// The directives that [`Rules::directives`] names.
    pub settings: Vec<Setting>,
}

/// One directive of one server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// Its name.
    pub name: String,
    /// The current value, or the value in the file while the server is down.
    pub current: String,
    /// The value in the configuration file.
    pub on_disk: String,
}

/// The result of the second fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SecondFault {
    /// The impact on the applications.
    pub impact: ClientImpact,
    /// Whether the cluster recovered by itself.
    pub has_recovered: bool,
}

/// The judge's observations after the user has closed the alert.
#[derive(Clone, Debug, Default)]
pub struct Findings {
    /// The impact since the alert.
    pub impact: ClientImpact,
    /// Writes that failed in the quiet period. If there are any, a second period is watched.
    pub late_errors: u64,
    /// The last error in the second quiet period.
    pub failing: Option<String>,
    /// All servers.
    pub servers: Vec<Server>,
    /// The jobs that were stopped.
    pub stopped_jobs: Vec<String>,
    /// The drill's own checks that do not hold, in the story's words.
    pub unmet: Vec<String>,
    /// `None` if the drill has no second fault, or the first one is not over.
    pub second_fault: Option<SecondFault>,
    /// Whether the user has inspected the cluster at all.
    pub has_looked: bool,
}

/// The result, from best to worst.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize,
)]
pub enum Verdict {
    /// The repair has no flaw.
    Quiet,
    /// The repair holds, but it cost more than necessary.
    Holds,
    /// The repair holds, but acknowledged writes were lost needlessly.
    Lost,
    /// The cluster is not repaired, or will fail again.
    Unresolved,
}

/// A shortcoming of a repair.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Flaw {
    /// Writes keep failing, with this error.
    Failing(String),
    /// This many slots have no running master.
    Uncovered(u16),
    /// This slot is still migrating or importing.
    OpenSlot(Slot),
    /// These servers were not restarted.
    NotRestarted(Vec<u16>),
    /// This server's value for this directive differs from that of the others.
    Differs(u16, String),
    /// These servers will forget this directive at their next start.
    NotPersisted(Vec<u16>, String),
    /// The drill's check with this wording failed.
    Unmet(String),
    /// Writes still fail this many seconds after the second fault.
    SecondFaultOutage(u64),
    /// The second fault lost this many acknowledged writes.
    SecondFaultLoss(u64),
    /// This many acknowledged writes were lost, more than the drill allows.
    Lost(u64),
    /// This master has no replica with a working link.
    NoReplica(u16),
    /// This replica's link is down, but its master has another replica.
    NoLink(u16),
    /// The cluster took this many seconds to recover from the second fault.
    SlowRecovery(u64),
    /// This server is not running, although it could be started.
    Stopped(u16),
    /// A replica that could be started is not running, and its master has no other working replica.
    LastReplicaStopped {
        /// The replica's port.
        replica: u16,
        /// The master's port.
        master: u16,
    },
    /// This server stores this many keys in slots that it does not own.
    Orphaned(u16, u64),
    /// This job is needed, and was stopped.
    JobStopped(String),
    /// This many writes failed after the alert was closed, and then the errors stopped.
    LateErrors(u64),
    /// This many writes failed, more than the drill allows.
    TooManyErrors(u64),
    /// The user closed the alert without inspecting the cluster.
    NotInspected,
}

/// A verdict with its reasons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Judgement {
    /// The flaws, worst first.
    pub flaws: Vec<Flaw>,
    lost: u64,
}

impl Rules {
    /// The directives that the judge asks each server for.
    pub fn directives(&self) -> impl Iterator<Item = &str> {
        self.requirements.iter().filter_map(|requirement| match requirement {
            Requirement::SameValue(name) | Requirement::Persisted(name) => Some(name.as_str()),
            Requirement::Replicas | Requirement::Restarts | Requirement::Job(_) => None,
        })
    }
}

impl Machine {
    /// The machine with the most masters. The first one wins a tie.
    #[must_use]
    pub fn with_most_masters<'a>(machines: &'a [Self], servers: &[Server]) -> Option<&'a Self> {
        let masters = |machine: &&Self| {
            servers
                .iter()
                .filter(|server| server.is_master() && machine.ports.contains(&server.port))
                .count()
        };
        machines.iter().rev().max_by_key(masters)
    }
}

impl Server {
    /// Whether the server is running and claims slots.
    #[must_use]
    pub fn is_master(&self) -> bool {
        self.view.as_ref().is_some_and(|view| !view.myself().slots.is_empty())
    }

    /// Whether the server claims or imports this slot.
    #[must_use]
    pub fn owns_or_imports(&self, slot: Slot) -> bool {
        self.view.as_ref().is_some_and(|view| {
            view.myself().slots.iter().any(|(first, last)| (*first..=*last).contains(&slot))
                || view.importing.iter().any(|(open, _)| *open == slot)
        })
    }

    /// Whether the server is running as a master, with or without slots.
    #[must_use]
    pub fn has_master_role(&self) -> bool {
        self.view.as_ref().is_some_and(|view| !view.myself().is_replica)
    }

    fn setting(&self, name: &str) -> Option<&Setting> {
        self.settings.iter().find(|setting| setting.name == name)
    }
}

impl Verdict {
    /// All verdicts, best first.
    pub const ALL: [Self; 4] = [Self::Quiet, Self::Holds, Self::Lost, Self::Unresolved];

    /// The inverse of [`Verdict::id`].
    #[must_use]
    pub fn from_id(id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|verdict| verdict.id() == id)
    }

    /// The name in run files and style sheets.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Quiet => "quiet",
            Self::Holds => "holds",
            Self::Lost => "lost",
            Self::Unresolved => "rings",
        }
    }

    /// The translated name.
    #[must_use]
    pub fn label(self, messages: Messages) -> String {
        messages.text(&format!("verdict-{}", self.id()))
    }
}

impl Flaw {
    /// The best verdict that a run with this flaw can get.
    #[must_use]
    pub const fn verdict(&self) -> Verdict {
        match self {
            Self::Failing(_)
            | Self::Uncovered(_)
            | Self::OpenSlot(_)
            | Self::NotRestarted(_)
            | Self::Differs(..)
            | Self::NotPersisted(..)
            | Self::Unmet(_)
            | Self::SecondFaultOutage(_)
            | Self::SecondFaultLoss(_) => Verdict::Unresolved,
            Self::Lost(_) => Verdict::Lost,
            Self::Orphaned(..)
            | Self::LastReplicaStopped { .. }
            | Self::NoReplica(_)
            | Self::NoLink(_)
            | Self::SlowRecovery(_)
            | Self::Stopped(_)
            | Self::JobStopped(_)
            | Self::LateErrors(_)
            | Self::TooManyErrors(_)
            | Self::NotInspected => Verdict::Holds,
        }
    }

    /// The name in run files and message IDs.
    #[must_use]
    pub const fn id(&self) -> &'static str {
        match self {
            Self::Failing(_) => "failing",
            Self::Uncovered(_) => "uncovered",
            Self::OpenSlot(_) => "open",
            Self::NotRestarted(_) => "not-restarted",
            Self::Differs(..) => "differs",
            Self::NotPersisted(..) => "unwritten",
            Self::Unmet(_) => "unmet",
            Self::SecondFaultOutage(_) => "again-down",
            Self::SlowRecovery(_) => "again-slow",
            Self::NoLink(_) => "no-link",
            Self::SecondFaultLoss(_) => "again-lost",
            Self::Lost(_) => "lost",
            Self::NoReplica(_) => "no-replica",
            Self::Stopped(_) | Self::LastReplicaStopped { .. } => "stopped",
            Self::Orphaned(..) => "orphaned",
            Self::JobStopped(_) => "job-stopped",
            Self::LateErrors(_) => "late",
            Self::TooManyErrors(_) => "slow",
            Self::NotInspected => "unseen",
        }
    }

    /// Describes the flaw in one sentence.
    #[must_use]
    pub fn describe(&self, messages: Messages) -> String {
        let id = format!("flaw-{}", self.id());
        match self {
            Self::Failing(name) | Self::Unmet(name) | Self::JobStopped(name) => {
                messages.format(&id, &[("name", name)])
            }
            Self::Uncovered(n) | Self::NoReplica(n) | Self::NoLink(n) | Self::Stopped(n) => {
                messages.count(&id, n)
            }
            Self::LastReplicaStopped { replica, master } => {
                messages.format("flaw-last-replica", &[("replica", replica), ("master", master)])
            }
            Self::Orphaned(port, keys) => messages.format(&id, &[("port", port), ("n", keys)]),
            Self::OpenSlot(slot) => messages.count(&id, slot),
            Self::NotRestarted(ports) => {
                messages.format(&id, &[("ports", &messages.join_names(ports))])
            }
            Self::Differs(port, name) => messages.format(&id, &[("ports", port), ("name", name)]),
            Self::NotPersisted(ports, name) => {
                messages.format(&id, &[("ports", &messages.join_names(ports)), ("name", name)])
            }
            Self::SecondFaultOutage(n)
            | Self::SlowRecovery(n)
            | Self::SecondFaultLoss(n)
            | Self::Lost(n)
            | Self::LateErrors(n)
            | Self::TooManyErrors(n) => messages.count(&id, n),
            Self::NotInspected => messages.text(&id),
        }
    }
}

impl Judgement {
    /// Applies the drill's rules to the findings.
    #[must_use]
    pub fn new(drill: &Drill, findings: &Findings) -> Self {
        let rules = &drill.script.rules;
        let mut flaws: Vec<Flaw> = findings.failing.iter().cloned().map(Flaw::Failing).collect();
        flaws.extend(slot_flaws(&findings.servers));
        flaws.extend(findings.unmet.iter().cloned().map(Flaw::Unmet));
        match findings.second_fault {
            Some(second_fault) if !second_fault.has_recovered => {
                flaws.push(Flaw::SecondFaultOutage(second_fault.impact.bad_seconds));
            }
            Some(second_fault) if second_fault.impact.lost > IN_FLIGHT_MAX => {
                flaws.push(Flaw::SecondFaultLoss(second_fault.impact.lost));
            }
            Some(second_fault) if second_fault.impact.bad_seconds > FAILOVER_MAX_S => {
                flaws.push(Flaw::SlowRecovery(second_fault.impact.bad_seconds));
            }
            Some(_) | None => {}
        }
        flaws.extend(
            (findings.impact.lost > rules.lost_max).then_some(Flaw::Lost(findings.impact.lost)),
        );
        let with_orphans = findings.servers.iter().filter(|server| server.orphaned_keys > 0);
        flaws.extend(with_orphans.map(|server| Flaw::Orphaned(server.port, server.orphaned_keys)));
        flaws.extend(
            rules
                .requirements
                .iter()
                .flat_map(|requirement| requirement_flaws(requirement, findings)),
        );
        let idle = findings
            .servers
            .iter()
            .filter(|server| server.view.is_none() && !server.is_unreachable);
        flaws.extend(idle.map(|server| stopped_flaw(server.port, &findings.servers)));
        if findings.failing.is_none() {
            flaws.extend(
                (findings.late_errors > 0).then_some(Flaw::LateErrors(findings.late_errors)),
            );
            flaws.extend(
                (findings.impact.errors > rules.errors_max)
                    .then_some(Flaw::TooManyErrors(findings.impact.errors)),
            );
        }
        if flaws.is_empty() && !findings.has_looked {
            flaws.push(Flaw::NotInspected);
        }
        flaws.sort_by_key(|flaw| std::cmp::Reverse(flaw.verdict()));
        Self { flaws, lost: findings.impact.lost }
    }

    /// The verdict, which the worst flaw decides.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        self.flaws.first().map_or(Verdict::Quiet, Flaw::verdict)
    }

    /// One sentence for each flaw, starting with the reason for the verdict.
    #[must_use]
    pub fn sentences(&self, messages: Messages) -> Vec<String> {
        if self.flaws.is_empty() {
            return vec![
                messages
                    .count(if self.lost == 0 { "flawless" } else { "loss-kept-down" }, self.lost),
            ];
        }
        self.reported().map(|flaw| flaw.describe(messages)).collect()
    }

    /// The flaws, except a missing replica that a stopped last replica already explains.
    pub(super) fn reported(&self) -> impl Iterator<Item = &Flaw> {
        let is_explained = |port: u16| {
            let mut flaws = self.flaws.iter();
            flaws.any(
                |other| matches!(other, Flaw::LastReplicaStopped { master, .. } if *master == port),
            )
        };
        self.flaws
            .iter()
            .filter(move |flaw| !matches!(flaw, Flaw::NoReplica(port) if is_explained(*port)))
    }

    /// The verdict without the flaws that depend on how fast a person and a machine are.
    #[must_use]
    pub fn verdict_ignoring_time(&self) -> Verdict {
        let depends_on_speed = |flaw: &Flaw| {
            matches!(
                flaw,
                Flaw::TooManyErrors(_)
                    | Flaw::LateErrors(_)
                    | Flaw::SlowRecovery(_)
                    | Flaw::NotInspected
            )
        };
        self.flaws.iter().find(|flaw| !depends_on_speed(flaw)).map_or(Verdict::Quiet, Flaw::verdict)
    }
}

impl ClientImpact {
    /// Formats the numbers: `16 failed writes in 2 s, none lost`.
    #[must_use]
    pub fn describe(self, messages: Messages) -> String {
        let errors = match self.errors {
            0 => messages.text("no-errors"),
            n => messages.format(
                "errors-in",
                &[("errors", &messages.count("n-errors", n)), ("seconds", &self.bad_seconds)],
            ),
        };
        let lost = if self.lost == 0 {
            messages.text("none-lost")
        } else {
            messages.count("n-lost", self.lost)
        };
        let stale = (self.stale > 0).then(|| messages.count("n-stale", self.stale));
        messages.join_phrases([errors, lost].into_iter().chain(stale))
    }
}

impl Findings {
    /// Formats the impact. It omits "none lost" while the cluster is down, because that is not
    /// known yet.
    #[must_use]
    pub fn describe(&self, messages: Messages) -> String {
        if self.failing.is_none() || self.impact.lost > 0 {
            return self.impact.describe(messages);
        }
        messages
            .format("errors-go-on", &[("errors", &messages.count("n-errors", self.impact.errors))])
    }
}

impl SecondFault {
    /// Formats the impact, or says that the cluster stays down.
    #[must_use]
    pub fn describe(self, messages: Messages) -> String {
        if self.has_recovered {
            self.impact.describe(messages)
        } else {
            messages.text("stays-down")
        }
    }
}

fn slot_flaws(servers: &[Server]) -> impl Iterator<Item = Flaw> {
    let views = || servers.iter().filter_map(|server| server.view.as_ref());
    let mut owned = SlotSet::new();
    for (first, last) in views().flat_map(|view| &view.myself().slots) {
        for slot in Slot::all().filter(|slot| (first..=last).contains(&slot)) {
            owned.insert(slot);
        }
    }
    let open = views().flat_map(|view| view.migrating.iter().chain(&view.importing)).next();
    let uncovered = (owned.len() < SLOTS).then(|| Flaw::Uncovered(SLOTS - owned.len()));
    uncovered.into_iter().chain(open.map(|(slot, _)| Flaw::OpenSlot(*slot)))
}

/// Whether a replica has a working link to this master.
fn has_linked_replica(master: &Server, servers: &[Server]) -> bool {
    let id = master.view.as_ref().map(|view| view.id);
    let mut views = servers
        .iter()
        .filter(|server| !server.is_unreachable)
        .filter_map(|server| server.view.as_ref());
    views.any(|view| view.myself().master == id && view.repl.link == MasterLink::Up)
}

/// The flaw for a server that is not running.
fn stopped_flaw(port: u16, servers: &[Server]) -> Flaw {
    let is_its_master = |server: &&Server| {
        server.view.as_ref().is_some_and(|view| {
            let mut replicas = view.peers.iter().filter(|peer| peer.master == Some(view.id));
            replicas.any(|peer| peer.addr.is_some_and(|addr| addr.port == port))
        })
    };
    match servers.iter().find(is_its_master) {
        Some(master) if master.is_master() && !has_linked_replica(master, servers) => {
            Flaw::LastReplicaStopped { replica: port, master: master.port }
        }
        Some(_) | None => Flaw::Stopped(port),
    }
}

fn requirement_flaws(requirement: &Requirement, findings: &Findings) -> Vec<Flaw> {
    let servers = || findings.servers.iter().filter(|server| !server.is_unreachable);
    let ports = |filter: &dyn Fn(&Server) -> bool| {
        let mut ports: Vec<u16> =
            servers().filter(|server| filter(server)).map(|server| server.port).collect();
        ports.sort_unstable();
        Some(ports).filter(|ports| !ports.is_empty())
    };
    let flaw = match requirement {
        Requirement::Replicas => {
            let is_link_down = |server: &Server| {
                server.view.as_ref().is_some_and(|view| {
                    view.myself().is_replica && view.repl.link != MasterLink::Up
                })
            };
            if let Some(alone) = ports(&|server| {
                server.is_master() && !has_linked_replica(server, &findings.servers)
            }) {
                return alone.into_iter().map(Flaw::NoReplica).collect();
            }
            // While writes fail, a broken link is only a symptom of the missing master.
            let link_down = ports(&is_link_down).filter(|_| findings.failing.is_none());
            return link_down.into_iter().flatten().map(Flaw::NoLink).collect();
        }
        Requirement::Restarts => ports(&|server| !server.was_started).map(Flaw::NotRestarted),
        Requirement::SameValue(name) => {
            let value = |server: &Server| server.setting(name).map(|server| server.current.clone());
            let same_value_count =
                |one: &&Server| servers().filter(|other| value(other) == value(one)).count();
            let outlier = servers()
                .min_by_key(same_value_count)
                .filter(|outlier| same_value_count(outlier) < servers().count());
            outlier.map(|outlier| Flaw::Differs(outlier.port, name.clone()))
        }
        Requirement::Persisted(name) => ports(&|server| {
            server.setting(name).is_some_and(|server| server.current != server.on_disk)
        })
        .map(|ports| Flaw::NotPersisted(ports, name.clone())),
        Requirement::Job(name) => {
            findings.stopped_jobs.contains(name).then(|| Flaw::JobStopped(name.clone()))
        }
    };
    Vec::from_iter(flaw)
}
