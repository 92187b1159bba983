//! The cluster's rules: one decision per file, each with prose, a pure `judge`, a short `apply`.
//!
//! Reading order: `failure` (who is down?), `epoch` and `claim` (who owns what?), `candidacy`, `delay`,
//! `vote` and `promote` (who takes over?), `manual` (an operator asked for it), `serving` (may
//! clients be answered?), `replica_migration` (who helps an orphan?), then the small ones: `ping`,
//! `gossip`, `meet`, `follow`, `forget`, `announce`, `shard`, `unowned_keys`, `slot_orders`. `send`
//! writes the messages.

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
