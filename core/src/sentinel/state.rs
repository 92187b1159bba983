//! What a sentinel knows: its masters, their replicas, the other sentinels.

use alloc::{collections::BTreeMap, string::String, vec::Vec};

use super::{
    address::Address,
    file::{self, File},
    jobs::Scripts,
    link::Link,
    names::Names,
    settings::Settings,
};
use crate::{
    id::{LinkId, NodeId},
    io::Image,
    time::Instant,
};

/// All of it.
#[derive(Clone, Debug)]
pub(crate) struct State {
    /// Its name among sentinels.
    pub id: NodeId,
    /// The clock that all sentinels share.
    pub current_epoch: u64,
    /// Directives that concern no single master.
    pub settings: Settings,
    /// How often what happens.
    pub periods: Periods,
    /// In the order in which they were added.
    pub masters: Vec<Master>,
    /// Names of servers, and where they lead.
    pub names: Names,
    /// Scripts that run or wait.
    pub scripts: Scripts,
    /// The configuration file as it was last written.
    pub file: File,
    /// The file has to be written before anything of this turn leaves.
    pub must_save: bool,
    /// Since when it does not trust its clock (TILT).
    pub tilt: Option<Instant>,
    /// When it last looked at everything; `None` before the first time.
    pub last_tick: Option<Instant>,
    /// When it does so next.
    pub next_tick: Instant,
    /// Connections dialled so far.
    pub dialled: u64,
}

/// So many replicas and other sentinels are kept for a master: forged messages must not fill the
/// memory.
pub(crate) const KNOWN_MAX: usize = 1000;
/// No honest sentinel is so many epochs ahead. Whoever believed the highest number there is could
/// never begin another one.
const EPOCH_LEAP_MAX: u64 = 1 << 32;

/// Times in ms; `SENTINEL DEBUG` changes them.
#[derive(Clone, Debug)]
pub(crate) struct Periods(pub [u64; 13]);

/// The names of [`Periods`], in the order in which `SENTINEL DEBUG` lists them.
pub(crate) const PERIODS: [(&str, u64); 13] = [
    ("INFO-PERIOD", 10_000),
    ("PING-PERIOD", 1000),
    ("ASK-PERIOD", 1000),
    ("PUBLISH-PERIOD", 2000),
    ("DEFAULT-DOWN-AFTER", 30_000),
    ("DEFAULT-FAILOVER-TIMEOUT", 180_000),
    ("TILT-TRIGGER", 2000),
    ("TILT-PERIOD", 30_000),
    ("SLAVE-RECONF-TIMEOUT", 10_000),
    ("MIN-LINK-RECONNECT-PERIOD", 15_000),
    ("ELECTION-TIMEOUT", 10_000),
    ("SCRIPT-MAX-RUNTIME", 60_000),
    ("SCRIPT-RETRY-DELAY", 30_000),
];

macro_rules! periods {
    ($($name:ident $at:literal;)*) => {
        impl Periods {
            $(pub const fn $name(&self) -> u64 {
                self.0[$at]
            })*
        }
    };
}

periods! {
    info 0;
    ping 1;
    ask 2;
    publish 3;
    down_after 4;
    failover_timeout 5;
    tilt_trigger 6;
    tilt 7;
    reconfigure 8;
    reconnect 9;
    election 10;
    script_runtime 11;
    script_retry 12;
}

impl Default for Periods {
    fn default() -> Self {
        Self(PERIODS.map(|(_, ms)| ms))
    }
}

/// A master with all who belong to it.
#[derive(Clone, Debug)]
pub(crate) struct Master {
    /// As its clients call it.
    pub name: String,
    /// So many sentinels have to agree that it is down.
    pub quorum: u32,
    /// What the directives say of it.
    pub options: Options,
    /// The server that has the role now.
    pub own: Instance,
    /// Its replicas.
    pub replicas: Vec<Instance>,
    /// The other sentinels that watch it.
    pub sentinels: Vec<Instance>,
    /// The epoch of the failover that gave it its address.
    pub config_epoch: u64,
    /// Whom this sentinel voted for last.
    pub vote: Vote,
    /// Since when enough sentinels agree that it is down.
    pub odown_since: Option<Instant>,
    /// The failover that this sentinel leads, or wants to lead.
    pub failover: Option<Failover>,
    /// When the last one began, here or led by somebody this sentinel voted for: the next one waits
    /// from then on.
    pub failover_began: Option<Instant>,
    /// For which beginning it was said that the next one waits.
    pub delay_said_for: Option<Instant>,
}

