//! Searches for the smallest change to a run that makes a node decide the other way.
//!
//! The search never suggests a harmful change: one that injects a fault, or that omits or delays a
//! repair. If only such a change would help, it finds nothing.

use alloc::{string::String, vec, vec::Vec};

use super::{Action, FaultEffect, HostIdx, TimedAction, TimedOperation, What, World};
use crate::{
    explain::{
        ElectionWait, ManualMode, ManualStep, ManualVerdict, MigrationVerdict, MigrationWait,
        Reason, ServingVerdict, VoteRefusal, VoteVerdict,
    },
    node::Snapshot,
    time::Instant,
};

/// The opposite decision must come within this time.
const HORIZON_MS: u64 = 30_000;
/// How many past actions are left out in turn, the last one first.
const LEFT_OUT_MAX: usize = 12;
/// How many past actions are delayed in turn, each by the times below.
const LATER_MAX: usize = 3;
const LATER_MS: [u64; 3] = [1000, 5000, 15_000];
/// An action this long before a vote is known to all nodes by then.
const PROPAGATION_MS: u64 = 2000;

/// One change to a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// Change nothing, and wait.
    Wait,
    /// Omit this action.
    Without(TimedAction),
    /// Delay this action by the given milliseconds.
    Later(TimedAction, u64),
    /// Add this action.
    Also(TimedAction),
}

impl Change {
    /// Returns the instant just before the change, and the changed journal.
    fn apply_to(&self, journal: &[TimedOperation]) -> Option<(Instant, Vec<TimedOperation>)> {
        let mut journal = journal.to_vec();
        let mut take = |entry: &TimedAction| {
            let entry = TimedOperation::from(entry.clone());
            let index = journal.iter().position(|one| *one == entry)?;
            journal.remove(index).to_action()
        };
        let first = match self {
            Self::Wait => return None,
            Self::Without(entry) => {
                let TimedAction { at, action } = take(entry)?;
                // A link is cut in both directions.
                if let Action::Cut(from, to) = action {
                    take(&TimedAction { at, action: Action::Cut(to, from) });
                }
                at
            }
            Self::Later(entry, ms) => {
                let TimedAction { at, action } = take(entry)?;
                journal.push(TimedOperation::new(at.plus_ms(*ms), action));
                at
            }
            Self::Also(entry) => {
                journal.push(entry.clone().into());
                entry.at
            }
        };
        Some((Instant::from_micros(first.as_micros().saturating_sub(1)), journal))
    }

    /// Whether this change injects or prolongs a fault.
    #[must_use]
    pub const fn harms(&self) -> bool {
        match self {
            Self::Wait => false,
            Self::Without(entry) | Self::Later(entry, _) => {
                matches!(entry.action.fault_effect(), FaultEffect::Mends)
            }
            Self::Also(entry) => matches!(entry.action.fault_effect(), FaultEffect::Breaks),
        }
    }
}

/// A change that flips the decision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterfactual {
    /// What has to be different.
    pub change: Change,
    /// When the opposite decision is made.
    pub at: Instant,
    /// The sequence number of its record in the changed run.
    pub seq: u64,
}

/// An incremental search for a [`Counterfactual`].
#[derive(Clone, Debug)]
pub struct Search {
    world: World,
    host: HostIdx,
    decided: Reason,
    until: Instant,
    /// Not tried yet, the smallest change last.
    ahead: Vec<Change>,
    current_trial: Option<(Change, World, u64)>,
    found: Option<Counterfactual>,
}

impl World {
    /// Changes one thing: the world goes back to just before it, and later actions still follow.
    pub fn change(&mut self, change: &Change) {
        if let Some((before, journal)) = change.apply_to(self.operations()) {
            self.seek(before);
            self.replace_future(&journal);
        }
    }
}

