//! The language-independent part of a lesson, from `plan.txt`: its scenes, how far the world runs
//! before each screen, and what the stage shows.
//!
//! The world runs from stop to stop. A stop is reached when a condition holds or a time has passed.
//! The world is paused while the reader reads.

use serde::{Deserialize, Serialize};
use slotscope_core::{sim::Plan, time::Instant};

use crate::action::Until;

/// A world of the lesson. The first one is the main run, the others are for single screens.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Scene {
    /// Its name; empty for the main run.
    pub name: String,
    /// The stage labels the scene as a test cluster, separate from the reader's own.
    pub is_test: bool,
    /// The machines, the network, the applications.
    pub plan: Plan,
    /// Timed action lines that run before the scene opens; see [`crate::action`].
    pub setup: Vec<(Instant, String)>,
    /// When the scene opens, paused. Earlier events are not shown.
    pub open: Until,
    /// The reader's own client, if there is one.
    pub client: Option<ClientSetup>,
}

/// The initial state of the reader's client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClientSetup {
    /// The port of the server that the client connects to first.
    pub seed_port: u16,
    /// Whether the client starts with the whole slot map.
    pub has_slot_map: bool,
}

/// The part of a run between two stops.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Segment {
    /// When the segment ends. `None`: as soon as every command has its reply.
    pub until: Option<Until>,
    /// Extra simulated time after `until`, for example to stop while a message is in flight.
    pub extra_ms: u64,
    /// How long the animation lasts.
    pub animation_ms: u64,
}

impl Default for Segment {
    fn default() -> Self {
        Self { until: None, extra_ms: 0, animation_ms: 3000 }
    }
}

/// The rows of `plan.txt` for one screen.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScreenPlan {
    /// The ids of removed screens that this one replaces. Progress saved on them resumes here.
    pub former_ids: Vec<String>,
    /// The segment that leads to this screen.
    pub segment: Segment,
    /// The scene of the screen. `None`: the main run continues.
    pub scene: Option<String>,
    /// Action lines that run at the start of the segment; see [`crate::action`].
    pub actions: Vec<String>,
    /// Layers that are shown from this screen on.
    pub show: Vec<Layer>,
    /// Layers that are hidden from this screen on.
    pub hide: Vec<Layer>,
    /// The subjects of the text. They get a ring, and everything else is dimmed.
    pub highlights: Vec<Highlight>,
    /// The port of the server whose view of the cluster is shown.
    pub viewpoint: Option<u16>,
    /// The reader can use the Lab's tools and control time.
    pub is_free_play: bool,
    /// Those tools are limited to network faults.
    pub is_network_only: bool,
    /// The world runs while the reader reads. For the start story only.
    pub keeps_running: bool,
}

/// A layer of the stage, named after its keyword in `plan.txt`. All layers start hidden.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Layer {
    /// The servers.
    Nodes,
    /// The bus links and heartbeats.
    Bus,
    /// Two port numbers at each server, and a padlock on a closed one.
    Ports,
    /// The nodes that each server knows.
    Names,
    /// A bar with the 16384 slots.
    Ruler,
    /// A marker on the slots of the keys that were typed.
    Needle,
    /// A marker on the slot of this key, even if it was not typed.
    Key(String),
    /// The owner of each slot.
    Owners,
    /// Replicas, with their links and replication offsets.
    Copies,
    /// The value of this key on each server.
    Values(String),
    /// The reader's client, with its slot map and its requests.
    You,
    /// One slot, enlarged.
    Lens(u16),
    /// The application and its writes.
    App,
    /// Acknowledged writes that were lost.
    Lost,
    /// The machine and operating system around each process, which may outlive the process.
    Machines,
    /// Only these two servers, far apart, to make room for the messages from the first to the
    /// second.
    Between(u16, u16),
    /// Failure reports about a server.
    Halo,
    /// A replica's election delay.
    Wait,
    /// Votes.
    Ballot,
    /// This server is not drawn yet.
    Absent(u16),
    /// The time since each server last replied to this one. Other servers' heartbeats are hidden.
    Age(u16),
    /// The nodes that each server suspects.
    Suspects,
    /// Dims the servers that do not know this one.
    Knows(u16),
    /// The wall clock of each machine.
    Clocks,
    /// The config epoch of each slot range.
    Flags,
    /// The current epoch of each server.
    Rounds,
    /// The first characters of each node ID.
    Initials,
    /// How many keys each server has.
    Keys,
    /// The version of the program on each server: 1, and one more after each restart.
    Version,
    /// The shell commands that match the reader's actions.
    Shell,
    /// A mark on servers that are not serving clients.
    Lids,
    /// A frame around these servers, and around the application if it is shown.
    Room(Vec<u16>),
    /// A second slot bar, with this server's view of the owners.
    Believes(u16),
    /// Reserves space for this many masters from the start.
    Seats(u8),
    /// Every application, and how long each of its writes took.
    Waits,
    /// The calculation from a key to its slot and owner, in place of the servers.
    Formula,
    /// How long each master still waits for this server before it suspects it.
    Countdown(u16),
    /// The named applications, such as lock holders.
    Apps,
    /// A figure beside the stage, and the name of its variant.
    Figure(FigureKind, String),
    /// In a `hide` row: whichever figure is shown.
    AnyFigure,
}

