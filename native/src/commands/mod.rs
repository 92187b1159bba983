//! The subcommands, one module each. `server` and `sentinel` are the node itself, in `crate::server`.

pub(crate) mod applications;
pub(crate) mod attach;
pub(crate) mod check;
pub(crate) mod class;
pub(crate) mod create_cluster;
pub(crate) mod create_sentinels;
pub(crate) mod drill;
pub(crate) mod explain;
pub(crate) mod generate;
pub(crate) mod lab;
pub(crate) mod redis_cli;
pub(crate) mod repairs;
pub(crate) mod sheets;
pub(crate) mod sim;
