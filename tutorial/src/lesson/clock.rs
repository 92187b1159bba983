//! When does the world run, and when does it stand? The part of a lesson that is the same in all
//! languages, from its `plan.txt`.
//!
//! The world runs from stop to stop. A stop is a condition or a length of time; words are read
//! while the world stands.

use serde::{Deserialize, Serialize};
use slotscope_core::{sim::Plan, time::Instant};

use crate::action::Until;

/// A world of the lesson. The first one is the main run, the others are for single screens.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Scene {
    /// Its name; empty for the main run.
    pub name: String,
    /// A cluster to try things in, beside the reader's own: the stage says so.
    pub is_test: bool,
    /// The machines, the network, the applications.
    pub plan: Plan,
    /// What is done on the way to the opening, each at its time; see [`crate::action`].
    pub before: Vec<(Instant, String)>,
    /// Where the world opens, standing. What lies before is not shown.
    pub open: Until,
    /// The reader's own client, if there is one.
    pub you: Option<Client>,
}

/// What the reader's own client knows when the scene opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Client {
    /// The port of the server whose address it has.
    pub knows: u16,
    /// It has the whole slot map, too.
    pub map: bool,
}

/// A stretch of the run: how far it goes, and how long it lasts on the screen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stretch {
    /// Where it ends. `None`: as soon as every command has its answer.
    pub until: Option<Until>,
    /// It goes on for so many milliseconds more, to catch a message on its way.
    pub plus_ms: u64,
    /// How long it lasts on the screen.
    pub over_ms: u64,
}

impl Default for Stretch {
    fn default() -> Self {
        Self { until: None, plus_ms: 0, over_ms: 3000 }
    }
}

/// The clock part of a screen.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Clock {
    /// Screens that are gone, and whose idea this one has taken over: whoever stood there comes here.
    pub was: Vec<String>,
    /// The stretch that leads to this screen.
    pub stretch: Stretch,
    /// The scene in which it plays; `None`: the main run goes on.
    pub scene: Option<String>,
    /// What the world does at the beginning of the stretch; see [`crate::action`].
    pub acts: Vec<String>,
    /// Layers that come with the words and stay.
    pub show: Vec<Layer>,
    /// Layers that go.
    pub hide: Vec<Layer>,
    /// What the words speak of: it gets a ring, and the rest pales.
    pub point: Vec<Highlight>,
    /// Through whose eyes: a port.
    pub eyes: Option<u16>,
    /// The reader has the tools and the clock.
    pub free: bool,
    /// The world runs while the reader reads. For the start story only.
    pub runs: bool,
}

/// Something that the stage can show. Nothing is drawn that the lesson has not shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Layer {
    /// The servers.
    Nodes,
    /// Lines between them, and heartbeats.
    Bus,
    /// Two port numbers at each server, and a padlock on a closed one.
    Ports,
    /// Whom each server knows.
    Names,
    /// The 16,384 slots.
    Ruler,
    /// Where the keys that were typed belong.
    Needle,
    /// Where this key belongs, though nobody typed it.
    Key(String),
    /// Whose slots are whose.
    Owners,
    /// Replicas, their lines, how much they have.
    Copies,
    /// What a key holds on each server.
    Values(String),
    /// The reader's own client, its slot map, its questions.
    You,
    /// One slot, enlarged.
    Lens(u16),
    /// The application and its writes.
    App,
    /// Writes that were promised and are gone.
    Lost,
    /// The machine around each program, with its operating system: it may go on when its program dies.
    Machines,
    /// These two servers alone, far apart, so that there is room for what is on its way from the first
    /// to the second.
    Between(u16, u16),
    /// Who suspects whom.
    Halo,
    /// How long a replica waits before it asks.
    Wait,
    /// Votes.
    Ballot,
    /// This server is not drawn yet.
    Absent(u16),
    /// How long ago each server answered this one. Of the heartbeats only its own are drawn.
    Age(u16),
    /// Whom each server suspects.
    Suspects,
    /// Who has heard of this server: the others pale.
    Knows(u16),
    /// The wall clock of each machine.
    Clocks,
    /// The number of the claim to each piece of the slots.
    Flags,
    /// The highest number that each server has heard of.
    Rounds,
    /// The first letters of each server's name.
    Initials,
    /// How many keys each server has.
    Keys,
    /// The version of the program on each server: 1, and one more after each restart.
    Version,
    /// What the reader's deeds would be in a terminal.
    Shell,
    /// Who refuses clients.
    Lids,
    /// These servers stand in one room, with the application if it is shown.
    Room(Vec<u16>),
    /// The slots as this server believes them to be, on a ruler of their own.
    Believes(u16),
    /// There will be so many masters: the stage has room for them from the beginning.
    Seats(u8),
    /// Every application, and how long each of its writes took.
    Waits,
}

impl Layer {
    /// Of keys, and of rooms, one is enough: the new one stands in the place of the old.
    pub(crate) const fn replaces(&self, old: &Self) -> bool {
        matches!((self, old), (Self::Key(_), Self::Key(_)) | (Self::Room(_), Self::Room(_)))
    }

    /// Reads `nodes`, `values:foo`, `key:foo`, `lens:866`, `absent:7003`, `knows:7030`, `believes:7002`,
    /// `room:7000,7001`, `between:7002,7005`.
    #[must_use]
    pub fn read(text: &str) -> Option<Self> {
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
            Some(("knows", port)) => port.parse().ok().map(Self::Knows),
            Some(("believes", port)) => port.parse().ok().map(Self::Believes),
            Some(("key", key)) if !key.is_empty() => Some(Self::Key(key.into())),
            Some(("seats", count)) => count.parse().ok().map(Self::Seats),
            Some(("lens", slot)) => slot.parse().ok().filter(|slot| *slot < 16_384).map(Self::Lens),
            Some(_) => None,
            None => plain.into_iter().find(|(name, _)| *name == text).map(|(_, layer)| layer),
        }
    }
}

/// Something on the stage that the words speak of.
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
    pub fn read(text: &str) -> Option<Self> {
        match text {
            "ruler" => Some(Self::Ruler),
            "app" => Some(Self::App),
            "you" => Some(Self::You),
            port => port.parse().ok().map(Self::Node),
        }
    }
}
