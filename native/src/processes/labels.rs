//! The labels for states and roles in the tables of `create-cluster` and `create-sentinels`.

use slotscope_core::client::news::{Look, Presence, Role};

use crate::lang::t;

/// A server or a sentinel, by its port.
pub(crate) type Row = Look<u16>;

/// The cell for an unknown value.
pub(crate) const UNKNOWN: &str = "–";

pub(crate) fn state(row: &Row) -> String {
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

/// The role, with a note if the replication link is down.
pub(crate) fn role_and_link(row: &Row) -> String {
    let role = role(row);
    if row.lacks_link { t!("role-without-link", role) } else { role }
}

/// The message for a role change.
pub(crate) fn role_change(port: u16, new: &str, old: &str) -> String {
    t!("role-changed", port, new, old)
}

/// `7000, 7001`
pub(crate) fn list_ports(ports: impl IntoIterator<Item = u16>) -> String {
    join_ports(ports, &t!("list-separator"))
}

/// Joins ports with a separator.
pub(crate) fn join_ports(ports: impl IntoIterator<Item = u16>, separator: &str) -> String {
    ports.into_iter().map(|port| port.to_string()).collect::<Vec<_>>().join(separator)
}
