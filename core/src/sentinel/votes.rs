//! Leader election. Each sentinel has one vote per epoch.
//!
//! A candidate increments the epoch and requests votes from all sentinels that monitor the master.
//! A sentinel votes for the first requester in an epoch, or for itself if there was none. The
//! winner needs a majority of all known sentinels, including unreachable ones, and at least
//! *quorum* votes. A vote is persisted before it is sent.
//!
//! Votes use the same request as failure reports, `SENTINEL IS-MASTER-DOWN-BY-ADDR ip port epoch
//! *`, with the candidate's ID in place of `*`.
//!
//! Spec: Redis Sentinel documentation, "Sentinels and replicas auto discovery", "Configuration epochs".

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    Ctx,
    address::Address,
    events, hello,
    link::PendingRequest,
    links::{self, PENDING_MAX},
    state::{InstanceKind, InstanceRef, Vote},
};
use crate::{config::DisabledGuard, explain::SentinelStep, io::Level, server::resp::Value};

/// Maximum jitter added to the start time of a failover. It shifts the deadlines and the next
/// attempt, so that two sentinels rarely request votes together.
pub(super) const DESYNC_MS: u32 = 1000;

/// Asks the other sentinels about a master that is SDOWN, and requests their votes during a
/// failover. With `force`, also asks those that replied recently.
pub(super) fn ask_sentinels(ctx: &mut Ctx<'_>, master: usize, force: bool) {
    let (now, period) = (ctx.now.mono, ctx.state.periods.ask());
    if !ctx.state.masters[master].instance.is_down() {
        return;
    }
    for index in 0..ctx.state.masters[master].sentinels.len() {
        let at = InstanceRef { master, kind: InstanceKind::Sentinel(index) };
        let sentinel = ctx.state.instance(at);
        let is_due = sentinel.peer_report.received_at.is_none_or(|at| now.ms_since(at) >= period);
        if sentinel.link.is_disconnected(at.kind)
            || !(force || is_due)
            || sentinel.link.pending_commands() >= PENDING_MAX
        {
            continue;
        }
        let group = &ctx.state.masters[master];
        let is_candidate = group.failover.is_some();
        let address = &group.instance.address;
        let (ip, port) = (ctx.state.announced_host(address), address.port.to_string());
        let epoch = ctx.state.current_epoch.to_string();
        let id = ctx.state.id;
        let args: [&[u8]; 6] = [
            b"SENTINEL",
            b"is-master-down-by-addr",
            ip.as_bytes(),
            port.as_bytes(),
            epoch.as_bytes(),
            if is_candidate { id.as_bytes() } else { b"*" },
        ];
        links::send_command(ctx, at, PendingRequest::IsMasterDown, &args);
    }
}

/// Handles another sentinel's reply: `[is down, leader, leader epoch]`.
pub(super) fn on_reply(ctx: &mut Ctx<'_>, at: InstanceRef, reply: &Value) {
    let Some([Value::Integer(down), leader, Value::Integer(epoch)]) = reply.as_array() else {
        return;
    };
    let now = ctx.now.mono;
    let sentinel = ctx.state.instance_mut(at);
    sentinel.peer_report.received_at = Some(now);
    sentinel.peer_report.is_down = *down == 1;
    let Some(leader) = leader.as_str().filter(|leader| *leader != "*") else { return };
    let epoch = u64::try_from(*epoch).unwrap_or(0);
    let is_new = sentinel.peer_report.vote.epoch != epoch;
    sentinel.peer_report.vote = Vote { leader: Some(leader.into()), epoch };
    if is_new {
        let line = format!("{} voted for {leader} {epoch}", sentinel.id);
        ctx.out.log(Level::Warning, || line);
        events::record_vote(ctx, SentinelStep::VoteHeard, at, leader, epoch);
    }
}

/// Handles another sentinel's request. Returns the SDOWN state and, if one was requested, the vote.
pub(super) fn on_request(
    ctx: &mut Ctx<'_>,
    master_address: Option<&Address>,
    epoch: u64,
    requester: &str,
) -> (bool, Vote) {
    let index = ctx.state.masters.iter().position(|group| {
        master_address.is_some_and(|address| address.matches(&group.instance.address))
    });
    let Some(master) = index else { return (false, Vote::default()) };
    let is_down = ctx.state.tilt_since.is_none() && ctx.state.masters[master].instance.is_down();
    if requester != "*" {
        return (is_down, vote(ctx, master, epoch, requester));
    }
    (is_down, Vote::default())
}

