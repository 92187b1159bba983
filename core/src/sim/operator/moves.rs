//! Migrates a slot, as `redis-cli --cluster reshard` does.
//!
//! The steps are IMPORTING on the target, MIGRATING on the source, the keys in small batches, and
//! SETSLOT NODE on the target and then on the source. If all nodes answer and none owns the slot,
//! it is first given to the node with most of its keys, as `redis-cli --cluster fix` does.
//!
//! Spec: Redis Cluster specification, "Live reconfiguration". Redis 7.0 does not tell replicas
//! which slots are open or have just arrived, so a failover in the middle of a move loses the
//! marks, and one right after it loses the slot; a write to a moving slot may be lost then. The
//! ledger counts those separately.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{Job, RETRY_MS, Refused, STEP_MS, Step};
use crate::{
    client::Value,
    id::NodeId,
    sim::{HostIdx, world_state::Turn},
    slot::Slot,
};

/// After this many failures a move ends.
const TRIES_MAX: u32 = 120;
/// A migration that needs more batches than this counts as stuck.
const BATCHES_MAX: u32 = 40;
/// Keys in one MIGRATE, as redis-cli does it.
const KEYS_PER_BATCH: &str = "10";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    Open,
    Keys,
    Close,
}

/// A slot migration in progress.
#[derive(Clone, Debug)]
pub(super) struct Move {
    pub slot: Slot,
    pub to: HostIdx,
    pub tries: u32,
    from: Option<HostIdx>,
    phase: Phase,
    /// Batches of keys sent since the slot was opened.
    batches: u32,
}

