//! The table that `status` and `watch` show, and the summary below it.

use std::collections::BTreeSet;

use slotscope_core::{
    client::news::{Presence, Role, owners},
    cluster::nodes_conf::syntax::NodeLine,
    slot::Slot,
};

use super::{
    down_reason::failover_blockers,
    row::{self, Row, UNKNOWN, rows},
    survey::{NodeReply, NodeStatus, State},
    unjoined::{join_advice, unjoined_ports},
};
use crate::{
    lang::t,
    processes::{labels::list_ports, login::PASSWORD_VAR},
    terminal::format_columns,
};

/// Explains slots and epochs to beginners.
pub(super) fn legend() -> String {
    t!("cluster-legend") + "\n"
}

/// The table that `status` and `watch` show.
pub(super) fn table(nodes: &[NodeStatus]) -> String {
    let header = vec![
        t!("cluster-column-node"),
        t!("column-process"),
        t!("column-role"),
        t!("cluster-column-slots"),
        t!("cluster-column-epoch"),
        t!("column-keys"),
        t!("cluster-column-health"),
    ];
    let mut lines = vec![header];
    lines.extend(rows(nodes).iter().zip(nodes).map(|(row, node)| {
        let keys = node.reply.as_ref().and_then(|reply| reply.keys);
        vec![
            row.who.to_string(),
            row::state(row),
            row::role_and_link(row),
            row::slots(row),
            row.role.map_or_else(|| UNKNOWN.into(), |_| row.epoch.to_string()),
            keys.map_or_else(|| UNKNOWN.into(), |keys| keys.to_string()),
            row::health_label(row),
        ]
    }));
    format_columns(&lines) + &summary(nodes)
}

/// The state of the cluster, and a line for each problem.
fn summary(nodes: &[NodeStatus]) -> String {
    let replies: Vec<&NodeReply> = nodes.iter().filter_map(|node| node.reply.as_ref()).collect();
    let locked = password_notice(nodes);
    if replies.is_empty() {
        return locked.unwrap_or_else(|| t!("cluster-no-node-answers")) + "\n";
    }
    if replies.iter().all(|reply| reply.lines.len() < 2) && nodes.len() > 1 && locked.is_none() {
        return t!("cluster-not-created") + "\n";
    }
    let rows = rows(nodes);
    let blockers = failover_blockers(nodes, &rows);
    let new = unjoined_ports(nodes);
    let mut lines: Vec<String> = locked.into_iter().collect();
    lines.extend(rows.iter().filter_map(|row| outage_notice(row, blockers.is_empty())));
    lines.extend(disk_errors(nodes));
    let refusing: Vec<u16> = nodes
        .iter()
        .filter(|node| node.reply.as_ref().is_some_and(|reply| !reply.is_ok))
        .filter(|node| !new.contains(&node.port))
        .map(|node| node.port)
        .collect();
    if refusing.len() + new.len() == replies.len() {
        lines.push(t!("cluster-down"));
    } else if !refusing.is_empty() {
        let refusing = list_ports(refusing);
        lines.push(t!("cluster-partly-down", ports = refusing));
    } else if lines.is_empty() {
        // Nodes are queried one after another, so a slot that moves meanwhile seems to have no
        // owner.
        let owners = owners(&rows);
        let moving = Slot::all().find(|slot| owners.len() == 16383 && !owners.contains_key(slot));
        lines.push(match moving {
            Some(slot) => t!("cluster-ok-slot-moving", slot),
            None => t!("cluster-ok"),
        });
    }
    lines.extend(blockers);
    lines.extend(slot_conflict(&replies));
    lines.extend(missing_masterauth(nodes).into_iter().map(masterauth_advice));
    let orphaned = orphaned_masters(&rows);
    if !orphaned.is_empty() {
        let (count, ports) = (orphaned.len(), list_ports(orphaned));
        lines.push(t!("cluster-no-replica", ports, count));
    }
    let own = replies.iter().filter_map(|reply| reply.myself());
    let open: BTreeSet<Slot> = own
        .flat_map(|line| line.migrating.iter().chain(&line.importing))
        .map(|(slot, _)| *slot)
        .collect();
    if let (Some(slot), Some(row)) =
        (open.first(), rows.iter().find(|row| row.presence == Presence::Runs))
    {
        let port = row.who;
        lines.push(t!("cluster-open-slot", slot, port));
    }
    lines.extend(join_advice(nodes));
    lines.join("\n") + "\n"
}

