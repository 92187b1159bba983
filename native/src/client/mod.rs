//! How the subcommands talk to servers.

pub(crate) mod ask;
pub(crate) mod conversation;
pub(crate) mod manage;
