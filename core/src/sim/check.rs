//! Checks the guarantees of Redis Cluster while a world runs.
//!
//! *Safety*: a voter grants one vote per epoch, even across a crash; an epoch has one elected
//! winner; persisted epochs never decrease; a promoted replica has the votes of a majority, unless
//! an operator ordered a takeover. These checks observe sent frames and written files, so a faulty
//! node cannot hide its error.
//!
//! *Liveness*, once faults stop: see [`World::unsettled`](super::World::unsettled).
//!
//! *Coverage*: each kind of decision is counted by name.
//!
//! *Lost writes*: each lost acknowledged write must fall into a window that Redis Cluster
//! documents. Either the master restarted without its data, or a replica without the write took
//! over (possibly while the old master still acknowledged writes), or an operator caused the loss
//! (see `operator_actions`). Any other loss is a bug, and so is a loss in a restart with
//! `appendfsync always`. An atomic slot migration loses nothing unless a process exits or a replica
//! takes over.

use alloc::{
    collections::BTreeMap,
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{HostIdx, Invariant, What, operator_actions::OperatorActions, world_state::Turn};
use crate::{
    config::Fsync,
    explain::{ElectionWait, ManualStep, ManualVerdict, Reason},
    io::{Durability, Notice},
    slot::Slot,
    time::Instant,
};

/// The state of the checkers. It is kept outside the machines, so no crash erases it.
#[derive(Clone, Debug, Default)]
pub(super) struct Checks {
    pub violations: Vec<String>,
    /// The invariants that have been violated.
    pub violated: Vec<Invariant>,
    /// The candidate that each voter voted for in each epoch.
    grants: BTreeMap<(HostIdx, u64), HostIdx>,
    /// The elected winner of each epoch.
    winners: BTreeMap<u64, HostIdx>,
    /// The epochs (current, last vote) on each disk.
    persisted: BTreeMap<HostIdx, (u64, u64)>,
    /// The node ID on each disk. A hard reset changes it, and restarts the epochs.
    ids_on_disk: BTreeMap<HostIdx, String>,
    /// The epochs that were synced to disk, so no crash can undo them.
    synced: BTreeMap<HostIdx, (u64, u64)>,
    /// The machine that now runs an operator's command that breaks the rules on purpose.
    exempt: Option<HostIdx>,
    /// Replicas that have caught up in a manual failover, with the time and their master.
    caught_up: BTreeMap<HostIdx, (Instant, ServerIdentity)>,
    /// Masters promoted that way: no write acknowledged before may be missing.
    manual_promotions: BTreeMap<HostIdx, ManualPromotion>,
    /// Names of the decisions seen, with how often.
    pub seen: BTreeMap<&'static str, u32>,
    /// How often each machine has become a replica, which discards its unreplicated writes.
    demotions: BTreeMap<HostIdx, u32>,
    /// A process has ended, or a replica has taken over.
    pub had_crash_or_failover: bool,
    /// What operators have done to keys and slots.
    pub operator_actions: OperatorActions,
    pub losses: Losses,
    pub sentinels: super::sentinel_check::SentinelChecks,
}

/// Acknowledged writes lost, by the window that explains them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Losses {
    /// The machine that acknowledged the write was restarted (or demoted and promoted again) and
    /// came back without it.
    pub restart: u64,
    /// Another machine owns the key now and never had the write: asynchronous replication.
    pub failover: u64,
    /// The key's slot was being migrated. A failover forgets that a slot is open.
    pub moving: u64,
    /// An operator changed the key, or the owner of its slot.
    pub by_hand: u64,
}

/// A promotion by a manual failover that waited for the master's data.
#[derive(Clone, Copy, Debug)]
struct ManualPromotion {
    caught_up: Instant,
    new: ServerIdentity,
    old: ServerIdentity,
}

/// Identifies the server behind a reply. A restart or a demotion changes this identity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ServerIdentity {
    host: HostIdx,
    generation: u32,
    demotions: u32,
}

/// An acknowledged write that a later read did not find.
#[derive(Clone, Copy, Debug)]
pub(super) struct Loss {
    pub write: u64,
    pub acked_at: Instant,
    pub slot: Slot,
    /// The server that acknowledged the write.
    pub acked_by: ServerIdentity,
    /// The server that later replied without it.
    pub read_from: ServerIdentity,
}

