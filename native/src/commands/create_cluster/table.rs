//! The table that `status` and `watch` show, and what a person should know beside it.

use std::collections::BTreeSet;

use slotscope_core::{
    client::news::{Presence, Role, owners},
    cluster::nodes_conf::syntax::NodeLine,
    slot::Slot,
};

use super::{
    down_reason::missing,
    row::{self, Row, UNKNOWN, rows},
    survey::{NodeReply, NodeStatus, State},
    unjoined::{invitation, newcomers},
};
use crate::{
    lang::t,
    processes::{labels::listed, login::PASSWORD},
    terminal::columns,
};

/// For who meets these words here first.
pub(super) fn words() -> String {
    t!("cluster-legend") + "\n"
}

/// The table that `status` and `watch` show.
pub(super) fn table(all: &[NodeStatus]) -> String {
    let title = vec![
        t!("cluster-column-node"),
        t!("column-process"),
        t!("column-role"),
        t!("cluster-column-slots"),
        t!("cluster-column-epoch"),
        t!("column-keys"),
        t!("cluster-column-health"),
    ];
    let mut lines = vec![title];
    lines.extend(rows(all).iter().zip(all).map(|(row, seen)| {
        let keys = seen.said.as_ref().and_then(|said| said.keys);
        vec![
            row.who.to_string(),
            row::process(row),
            row::role_and_link(row),
            row::slots(row),
            row.role.map_or_else(|| UNKNOWN.into(), |_| row.epoch.to_string()),
            keys.map_or_else(|| UNKNOWN.into(), |keys| keys.to_string()),
            row::opinion(row),
        ]
    }));
    columns(&lines) + &summary(all)
}

/// How the whole cluster is, and what is not as it should be: a line each.
fn summary(all: &[NodeStatus]) -> String {
    let said: Vec<&NodeReply> = all.iter().filter_map(|seen| seen.said.as_ref()).collect();
    let locked = locked(all);
    if said.is_empty() {
        return locked.unwrap_or_else(|| t!("cluster-no-node-answers")) + "\n";
    }
    if said.iter().all(|said| said.lines.len() < 2) && all.len() > 1 && locked.is_none() {
        return t!("cluster-not-created") + "\n";
    }
    let rows = rows(all);
    let missing = missing(all, &rows);
    let new = newcomers(all);
    let mut lines: Vec<String> = locked.into_iter().collect();
    lines.extend(rows.iter().filter_map(|row| silent(row, missing.is_empty())));
    lines.extend(unwritable(all));
    let refusing: Vec<u16> = all
        .iter()
        .filter(|seen| seen.said.as_ref().is_some_and(|said| !said.is_ok))
        .filter(|seen| !new.contains(&seen.port))
        .map(|seen| seen.port)
        .collect();
    if refusing.len() + new.len() == said.len() {
        lines.push(t!("cluster-down"));
    } else if !refusing.is_empty() {
        let refusing = listed(refusing);
        lines.push(t!("cluster-partly-down", ports = refusing));
    } else if lines.is_empty() {
        // Each node is asked a moment after the other: a slot that moves between is with neither.
        let owners = owners(&rows);
        let between = Slot::all().find(|slot| owners.len() == 16383 && !owners.contains_key(slot));
        lines.push(match between {
            Some(slot) => t!("cluster-ok-slot-moving", slot),
            None => t!("cluster-ok"),
        });
    }
    lines.extend(missing);
    lines.extend(rivals(&said));
    lines.extend(rejected(all).into_iter().map(rejection));
    let alone = alone(&rows);
    if !alone.is_empty() {
        let (count, ports) = (alone.len(), listed(alone));
        lines.push(t!("cluster-no-replica", ports, count));
    }
    let own = said.iter().filter_map(|said| said.itself());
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
    lines.extend(invitation(all));
    lines.join("\n") + "\n"
}