/// What a figure beside the stage shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FigureKind {
    /// Pipelines, scans and published messages.
    Batches,
    /// Ways to spread keys over servers.
    Hashing,
    /// Requests for each server, slot and key.
    Load,
    /// Who holds a lock, and when.
    Locks,
    /// The values that replicas return.
    Reads,
    /// The backlog and the output buffer of a master.
    Resync,
}

impl FigureKind {
    fn parse(name: &str) -> Option<Self> {
        Some(match name {
            "batches" => Self::Batches,
            "hashing" => Self::Hashing,
            "load" => Self::Load,
            "locks" => Self::Locks,
            "reads" => Self::Reads,
            "resync" => Self::Resync,
            _ => return None,
        })
    }
}

impl Layer {
    /// Only one `Key`, `Room` and `Figure` are shown at a time: a new one replaces the old one.
    pub(crate) const fn replaces(&self, old: &Self) -> bool {
        matches!((self, old), (Self::Key(_), Self::Key(_)) | (Self::Room(_), Self::Room(_)))
            || self.is_figure() && old.is_figure()
    }

    pub(crate) const fn is_figure(&self) -> bool {
        matches!(self, Self::Figure(..) | Self::AnyFigure)
    }

    /// Reads `nodes`, `values:foo`, `key:foo`, `lens:866`, `absent:7003`, `knows:7030`, `believes:7002`,
    /// `room:7000,7001`, `between:7002,7005`, `figure:locks/store`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let plain = [
            ("nodes", Self::Nodes),
            ("bus", Self::Bus),
            ("ports", Self::Ports),
            ("names", Self::Names),
            ("ruler", Self::Ruler),
            ("needle", Self::Needle),
            ("owners", Self::Owners),
            ("copies", Self::Copies),
            ("you", Self::You),
            ("app", Self::App),
            ("lost", Self::Lost),
            ("machines", Self::Machines),
            ("halo", Self::Halo),
            ("wait", Self::Wait),
            ("ballot", Self::Ballot),
            ("suspects", Self::Suspects),
            ("clocks", Self::Clocks),
            ("flags", Self::Flags),
            ("rounds", Self::Rounds),
            ("initials", Self::Initials),
            ("lids", Self::Lids),
            ("keys", Self::Keys),
            ("version", Self::Version),
            ("shell", Self::Shell),
            ("waits", Self::Waits),
            ("formula", Self::Formula),
            ("apps", Self::Apps),
            ("figure", Self::AnyFigure),
        ];
        match text.split_once(':') {
            Some(("values", key)) if !key.is_empty() => Some(Self::Values(key.into())),
            Some(("absent", port)) => port.parse().ok().map(Self::Absent),
            Some(("room", ports)) => {
                let ports = ports.split(',').map(|port| port.parse().ok());
                ports.collect::<Option<_>>().map(Self::Room)
            }
            Some(("between", ports)) => {
                let (from, to) = ports.split_once(',')?;
                Some(Self::Between(from.parse().ok()?, to.parse().ok()?))
            }
            Some(("age", port)) => port.parse().ok().map(Self::Age),
            Some(("countdown", port)) => port.parse().ok().map(Self::Countdown),
            Some(("knows", port)) => port.parse().ok().map(Self::Knows),
            Some(("believes", port)) => port.parse().ok().map(Self::Believes),
            Some(("key", key)) if !key.is_empty() => Some(Self::Key(key.into())),
            Some(("seats", count)) => count.parse().ok().map(Self::Seats),
            Some(("lens", slot)) => slot.parse().ok().filter(|slot| *slot < 16_384).map(Self::Lens),
            Some(("figure", name)) => {
                let (kind, variant) = name.split_once('/').unwrap_or((name, ""));
                Some(Self::Figure(FigureKind::parse(kind)?, variant.into()))
            }
            Some(_) => None,
            None => plain.into_iter().find(|(name, _)| *name == text).map(|(_, layer)| layer),
        }
    }
}

/// A part of the stage that the text refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Highlight {
    /// The server with this port.
    Node(u16),
    /// The slots.
    Ruler,
    /// The application.
    App,
    /// The reader's client.
    You,
}

impl Highlight {
    /// Reads `7002`, `ruler`, `app`, `you`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        match text {
            "ruler" => Some(Self::Ruler),
            "app" => Some(Self::App),
            "you" => Some(Self::You),
            port => port.parse().ok().map(Self::Node),
        }
    }
}
