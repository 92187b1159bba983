//! How the subcommands talk to servers.

pub(crate) mod address;
pub(crate) mod cluster_manager;
pub(crate) mod connection;
pub(crate) mod node_query;
