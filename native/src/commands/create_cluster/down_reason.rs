//! Explains, below the status table, why no replica takes over and which server has to come back.
//!
//! Automatic failover needs a replica that was recently connected to its master, and a majority of
//! masters to vote. Without both, waiting does not help.

use slotscope_core::client::news::Presence;

use super::{
    row::{Row, follows},
    survey::NodeStatus,
};
use crate::{lang::t, processes::labels::join_ports};

/// A message for each unavailable master that will not fail over automatically.
pub(super) fn failover_blockers(all: &[NodeStatus], rows: &[Row]) -> Vec<String> {
    let owners = || rows.iter().filter(|row| row.is_owner());
    // Its replica has just been promoted, and some nodes do not know yet.
    let is_replaced = |row: &Row| {
        !is_up(row) && owners().any(|successor| is_up(successor) && successor.slots == row.slots)
    };
    let masters: Vec<&Row> = owners().filter(|row| !is_replaced(row)).collect();
    let (up, down): (Vec<&Row>, Vec<&Row>) = masters.iter().partition(|row| is_up(row));
    let needed = masters.len() / 2 + 1;
    if !down.is_empty() && up.len() < needed {
        let ports = join_ports(down.iter().map(|row| row.who), &t!("cluster-or-separator"));
        let (up, all) = (up.len(), masters.len());
        return vec![t!("cluster-no-majority", answering = up, total = all, needed, ports)];
    }
    down.into_iter().filter_map(|master| replica_blocker(master, all, rows)).collect()
}

/// Whether the node is running or loading.
const fn is_up(row: &Row) -> bool {
    matches!(row.presence, Presence::Runs | Presence::Loads)
}

fn replica_blocker(master: &Row, all: &[NodeStatus], rows: &[Row]) -> Option<String> {
    let port = master.who;
    let replicas: Vec<u16> = rows
        .iter()
        .filter(|row| row.presence == Presence::Runs && follows(row, port))
        .map(|row| row.who)
        .collect();
    let is_stale = |port: &u16| {
        let reply = all.iter().find(|node| node.port == *port).and_then(|node| node.reply.as_ref());
        reply.is_some_and(|reply| reply.never_linked)
    };
    match replicas.first() {
        None => Some(t!("cluster-master-without-replica", port)),
        Some(replica) if replicas.iter().all(is_stale) => {
            Some(t!("cluster-stale-replica", replica, port))
        }
        // An election is pending.
        Some(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::{
        super::{
            row::sample,
            survey::{NodeReply, State},
        },
        *,
    };

    #[test]
    fn the_master_that_must_return_is_named() {
        let mut rows = vec![
            sample(7000, Presence::Runs, Ok(&[(0, 0)])),
            sample(7001, Presence::Down, Ok(&[(1, 1)])),
            sample(7002, Presence::Runs, Ok(&[(2, 2)])),
            sample(7004, Presence::Runs, Err(7001)),
        ];
        let replica = |never_linked| {
            let reply = Some(NodeReply { never_linked, ..NodeReply::default() });
            [NodeStatus { port: 7004, state: State::Running, reply }]
        };
        assert!(failover_blockers(&replica(false), &rows).is_empty(), "it is about to take over");
        let messages = failover_blockers(&replica(true), &rows);
        assert!(messages[0].starts_with("7004 does not take over for 7001"), "{messages:?}");
        let won = [&rows[..3], &[sample(7004, Presence::Runs, Ok(&[(1, 1)]))]].concat();
        assert!(failover_blockers(&[], &won).is_empty(), "it has taken over");
        rows[3].presence = Presence::Down;
        assert!(failover_blockers(&[], &rows)[0].contains("it has no running replica"));
        rows[2].presence = Presence::Paused;
        let messages = failover_blockers(&[], &rows);
        assert!(
            messages.len() == 1 && messages[0].ends_with("7001 or 7002 has to come back."),
            "{messages:?}"
        );
        rows[1].presence = Presence::Runs;
        rows[2].presence = Presence::Runs;
        assert!(failover_blockers(&[], &rows).is_empty());
    }
}
