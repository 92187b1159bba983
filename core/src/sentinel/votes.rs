//! Who may lead a failover? Each sentinel has one vote for each epoch.
//!
//! Whoever wants to lead takes the next epoch and asks everybody who watches the master. A sentinel
//! votes for the first who asks in an epoch, and for itself if nobody asked before. The winner has the
//! votes of a majority of all sentinels that are known, dead ones too, and at least *quorum* many. A
//! vote is in the file before it leaves.
//!
//! The question is the one for opinions: `SENTINEL IS-MASTER-DOWN-BY-ADDR ip port epoch *`, with the
//! asker's name in place of `*` if it wants a vote.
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
    links::{self, OPEN_MAX},
    state::{InstanceKind, InstanceRef, Vote},
};
use crate::{config::DisabledGuard, explain::SentinelStep, io::Level, server::resp::Value};

/// So much at random is added to the beginning of a failover: its deadlines and the next attempt
/// shift, so that two sentinels rarely ask at once.
pub(super) const DESYNC_MS: u32 = 1000;

/// Asks the other sentinels what they think of a master that is down here, and for their votes if
/// this one wants to lead. `at_once`: even those who answered just now.
pub(super) fn ask(ctx: &mut Ctx<'_>, master: usize, at_once: bool) {
    let (now, period) = (ctx.now.mono, ctx.state.periods.ask());
    if !ctx.state.masters[master].own.is_down() {
        return;
    }
    for place in 0..ctx.state.masters[master].sentinels.len() {
        let at = InstanceRef { master, who: InstanceKind::Sentinel(place) };
        let one = ctx.state.one(at);
        let is_due = one.opinion.at.is_none_or(|at| now.ms_since(at) >= period);
        if one.link.is_broken(at.who) || !(at_once || is_due) || one.link.open() >= OPEN_MAX {
            continue;
        }
        let own = &ctx.state.masters[master];
        let leads = own.failover.is_some();
        let site = &own.own.site;
        let (ip, port) = (ctx.state.told(site), site.port.to_string());
        let epoch = ctx.state.current_epoch.to_string();
        let id = ctx.state.id;
        let words: [&[u8]; 6] = [
            b"SENTINEL",
            b"is-master-down-by-addr",
            ip.as_bytes(),
            port.as_bytes(),
            epoch.as_bytes(),
            if leads { id.as_bytes() } else { b"*" },
        ];
        links::say(ctx, at, PendingRequest::Opinion, &words);
    }
}

/// Another sentinel answered: `[down, who it voted for, in which epoch]`.
pub(super) fn heard(ctx: &mut Ctx<'_>, at: InstanceRef, answer: &Value) {
    let Some([Value::Integer(down), leader, Value::Integer(epoch)]) = answer.as_array() else {
        return;
    };
    let now = ctx.now.mono;
    let one = ctx.state.one_mut(at);
    one.opinion.at = Some(now);
    one.opinion.is_down = *down == 1;
    let Some(leader) = leader.as_str().filter(|leader| *leader != "*") else { return };
    let epoch = u64::try_from(*epoch).unwrap_or(0);
    let is_news = one.opinion.vote.epoch != epoch;
    one.opinion.vote = Vote { leader: Some(leader.into()), epoch };
    if is_news {
        let line = format!("{} voted for {leader} {epoch}", one.id);
        ctx.out.log(Level::Warning, || line);
        events::voted(ctx, SentinelStep::VoteHeard, at, leader, epoch);
    }
}

/// Another sentinel asks: the answer, after a vote if it wants one.
pub(super) fn answer(
    ctx: &mut Ctx<'_>,
    about: Option<&Address>,
    epoch: u64,
    asker: &str,
) -> (bool, Vote) {
    let place =
        ctx.state.masters.iter().position(|one| about.is_some_and(|site| site.is(&one.own.site)));
    let Some(master) = place else { return (false, Vote::default()) };
    let is_down = ctx.state.tilt.is_none() && ctx.state.masters[master].own.is_down();
    if asker != "*" {
        return (is_down, vote(ctx, master, epoch, asker));
    }
    (is_down, Vote::default())
}

