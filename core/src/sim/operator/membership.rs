//! Removes a node and adds it again, as `redis-cli --cluster del-node` and `add-node` do.
//!
//! All other nodes forget the node, which is then reset and gets a new ID. Only replicas leave,
//! since `redis-cli` also refuses to remove a master with slots. A node that missed the `FORGET`
//! spreads the old ID again after the one-minute ban, until a `fix` removes it. Later the machine
//! rejoins, either as a master without slots or as a replica of the master with the fewest
//! replicas.

use alloc::format;

use super::{Job, RETRY_MS, Refused, Step};
use crate::sim::{HostIdx, world_state::Turn};

/// A job that failed this often is given up.
const TRIES_MAX: u32 = 120;
/// The MEET is repeated after this many failed attempts to replicate.
const TRIES_PER_MEET: u32 = 5;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    Leave,
    Meet,
    Follow,
}

/// A machine that leaves and comes back as a new node.
#[derive(Clone, Debug)]
pub(super) struct Leave {
    pub host: HostIdx,
    pub tries: u32,
    /// How long it stays away.
    away_ms: u64,
    /// Whether it comes back as a replica.
    as_replica: bool,
    phase: Phase,
}

impl Turn<'_> {
    /// Begins to take a replica out of the cluster, and to add it again `away_ms` later.
    pub(in crate::sim) fn leave(&mut self, host: HostIdx, away_ms: u32, as_replica: bool) {
        let away_ms = u64::from(away_ms);
        self.start_job(Job::Leave(Leave {
            host,
            tries: 0,
            away_ms,
            as_replica,
            phase: Phase::Leave,
        }));
    }

    pub(super) fn step_leave(&mut self, job: &mut Leave) -> Step {
        match self.try_leave(job) {
            Ok(step) => step,
            Err(Refused) => {
                job.tries += 1;
                if job.phase == Phase::Follow && job.tries.is_multiple_of(TRIES_PER_MEET) {
                    job.phase = Phase::Meet;
                }
                if job.tries >= TRIES_MAX { Step::Done } else { Step::After(RETRY_MS) }
            }
        }
    }

    fn try_leave(&mut self, job: &mut Leave) -> Result<Step, Refused> {
        let view = self.view_of(job.host)?;
        match job.phase {
            Phase::Leave => {
                if !view.myself().is_replica {
                    return Ok(Step::Done);
                }
                for other in (0_u16..).take(self.state.hosts.len()).map(HostIdx) {
                    if other != job.host {
                        // A node that does not answer keeps the ID, and spreads it later.
                        let _result =
                            self.send_expect_ok(other, &["CLUSTER", "FORGET", view.id.as_str()]);
                    }
                }
                self.send_expect_ok(job.host, &["CLUSTER", "RESET", "HARD"])?;
                job.phase = Phase::Meet;
                Ok(Step::After(job.away_ms))
            }
            Phase::Meet => {
                let hosts = (0_u16..).take(self.state.hosts.len()).map(HostIdx);
                let owns = |host: &HostIdx| {
                    self.view_of(*host).is_ok_and(|view| !view.myself().slots.is_empty())
                };
                let member = hosts.clone().find(owns).ok_or(Refused)?;
                let port = format!("{}", self.host(member).port);
                self.send_expect_ok(job.host, &["CLUSTER", "MEET", "127.0.0.1", &port])?;
                job.phase = Phase::Follow;
                Ok(Step::After(RETRY_MS))
            }
            Phase::Follow => {
                // Wait for the cluster to join, as `redis-cli` does. A node that knows only some
                // masters would calculate its majorities from those.
                let hosts = (0_u16..).take(self.state.hosts.len()).map(HostIdx);
                let mut others = hosts.filter_map(|host| self.view_of(host).ok());
                if !view.knows_all_owners() || !others.all(|other| other.peer(view.id).is_some()) {
                    return Err(Refused);
                }
                // It may have got a slot meanwhile: then it stays a master.
                if job.as_replica && view.myself().slots.is_empty() && !view.myself().is_replica {
                    let args = ["CLUSTER", "REPLICATE", "@master"].map(Into::into);
                    let args = args.map(|arg| self.expand_placeholder(job.host, arg));
                    let reply = self.run_operator_command(job.host, &args);
                    if reply.is_none_or(|reply| reply.as_str() != Some("OK")) {
                        return Err(Refused);
                    }
                }
                Ok(Step::Done)
            }
        }
    }
}
