//! What is a repair worth? The judge looks at the cluster and at what users felt, never at what was typed.
//!
//! It asks five things: is it served and calm; what did users feel; what is gone; is the cause gone, or only
//! the symptom; would it stand the same fault. A world and real processes hand in the same [`Findings`].

use slotscope_core::{
    node::{MasterLink, Snapshot},
    slot::{SLOTS, Slot, SlotSet},
};

use super::{Drill, Machine, Messages, Requirement, Rules};

/// A killed master takes along what it had not sent to its replica yet. That is nobody's fault.
const IN_FLIGHT_MAX: u64 = 3;
/// A failover that takes longer has a node timeout that is far above Redis' own 15 seconds.
const FAILOVER_MAX_S: u64 = 60;

/// What users have felt.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClientImpact {
    /// Writes that failed.
    pub errors: u64,
    /// Seconds in which one failed.
    pub bad_seconds: u64,
    /// Confirmed writes that are gone.
    pub lost: u64,
    /// Answers that lacked what another application had been promised.
    pub stale: u64,
}

/// One server, after the quiet time.
#[derive(Clone, Debug)]
pub struct Server {
    /// Its port.
    pub port: u16,
    /// What it believes; `None` if it does not run.
    pub view: Option<Snapshot>,
    /// Whether its machine cannot be reached.
    pub is_away: bool,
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
    /// The value that the server runs with; that of its file while it is down.
    pub in_force: String,
    /// The value in its file.
    pub on_disk: String,
}

/// What the second fault did.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SecondFault {
    /// What users felt of it.
    pub impact: ClientImpact,
    /// Whether writes worked again without anybody's help.
    pub is_served: bool,
}

/// What was found after the person had left.
#[derive(Clone, Debug, Default)]
pub struct Findings {
    /// Since the alert.
    pub impact: ClientImpact,
    /// Writes that failed in a first quiet time; if there are some, a second one is watched.
    pub late_errors: u64,
    /// The last error in that second quiet time.
    pub failing: Option<String>,
    /// All servers.
    pub servers: Vec<Server>,
    /// The jobs that were stopped.
    pub stopped_jobs: Vec<String>,
    /// The names of the drill's own checks that do not hold.
    pub unmet: Vec<String>,
    /// `None` if the drill has no second fault, or the first one is not over.
    pub again: Option<SecondFault>,
    /// Whether the person has typed anything.
    pub has_looked: bool,
}

/// The result, from best to worst.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize,
)]
pub enum Verdict {
    /// Nothing is left to wish.
    Quiet,
    /// It is served and will stay so, but it cost more than it had to.
    Holds,
    /// It is served and will stay so, but confirmed writes are gone that could have been kept.
    Lost,
    /// It is not repaired, or not for long.
    Rings,
}

/// Something that is not as it should be.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Flaw {
    /// Writes go on failing, with this error.
    Failing(String),
    /// So many slots have no master that runs.
    Uncovered(u16),
    /// This slot is still on its way.
    Open(Slot),
    /// These servers were not started anew.
    NotRestarted(Vec<u16>),
    /// This server has a value of its own for this directive.
    Differs(u16, String),
    /// These servers will forget this directive at their next start.
    Unwritten(Vec<u16>, String),
    /// A check of the drill, by its name.
    Unmet(String),
    /// After the second fault writes have failed for so many seconds, and go on.
    AgainDown(u64),
    /// The second fault costs so many confirmed writes.
    AgainLost(u64),
    /// So many confirmed writes are gone, more than had to.
    Lost(u64),
    /// This master has no replica that copies.
    NoReplica(u16),
    /// This replica does not copy, though its master has another one.
    NoLink(u16),
    /// After the second fault writes fail for so many seconds, until the cluster has helped itself.
    AgainSlow(u64),
    /// This server could run, and does not.
    Stopped(u16),
    /// This replica could run and does not, and its master has no other that copies.
    LastReplicaStopped {
        /// The replica's port.
        replica: u16,
        /// Its master's.
        master: u16,
    },
    /// This server stores so many keys of slots that are not its own.
    Orphaned(u16, u64),
    /// This job is needed, and was stopped.
    JobStopped(String),
    /// So many writes failed after the person had left; then it was calm.
    Late(u64),
    /// So many writes failed, more than had to.
    Slow(u64),
    /// The alert was closed without a look.
    Unseen,
}

/// A verdict with its reasons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Judgement {
    /// The worst first.
    pub flaws: Vec<Flaw>,
    lost: u64,
}

