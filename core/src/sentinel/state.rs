//! The state of a sentinel: monitored masters, their replicas, and the other sentinels.

use alloc::{collections::BTreeMap, string::String, vec::Vec};

use super::{
    address::Address,
    dns_cache::DnsCache,
    file::{self, ConfigFile},
    jobs::ScriptQueue,
    link::Link,
    settings::Settings,
};
use crate::{
    id::{LinkId, NodeId},
    io::Image,
    time::Instant,
};

/// The complete state of a sentinel.
#[derive(Clone, Debug)]
pub(crate) struct State {
    /// This sentinel's ID (`sentinel myid`).
    pub id: NodeId,
    /// The logical clock that all sentinels share.
    pub current_epoch: u64,
    pub settings: Settings,
    pub periods: Periods,
    /// In the order in which they were added.
    pub masters: Vec<Master>,
    pub dns: DnsCache,
    pub scripts: ScriptQueue,
    /// The configuration file as it was last written.
    pub file: ConfigFile,
    /// The file must be rewritten before any output of this turn is sent.
    pub must_save: bool,
    /// When TILT mode was entered, if it is active.
    pub tilt_since: Option<Instant>,
    /// `None` before the first tick.
    pub last_tick: Option<Instant>,
    pub next_tick: Instant,
    /// Connections dialled so far.
    pub dialled: u64,
}

/// Limit on the replicas, and on the sentinels, of one master. Forged messages must not exhaust
/// memory.
pub(crate) const INSTANCES_MAX: usize = 1000;
/// No real sentinel is this many epochs ahead. After accepting the maximum value, a sentinel could
/// never start another epoch.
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

/// A monitored master with its replicas and sentinels.
#[derive(Clone, Debug)]
pub(crate) struct Master {
    /// The name that clients ask for.
    pub name: String,
    /// The number of sentinels that must agree that the master is down.
    pub quorum: u32,
    pub options: Options,
    /// The server that is currently the master.
    pub instance: Instance,
    pub replicas: Vec<Instance>,
    /// The other sentinels that monitor this master.
    pub sentinels: Vec<Instance>,
    /// The epoch of the failover that set the current address.
    pub config_epoch: u64,
    /// This sentinel's latest vote.
    pub vote: Vote,
    /// When the master became ODOWN.
    pub odown_since: Option<Instant>,
    /// The failover that this sentinel leads, or wants to lead.
    pub failover: Option<Failover>,
    /// When this sentinel last started a failover or voted for another leader. The retry delay
    /// counts from here.
    pub failover_start: Option<Instant>,
    /// The `failover_start` for which the retry delay was already logged.
    pub delay_logged_for: Option<Instant>,
}

/// Directives of one master.
#[derive(Clone, Debug)]
pub(crate) struct Options {
    /// `down-after-milliseconds`.
    pub down_after_ms: u64,
    /// `failover-timeout`.
    pub failover_timeout_ms: u64,
    /// `parallel-syncs`: how many replicas are reconfigured at a time.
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
    /// `rename-command`: maps a lower-case command name to the name that the servers use.
    pub renamed_commands: BTreeMap<String, String>,
}

/// A vote in a leader election.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Vote {
    /// The ID of the sentinel that received the vote.
    pub leader: Option<String>,
    pub epoch: u64,
}

/// A server or another sentinel.
#[derive(Clone, Debug)]
pub(crate) struct Instance {
    pub address: Address,
    /// The server's `run_id` or the sentinel's ID; empty while unknown.
    pub id: String,
    pub link: Link,
    /// When the instance became SDOWN.
    pub sdown_since: Option<Instant>,
    /// Like `sdown_since`, but not cleared on recovery.
    pub last_down: Option<Instant>,
    /// SCRIPT KILL was sent during the current SDOWN period.
    pub is_script_killed: bool,
    /// For a server: its last INFO reply.
    pub report: InfoReport,
    /// For a sentinel: its last report about the master.
    pub peer_report: PeerReport,
    /// For a replica: its progress during a failover.
    pub reconf: ReconfState,
}

/// The last INFO reply of a server.
#[derive(Clone, Debug)]
pub(crate) struct InfoReport {
    /// Whether the reported role is master.
    pub is_master: bool,
    /// When the reported role last changed.
    pub role_since: Instant,
    /// When the reply arrived.
    pub received_at: Option<Instant>,
    /// The full reply.
    pub text: String,
    /// How long a replica's link to its master has been down.
    pub link_down_ms: u64,
    /// Whether that link works.
    pub is_link_up: bool,
    /// The master that a replica follows.
    pub master: Option<(String, u16)>,
    /// When the reported master last changed.
    pub master_since: Instant,
    /// `replica-priority`.
    pub priority: i64,
    /// The replication offset.
    pub offset: u64,
    /// `replica-announced`.
    pub is_announced: bool,
    /// When a reboot was detected. Cleared by the next PONG.
    pub rebooted_at: Option<Instant>,
}

/// The last report of another sentinel about a master.
#[derive(Clone, Debug, Default)]
pub(crate) struct PeerReport {
    /// When the report arrived.
    pub received_at: Option<Instant>,
    /// The sentinel considers the master down.
    pub is_down: bool,
    pub vote: Vote,
    /// When the sentinel's last hello arrived.
    pub last_hello: Option<Instant>,
}

/// The progress of pointing a replica at the new master.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ReconfState {
    /// SLAVEOF has not been sent yet.
    Pending,
    /// SLAVEOF was sent at this time.
    Sent(Instant),
    /// The replica is synchronizing with the new master.
    Syncing,
    /// The link to the new master is up, or the attempt timed out.
    Done,
}

