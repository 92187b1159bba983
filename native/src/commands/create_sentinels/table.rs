//! The table that `status` and `watch` show, and the summary below it.

use std::collections::BTreeSet;

use slotscope_core::{
    client::news::{Change, News, Opinion, Presence, Role},
    node::Health,
};

use super::survey::{InstanceStatus, Reply, Sentinel};
use crate::{
    lang::t,
    processes::{
        instance::Kind,
        labels::{self, Row, UNKNOWN},
        ownership::Process,
    },
    terminal::format_columns,
};

/// The table that `status` and `watch` show.
pub(super) fn table(nodes: &[InstanceStatus]) -> String {
    let header = vec![
        t!("sentinels-column-port"),
        t!("column-process"),
        t!("column-role"),
        t!("column-keys"),
        t!("sentinels-column-health"),
    ];
    let mut lines = vec![header];
    lines.extend(rows(nodes).iter().zip(nodes).map(|(row, node)| {
        let keys = match &node.reply {
            Some(Reply::Server(server)) => server.keys.to_string(),
            Some(Reply::Sentinel(_)) | None => UNKNOWN.into(),
        };
        vec![
            row.who.to_string(),
            labels::state(row),
            labels::role_and_link(row),
            keys,
            health_label(row),
        ]
    }));
    format_columns(&lines) + &summary(nodes)
}

/// A row for each instance.
pub(super) fn rows(nodes: &[InstanceStatus]) -> Vec<Row> {
    let sentinels = sentinels(nodes);
    let row = |node: &InstanceStatus| {
        let others = sentinels.iter().filter(|(own, _)| *own != node.port);
        let opinions = others
            .map(|(own, view)| (*own, true, view.flags.get(&node.port).map(|flags| health(flags))));
        Row {
            who: node.port,
            presence: match (node.process, &node.reply) {
                (Process::Running(_), Some(_)) => Presence::Runs,
                (Process::Running(_), None) => Presence::Silent,
                (Process::Paused(_), _) => Presence::Paused,
                (Process::NotRunning, _) => Presence::Down,
            },
            role: role(node, &sentinels),
            lacks_link: matches!(&node.reply, Some(Reply::Server(view)) if view.master.is_some() && !view.has_link),
            // These fields apply only to clusters.
            epoch: Default::default(),
            slots: Vec::new(),
            serves: None,
            opinion: Opinion::of(opinions),
        }
    };
    nodes.iter().map(row).collect()
}

/// Sentinels that answer, with their ports.
fn sentinels(nodes: &[InstanceStatus]) -> Vec<(u16, &Sentinel)> {
    let sentinel = |node: &'_ InstanceStatus| match &node.reply {
        Some(Reply::Sentinel(_)) => Some(node.port),
        Some(Reply::Server(_)) | None => None,
    };
    let ports = nodes.iter().filter_map(sentinel);
    let replies = nodes.iter().filter_map(|node| match &node.reply {
        Some(Reply::Sentinel(sentinel)) => Some(sentinel),
        Some(Reply::Server(_)) | None => None,
    });
    ports.zip(replies).collect()
}

fn role(node: &InstanceStatus, sentinels: &[(u16, &Sentinel)]) -> Option<Role<u16>> {
    match (&node.reply, node.kind) {
        (Some(Reply::Sentinel(sentinel)), _) => Some(Role::Sentinel(Some(sentinel.master))),
        (None, Kind::Sentinel) => Some(Role::Sentinel(None)),
        (Some(Reply::Server(server)), _) => {
            Some(server.master.map_or(Role::Master, |port| Role::Replica(Some(port))))
        }
        // If the server does not answer, use the sentinels' view.
        (None, Kind::Server) => {
            sentinels.iter().any(|(_, view)| view.master == node.port).then_some(Role::Master)
        }
    }
}

/// SDOWN is one sentinel's opinion, as PFAIL is one node's; ODOWN is agreed, as FAIL is.
fn health(flags: &str) -> Health {
    let has = |flag: &str| flags.split(',').any(|own| own == flag);
    if has("o_down") {
        Health::Fail
    } else if has("s_down") {
        Health::Pfail
    } else {
        Health::Ok
    }
}

/// An instance's health as the sentinels see it.
fn health_label(row: &Row) -> String {
    let Opinion { asked, known, suspected, failed, .. } = row.opinion;
    match (failed, suspected) {
        _ if asked == 0 => UNKNOWN.into(),
        _ if known == 0 => t!("health-unknown"),
        (0, 0) if known < asked => {
            t!("health-partly-known", known, asked)
        }
        (0, 0) => t!("health-ok"),
        (0, down) => t!("sentinels-health-sdown", down, asked),
        // No count: the sentinels are queried one after another, so it would mix different moments.
        (_, _) => {
            t!("sentinels-health-odown")
        }
    }
}