impl Rules {
    /// The directives that the judge asks each server for.
    pub fn directives(&self) -> impl Iterator<Item = &str> {
        self.needs.iter().filter_map(|need| match need {
            Requirement::Same(name) | Requirement::Written(name) => Some(name.as_str()),
            Requirement::Replicas | Requirement::Restarts | Requirement::Job(_) => None,
        })
    }
}

impl Machine {
    /// The one on which most masters stand; of several, the first.
    #[must_use]
    pub fn fullest<'a>(machines: &'a [Self], servers: &[Server]) -> Option<&'a Self> {
        let masters = |machine: &&Self| {
            servers.iter().filter(|it| it.is_master() && machine.ports.contains(&it.port)).count()
        };
        machines.iter().rev().max_by_key(masters)
    }
}

impl Server {
    /// Whether it runs and owns slots, in its own eyes.
    #[must_use]
    pub fn is_master(&self) -> bool {
        self.view.as_ref().is_some_and(|view| !view.myself().slots.is_empty())
    }

    /// Whether it owns or imports a slot, in its own eyes.
    #[must_use]
    pub fn is_home_of(&self, slot: Slot) -> bool {
        self.view.as_ref().is_some_and(|view| {
            view.myself().slots.iter().any(|(first, last)| (*first..=*last).contains(&slot))
                || view.importing.iter().any(|(open, _)| *open == slot)
        })
    }

    /// Whether it runs and is no replica, be it without slots.
    #[must_use]
    pub fn has_own_data(&self) -> bool {
        self.view.as_ref().is_some_and(|view| !view.myself().is_replica)
    }

    fn setting(&self, name: &str) -> Option<&Setting> {
        self.settings.iter().find(|setting| setting.name == name)
    }
}

impl Verdict {
    /// All of them, the best first.
    pub const ALL: [Self; 4] = [Self::Quiet, Self::Holds, Self::Lost, Self::Rings];

    /// The one with this [`Verdict::id`].
    #[must_use]
    pub fn from_id(id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|verdict| verdict.id() == id)
    }

    /// As files and style sheets call it.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Quiet => "quiet",
            Self::Holds => "holds",
            Self::Lost => "lost",
            Self::Rings => "rings",
        }
    }

    /// Its two to four words.
    #[must_use]
    pub fn say(self, words: Messages) -> String {
        words.say(&format!("verdict-{}", self.id()))
    }
}

impl Flaw {
    /// The best verdict that a run with this flaw can get.
    #[must_use]
    pub const fn verdict(&self) -> Verdict {
        match self {
            Self::Failing(_)
            | Self::Uncovered(_)
            | Self::Open(_)
            | Self::NotRestarted(_)
            | Self::Differs(..)
            | Self::Unwritten(..)
            | Self::Unmet(_)
            | Self::AgainDown(_)
            | Self::AgainLost(_) => Verdict::Rings,
            Self::Lost(_) => Verdict::Lost,
            Self::Orphaned(..)
            | Self::LastReplicaStopped { .. }
            | Self::NoReplica(_)
            | Self::NoLink(_)
            | Self::AgainSlow(_)
            | Self::Stopped(_)
            | Self::JobStopped(_)
            | Self::Late(_)
            | Self::Slow(_)
            | Self::Unseen => Verdict::Holds,
        }
    }

    /// Its kind, as run files and `words.txt` call it.
    #[must_use]
    pub const fn id(&self) -> &'static str {
        match self {
            Self::Failing(_) => "failing",
            Self::Uncovered(_) => "uncovered",
            Self::Open(_) => "open",
            Self::NotRestarted(_) => "not-restarted",
            Self::Differs(..) => "differs",
            Self::Unwritten(..) => "unwritten",
            Self::Unmet(_) => "unmet",
            Self::AgainDown(_) => "again-down",
            Self::AgainSlow(_) => "again-slow",
            Self::NoLink(_) => "no-link",
            Self::AgainLost(_) => "again-lost",
            Self::Lost(_) => "lost",
            Self::NoReplica(_) => "no-replica",
            Self::Stopped(_) | Self::LastReplicaStopped { .. } => "stopped",
            Self::Orphaned(..) => "orphaned",
            Self::JobStopped(_) => "job-stopped",
            Self::Late(_) => "late",
            Self::Slow(_) => "slow",
            Self::Unseen => "unseen",
        }
    }

    /// One sentence.
    #[must_use]
    pub fn say(&self, words: Messages) -> String {
        let id = format!("flaw-{}", self.id());
        match self {
            Self::Failing(name) | Self::Unmet(name) | Self::JobStopped(name) => {
                words.with(&id, &[("name", name)])
            }
            Self::Uncovered(n) | Self::NoReplica(n) | Self::NoLink(n) | Self::Stopped(n) => {
                words.count(&id, n)
            }
            Self::LastReplicaStopped { replica, master } => {
                words.with("flaw-last-replica", &[("replica", replica), ("master", master)])
            }
            Self::Orphaned(port, keys) => words.with(&id, &[("port", port), ("n", keys)]),
            Self::Open(slot) => words.count(&id, slot),
            Self::NotRestarted(ports) => words.with(&id, &[("ports", &words.enumerate(ports))]),
            Self::Differs(port, name) => words.with(&id, &[("ports", port), ("name", name)]),
            Self::Unwritten(ports, name) => {
                words.with(&id, &[("ports", &words.enumerate(ports)), ("name", name)])
            }
            Self::AgainDown(n)
            | Self::AgainSlow(n)
            | Self::AgainLost(n)
            | Self::Lost(n)
            | Self::Late(n)
            | Self::Slow(n) => words.count(&id, n),
            Self::Unseen => words.say(&id),
        }
    }
}

