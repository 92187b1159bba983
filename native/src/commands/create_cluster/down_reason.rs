//! Explains, below the status table, why no replica takes over and which server has to come back.
//!
//! A replica takes over by itself if it was in touch with its master shortly before, and if most of
//! the masters can vote. Where one of the two is missing, waiting does not help.

use slotscope_core::client::news::Presence;

use super::{
    row::{Row, follows},
    survey::NodeStatus,
};
use crate::{lang::t, processes::labels::joined};

/// A line for each master that is missed, and that no replica will replace by itself.
pub(super) fn missing(all: &[NodeStatus], rows: &[Row]) -> Vec<String> {
    let owners = || rows.iter().filter(|row| row.is_owner());
    // Its replica has just won, and not all have heard of that.
    let is_replaced =
        |row: &Row| !is_here(row) && owners().any(|heir| is_here(heir) && heir.slots == row.slots);
    let masters: Vec<&Row> = owners().filter(|row| !is_replaced(row)).collect();
    let (here, gone): (Vec<&Row>, Vec<&Row>) = masters.iter().partition(|row| is_here(row));
    let needed = masters.len() / 2 + 1;
    if !gone.is_empty() && here.len() < needed {
        let ports = joined(gone.iter().map(|row| row.who), &t!("cluster-or-separator"));
        let (here, all) = (here.len(), masters.len());
        return vec![t!("cluster-no-majority", answering = here, total = all, needed, ports)];
    }
    gone.into_iter().filter_map(|master| missed(master, all, rows)).collect()
}

/// It runs, or will in a moment.
const fn is_here(row: &Row) -> bool {
    matches!(row.presence, Presence::Runs | Presence::Loads)
}

fn missed(master: &Row, all: &[NodeStatus], rows: &[Row]) -> Option<String> {
    let port = master.who;
    let replicas: Vec<u16> = rows
        .iter()
        .filter(|row| row.presence == Presence::Runs && follows(row, port))
        .map(|row| row.who)
        .collect();
    let is_stale = |port: &u16| {
        let said = all.iter().find(|seen| seen.port == *port).and_then(|seen| seen.said.as_ref());
        said.is_some_and(|said| said.never_linked)
    };
    match replicas.first() {
        None => Some(t!("cluster-master-without-replica", port)),
        Some(replica) if replicas.iter().all(is_stale) => {
            Some(t!("cluster-stale-replica", replica, port))
        }
        // The election is on its way.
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
    fn who_has_to_come_back_is_named() {
        let mut rows = vec![
            sample(7000, Presence::Runs, Ok(&[(0, 0)])),
            sample(7001, Presence::Down, Ok(&[(1, 1)])),
            sample(7002, Presence::Runs, Ok(&[(2, 2)])),
            sample(7004, Presence::Runs, Err(7001)),
        ];
        let replica = |never_linked| {
            let said = Some(NodeReply { never_linked, ..NodeReply::default() });
            [NodeStatus { port: 7004, state: State::Runs, said }]
        };
        assert!(missing(&replica(false), &rows).is_empty(), "it is about to take over");
        let told = missing(&replica(true), &rows);
        assert!(told[0].starts_with("7004 does not take over for 7001"), "{told:?}");
        let won = [&rows[..3], &[sample(7004, Presence::Runs, Ok(&[(1, 1)]))]].concat();
        assert!(missing(&[], &won).is_empty(), "it has taken over");
        rows[3].presence = Presence::Down;
        assert!(missing(&[], &rows)[0].contains("it has no running replica"));
        rows[2].presence = Presence::Paused;
        let told = missing(&[], &rows);
        assert!(told.len() == 1 && told[0].ends_with("7001 or 7002 has to come back."), "{told:?}");
        rows[1].presence = Presence::Runs;
        rows[2].presence = Presence::Runs;
        assert!(missing(&[], &rows).is_empty());
    }
}
