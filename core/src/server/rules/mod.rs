//! The data server's rules: what follows when a key has changed, a client has gone, a replica asks.
//!
//! `replication` and `persistence` keep copies, `migrate` moves keys to another server, `expiry`
//! deletes them; `watch`, `notify`, `tracking` and `publish` tell clients, `clients` removes them.

pub(crate) mod clients;
pub(crate) mod expiry;
pub(crate) mod migrate;
pub(crate) mod notify;
pub(crate) mod persistence;
pub(crate) mod publish;
pub(crate) mod replica_writes;
pub(crate) mod replication;
pub(crate) mod tracking;
pub(crate) mod watch;