/// The overall state, and a line for each problem.
fn summary(nodes: &[InstanceStatus]) -> String {
    let sentinels = sentinels(nodes);
    let announced: BTreeSet<u16> = sentinels.iter().map(|(_, view)| view.master).collect();
    let rows = rows(nodes);
    let runs = |port: u16| rows.iter().any(|row| row.who == port && row.presence == Presence::Runs);
    let mut lines = Vec::new();
    match announced.iter().collect::<Vec<_>>().as_slice() {
        [] => lines.push(t!("sentinels-none-answers")),
        [master] if runs(**master) => {
            lines.push(t!("sentinels-master-address", master));
        }
        [master] => lines.push(t!("sentinels-master-unreachable", master)),
        _ => lines.push(t!("sentinels-disagree")),
    }
    let count = nodes.iter().filter(|node| node.kind == Kind::Sentinel).count();
    let majority = count / 2 + 1;
    if !sentinels.is_empty() && sentinels.len() < majority {
        let answering = sentinels.len();
        lines.push(t!("sentinels-no-majority", answering, count, majority));
    }
    // During a failover, the replica is promoted before the sentinels announce it.
    let is_failover = sentinels
        .iter()
        .flat_map(|(_, view)| view.flags.values())
        .any(|flags| flags.contains("failover_in_progress") || flags.contains("o_down"));
    let is_master = |row: &&Row| row.role == Some(Role::Master) && row.presence == Presence::Runs;
    let other_masters = rows.iter().filter(is_master).filter(|row| !announced.contains(&row.who));
    if !announced.is_empty() {
        lines.extend(other_masters.map(|row| {
            let port = row.who;
            if is_failover {
                return t!("sentinels-new-master", port);
            }
            t!("sentinels-stale-master", port)
        }));
    }
    let replicas = rows.iter().filter(|row| matches!(row.role, Some(Role::Replica(_))));
    if replicas.count() == 0 && !announced.is_empty() {
        lines.push(t!("sentinels-no-replica"));
    }
    lines.join("\n") + "\n"
}

/// The message for a change of process state, role or health.
pub(super) fn describe_change(news: &News<u16>) -> Option<String> {
    let News::Node { change, was, is } = news else { return None };
    let port = is.who;
    match change {
        Change::Joined | Change::Left | Change::Slots => None,
        Change::Presence => Some(format!("{port} {}", labels::state(is))),
        Change::Took | Change::Role | Change::Link => {
            Some(labels::role_change(port, &labels::role_and_link(is), &labels::role_and_link(was)))
        }
        Change::Suspected | Change::Failed | Change::Forgiven | Change::Opinion => {
            let label = health_label(is);
            (label != health_label(was)).then(|| t!("sentinels-event-health", port, health = label))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{super::survey::Server, *};
    use crate::lang::Lang;

    fn status(port: u16, reply: Option<Reply>) -> InstanceStatus {
        let kind = if port > 20_000 { Kind::Sentinel } else { Kind::Server };
        let runs = Process::Running(crate::platform::process::Pid::new(1).unwrap());
        InstanceStatus {
            port,
            kind,
            process: if reply.is_some() { runs } else { Process::NotRunning },
            reply,
        }
    }

    fn server(port: u16, master: Option<u16>) -> InstanceStatus {
        status(port, Some(Reply::Server(Server { master, has_link: true, keys: 3 })))
    }

    fn sentinel(port: u16, master: u16, flags: &[(u16, &str)]) -> InstanceStatus {
        let flags = flags.iter().map(|(port, flags)| (*port, (*flags).into())).collect();
        status(port, Some(Reply::Sentinel(Sentinel { master, flags })))
    }

    #[test]
    fn a_dead_master_is_shown_with_what_the_sentinels_think() {
        let flags = [(6379, "s_down,o_down,master"), (6380, "slave"), (26380, "sentinel")];
        let nodes = [
            status(6379, None),
            server(6380, Some(6379)),
            sentinel(26379, 6379, &flags),
            status(26380, None),
        ];
        assert_eq!(
            table(&nodes),
            "port   process  role                          keys  the sentinels say\n\
             6379   down     master                        –     ODOWN: enough of them consider it down\n\
             6380   running  replica of 6379               3     ok\n\
             26379  running  sentinel: the master is 6379  –     –\n\
             26380  down     sentinel                      –     ok\n\
             Applications that ask a sentinel are still sent to 6379, which does not answer.\n\
             1 of 2 sentinels answer: a failover needs the votes of 2, so there will be none.\n"
        );
        Lang::Zh.set_current();
        let text = table(&nodes).replace("ODOWN", "");
        Lang::En.set_current();
        assert!(!text.contains(|sign: char| sign.is_ascii_alphabetic()), "{text}");
    }

    #[test]
    fn an_old_master_that_is_back_is_named() {
        let nodes = [
            server(6379, None),
            server(6380, None),
            sentinel(26379, 6380, &[(6379, "slave"), (6380, "master")]),
        ];
        let text = summary(&nodes);
        assert!(text.contains("6379 still thinks it is a master."), "{text}");
        assert!(text.contains("sent to 6380.") && text.contains("No replica is running"), "{text}");
        let mut finder = slotscope_core::client::news::Finder::default();
        finder.look(rows(&[server(6379, Some(6380)), status(6380, None)]));
        let news = finder.look(rows(&[server(6379, None), status(6380, None)]));
        assert_eq!(
            news.iter().filter_map(describe_change).collect::<Vec<_>>(),
            ["6379 is master (was: replica of 6380)"]
        );
    }
}