impl Search {
    /// Starts a search for a change that reverses the decision that `host` made at `at`. Returns
    /// `None` unless the decision is a refusal or a "not yet".
    #[must_use]
    pub fn new(world: &World, host: HostIdx, decision: &Reason, at: Instant) -> Option<Self> {
        if !is_negative(decision) {
            return None;
        }
        let mut ahead = candidate_changes(world, host, decision, at);
        ahead.retain(|change| !change.harms());
        ahead.reverse();
        let mut world = world.clone_without_records();
        world.seek(at);
        let (decision, until) = (decision.clone(), at.plus_ms(HORIZON_MS));
        Some(Self {
            world,
            host,
            decided: decision,
            until,
            ahead,
            current_trial: None,
            found: None,
        })
    }

    /// The change, once it is found.
    #[must_use]
    pub const fn found(&self) -> Option<&Counterfactual> {
        self.found.as_ref()
    }

    /// The decision to reverse.
    #[must_use]
    pub const fn decided(&self) -> &Reason {
        &self.decided
    }

    /// The changes not tried yet, the smallest last.
    #[must_use]
    pub fn ahead(&self) -> &[Change] {
        &self.ahead
    }

    /// Whether a change was found, or none is left to try.
    #[must_use]
    pub const fn is_over(&self) -> bool {
        self.found.is_some() || (self.current_trial.is_none() && self.ahead.is_empty())
    }

    /// Continues the search for at most this many events.
    pub fn go_on(&mut self, events: u32) {
        if self.is_over() {
            return;
        }
        if self.current_trial.is_none() {
            let Some(change) = self.ahead.pop() else { return };
            let mut world = self.world.clone();
            world.change(&change);
            let seen = world.next_seq();
            self.current_trial = Some((change, world, seen));
        }
        let Some((change, world, seen)) = &mut self.current_trial else { return };
        let end = world.run_until(self.until, events);
        let first = world.records(*seen).iter().find_map(|record| match &record.what {
            What::Decided(now) if record.host == Some(self.host) => {
                reverses(&self.decided, now).map(|other| (other, record.at, record.seq))
            }
            _ => None,
        });
        *seen = world.next_seq();
        match first {
            Some((true, at, seq)) => {
                self.found = Some(Counterfactual { change: change.clone(), at, seq });
                self.current_trial = None;
            }
            // The same answer again, or none in time.
            Some((false, ..)) => self.current_trial = None,
            None if end != super::RunEnd::Budget => self.current_trial = None,
            None => {}
        }
    }
}

/// Whether a decision is a "no" or a "not yet".
const fn is_negative(decision: &Reason) -> bool {
    match decision {
        Reason::Vote(vote) => vote.refused.is_some(),
        Reason::Fail(verdict) => !verdict.failed,
        Reason::Forgive(verdict) => verdict.back.is_none(),
        Reason::Serving(verdict) => !verdict.ok,
        Reason::Migration(verdict) => verdict.refused.is_some(),
        Reason::ElectionWaits(_)
        | Reason::NotSuspected { .. }
        | Reason::Manual(ManualVerdict { step: ManualStep::TimedOut, .. }) => true,
        _ => false,
    }
}

/// Whether `now` reverses the negative decision `before`, or `None` if that is still open. Only a
/// vote can be finally denied; other decisions are retried.
fn reverses(before: &Reason, now: &Reason) -> Option<bool> {
    let is_yes = match (before, now) {
        (Reason::Vote(before), Reason::Vote(now)) => {
            return (before.candidate == now.candidate).then_some(now.refused.is_none());
        }
        // The replica has already requested votes, so only a promotion counts.
        (
            Reason::ElectionWaits(ElectionWait::Votes { .. } | ElectionWait::Expired { .. })
            | Reason::Manual(_),
            _,
        ) => takes_over(now),
        (Reason::ElectionWaits(_), _) => {
            takes_over(now) || matches!(now, Reason::VotesAsked { .. })
        }
        (Reason::Serving(_), Reason::Serving(ServingVerdict { ok: true, .. }))
        | (Reason::Migration(_), Reason::Migration(MigrationVerdict { refused: None, .. })) => true,
        (Reason::NotSuspected { about, .. }, Reason::Suspected { about: now, .. }) => about == now,
        (Reason::Fail(before), Reason::Fail(now)) => now.failed && before.about == now.about,
        (Reason::Fail(before), Reason::FailHeard { about, .. }) => before.about == *about,
        (Reason::Forgive(before), Reason::Forgive(now)) => {
            now.back.is_some() && before.about == now.about
        }
        _ => false,
    };
    is_yes.then_some(true)
}