impl Judgement {
    /// Judges.
    #[must_use]
    pub fn of(drill: &Drill, found: &Findings) -> Self {
        let rules = &drill.script.rules;
        let mut flaws: Vec<Flaw> = found.failing.iter().cloned().map(Flaw::Failing).collect();
        flaws.extend(of_slots(&found.servers));
        flaws.extend(found.unmet.iter().cloned().map(Flaw::Unmet));
        match found.again {
            Some(again) if !again.is_served => {
                flaws.push(Flaw::AgainDown(again.impact.bad_seconds));
            }
            Some(again) if again.impact.lost > IN_FLIGHT_MAX => {
                flaws.push(Flaw::AgainLost(again.impact.lost));
            }
            Some(again) if again.impact.bad_seconds > FAILOVER_MAX_S => {
                flaws.push(Flaw::AgainSlow(again.impact.bad_seconds));
            }
            Some(_) | None => {}
        }
        flaws.extend((found.impact.lost > rules.lost_max).then_some(Flaw::Lost(found.impact.lost)));
        let with_orphans = found.servers.iter().filter(|server| server.orphaned_keys > 0);
        flaws.extend(with_orphans.map(|it| Flaw::Orphaned(it.port, it.orphaned_keys)));
        flaws.extend(rules.needs.iter().flat_map(|need| unmet(need, found)));
        let idle = found.servers.iter().filter(|server| server.view.is_none() && !server.is_away);
        flaws.extend(idle.map(|server| stopped(server.port, &found.servers)));
        if found.failing.is_none() {
            flaws.extend((found.late_errors > 0).then_some(Flaw::Late(found.late_errors)));
            flaws.extend(
                (found.impact.errors > rules.errors_max).then_some(Flaw::Slow(found.impact.errors)),
            );
        }
        if flaws.is_empty() && !found.has_looked {
            flaws.push(Flaw::Unseen);
        }
        flaws.sort_by_key(|flaw| std::cmp::Reverse(flaw.verdict()));
        Self { flaws, lost: found.impact.lost }
    }

    /// The result.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        self.flaws.first().map_or(Verdict::Quiet, Flaw::verdict)
    }

    /// The reason for it, then what else was found: a sentence each.
    #[must_use]
    pub fn sentences(&self, words: Messages) -> Vec<String> {
        if self.flaws.is_empty() {
            return vec![
                words.count(if self.lost == 0 { "flawless" } else { "loss-kept-down" }, self.lost),
            ];
        }
        self.reported().map(|flaw| flaw.say(words)).collect()
    }

    /// The flaws without those that another one explains: a master whose last replica is stopped has none.
    pub(super) fn reported(&self) -> impl Iterator<Item = &Flaw> {
        let is_explained = |port: u16| {
            let mut flaws = self.flaws.iter();
            flaws.any(|it| matches!(it, Flaw::LastReplicaStopped { master, .. } if *master == port))
        };
        self.flaws
            .iter()
            .filter(move |flaw| !matches!(flaw, Flaw::NoReplica(port) if is_explained(*port)))
    }

    /// The verdict without the flaws that depend on how fast a person and a machine are.
    #[must_use]
    pub fn verdict_ignoring_time(&self) -> Verdict {
        let is_time = |flaw: &Flaw| {
            matches!(flaw, Flaw::Slow(_) | Flaw::Late(_) | Flaw::AgainSlow(_) | Flaw::Unseen)
        };
        self.flaws.iter().find(|flaw| !is_time(flaw)).map_or(Verdict::Quiet, Flaw::verdict)
    }
}

