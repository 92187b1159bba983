//! The cluster cron. Every 100 ms it connects to peers, pings them, replaces silent links and sets
//! PFAIL.
//!
//! Once a second it draws five nodes at random and pings the one with the oldest pong; at every
//! tick it pings all whose last pong is older than half the node timeout. The first spreads gossip
//! at a low, steady cost; the second makes sure that no node goes unwatched for longer than half a
//! timeout. A link on which a ping waits for half a timeout is closed and dialled again before the
//! node is suspected: connections can break without notice.
//!
//! Spec: Redis Cluster spec, "Heartbeat and gossip messages"; Redis 7.0 behaviour.

use super::{candidacy, failure, forget, manual, replica_migration, send, serving};
use crate::{
    cluster::{
        Ctx,
        state::{CRON_PERIOD_MS, Outbound, Peer, PeerIdx},
    },
    explain::Reason,
    io::{Effect, HangupReason, Level, Purpose},
    time::Instant,
};

/// A random ping every ten ticks.
const RANDOM_PING_TICKS: u64 = 10;
/// How many nodes are drawn; the one with the oldest pong is pinged.
const RANDOM_PING_DRAWS: usize = 5;
/// A handshake lives at least this long.
const HANDSHAKE_MIN_MS: u64 = 1000;

/// One tick.
pub(crate) fn tick(ctx: &mut Ctx<'_>) {
    let cluster = &mut *ctx.cluster;
    cluster.ticks += 1;
    cluster.next_tick = ctx.now.mono.plus_ms(CRON_PERIOD_MS);
    maintain_links(ctx);
    if ctx.cluster.ticks.is_multiple_of(RANDOM_PING_TICKS) {
        ping_at_random(ctx);
    }
    let mut suspected = false;
    let manual = ctx.cluster.manual.is_some();
    for idx in ctx.cluster.peers.other_indices() {
        let is_quiet = ctx.cluster.peers.get(idx).is_none_or(|peer| has_just_answered(ctx, peer));
        if manual || !is_quiet {
            suspected |= check_peer(ctx, idx);
        }
    }
    start_replication(ctx);
    manual::expire(ctx);
    if !ctx.cluster.is_master() {
        manual::step(ctx);
        candidacy::step(ctx);
    }
    if !ctx.cluster.is_master() {
        replica_migration::step(ctx);
    }
    if suspected || !ctx.cluster.serves() {
        serving::update(ctx);
    }
}

/// Counts PFAIL nodes, drops handshakes that nobody answers, dials nodes without a link.
fn maintain_links(ctx: &mut Ctx<'_>) {
    let now = ctx.now.mono;
    let handshake_ms = ctx.node_timeout_ms().max(HANDSHAKE_MIN_MS);
    let mut pfail = 0;
    for idx in ctx.cluster.peers.other_indices() {
        let Some(peer) = ctx.cluster.peers.get(idx) else { continue };
        if peer.noaddr {
            continue;
        }
        pfail += usize::from(peer.is_pfail());
        if !peer.is_handshake_done() {
            let age_ms = now.ms_since(peer.created);
            if age_ms > handshake_ms {
                let addr = peer.endpoint.bus();
                ctx.out.because_if(|| Reason::HandshakeExpired { at: addr, age_ms });
                forget::drop_peer(ctx, idx);
                continue;
            }
        }
        if peer.link == Outbound::None {
            dial(ctx, idx);
        }
    }
    ctx.cluster.pfail_count = pfail;
}

fn dial(ctx: &mut Ctx<'_>, idx: PeerIdx) {
    let since = ctx.now.mono;
    let cluster = &mut *ctx.cluster;
    let Some(to) = cluster.peers.get(idx).and_then(|peer| peer.endpoint.bus()) else { return };
    let link = cluster.links.dial(idx);
    if let Some(peer) = cluster.peers.get_mut(idx) {
        peer.link = Outbound::Dialling { link, since };
    }
    ctx.out.push(Effect::Dial { link, to, purpose: Purpose::Bus });
}

fn ping_at_random(ctx: &mut Ctx<'_>) {
    let known = ctx.cluster.peers.len();
    let mut oldest: Option<(PeerIdx, Option<Instant>)> = None;
    for _ in 0..RANDOM_PING_DRAWS {
        let draw = ctx.host.rng().index(known);
        let peers = &ctx.cluster.peers;
        let Some((idx, peer)) = peers.nth(draw).and_then(|idx| Some((idx, peers.get(idx)?))) else {
            continue;
        };
        let is_eligible = idx != PeerIdx::ME
            && peer.is_handshake_done()
            && peer.link.up().is_some()
            && peer.ping_sent.is_none();
        if is_eligible && oldest.is_none_or(|(_, pong)| peer.pong_received < pong) {
            oldest = Some((idx, peer.pong_received));
        }
    }
    if let Some((idx, _)) = oldest {
        if let Some(id) = ctx.cluster.peers.id_of(idx) {
            ctx.out.log(Level::Debug, || alloc::format!("Pinging node {id}"));
        }
        send::ping(ctx, idx);
    }
}

