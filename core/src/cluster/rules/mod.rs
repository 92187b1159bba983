//! The cluster's rules: one decision per file, each with prose, a pure `judge`, a short `apply`.
//!
//! Suggested reading order:
//!
//! 1. `failure`: failure detection.
//! 2. `epoch`, `claim`: slot ownership.
//! 3. `candidacy`, `delay`, `vote`, `promote`: automatic failover.
//! 4. `manual`: CLUSTER FAILOVER.
//! 5. `serving`: `cluster_state`.
//! 6. `replica_migration`: spare replicas move to orphaned masters.
//! 7. The rest, in any order. `send` builds the messages.

pub(crate) mod announce;
pub(crate) mod candidacy;
pub(crate) mod claim;
pub(crate) mod delay;
pub(crate) mod epoch;
pub(crate) mod failure;
pub(crate) mod follow;
pub(crate) mod forget;
pub(crate) mod gossip;
pub(crate) mod manual;
pub(crate) mod meet;
pub(crate) mod ping;
pub(crate) mod promote;
pub(crate) mod replica_migration;
pub(crate) mod send;
pub(crate) mod serving;
pub(crate) mod shard;
pub(crate) mod slot_handoff;
pub(crate) mod slot_orders;
#[cfg(test)]
mod tests;
pub(crate) mod unowned_keys;
pub(crate) mod vote;
