//! The state that predicates examine: each node's own view, and facts that only the simulator
//! knows.

use slotscope_core::{
    id::NodeId,
    node::{Health, MasterLink, MoveStage, PeerView, Snapshot},
    sentinel::SentinelView,
    sim::{Ledger, World},
    slot::Slot,
    time::Instant,
};

use super::{
    apps::{Counters, TOPICS},
    value::Value,
};
use crate::hashing::slots_given_away;

/// The state at one moment.
#[derive(Clone, Debug, Default)]
pub struct WorldState {
    /// World time.
    pub now: Instant,
    pub(crate) nodes: Vec<NodeFacts>,
    pub(crate) ledgers: Vec<Ledger>,
    /// The counters of each topic.
    counters: Vec<(&'static str, Vec<Counters>)>,
    ports_by_id: Vec<(NodeId, u16)>,
}

/// One machine.
#[derive(Clone, Debug)]
pub(crate) struct NodeFacts {
    pub(crate) port: u16,
    up: bool,
    frozen: bool,
    /// Whether it belongs to a cluster.
    is_node: bool,
    /// The slots that it owned at the start.
    planned_slots: Vec<(Slot, Slot)>,
    snapshot: Option<Snapshot>,
    sentinel: Option<SentinelView>,
}

impl WorldState {
    /// Captures the current state of `world`.
    #[must_use]
    pub fn capture(world: &World) -> Self {
        let mut facts = Self { now: world.now(), ..Self::default() };
        for (at, host) in (0..).map(slotscope_core::sim::HostIdx).zip(world.hosts()) {
            let snapshot = world.snapshot(at);
            facts.nodes.push(NodeFacts {
                port: host.port,
                up: host.up,
                frozen: host.frozen,
                is_node: host.runs.is_node(),
                planned_slots: world
                    .plan()
                    .nodes
                    .get(usize::from(at.0))
                    .map(|node| node.slots.clone())
                    .unwrap_or_default(),
                snapshot,
                sentinel: world.sentinel(at),
            });
        }
        let peers = facts.views().flat_map(|(_, s)| &s.peers);
        let mut ids: Vec<NodeId> = peers.flat_map(|p| [Some(p.id), p.master]).flatten().collect();
        ids.sort_unstable();
        ids.dedup();
        let port = |id| facts.nodes.get(usize::from(world.host_of(id)?.0)).map(|node| node.port);
        facts.ports_by_id = ids.into_iter().filter_map(|id| Some((id, port(id)?))).collect();
        facts.ledgers = (0..world.apps()).filter_map(|n| world.ledger(n)).cloned().collect();
        facts.counters = TOPICS.iter().map(|topic| (topic.name, (topic.capture)(world))).collect();
        facts
    }

    /// `topic.field` or `topic(subject).field`
    pub(crate) fn counter(&self, topic: &str, subject: Option<&Value>, field: &str) -> Value {
        self.counters
            .iter()
            .filter(|(name, _)| *name == topic)
            .flat_map(|(_, all)| all)
            .filter(|counters| counters.subject.as_ref() == subject)
            .flat_map(|counters| &counters.values)
            .find(|(name, _)| *name == field)
            .map_or(Value::Unknown, |(_, value)| value.clone())
    }

    /// The ports of the running nodes. If the world has a cluster, standalone servers are left out.
    pub(crate) fn running(&self) -> impl Iterator<Item = u16> {
        let has_cluster = self.nodes.iter().any(|node| node.is_node);
        let all = self.nodes.iter().filter(move |node| node.is_node || !has_cluster);
        all.filter(|node| node.up && node.snapshot.is_some()).map(|node| node.port)
    }

    fn views(&self) -> impl Iterator<Item = (u16, &Snapshot)> {
        self.nodes
            .iter()
            .filter(|node| node.up)
            .filter_map(|node| Some((node.port, node.snapshot.as_ref()?)))
    }

    fn view(&self, port: u16) -> Option<&Snapshot> {
        self.views().find(|(known, _)| *known == port).map(|(_, snapshot)| snapshot)
    }

    fn port(&self, id: NodeId) -> Option<u16> {
        self.ports_by_id.iter().find(|(name, _)| *name == id).map(|(_, port)| *port)
    }

    fn peer(&self, observer: u16, subject: u16) -> Option<&PeerView> {
        self.view(observer)?
            .peers
            .iter()
            .find(|peer| !peer.handshake && self.port(peer.id) == Some(subject))
    }