/// A voter's second vote in one epoch.
#[derive(Debug, thiserror::Error)]
#[error("node {} voted twice in epoch {epoch}: for node {} and for node {}", voter.0, first.0, second.0)]
struct DoubleVote {
    voter: HostIdx,
    epoch: u64,
    first: HostIdx,
    second: HostIdx,
}

/// Where a bus frame's header holds the sender's current epoch: for a vote, the epoch voted in.
const EPOCH_AT: usize = 16;

fn epoch_of(frame: &[u8]) -> Option<u64> {
    Some(u64::from_be_bytes(*frame.get(EPOCH_AT..)?.first_chunk()?))
}

impl Checks {
    /// Records a sent vote, which counts whether or not it arrives.
    fn grant(&mut self, voter: HostIdx, to: HostIdx, frame: &[u8]) -> Result<(), DoubleVote> {
        let Some(epoch) = epoch_of(frame) else { return Ok(()) };
        match self.grants.insert((voter, epoch), to) {
            None => Ok(()),
            Some(first) => Err(DoubleVote { voter, epoch, first, second: to }),
        }
    }

    /// Records an operator's command before it runs.
    pub(super) fn before_command(&mut self, host: HostIdx, args: &[String], now: Instant) {
        let bytes: Vec<&[u8]> = args.iter().map(String::as_bytes).collect();
        self.operator_actions.record(&bytes, now);
        let is = |n: usize, arg: &str| args.get(n).is_some_and(|w| w.eq_ignore_ascii_case(arg));
        self.exempt = (is(0, "cluster") && (is(1, "reset") || is(2, "takeover"))).then_some(host);
    }

    /// Ends an operator's command. If it gave the node a new ID, the node's history is dropped.
    pub(super) fn after_command(&mut self, host: HostIdx, has_new_id: bool) {
        self.exempt = None;
        if has_new_id {
            self.persisted.remove(&host);
            self.synced.remove(&host);
            self.grants.retain(|(voter, _), _| *voter != host);
        }
    }

    /// A machine has become a replica.
    pub(super) fn record_demotion(&mut self, host: HostIdx) {
        *self.demotions.entry(host).or_default() += 1;
    }

    fn count(&mut self, reason: &Reason) {
        *self.seen.entry(name(reason)).or_default() += 1;
    }

    fn votes_for(&self, candidate: HostIdx, epoch: u64) -> u32 {
        let votes = self.grants.iter().filter(|((_, e), to)| *e == epoch && **to == candidate);
        u32::try_from(votes.count()).unwrap_or(u32::MAX)
    }
}

