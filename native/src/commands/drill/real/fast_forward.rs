//! Skips time while the cluster is stable, which means that no server's timer is about to change
//! anything.
//!
//! The clock jumps a few seconds at a time, and the applications then send all writes of those
//! seconds. So the user need not wait, and every counted error is a real reply.

use std::{
    thread,
    time::{self, Duration},
};

use slotscope_core::{
    config::Config,
    epoch::Epoch,
    id::NodeId,
    node::{Health, MasterLink, PeerView, Snapshot},
    sim::Action,
    slot::Slot,
    time::Instant,
};
use slotscope_tutorial::drill::Script;

use super::{clock::ms_since, lock, monitor::ServerStatus, session::RealDrill};
use crate::client::node_query::NoReply;

const TIMEOUT: &str = "cluster-node-timeout";
/// The longest jump; the servers are asked again before each.
const JUMP_MS: u64 = 3000;
/// This much time before a fault is never skipped, so that replicas can catch up with the burst of
/// writes.
const LEAD_MS: u64 = 300;
/// An application that lags by at most this has caught up.
const BEHIND_MS: u64 = 200;
const POLL_INTERVAL: Duration = Duration::from_millis(150);
const CATCH_UP_INTERVAL: Duration = Duration::from_millis(5);
/// How long the state must be unchanged: in a healthy cluster, and in one that serves with a server
/// down.
const HEALTHY_MS: u64 = 700;
const SERVING_MS: u64 = 2000;
/// A Redis replica logs why it cannot fail over within a node timeout plus this time after the
/// FAIL.
const CANT_FAILOVER_LOG_MS: u64 = 6000;
/// In node timeouts: a replica asks for votes at most once in four, whether it has won or lost.
const RETRY_TIMEOUTS: u64 = 5;

/// The last observed state of the cluster, and when it changed.
#[derive(Debug)]
pub(super) struct FastForward {
    states: Vec<Option<StableView>>,
    since: time::Instant,
    /// The highest epoch, and when it was last seen to rise.
    epoch: Option<Epoch>,
    elected: Option<time::Instant>,
}

/// The part of a server's view that does not change in a stable cluster.
#[derive(Debug, PartialEq, Eq)]
struct StableView {
    is_ok: bool,
    lacks_link: bool,
    roles: Vec<Role>,
    suspects: Vec<(NodeId, Health)>,
}

/// A node, its port, its master, its slots.
type Role = (NodeId, Option<u16>, Option<NodeId>, Vec<(Slot, Slot)>);

impl FastForward {
    pub(super) fn new() -> Self {
        Self { states: Vec::new(), since: time::Instant::now(), epoch: None, elected: None }
    }

    /// Restarts the wait for stability, after an action whose effect may not be visible yet.
    pub(super) fn mark_unstable(&mut self) {
        self.since = time::Instant::now();
    }

    fn is_stable(&mut self, statuses: &[ServerStatus], timeout_ms: u64) -> bool {
        let states: Vec<_> = statuses
            .iter()
            .map(|status| status.view.as_ref().ok().map(StableView::from_snapshot))
            .collect();
        if states != self.states {
            self.states = states;
            self.mark_unstable();
        }
        let epoch = views(statuses).map(|view| view.current_epoch).max();
        if std::mem::replace(&mut self.epoch, epoch).is_some_and(|before| Some(before) < epoch) {
            self.elected = Some(time::Instant::now());
        }
        let retry_ms = RETRY_TIMEOUTS.saturating_mul(timeout_ms);
        let needed_ms = if is_healthy(statuses) {
            HEALTHY_MS
        } else if is_converging(statuses) {
            retry_ms
        } else if has_candidate(statuses) {
            let is_early = self.elected.is_some_and(|then| ms_since(then) < retry_ms);
            if is_early { u64::MAX } else { timeout_ms.saturating_add(CANT_FAILOVER_LOG_MS) }
        } else if is_serving(statuses) {
            SERVING_MS
        } else {
            timeout_ms
        };
        ms_since(self.since) >= needed_ms
    }
}

impl StableView {
    fn from_snapshot(view: &Snapshot) -> Self {
        let role = |peer: &PeerView| {
            (peer.id, peer.addr.map(|at| at.port), peer.master, peer.slots.clone())
        };
        let mut roles: Vec<Role> =
            view.peers.iter().filter(|peer| !peer.noaddr).map(role).collect();
        roles.sort();
        let suspects = view.peers.iter().filter(|peer| peer.health != Health::Ok && !peer.noaddr);
        let mut suspects: Vec<_> = suspects.map(|peer| (peer.id, peer.health)).collect();
        suspects.sort_by_key(|(id, _)| *id);
        let lacks_link = view.myself().is_replica && view.repl.link != MasterLink::Up;
        Self { is_ok: view.serving.ok, lacks_link, roles, suspects }
    }
}