    /// A field of `node(port)`: the node's view of itself, or the state of its process.
    pub(crate) fn node(&self, port: u16, field: &str) -> Value {
        let Some(node) = self.nodes.iter().find(|node| node.port == port) else {
            return Value::Unknown;
        };
        let yes = |yes: bool| Value::Word(if yes { "yes" } else { "no" });
        match field {
            "up" => return yes(node.up),
            "frozen" => return yes(node.frozen),
            _ => {}
        }
        if let Some(view) = &node.sentinel {
            return sentinel_field(view, field);
        }
        let Some(view) = self.view(port) else {
            return if field == "role" { Value::Word("down") } else { Value::Unknown };
        };
        match field {
            "current_epoch" => Value::count(view.current_epoch.0),
            "config_epoch" => Value::count(view.config_epoch.0),
            "last_vote_epoch" => Value::count(view.last_vote_epoch.0),
            "state" => Value::Word(if view.serving.ok { "ok" } else { "fail" }),
            "offset" => Value::count(view.repl.offset),
            "keys" => Value::count(view.keys),
            "move" => Value::Word(
                view.moves.first().map_or("none", |migration| move_stage_name(migration.stage)),
            ),
            "link" => Value::Word(match view.repl.link {
                MasterLink::None => "none",
                MasterLink::Syncing => "syncing",
                MasterLink::Up => "up",
                MasterLink::Down(_) => "down",
            }),
            _ => view.peers.first().map_or(Value::Unknown, |own| self.peer_field(own, field)),
        }
    }

    /// A field of `view(observer).of(subject)`.
    pub(crate) fn view_of(&self, observer: u16, subject: u16, field: &str) -> Value {
        self.peer(observer, subject).map_or(Value::Unknown, |peer| self.peer_field(peer, field))
    }

    fn peer_field(&self, peer: &PeerView, field: &str) -> Value {
        let master = peer.master.and_then(|id| self.port(id));
        match field {
            "role" if peer.is_replica => Value::Replica(master),
            "role" => Value::Word("master"),
            "master" => Value::port(master),
            "health" => Value::Word(match peer.health {
                Health::Ok => "ok",
                Health::Pfail => "pfail",
                Health::Fail => "fail",
            }),
            "flags" => Value::Words(flags(peer)),
            "config_epoch" => Value::count(peer.config_epoch.0),
            "slots" => Value::Slots(ranges(peer)),
            "offset" => Value::count(peer.offset),
            "reports" => Value::count(u64::try_from(peer.reporters.len()).unwrap_or(u64::MAX)),
            "link" => Value::Word(if peer.linked { "up" } else { "down" }),
            // The time since the peer's last pong, received directly or reported by gossip.
            "age" => peer.pong_received.map_or(Value::Unknown, |at| {
                Value::Ms(i64::try_from(self.now.ms_since(at)).unwrap_or(i64::MAX))
            }),
            _ => Value::Unknown,
        }
    }

    /// `view(observer).knows(subject)`
    pub(crate) fn knows(&self, observer: u16, subject: u16) -> Value {
        Value::Word(if self.peer(observer, subject).is_some() { "yes" } else { "no" })
    }

    /// `view(observer).owner(slot)`
    pub(crate) fn owner(&self, observer: u16, slot: i64) -> Value {
        let slot = u16::try_from(slot).ok().and_then(Slot::new);
        let owner = self.view(observer).zip(slot).and_then(|(view, slot)| view.owner(slot));
        Value::port(owner.and_then(|peer| self.port(peer.id)))
    }

    /// The number of running nodes that consider themselves masters with slots.
    pub(crate) fn voters(&self) -> u64 {
        let voters = self.views().filter(|(_, view)| {
            view.peers.first().is_some_and(|own| !own.is_replica && !own.slots.is_empty())
        });
        u64::try_from(voters.count()).unwrap_or(u64::MAX)
    }

    /// Running replicas that stream from `master`.
    pub(crate) fn replicas_ok(&self, master: u16) -> u64 {
        let follow = |view: &Snapshot| {
            view.repl.link == MasterLink::Up
                && view.peers.first().and_then(|own| own.master).and_then(|id| self.port(id))
                    == Some(master)
        };
        u64::try_from(self.views().filter(|(_, view)| follow(view)).count()).unwrap_or(u64::MAX)
    }

    /// A field of `cluster`, which combines the views of all nodes.
    pub(crate) fn cluster(&self, field: &str) -> Value {
        let masters: Vec<(&Snapshot, &PeerView)> = self
            .views()
            .filter_map(|(_, view)| Some((view, view.peers.first()?)))
            .filter(|(_, own)| !own.is_replica && !own.slots.is_empty())
            .collect();
        match field {
            "covered" => {
                let mut set = slotscope_core::slot::SlotSet::new();
                for (from, to) in masters.iter().flat_map(|(_, own)| &own.slots) {
                    Slot::all().filter(|slot| from <= slot && slot <= to).for_each(|slot| {
                        set.insert(slot);
                    });
                }
                Value::Int(i64::from(set.len()))
            }
            "moved_slots" => {
                let moved = |node: &NodeFacts| {
                    Some(slots_given_away(
                        &node.planned_slots,
                        &node.snapshot.as_ref()?.myself().slots,
                    ))
                };
                Value::count(self.nodes.iter().filter_map(moved).sum())
            }
            "size" => Value::count(self.voters()),
            "open" => {
                let open_slots = |(_, view): (u16, &Snapshot)| {
                    view.migrating.iter().chain(&view.importing).map(|(slot, _)| *slot).collect()
                };
                let mut open: Vec<Slot> =
                    self.views().flat_map(|view| -> Vec<Slot> { open_slots(view) }).collect();
                open.sort_unstable();
                open.dedup();
                Value::count(u64::try_from(open.len()).unwrap_or(u64::MAX))
            }
            "lag" => {
                let lag = |(_, view): (u16, &Snapshot)| {
                    let master = view.peers.first()?.master.and_then(|id| self.port(id))?;
                    Some(self.view(master)?.repl.offset.saturating_sub(view.repl.offset))
                };
                Value::count(self.views().filter_map(lag).max().unwrap_or(0))
            }
            "epoch" => {
                let highest = self.views().map(|(_, view)| view.current_epoch.0).max();
                highest.map_or(Value::Unknown, Value::count)
            }
            "epochs_distinct" => {
                let mut epochs: Vec<u64> = masters.iter().map(|(v, _)| v.config_epoch.0).collect();
                let all = epochs.len();
                epochs.sort_unstable();
                epochs.dedup();
                Value::Word(if epochs.len() == all { "yes" } else { "no" })
            }
            _ => Value::Unknown,
        }
    }