impl Turn<'_> {
    /// Checks a vote as it is sent.
    pub(super) fn check_vote(&mut self, voter: HostIdx, to: HostIdx, frame: &[u8]) {
        if let Err(error) = self.state.checks.grant(voter, to, frame) {
            self.report_violation(Invariant::OneVote, error.to_string());
        }
        let on_disk = self.state.checks.synced.get(&voter).map_or(0, |(_, voted)| *voted);
        if epoch_of(frame).is_some_and(|epoch| epoch > on_disk) {
            self.report_violation(
                Invariant::DiskFirst,
                format!(
                    "a vote of node {} left before it was synced to disk (there: {on_disk})",
                    voter.0
                ),
            );
        }
    }

    /// Checks a vote request as it is sent.
    pub(super) fn check_vote_request(&mut self, candidate: HostIdx, frame: &[u8]) {
        let on_disk = self.state.checks.synced.get(&candidate).map_or(0, |(current, _)| *current);
        if epoch_of(frame).is_some_and(|epoch| epoch > on_disk) {
            self.report_violation(Invariant::DiskFirst, format!(
                "node {} asked for votes before its epoch was synced to disk (there: {on_disk})",
                candidate.0
            ));
        }
    }

    pub(super) fn report_violation(&mut self, invariant: Invariant, text: String) {
        if !self.state.checks.violated.contains(&invariant) {
            self.state.checks.violated.push(invariant);
        }
        self.record(None, || What::Violation(invariant, text.clone()));
        self.state.checks.violations.push(text);
    }

    /// Records a node's decision.
    pub(super) fn on_decision(&mut self, idx: HostIdx, reason: &Reason) {
        self.state.checks.count(reason);
        if let Reason::Manual(ManualVerdict { step: ManualStep::CaughtUp, with, .. }) = reason
            && let Some(master) = self.state.hosts_by_id.get(with).copied()
        {
            let identity = self.server_identity(master);
            self.state.checks.caught_up.insert(idx, (self.state.now, identity));
        }
    }

    /// The current identity of the server on `host`.
    pub(super) fn server_identity(&self, host: HostIdx) -> ServerIdentity {
        let generation = self.state.hosts[usize::from(host.0)].generation;
        let demotions = self.state.checks.demotions.get(&host).copied().unwrap_or_default();
        ServerIdentity { host, generation, demotions }
    }

    /// Attributes a lost write to a documented window, or reports a violation.
    pub(super) fn explain_loss(&mut self, lost: &Loss) {
        let Loss { write, acked_at, slot, acked_by, read_from } = *lost;
        let checks = &mut self.state.checks;
        let losses = &mut checks.losses;
        let promotion = checks
            .manual_promotions
            .get(&read_from.host)
            .filter(|promotion| promotion.new == read_from);
        let by_operator = checks.operator_actions.touched_since(slot, acked_at);
        let moved = self.state.operator.touched_since(slot, acked_at);
        let manual = promotion.is_some_and(|r| r.old == acked_by && acked_at <= r.caught_up);
        let is_atomic = checks
            .operator_actions
            .atomic_ranges
            .iter()
            .any(|(from, to)| (*from..=*to).contains(&slot));
        if moved {
            losses.moving += 1;
        } else if by_operator || is_atomic && checks.operator_actions.assigned.contains(&slot) {
            losses.by_hand += 1;
        } else if is_atomic && !checks.had_crash_or_failover {
            let text = format!("slots that moved at once lost the acknowledged write {write}");
            self.report_violation(Invariant::Writes, text);
        } else if is_atomic {
            // Any of its owners may have died, or been replaced.
            losses.moving += 1;
        } else if manual {
            self.report_violation(
                Invariant::Writes,
                format!(
                    "a manual failover to node {} lost the acknowledged write {write}",
                    read_from.host.0
                ),
            );
        } else if acked_by.host != read_from.host {
            losses.failover += 1;
        } else if acked_by == read_from {
            self.report_violation(Invariant::Writes, format!(
                "node {} lost the acknowledged write {write} without having died or stepped down",
                read_from.host.0
            ));
        } else if self.config.appendonly
            && self.config.appendfsync == Fsync::Always
            && acked_by.demotions == read_from.demotions
        {
            self.report_violation(Invariant::Writes, format!(
                "node {} came back without the acknowledged write {write}, with appendfsync always",
                read_from.host.0
            ));
        } else {
            losses.restart += 1;
        }
    }

    /// Checks a node's local invariants, after each of its turns.
    pub(super) fn check(&mut self, idx: HostIdx) {
        self.track_role(idx);
        let host = &self.state.hosts[usize::from(idx.0)];
        let turn = usize::try_from(self.state.queue.scheduled()).unwrap_or(usize::MAX);
        if let Some(Err(broken)) = host.node.as_ref().map(|node| node.check_with_peer(turn)) {
            let text = format!("node {}: {broken}", idx.0);
            if self.state.checks.violations.last() != Some(&text) {
                self.report_violation(Invariant::Sound, text);
            }
        }
    }

    /// Checks a node's role change.
    pub(super) fn on_notice(&mut self, idx: HostIdx, notice: &Notice) {
        if let Notice::BecameReplica { .. } = notice {
            self.state.checks.record_demotion(idx);
        }
        let Notice::BecameMaster { epoch } = notice else { return };
        let epoch = epoch.0;
        self.state.checks.had_crash_or_failover = true;
        let caught_up = self.state.checks.caught_up.remove(&idx);
        if self.state.checks.exempt == Some(idx) {
            return;
        }
        // A master that restarted meanwhile without its data has sent the replica that state.
        let is_current = |(at, old): &(Instant, ServerIdentity)| {
            self.state.now.ms_since(*at) <= self.config.manual_timeout_ms()
                && self.server_identity(old.host) == *old
        };
        if let Some((at, old)) = caught_up.filter(is_current) {
            let new = self.server_identity(idx);
            self.state
                .checks
                .manual_promotions
                .insert(idx, ManualPromotion { caught_up: at, new, old });
        }
        let host = &self.state.hosts[usize::from(idx.0)];
        let Some(node) = &host.node else { return };
        let serving = node.snapshot(host.clock(self.state.now)).serving;
        let may_repeat = node.config().behavior().keeps_last_election;
        let votes = self.state.checks.votes_for(idx, epoch);
        if votes < serving.needed {
            self.report_violation(
                Invariant::Majority,
                format!(
                    "node {} became master in epoch {epoch} with {votes} of {} votes",
                    idx.0, serving.needed
                ),
            );
        }
        // Redis violates this invariant in one way: the winner of an epoch counts its votes again
        // after it has stepped down. No other node accepts such an old claim. `promote.old-votes`
        // counts these cases.
        if let Some(other) = self.state.checks.winners.insert(epoch, idx)
            && (other != idx || !may_repeat)
        {
            self.report_violation(
                Invariant::OneWinner,
                format!("epoch {epoch} was won by node {} and by node {}", other.0, idx.0),
            );
        }
    }

    /// Checks an image that has reached the disk.
    pub(super) fn check_persisted(&mut self, idx: HostIdx, image: &str, durability: Durability) {
        if self.state.hosts[usize::from(idx.0)].runs.is_sentinel() {
            return self.check_sentinel_file(idx, image);
        }
        let Some(epochs) = epochs_of(image) else { return };
        if durability == Durability::Synced {
            self.state.checks.synced.insert(idx, epochs);
        }
        let before = self.state.checks.persisted.insert(idx, epochs).unwrap_or_default();
        let id = own_id(image).unwrap_or_default();
        let last = self.state.checks.ids_on_disk.insert(idx, id.into());
        if last.is_some_and(|last| last != id) {
            return;
        }
        let has_decreased = epochs.0 < before.0 || epochs.1 < before.1;
        if has_decreased {
            self.report_violation(
                Invariant::Epochs,
                format!("node {}: persisted epochs fell from {before:?} to {epochs:?}", idx.0),
            );
        }
    }
}