impl ClientImpact {
    /// The numbers, as `16 failed writes in 2 s, none lost`.
    #[must_use]
    pub fn say(self, words: Messages) -> String {
        let errors = match self.errors {
            0 => words.say("no-errors"),
            n => words.with(
                "errors-in",
                &[("errors", &words.count("n-errors", n)), ("seconds", &self.bad_seconds)],
            ),
        };
        let lost =
            if self.lost == 0 { words.say("none-lost") } else { words.count("n-lost", self.lost) };
        let stale = (self.stale > 0).then(|| words.count("n-stale", self.stale));
        words.list([errors, lost].into_iter().chain(stale))
    }
}

impl Findings {
    /// The numbers. Of a cluster that is still down nobody can say that nothing is lost.
    #[must_use]
    pub fn say(&self, words: Messages) -> String {
        if self.failing.is_none() || self.impact.lost > 0 {
            return self.impact.say(words);
        }
        words.with("errors-go-on", &[("errors", &words.count("n-errors", self.impact.errors))])
    }
}

impl SecondFault {
    /// What it cost.
    #[must_use]
    pub fn say(self, words: Messages) -> String {
        if self.is_served { self.impact.say(words) } else { words.say("stays-down") }
    }
}

fn of_slots(servers: &[Server]) -> impl Iterator<Item = Flaw> {
    let views = || servers.iter().filter_map(|server| server.view.as_ref());
    let mut owned = SlotSet::new();
    for (first, last) in views().flat_map(|view| &view.myself().slots) {
        for slot in Slot::all().filter(|slot| (first..=last).contains(&slot)) {
            owned.insert(slot);
        }
    }
    let open = views().flat_map(|view| view.migrating.iter().chain(&view.importing)).next();
    let uncovered = (owned.len() < SLOTS).then(|| Flaw::Uncovered(SLOTS - owned.len()));
    uncovered.into_iter().chain(open.map(|(slot, _)| Flaw::Open(*slot)))
}

/// Whether a replica has a working link to this master.
fn is_copied(master: &Server, servers: &[Server]) -> bool {
    let id = master.view.as_ref().map(|view| view.id);
    let mut views = servers.iter().filter(|it| !it.is_away).filter_map(|it| it.view.as_ref());
    views.any(|view| view.myself().master == id && view.repl.link == MasterLink::Up)
}

/// What it means that the server at this port is not running.
fn stopped(port: u16, servers: &[Server]) -> Flaw {
    let is_its_master = |server: &&Server| {
        server.view.as_ref().is_some_and(|view| {
            let mut replicas = view.peers.iter().filter(|peer| peer.master == Some(view.id));
            replicas.any(|peer| peer.addr.is_some_and(|addr| addr.port == port))
        })
    };
    match servers.iter().find(is_its_master) {
        Some(master) if master.is_master() && !is_copied(master, servers) => {
            Flaw::LastReplicaStopped { replica: port, master: master.port }
        }
        Some(_) | None => Flaw::Stopped(port),
    }
}

fn unmet(need: &Requirement, found: &Findings) -> Vec<Flaw> {
    let servers = || found.servers.iter().filter(|server| !server.is_away);
    let ports = |is_meant: &dyn Fn(&Server) -> bool| {
        let mut ports: Vec<u16> = servers().filter(|it| is_meant(it)).map(|it| it.port).collect();
        ports.sort_unstable();
        Some(ports).filter(|ports| !ports.is_empty())
    };
    let flaw = match need {
        Requirement::Replicas => {
            let is_cut_off = |server: &Server| {
                server.view.as_ref().is_some_and(|view| {
                    view.myself().is_replica && view.repl.link != MasterLink::Up
                })
            };
            if let Some(alone) = ports(&|it| it.is_master() && !is_copied(it, &found.servers)) {
                return alone.into_iter().map(Flaw::NoReplica).collect();
            }
            // While a master is missing, that is the news.
            let cut_off = ports(&is_cut_off).filter(|_| found.failing.is_none());
            return cut_off.into_iter().flatten().map(Flaw::NoLink).collect();
        }
        Requirement::Restarts => ports(&|server| !server.was_started).map(Flaw::NotRestarted),
        Requirement::Same(name) => {
            let value = |server: &Server| server.setting(name).map(|it| it.in_force.clone());
            let alike =
                |one: &&Server| servers().filter(|other| value(other) == value(one)).count();
            let odd = servers().min_by_key(alike).filter(|odd| alike(odd) < servers().count());
            odd.map(|odd| Flaw::Differs(odd.port, name.clone()))
        }
        Requirement::Written(name) => {
            ports(&|server| server.setting(name).is_some_and(|it| it.in_force != it.on_disk))
                .map(|ports| Flaw::Unwritten(ports, name.clone()))
        }
        Requirement::Job(name) => {
            found.stopped_jobs.contains(name).then(|| Flaw::JobStopped(name.clone()))
        }
    };
    Vec::from_iter(flaw)
}
