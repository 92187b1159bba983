//! The labels for states and roles in the tables of `create-cluster` and `create-sentinels`.

use slotscope_core::client::news::{Look, Presence, Role};

use crate::lang::{Lang, t, worded};

/// A server or a sentinel, by its port.
pub(crate) type Row = Look<u16>;

/// Stands where nobody knows.
pub(crate) const UNKNOWN: &str = "–";

pub(crate) fn process(row: &Row) -> &'static str {
    let (en, zh) = match row.presence {
        Presence::Runs => ("runs", "运行中"),
        Presence::Loads => ("loading", "加载中"),
        Presence::Silent => ("no answer", "没有回答"),
        Presence::Paused => ("paused", "卡住"),
        Presence::Down => ("down", "停了"),
    };
    Lang::spoken().pick(en, zh)
}

pub(crate) fn role(row: &Row) -> String {
    match row.role {
        None => UNKNOWN.into(),
        Some(Role::Master) => worded!("master", "主节点"),
        Some(Role::Replica(None)) => worded!("replica of ?", "副本（主节点不明）"),
        Some(Role::Replica(Some(master))) => t!("role-replica", master),
        Some(Role::Sentinel(None)) => worded!("sentinel", "哨兵"),
        Some(Role::Sentinel(Some(master))) => {
            worded!("sentinel: the master is {master}", "哨兵：主节点是 {master}")
        }
    }
}

/// The role, and whether a replica misses its master.
pub(crate) fn role_and_link(row: &Row) -> String {
    role(row)
        + if row.lacks_link {
            Lang::spoken().pick(", no link to it", "，链路断开")
        } else {
            ""
        }
}

/// That a role is another one now.
pub(crate) fn changed(port: u16, is: &str, was: &str) -> String {
    worded!("{port} is {is} (was: {was})", "{port} 的角色：{was} → {is}")
}

/// `7000, 7001`
pub(crate) fn listed(ports: impl IntoIterator<Item = u16>) -> String {
    joined(ports, &t!("list-separator"))
}

/// Ports with these words between them.
pub(crate) fn joined(ports: impl IntoIterator<Item = u16>, between: &str) -> String {
    ports.into_iter().map(|port| port.to_string()).collect::<Vec<_>>().join(between)
}
