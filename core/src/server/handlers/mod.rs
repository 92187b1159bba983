//! The data server's reactions to changed keys, client events, timers and replicas.
//!
//! `replication` and `persistence` copy the data, `migrate` moves keys to another server, and
//! `expiry` deletes them. `watch`, `notify`, `tracking` and `publish` notify clients, and `clients`
//! manages their sessions.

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
