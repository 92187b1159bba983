//! The forms that start named applications, and the buttons that pause and stop them.
//!
//! A form stands for lines of the terminal, and shows them.

use slotscope_core::{
    sim::{
        NodePlan, Operation, Plan, Runs,
        apps::{AppKind, AppOperation},
    },
    slot::key_slot,
};

use super::{Problem, Step};
use crate::{
    model::{FormField, Page, Run, lab_actions::Outcome},
    scene::Role,
    source::sim::lab_plan,
};

const LOCK_MODES: &[&str] = &["lock-master", "lock-wait", "lock-redlock"];
const FENCING: &[&str] = &["no-fencing", "fencing"];
const READ_SOURCES: &[&str] = &["read-replica", "read-after-wait", "read-master"];
const HOT_KEY_MODES: &[&str] = &["hot-master", "hot-replicas", "hot-copies", "hot-cache"];
const RESEND_MODES: &[&str] = &["resend-all", "resend-refused"];
const CHANNEL_KINDS: &[&str] = &["channel-plain", "channel-sharded"];
/// The default names belong to the Lab's first application, which would count them as lost writes.
const LOAD_KEYS: &str = "page:%d";
const CHANNEL: &str = "foo";
/// The ports of a new run for Redlock.
const REDLOCK_PORTS: [u16; 5] = [7000, 7001, 7002, 7003, 7004];
/// Redlock needs at least this many independent servers.
const REDLOCK_SERVERS_MIN: usize = 3;

/// A form for named applications or for replication. Submitting it again replaces its settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AppForm {
    /// Two applications that compete for a lock.
    Lock,
    /// An application that reads its own writes.
    Reader,
    /// Many reads, most of them of one key.
    Load,
    /// Batches of commands.
    Pipeline,
    /// A publisher and a subscriber.
    Subscriber,
    /// Enough writes to fill the replication backlog.
    Writer,
    /// The speed of all replication links.
    LinkSpeed,
}

/// A button beside a running application.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AppControl {
    /// Pauses it until it is resumed.
    Pause,
    /// Ends its pause.
    Resume,
    /// Ends it.
    Stop,
}

impl AppForm {
    /// The name in message ids and test ids.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Lock => "lock",
            Self::Reader => "reader",
            Self::Load => "load",
            Self::Pipeline => "pipeline",
            Self::Subscriber => "subscriber",
            Self::Writer => "writer",
            Self::LinkSpeed => "link-speed",
        }
    }

    /// Each field with its default.
    pub(in crate::model) fn fields(self) -> Vec<(FormField, &'static str)> {
        let choice = |all: &'static [&'static str]| (FormField::Choice(all), all[0]);
        let number = |min, max, default| (FormField::Number(min, max), default);
        match self {
            Self::Lock => vec![
                number(1, 600, "15"),
                choice(LOCK_MODES),
                choice(FENCING),
                number(1, 600, "12"),
            ],
            Self::Reader => vec![number(20, 60_000, "500"), choice(READ_SOURCES)],
            Self::Load => vec![number(1, 2000, "200"), number(0, 100, "60"), choice(HOT_KEY_MODES)],
            Self::Pipeline => vec![number(20, 60_000, "1000"), choice(RESEND_MODES)],
            Self::Subscriber => vec![number(20, 60_000, "500"), choice(CHANNEL_KINDS)],
            Self::Writer => vec![number(1, 100, "10")],
            Self::LinkSpeed => vec![number(0, 102_400, "50")],
        }
    }

    /// The terminal lines for these values.
    #[must_use]
    pub fn lines(self, values: &[String], run: &Run) -> Vec<String> {
        let text = |at: usize| values.get(at).map_or("", |value| value.trim());
        let number = |at| text(at).parse::<u32>().unwrap_or_default();
        match self {
            Self::Lock => lock_lines(run, number(0), number(3), text(1), text(2)),
            Self::Reader => {
                let source = match text(1) {
                    "read-master" => "master",
                    "read-after-wait" => "replicas wait 1",
                    _ => "replicas",
                };
                vec![format!("reader start R every {}ms from {source}", number(0))]
            }
            Self::Load => {
                let mode = match text(2) {
                    "hot-replicas" => " from both",
                    "hot-copies" => " copies 8",
                    "hot-cache" => " cache 5s",
                    _ => "",
                };
                let is_first = run.picture.applications.iter().all(|it| it.kind != AppKind::Load);
                let fill = is_first.then(|| format!("load fill 1000 name {LOAD_KEYS}"));
                let start = format!(
                    "load start name {LOAD_KEYS} rate {} share {}{mode}",
                    number(0),
                    number(1)
                );
                fill.into_iter().chain([start]).collect()
            }
            Self::Pipeline => {
                let which = if text(1) == "resend-all" { "all" } else { "refused" };
                vec![format!("pipeline start P every {}ms resend {which}", number(0))]
            }
            Self::Subscriber => subscriber_lines(run, number(0), text(1) == "channel-sharded"),
            Self::Writer => vec![format!("sync write W rate {}kb", number(0))],
            Self::LinkSpeed if number(0) == 0 => vec!["sync speed off".into()],
            Self::LinkSpeed => vec![format!("sync speed {}kb", number(0))],
        }
    }

    pub(in crate::model) fn outcome(
        self,
        values: &[String],
        run: &Run,
    ) -> Result<Outcome, Problem> {
        if values.iter().any(|it| it == "lock-wait")
            && run.scene.nodes.iter().all(|it| it.master.is_none())
        {
            return Err(Problem::NoReplica);
        }
        let is_redlock = self == Self::Lock && values.iter().any(|it| it == "lock-redlock");
        let needs_servers = is_redlock && independent_ports(run).is_none();
        let world = run.sim.world();
        let ports = if needs_servers { REDLOCK_PORTS.to_vec() } else { world.ports() };
        let mut operations = Vec::new();
        for line in self.lines(values, run) {
            let args: Vec<&str> = line.split(' ').collect();
            operations.extend(Operation::parse(&args, &ports).map_err(Problem::Invalid)?);
        }
        let steps = vec![Step::Operate(operations)];
        Ok(if needs_servers {
            Outcome::StepsInNewRun(redlock_plan(world.plan().seed), steps)
        } else {
            Outcome::Steps(steps)
        })
    }
}

