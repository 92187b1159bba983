//! The labels for states and roles in the tables of `create-cluster` and `create-sentinels`.

use slotscope_core::client::news::{Look, Presence, Role};

use crate::lang::t;

/// A server or a sentinel, by its port.
pub(crate) type Row = Look<u16>;

/// Stands where nobody knows.
pub(crate) const UNKNOWN: &str = "–";

pub(crate) fn process(row: &Row) -> String {
    match row.presence {
        Presence::Runs => t!("state-running"),
        Presence::Loads => t!("state-loading"),
        Presence::Silent => t!("state-no-answer"),
        Presence::Paused => t!("state-paused"),
        Presence::Down => t!("state-down"),
    }
}

pub(crate) fn role(row: &Row) -> String {
    match row.role {
        None => UNKNOWN.into(),
        Some(Role::Master) => t!("role-master"),
        Some(Role::Replica(None)) => t!("role-replica-of-unknown"),
        Some(Role::Replica(Some(master))) => t!("role-replica", master),
        Some(Role::Sentinel(None)) => t!("role-sentinel"),
        Some(Role::Sentinel(Some(master))) => {
            t!("role-sentinel-of", master)
        }
    }
}

/// The role, and whether a replica misses its master.
pub(crate) fn role_and_link(row: &Row) -> String {
    let role = role(row);
    if row.lacks_link { t!("role-without-link", role) } else { role }
}

/// That a role is another one now.
pub(crate) fn changed(port: u16, is: &str, was: &str) -> String {
    t!("role-changed", port, new = is, old = was)
}

/// `7000, 7001`
pub(crate) fn listed(ports: impl IntoIterator<Item = u16>) -> String {
    joined(ports, &t!("list-separator"))
}

/// Ports with these words between them.
pub(crate) fn joined(ports: impl IntoIterator<Item = u16>, between: &str) -> String {
    ports.into_iter().map(|port| port.to_string()).collect::<Vec<_>>().join(between)
}