/// Those who want a password that nobody here knows.
fn locked(all: &[NodeStatus]) -> Option<String> {
    let locked = all.iter().filter(|seen| seen.state == State::Locked);
    let ports = listed(locked.map(|seen| seen.port));
    (!ports.is_empty()).then(|| t!("cluster-password-needed", ports, variable = PASSWORD))
}

/// Those who cannot write to their disk.
fn unwritable(all: &[NodeStatus]) -> Vec<String> {
    let failing = all.iter().filter_map(|seen| Some((seen.port, seen.said.as_ref()?.unwritable?)));
    let line = |(port, file): (u16, &str)| t!("cluster-disk-error", port, file);
    failing.map(line).collect()
}

/// Replicas that their masters reject because they name no password: each with its master.
pub(super) fn rejected(all: &[NodeStatus]) -> Vec<(u16, u16)> {
    let said = |port: u16| all.iter().find(|seen| seen.port == port)?.said.as_ref();
    let pair = |row: Row| {
        let Role::Replica(Some(master)) = row.role.filter(|_| row.lacks_link)? else { return None };
        (said(master)?.is_locked && !said(row.who)?.has_key).then_some((row.who, master))
    };
    rows(all).into_iter().filter_map(pair).collect()
}

/// What helps one of them.
pub(super) fn rejection((replica, master): (u16, u16)) -> String {
    t!("cluster-masterauth-missing", replica, master)
}

/// One that does not answer, as long as nothing has come of it: first nobody has noticed, then its slots
/// wait for a replica.
fn silent(row: &Row, may_be_replaced: bool) -> Option<String> {
    let (port, process) = (row.who, row::process(row));
    let how = match row.presence {
        Presence::Runs => return None,
        Presence::Loads => {
            return Some(t!("cluster-node-loading", port));
        }
        Presence::Silent => t!("cluster-node-no-answer"),
        Presence::Paused | Presence::Down => t!("cluster-node-state", process),
    };
    if row::is_trusted(row) {
        return Some(t!("cluster-failure-unnoticed", port, state = how));
    }
    let is_missed = may_be_replaced && row.is_owner();
    is_missed.then(|| t!("cluster-failover-pending", port, state = how))
}

/// Two that both claim a slot: one was cut off and has not heard of its successor. Its claim has the
/// lower epoch, so it will give way, and what it accepted until then is lost.
fn rivals(said: &[&NodeReply]) -> Option<String> {
    let masters: Vec<&NodeLine> = said
        .iter()
        .filter_map(|said| said.itself())
        .filter(|line| !line.is_replica() && line.has_slots())
        .collect();
    let accepts = |port: u16| {
        said.iter()
            .any(|said| said.is_ok && said.itself().is_some_and(|line| line.endpoint.port == port))
    };
    let pairs = masters.iter().flat_map(|old| masters.iter().map(move |new| (old, new)));
    let (old, new) = pairs
        .filter(|(old, new)| old.config_epoch < new.config_epoch)
        .find(|(old, new)| old.slots.iter().any(|slots| new.slots.contains(slots)))?;
    let costs = if accepts(old.endpoint.port) {
        t!("cluster-stale-master-accepts")
    } else {
        t!("cluster-stale-master-rejects")
    };
    let (old, new) = (old.endpoint.port, new.endpoint.port);
    Some(t!("cluster-slot-conflict", old, new, consequence = costs))
}