/// The node ID on the `myself` line of an image.
pub(super) fn own_id(image: &str) -> Option<&str> {
    image.lines().find(|line| line.contains("myself"))?.split(' ').next()
}

/// The two numbers of the line `vars currentEpoch N lastVoteEpoch M`.
fn epochs_of(image: &str) -> Option<(u64, u64)> {
    let line = image.lines().rev().find(|line| line.starts_with("vars "))?;
    let after = |name: &str| {
        let mut args = line.split(' ').skip_while(|arg| *arg != name);
        args.nth(1)?.parse().ok()
    };
    Some((after("currentEpoch")?, after("lastVoteEpoch")?))
}

/// Whether a decision changed the node's view, or answered a one-time request. Refusals that repeat
/// on every tick do not count.
pub(super) const fn changes_view(reason: &Reason) -> bool {
    match reason {
        Reason::Fail(verdict) => verdict.failed,
        Reason::Migration(verdict) => verdict.refused.is_none(),
        Reason::Forgive(verdict) => verdict.back.is_some(),
        Reason::ElectionWaits(_)
        | Reason::NotSuspected { .. }
        | Reason::Moved { .. }
        | Reason::Ask { .. }
        | Reason::TryAgain { .. }
        | Reason::StillBanned { .. }
        | Reason::ClusterDown { .. }
        | Reason::CrossSlot { .. } => false,
        _ => true,
    }
}

/// All values of [`reason_name`](name).
pub const MARKS: [&str; 63] = [
    "failure.suspected",
    "failure.not-suspected",
    "failure.trusted",
    "failure.reported",
    "failure.report-withdrawn",
    "failure.quorum",
    "failure.no-quorum",
    "failure.heard",
    "failure.forgiven",
    "failure.not-forgiven",
    "serving.ok",
    "serving.fail",
    "candidacy.delayed",
    "candidacy.rank-worse",
    "candidacy.expired",
    "candidacy.data-age",
    "candidacy.waits",
    "candidacy.asked",
    "vote.granted",
    "vote.refused",
    "vote.counted",
    "promote.won",
    "promote.old-votes",
    "manual.asked",
    "manual.requested",
    "manual.offset-heard",
    "manual.waits",
    "manual.caught-up",
    "manual.timed-out",
    "migration.moves",
    "migration.waits",
    "epoch.bumped",
    "epoch.adopted",
    "epoch.collision",
    "claim.stale",
    "claim.won",
    "claim.update-sent",
    "claim.update-heard",
    "follow.demoted",
    "follow.role-heard",
    "meet.learned",
    "meet.banned",
    "meet.done",
    "meet.expired",
    "repl.synced",
    "route.moved",
    "route.ask",
    "route.try-again",
    "route.cluster-down",
    "route.cross-slot",
    "sentinel.sdown",
    "sentinel.sdown-over",
    "sentinel.odown",
    "sentinel.odown-over",
    "sentinel.stands",
    "sentinel.vote",
    "sentinel.vote-heard",
    "sentinel.leads",
    "sentinel.gives-up",
    "sentinel.picks",
    "sentinel.promoted",
    "sentinel.switched",
    "sentinel.corrects",
];

