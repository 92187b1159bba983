//! When may time pass quickly? When the cluster has come to rest: no timer in a server is about to change
//! anything. Then the clock jumps, a few seconds at a time, and the applications make up for every write of
//! those seconds. So nobody idles, and each error that is counted was really answered.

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

use super::{clock::ms_since, held, session::RealDrill, survey::ServerStatus};
use crate::client::node_query::NoReply;

const TIMEOUT: &str = "cluster-node-timeout";
/// The longest jump; the servers are asked again before each.
const JUMP_MS: u64 = 3000;
/// The last moments before a fault are real: replicas get what was written in a hurry.
const LEAD_MS: u64 = 300;
/// An application that is no more behind than this has caught up.
const BEHIND_MS: u64 = 200;
const LOOK_AGAIN: Duration = Duration::from_millis(150);
const CATCHING_UP: Duration = Duration::from_millis(5);
/// For so long nothing must have changed in a cluster that is whole; in one that serves without a server.
const WHOLE_MS: u64 = 700;
const SERVING_MS: u64 = 2000;
/// So long after a node timeout since the FAIL a replica of Redis says in its log why it does not take over.
const EXCUSE_MS: u64 = 6000;
/// In node timeouts: a replica asks for votes at most once in four, whether it has won or lost.
const RETRY_TIMEOUTS: u64 = 5;

/// What the cluster last looked like, and since when.
#[derive(Debug)]
pub(super) struct FastForward {
    seen: Vec<Option<StableView>>,
    since: time::Instant,
    /// The highest epoch, and when it was last seen to rise.
    epoch: Option<Epoch>,
    elected: Option<time::Instant>,
}

/// Of what a server says, the part that stands still in a cluster at rest.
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
        Self { seen: Vec::new(), since: time::Instant::now(), epoch: None, elected: None }
    }

    /// Something was done that may take a moment to show.
    pub(super) fn stir(&mut self) {
        self.since = time::Instant::now();
    }

    fn is_at_rest(&mut self, looks: &[ServerStatus], timeout_ms: u64) -> bool {
        let seen: Vec<_> =
            looks.iter().map(|look| look.said.as_ref().ok().map(StableView::of)).collect();
        if seen != self.seen {
            self.seen = seen;
            self.stir();
        }
        let epoch = views(looks).map(|view| view.current_epoch).max();
        if std::mem::replace(&mut self.epoch, epoch).is_some_and(|before| Some(before) < epoch) {
            self.elected = Some(time::Instant::now());
        }
        let retry_ms = RETRY_TIMEOUTS.saturating_mul(timeout_ms);
        let needed_ms = if is_whole(looks) {
            WHOLE_MS
        } else if is_under_way(looks) {
            retry_ms
        } else if has_candidate(looks) {
            let is_early = self.elected.is_some_and(|then| ms_since(then) < retry_ms);
            if is_early { u64::MAX } else { timeout_ms.saturating_add(EXCUSE_MS) }
        } else if is_sound(looks) {
            SERVING_MS
        } else {
            timeout_ms
        };
        ms_since(self.since) >= needed_ms
    }
}

impl StableView {
    fn of(view: &Snapshot) -> Self {
        let role = |it: &PeerView| (it.id, it.addr.map(|at| at.port), it.master, it.slots.clone());
        let mut roles: Vec<Role> = view.peers.iter().filter(|it| !it.noaddr).map(role).collect();
        roles.sort();
        let suspects = view.peers.iter().filter(|it| it.health != Health::Ok && !it.noaddr);
        let mut suspects: Vec<_> = suspects.map(|it| (it.id, it.health)).collect();
        suspects.sort_by_key(|(id, _)| *id);
        let lacks_link = view.myself().is_replica && view.repl.link != MasterLink::Up;
        Self { is_ok: view.serving.ok, lacks_link, roles, suspects }
    }
}

impl RealDrill {
    /// Lets the time pass up to that moment, with all its faults, as long as somebody waits for it.
    pub(super) fn pass(&self, until: Instant, is_wanted: &dyn Fn() -> bool) {
        while is_wanted() {
            let (fault, now) = (self.next_fault_at(), self.clock.now());
            // Else what the person does next would meet writes that are counted for an earlier time.
            let is_written = !held(&self.ledger).is_behind(until.minus_ms(LEAD_MS));
            if now >= until && fault > until && is_written {
                return;
            }
            let goal = until.min(fault).minus_ms(LEAD_MS).min(now.plus_ms(JUMP_MS));
            if goal <= now || held(&self.ledger).is_behind(now.minus_ms(BEHIND_MS)) {
                thread::sleep(CATCHING_UP);
            } else if self.is_at_rest() {
                self.clock.jump_to(goal);
            } else {
                thread::sleep(LOOK_AGAIN);
            }
        }
    }