/// Whether a replica has just taken its master's place.
const fn takes_over(now: &Reason) -> bool {
    match now {
        Reason::Elected { .. } => true,
        Reason::Manual(verdict) => matches!(verdict.step, ManualStep::Asked(ManualMode::Takeover)),
        _ => false,
    }
}

/// The changes to try, the smallest first.
fn candidate_changes(world: &World, host: HostIdx, decision: &Reason, at: Instant) -> Vec<Change> {
    let past = world.journal().iter().rev();
    let actions: Vec<&TimedAction> =
        past.filter(|entry| entry.at <= at && entry.action.is_mutating()).collect();
    let mut without: Vec<Change> =
        actions.iter().take(LEFT_OUT_MAX).map(|entry| Change::Without((*entry).clone())).collect();
    let later = actions
        .iter()
        .take(LATER_MAX)
        .flat_map(|entry| LATER_MS.iter().map(|ms| Change::Later((*entry).clone(), *ms)));
    let mut all = Vec::new();
    if let Reason::Vote(vote) = decision {
        match vote.refused {
            // Asking after the pause would be enough.
            Some(VoteRefusal::TooSoon { wait_ms }) => {
                let ms = wait_ms.next_multiple_of(1000);
                all.extend(actions.first().map(|entry| Change::Later((*entry).clone(), ms)));
            }
            // A node with a stale view has missed messages, so try restoring links first.
            Some(VoteRefusal::StaleClaim { .. } | VoteRefusal::EpochBehind) => {
                without.sort_by_key(|change| {
                    !matches!(change, Change::Without(TimedAction { action: Action::Cut(..), .. }))
                });
            }
            _ => {}
        }
        all.extend(without);
        all.extend(remedies_for_vote(world, host, vote, at).into_iter().map(Change::Also));
        all.extend(later);
    } else {
        // For a "not yet", the question is what is missing now.
        all.push(Change::Wait);
        let now = remedies(world, host, decision).into_iter();
        all.extend(now.map(|action| Change::Also(TimedAction { at, action })));
        all.extend(without);
    }
    all
}

fn command(host: HostIdx, line: &str) -> Action {
    Action::Command(host, line.split(' ').map(String::from).collect())
}