/// Whether no ping is pending and the last pong is at most half a timeout old. True for nearly all
/// peers on nearly every tick.
fn has_just_answered(ctx: &Ctx<'_>, peer: &Peer) -> bool {
    let is_fresh = |pong| ctx.now.mono.ms_since(pong) <= ctx.node_timeout_ms() / 2;
    peer.ping_sent.is_none() && peer.pong_received.is_some_and(is_fresh)
}

/// Pings or suspects one peer, as needed. Returns whether it became PFAIL.
fn check_peer(ctx: &mut Ctx<'_>, at: PeerIdx) -> bool {
    let now = ctx.now.mono;
    let half_ms = ctx.node_timeout_ms() / 2;
    let Some(peer) = ctx.cluster.peers.get(at) else { return false };
    if peer.noaddr || !peer.is_handshake_done() {
        return false;
    }
    close_silent_link(ctx, at);
    let Some(peer) = ctx.cluster.peers.get_mut(at) else { return false };
    let stale = peer.pong_received.is_none_or(|at| now.ms_since(at) > half_ms);
    if peer.ping_sent.is_none() && stale {
        match peer.link {
            Outbound::Up { .. } => {
                send::ping(ctx, at);
                return false;
            }
            // The ping is due. It is sent when the link is up, but its clock starts now.
            Outbound::Dialling { .. } => {
                peer.ping_sent = Some(now);
                return false;
            }
            Outbound::None => {}
        }
    }
    let waits_for_me = ctx.cluster.manual.is_some_and(|m| m.paused_for() == Some(at));
    if waits_for_me && ctx.cluster.peers.get(at).is_some_and(|p| p.link.up().is_some()) {
        // The replica needs the offset soon, even if the first answer was lost.
        send::ping(ctx, at);
        return false;
    }
    failure::suspect(ctx, at)
}

/// Closes an outbound link on which a ping waits for half the timeout and nothing else comes.
fn close_silent_link(ctx: &mut Ctx<'_>, idx: PeerIdx) {
    let now = ctx.now.mono;
    let node_timeout_ms = ctx.node_timeout_ms();
    let cluster = &mut *ctx.cluster;
    let Some(peer) = cluster.peers.get_mut(idx) else { return };
    let (Outbound::Up { link, since } | Outbound::Dialling { link, since }) = peer.link else {
        return;
    };
    let half_ms = node_timeout_ms / 2;
    let silence = failure::silence(peer, now);
    if now.ms_since(since) > node_timeout_ms
        && silence.ping_ms.is_some_and(|ms| ms > half_ms)
        && silence.data_ms > half_ms
    {
        peer.link = Outbound::None;
        cluster.links.remove(link);
        ctx.out.push(Effect::Hangup { link, why: HangupReason::Silent });
    }
}

/// Starts replication if the master's address was not known when this node became a replica.
fn start_replication(ctx: &mut Ctx<'_>) {
    let cluster = &*ctx.cluster;
    let Some(master) = cluster.my_master().and_then(|idx| cluster.peers.get(idx)) else { return };
    if let Some(addr) = master.endpoint.data().filter(|_| !master.noaddr)
        && !ctx.host.has_master()
    {
        ctx.host.follow(ctx.now, ctx.out, Some(addr));
    }
}

/// Pings a peer as soon as its outbound link is up. An older unanswered ping keeps its timestamp,
/// so that a link that keeps breaking does not hide a dead node.
pub(crate) fn on_link_up(ctx: &mut Ctx<'_>, idx: PeerIdx) {
    let waiting = ctx.cluster.peers.get(idx).and_then(|peer| peer.ping_sent);
    send::ping(ctx, idx);
    if let (Some(_), Some(peer)) = (waiting, ctx.cluster.peers.get_mut(idx)) {
        peer.ping_sent = waiting;
    }
}

/// Handles a failed or broken outbound link. A refused connection counts as an unanswered ping.
pub(crate) fn on_link_down(ctx: &mut Ctx<'_>, idx: PeerIdx, refused: bool) {
    let now = ctx.now.mono;
    if let Some(peer) = ctx.cluster.peers.get_mut(idx) {
        peer.link = Outbound::None;
        if refused && peer.ping_sent.is_none() {
            peer.ping_sent = Some(now);
        }
    }
}
