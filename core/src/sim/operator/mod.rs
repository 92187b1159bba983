//! A simulated operator, who runs the long jobs of `redis-cli --cluster` step by step.
//!
//! Each step inspects the cluster and sends a command. A failed step is retried a second later,
//! from the cluster's new state. `moves` migrates a slot (reshard), `fix` repairs what faults have
//! left behind (fix), and `membership` removes a replica and adds it as a new node (del-node,
//! add-node).
//!
//! Like `redis-cli`, a job trusts each node only about itself, since the views of others may be
//! stale.

mod fix;
mod membership;
mod moves;

use alloc::{
    collections::BTreeMap,
    string::{String, ToString},
    vec::Vec,
};

use self::{fix::Fix, membership::Leave, moves::Move};
use super::{HostIdx, digest::Digest, queue::Event, world_state::Turn};
use crate::{
    client::Value,
    node::{Node, Snapshot},
    slot::Slot,
    time::Instant,
};

/// Time between two commands of a fast operator.
const STEP_MS: u64 = 20;
/// Time until a failed step is tried again.
const RETRY_MS: u64 = 1000;

/// A job under way.
#[derive(Clone, Debug)]
enum Job {
    Move(Move),
    Fix(Fix),
    Leave(Leave),
}

/// The result of one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    /// The job is done, or given up.
    Done,
    /// The job continues after this many milliseconds.
    After(u64),
}

/// A machine did not answer, or refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Refused;

/// The operator and the open jobs.
#[derive(Clone, Debug, Default)]
pub(super) struct Operator {
    jobs: BTreeMap<u32, Job>,
    next: u32,
    /// When something was last done to a slot.
    touched: BTreeMap<Slot, Instant>,
}

impl Operator {
    /// Whether there is something to do.
    pub(super) fn is_busy(&self) -> bool {
        !self.jobs.is_empty()
    }

    /// Records an operation on a slot.
    pub(super) fn touch(&mut self, slot: Slot, now: Instant) {
        self.touched.insert(slot, now);
    }

    /// Whether a slot was being migrated at `since` or later.
    pub(super) fn touched_since(&self, slot: Slot, since: Instant) -> bool {
        self.is_moving(slot) || self.touched.get(&slot).is_some_and(|at| *at >= since)
    }

    /// Whether a job is migrating the slot.
    fn is_moving(&self, slot: Slot) -> bool {
        self.jobs.values().any(|job| matches!(job, Job::Move(job) if job.slot == slot))
    }

    pub(super) fn digest(&self, digest: &mut Digest) {
        digest.word(u64::from(self.next));
        for (n, job) in &self.jobs {
            let (what, host, tries) = match job {
                Job::Move(job) => (u64::from(job.slot.get()), job.to.0, job.tries),
                Job::Fix(job) => (1 << 16, 0, job.checks),
                Job::Leave(job) => (2 << 16, job.host.0, job.tries),
            };
            digest.word(u64::from(*n) << 32 | what);
            digest.word(u64::from(host) << 32 | u64::from(tries));
        }
    }
}

impl Turn<'_> {
    fn start_job(&mut self, job: Job) {
        let operator = &mut self.state.operator;
        let n = operator.next;
        operator.next += 1;
        operator.jobs.insert(n, job);
        self.step_job(n);
    }

    /// Runs the next step of job `n`. Returns false if there is no such job.
    pub(super) fn step_job(&mut self, n: u32) -> bool {
        let Some(mut job) = self.state.operator.jobs.remove(&n) else { return false };
        let step = match &mut job {
            Job::Move(job) => self.step_move(job),
            Job::Fix(job) => self.step_fix(job),
            Job::Leave(job) => self.step_leave(job),
        };
        if let Step::After(ms) = step {
            self.state.operator.jobs.insert(n, job);
            self.state.queue.push(self.state.now.plus_ms(ms), Event::Job { n });
        }
        true
    }

    /// A machine's node, if it is responsive. Cheaper than a snapshot, which matters when a
    /// thousand slots are moving.
    fn node(&self, host: HostIdx) -> Result<&Node, Refused> {
        let host = self.state.hosts.get(usize::from(host.0)).filter(|host| host.runs.is_node());
        host.filter(|host| !host.frozen).and_then(|host| host.node.as_ref()).ok_or(Refused)
    }

    /// A node's snapshot, if it is responsive.
    fn view_of(&self, host: HostIdx) -> Result<Snapshot, Refused> {
        let node = self.node(host)?;
        Ok(node.snapshot(self.state.hosts[usize::from(host.0)].clock(self.state.now)))
    }

    /// The snapshots of all nodes. Fails if any node is unresponsive.
    fn all_views(&self) -> Result<Vec<(HostIdx, Snapshot)>, Refused> {
        let nodes = self.state.hosts.iter().filter(|host| host.runs.is_node());
        nodes.map(|host| self.view_of(host.idx).map(|view| (host.idx, view))).collect()
    }

    fn query(&mut self, host: HostIdx, args: &[&str]) -> Option<Value> {
        let args: Vec<String> = args.iter().map(ToString::to_string).collect();
        self.run_operator_command(host, &args)
    }

    fn send_expect_ok(&mut self, host: HostIdx, args: &[&str]) -> Result<(), Refused> {
        match self.query(host, args) {
            Some(value) if value.as_str() == Some("OK") => Ok(()),
            Some(_) | None => Err(Refused),
        }
    }
}