impl RealDrill {
    /// Waits until this time and its faults have passed, or until `is_wanted` returns false.
    pub(super) fn run_until(&self, until: Instant, is_wanted: &dyn Fn() -> bool) {
        while is_wanted() {
            let (fault, now) = (self.next_fault_at(), self.clock.now());
            // Wait for overdue writes, or the user's next command would affect writes that count
            // for an earlier time.
            let is_written = !lock(&self.ledger).is_behind(until.minus_ms(LEAD_MS));
            if now >= until && fault > until && is_written {
                return;
            }
            let goal = until.min(fault).minus_ms(LEAD_MS).min(now.plus_ms(JUMP_MS));
            if goal <= now || lock(&self.ledger).is_behind(now.minus_ms(BEHIND_MS)) {
                thread::sleep(CATCH_UP_INTERVAL);
            } else if self.is_stable() {
                self.clock.jump_to(goal);
            } else {
                thread::sleep(POLL_INTERVAL);
            }
        }
    }

    fn is_stable(&self) -> bool {
        let script = &self.drill.script;
        let statuses = self.statuses();
        // In a healthy cluster, nothing depends on the node timeout.
        let timeout_ms = if is_healthy(&statuses) { 0 } else { self.node_timeout_ms() };
        let is_stable = lock(&self.fast_forward).is_stable(&statuses, timeout_ms);
        // A slow sync takes real seconds.
        let is_syncing = script.sync_ms > 0
            && views(&statuses).any(|view| view.repl.link == MasterLink::Syncing);
        // A replica measures the downtime of its link in real time.
        is_stable
            && !is_syncing
            && lock(&self.cut_links).age_ms().is_none_or(|ms| ms >= replica_validity_ms(script))
    }

    /// The longest node timeout of any server. The user may have changed it.
    fn node_timeout_ms(&self) -> u64 {
        let timeouts = self.servers.instances.iter().filter_map(|instance| {
            let reply = lock(&self.monitor).ask(instance, &["CONFIG", "GET", TIMEOUT]).ok()?;
            reply.as_array()?.get(1)?.as_str()?.parse().ok()
        });
        timeouts.max().unwrap_or_else(|| setting(&self.drill.script, TIMEOUT))
    }
}

/// Whether all servers are running, serving and replicating, agree on the roles, and suspect no
/// peer.
pub(super) fn is_healthy(statuses: &[ServerStatus]) -> bool {
    is_serving(statuses)
        && statuses.iter().all(|status| {
            status
                .view
                .as_ref()
                .is_ok_and(|view| StableView::from_snapshot(view).suspects.is_empty())
        })
}

/// Whether the running servers are serving and replicating, and agree on the roles.
fn is_serving(statuses: &[ServerStatus]) -> bool {
    let states: Vec<StableView> = views(statuses).map(StableView::from_snapshot).collect();
    states.iter().all(|view| view.is_ok && !view.lacks_link && view.roles == states[0].roles)
}

/// Whether failure detection or a handshake is still in progress.
fn is_converging(statuses: &[ServerStatus]) -> bool {
    let peers = || views(statuses).flat_map(|view| &view.peers);
    let is_misjudged = |status: &ServerStatus| {
        let mut opinions = peers().filter(|peer| Some(peer.id) == status.id);
        match &status.view {
            Ok(_) => opinions.any(|peer| peer.health != Health::Ok),
            Err(NoReply::ConnectionRefused) => opinions.any(|peer| peer.health == Health::Ok),
            Err(NoReply::TimedOut | NoReply::Rejected(_) | NoReply::Other(_)) => true,
        }
    };
    statuses.iter().any(is_misjudged) || peers().any(|peer| peer.handshake)
}

/// Whether a running replica has a failed master.
fn has_candidate(statuses: &[ServerStatus]) -> bool {
    views(statuses).any(|view| {
        let master = view.peers.iter().find(|peer| Some(peer.id) == view.myself().master);
        master.is_some_and(|master| master.health == Health::Fail && !master.slots.is_empty())
    })
}

fn views(statuses: &[ServerStatus]) -> impl Iterator<Item = &Snapshot> {
    statuses.iter().filter_map(|status| status.view.as_ref().ok())
}

/// The value of a numeric directive in the plan, or its default.
fn setting(script: &Script, name: &str) -> u64 {
    let configured = script.plan.config.iter().rev().find(|(known, _)| known == name);
    let value =
        configured.map(|(_, value)| value.clone()).or_else(|| Config::default().value(name));
    value.and_then(|value| value.parse().ok()).unwrap_or(0)
}

/// A replica whose link has been down this long cannot fail over automatically.
fn replica_validity_ms(script: &Script) -> u64 {
    let timeouts = setting(script, "cluster-replica-validity-factor") + 1;
    timeouts.saturating_mul(setting(script, TIMEOUT))
        + setting(script, "repl-ping-replica-period") * 1000
}

/// Estimates the real seconds until the alert, rounded up to a multiple of five.
pub(super) fn seconds_to_alert(script: &Script) -> u64 {
    let timeout_ms = setting(script, TIMEOUT);
    let (mut ms, mut busy_until) = (0, Instant::ZERO);
    for fault in script.faults.iter().filter(|fault| fault.at < script.alert_at) {
        let busy_ms = match fault.operation.as_action() {
            Some(Action::Cut(..)) => replica_validity_ms(script),
            Some(Action::Kill(_) | Action::Freeze(_)) => 3 * timeout_ms,
            _ => SERVING_MS,
        };
        let end = fault.at.plus_ms(busy_ms).min(script.alert_at).max(busy_until);
        ms += end.ms_since(fault.at.max(busy_until));
        busy_until = end;
    }
    (ms / 5000 + 1) * 5
}