/// A failover in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Failover {
    pub step: Step,
    /// When the current step began.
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
    WaitStart,
    /// A replica is chosen.
    SelectReplica,
    /// The replica is sent `SLAVEOF NO ONE`.
    SendReplicaofNoOne,
    /// Waiting for the replica to report the master role.
    WaitPromotion,
    /// The other replicas are pointed at the new master.
    ReconfReplicas,
    /// The new address takes effect.
    UpdateConfig,
}

impl Step {
    /// The value of the `failover-state` field.
    pub const fn name(self) -> &'static str {
        match self {
            Self::WaitStart => "wait_start",
            Self::SelectReplica => "select_slave",
            Self::SendReplicaofNoOne => "send_slaveof_noone",
            Self::WaitPromotion => "wait_promotion",
            Self::ReconfReplicas => "reconf_slaves",
            Self::UpdateConfig => "update_config",
        }
    }
}

/// The role of an instance, with its index in the master's replicas or sentinels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum InstanceKind {
    /// The master itself.
    Master,
    /// A replica.
    Replica(usize),
    /// Another sentinel.
    Sentinel(usize),
}

/// Identifies an instance by index. Valid only until instances are added or removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct InstanceRef {
    /// Index into [`State::masters`].
    pub master: usize,
    pub kind: InstanceKind,
}

impl InstanceRef {
    /// The master itself.
    pub const fn master(master: usize) -> Self {
        Self { master, kind: InstanceKind::Master }
    }
}

impl Instance {
    /// Creates an instance that has not been contacted yet.
    pub fn new(address: Address, id: String, is_master: bool, now: Instant) -> Self {
        Self {
            address,
            id,
            link: Link::new(now),
            sdown_since: None,
            last_down: None,
            is_script_killed: false,
            report: InfoReport {
                is_master,
                role_since: now,
                received_at: None,
                text: String::new(),
                link_down_ms: 0,
                is_link_up: false,
                master: None,
                master_since: now,
                priority: 100,
                offset: 0,
                is_announced: true,
                rebooted_at: None,
            },
            peer_report: PeerReport::default(),
            reconf: ReconfState::Pending,
        }
    }

    /// Whether the instance is SDOWN.
    pub const fn is_down(&self) -> bool {
        self.sdown_since.is_some()
    }
}

impl Master {
    /// The address to give to clients. It changes as soon as a promotion is confirmed.
    pub fn address(&self) -> &Address {
        let promoted =
            self.failover.as_ref().filter(|failover| failover.step >= Step::ReconfReplicas);
        promoted.and_then(|failover| failover.promoted.as_ref()).unwrap_or(&self.instance.address)
    }

    /// The index of the replica at `address`.
    pub fn find_replica(&self, address: &Address) -> Option<usize> {
        self.replicas.iter().position(|replica| replica.address.matches(address))
    }

    /// The index of the replica that is being promoted.
    pub fn promoted_index(&self) -> Option<usize> {
        self.find_replica(self.failover.as_ref()?.promoted.as_ref()?)
    }

    /// The number of known sentinels, including this one and unreachable ones.
    pub fn voters(&self) -> usize {
        self.sentinels.len() + 1
    }
}

impl State {
    /// Whether a real sentinel could have reached this epoch.
    pub fn is_plausible_epoch(&self, epoch: u64) -> bool {
        epoch.saturating_sub(self.current_epoch) <= EPOCH_LEAP_MAX
    }

    /// Returns the new contents of the configuration file, if it needs saving.
    pub fn take_config_image(&mut self) -> Option<Image> {
        if !core::mem::take(&mut self.must_save) {
            return None;
        }
        let lines = file::lines(self);
        Some(Image(self.file.rewrite(lines).into()))
    }

    pub fn instance(&self, at: InstanceRef) -> &Instance {
        let master = &self.masters[at.master];
        match at.kind {
            InstanceKind::Master => &master.instance,
            InstanceKind::Replica(index) => &master.replicas[index],
            InstanceKind::Sentinel(index) => &master.sentinels[index],
        }
    }

    pub fn instance_mut(&mut self, at: InstanceRef) -> &mut Instance {
        let master = &mut self.masters[at.master];
        match at.kind {
            InstanceKind::Master => &mut master.instance,
            InstanceKind::Replica(index) => &mut master.replicas[index],
            InstanceKind::Sentinel(index) => &mut master.sentinels[index],
        }
    }

    /// All instances of a master, starting with the master itself.
    pub fn instances(&self, master: usize) -> Vec<InstanceRef> {
        let group = &self.masters[master];
        let replicas = (0..group.replicas.len()).map(InstanceKind::Replica);
        let sentinels = (0..group.sentinels.len()).map(InstanceKind::Sentinel);
        let all = core::iter::once(InstanceKind::Master).chain(replicas).chain(sentinels);
        all.map(|kind| InstanceRef { master, kind }).collect()
    }

    /// The instance that a connection belongs to.
    pub fn find_by_link(&self, link: LinkId) -> Option<InstanceRef> {
        let mut all = (0..self.masters.len()).flat_map(|master| self.instances(master));
        all.find(|at| self.instance(*at).link.has(link))
    }

    /// The index of the master with this name.
    pub fn find_master(&self, name: &[u8]) -> Option<usize> {
        self.masters.iter().position(|master| master.name.as_bytes() == name)
    }
}