/// Actions that could make the voter grant its vote, if done before the request.
fn remedies_for_vote(
    world: &World,
    host: HostIdx,
    vote: &VoteVerdict,
    at: Instant,
) -> Vec<TimedAction> {
    let Some(candidate) = world.host_of(vote.candidate) else { return Vec::new() };
    // The instant just before a machine's last vote request up to `until`.
    let asked = |requester: HostIdx, until: Instant| {
        let past = world.records(0).iter().rev().filter(|record| record.at <= until);
        let mut asked = past.filter(|record| {
            record.host == Some(requester)
                && matches!(record.what, What::Decided(Reason::VotesAsked { .. }))
        });
        asked.next().map(|record| Instant::from_micros(record.at.as_micros().saturating_sub(1)))
    };
    let Some(now) = asked(candidate, at) else { return Vec::new() };
    let earlier = Instant::from_micros(now.as_micros().saturating_sub(PROPAGATION_MS * 1000));
    match vote.refused {
        // Only nodes with slots have a vote.
        Some(VoteRefusal::NotVoter) => {
            let slots = |view: &Snapshot| view.myself().slots.first().map(|(first, _)| *first);
            let others = (0_u16..).zip(world.hosts()).map(|(n, _)| HostIdx(n));
            let donors = others.filter_map(|other| {
                world.snapshot(other).filter(|view| Some(view.id) != vote.master)
            });
            let slot = donors.filter_map(|view| slots(&view)).next();
            let is_replica =
                world.snapshot(host).is_some_and(|view| view.myself().master.is_some());
            let action = if is_replica {
                Some(command(host, "CLUSTER FAILOVER"))
            } else {
                slot.map(|slot| Action::Move(slot, host))
            };
            action.map(|action| TimedAction { at: earlier, action }).into_iter().collect()
        }
        // Prevent the other candidate's request.
        Some(VoteRefusal::AlreadyVoted | VoteRefusal::TooSoon { .. }) => {
            let granted = world.records(0).iter().rev().find_map(|record| match &record.what {
                What::Decided(Reason::Vote(other))
                    if record.host == Some(host) && record.at <= at && other.refused.is_none() =>
                {
                    Some((world.host_of(other.candidate)?, record.at))
                }
                _ => None,
            });
            let rival = granted.and_then(|(rival, when)| Some((rival, asked(rival, when)?)));
            let disable =
                rival.map(|(rival, at)| TimedAction { at, action: disable_failover(rival) });
            disable.into_iter().collect()
        }
        // A forced failover may ask though the master is up.
        Some(VoteRefusal::MasterUp) => {
            vec![TimedAction { at: now, action: command(candidate, "CLUSTER FAILOVER FORCE") }]
        }
        Some(
            VoteRefusal::EpochBehind
            | VoteRefusal::NotReplica
            | VoteRefusal::MasterUnknown
            | VoteRefusal::StaleClaim { .. },
        ) => vec![TimedAction { at: earlier, action: Action::Heal }],
        // Only time helps.
        Some(VoteRefusal::JustStarted { .. }) | None => Vec::new(),
    }
}

/// A command that keeps a healthy replica from requesting votes.
fn disable_failover(host: HostIdx) -> Action {
    command(host, "CONFIG SET cluster-replica-no-failover yes")
}

/// Actions that could lead to the awaited decision, if done now.
fn remedies(world: &World, host: HostIdx, decision: &Reason) -> Vec<Action> {
    let hosts = world.hosts();
    let works = |at: HostIdx| hosts.get(usize::from(at.0)).is_some_and(|one| one.up && !one.frozen);
    let restarts = || {
        let all = (0_u16..).map(HostIdx).zip(&hosts).filter(|(_, one)| !one.gone);
        all.filter_map(|(at, one)| match (one.up, one.frozen) {
            (false, _) => Some(Action::Restart(at)),
            (true, true) => Some(Action::Thaw(at)),
            (true, false) => None,
        })
    };
    let repairs = || core::iter::once(Action::Heal).chain(restarts());
    match decision {
        Reason::ElectionWaits(ElectionWait::DataAge { .. }) => {
            vec![command(host, "CONFIG SET cluster-replica-validity-factor 0")]
        }
        Reason::ElectionWaits(ElectionWait::NoFailover) => {
            vec![command(host, "CONFIG SET cluster-replica-no-failover no")]
        }
        Reason::ElectionWaits(_) | Reason::Manual(_) => {
            let master = world.snapshot(host).and_then(|view| world.host_of(view.myself().master?));
            if master.is_some_and(works) {
                // The master is healthy, so use a manual failover.
                vec![Action::Heal, command(host, "CLUSTER FAILOVER")]
            } else {
                let last = command(host, "CLUSTER FAILOVER TAKEOVER");
                repairs().chain([last]).collect()
            }
        }
        Reason::Serving(_)
        | Reason::Forgive(_)
        | Reason::Migration(MigrationVerdict {
            refused: Some(MigrationWait::NotServing), ..
        }) => repairs().collect(),
        Reason::Migration(_) => vec![command(host, "CONFIG SET cluster-migration-barrier 0")],
        _ => Vec::new(),
    }
}