/// Directives of one master.
#[derive(Clone, Debug)]
pub(crate) struct Options {
    /// `down-after-milliseconds`.
    pub down_after_ms: u64,
    /// `failover-timeout`.
    pub failover_timeout_ms: u64,
    /// `parallel-syncs`: so many replicas get the new master's data at a time.
    pub parallel_syncs: i64,
    /// `master-reboot-down-after-period`; 0 is off.
    pub reboot_down_after_ms: u64,
    /// `auth-user`.
    pub auth_user: String,
    /// `auth-pass`.
    pub auth_pass: String,
    /// `notification-script`; empty is none.
    pub notification_script: String,
    /// `client-reconfig-script`; empty is none.
    pub client_reconfig_script: String,
    /// `rename-command`: what the servers call a command, by its usual name in lower case.
    pub renamed: BTreeMap<String, String>,
}

/// A vote: for whom, and in which epoch.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Vote {
    /// The sentinel.
    pub leader: Option<String>,
    /// The epoch.
    pub epoch: u64,
}

/// A server or another sentinel.
#[derive(Clone, Debug)]
pub(crate) struct Instance {
    /// Where it is.
    pub site: Address,
    /// Its `run_id`, or a sentinel's name; empty while unknown.
    pub id: String,
    /// The connections to it.
    pub link: Link,
    /// Since when this sentinel holds it for down.
    pub sdown_since: Option<Instant>,
    /// When it was last found down, even if that is over.
    pub last_down: Option<Instant>,
    /// SCRIPT KILL was sent since it is down.
    pub is_script_killed: bool,
    /// What a server says of itself.
    pub report: Report,
    /// What another sentinel says of the master.
    pub opinion: Opinion,
    /// How far a replica is on its way to the new master.
    pub move_: Move,
}

/// What INFO of a server says.
#[derive(Clone, Debug)]
pub(crate) struct Report {
    /// Whether it says that it is a master.
    pub is_master: bool,
    /// Since when.
    pub role_since: Instant,
    /// When it last came.
    pub at: Option<Instant>,
    /// All of it.
    pub text: String,
    /// How long a replica's link to its master is down.
    pub link_down_ms: u64,
    /// Whether that link works.
    pub is_link_up: bool,
    /// The master that a replica follows.
    pub master: Option<(String, u16)>,
    /// Since when it follows that one.
    pub master_since: Instant,
    /// `replica-priority`.
    pub priority: i64,
    /// How much of the stream it has.
    pub offset: u64,
    /// `replica-announced`.
    pub is_announced: bool,
    /// When it was seen to have started anew, until it answers again.
    pub rebooted: Option<Instant>,
}

/// What another sentinel said last.
#[derive(Clone, Debug, Default)]
pub(crate) struct Opinion {
    /// When it answered.
    pub at: Option<Instant>,
    /// It holds the master for down.
    pub is_down: bool,
    /// Its vote.
    pub vote: Vote,
    /// When its last hello came.
    pub hello: Option<Instant>,
}

/// A replica's way to the new master.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Move {
    /// It was not told yet.
    Due,
    /// It was told at that time.
    Sent(Instant),
    /// It follows the new master and gets its data.
    Syncing,
    /// It is there.
    Done,
}

/// A failover under way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Failover {
    /// What is to be done next.
    pub step: Step,
    /// Since when.
    pub since: Instant,
    /// The epoch that this sentinel wants to lead in.
    pub epoch: u64,
    /// An operator asked for it (SENTINEL FAILOVER).
    pub is_forced: bool,
    /// The replica that becomes the master.
    pub promoted: Option<Address>,
}

/// The steps of a failover, in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Step {
    /// Votes are counted.
    Election,
    /// A replica is chosen.
    Choice,
    /// It is told to follow nobody.
    Promotion,
    /// It has to say that it is a master.
    Confirmation,
    /// The others are told to follow it.
    Others,
    /// The new address takes effect.
    Switch,
}

impl Step {
    /// As `failover-state` shows it.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Election => "wait_start",
            Self::Choice => "select_slave",
            Self::Promotion => "send_slaveof_noone",
            Self::Confirmation => "wait_promotion",
            Self::Others => "reconf_slaves",
            Self::Switch => "update_config",
        }
    }
}