/// A message about the nodes that need an unknown password.
fn password_notice(nodes: &[NodeStatus]) -> Option<String> {
    let locked = nodes.iter().filter(|node| node.state == State::NeedsPassword);
    let ports = list_ports(locked.map(|node| node.port));
    (!ports.is_empty()).then(|| t!("cluster-password-needed", ports, variable = PASSWORD_VAR))
}

/// A message for each node that cannot write to its disk.
fn disk_errors(nodes: &[NodeStatus]) -> Vec<String> {
    let failing =
        nodes.iter().filter_map(|node| Some((node.port, node.reply.as_ref()?.unwritable?)));
    let line = |(port, file): (u16, &str)| t!("cluster-disk-error", port, file);
    failing.map(line).collect()
}

/// The `(replica, master)` pairs where the master requires a password and the replica has none.
pub(super) fn missing_masterauth(nodes: &[NodeStatus]) -> Vec<(u16, u16)> {
    let reply = |port: u16| nodes.iter().find(|node| node.port == port)?.reply.as_ref();
    let pair = |row: Row| {
        let Role::Replica(Some(master)) = row.role.filter(|_| row.lacks_link)? else { return None };
        (reply(master)?.has_requirepass && !reply(row.who)?.has_masterauth)
            .then_some((row.who, master))
    };
    rows(nodes).into_iter().filter_map(pair).collect()
}

/// Advice for a replica without `masterauth`.
pub(super) fn masterauth_advice((replica, master): (u16, u16)) -> String {
    t!("cluster-masterauth-missing", replica, master)
}

/// A message about a node that does not answer, until the others notice and a replica takes over.
fn outage_notice(row: &Row, may_be_replaced: bool) -> Option<String> {
    let (port, state) = (row.who, row::state(row));
    let condition = match row.presence {
        Presence::Runs => return None,
        Presence::Loads => {
            return Some(t!("cluster-node-loading", port));
        }
        Presence::Silent => t!("cluster-node-no-answer"),
        Presence::Paused | Presence::Down => t!("cluster-node-state", process = state),
    };
    if row::is_considered_healthy(row) {
        return Some(t!("cluster-failure-unnoticed", port, state = condition));
    }
    let is_missed = may_be_replaced && row.is_owner();
    is_missed.then(|| t!("cluster-failover-pending", port, state = condition))
}

/// A message if two masters claim the same slots. The one with the lower epoch was partitioned
/// during a failover: it will step down, and its recent writes will be lost.
fn slot_conflict(replies: &[&NodeReply]) -> Option<String> {
    let masters: Vec<&NodeLine> = replies
        .iter()
        .filter_map(|reply| reply.myself())
        .filter(|line| !line.is_replica() && line.has_slots())
        .collect();
    let accepts = |port: u16| {
        replies.iter().any(|reply| {
            reply.is_ok && reply.myself().is_some_and(|line| line.endpoint.port == port)
        })
    };
    let pairs = masters.iter().flat_map(|old| masters.iter().map(move |new| (old, new)));
    let (old, new) = pairs
        .filter(|(old, new)| old.config_epoch < new.config_epoch)
        .find(|(old, new)| old.slots.iter().any(|slots| new.slots.contains(slots)))?;
    let consequence = if accepts(old.endpoint.port) {
        t!("cluster-stale-master-accepts")
    } else {
        t!("cluster-stale-master-rejects")
    };
    let (old, new) = (old.endpoint.port, new.endpoint.port);
    Some(t!("cluster-slot-conflict", old, new, consequence))
}

/// Running masters that own slots and have no connected replica.
fn orphaned_masters(rows: &[Row]) -> Vec<u16> {
    let runs = |row: &&Row| row.presence == Presence::Runs;
    let has_replica =
        |port: u16| rows.iter().filter(runs).any(|row| row::follows(row, port) && !row.lacks_link);
    let masters = rows.iter().filter(runs).filter(|row| row.is_owner());
    masters.map(|row| row.who).filter(|port| !has_replica(*port)).collect()
}

#[cfg(test)]
mod tests {
    use slotscope_core::cluster::nodes_conf::syntax::answer;

    use super::*;
    use crate::lang::Lang;