    fn is_at_rest(&self) -> bool {
        let script = &self.drill.script;
        let looks = self.look_around();
        // Nothing waits for a node timeout in a cluster that is whole.
        let timeout_ms = if is_whole(&looks) { 0 } else { self.node_timeout_ms() };
        let is_at_rest = held(&self.pace).is_at_rest(&looks, timeout_ms);
        // A slow sync takes real seconds.
        let is_syncing =
            script.sync_ms > 0 && views(&looks).any(|view| view.repl.link == MasterLink::Syncing);
        // A replica counts for itself how long its link has been down.
        is_at_rest
            && !is_syncing
            && held(&self.lines).age_ms().is_none_or(|ms| ms >= too_old_ms(script))
    }

    /// The longest that is in force: the person may have changed it.
    fn node_timeout_ms(&self) -> u64 {
        let told = self.servers.places.iter().filter_map(|place| {
            let reply = held(&self.survey).ask(place, &["CONFIG", "GET", TIMEOUT]).ok()?;
            reply.as_array()?.get(1)?.as_str()?.parse().ok()
        });
        told.max().unwrap_or_else(|| setting(&self.drill.script, TIMEOUT))
    }
}

/// Whether all run and serve, all replicas copy, and all say the same.
pub(super) fn is_whole(looks: &[ServerStatus]) -> bool {
    is_sound(looks)
        && looks
            .iter()
            .all(|look| look.said.as_ref().is_ok_and(|it| StableView::of(it).suspects.is_empty()))
}

/// The same of those that run.
fn is_sound(looks: &[ServerStatus]) -> bool {
    let beliefs: Vec<StableView> = views(looks).map(StableView::of).collect();
    beliefs.iter().all(|it| it.is_ok && !it.lacks_link && it.roles == beliefs[0].roles)
}

/// Whether a timer runs: a server is not yet seen as it is, or two are still meeting.
fn is_under_way(looks: &[ServerStatus]) -> bool {
    let peers = || views(looks).flat_map(|view| &view.peers);
    let is_misjudged = |look: &ServerStatus| {
        let mut opinions = peers().filter(|peer| Some(peer.id) == look.id);
        match &look.said {
            Ok(_) => opinions.any(|peer| peer.health != Health::Ok),
            Err(NoReply::Nobody) => opinions.any(|peer| peer.health == Health::Ok),
            Err(NoReply::Late | NoReply::Refuses(_) | NoReply::Other(_)) => true,
        }
    };
    looks.iter().any(is_misjudged) || peers().any(|peer| peer.handshake)
}

/// Whether a replica runs whose master has failed.
fn has_candidate(looks: &[ServerStatus]) -> bool {
    views(looks).any(|view| {
        let master = view.peers.iter().find(|peer| Some(peer.id) == view.myself().master);
        master.is_some_and(|master| master.health == Health::Fail && !master.slots.is_empty())
    })
}

fn views(looks: &[ServerStatus]) -> impl Iterator<Item = &Snapshot> {
    looks.iter().filter_map(|look| look.said.as_ref().ok())
}

/// A directive of the plan that is a number.
fn setting(script: &Script, name: &str) -> u64 {
    let asked = script.plan.config.iter().rev().find(|(known, _)| known == name);
    let value = asked.map(|(_, value)| value.clone()).or_else(|| Config::default().value(name));
    value.and_then(|value| value.parse().ok()).unwrap_or(0)
}

/// After so long without its link a replica may not take over.
fn too_old_ms(script: &Script) -> u64 {
    let timeouts = setting(script, "cluster-replica-validity-factor") + 1;
    timeouts.saturating_mul(setting(script, TIMEOUT))
        + setting(script, "repl-ping-replica-period") * 1000
}

/// About how many real seconds it takes until the alert, in fives.
pub(super) fn seconds_to_alert(script: &Script) -> u64 {
    let timeout_ms = setting(script, TIMEOUT);
    let (mut ms, mut busy_until) = (0, Instant::ZERO);
    for fault in script.faults.iter().filter(|fault| fault.at < script.open) {
        let busy_ms = match fault.action {
            Action::Cut(..) => too_old_ms(script),
            Action::Kill(_) | Action::Freeze(_) => 3 * timeout_ms,
            _ => SERVING_MS,
        };
        let end = fault.at.plus_ms(busy_ms).min(script.open).max(busy_until);
        ms += end.ms_since(fault.at.max(busy_until));
        busy_until = end;
    }
    (ms / 5000 + 1) * 5
}