impl Turn<'_> {
    /// Starts migrating a slot, unless it is already being migrated.
    pub(in crate::sim) fn move_slot(&mut self, slot: Slot, to: HostIdx) {
        if !self.state.operator.is_moving(slot) {
            let (from, phase) = (None, Phase::Open);
            self.start_job(Job::Move(Move { slot, to, from, phase, batches: 0, tries: 0 }));
        }
    }

    pub(super) fn step_move(&mut self, job: &mut Move) -> Step {
        self.state.operator.touched.insert(job.slot, self.state.now);
        match self.try_move(job) {
            Ok(true) => Step::Done,
            Ok(false) => Step::After(STEP_MS),
            Err(Refused) => {
                job.tries += 1;
                job.phase = Phase::Open;
                // A node ignores claims to a slot that it imports. While the mark is set, it may
                // see no owner and reject the keys.
                let slot = job.slot.to_string();
                let _closed = self.send_expect_ok(job.to, &["CLUSTER", "SETSLOT", &slot, "STABLE"]);
                if job.tries >= TRIES_MAX { Step::Done } else { Step::After(RETRY_MS) }
            }
        }
    }

    /// Runs one step. Returns true once the target owns the slot.
    fn try_move(&mut self, job: &mut Move) -> Result<bool, Refused> {
        let slot = job.slot.to_string();
        let to_id = self.resolve_target(job)?;
        let from = match self.claimant(job.slot) {
            Some(owner) => owner,
            None => self.assign_lost_slot(job)?,
        };
        if from == job.to {
            // The target owns the slot. Clear any marks left by a failed attempt.
            self.send_expect_ok(job.to, &["CLUSTER", "SETSLOT", &slot, "STABLE"])?;
            return Ok(true);
        }
        if job.from != Some(from) {
            job.phase = Phase::Open;
        }
        job.from = Some(from);
        let from_id = self.node(from)?.id();
        match job.phase {
            Phase::Open => {
                if self.node(job.to)?.owner(job.slot).is_none() {
                    return Err(Refused);
                }
                self.send_expect_ok(
                    job.to,
                    &["CLUSTER", "SETSLOT", &slot, "IMPORTING", from_id.as_str()],
                )?;
                self.send_expect_ok(
                    from,
                    &["CLUSTER", "SETSLOT", &slot, "MIGRATING", to_id.as_str()],
                )?;
                (job.phase, job.batches) = (Phase::Keys, 0);
            }
            Phase::Keys => {
                job.batches += 1;
                if job.batches > BATCHES_MAX {
                    // Something is wrong: the other side was replaced and has no import open.
                    return Err(Refused);
                }
                if !self.move_keys(from, job.to, &slot)? {
                    job.phase = Phase::Close;
                }
            }
            Phase::Close => {
                self.send_expect_ok(
                    job.to,
                    &["CLUSTER", "SETSLOT", &slot, "NODE", to_id.as_str()],
                )?;
                // The others learn it by gossip; the old owner is told, as redis-cli does.
                let _result = self
                    .send_expect_ok(from, &["CLUSTER", "SETSLOT", &slot, "NODE", to_id.as_str()]);
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The node ID of the target. If the target has become a replica, its master is the new target.
    fn resolve_target(&self, job: &mut Move) -> Result<NodeId, Refused> {
        for _ in 0..self.state.hosts.len() {
            let node = self.node(job.to)?;
            if !node.is_replica() {
                return Ok(node.id());
            }
            let master = node.master().and_then(|id| self.state.hosts_by_id.get(&id).copied());
            job.to = master.ok_or(Refused)?;
        }
        // With a guard switched off, replicas may follow each other.
        Err(Refused)
    }

    /// The node that claims a slot for itself; of several, the one with the newest claim.
    pub(super) fn claimant(&self, slot: Slot) -> Option<HostIdx> {
        let hosts = (0_u16..).take(self.state.hosts.len()).map(HostIdx);
        let nodes = hosts.filter_map(|host| Some((host, self.node(host).ok()?)));
        let claims = nodes.filter(|(_, node)| node.owner(slot) == Some(node.id()));
        claims.max_by_key(|(_, node)| node.config_epoch()).map(|(host, _)| host)
    }

    /// All nodes answer and none claims the slot: a failover has lost it. The node with most of its
    /// keys gets it, else the target of the move.
    fn assign_lost_slot(&mut self, job: &Move) -> Result<HostIdx, Refused> {
        let slot = job.slot.to_string();
        let masters: Vec<HostIdx> = self
            .all_views()?
            .into_iter()
            .filter(|(_, view)| !view.myself().is_replica)
            .map(|(host, _)| host)
            .collect();
        let mut best = (0, job.to);
        for host in masters {
            let count = self.query(host, &["CLUSTER", "COUNTKEYSINSLOT", &slot]);
            if let Some(Value::Integer(keys)) = count
                && keys > best.0
            {
                best = (keys, host);
            }
        }
        // Refused if the slot is unassigned there too: then there is nothing to remove.
        let _assigned = self.send_expect_ok(best.1, &["CLUSTER", "DELSLOTS", &slot]);
        self.send_expect_ok(best.1, &["CLUSTER", "ADDSLOTS", &slot])?;
        drop(self.query(best.1, &["CLUSTER", "BUMPEPOCH"]));
        Ok(best.1)
    }

    /// Sends some keys; false when there are none left.
    fn move_keys(&mut self, from: HostIdx, to: HostIdx, slot: &str) -> Result<bool, Refused> {
        let keys =
            self.query(from, &["CLUSTER", "GETKEYSINSLOT", slot, KEYS_PER_BATCH]).ok_or(Refused)?;
        let Value::Array(keys) = keys else { return Err(Refused) };
        let keys: Vec<String> = keys.iter().filter_map(Value::as_str).map(Into::into).collect();
        if keys.is_empty() {
            return Ok(false);
        }
        let port = format!("{}", self.host(to).port);
        let mut args =
            alloc::vec!["MIGRATE", "127.0.0.1", &port, "", "0", "1000", "REPLACE", "KEYS"];
        args.extend(keys.iter().map(String::as_str));
        // MIGRATE replies only when the keys have arrived. The job does not wait; its next step
        // sees which keys are left.
        drop(self.query(from, &args));
        Ok(true)
    }
}