/// A stable name for each kind of decision, used to measure coverage. [`MARKS`] lists them.
#[must_use]
pub fn name(reason: &Reason) -> &'static str {
    match reason {
        Reason::Suspected { .. } => "failure.suspected",
        Reason::NotSuspected { .. } => "failure.not-suspected",
        Reason::Trusted { .. } => "failure.trusted",
        Reason::Reported { .. } => "failure.reported",
        Reason::ReportWithdrawn { .. } => "failure.report-withdrawn",
        Reason::Fail(verdict) if verdict.failed => "failure.quorum",
        Reason::Fail(_) => "failure.no-quorum",
        Reason::FailHeard { .. } => "failure.heard",
        Reason::Forgive(verdict) if verdict.back.is_some() => "failure.forgiven",
        Reason::Forgive(_) => "failure.not-forgiven",
        Reason::Serving(verdict) if verdict.ok => "serving.ok",
        Reason::Serving(_) => "serving.fail",
        Reason::ElectionDelayed(_) => "candidacy.delayed",
        Reason::RankWorse { .. } => "candidacy.rank-worse",
        Reason::ElectionWaits(ElectionWait::Expired { .. }) => "candidacy.expired",
        Reason::ElectionWaits(ElectionWait::DataAge { .. }) => "candidacy.data-age",
        Reason::ElectionWaits(ElectionWait::Manual { .. }) => "manual.waits",
        Reason::ElectionWaits(_) => "candidacy.waits",
        Reason::VotesAsked { .. } => "candidacy.asked",
        Reason::Vote(verdict) if verdict.refused.is_none() => "vote.granted",
        Reason::Vote(_) => "vote.refused",
        Reason::VoteCounted { .. } => "vote.counted",
        Reason::Elected { old_votes: true, .. } => "promote.old-votes",
        Reason::Elected { .. } => "promote.won",
        Reason::Manual(verdict) => match verdict.step {
            ManualStep::Asked(_) => "manual.asked",
            ManualStep::Requested => "manual.requested",
            ManualStep::OffsetHeard => "manual.offset-heard",
            ManualStep::CaughtUp => "manual.caught-up",
            ManualStep::TimedOut => "manual.timed-out",
        },
        Reason::Migration(verdict) if verdict.refused.is_none() => "migration.moves",
        Reason::Migration(_) => "migration.waits",
        Reason::EpochBumped { .. } => "epoch.bumped",
        Reason::EpochAdopted { .. } => "epoch.adopted",
        Reason::EpochCollision { .. } => "epoch.collision",
        Reason::Claim(verdict) if verdict.stale.is_some() => "claim.stale",
        Reason::Claim(_) => "claim.won",
        Reason::UpdateSent { .. } => "claim.update-sent",
        Reason::UpdateHeard { .. } => "claim.update-heard",
        Reason::Demoted(_) => "follow.demoted",
        Reason::RoleHeard { .. } => "follow.role-heard",
        Reason::Learned { .. } => "meet.learned",
        Reason::StillBanned { .. } => "meet.banned",
        Reason::HandshakeDone { .. } => "meet.done",
        Reason::HandshakeExpired { .. } => "meet.expired",
        Reason::Synced { .. } => "repl.synced",
        Reason::Moved { .. } => "route.moved",
        Reason::Ask { .. } => "route.ask",
        Reason::TryAgain { .. } => "route.try-again",
        Reason::ClusterDown { .. } => "route.cluster-down",
        Reason::CrossSlot { .. } => "route.cross-slot",
        Reason::Sentinel(verdict) => verdict.step.id(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_epochs_of_an_image_are_found() {
        let image =
            "abc :0@0 myself,master - 0 0 0 connected\nvars currentEpoch 7 lastVoteEpoch 6\n\n";
        assert_eq!(epochs_of(image), Some((7, 6)));
        assert_eq!(epochs_of("nothing"), None);
    }

    #[test]
    fn a_second_vote_in_an_epoch_is_seen() {
        let mut frame = [0; 64];
        frame[EPOCH_AT + 7] = 9;
        let mut checks = Checks::default();
        assert!(checks.grant(HostIdx(1), HostIdx(4), &frame).is_ok());
        assert!(checks.grant(HostIdx(1), HostIdx(5), &frame).is_err());
        assert!(checks.grant(HostIdx(2), HostIdx(5), &frame).is_ok());
    }
}