/// Votes, unless this sentinel has voted in that epoch; the vote that holds.
pub(super) fn vote(ctx: &mut Ctx<'_>, master: usize, epoch: u64, for_: &str) -> Vote {
    if epoch > ctx.state.current_epoch {
        hello::advance(ctx, master, epoch);
    }
    let current = ctx.state.current_epoch;
    let broken = ctx.server.config.broken;
    let one = &mut ctx.state.masters[master];
    let is_new = one.vote.epoch < epoch || !broken.stands(DisabledGuard::SentinelNoOneVote);
    let is_current = current <= epoch || !broken.stands(DisabledGuard::SentinelNoVoteEpoch);
    if is_new && is_current {
        one.vote = Vote { leader: Some(for_.into()), epoch: current };
        ctx.state.must_save |= broken.stands(DisabledGuard::SentinelNoSavedVote);
        events::warn(ctx, master, "+vote-for-leader", &format!("{for_} {current}"));
        events::voted(ctx, SentinelStep::Vote, InstanceRef::master(master), for_, current);
        if for_ != ctx.state.id.as_str() && broken.stands(DisabledGuard::SentinelNoPause) {
            // Somebody else leads: this one keeps out of the way.
            let wait = u64::from(ctx.server.rng.below(DESYNC_MS));
            ctx.state.masters[master].failover_began = Some(ctx.now.mono.plus_ms(wait));
        }
    }
    ctx.state.masters[master].vote.clone()
}

/// The votes of an epoch.
pub(super) struct Count {
    /// So many are for this sentinel.
    pub own: usize,
    /// So many it takes: a majority, and at least the quorum.
    pub needed: usize,
}

impl Count {
    /// Whether this sentinel has won: nobody else can have a majority then.
    pub const fn is_won(&self) -> bool {
        self.own >= self.needed
    }
}

/// Counts the votes of this epoch. This one votes for whoever is ahead, or for itself.
pub(super) fn count(ctx: &mut Ctx<'_>, master: usize, epoch: u64) -> Count {
    let current = ctx.state.current_epoch;
    let broken = ctx.server.config.broken;
    let one = &ctx.state.masters[master];
    let mut counts: Vec<(String, usize)> = Vec::new();
    let mut count = |leader: &str| match counts.iter_mut().find(|(known, _)| known == leader) {
        Some((_, votes)) => *votes += 1,
        None => counts.push((leader.into(), 1)),
    };
    let votes = one.sentinels.iter().map(|sentinel| &sentinel.opinion.vote);
    let counts_all = !broken.stands(DisabledGuard::SentinelNoCountEpoch);
    for vote in votes.filter(|vote| vote.epoch == current || counts_all) {
        vote.leader.iter().for_each(|leader| count(leader));
    }
    let majority =
        if broken.stands(DisabledGuard::SentinelNoMajority) { one.voters() / 2 + 1 } else { 1 };
    let needed = majority.max(one.quorum as usize);
    let ahead = counts.iter().rev().max_by_key(|(_, votes)| *votes);
    let ahead = ahead.map_or_else(|| ctx.state.id.to_string(), |(leader, _)| leader.clone());
    let own = vote(ctx, master, epoch, &ahead);
    if let Some(leader) = own.leader.filter(|_| own.epoch == epoch) {
        match counts.iter_mut().find(|(known, _)| *known == leader) {
            Some((_, votes)) => *votes += 1,
            None => counts.push((leader, 1)),
        }
    }
    let id = ctx.state.id.as_str();
    let own = counts.iter().find(|(leader, _)| leader == id).map_or(0, |(_, votes)| *votes);
    Count { own, needed }
}