fn lock_lines(run: &Run, lease_s: u32, work_s: u32, mode: &str, fencing: &str) -> Vec<String> {
    let mode = match mode {
        "lock-wait" => " wait 1".into(),
        "lock-redlock" => {
            let ports = independent_ports(run).unwrap_or_else(|| REDLOCK_PORTS.to_vec());
            format!(" redlock {}", ports.iter().map(u16::to_string).collect::<Vec<_>>().join(","))
        }
        _ => String::new(),
    };
    let fencing = if fencing == "fencing" { " fencing external" } else { "" };
    ["A", "B"]
        .map(|app| format!("lock start {app} lease {lease_s}s work {work_s}s{mode}{fencing}"))
        .into()
}

fn subscriber_lines(run: &Run, every_ms: u32, is_sharded: bool) -> Vec<String> {
    let channel = format!("channel {CHANNEL}{}", if is_sharded { " sharded yes" } else { "" });
    // The subscriber uses the owner. On another master, the publisher continues if that one fails.
    let owner = run.sim.world().owner_of(key_slot(CHANNEL.as_bytes()));
    let mut masters = run.scene.nodes.iter().filter(|node| node.up && node.role == Role::Voter);
    let other = masters.find(|node| !is_sharded && owner.is_some_and(|it| it != node.host));
    let server = other.map(|node| format!(" server {}", node.port)).unwrap_or_default();
    vec![
        format!("subscriber start Sub {channel}"),
        format!("subscriber publisher Pub {channel} every {every_ms}ms{server}"),
    ]
}

/// The masters outside any cluster, if the run has enough of them for Redlock.
fn independent_ports(run: &Run) -> Option<Vec<u16>> {
    let nodes = run.sim.world().plan().nodes.iter();
    let masters = nodes.filter(|node| node.runs == Runs::Single && node.master.is_none());
    let ports: Vec<u16> = masters.map(|node| node.port).collect();
    (ports.len() >= REDLOCK_SERVERS_MIN).then_some(ports)
}

fn redlock_plan(seed: u64) -> Plan {
    let single = |port| NodePlan { port, slots: Vec::new(), master: None, runs: Runs::Single };
    Plan { nodes: REDLOCK_PORTS.map(single).into(), clients: Vec::new(), ..lab_plan(seed) }
}

impl Run {
    /// Whether every server is outside any cluster and has no master, as for Redlock.
    #[must_use]
    pub fn has_only_independent_servers(&self) -> bool {
        independent_ports(self).is_some_and(|ports| ports.len() == self.picture.hosts.len())
    }
}

impl Page {
    /// Controls the application with this index in the picture, and lets time run.
    pub(super) fn control_application(&mut self, index: usize, control: AppControl) {
        let Some(view) = self.run.picture.applications.get(index) else { return };
        let app = view.name.clone();
        self.run.act(vec![Operation::App(match control {
            AppControl::Pause => AppOperation::Pause { app, ms: None },
            AppControl::Resume => AppOperation::Resume { app },
            AppControl::Stop => AppOperation::Stop { app },
        })]);
        self.run.operations.retain(super::Operation::needs_attention);
        (self.lab.menu, self.lab.is_panel_in_menu) = (None, false);
        if control == AppControl::Stop {
            self.lab.focus_actions();
        }
        self.playback.playing = true;
        self.refresh();
    }
}