/// Masters with slots that run, and no replica of which does.
fn alone(rows: &[Row]) -> Vec<u16> {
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
            said(
                &format!("{port} 127.0.0.1:{port}@1 myself,master - 0 0 {epoch} connected {slots}"),
                0,
            )
        };
        let (old, new, other) =
            (master(7000, 1, "0-5460"), master(7003, 7, "0-5460"), master(7001, 2, "5461-16383"));
        let told = rivals(&[&other, &new, &old]).unwrap();
        assert!(
            told.starts_with("7000 and 7003 claim the same slots. 7000 has the older"),
            "{told}"
        );
        assert_eq!(rivals(&[&other, &new]), None);
    }

    fn said(text: &str, keys: i64) -> NodeReply {
        let lines = answer(text).collect();
        NodeReply { lines, is_ok: true, keys: Some(keys), has_link: true, ..NodeReply::default() }
    }

    #[test]
    fn a_table_names_masters_by_port_and_tells_of_the_silent() {
        let seen = |port, state, said| NodeStatus { port, state, said };
        let all = [
            seen(
                7000,
                State::Runs,
                Some(said(
                    "aa 127.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-100 [5-<-bb]
                 bb 127.0.0.1:7001@17001,host master,fail - 0 0 2 disconnected 101-16383
                 cc 127.0.0.1:7002@17002 slave bb 0 0 2 connected",
                    12,
                )),
            ),
            seen(7001, State::Down, None),
            seen(
                7002,
                State::Runs,
                Some(said(
                    "cc 127.0.0.1:7002@17002 myself,slave bb 0 0 2 connected
                 bb 127.0.0.1:7001@17001 master,fail? - 0 0 2 connected 101-16383
                 aa 127.0.0.1:7000@17000 master - 0 0 1 connected 0-100",
                    3,
                )),
            ),
        ];
        assert_eq!(
            table(&all),
            "node  process  role             slots      epoch  keys  the others say\n\
             7000  runs     master           0-100      1      12    ok\n\
             7001  down     master           101-16383  2      –     FAIL: 1 of 2 know it\n\
             7002  runs     replica of 7001  –          2      3     ok\n\
             The cluster is ok: every slot has a master that answers.\n\
             Masters that answer: 1 of 2, and a replica needs the votes of 2 to take over. 7001 has to \
             come back.\n\
             No running replica for 7000: if it fails, nobody can take over.\n\
             Slot 5 is half moved. If nobody is moving it any more, run `slotscope cli --cluster fix \
             127.0.0.1:7000`. By hand: slotscope repairs close-slot\n"
        );
        Lang::Zh.speak();
        let told = table(&all);
        Lang::En.speak();
        assert!(
            told.starts_with(
                "节点  进程    角色         槽         纪元  键数  其他节点的看法\n\
                 7000  运行中  主节点       0-100      1     12    正常\n\
                 7001  停了    主节点       101-16383  2     –     已下线 FAIL：2 个里有 1 个知道\n\
                 7002  运行中  7001 的副本  –          2     3     正常\n"
            ),
            "{told}"
        );
        assert!(told.lines().all(|line| !line.is_ascii()), "{told}");
    }

    #[test]
    fn the_true_cause_is_named() {
        let lines = |itself: &str, other: &str| {
            said(&format!("{itself} 0 0 1 connected 0-16383\n{other} 0 0 1 connected"), 1)
        };
        let master = NodeReply {
            unwritable: Some("aof"),
            is_locked: true,
            ..lines("aa 127.0.0.1:7000@1 myself,master -", "bb 127.0.0.1:7001@1 slave aa")
        };
        let replica = NodeReply {
            has_link: false,
            ..lines("aa 127.0.0.1:7000@1 master -", "bb 127.0.0.1:7001@1 myself,slave aa")
        };
        let seen = |port, state, said| NodeStatus { port, state, said };
        let all = [
            seen(7000, State::Runs, Some(master)),
            seen(7001, State::Runs, Some(replica)),
            seen(7002, State::Locked, None),
        ];
        let told = summary(&all);
        assert!(told.starts_with("A password is needed to ask 7002: "), "{told}");
        assert!(told.contains("7000 cannot write its append only file"), "{told}");
        assert!(told.contains("7001 cannot copy 7000, which wants a password"), "{told}");
        assert!(!told.contains("is ok"), "{told}");
        assert!(
            summary(&all[2..]).starts_with("A password is needed"),
            "not that they are strangers"
        );
    }
}