    /// A field of the ledger: over all applications, or of one of them.
    pub(crate) fn ledger(&self, app: Option<usize>, field: &str) -> Value {
        let ledgers = match app {
            Some(app) => self.ledgers.get(app..=app).unwrap_or_default(),
            None => &self.ledgers,
        };
        let sum = |counter: fn(&Ledger) -> u64| Value::count(ledgers.iter().map(counter).sum());
        match field {
            "sent" => sum(|ledger| ledger.sent),
            "acked" => sum(|ledger| ledger.acked),
            "errors" => sum(|ledger| ledger.errors),
            "lost" => sum(|ledger| ledger.lost),
            "moved" => sum(|ledger| ledger.moved),
            "failing" => {
                let failing = ledgers.iter().any(|ledger| ledger.failing);
                Value::Word(if failing { "yes" } else { "no" })
            }
            "outage" => {
                let length = |ledger: &Ledger| {
                    ledger.outage.map_or(0, |(from, to)| to.unwrap_or(self.now).ms_since(from))
                };
                let longest = ledgers.iter().map(length).max().unwrap_or(0);
                Value::Ms(i64::try_from(longest).unwrap_or(i64::MAX))
            }
            "slowest" => {
                let slowest = ledgers.iter().map(|ledger| ledger.slowest_ms).max();
                Value::Ms(i64::try_from(slowest.unwrap_or(0)).unwrap_or(i64::MAX))
            }
            _ => Value::Unknown,
        }
    }
}

/// The stage of an atomic slot migration, on the source or the target.
const fn move_stage_name(stage: MoveStage) -> &'static str {
    match stage {
        MoveStage::Connecting | MoveStage::Establishing | MoveStage::WaitingForAck => "starting",
        MoveStage::Snapshotting
        | MoveStage::Replicating
        | MoveStage::WaitingToPause
        | MoveStage::Receiving
        | MoveStage::AtMaster => "copying",
        MoveStage::WaitingForPaused | MoveStage::Requested => "ready",
        MoveStage::Paused => "paused",
        MoveStage::Granted => "granted",
        MoveStage::CleaningUp | MoveStage::Success | MoveStage::Failed | MoveStage::Cancelled => {
            "none"
        }
    }
}

/// A field of `node(port)` for a sentinel: its view of the master that it monitors.
fn sentinel_field(view: &SentinelView, field: &str) -> Value {
    let Some(master) = view.masters.first() else { return Value::Unknown };
    match field {
        "role" => Value::Word("sentinel"),
        "master" => Value::port(Some(master.addr.port)),
        "current_epoch" => Value::count(view.current_epoch.0),
        "config_epoch" => Value::count(master.config_epoch.0),
        "last_vote_epoch" => master.vote.map_or(Value::Unknown, |(_, epoch)| Value::count(epoch.0)),
        "state" => Value::Word(match (master.is_agreed, master.is_down) {
            (true, _) => "odown",
            (false, true) => "sdown",
            (false, false) => "ok",
        }),
        _ => Value::Unknown,
    }
}

fn flags(peer: &PeerView) -> Vec<&'static str> {
    let all = [
        (!peer.is_replica, "master"),
        (peer.is_replica, "slave"),
        (peer.is_replica, "replica"),
        (peer.health == Health::Pfail, "fail?"),
        (peer.health == Health::Pfail, "pfail"),
        (peer.health == Health::Fail, "fail"),
        (peer.handshake, "handshake"),
        (peer.noaddr, "noaddr"),
        (peer.nofailover, "nofailover"),
    ];
    all.into_iter().filter(|(set, _)| *set).map(|(_, name)| name).collect()
}

fn ranges(peer: &PeerView) -> Vec<(u16, u16)> {
    peer.slots.iter().map(|(from, to)| (from.get(), to.get())).collect()
}
