//! How the judge observes a cluster after the alert is closed, in simulated and real drills.
//!
//! The judge waits for the repair to take effect, watches a quiet period, inspects the servers, and
//! injects the second fault. That fault comes last, because real processes cannot be copied for it.

use std::collections::BTreeSet;

use slotscope_core::{
    sim::{Action, HostIdx},
    slot::Slot,
    time::Instant,
};

use super::{ClientImpact, FaultTarget, Findings, Machine, Script, SecondFault, Server};

/// The time that a repair gets to take effect, such as an election or loading a data set.
pub const GRACE_MS: u64 = 10_000;
/// How long the cluster is watched after the last part of the second fault.
const RECOVERY_MS: u64 = 40_000;
/// The extra time while writes still fail: a long node timeout makes a cluster slow, not broken.
const EXTRA_RECOVERY_MS: u64 = 80_000;
/// The cluster has recovered when no write has failed for this long.
const ERROR_FREE_MS: u64 = 10_000;

/// A simulated or real cluster with its applications, as the judge sees it.
pub trait ObservedCluster {
    /// Identifies an acknowledged write.
    type Write: Ord;

    /// The time on the drill's clock.
    fn now(&self) -> Instant;

    /// Lets the cluster run until this time.
    fn run_until(&mut self, until: Instant);

    /// The error of each write that has failed since this time.
    fn errors(&self, since: Instant) -> Vec<String>;

    /// The impact on the applications since this time.
    fn impact(&self, since: Instant) -> ClientImpact;

    /// The acknowledged writes that a read has missed since this time, or that the owner of their slot
    /// lacks now. A write that was missed and has reappeared is not lost.
    fn lost_writes(&self, since: Instant) -> BTreeSet<Self::Write>;

    /// The state of each server, in the order of the plan. Orphaned keys are not counted yet.
    fn servers(&self) -> Vec<Server>;

    /// Fills in [`Server::orphaned_keys`].
    fn count_orphaned_keys(&self, servers: &mut [Server]);

    /// The running master that owns a slot.
    fn slot_owner(&self, slot: Slot) -> Option<HostIdx>;

    /// Returns the cluster that gets the second fault: a copy, where that is possible.
    #[must_use]
    fn prepare_second_fault(&self) -> Self;

    /// Injects one part of the second fault.
    fn inject(&mut self, action: Action);
}

/// Observes the cluster, and returns the findings and the writes that were lost since the alert.
///
/// The caller adds the stopped jobs, the unmet checks, and whether the user has looked at all.
pub fn observe<C: ObservedCluster>(
    cluster: &mut C,
    script: &Script,
) -> (Findings, BTreeSet<C::Write>) {
    let rules = &script.rules;
    cluster.run_until(cluster.now().max(rules.settles_at).plus_ms(GRACE_MS));
    let mut watch = || {
        let start = cluster.now();
        cluster.run_until(start.plus_ms(rules.quiet_ms));
        cluster.errors(start)
    };
    let late_errors = watch().len() as u64;
    let failing = if late_errors == 0 { None } else { watch().pop() };
    let lost = cluster.lost_writes(script.alert_at);
    let impact = ClientImpact { lost: lost.len() as u64, ..cluster.impact(script.alert_at) };
    let mut servers = cluster.servers();
    cluster.count_orphaned_keys(&mut servers);
    let second_fault = (failing.is_none() && !rules.second_fault.is_empty())
        .then(|| run_second_fault(cluster.prepare_second_fault(), script, &lost));
    (Findings { impact, late_errors, failing, servers, second_fault, ..Findings::default() }, lost)
}

fn run_second_fault<C: ObservedCluster>(
    mut cluster: C,
    script: &Script,
    lost_before: &BTreeSet<C::Write>,
) -> SecondFault {
    let start = cluster.now();
    for (delay_ms, target) in &script.rules.second_fault {
        cluster.run_until(start.plus_ms(*delay_ms));
        let actions: Vec<Action> = match target {
            FaultTarget::Action(action) => vec![action.clone()],
            FaultTarget::SlotOwner(slot) => {
                cluster.slot_owner(*slot).into_iter().map(Action::Kill).collect()
            }
            FaultTarget::MachineWithMostMasters => {
                let machine = Machine::with_most_masters(&script.machines, &cluster.servers());
                let ports = machine.into_iter().flat_map(|machine| &machine.ports);
                ports.filter_map(|port| script.host(*port)).map(Action::Kill).collect()
            }
        };
        for action in actions {
            cluster.inject(action);
        }
    }
    cluster.run_until(cluster.now().plus_ms(RECOVERY_MS));
    let deadline = cluster.now().plus_ms(EXTRA_RECOVERY_MS);
    let is_served = loop {
        let now = cluster.now();
        let is_error_free = cluster.errors(now.minus_ms(ERROR_FREE_MS)).is_empty();
        if is_error_free || now >= deadline {
            break is_error_free;
        }
        cluster.run_until(now.plus_ms(ERROR_FREE_MS));
    };
    let lost = cluster.lost_writes(start).difference(lost_before).count() as u64;
    SecondFault { impact: ClientImpact { lost, ..cluster.impact(start) }, has_recovered: is_served }
}