    #[test]
    fn a_master_that_was_cut_off_is_named() {
        let master = |port: u16, epoch: u16, slots: &str| {
            node_reply(
                &format!("{port} 127.0.0.1:{port}@1 myself,master - 0 0 {epoch} connected {slots}"),
                0,
            )
        };
        let (old, new, other) =
            (master(7000, 1, "0-5460"), master(7003, 7, "0-5460"), master(7001, 2, "5461-16383"));
        let text = slot_conflict(&[&other, &new, &old]).unwrap();
        assert!(
            text.starts_with("7000 and 7003 claim the same slots. 7000 has the lower"),
            "{text}"
        );
        assert_eq!(slot_conflict(&[&other, &new]), None);
    }

    fn node_reply(text: &str, keys: i64) -> NodeReply {
        let lines = answer(text).collect();
        NodeReply { lines, is_ok: true, keys: Some(keys), has_link: true, ..NodeReply::default() }
    }

    #[test]
    fn the_table_names_masters_by_port_and_reports_dead_nodes() {
        let node = |port, state, reply| NodeStatus { port, state, reply };
        let nodes = [
            node(
                7000,
                State::Running,
                Some(node_reply(
                    "aa 127.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-100 [5-<-bb]
                 bb 127.0.0.1:7001@17001,host master,fail - 0 0 2 disconnected 101-16383
                 cc 127.0.0.1:7002@17002 slave bb 0 0 2 connected",
                    12,
                )),
            ),
            node(7001, State::Down, None),
            node(
                7002,
                State::Running,
                Some(node_reply(
                    "cc 127.0.0.1:7002@17002 myself,slave bb 0 0 2 connected
                 bb 127.0.0.1:7001@17001 master,fail? - 0 0 2 connected 101-16383
                 aa 127.0.0.1:7000@17000 master - 0 0 1 connected 0-100",
                    3,
                )),
            ),
        ];
        assert_eq!(
            table(&nodes),
            "node  process  role             slots      epoch  keys  the others say\n\
             7000  running  master           0-100      1      12    ok\n\
             7001  down     master           101-16383  2      –     FAIL: 1 of 2 know it\n\
             7002  running  replica of 7001  –          2      3     ok\n\
             The cluster is ok: every slot has a master that answers.\n\
             Masters that answer: 1 of 2, and a replica needs the votes of 2 to take over. 7001 has to \
             come back.\n\
             No running replica for 7000: if it fails, no server can take over.\n\
             Slot 5 is half moved. If nobody is moving it any more, run `slotscope cli --cluster fix \
             127.0.0.1:7000`. By hand: slotscope repairs close-slot\n"
        );
        Lang::Zh.set_current();
        let text = table(&nodes);
        Lang::En.set_current();
        assert!(
            text.starts_with(
                "节点  进程    角色           槽         纪元  键数  其他节点的看法\n\
                 7000  运行中  主节点         0-100      1     12    正常\n\
                 7001  宕机    主节点         101-16383  2     –     已下线（FAIL）：2 个里有 1 个知道\n\
                 7002  运行中  7001 的从节点  –          2     3     正常\n"
            ),
            "{text}"
        );
        assert!(text.lines().all(|line| !line.is_ascii()), "{text}");
    }

    #[test]
    fn the_true_cause_is_named() {
        let lines = |myself: &str, other: &str| {
            node_reply(&format!("{myself} 0 0 1 connected 0-16383\n{other} 0 0 1 connected"), 1)
        };
        let master = NodeReply {
            unwritable: Some("aof"),
            has_requirepass: true,
            ..lines("aa 127.0.0.1:7000@1 myself,master -", "bb 127.0.0.1:7001@1 slave aa")
        };
        let replica = NodeReply {
            has_link: false,
            ..lines("aa 127.0.0.1:7000@1 master -", "bb 127.0.0.1:7001@1 myself,slave aa")
        };
        let node = |port, state, reply| NodeStatus { port, state, reply };
        let nodes = [
            node(7000, State::Running, Some(master)),
            node(7001, State::Running, Some(replica)),
            node(7002, State::NeedsPassword, None),
        ];
        let text = summary(&nodes);
        assert!(text.starts_with("A password is needed to ask 7002: "), "{text}");
        assert!(text.contains("7000 cannot write its append only file"), "{text}");
        assert!(text.contains("7001 cannot copy 7000, which requires a password"), "{text}");
        assert!(!text.contains("is ok"), "{text}");
        assert!(
            summary(&nodes[2..]).starts_with("A password is needed"),
            "not that they are strangers"
        );
    }
}