/// One of a master's: the master itself, a replica or a sentinel, by its place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum InstanceKind {
    /// The master itself.
    Master,
    /// A replica.
    Replica(usize),
    /// Another sentinel.
    Sentinel(usize),
}

/// Whose, and who. Places are good until the lists change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct InstanceRef {
    /// The master's place.
    pub master: usize,
    /// Which of its instances.
    pub who: InstanceKind,
}

impl InstanceRef {
    /// The master itself.
    pub const fn master(master: usize) -> Self {
        Self { master, who: InstanceKind::Master }
    }
}

impl Instance {
    /// One that nothing is known of yet.
    pub fn new(site: Address, id: String, is_master: bool, now: Instant) -> Self {
        Self {
            site,
            id,
            link: Link::new(now),
            sdown_since: None,
            last_down: None,
            is_script_killed: false,
            report: Report {
                is_master,
                role_since: now,
                at: None,
                text: String::new(),
                link_down_ms: 0,
                is_link_up: false,
                master: None,
                master_since: now,
                priority: 100,
                offset: 0,
                is_announced: true,
                rebooted: None,
            },
            opinion: Opinion::default(),
            move_: Move::Due,
        }
    }

    /// Whether this sentinel holds it for down.
    pub const fn is_down(&self) -> bool {
        self.sdown_since.is_some()
    }
}

impl Master {
    /// The address that clients are told: the new one as soon as the replica is a master.
    pub fn address(&self) -> &Address {
        let promoted = self.failover.as_ref().filter(|failover| failover.step >= Step::Others);
        promoted.and_then(|failover| failover.promoted.as_ref()).unwrap_or(&self.own.site)
    }

    /// The place of a replica.
    pub fn replica(&self, site: &Address) -> Option<usize> {
        self.replicas.iter().position(|replica| replica.site.is(site))
    }

    /// The place of the replica that becomes the master.
    pub fn promoted(&self) -> Option<usize> {
        self.replica(self.failover.as_ref()?.promoted.as_ref()?)
    }

    /// So many sentinels there are, this one included, dead ones too.
    pub fn voters(&self) -> usize {
        self.sentinels.len() + 1
    }
}

impl State {
    /// Whether a sentinel may have come to this epoch.
    pub fn is_credible(&self, epoch: u64) -> bool {
        epoch.saturating_sub(self.current_epoch) <= EPOCH_LEAP_MAX
    }

    /// Its configuration file, if that has to be written again.
    pub fn image(&mut self) -> Option<Image> {
        if !core::mem::take(&mut self.must_save) {
            return None;
        }
        let lines = file::lines(self);
        Some(Image(self.file.rewrite(lines).into()))
    }

    /// One of the instances.
    pub fn one(&self, at: InstanceRef) -> &Instance {
        let master = &self.masters[at.master];
        match at.who {
            InstanceKind::Master => &master.own,
            InstanceKind::Replica(place) => &master.replicas[place],
            InstanceKind::Sentinel(place) => &master.sentinels[place],
        }
    }

    /// The same, to be changed.
    pub fn one_mut(&mut self, at: InstanceRef) -> &mut Instance {
        let master = &mut self.masters[at.master];
        match at.who {
            InstanceKind::Master => &mut master.own,
            InstanceKind::Replica(place) => &mut master.replicas[place],
            InstanceKind::Sentinel(place) => &mut master.sentinels[place],
        }
    }

    /// All instances of a master, itself first.
    pub fn all_of(&self, master: usize) -> Vec<InstanceRef> {
        let one = &self.masters[master];
        let replicas = (0..one.replicas.len()).map(InstanceKind::Replica);
        let sentinels = (0..one.sentinels.len()).map(InstanceKind::Sentinel);
        let all = core::iter::once(InstanceKind::Master).chain(replicas).chain(sentinels);
        all.map(|who| InstanceRef { master, who }).collect()
    }

    /// Whose connection this is.
    pub fn owner(&self, link: LinkId) -> Option<InstanceRef> {
        let mut all = (0..self.masters.len()).flat_map(|master| self.all_of(master));
        all.find(|at| self.one(*at).link.has(link))
    }

    /// A master by its name.
    pub fn named(&self, name: &[u8]) -> Option<usize> {
        self.masters.iter().position(|master| master.name.as_bytes() == name)
    }
}