/// Votes for `candidate` unless this sentinel has already voted in `epoch`. Returns the current
/// vote.
pub(super) fn vote(ctx: &mut Ctx<'_>, master: usize, epoch: u64, candidate: &str) -> Vote {
    if epoch > ctx.state.current_epoch {
        hello::advance_epoch(ctx, master, epoch);
    }
    let current = ctx.state.current_epoch;
    let disabled_guard = ctx.server.config.broken;
    let group = &mut ctx.state.masters[master];
    let is_new =
        group.vote.epoch < epoch || !disabled_guard.stands(DisabledGuard::SentinelNoOneVote);
    let is_current = current <= epoch || !disabled_guard.stands(DisabledGuard::SentinelNoVoteEpoch);
    if is_new && is_current {
        group.vote = Vote { leader: Some(candidate.into()), epoch: current };
        ctx.state.must_save |= disabled_guard.stands(DisabledGuard::SentinelNoSavedVote);
        events::warn(ctx, master, "+vote-for-leader", &format!("{candidate} {current}"));
        events::record_vote(
            ctx,
            SentinelStep::Vote,
            InstanceRef::master(master),
            candidate,
            current,
        );
        if candidate != ctx.state.id.as_str()
            && disabled_guard.stands(DisabledGuard::SentinelNoPause)
        {
            // Delay this sentinel's own failover while another one leads.
            let wait = u64::from(ctx.server.rng.below(DESYNC_MS));
            ctx.state.masters[master].failover_start = Some(ctx.now.mono.plus_ms(wait));
        }
    }
    ctx.state.masters[master].vote.clone()
}

/// The votes of an epoch.
pub(super) struct Tally {
    /// Votes for this sentinel.
    pub received: usize,
    /// Votes required: a majority, and at least the quorum.
    pub needed: usize,
}

impl Tally {
    /// Whether this sentinel has won the election.
    pub const fn is_won(&self) -> bool {
        self.received >= self.needed
    }
}

/// Counts the votes of `epoch`, after voting for the leading candidate or else for this sentinel.
pub(super) fn tally(ctx: &mut Ctx<'_>, master: usize, epoch: u64) -> Tally {
    let current = ctx.state.current_epoch;
    let disabled_guard = ctx.server.config.broken;
    let group = &ctx.state.masters[master];
    let mut counts: Vec<(String, usize)> = Vec::new();
    let mut count = |leader: &str| match counts.iter_mut().find(|(known, _)| known == leader) {
        Some((_, votes)) => *votes += 1,
        None => counts.push((leader.into(), 1)),
    };
    let votes = group.sentinels.iter().map(|sentinel| &sentinel.peer_report.vote);
    let counts_all = !disabled_guard.stands(DisabledGuard::SentinelNoCountEpoch);
    for vote in votes.filter(|vote| vote.epoch == current || counts_all) {
        vote.leader.iter().for_each(|leader| count(leader));
    }
    let majority = if disabled_guard.stands(DisabledGuard::SentinelNoMajority) {
        group.voters() / 2 + 1
    } else {
        1
    };
    let needed = majority.max(group.quorum as usize);
    let front_runner = counts.iter().rev().max_by_key(|(_, votes)| *votes);
    let front_runner =
        front_runner.map_or_else(|| ctx.state.id.to_string(), |(leader, _)| leader.clone());
    let own = vote(ctx, master, epoch, &front_runner);
    if let Some(leader) = own.leader.filter(|_| own.epoch == epoch) {
        match counts.iter_mut().find(|(known, _)| *known == leader) {
            Some((_, votes)) => *votes += 1,
            None => counts.push((leader, 1)),
        }
    }
    let id = ctx.state.id.as_str();
    let own = counts.iter().find(|(leader, _)| leader == id).map_or(0, |(_, votes)| *votes);
    Tally { received: own, needed }
}
